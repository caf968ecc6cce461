// What a solution needs is imported in its exercise, and described there in words that a student knows.

import { gradedChapters as chapters } from '../../chapters/chapters.ts';
import { listExerciseApiEntries } from '../../apps/grader/exercises/exercise-api.ts';
import { listDeclaredNames, parseTypeScript } from '../../lib/exercise/typescript-ast.ts';
import { readPackageFile } from '../../lib/root.ts';
import { exerciseFile } from '../../lib/chapter/files.ts';
import { chapterNamed } from '../support.ts';
import { longTest } from '../tiers.ts';

longTest(
  'each thing that a gap needs has a signature without our inner types, a sentence, and an import',
  (t) => {
    for (const chapter of chapters) {
      const [needs, text] = [
        listExerciseApiEntries(chapter),
        readPackageFile(exerciseFile(chapter)),
      ];
      const { statements } = parseTypeScript({ file: 'exercise.ts', text });
      const imported = text
        .match(/^import [^;]*;$/gm)
        .join(' ')
        .split(/\W+/);
      const prose = text.replace(/\n +\* /g, ' ');
      const inScope = [...imported, ...statements.flatMap(listDeclaredNames)];
      const faults = needs.filter(({ signature, says }) => {
        const types =
          signature.replace(/'[^']*'/g, '').match(/\b[A-Z]\w*|\bany\b|__|\.\.\./g) ?? [];
        const [, called] = /^(chapter\d+(?=\.)|\w+(?=\())/.exec(signature) ?? [];
        return (
          types.some(
            (type) => !/^(NodeId|Entry|Log|Configuration|Snapshot|Readonly|Record)$/.test(type),
          ) ||
          !says.endsWith('.') ||
          !(text.includes(`//   ${signature}\n`) || prose.includes(says)) ||
          (called !== undefined && !inScope.includes(called))
        );
      });
      t.deepEqual(faults, [], chapter.name);
    }
    t.end();
  },
);

longTest('the list has each thing once, and no function that is the answer', (t) => {
  const signatures = listExerciseApiEntries(chapterNamed('03-voting')).map(
    ({ signature }) => signature,
  );
  t.deepEqual(signatures, [...new Set(signatures)]);
  t.match(signatures.join('\n'), /^me\.currentTerm: number$[^]*^reply\.term: number$/m);
  const listOf = (name: string) =>
    listExerciseApiEntries(chapterNamed(name)).map(({ signature }) => signature);
  const offers = (name: string) =>
    readPackageFile(exerciseFile(chapterNamed(name))).includes('//   isUpToDate(');
  t.notOk(offers('04-replication'), 'the student writes it here');
  t.ok(offers('07-prevote'), 'and may call it later');
  const bare = chapters.flatMap(({ name }) => listOf(name));
  t.deepEqual(
    bare.filter((each) => /^(entries|prevLogIndex):/.test(each)),
    [],
    'a field that we destructure comes with its owner',
  );
  t.end();
});

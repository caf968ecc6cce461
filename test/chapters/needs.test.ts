// What a rule needs is imported in its exercise, and described there in words that a student knows.

import test from 'tape';
import { gradedChapters as chapters } from '../../chapters/chapters.ts';
import { needsIn } from '../../apps/grader/rule-needs.ts';
import { gapsOf } from '../../lib/exercise/gaps.ts';
import { namesOf, parse } from '../../lib/exercise/syntax.ts';
import { textOf } from '../../lib/root.ts';
import { exerciseFile } from '../../lib/chapter/files.ts';
import { chapterNamed } from '../support.ts';
import { longTest } from '../tiers.ts';

longTest(
  'each thing that a gap needs has a signature without our inner types, a sentence, and an import',
  (t) => {
    for (const chapter of chapters) {
      const [needs, text] = [needsIn(chapter), textOf(exerciseFile(chapter))];
      const { statements } = parse({ file: 'exercise.ts', text });
      const imported = text
        .match(/^import [^;]*;$/gm)
        .join(' ')
        .split(/\W+/);
      const inScope = [...imported, ...statements.flatMap(namesOf)];
      const faults = gapsOf(chapter).flatMap(({ rule }) =>
        needs[rule.name].filter(({ signature, says }) => {
          const types =
            signature.replace(/'[^']*'/g, '').match(/\b[A-Z]\w*|\bany\b|__|\.\.\./g) ?? [];
          const [, called] = /^(chapter\d+(?=\.)|\w+(?=\())/.exec(signature) ?? [];
          return (
            types.some(
              (type) => !/^(NodeId|Entry|Log|Configuration|Snapshot|Readonly|Record)$/.test(type),
            ) ||
            !says.endsWith('.') ||
            !text.includes(`//   ${signature}\n`) ||
            (called !== undefined && !inScope.includes(called))
          );
        }),
      );
      t.deepEqual(faults, [], chapter.name);
    }
    t.end();
  },
);

test('the needs of a rule have its functions, but neither its answer nor its withheld guard', (t) => {
  const signatures = (chapter: string, rule: string) =>
    needsIn(chapterNamed(chapter))[rule].map(({ signature }) => signature);
  const leading = signatures('04-replication', 'become-leader');
  t.ok(leading.includes('sendEntries(me, peer: NodeId, act)'));
  t.match(leading.join('\n'), /^me\.matchIndex: [^]*^me\.nextIndex: /m);
  t.doesNotMatch(leading.join(), /startLeading/);
  t.ok(signatures('04-replication', 'count-acknowledgment').includes('reply.success: boolean'));
  t.ok(signatures('09-clients', 'read-by-index').includes('me.round: number'));
  t.doesNotMatch(signatures('04-replication', 'count-acknowledgment').join(), /term/i);
  t.doesNotMatch(signatures('09-clients', 'read-by-index').join(), /knowsCommitted/);
  t.end();
});

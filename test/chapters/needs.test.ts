// An exercise ends with a list of the functions and fields that its solution needs. Each entry has
// a signature, such as `majority(me): number`, and a sentence (`says`). These tests check that the
// student can understand and use each entry, and that the list doesn't give away an answer.

import { gradedChapters } from '../../chapters/chapters.ts';
import { listExerciseApiEntries } from '../../apps/generate/exercises/exercises.ts';
import { listDeclaredNames, parseTypeScript } from '../../lib/exercise/typescript-ast.ts';
import { readPackageFile } from '../../lib/files/root.ts';
import { exerciseFile } from '../../lib/chapter/files.ts';
import { chapterNamed } from '../support.ts';
import { longTest } from '../tiers.ts';

const readExercise = (chapter) => readPackageFile(exerciseFile(chapter));

const entriesByChapter = new Map();

/** Listing the entries compiles the chapter, so it is done once. */
const listEntries = (chapter) =>
  entriesByChapter.getOrInsertComputed(chapter, listExerciseApiEntries);

const typesThatStudentsKnow = [
  'NodeId',
  'Entry',
  'Log',
  'Configuration',
  'Snapshot',
  'Readonly',
  'Record',
];

function hasOnlyKnownTypes(signature) {
  const withoutStrings = signature.replace(/'[^']*'/g, '');
  // Capitalized names, and what the compiler prints for lack of a name: `any`, `__`, or `...`.
  const types = withoutStrings.match(/\b[A-Z]\w*|\bany\b|__|\.\.\./g) ?? [];
  return types.every((type) => typesThatStudentsKnow.includes(type));
}

/** True if the entry is in the exercise's final list, or its sentence is in a doc comment. */
function isDescribedIn(exercise, { signature, says }) {
  const withUnwrappedDocComments = exercise.replace(/\n +\* /g, ' ');
  return exercise.includes(`//   ${signature}\n`) || withUnwrappedDocComments.includes(says);
}

/** The words of the exercise's imports, and the names that it declares. */
function listNamesInScope(exercise) {
  const imports = exercise.match(/^import [^;]*;$/gm);
  const { statements } = parseTypeScript({ file: 'exercise.ts', text: exercise });
  return [...imports.join(' ').split(/\W+/), ...statements.flatMap(listDeclaredNames)];
}

function isCallable(signature, namesInScope) {
  // `chapter3` in `chapter3.majority(me)`, or `isUpToDate` in `isUpToDate(candidate, log)`. Other
  // entries, such as `me.role`, belong to a parameter, and need no import.
  const neededName = /^(chapter\d+(?=\.)|\w+(?=\())/.exec(signature)?.[1];
  return neededName === undefined || namesInScope.includes(neededName);
}

longTest(
  'each entry has familiar types and a full sentence, and the exercise shows and imports it',
  (t) => {
    for (const chapter of gradedChapters) {
      const exercise = readExercise(chapter);
      const namesInScope = listNamesInScope(exercise);

      const faults = [];
      for (const entry of listEntries(chapter)) {
        const { signature, says } = entry;
        if (!hasOnlyKnownTypes(signature)) faults.push(`${signature} has an internal type`);
        if (!says.endsWith('.')) faults.push(`${signature} has no full sentence`);
        if (!isDescribedIn(exercise, entry)) faults.push(`${signature} is not in the exercise`);
        if (!isCallable(signature, namesInScope)) faults.push(`${signature} is not imported`);
      }

      t.deepEqual(faults, [], chapter.name);
    }
    t.end();
  },
);

const listSignatures = (chapter) => listEntries(chapter).map(({ signature }) => signature);

longTest("chapter 3's list has the fields of the state and of the messages, each once", (t) => {
  const signatures = listSignatures(chapterNamed('03-voting'));

  t.deepEqual(signatures, [...new Set(signatures)]);
  // The line "me.currentTerm: number", and further down the line "reply.term: number".
  t.match(signatures.join('\n'), /^me\.currentTerm: number$[^]*^reply\.term: number$/m);
  t.end();
});

longTest('isUpToDate is not listed in the exercise that asks for it, but in a later one', (t) => {
  const listsIsUpToDate = (name) => readExercise(chapterNamed(name)).includes('//   isUpToDate(');

  t.notOk(listsIsUpToDate('04-replication'), 'the student writes it in chapter 4');
  t.ok(listsIsUpToDate('07-prevote'), 'the student may call it in chapter 7');
  t.end();
});

longTest(
  'a field that our solution destructures is listed with its owner, as in append.entries',
  (t) => {
    const signatures = gradedChapters.flatMap(listSignatures);

    const withoutOwner = signatures.filter((signature) =>
      /^(entries|prevLogIndex):/.test(signature),
    );

    t.deepEqual(withoutOwner, []);
    t.end();
  },
);

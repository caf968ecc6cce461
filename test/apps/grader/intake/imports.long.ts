// Which file an exercise's import means if a student's own file has the name of one of ours. The
// example is `storing.ts`, a part of chapter 4's solution, which students must not import. A
// "clone" is a submission that is a copy of our repository, and so contains the solution.

import { join } from 'node:path';
import test from 'tape';
import { describeSolutionCopies } from '../../../../apps/grader/gradebook/copies.ts';
import { buildOnEarlierExercises } from '../../../../apps/grader/submission/build-on-own-exercises.ts';
import { openSubmissionAtPath } from '../../../../apps/grader/submission/submissions.ts';
import { bundleSubmission } from '../../../../lib/grader/sandbox/bundle.ts';
import { linkSubmittedSource } from '../../../../lib/student-code/submitted.ts';
import { typeCheck } from '../../../../lib/type-check/type-check.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { chapterNamed } from '../../../support.ts';
import { solutionText } from '../../cli/solutions.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';

const replication = chapterNamed('04-replication');
const folder = 'chapters/04-replication';
const ownFile = "export const mine = 'written by the student';";

// Through finished.ts, this exercise also needs our storing.ts, which doesn't export `mine`.
const exerciseImporting = (path) => `export { mine } from '${path}';
export * as finished from './finished.ts';
`;
const project = {
  [`${folder}/exercise.ts`]: exerciseImporting('./storing.ts'),
  [`${folder}/storing.ts`]: ownFile,
};

async function openProgramAt(path, chapter = replication) {
  const { exercises } = await openSubmissionAtPath(path, { chapters: [chapter] });
  return exercises.get(chapter).submitted;
}

/** The bundled program, or else the reason why there is none. */
const bundleAt = async (path, chapter) =>
  bundleSubmission(await openProgramAt(path, chapter)).catch((error) => error.message);

test("a student's own storing.ts is imported from a folder, a zip, or beside a file", async (t) => {
  const paths = {
    folder: createFolderWith(project),
    zip: join(createFolderWith({ 'ada.zip': await zipFiles(project) }), 'ada.zip'),
    file: join(createFolderWith(project), folder, 'exercise.ts'),
    index: createFolderWith({
      'exercise.ts': exerciseImporting('./storing'),
      'storing/index.ts': ownFile,
    }),
  };

  for (const [layout, path] of Object.entries(paths)) {
    t.match(await bundleAt(path), /written by the student/, layout);
  }
});

test("the type check and the quoted source use the student's storing.ts", async (t) => {
  const wronglyTyped = "export const mine: number = 'text';";
  const submitted = await openProgramAt(
    createFolderWith({ ...project, [`${folder}/storing.ts`]: wronglyTyped }),
  );

  const mistakes = await typeCheck(submitted);
  const source = linkSubmittedSource(submitted);

  t.same(
    mistakes.map(({ file, expression }) => [file.endsWith('storing.ts'), expression]),
    [[true, 'mine']],
    'the only mistake is in storing.ts, at `mine`',
  );
  t.equal(source.findImportedModule('./storing.ts').text, wronglyTyped);
});

test("in a clone, a chapter's own files can't be imported, even from a subfolder", async (t) => {
  for (const file of ['storing.ts', 'teaching/hints.ts']) {
    const clone = createFolderWith({
      [`${folder}/exercise.ts`]: exerciseImporting(`./${file}`),
      [`${folder}/teaching/chapter.ts`]: '', // This file marks the folder as a clone's.
      [`${folder}/${file}`]: ownFile,
    });

    t.match(await bundleAt(clone), /cannot be imported/, file);
  }
});

test('our storing.ts is refused by its path in the package, or if the student has none', async (t) => {
  const byPackage = createFolderWith({
    ...project,
    [`${folder}/exercise.ts`]: exerciseImporting(`raft-notebook/${folder}/storing.ts`),
  });
  const withoutOwn = createFolderWith({ 'exercise.ts': exerciseImporting('./storing.ts') });

  t.match(await bundleAt(byPackage), /storing\.ts cannot be imported/);
  t.match(await bundleAt(withoutOwn), /storing\.ts cannot be imported/);
});

test('a file that an exercise may import stays ours, even if the student has one', async (t) => {
  for (const path of ['./state.ts', './finished.ts', '../03-voting/voting.ts']) {
    const submission = createFolderWith({
      [`${folder}/exercise.ts`]: `export * from '${path}';`,
      [join(folder, path)]: ownFile,
    });

    const program = await bundleAt(submission);

    t.match(program, /^var program=/, `${path}: it is a bundle, and not an error`);
    t.doesNotMatch(program, /written by the student/, path);
  }
});

test('chapter 5 builds on a chapter 4 with its own storing.ts, and still gets ours', async (t) => {
  const backoff = chapterNamed('05-conflict-backoff');
  const path = createFolderWith({
    ...project,
    [`${folder}/exercise.ts`]: `${solutionText(replication)}\nexport * from './storing.ts';`,
    'chapters/05-conflict-backoff/exercise.ts': solutionText(backoff),
  });
  const submission = await openSubmissionAtPath(path, { chapters: [backoff] });

  const { earlierExercises, source } = await buildOnEarlierExercises(submission, backoff, path);

  t.same(
    earlierExercises.map(({ chapter }) => chapter),
    ['04-replication'],
  );
  t.equal(source.earlier[0].findImportedModule('./storing.ts').text, ownFile);
  t.notEqual(source.findImportedModule('../04-replication/storing.ts').text, ownFile);
});

test('the teacher is told of a copy of any file of our solution', async (t) => {
  const copied = createFolderWith({
    'exercise.ts': "export * from './storing.ts';",
    'storing.ts': readPackageFile(`${folder}/storing.ts`),
  });

  const notes = describeSolutionCopies(replication, await openProgramAt(copied));

  // "The file storing.ts is a copy of the notebook's solution, chapters/04-replication/storing.ts."
  t.match(notes.join(), /storing\.ts is a copy of the notebook's solution, chapters\S+storing\.ts/);
});

// Our solutions are public, so the gradebook tells the instructor if a student hands one in. A copy
// must be found however it was saved, and an exercise that is solved correctly must not be flagged.

import test from 'tape';
import { describeSolutionCopies } from '../../../../apps/grader/gradebook/copies.ts';
import { solveExercise } from '../../../chapters/solve-exercise.ts';
import { openSubmissionAtPath } from '../../../../apps/grader/submission/submissions.ts';
import { loadOwnChapter } from '../../../../apps/own-chapter/load.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { chapterNamed } from '../../../support.ts';
import { witnessFolder } from '../../own-chapter/witness.ts';
import { createFolderWith } from '../handed-in.ts';
import { longTest } from '../../../tiers.ts';

const chapter = chapterNamed('02-terms');
const ourSolution = readPackageFile('chapters/02-terms/terms.ts');

/** Hands in these files. Returns the notes about copies, or '' if there are none. */
async function describeCopiesIn(files, graded = chapter) {
  const folder = createFolderWith(files);
  const { exercises } = await openSubmissionAtPath(folder, { chapters: [graded] });
  return describeSolutionCopies(graded, exercises.get(graded).submitted).join('\n');
}

test('a copy of our solution is found, whatever its encoding, spacing, or imports', async (t) => {
  const copies = {
    unchanged: ourSolution,
    'BOM and CRLF': `\uFEFF${ourSolution.replaceAll('\n', '\r\n')}`,
    'UTF-16': Buffer.from(`\uFEFF${ourSolution}`, 'utf16le'),
    'Latin-1': Buffer.from(ourSolution, 'latin1'),
    tabs: ourSolution.replaceAll('  ', '\t').trim(),
    'with the imports of a project': ourSolution.replaceAll('../../', 'raft-notebook/'),
  };

  for (const [label, copy] of Object.entries(copies)) {
    const notes = await describeCopiesIn({ 'exercise.ts': copy });

    // "The file exercise.ts is a copy of the notebook's solution, chapters/02-terms/terms.ts."
    t.match(notes, /exercise\.ts is a copy .* chapters\/02-terms\/terms\.ts/, label);
  }
});

longTest("a copy of a later chapter's solution, merged into one file, is found", async (t) => {
  const mergedSolution = readPackageFile('traces/08-persistence/raft.ts');

  const notes = await describeCopiesIn({ 'exercise.ts': mergedSolution });

  t.match(notes, /is a copy of the notebook's solution, traces\/08-persistence\/raft\.ts/);
});

test("a copy of an instructor's solution is found, but not the same code without its comments", async (t) => {
  const witness = loadOwnChapter(witnessFolder);
  const solution = readPackageFile('test/cases/own-chapter/21-witness/witness.ts');
  const withoutComments = solution.replace(/^\s*\/\/.*$/gm, '');

  const ofCopy = await describeCopiesIn(
    { 'exercise.ts': solution.replaceAll('\n', '\r\n') },
    witness,
  );
  const ofSameCode = await describeCopiesIn({ 'exercise.ts': withoutComments }, witness);

  t.equal(ofCopy, "The file exercise.ts is a copy of the chapter's solution, witness.ts.");
  t.equal(ofSameCode, '');
});

test("an imported file may be an earlier chapter's solution, but not this chapter's", async (t) => {
  const exercise = { 'exercise.ts': "export * from './mine.ts';" };
  const earlierSolution = readPackageFile('chapters/01-roles/roles.ts');

  const withThisSolution = await describeCopiesIn({ ...exercise, 'mine.ts': ourSolution });
  const withEarlierSolution = await describeCopiesIn({ ...exercise, 'mine.ts': earlierSolution });

  t.match(withThisSolution, /mine\.ts is a copy/);
  t.equal(withEarlierSolution, '');
});

test('an exercise whose blanks are filled in with exactly our code is not flagged', async (t) => {
  const solved = solveExercise(chapter, readPackageFile('chapters/02-terms/exercise.ts'));

  const notes = await describeCopiesIn({ 'exercise.ts': solved });

  t.equal(notes, '');
});

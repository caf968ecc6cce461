// A copy of our solution is found however it was saved, and a solved exercise is no copy.

import test from 'tape';
import { describeSolutionCopies } from '../../../../apps/grader/gradebook/copies.ts';
import { fillInExercise } from '../../../../apps/grader/exercises/exercises.ts';
import { openSubmissionAtPath } from '../../../../apps/grader/submission/submissions.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith } from '../handed-in.ts';
import { longTest } from '../../../tiers.ts';

const chapter = chapterNamed('02-terms');
const ours = readPackageFile('chapters/02-terms/terms.ts');

async function copiesIn(exercise, others = {}) {
  const folder = createFolderWith({ 'exercise.ts': exercise, ...others });
  const { exercises } = await openSubmissionAtPath(folder, { chapters: [chapter] });
  return describeSolutionCopies(chapter, exercises.get(chapter).submitted).join('\n');
}

test('a copy is found however it was saved', async (t) => {
  for (const [how, saved] of Object.entries({
    unchanged: ours,
    'BOM and CRLF': `\uFEFF${ours.replaceAll('\n', '\r\n')}`,
    'UTF-16': Buffer.from(`\uFEFF${ours}`, 'utf16le'),
    'Latin-1': Buffer.from(ours, 'latin1'),
    tabs: ours.replaceAll('  ', '\t').trim(),
    'with the imports of a project': ours.replaceAll('../../', 'raft-notebook/'),
  }))
    t.match(await copiesIn(saved), /exercise\.ts is a copy .* chapters\/02-terms\/terms\.ts/, how);
});

longTest('so is a copy of Raft in one file, also from a later chapter', async (t) => {
  t.match(
    await copiesIn(readPackageFile('traces/08-persistence/raft.ts')),
    /08-persistence\/raft\.ts/,
  );
});

test("an imported file may be an earlier chapter's solution, but not this chapter's", async (t) => {
  const importing = (text) => copiesIn("export * from './mine.ts';", { 'mine.ts': text });
  t.match(await importing(ours), /mine\.ts is a copy/);
  t.equal(await importing(readPackageFile('chapters/01-roles/roles.ts')), '');
});

test('an exercise that is solved with exactly our code is no copy', async (t) => {
  const { text } = fillInExercise(chapter, readPackageFile('chapters/02-terms/exercise.ts'));
  t.equal(await copiesIn(text), '');
});

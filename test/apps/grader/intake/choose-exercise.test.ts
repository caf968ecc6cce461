// Which files count as rivals of the exercise that is graded.

import test from 'tape';
import { openClassDownload } from '../../../../apps/grader/intake/class-download.ts';
import {
  openSubmissionAtPath,
  openSubmissionInFolder,
} from '../../../../apps/grader/submission/submissions.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';

const exercise = readPackageFile('chapters/10-snapshots/exercise.ts');
const plans = readPackageFile('chapters/teaching/exercises/exercise-plans.ts');

async function notesOn(more) {
  const folder = createFolderWith({
    'chapters/chapters.ts': readPackageFile('chapters/chapters.ts'),
    'chapters/10-snapshots/exercise.ts': exercise,
    ...more,
  });
  const { exercises } = await openSubmissionAtPath(folder, {
    chapters: [chapterNamed('10-snapshots')],
  });
  return [...exercises.values()].flatMap(({ notes }) => notes).join(' ');
}

test("in a checkout of any age, our own sources are no rivals, but a student's second copy is", async (t) => {
  for (const folder of ['chapters', 'chapters/teaching/exercises'])
    t.equal(await notesOn({ [`${folder}/exercise-plans.ts`]: plans }), '', folder);
  t.match(
    await notesOn({ 'exercise.ts': `${exercise}// mine` }),
    /More than one file could be the exercise/,
  );
});

test("of a student's files that tie, the higher Canvas attachment ID wins, with a warning", async (t) => {
  const [old, latest] = ['longer', 'last'].map(
    (name) => `import './util'; export const ${name} = nodeFromRules();`,
  );
  const voting = { chapters: [chapterNamed('03-voting')] };
  const capstone = { chapters: [milestones[0]], isCapstone: true };
  const packed = (name, text, util) =>
    name.endsWith('.zip') ? zipFiles({ 'exercise.ts': text, 'util.ts': util }) : text;
  for (const [first, second, util, asked = voting] of [
    ['exercise-1.ts', 'exercise-2.ts', 'util-1.ts'],
    ['exercise.ts', 'exercise-1.ts', 'util-1.ts'],
    ['exercise.ts', 'exercise.ts', 'util.ts'],
    ['work.zip', 'work-1.zip', 'util-1.ts'],
    ['raft.ts', 'raft-1.ts', 'util-1.ts', capstone],
  ]) {
    const files = {
      'ada_4001_90001_exercise.ts': '',
      [`bob_4002_90002_${first}`]: await packed(first, old, '// old'),
      'bob_4002_90003_util.ts': '// old',
      [`bob_4002_90008_${second}`]: await packed(second, latest, '// new'),
      [`bob_4002_90009_${util}`]: '// new',
    };
    const [, bob] = (await openClassDownload(createFolderWith(files), 'graded')).handedIn;
    const [{ submitted, notes }] = (
      await openSubmissionInFolder('bob', bob.folder, asked)
    ).exercises.values();
    t.deepEqual(
      [...submitted.files.values()].map(({ text }) => text),
      [latest, '// new'],
      second,
    );
    t.match(notes.join(), /The grader chose .+ over /);
  }
});

test('in a tie, the path that we assigned wins over a backup, which the result names', async (t) => {
  const roles = { chapters: [chapterNamed('01-roles')] };
  const node = 'export const node = nodeFromRules();';
  for (const [assigned, backup, asked = roles] of [
    ['chapters/01-roles/exercise.ts', 'chapters/01-roles/exercise-old.ts'],
    ['chapters/01-roles/exercise.ts', 'backup/01-roles/exercise.ts'],
    ['chapters/01-roles/exercise.ts', 'notes/exercise.ts'],
    ['work/exercise.ts', 'work/exercise.backup.ts'],
    ['capstone/raft.ts', 'backup/raft.ts', { chapters: [milestones[0]], isCapstone: true }],
  ]) {
    const folder = createFolderWith({ [assigned]: node, [backup]: node.replace('node', 'copy') });
    const [{ notes }] = (await openSubmissionAtPath(folder, asked)).exercises.values();
    t.match(notes.join(), new RegExp(`chose ${assigned} over ${backup}`));
  }
});

test('a capstone that is barely begun in the assigned path does not beat a longer one elsewhere', async (t) => {
  const begun = 'export const node = nodeFromRules();';
  const folder = createFolderWith({
    'capstone/raft.ts': begun,
    'src/raft.ts': `${begun} elect();`,
  });
  const asked = { chapters: [milestones[0]], isCapstone: true };
  const [{ notes }] = (await openSubmissionAtPath(folder, asked)).exercises.values();
  t.match(notes.join(), /chose src\/raft.ts over capstone\/raft.ts/);
});

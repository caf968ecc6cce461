// A suite tests one student's one file, or says how to test each.

import { basename, join } from 'node:path';
import test from 'tape';
import { exerciseTextOf } from '../../../../apps/grader/submission/submissions.ts';
import { openTestedSubmission } from '../../../../apps/grader/submission/suite-submission.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';
import { longTest } from '../../../tiers.ts';

const voting = { chapters: [chapterNamed('03-voting')] };
const capstone = { chapters: [milestones[0]], isCapstone: true };
const [ada, bob, cat] = ['ada', 'bob', 'cat'].map(
  (name) => `export const ${name} = nodeFromRules();`,
);
const unfinished = `${bob} todo('grant-vote');`;

/** The texts that somebody tests who follows every piece of advice. */
const textsAt = (path, asked) =>
  openTestedSubmission(path, asked, String).then(
    (submission) => [exerciseTextOf(submission, asked.chapters[0])],
    async ({ message }) => {
      const [, ...paths] = message.split('\n  ');
      return (await Promise.all(paths.map((each) => textsAt(each, asked)))).flat().sort();
    },
  );

async function expectTested(t, files, expected, asked = voting) {
  const zip = join(createFolderWith({ 'all.zip': await zipFiles(files, 0) }), 'all.zip');
  for (const path of [createFolderWith(files), zip])
    t.deepEqual(
      await textsAt(path, asked),
      expected,
      `${basename(path)}: ${Object.keys(files).join()}`,
    );
}

longTest('no student hides behind one with fewer todos or a plainer name', async (t) => {
  for (const [first, second] of [
    ['ada.ts', 'bob-1.ts'],
    ['03-voting/ada.ts', '03-voting/bob.ts'],
    ['all/ada/chapters/03-voting/exercise.ts', 'all/bob/deep/er/mine.ts'],
    ['ada.ts', 'bob-03-voting.ts'],
    ['exercise.ts', 'bob_4002_90002_exercise.ts'],
    ['ada/exercise.ts', 'bob.ts'],
    ['ada_4001_90001_exercise.ts', 'bob_LATE_4002_90002_mine.ts'],
    ['Ada L_5_assignsubmission_file_/exercise.ts', 'Bob M_6_assignsubmission_file_a.ts'],
    ['HW_ada_attempt_2026-10-01-12-00-00_exercise.ts', 'HW_bob_attempt_2026-10-01-12-00-00_a.ts'],
    ['export/submission_7/exercise.ts', 'export/submission_8/exercise.ts'],
  ])
    await expectTested(t, { [first]: ada, [second]: unfinished }, [ada, unfinished]);
  await expectTested(t, { 'exercise.ts': ada, 'bob.ts': bob, 'cat.ts': cat }, [ada, bob, cat]);
  await expectTested(t, { 'ada.ts': ada, 'bob.zip': await zipFiles({ 'exercise.ts': bob }) }, [
    ada,
    bob,
  ]);
  await expectTested(t, { 'ada/capstone/raft.ts': ada, 'bob.ts': bob }, [ada, bob], capstone);
});

test('each of two files that tie has to be tested', async (t) => {
  await expectTested(t, { 'exercise.ts': ada, 'new/exercise.ts': bob }, [ada, bob]);
  await expectTested(t, { 'raft-1.ts': ada, 'raft-2.ts': bob }, [ada, bob], capstone);
});

longTest('a project has one exercise, whatever lies beside it', async (t) => {
  for (const more of [
    { 'exercise (1).ts': bob, 'exercise.js': cat },
    { 'old/exercise.ts': unfinished, 'helpers.ts': '', 'notes.pdf': '' },
    { 'notes_2026_10_12_lecture.md': 'x', 'lecture_3_2_slides.pdf': 'x', 'voting.ts': cat },
    { 'bug.ts': bob, 'voting.ts': cat },
    { 'my-01-roles.ts': bob, 'my-02-terms.ts': cat },
  ])
    await expectTested(t, { 'exercise.ts': ada, ...more }, [ada]);
  const home = createFolderWith({ 'chapters/03-voting/exercise.ts': ada, 'capstone/raft.ts': bob });
  t.equal(
    (await openTestedSubmission(home, voting, String)).title,
    join(basename(home), 'chapters/03-voting/exercise.ts'),
  );
});

test("of one student's files from Canvas, the last upload is tested", async (t) => {
  const files = { 'bob_4002_90002_exercise.ts': cat, 'bob_LATE_4002_90004_exercise-1.ts': bob };
  await expectTested(t, files, [bob]);
});

// A suite is a course's test file. It can only pass or fail, so it must run against exactly one
// file of one student. If a folder or zip file holds several students, or equally good files,
// `openTestedSubmission` refuses it, and lists a command to test each of them.

import { basename, join } from 'node:path';
import test from 'tape';
import { exerciseTextOf } from '../../../../apps/grader/submission/submissions.ts';
import { openTestedSubmission } from '../../../../apps/grader/submission/suite-submission.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';
import { longTest } from '../../../tiers.ts';

// What is being graded.
const votingScope = { chapters: [chapterNamed('03-voting')] };
const capstoneScope = { chapters: [milestones[0]], isCapstone: true };

// Source texts that look like nodes, and that we can tell apart.
const ada = 'export const ada = nodeFromRules();';
const bob = 'export const bob = nodeFromRules();';
const cat = 'export const cat = nodeFromRules();';
const unfinishedBob = `${bob} todo('grant-vote');`;

/** Makes each command in a refusal a bare path, so that we can follow it. */
const commandFor = (path) => path;

/**
 * Returns the source texts that end up being tested, in alphabetical order, if a user starts with
 * this path and follows every command that a refusal suggests.
 */
async function listTestedTexts(path, scope) {
  let submission;
  try {
    submission = await openTestedSubmission(path, scope, commandFor);
  } catch (refusal) {
    // A refusal has a heading, and then an indented line for each command.
    const suggestedPaths = refusal.message.split('\n  ').slice(1);
    const texts = await Promise.all(suggestedPaths.map((each) => listTestedTexts(each, scope)));
    return texts.flat().sort();
  }
  return [exerciseTextOf(submission, scope.chapters[0])];
}

/** Asserts which texts are tested, with the files in a folder, and again in a zip file. */
async function expectTested(t, files, expectedTexts, scope = votingScope) {
  const folder = createFolderWith(files);
  const uncompressedZip = await zipFiles(files, 0);
  const zipPath = join(createFolderWith({ 'all.zip': uncompressedZip }), 'all.zip');

  for (const path of [folder, zipPath]) {
    const label = `${basename(path)}: ${Object.keys(files).join()}`;
    t.deepEqual(await listTestedTexts(path, scope), expectedTexts, label);
  }
}

longTest(
  "both of two students are tested, even if one's file looks like the better choice",
  async (t) => {
    // Among one student's files, the grader prefers the one with the assigned name.
    // Here, that would leave Bob out. The columns are Ada's path and Bob's path.
    const layouts = [
      ['ada.ts', 'bob-1.ts'],
      ['03-voting/ada.ts', '03-voting/bob.ts'],
      ['all/ada/chapters/03-voting/exercise.ts', 'all/bob/deep/er/mine.ts'],
      ['ada.ts', 'bob-03-voting.ts'],
      ['exercise.ts', 'bob_4002_90002_exercise.ts'],
      ['ada/exercise.ts', 'bob.ts'],
      // Downloads from Canvas, Moodle, Blackboard, and Gradescope.
      ['ada_4001_90001_exercise.ts', 'bob_LATE_4002_90002_mine.ts'],
      ['Ada L_5_assignsubmission_file_/exercise.ts', 'Bob M_6_assignsubmission_file_a.ts'],
      ['HW_ada_attempt_2026-10-01-12-00-00_exercise.ts', 'HW_bob_attempt_2026-10-01-12-00-00_a.ts'],
      ['export/submission_7/exercise.ts', 'export/submission_8/exercise.ts'],
    ];

    for (const [adaPath, bobPath] of layouts) {
      await expectTested(t, { [adaPath]: ada, [bobPath]: unfinishedBob }, [ada, unfinishedBob]);
    }
  },
);

longTest('an exercise.ts next to bob.ts and cat.ts is one of three students', async (t) => {
  const files = { 'exercise.ts': ada, 'bob.ts': bob, 'cat.ts': cat };

  await expectTested(t, files, [ada, bob, cat]);
});

longTest("a student's zip file next to a classmate's source file is tested, too", async (t) => {
  const files = { 'ada.ts': ada, 'bob.zip': await zipFiles({ 'exercise.ts': bob }) };

  await expectTested(t, files, [ada, bob]);
});

longTest(
  "for the capstone, a single file next to a classmate's project is tested, too",
  async (t) => {
    const files = { 'ada/capstone/raft.ts': ada, 'bob.ts': bob };

    await expectTested(t, files, [ada, bob], capstoneScope);
  },
);

test('if two files are equally likely to be the submission, both are tested', async (t) => {
  await expectTested(t, { 'exercise.ts': ada, 'new/exercise.ts': bob }, [ada, bob]);
  await expectTested(t, { 'raft-1.ts': ada, 'raft-2.ts': bob }, [ada, bob], capstoneScope);
});

longTest("in one student's project, only exercise.ts is tested", async (t) => {
  const otherFiles = [
    // Copies, old versions, and helpers.
    { 'exercise (1).ts': bob, 'exercise.js': cat },
    { 'old/exercise-old.ts': unfinishedBob, 'helpers.ts': '', 'notes.pdf': '' },
    // The numbers make the first two names look like those in a download from Canvas.
    { 'notes_2026_10_12_lecture.md': 'x', 'lecture_3_2_slides.pdf': 'x', 'voting.ts': cat },
    // Our own chapter has files with these names.
    { 'bug.ts': bob, 'voting.ts': cat },
    // The exercises of other chapters.
    { 'my-01-roles.ts': bob, 'my-02-terms.ts': cat },
  ];

  for (const others of otherFiles) {
    await expectTested(t, { 'exercise.ts': ada, ...others }, [ada]);
  }
});

longTest('the title of a submission is the path of the file that was chosen', async (t) => {
  const project = createFolderWith({
    'chapters/03-voting/exercise.ts': ada,
    'capstone/raft.ts': bob,
  });

  const { title } = await openTestedSubmission(project, votingScope, commandFor);

  t.equal(title, join(basename(project), 'chapters/03-voting/exercise.ts'));
});

test("of one student's files from Canvas, only the last upload is tested", async (t) => {
  // Canvas names a file <student>_<ID of the student>_<ID of the file>_<original name>, and marks
  // a late one. A later upload has a higher file ID.
  const files = { 'bob_4002_90002_exercise.ts': cat, 'bob_LATE_4002_90004_exercise-1.ts': bob };

  await expectTested(t, files, [bob]);
});

// In `grade --all`, one version of each student's work counts: that in the last "download" (folder
// of submissions) with their work. Older uploads and backups are "set aside". The grader tries them
// too, and tells the teacher under "Please check" if one earns more, or could not be tried.
// Canvas names a file <student>_[LATE_]<student ID>_<attachment ID>_<original name>.

import { cpSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { randomFrom } from '../../../../lib/cluster/random.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { listAttackTests } from '../../../../lib/grader/score/score.ts';
import { chapterNamed } from '../../../support.ts';
import { gradeWithArguments } from '../../cli/solutions.ts';
import { createFolderWith } from '../handed-in.ts';
import { longTest } from '../../../tiers.ts';

// In this course, chapter 1 has four tests of one point each. Its attacks are worth nothing.
const testNames = ['leader-crashes', 'recovery', 'paper', 'safety'];
const attackTests = listAttackTests(chapterNamed('01-roles'));
const points = {
  '01-roles': {
    ...Object.fromEntries(testNames.map((name) => [name, 1])),
    ...Object.fromEntries(attackTests.map(({ name }) => [name, 0])),
  },
};
const course = createFolderWith({ 'points.json': JSON.stringify(points) });

/** An exercise that `grade` below gives these points. `draft` only makes its text different. */
const earning = (earns, draft = 0) =>
  `export const node${draft} = nodeFromRules(); // earns ${earns}`;

/** An exercise that names no points, and so gets those that its helper names. */
const earningWhatHelperDoes = earning('what its helper does');
const importingHelpers = `import { quorum } from './helpers.ts'; ${earningWhatHelperDoes}`;

/** Matches any remark on a student's other work, including "Another version of …". */
const remarkOnOtherWork = /other version|another submission from/i;

/**
 * Runs `grade --all --continue`, and counts the programs that it grades. No node runs: a program
 * passes as many tests as the first comment such as `// earns 3` in its files says.
 */
async function grade(downloads, { out = createFolderWith({}), flags = ['--chapter', '1'] } = {}) {
  let gradings = 0;
  const workers = Object.assign(new Workers(0), {
    async run({ chapter, submitted: { files = [] } }) {
      gradings++;
      const earns = Number(/earns (\d)/.exec(JSON.stringify([...files]))?.[1]);
      const result = { chapter, details: '', milliseconds: 0, verdict: '' };
      const results = testNames.map((name, index) => {
        const status = index < earns ? 'passed' : 'failed';
        return { ...result, id: `${chapter}/${name}`, name, status };
      });
      return { results: chapter.startsWith('capstone') ? [] : results };
    },
  });

  const usualFlags = ['--all', '--continue', '--skip-types', '--seed', '1', '--course', course];
  const args = [...downloads, ...usualFlags, '--out', out, ...flags];
  const { text } = await gradeWithArguments(args, workers);
  return { text, gradings, out };
}

/** Creates three days' downloads, in which 12 students hand in random drafts and backups. */
function createRandomClass(random) {
  const backupPaths = ['chapters/01-roles/exercise-old.ts', 'notes/exercise.ts', 'mine.ts'];
  const filesByDay = [{}, {}, {}];

  const students = Array.from({ length: 12 }, (_, index) => {
    const name = `student${index}`;
    // Of four drafts, at most three are set aside, which is as many as the grader tries.
    const pointsByDraft = Array.from({ length: 4 }, () => random.between(0, 4));
    // Each student hands in on one fixed day, and probably on the others, too.
    const activeDays = filesByDay.filter((_, day) => day === index % 3 || random.chance(0.7));

    let bestPoints = 0;
    for (const files of activeDays) {
      const backups = backupPaths.filter(() => random.chance(0.2));
      for (const path of ['chapters/01-roles/exercise.ts', ...backups]) {
        const draft = random.between(0, 3);
        files[`${name}/${path}`] = earning(pointsByDraft[draft], draft);
        bestPoints = Math.max(bestPoints, pointsByDraft[draft]);
      }
    }
    return { name, bestPoints };
  });

  return { students, downloads: filesByDay.map(createFolderWith) };
}

longTest(
  'in any order of downloads, each student gets their best points, or a remark that names them',
  async (t) => {
    const { students, downloads } = createRandomClass(randomFrom(1));
    const out = createFolderWith({});
    const outcomes = new Set();

    // These are all orders of the three downloads.
    for (const order of ['012', '210', '102', '021', '120', '201']) {
      const orderedDownloads = Array.from(order, (day) => downloads[day]);

      const { text } = await grade(orderedDownloads, { out });

      const mistreated = [];
      for (const { name, bestPoints } of students) {
        // "student3        2 / 4"
        const tableRow = new RegExp(`^${name} +(\\d) /`, 'm').exec(text);
        const hasBestPoints = Number(tableRow[1]) === bestPoints;
        // "student3: Another version of this student's work earns more points … earns 4."
        const remarkPattern = new RegExp(`${name}: (Another version|The grader did not try) .*`);
        const remark = remarkPattern.exec(text)?.[0];

        const isRight = hasBestPoints ? !remark : remark?.endsWith(`earns ${bestPoints}.`);
        if (!isRight) mistreated.push({ name, bestPoints, remark });
        outcomes.add(hasBestPoints);
      }
      t.deepEqual(mistreated, [], order);
    }

    t.equal(outcomes.size, 2, 'there were students with and without their best points');
  },
);

test('better work is reported to the teacher only, and counts once they follow the advice', async (t) => {
  // Ada's better work has another file name, and Bob's is in the older download.
  const [ada, bob] = ['Ada_101', 'Bob_102'].map((name) => `${name}_assignsubmission_file`);
  const older = createFolderWith({ [`${bob}/exercise.ts`]: earning(4) });
  const newer = createFolderWith({
    [`${ada}/exercise.ts`]: earning(2),
    [`${ada}/exercise-fixed.ts`]: earning(3),
    [`${bob}/exercise.ts`]: earning(1),
  });

  const { text, out } = await grade([older, newer]);

  // Please check:
  //   Ada_101_…: … The version that is currently used earns 2, but exercise-fixed.ts … earns 3.
  //   Bob_102_…: … The version that is currently used earns 1, but … earns 4.
  //   To make another version of a student's work count:
  t.match(
    text,
    /Please check:\n {2}Ada.* earns 2, but exercise-fixed.ts .* earns 3\.\n {2}Bob.* earns 1, .* earns 4\.\n {2}To make/,
  );
  // "Files to upload: …\nBefore you return the grades, … would earn more points for Ada_101_… and
  // Bob_102_…"
  t.match(text, /Files to upload.*\n.*would earn more points for Ada.* and Bob/);
  const resultFiles = readdirSync(out).filter((name) => /\.(csv|txt|html)$/.test(name));
  for (const file of resultFiles) {
    const mentionsOtherWork = /other version/i.test(readFileSync(join(out, file), 'utf8'));
    t.notOk(mentionsOtherWork, file);
  }

  // A grading that only keeps these results repeats the reminder.
  const continued = await grade([older], { out });
  t.match(continued.text, /would earn more points for Ada.* and Bob/, 'kept results');

  // The advice is to copy the better versions into a new download, and to list it last.
  const chosen = createFolderWith({});
  cpSync(join(older, bob), join(chosen, bob), { recursive: true });
  cpSync(join(newer, ada), join(chosen, ada), { recursive: true });
  renameSync(join(chosen, ada, 'exercise-fixed.ts'), join(chosen, ada, 'exercise.ts'));
  const advised = await grade([older, newer, chosen], { out });

  // "Ada_101_assignsubmission_file        3 / 4\nBob_102_assignsubmission_file        4 / 4"
  t.match(advised.text, /Ada.* 3 \/ 4\nBob.* 4 \/ 4/);
  t.doesNotMatch(advised.text, remarkOnOtherWork);
});

test('a chapter that is missing from a late upload is reported, and the advice works', async (t) => {
  const flags = ['--chapter', '1', '--chapter', '2'];
  const onTimeFiles = {
    'ada_4001_90001_01-roles.ts': earning(1),
    'bob_4002_90002_01-roles.ts': earning(4),
  };
  const onTime = createFolderWith(onTimeFiles);
  const late = createFolderWith({ 'ada_LATE_4001_90011_02-terms.ts': earning(4) });

  const { text } = await grade([onTime, late], { flags });

  // "… in 01-roles. The version that is currently used earns 0, but 01-roles.ts from … earns 1."
  // The advice follows: "To make …", four numbered steps, and a sentence about LATE_.
  t.match(
    text,
    /in 01-roles. The version that is currently used earns 0, .* earns 1\.\n {2}To make.*\n( {2}\d\. .*\n){4}.*must have LATE_, or none/,
  );

  // The teacher puts both of Ada's chapters into a new download, without LATE_.
  const chosen = createFolderWith({ ...onTimeFiles, 'ada_4001_90011_02-terms.ts': earning(4) });
  const advised = await grade([onTime, late, chosen], { flags });

  t.doesNotMatch(advised.text, remarkOnOtherWork);
});

test('a second version of a helper is tried with the exercise that imports it', async (t) => {
  const download = createFolderWith({
    'bob/exercise.ts': `import './helper.ts'; ${earningWhatHelperDoes}`,
    'bob/helper.ts': '// earns 1',
    'bob/helper (1).ts': '// earns 4',
  });

  const { text } = await grade([download]);

  // "bob: Another version …, with the latest helper (1).ts in place of helper.ts, earns 4."
  t.match(text, /bob: .*helper \(1\).ts in place of helper.ts, earns 4/);
});

test('a forgotten helper that comes late is not merged until the teacher does so', async (t) => {
  const helpers = 'export const quorum = 2; // earns 3';
  const onTime = createFolderWith({
    'ada_4001_90001_exercise.ts': earning(4),
    'hal_4008_90008_exercise.ts': importingHelpers,
  });
  const late = createFolderWith({ 'hal_LATE_4008_90020_helpers.ts': helpers });
  const out = createFolderWith({});
  // The last quoted cell of Hal's row in the summary names the file that was graded.
  const readHalsGradedFile = () =>
    /^"hal.*,"(.*)"/m.exec(readFileSync(join(out, 'summary.csv'), 'utf8'))[1];

  const { text } = await grade([onTime, late], { out });

  // "hal_LATE_4008_90020_helpers: The grader did not try … from the submission that counts. One of
  // the student's submissions imports './helpers.ts', which …"
  t.match(
    text,
    /hal_.*: The grader did not try these other versions of this student's work: exercise.ts from hal_4008.*, together with helpers.ts from the submission that counts.* imports '.\/helpers.ts'/,
  );
  t.equal(readHalsGradedFile(), 'helpers.ts');
  // Step 3 of the advice, then step 4, and then the sentence about LATE_.
  t.match(text, /Add any missing chapters or imported files.*\n.*\n.*must have LATE_, or none/);

  // The teacher puts both of Hal's files into a new download, without LATE_.
  const merged = createFolderWith({
    'hal_4008_90008_exercise.ts': importingHelpers,
    'hal_4008_90020_helpers.ts': helpers,
  });
  const advised = await grade([onTime, late, merged], { out });

  t.match(readHalsGradedFile(), /^exercise.ts/);
  // "hal_4008                       3 / 4"
  t.match(advised.text, /^hal\S* +3 \/ 4/m);
  t.doesNotMatch(advised.text, /together with|higher attachment ID/);

  // The warning about attachment IDs does appear if the downloads are in the wrong order.
  const reversed = await grade([late, onTime]);
  t.match(reversed.text, /higher attachment ID/);
});

test('two uploads are suggested together only if one has an import that the other lacks', async (t) => {
  const exercise = { 'hal/exercise.ts': importingHelpers };
  const newExercise = { 'hal/exercise.ts': `${importingHelpers} again` };
  const helper = { 'hal/helpers.ts': '// earns 1' };
  // The columns: the case, whether to suggest both together, the first upload, and the second.
  const cases = [
    ['the exercise comes again without its helper', true, { ...exercise, ...helper }, newExercise],
    ['the helper is renamed as a copy', true, exercise, { 'hal/helpers (1).ts': '' }],
    ['the late files have no exercise', true, exercise, { ...helper, 'hal/notes.ts': '' }],
    ['another file comes late', false, exercise, { 'hal/notes.ts': '' }],
    ['nothing imports the late file', false, { 'hal/exercise.ts': earning(1) }, helper],
    ["it is another chapter's helper", false, exercise, { 'hal/02-terms/helpers.ts': '' }],
    ['the second upload is complete', false, exercise, { ...newExercise, ...helper }],
  ];

  for (const [label, isSuggested, ...uploads] of cases) {
    const downloads = uploads.map((files) =>
      createFolderWith({ 'ada/exercise.ts': earning(4), ...files }),
    );

    const { text } = await grade(downloads);

    t.equal(text.includes('together with'), isSuggested, label);
  }
});

test('of four older versions, three are graded once, and the oldest is only listed', async (t) => {
  const drafts = [0, 1, 2, 3, 4];
  const downloads = drafts.map((draft) => createFolderWith({ 'ada.ts': earning(1, draft) }));

  const first = await grade(downloads);
  const second = await grade(downloads, { out: first.out });

  t.deepEqual(
    [first.gradings, second.gradings],
    [4, 0],
    'the version that counts and three others are graded, and only the first time',
  );
  const remark = `did not try these other versions of this student's work: ada.ts from ada.ts in ${downloads[0]}. The grader tries at most 3`;
  t.ok(first.text.includes(remark));
  t.ok(second.text.includes(remark));
});

test('no other file is graded after full marks, or if it is no other version', async (t) => {
  const ourSolution = readPackageFile('chapters/01-roles/roles.ts');
  const download = createFolderWith({
    // Ada has full marks, so her backup doesn't matter.
    'ada/exercise.ts': earning(4),
    'ada/exercise-old.ts': earning(1),
    // Bob lacks points, but his other files are ours, an identical copy, and his capstone.
    'bob/chapters/01-roles/exercise.ts': earning(1),
    'bob/chapters/01-roles/roles.ts': ourSolution,
    'bob/roles.ts': ourSolution,
    'bob/copy.ts': earning(1),
    'bob/capstone/raft.ts': earning(4),
  });

  const { gradings } = await grade([download]);

  t.equal(gradings, 2, 'one grading for each student');
});

test('with --exec, other versions are listed, but not run', async (t) => {
  const older = createFolderWith({ 'ada/node.js': '1' });
  const newer = createFolderWith({ 'ada/node.js': '2', 'ada/node-1.js': '3' });
  const flags = ['--chapter', '1', '--exec', 'node node.js'];

  const { text, gradings } = await grade([older, newer], { flags });

  // "…; ada in <the older download>. With `--exec`, only one version is graded."
  t.match(
    text,
    /did not try these other versions of this student's work: node-1.js from the same submission; ada in .*With `--exec`/,
  );
  t.equal(gradings, 1);
});

test('an older Go program in three files is one version, and needs --allow-unsandboxed', async (t) => {
  const inGo = createFolderWith({
    'ada/raft.go': 'package main\nfunc step() { vote() }',
    'ada/raft-2.go': 'package main\nfunc vote() {}',
    'ada/main.go': 'package main\nfunc main() { step() }',
  });
  const inTypeScript = createFolderWith({ 'ada/raft.ts': earning(0) });

  const { text } = await grade([inGo, inTypeScript], { flags: ['--chapter', 'capstone'] });

  // "…: raft.go from ada in <the older download>. … add `--allow-unsandboxed`."
  t.match(
    text,
    /did not try these other versions of this student's work: raft.go from ada .*--allow-unsandboxed/,
  );
  t.doesNotMatch(text, /main\.go|raft-2/);
});

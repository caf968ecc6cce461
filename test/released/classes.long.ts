// A teacher must be able to continue the results of a class that an earlier release has graded. A
// "download" is a folder of submissions, and an "upload" is what one student has handed in at once.
// Canvas names a file <student>_[LATE_]<student ID>_<attachment ID>_<original name>.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { ResultsFolder } from '../../apps/grader/gradebook/results-folder.ts';
import { gradeBriefly } from '../apps/cli/short-gradings.ts';
import { gradeWithStub } from '../apps/cli/stub-gradings.ts';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { stored, storedJson, unpackWithPackage, withoutFollowing } from './files.ts';

const solvedRoles = stored('0f9dca37/solved/chapters/01-roles/exercise.ts.gz');
const solvedVoting = stored('401df15c/solved/chapters/03-voting/exercise.ts.gz');

/**
 * Runs `grade --all --continue` on a copy of stored results, and asserts what holds for all of
 * them. `--skip-types` changes the settings of the latest release's classes, so that everybody is
 * graded again, even before the package has a new version.
 */
async function continueClass(t: test.Test, results: string, args: string[], grade = gradeBriefly) {
  const out = copyReleasedFolder(t, results);
  const read = (name: string) => readFileSync(join(out, name), 'utf8');
  const [{ seed }] = storedJson(`${results}/.rows.json.gz`);

  const { text } = await grade(...args, '--all', '--continue', '--skip-types', '--out', out);

  t.doesNotMatch(text, /edited|your edits/, "no old file is mistaken for a teacher's edit");
  t.ok(read('summary.csv').includes(`,${seed},`), 'the seed is the same');
  return { text, read, rows: JSON.parse(read('.rows.json')) };
}

/** Asserts that the gradebook for Canvas is the stored one, except for Bob's points. */
function assertOnlyBobChanged(t: test.Test, results: string, read, points: number): void {
  // "bob",4002,"",18
  const expected = stored(`${results}/canvas.csv.gz`).replace(
    /(?<=^"bob",4002,"",)[\d.]+/m,
    `${points}`,
  );
  t.equal(read('canvas.csv'), expected, 'the column, the maximum, and the other rows stay');
}

test('the results of 0.10.0 keep their column, and a copy of their summary', async (t) => {
  const download = createFolderWith({
    'ada_4001_90005_exercise.ts': stored('7a7560fe/blank/chapters/01-roles/exercise.ts.gz'),
    'bob_4002_90006_exercise.ts': solvedRoles,
  });

  const { text, read } = await continueClass(t, '7a7560fe/class', [download, '--chapter', '1']);

  t.match(text, /bob: 7\.76 → 20/);
  // Ada's blank exercise doesn't replace her earlier work, which is not in the download.
  t.match(text, /ada: 20 → no grade/);
  t.match(read('canvas.csv'), /"Raft notebook: 01-roles"/);
  t.equal(read('summary-previous-2.csv'), stored('7a7560fe/class/summary.csv.gz'));
});

test("in the results of 0.11.0, a student's late upload still replaces his earlier one", async (t) => {
  const downloads = [
    createFolderWith({ 'bob_4002_90002_exercise.ts': solvedRoles }),
    createFolderWith({ 'bob_LATE_4002_90004_exercise-1.ts': withoutFollowing(solvedRoles) }),
  ];

  const { text } = await continueClass(t, 'b404fce8/class', [...downloads, '--chapter', '1']);

  t.match(text, /bob_4002_90002_exercise.ts in .*: replaced by bob_LATE/);
});

test('in the results of 0.11.0, a submission keeps its hash, although its program wrote a file', async (t) => {
  const [{ contentHash }] = storedJson('b404fce8/exec-class/.rows.json.gz');
  // The download is as a grading leaves it: node.sh has written log.txt.
  const download = createFolderWith({
    'ada/node.sh': 'echo again > log.txt\n',
    'ada/log.txt': 'again\n',
  });
  const args = [download, '--chapter', '1', '--exec', 'sh node.sh', '--allow-unsandboxed'];

  const { rows } = await continueClass(t, 'b404fce8/exec-class', args);

  t.equal(rows[0].contentHash, contentHash);
});

/** The teacher has copied our suite of chapter 1 into the course, with 5 points for each test. */
function unpackCourseWithSuite(t: test.Test): string {
  const course = unpackWithPackage(t, 'c97c0d0e/course', 'fa617059/course');
  mkdirSync(join(course, '01-roles'));
  writeFileSync(join(course, '01-roles/course.ts'), stored('fa617059/suites/01-roles.ts.gz'));
  return course;
}

const downloadWithAda = (exercise: string) =>
  createFolderWith({ 'ada_4001_90001_exercise.ts': exercise });

const unpackAll = (t: test.Test, ...folders: string[]) =>
  folders.map((folder) => copyReleasedFolder(t, folder));

/**
 * In each of these classes, Ada's node is correct, and Bob's is not. `listArgs` returns the downloads
 * from which the class was graded, and its flags.
 */
const classesWithRepair = [
  {
    results: 'c97c0d0e/class',
    listArgs: () => [downloadWithAda(solvedRoles), '--chapter', '1'],
    repair: solvedRoles,
    points: 20,
  },
  {
    results: 'fa617059/class',
    listArgs: (t) => [
      downloadWithAda(stored('fa617059/solved/chapters/01-roles/exercise.ts.gz')),
      ...['--chapter', '1', '--course', unpackCourseWithSuite(t)],
    ],
    repair: solvedRoles,
    points: 100,
  },
  // Eve has handed in only a note.
  {
    results: '401df15c/class',
    listArgs: (t) => [
      ...unpackAll(t, '401df15c/submissions'),
      ...['--chapter', '3', '--course', unpackWithPackage(t, '401df15c/course')],
    ],
  },
  // Besides, Cy's second upload repairs his first.
  {
    results: 'd845b0f2/class',
    listArgs: (t) => [
      ...unpackAll(t, '401df15c/submissions', 'd845b0f2/submissions', 'd845b0f2/late'),
      ...['--chapter', '3', '--course', unpackWithPackage(t, '401df15c/course', 'd845b0f2/course')],
    ],
  },
  // Besides, Dee's second upload is blank, Fay has two attempts in one download, and Gus has no
  // grade, because his zip file has two exercises.
  {
    results: '0cd4909b/class',
    listArgs: (t) => [
      ...unpackAll(t, '0cd4909b/downloads/on-time', '0cd4909b/downloads/late'),
      ...['--chapter', '3', '--course', unpackWithPackage(t, '0cd4909b/course')],
    ],
  },
];

for (const { results, listArgs, repair = solvedVoting, points = 35 } of classesWithRepair) {
  test(`in ${results}, Bob's repair gets full marks, and no other grade changes`, async (t) => {
    const lastDownload = createFolderWith({ 'bob_LATE_4002_90099_exercise-1.ts': repair });

    const { read } = await continueClass(t, results, [...listArgs(t), lastDownload]);

    assertOnlyBobChanged(t, results, read, points);
  });
}

// In the second week, Ada has handed in only chapter 2, and Bob only a repair of chapter 1. The
// grading of that download was killed once.
for (const results of ['0cd4909b/chapters-class', '0cd4909b/interrupted-class']) {
  test(`in ${results}, each chapter counts from the upload that solves it`, async (t) => {
    const downloads = unpackAll(t, '0cd4909b/downloads/week-1', '0cd4909b/downloads/week-2');
    const course = unpackWithPackage(t, '0cd4909b/course');
    const flags = ['--chapter', '1', '--chapter', '2', '--course', course];
    const listGrades = (rows) => rows.map(({ name, points, byTest }) => ({ name, points, byTest }));

    const { rows } = await continueClass(t, results, [...downloads, ...flags]);

    t.deepEqual(listGrades(rows), listGrades(storedJson('0cd4909b/chapters-class/.rows.json.gz')));
  });
}

test('the stored result of each upload that counts in 0.16.0 can be read', (t) => {
  const results = new ResultsFolder(copyReleasedFolder(t, '0cd4909b/chapters-class'), 'text');

  const uploads = results.earlierRows.flatMap((row) => row.uploads);

  t.equal(uploads.length, 4, 'two students have two uploads each');
  for (const { contentHash, countsFor } of uploads) {
    const { begun } = results.uploadResults.read(contentHash);
    t.ok(begun.includes(countsFor[0]), countsFor[0]);
  }
  t.end();
});

for (const release of ['d845b0f2', '0cd4909b']) {
  const courseFolders = ['401df15c/course', `${release}/course`];

  // Ada's Python node is correct, and Bob's doesn't record its vote. In 0.16.0, Cy has handed in a
  // faulty node in Python and a correct one in TypeScript. The stub passes every program.
  test(`in the capstone class of ${release}, Bob's repair is graded, and no other grade changes`, async (t) => {
    const results = `${release}/capstone-class`;
    const repair = stored(`${release}/capstone-submissions/ada_4001_90011_raft.py.gz`);
    const args = [
      ...unpackAll(t, `${release}/capstone-submissions`),
      createFolderWith({ 'bob_LATE_4002_90099_raft.py': repair }),
      ...['--chapter', 'elect', '--course', unpackWithPackage(t, ...courseFolders)],
    ];

    const { read, rows } = await continueClass(t, results, args, gradeWithStub);

    t.equal(rows[1].name, 'bob_LATE_4002_90099_raft.py');
    assertOnlyBobChanged(t, results, read, 60);
  });

  // Ada has handed in the solution, and Bob the handout's blank exercise.
  test(`the own chapter of ${release} gives its class the same points, with its hidden test`, async (t) => {
    const results = `${release}/own-class`;
    const course = unpackWithPackage(t, ...courseFolders);
    const flags = ['--chapter', join(course, '20-commit-notice'), '--course', course];
    const downloads = unpackAll(t, `${release}/own-submissions`);

    const { read } = await continueClass(t, results, [...downloads, ...flags]);

    t.equal(read('canvas.csv'), stored(`${results}/canvas.csv.gz`));
    t.match(read('ada_4001_90021_exercise.txt'), /✓ Hidden test 1 \(5 of 5\)/);
  });
}

// What release 0.15.0 (commit d845b0f2) wrote for students and teachers must work with today's
// code: a course with its own chapter, that chapter's handout, graded classes, and the files for a
// debugger. Those files are in d845b0f2/, so a failure calls for a fix in the code, not in the
// files. The project is tested in d845b0f2-installed.long.ts, and what the website wrote in
// d845b0f2-browser.long.ts.

import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import test from 'tape';
import { compileSuiteFile } from '../../apps/grader/course/suite-file.ts';
import { findSandboxProblem } from '../../apps/grader/submission/bubblewrap.ts';
import { findPythonCommand } from '../../apps/grader/submission/toolchains.ts';
import { assignmentNamed } from '../../chapters/teaching/assignments.ts';
import { packageRoot } from '../../lib/files/root.ts';
import { buildPassingResult } from '../../lib/grader/report/results.ts';
import { listGradedTests } from '../../lib/grader/score/score.ts';
import { runSuite } from '../../lib/grader/suite.ts';
import { envOutsideNpm } from '../apps/cli/command.ts';
import { gradeBriefly, runCliIn, withShortGradings } from '../apps/cli/short-gradings.ts';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { isNightly } from '../tiers.ts';
import { copyLatestFolder, filesOf, linkPackageInto } from './files.ts';

const { stored, storedJson } = filesOf('d845b0f2');

const installCourse = (t: test.Test) => linkPackageInto(copyLatestFolder(t, 'course'));
const readGradebook = (results: string) => readFileSync(join(results, 'canvas.csv'), 'utf8');

const ownChapter = '20-commit-notice';
const ownSolution = stored(`course/${ownChapter}/commit-notice.ts.gz`);

// A course's points.json names tests by their IDs.
for (const release of ['401df15c', 'd845b0f2']) {
  test(`every built-in test of ${release} keeps its ID`, (t) => {
    const released = Object.entries<{ id }[]>(filesOf(release).storedJson('graded-tests.json.gz'));
    t.equal(released.length, 18, '13 chapters and 5 milestones of the capstone');

    for (const [name, tests] of released) {
      const assignment = assignmentNamed(name);

      const ids = listGradedTests(assignment).map(
        (each) => buildPassingResult(assignment, each).id,
      );

      const lostTests = tests.filter(({ id }) => !ids.includes(id));
      t.deepEqual(lostTests, [], name);
    }
    t.end();
  });
}

test("the course's example test passes under `test`, with the course's seed", (t) => {
  const { seed } = storedJson('course/course.json.gz');

  const { status, stdout } = runCliIn(installCourse(t), ['test', '03-voting/course.ts']);

  t.equal(status, 0, stdout);
  t.ok(stdout.includes(`seed ${seed}`));
  t.end();
});

// A teacher may copy tests from suites/, where they name goals, checks, and attacks.
test("a copy of each chapter's tape suite passes with our solution", async (t) => {
  const folder = copyLatestFolder(t, 'suites');
  // The suites from chapter 10 on use the same API, and take most of the time.
  const chapters = readdirSync(folder)
    .map((file) => basename(file, '.ts'))
    .filter((name) => isNightly || name < '10');
  const seed = 1;

  for (const chapter of chapters) {
    const assignment = assignmentNamed(chapter);
    const file = join(folder, `${chapter}.ts`);
    const suite = await compileSuiteFile(file);

    const results = await withShortGradings(() =>
      runSuite(assignment, suite, assignment.node, seed),
    );

    const testCount = readFileSync(file, 'utf8').match(/^ *test\(/gm).length;
    const failed = results.filter(({ status }) => status !== 'passed');
    t.deepEqual([results.length, failed], [testCount, []], `${chapter}: all tests run, and pass`);
  }
});

// Ada has solved chapter 3, and Bob's node doesn't record its vote. Cy's second upload repairs the
// same mistake, and Eve has handed in only a note.
test("--continue regrades Bob's repair, keeps Cy's resubmission, and finds no edits", async (t) => {
  const out = copyReleasedFolder(t, 'd845b0f2/class');
  const downloads = [
    copyLatestFolder(t, 'submissions'),
    copyReleasedFolder(t, 'd845b0f2/late'),
    createFolderWith({
      'bob_LATE_4002_90006_exercise-1.ts': stored('late/cy_LATE_4004_90005_exercise-1.ts.gz'),
    }),
  ];
  const flags = ['--all', '--continue', '--chapter', '3', '--course', installCourse(t)];

  const { text } = await gradeBriefly(...downloads, ...flags, '--out', out);

  // "bob: 18 → 35, because the work changed."
  t.match(text, /bob: 18 → 35\b/);
  t.doesNotMatch(text, /edited|your edits/, "no old file is mistaken for a teacher's edit");
  const fullMarksForBob = stored('class/canvas.csv.gz').replace(',18', ',35');
  t.equal(readGradebook(out), fullMarksForBob, 'the column, the maximum, and the other rows stay');
});

const canRunPython = findSandboxProblem() === undefined && findPythonCommand() !== undefined;

// Ada's Python node is correct, and Bob's doesn't record its vote.
test(
  "--continue regrades Bob's repaired Python capstone, and keeps Ada's points",
  { skip: !process.env.NO_SKIPS && !canRunPython },
  async (t) => {
    const out = copyReleasedFolder(t, 'd845b0f2/capstone-class');
    const downloads = [
      copyReleasedFolder(t, 'd845b0f2/capstone-submissions'),
      createFolderWith({
        'bob_LATE_4002_90013_raft.py': stored('capstone-submissions/ada_4001_90011_raft.py.gz'),
      }),
    ];
    const flags = ['--all', '--continue', '--chapter', 'elect', '--course', installCourse(t)];

    const { text } = await gradeBriefly(...downloads, ...flags, '--out', out);

    t.match(text, /bob: 25 → 60\b/);
    t.equal(readGradebook(out), stored('capstone-class/canvas.csv.gz').replace(',25', ',60'));
  },
);

// Ada has handed in the solution, and Bob the handout's blank exercise.
test("the course's own chapter gives its class the same points, with its hidden test", (t) => {
  const out = copyReleasedFolder(t, 'd845b0f2/own-class');
  const submissions = copyReleasedFolder(t, 'd845b0f2/own-submissions');
  const flags = ['--all', '--chapter', `./${ownChapter}`, '--course', '.', '--out', out];

  const { stdout, stderr } = runCliIn(installCourse(t), ['grade', submissions, ...flags]);

  t.match(stdout, /^ada\S+ +110 \/ 110/m, stderr);
  t.match(stdout, /^bob\S+ +0 \/ 110/m);
  t.equal(readGradebook(out), stored('own-class/canvas.csv.gz'));
  const report = readFileSync(join(out, 'ada_4001_90021_exercise.txt'), 'utf8');
  t.match(report, /✓ Hidden test 1 \(5 of 5\)/);
  t.end();
});

test('the handout gives hints, and tells its blank exercise from a solved one', (t) => {
  const handout = linkPackageInto(copyReleasedFolder(t, 'd845b0f2/handout'));
  const check = () => runCliIn(handout, ['watch', '20', '--once']);

  const hint = runCliIn(handout, ['hint', '20', 'announce-commit']);
  const blank = check();
  writeFileSync(join(handout, 'chapters', ownChapter, 'exercise.ts'), ownSolution);
  const solved = check();

  t.match(hint.stdout, /How does the leader know that it has news\?/);
  t.equal(blank.status, 1, blank.stderr);
  t.match(blank.stdout, /announce-commit/);
  t.equal(solved.status, 0, solved.stderr);
  t.match(solved.stdout, /Chapter 20 is solved/);
  t.end();
});

/** The release wrote the absolute path of its package where a stored script has `<package>`. */
function pointAtTodaysPackage(script: string): void {
  const escapedRoot = JSON.stringify(packageRoot).slice(1, -1);
  writeFileSync(script, readFileSync(script, 'utf8').replace('<package>', escapedRoot));
}

/** Runs Node.js, and answers the question whether to trust the student's file. */
const runAndAnswer = (cwd: string, args: string[], input: string) =>
  spawnSync(process.execPath, args, { cwd, env: envOutsideNpm, input, encoding: 'utf8' });

test("the debug.cjs of Bob's failing run takes its step with Bob's own rules", (t) => {
  // 0.15.0 writes the same files as 0.14.0.
  const folder = copyReleasedFolder(t, '401df15c/debug');
  pointAtTodaysPackage(join(folder, 'debug.cjs'));

  // With --inspect, it leaves the debugging to an editor. None attaches, so it runs to its end.
  const args = ['--inspect=0', 'debug.cjs', 'exercise.ts', '2.json'];
  const { status, stdout, stderr } = runAndAnswer(folder, args, 'y\n');

  t.equal(status, 0, stderr);
  // The result is printed as {"state":{…,"votedFor":null,…},"effects":[…"voteGranted":true…
  t.match(stdout, /"votedFor":null.*"voteGranted":true/, "it grants a vote, but doesn't record it");
  t.end();
});

// The command in the report is `node ask.cjs raft.py && python3 debug.py raft.py 2.json`.
test("the ask.cjs of Bob's Python program lets the debugger start only after a yes", (t) => {
  const folder = copyReleasedFolder(t, 'd845b0f2/ask');
  pointAtTodaysPackage(join(folder, 'ask.cjs'));

  const [yes, no] = ['y\n', 'n\n'].map((input) =>
    runAndAnswer(folder, ['ask.cjs', 'raft.py'], input),
  );

  t.match(yes.stdout, /will run raft\.py outside the sandbox/);
  t.deepEqual([yes.status, no.status], [0, 2]);
  t.end();
});

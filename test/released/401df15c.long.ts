// What release 0.14.0 (commit 401df15c) wrote for students and teachers must work with today's
// code: exercises, a course, its results, traces, and the files for a debugger. Those files are in
// 401df15c/, so a failure calls for a fix in the code, not in the files. The release's project and
// import paths are tested in 401df15c-installed.long.ts.

import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import '../../bin/refresh.js';
import { readTrace, replay } from '../../apps/api/index.ts';
import { compileSuiteFile } from '../../apps/grader/course/suite-file.ts';
import { assignmentNamed } from '../../chapters/teaching/assignments.ts';
import { listGaps } from '../../lib/exercise/gaps.ts';
import { packageRoot } from '../../lib/files/root.ts';
import { loadTrusted } from '../../lib/grader/in-process/trusted.ts';
import { buildPassingResult } from '../../lib/grader/report/results.ts';
import { listGradedTests } from '../../lib/grader/score/score.ts';
import { runSuite } from '../../lib/grader/suite.ts';
import { nodeIn } from '../../lib/node/exports.ts';
import { envOutsideNpm, runCliIn } from '../apps/cli/command.ts';
import { gradeBriefly, withShortGradings } from '../apps/cli/short-gradings.ts';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { chapterNamed } from '../support.ts';
import { isNightly } from '../tiers.ts';
import { filesOf, runCli } from './files.ts';
import { happenedIn } from './steps.ts';

const { stored, storedJson } = filesOf('401df15c');

/** By chapter, the rules that its exercise left to the student. */
const gapsByChapter: Record<string, string[]> = storedJson('gaps.json');
const chapterNames = Object.keys(gapsByChapter);

/** The blank exercise of the stored project, with only its todos replaced. */
const solvedExercise = (chapter: string) => stored(`solved/chapters/${chapter}/exercise.ts.gz`);

/** Saves the text in a new folder, and returns the file's path. */
const saveAs = (name: string, text: string) => join(createFolderWith({ [name]: text }), name);

/** Unpacks the course from `init --course`, and links today's package and tape into it. */
function installCourse(t: test.Test): string {
  const course = copyReleasedFolder(t, '401df15c/course');
  const modules = join(course, 'node_modules');
  mkdirSync(modules);
  symlinkSync(packageRoot, join(modules, 'raft-notebook'), 'junction');
  symlinkSync(join(packageRoot, 'node_modules/tape'), join(modules, 'tape'), 'junction');
  return course;
}

/** The sum of the points that the course's points.json lists for these chapters or milestones. */
function maximumOf(...assignments: string[]): number {
  const points = storedJson('course/points.json.gz');
  return assignments
    .flatMap((name) => Object.values<number>(points[name]))
    .reduce((sum, each) => sum + each);
}

test('each blank exercise has the gaps that it had', (t) => {
  t.equal(chapterNames.length, 13, '13 chapters had an exercise');

  for (const [chapter, expected] of Object.entries(gapsByChapter)) {
    const blank = stored(`project/chapters/${chapter}/exercise.ts.gz`);

    const gaps = listGaps(chapterNamed(chapter), blank).map(({ rule }) => rule.name);

    t.deepEqual(gaps.toSorted(), expected.toSorted(), chapter);
  }
  t.end();
});

// A course's points.json names tests by their IDs. The stored list also has their default points.
test('every built-in test keeps its ID', (t) => {
  const released = Object.entries<{ id }[]>(storedJson('graded-tests.json.gz'));
  t.equal(released.length, 18, '13 chapters and 5 milestones of the capstone');

  for (const [name, tests] of released) {
    const assignment = assignmentNamed(name);

    const ids = listGradedTests(assignment).map((each) => buildPassingResult(assignment, each).id);

    const lostTests = tests.filter(({ id }) => !ids.includes(id));
    t.deepEqual(lostTests, [], name);
  }
  t.end();
});

test("in the course, each solved exercise gets its chapter's unchanged maximum", async (t) => {
  // 401df15c-installed.long.ts checks the types.
  const flags = ['--course', installCourse(t), '--skip-types'];

  for (const chapter of chapterNames) {
    const file = saveAs('exercise.ts', solvedExercise(chapter));

    const { text } = await gradeBriefly(file, '--chapter', chapter, ...flags);

    const maximum = maximumOf(chapter);
    // "35 of 35 points: 8 passed, 0 failed, 0 never ran."
    t.match(text, new RegExp(`^${maximum} of ${maximum} points: \\d+ passed, 0 failed`, 'm'));
  }
});

test('in the course, a correct capstone gets the unchanged maximum of all milestones', async (t) => {
  const correctNode = join(packageRoot, 'test/plain/figure-2.ts');
  const flags = ['--chapter', 'capstone', '--course', installCourse(t), '--skip-types'];
  const milestones = Object.keys(storedJson('course/points.json.gz')).filter((name) =>
    name.startsWith('capstone-'),
  );

  const { text } = await gradeBriefly(correctNode, ...flags);

  const maximum = maximumOf(...milestones);
  t.match(text, new RegExp(`^${maximum} of ${maximum} points: \\d+ passed, 0 failed`, 'm'));
  t.match(text, /✓ .*A command survives a power failure/, "the course's own test has run");
});

test("the course's example test passes under `test`, with the course's seed", (t) => {
  const { seed } = storedJson('course/course.json.gz');

  const { status, stdout } = runCliIn(installCourse(t), ['test', '03-voting/course.ts']);

  t.equal(status, 0, stdout);
  t.ok(stdout.includes(`seed ${seed}`));
  t.end();
});

// In the stored class, Ada has solved chapter 3, Bob's node doesn't record its vote, and Eve has
// handed in only a note.
test("--continue regrades Bob's repair in the class's results, and finds no edits", async (t) => {
  const out = copyReleasedFolder(t, '401df15c/class');
  const firstDownload = copyReleasedFolder(t, '401df15c/submissions');
  const lateDownload = createFolderWith({
    'bob_LATE_4002_90004_exercise-1.ts': solvedExercise('03-voting'),
  });
  const flags = ['--all', '--continue', '--chapter', '3', '--course', installCourse(t)];

  const { text } = await gradeBriefly(firstDownload, lateDownload, ...flags, '--out', out);

  // "bob: 16.25 → 35, because the work changed."
  t.match(text, /bob: [\d.]+ → 35\b/);
  t.doesNotMatch(text, /edited|your edits/, "no old file is mistaken for a teacher's edit");
  const gradebook = readFileSync(join(out, 'canvas.csv'), 'utf8');
  const fullMarksForBob = stored('class/canvas.csv.gz').replace('16.25', '35');
  t.equal(gradebook, fullMarksForBob, 'the column, the maximum, and the other rows are the same');
});

// A teacher may copy tests from suites/, where they name goals, checks, and attacks.
test("a copy of each chapter's tape suite passes with our solution", async (t) => {
  const folder = copyReleasedFolder(t, '401df15c/suites');
  // The suites from chapter 10 on use the same API, and take most of the time.
  const chapters = chapterNames.filter((name) => isNightly || name < '10');
  const seed = 1;

  for (const chapter of chapters) {
    const assignment = assignmentNamed(chapter);
    const suite = await compileSuiteFile(join(folder, `${chapter}.ts`));

    const results = await withShortGradings(() =>
      runSuite(assignment, suite, assignment.node, seed),
    );

    const testCount = stored(`suites/${chapter}.ts.gz`).match(/^ *test\(/gm).length;
    const failed = results.filter(({ status }) => status !== 'passed');
    t.deepEqual([results.length, failed], [testCount, []], `${chapter}: all tests run, and pass`);
  }
});

// Each row has a trace, and the exercise with which it was recorded.
for (const [trace, exercise] of [
  ['sent-together.trace.jsonl.gz', 'solved/chapters/13-database/exercise.ts.gz'],
  [
    'class/runs/bob_4002_90002_exercise/03-voting/safety.trace.jsonl.gz',
    'submissions/bob_4002_90002_exercise.ts.gz',
  ],
]) {
  test(`${trace} prints to its end, and replays against its exercise`, async (t) => {
    const file = saveAs('run.trace.jsonl', stored(trace));
    const node = nodeIn(await loadTrusted(saveAs('exercise.ts', stored(exercise))));
    const lastStep = happenedIn(stored(trace)).length;

    const { stdout } = runCli('run', file, '--print');
    const { mismatch } = replay(readTrace(file), node);

    // "Step 4, 170 ms: C receives RequestVote from A."
    t.match(stdout, new RegExp(`^Step ${lastStep}\\b`, 'm'));
    t.equal(mismatch, undefined);
  });
}

test("the debug.cjs of Bob's failing run takes its step with Bob's own rules", (t) => {
  const folder = copyReleasedFolder(t, '401df15c/debug');
  // The release wrote the absolute path of its package where the stored script has `<package>`.
  const escapedRoot = JSON.stringify(packageRoot).slice(1, -1);
  const script = stored('debug/debug.cjs.gz').replace('<package>', escapedRoot);
  writeFileSync(join(folder, 'debug.cjs'), script);

  // With --inspect, it leaves the debugging to an editor. None attaches, so it runs to its end.
  // The input answers the question whether to trust the file.
  const args = ['--inspect=0', 'debug.cjs', 'exercise.ts', '2.json'];
  const options = { cwd: folder, env: envOutsideNpm, input: 'y\n', encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, args, options);

  t.equal(status, 0, stderr);
  // The result is printed as {"state":{…,"votedFor":null,…},"effects":[…"voteGranted":true…
  t.match(stdout, /"votedFor":null.*"voteGranted":true/, "it grants a vote, but doesn't record it");
  t.end();
});

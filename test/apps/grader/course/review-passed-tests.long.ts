// An instructor's own test (part of a course) can pass although something went wrong: it catches
// the exception for a violation of safety, or it is a failing `todo`. The student keeps the points,
// but the instructor must be told. The same suite also serves to test skipped tests, the course's
// seed, and running under plain tape. Students must never see the title of a hidden test.

import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import '../../../../bin/refresh.js';
import { loadCourse } from '../../../../apps/grader/course/course.ts';
import { packageRoot, readPackageFile } from '../../../../lib/files/root.ts';
import { chapterNamed } from '../../../support.ts';
import { envOutsideNpm, runCliIn } from '../../cli/command.ts';
import { createFolderWith } from '../handed-in.ts';

/** Our solution, except that a majority of four nodes is two instead of three. */
const electedByHalf = readPackageFile('chapters/03-voting/voting.ts').replace(
  '(me.peers.length + 1) / 2',
  'me.peers.length / 2',
);

/** The manual's example, "Half of the nodes cannot elect a leader". */
const [, manualExample] = /```ts\n([^`]*cannot elect[^`]*)```/.exec(
  readPackageFile('docs/course-reference.md'),
);

// With `electedByHalf`, all of these tests pass or are skipped:
// - Throws and Secret catch the violation when two of four nodes elect a leader. Secret is hidden.
// - Provoked catches a double vote that even our solution casts, since chapter 3 has no disk.
// - Bonus is a todo that fails because of the bug, and Someday is one that always fails.
// - Later and Much later are skipped. Much later is hidden.
const tests = `  const elect = () => {
    const run = start('A', 'B', 'C', 'D');
    run.partition(['A', 'B'], ['C', 'D']);
    return run.leader();
  };
  test('Throws', async (t) => t.throws(elect));
  test('Secret', async (t) => t.test('inner', async () => { try { elect(); } catch {} }));
  test('Provoked', async (t) => t.throws(() => {
    const run = start('A', 'B', 'C');
    run.timeout('A');
    run.timeout('B');
    run.roundTrip('RequestVote', 'A', 'C');
    run.crash('C');
    run.restart('C');
    run.roundTrip('RequestVote', 'B', 'C');
  }));
  test('Bonus', { todo: true }, async (t) => {
    const run = start('A', 'B', 'C', 'D');
    run.partition(['A', 'B'], ['C', 'D']);
    run.runFor(3000);
  });
  test('Someday', { todo: true }, async (t) => t.fail());
  test('Later', { skip: true }, async (t) => t.fail());
  test.skip('Much later', async (t) => t.fail());`;

const idsOfTestsThatRun = ['throws', 'secret', 'provoked', 'bonus', 'someday'];
const idsOfSkippedTests = ['later', 'much-later'];
const onePointEach = Object.fromEntries(
  [...idsOfTestsThatRun, ...idsOfSkippedTests].map((id) => [id, 1]),
);

const headerForGrader = `const test = require('tape');
  const { start } = require('raft-notebook').underTest(3);`;

// The temporary folder has no node_modules, so plain tape needs absolute paths.
const headerForTape = `const test = require(${JSON.stringify(require.resolve('tape'))});
  const { start } = require(${JSON.stringify(packageRoot)}).underTest(3);`;

const cwd = createFolderWith({
  'class/cy.ts': electedByHalf,
  'course/course.json': '{ "seed": 409, "hidden": ["03-voting/secret", "03-voting/much-later"] }',
  'course/points.json': JSON.stringify({ '03-voting': onePointEach }),
  'course/03-voting/course.js': `${headerForGrader}\n${tests}`,
  'course/03-voting/plain.js': `${headerForTape}\n${tests}`,
  'nobody.js': `${headerForTape}\n${manualExample}`,
  'nobody.ts': `import test from 'tape'; import { underTest } from 'raft-notebook'; const { start } = underTest(3);\n${manualExample}`,
});

/** Runs a file with tape's own command. It tests our solution, unless SUBMISSION names another. */
const runTape = (file, env = {}) =>
  spawnSync(process.execPath, [join(packageRoot, 'node_modules/tape/bin/tape'), file], {
    cwd,
    env: { ...envOutsideNpm, ...env },
    encoding: 'utf8',
  });

/**
 * Lists the titles in sentences of either form:
 *   The test "Throws" passes, even though its run violates "…".
 *   The submission passes the test "Voting: Throws", even though it violates "…" during that test.
 */
function listPassesWithViolation(output) {
  const sentences = output.matchAll(/"(?:Voting: )?(\w+)"[^"\n]*even though .* violates "/g);
  return [...sentences].map(([, title]) => title);
}

const courseFlags = ['--chapter', '3', '--course', 'course'];

test('our `test` command and tape both name each test that passes despite a violation', async (t) => {
  const byOurCommand = runCliIn(cwd, ['test', 'course/03-voting/course.js', 'class/cy.ts']);
  const byTape = runTape('course/03-voting/plain.js', { SUBMISSION: 'class/cy.ts' });

  for (const { status, stdout } of [byOurCommand, byTape]) {
    t.equal(status, 0);
    t.deepEqual(listPassesWithViolation(stdout), ['Throws', 'Secret', 'Provoked', 'Bonus']);
  }
});

test('grading one file gives full points, and names the doubtful tests on stderr', async (t) => {
  const { stdout, stderr } = runCliIn(cwd, ['grade', 'class/cy.ts', ...courseFlags]);

  t.match(stdout, /5 of 5 points/, 'one point for each test that is not skipped');
  // Provoked and Someday are not named, because our solution does the same in them.
  t.deepEqual(listPassesWithViolation(stderr), ['Throws']);
  const failedTodos = stderr.match(/The submission fails the test "[^"]*"/g);
  t.deepEqual(failedTodos, ['The submission fails the test "Voting: Bonus"']);
  t.doesNotMatch(stdout + stderr, /secret|much.later/i, 'no hidden test is named');
});

test("grading a class names a doubtful hidden test, but not in the student's files", async (t) => {
  const { stdout } = runCliIn(cwd, ['grade', 'class', '--all', ...courseFlags, '--out', 'out']);

  // 'cy: The submission passes the test "Voting: Secret", even though it violates …'
  t.match(stdout, /"Voting:\s+Secret",\s+even\s+though/);

  // Cy's files are named cy.<extension>, or are in a folder named cy.
  const filesOfCy = readdirSync(join(cwd, 'out'), { recursive: true, withFileTypes: true })
    .filter((each) => each.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter((path) => /[\\/]cy\b/.test(path));
  t.ok(filesOfCy.length > 0);
  for (const file of filesOfCy) {
    t.doesNotMatch(readFileSync(file, 'utf8'), /Secret|even though it violates/, file);
  }
});

test('a course with skipped tests loads with warnings, and without their points', async (t) => {
  const { points, warnings } = await loadCourse(join(cwd, 'course'), [chapterNamed('03-voting')]);

  t.deepEqual([...points.chapters.get('03-voting').keys()], idsOfTestsThatRun);
  // The test 03-voting/later is skipped, so its points are not included in the total.
  // A hidden test of 03-voting is skipped, so …
  // The test 03-voting/someday is marked `todo`, so students get its points even if they fail it.
  t.match(
    warnings.join('\n'),
    /^The test 03-voting\/later is skipped.*\nA hidden test .* is skipped[^]*\nThe test 03-voting\/someday is marked `todo`/,
  );
});

test('under tape, the seed is 1, and a comment says if the course grades with another', async (t) => {
  const byDefault = runTape('course/03-voting/plain.js');
  const withSeedOfCourse = runTape('course/03-voting/plain.js', { SEED: '409' });

  // # The course grades with seed 409, but these tests ran with seed 1. To use …, set `SEED=409`.
  // # Tested our own solution, not a submission (03-voting, seed 1)
  t.match(
    byDefault.stdout,
    /^# The course grades with seed 409.*SEED=409[^]*^# Tested .*seed 1\)/m,
  );
  t.doesNotMatch(withSeedOfCourse.stdout, /The course grades/);
});

test("the manual's example passes our solution, but fails a node that half elect", async (t) => {
  const withOurSolution = runCliIn(cwd, ['test', 'nobody.ts']);
  const withBug = runCliIn(cwd, ['test', 'nobody.ts', 'class/cy.ts']);

  t.equal(withOurSolution.status, 0);
  t.equal(withBug.status, 1);
});

test('under tape, a violation is written in YAML that the TAP harness `prove` can read', async (t) => {
  const { stdout } = runTape('nobody.js', { SUBMISSION: 'class/cy.ts' });

  // Tape itself would write `stack: |-`, but `prove` knows only `|`:
  //   not ok 1 Error: A leader has a majority (§5.2, §6, Fig. 2 Candidates 2) is violated at …
  //     ---
  //       operator: error
  //       stack: |
  t.match(stdout, /^not ok 1 [^]*^ {4}stack: \|$/m);
  t.doesNotMatch(stdout, /\|-$/m);
});

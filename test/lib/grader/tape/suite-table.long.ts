// A course's own tape suite may throw, hang, exit, or use any feature of tape. suite-table.ts lists
// such suites, and what must come of each. Without points, a suite needs a process of its own,
// because it matters when and how that ends. For points, it runs in this process.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { spawn } from '@lydell/node-pty';
import test from 'tape';
import { loadCourse } from '../../../../apps/grader/course/course.ts';
import { compileSuiteFile } from '../../../../apps/grader/course/suite-file.ts';
import { isPassed } from '../../../../lib/grader/report/report.ts';
import { runSuite } from '../../../../lib/grader/suite.ts';
import { packageRoot } from '../../../../lib/files/root.ts';
import { UsageError } from '../../../../lib/terminal/flags.ts';
import { cliPath, envOutsideNpm } from '../../../apps/cli/command.ts';
import { runCliIn } from '../../../apps/cli/tiny-gradings.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import { chapterNamed } from '../../../support.ts';
import { speedUpClock } from './fast-clock.ts';
import type { Row } from './suite-table.ts';
import { rows } from './suite-table.ts';

const roles = chapterNamed('01-roles');
const suitePath = '01-roles/course.js';

const idleNode = {
  init: (id, peers) => ({ id, peers, role: 'follower' }),
  step: (state) => ({ state, effects: [] }),
};
const idleSource = `export const init = ${idleNode.init}; export const step = ${idleNode.step};`;

/** Creates a course's folder with the row's suite, and submissions that do nothing. */
const createCourse = ({ tests, files }: Row) =>
  createFolderWith({
    [suitePath]: `const test = require('tape');
      const start = () => require('raft-notebook').underTest(1).start();\n${tests}`,
    'points.json': '{ "01-roles": { "safety": 0, "mine": 5 } }',
    'idle.ts': idleSource,
    'class/ada.ts': idleSource,
    'class/bob.ts': idleSource,
    ...files,
  });

const runNode = (cwd: string, ...args: string[]) =>
  spawnSync(process.execPath, args, {
    cwd,
    // Our own test runner forbids `test.only`.
    env: { ...envOutsideNpm, NODE_TAPE_NO_ONLY_TEST: '' },
    encoding: 'utf8',
    timeout: 120_000,
  });

const runPlainTape = ({ tests }: Row) =>
  runNode(packageRoot, '--input-type=commonjs', '-e', `const test = require('tape');\n${tests}`);

function runUnscored(row: Row) {
  const { tests, usesCommand, submission, hasFastClock } = row;
  if (usesCommand) {
    const nodeArgs = submission ? [submission] : [];
    return runNode(createCourse(row), cliPath, 'test', suitePath, ...nodeArgs);
  }

  const flags = hasFastClock ? ['--fast-clock'] : [];
  return runNode(import.meta.dirname, 'unscored-process.ts', tests, ...flags);
}

const runForPoints = async (folder: string, node) =>
  runSuite(roles, await compileSuiteFile(join(folder, suitePath)), node, 1);

/**
 * Keeps what we must have in common with plain tape: the exit code, the assertions ("ok 1 …"),
 * the plan ("1..4"), the totals ("# pass  4"), and the suite's own comments ("# my teardown").
 */
const summarizeTap = ({ status, stdout }) => ({
  status,
  lines: stdout.match(/^(ok |not ok |1\.\.|# (my|SKIP|TODO|tests|pass|fail|skip|todo) ).*/gm),
});

function assertOutcome(t, { status, stdout, stderr }, expected): void {
  t.equal(status, expected.status);
  if (expected.prints) t.match(stdout, expected.prints);
  if (expected.warns) {
    const warnings = stderr.match(new RegExp(expected.warns, 'g'));
    t.equal(warnings?.length, 1, stderr);
  }
  if (expected.omits) t.doesNotMatch(stdout + stderr, expected.omits);

  t.doesNotMatch(stdout + stderr, /crashed with an internal error/);
  // `(?![^])` matches only at the end of the whole output.
  if (status !== 0) t.doesNotMatch(stdout, /^# ok\s*(?![^])/m, 'a failure does not end in "# ok"');
}

for (const [name, row] of Object.entries(rows)) {
  const { unscored, trial, scored, refusal, gradeAll, hasFastClock } = row;

  if (unscored === 'like tape') {
    test(`without points, we agree with plain tape on ${name}`, async (t) => {
      const plain = summarizeTap(runPlainTape(row));
      const ours = summarizeTap(runUnscored(row));

      // Such as "# tests 4"
      t.match(plain.lines.join(), /# tests [1-9]/, 'plain tape gets to its totals');
      t.deepEqual(ours, plain);
    });
  } else if (unscored) {
    test(`without points, the exit code is ${unscored.status} for ${name}`, async (t) => {
      assertOutcome(t, runUnscored(row), unscored);
    });
  }

  if (trial) {
    test(`for points, our own solution gets the expected verdicts for ${name}`, async (t) => {
      if (hasFastClock) t.teardown(speedUpClock());

      const verdictsOrError = await runForPoints(createCourse(row), roles.node).then(
        (results) => results.map(({ verdict }) => verdict),
        (error) => error,
      );

      if (trial instanceof RegExp) t.match(String(verdictsOrError), trial);
      else t.deepEqual(verdictsOrError, trial);
    });
  }

  if (scored) {
    test(`for points, an idle node passes only the expected tests for ${name}`, async (t) => {
      const folder = createCourse(row);

      const { warnings } = await loadCourse(folder, [roles]);
      const results = await runForPoints(folder, idleNode);

      const passed = results.filter(isPassed).map(({ id }) => id.split('/')[1]);
      t.deepEqual(passed, scored.passes);
      if (scored.warns) t.match(warnings.join('\n'), scored.warns);
      t.equal(new Set(warnings).size, warnings.length, 'no warning is repeated');
    });
  }

  if (refusal) {
    test(`grading refuses a course with ${name}`, async (t) => {
      if (hasFastClock) t.teardown(speedUpClock());

      const error = await loadCourse(createCourse(row), [roles]).catch((reason) => reason);

      t.ok(error instanceof UsageError);
      t.match(error.message, refusal.says);
      if (refusal.omits) t.doesNotMatch(error.message, refusal.omits);
    });
  }

  if (gradeAll) {
    test(`\`grade --all\` grades each student despite ${name}`, async (t) => {
      const args = ['grade', 'class', '--all', '--chapter', '1', '--course', '.', '--skip-types'];

      assertOutcome(t, runCliIn(createCourse(row), args), gradeAll);
    });
  }
}

test('on a terminal, too, a suite that calls process.exit(0) succeeds only if it has passed', async (t) => {
  const cases = [
    { tests: rows['a test that exits after its end'].tests, expected: 0 },
    { tests: rows['a test that exits after a failure'].tests, expected: 1 },
    // A suite that exits before any test has run must not look like a success.
    { tests: 'process.exit(0)', expected: 1 },
  ];

  for (const { tests, expected } of cases) {
    const options = { cwd: createCourse({ tests }), env: envOutsideNpm };

    const terminal = spawn(process.execPath, [cliPath, 'test', suitePath], options);
    const { exitCode } = await new Promise((resolve) => terminal.onExit(resolve));

    t.equal(exitCode, expected, tests);
  }
});

test('a failure cites its line in a TypeScript suite, even after a garbage collection', async (t) => {
  // Node.js drops the source map of a module that has been garbage collected.
  const cwd = createFolderWith({
    'suite.ts': `import test from 'tape';
      import { setFlagsFromString } from 'node:v8';
      import { runInNewContext } from 'node:vm';
      test('x', async (t) => { setFlagsFromString('--expose-gc'); runInNewContext('gc()'); t.fail(); });`,
  });

  const { stdout } = runNode(cwd, cliPath, 'test', 'suite.ts', '--chapter', '1');

  // at: <anonymous> (/tmp/…/suite.ts:4:94)
  t.match(stdout, /at: .*suite\.ts:4:/);
});

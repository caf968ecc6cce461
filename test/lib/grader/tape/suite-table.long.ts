// A course's own tape suite may throw, hang, exit, or use any feature of tape. suite-table.ts lists
// such suites, and what must come of each. This file runs them with plain tape, with our commands
// `test` (no points) and `grade`, and for points on our own solution, as grading does first.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { spawn } from '@lydell/node-pty';
import test from 'tape';
import { compileSuiteFile } from '../../../../apps/grader/course/suite-file.ts';
import { runSuite } from '../../../../lib/grader/suite.ts';
import { packageRoot } from '../../../../lib/files/root.ts';
import { cliPath, envOutsideNpm, runCliIn } from '../../../apps/cli/command.ts';
import { shortGradingEnv } from '../../../apps/cli/short-gradings.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import { chapterNamed } from '../../../support.ts';
import type { Row } from './suite-table.ts';
import { rows } from './suite-table.ts';

const roles = chapterNamed('01-roles');
const suitePath = '01-roles/course.js';
const idleNode = `export const init = (id, peers) => ({ id, peers, role: 'follower' });
export const step = (state) => ({ state, effects: [] });`;

/**
 * Creates a course's folder with the row's suite, and submissions that do nothing. `plain.js` has
 * the same tests with a `start` that does nothing, so that tape runs them without any of our code.
 */
const createCourse = ({ tests, files }: Row) =>
  createFolderWith({
    [suitePath]: `const test = require('tape');
      const start = () => require('raft-notebook').underTest(1).start();\n${tests}`,
    'plain.js': `const test = require('tape'); const start = () => {};\n${tests}`,
    'points.json': '{ "01-roles": { "safety": 0, "mine": 5 } }',
    'idle.ts': idleNode,
    'class/ada.ts': idleNode,
    'class/bob.ts': idleNode,
    ...files,
  });

/** Runs Node.js. Each suite needs its own process, because it matters when and how that ends. */
const runNode = (cwd: string, args: readonly string[], variables = {}) =>
  spawnSync(process.execPath, args, {
    cwd,
    // Our own test runner forbids `test.only`.
    env: { ...envOutsideNpm, NODE_TAPE_NO_ONLY_TEST: '', ...variables },
    encoding: 'utf8',
    timeout: 60_000,
  });

const runPlainTape = (cwd) =>
  runNode(cwd, ['plain.js'], { NODE_PATH: join(packageRoot, 'node_modules') });

const gradeFlags = ['--chapter', '1', '--course', '.', '--skip-types'];

/** Our commands, by the field of a row that has their expected outcome. */
const commands = {
  test: (cwd, { submission }) =>
    runNode(cwd, [cliPath, 'test', suitePath, ...(submission ? [submission] : [])]),
  grade: (cwd) => runNode(cwd, [cliPath, 'grade', 'idle.ts', ...gradeFlags], shortGradingEnv),
  gradeAll: (cwd) =>
    runNode(cwd, [cliPath, 'grade', 'class', '--all', ...gradeFlags], shortGradingEnv),
};

/**
 * Keeps what `test` must have in common with plain tape: the exit code, the assertions ("ok 1 …"),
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
  if (row.tape === 'same') {
    test(`\`test\` agrees with plain tape on ${name}`, async (t) => {
      const cwd = createCourse(row);

      const plain = summarizeTap(runPlainTape(cwd));
      const ours = summarizeTap(commands.test(cwd, row));

      // Such as "# tests 4"
      t.match(plain.lines.join(), /# tests [1-9]/, 'plain tape gets to its totals');
      t.deepEqual(ours, plain);
    });
  } else if (row.tape !== undefined) {
    test(`plain tape exits with ${row.tape} for ${name}`, async (t) => {
      const { status } = runPlainTape(createCourse(row));

      t.equal(status, row.tape);
    });
  }

  for (const [command, runCommand] of Object.entries(commands)) {
    const expected = row[command];
    if (!expected) continue;

    test(`${command} has the expected outcome for ${name}`, async (t) => {
      const result = runCommand(createCourse(row), row);

      assertOutcome(t, result, expected);
    });
  }

  if (row.trial) {
    test(`grading our own solution has the expected outcome for ${name}`, async (t) => {
      const suite = await compileSuiteFile(join(createCourse(row), suitePath));

      const verdictsOrError = await runSuite(roles, suite, roles.node, 1).then(
        (results) => results.map(({ verdict }) => verdict),
        (error) => String(error),
      );

      if (row.trial instanceof RegExp) t.match(verdictsOrError, row.trial);
      else t.deepEqual(verdictsOrError, row.trial);
    });
  }
}

test('a suite that calls process.exit has the same exit code on a terminal as in a pipe', async (t) => {
  const args = ['test', suitePath];
  const cases = [
    { tests: rows['a test that exits after its end'].tests, expected: 0 },
    { tests: rows['a test that exits after a failure'].tests, expected: 1 },
    // A suite that exits before any test has run must not look like a success.
    { tests: 'process.exit(0)', expected: 1 },
  ];

  for (const { tests, expected } of cases) {
    const cwd = createCourse({ tests });

    const terminal = spawn(process.execPath, [cliPath, ...args], { cwd, env: envOutsideNpm });
    const onTerminal = await new Promise((resolve) => terminal.onExit(resolve));
    const inPipe = runCliIn(cwd, args);

    t.deepEqual([onTerminal.exitCode, inPipe.status], [expected, expected], tests);
  }
});

test('a failure cites its line in a TypeScript suite, even after a garbage collection', async (t) => {
  // Node.js drops the source map of a module that has been garbage collected.
  const cwd = createFolderWith({
    'suite.ts': `import test from 'tape';\ntest('x', async (t) => { gc(); t.fail(); });`,
  });
  const args = ['--expose-gc', cliPath, 'test', 'suite.ts', '--chapter', '1'];

  const { stdout } = spawnSync(process.execPath, args, {
    cwd,
    env: envOutsideNpm,
    encoding: 'utf8',
  });

  // at: <anonymous> (/tmp/…/suite.ts:2:34)
  t.match(stdout, /at: .*suite\.ts:2:/);
});

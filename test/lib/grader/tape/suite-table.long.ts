// Runs each suite of suite-table.ts with plain tape, with `test`, and with `grade`.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { spawn } from '@lydell/node-pty';
import test from 'tape';
import { compileSuiteFile } from '../../../../apps/grader/course/suite-file.ts';
import { runSuite } from '../../../../lib/grader/suite.ts';
import { packageRoot } from '../../../../lib/root.ts';
import { cliPath, envOutsideNpm, runCliIn } from '../../../apps/cli/command.ts';
import { shortGradingEnv } from '../../../apps/cli/short-gradings.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import { chapterNamed } from '../../../support.ts';
import type { Row } from './suite-table.ts';
import { rows } from './suite-table.ts';

const roles = chapterNamed('01-roles');
const suite = '01-roles/course.js';
const idle = `export const init = (id, peers) => ({ id, peers, role: 'follower' });
export const step = (state) => ({ state, effects: [] });`;

/** In `plain.js`, `start` does nothing, so that tape runs without any of our code. */
const courseFor = ({ tests, files }: Row) =>
  createFolderWith({
    [suite]: `const test = require('tape');
      const start = () => require('raft-notebook').underTest(1).start();\n${tests}`,
    'plain.js': `const test = require('tape'); const start = () => {};\n${tests}`,
    'points.json': '{ "01-roles": { "mine": 5 } }',
    'idle.ts': idle,
    'class/ada.ts': idle,
    'class/bob.ts': idle,
    ...files,
  });

/** Each run is a process of its own, because it matters when and how that ends. */
const runNode = (cwd: string, args: readonly string[], variables = {}) =>
  spawnSync(process.execPath, args, {
    cwd,
    // Our own test runner forbids `test.only`.
    env: { ...envOutsideNpm, NODE_TAPE_NO_ONLY_TEST: '', ...variables },
    encoding: 'utf8',
    timeout: 60_000,
  });

const grading = ['--chapter', '1', '--course', '.', '--skip-types'];
const commands = {
  test: (cwd, { submission = [] }) => runNode(cwd, [cliPath, 'test', suite].concat(submission)),
  grade: (cwd) => runNode(cwd, [cliPath, 'grade', 'idle.ts', ...grading], shortGradingEnv),
  gradeAll: (cwd) =>
    runNode(cwd, [cliPath, 'grade', 'class', '--all', ...grading], shortGradingEnv),
};

/** The assertions, the totals, and the suite's own comments, which all start with "my". */
const outcomeOf = ({ status, stdout }) => ({
  status,
  lines: stdout.match(/^(ok |not ok |1\.\.|# (my|SKIP|TODO|tests|pass|fail|skip|todo) ).*/gm),
});

function checkOutcome(t, { status, stdout, stderr }, expected): void {
  t.equal(status, expected.status);
  if (expected.prints) t.match(stdout, expected.prints);
  if (expected.warns) t.equal(stderr.match(new RegExp(expected.warns, 'g'))?.length, 1, stderr);
  if (expected.omits) t.doesNotMatch(stdout + stderr, expected.omits);

  t.doesNotMatch(stdout + stderr, /crashed with an internal error/);
  if (status !== 0) t.doesNotMatch(stdout, /^# ok\s*(?![^])/m, 'a failure does not end in "# ok"');
}

for (const [name, row] of Object.entries(rows)) {
  if (row.tape !== undefined) {
    test(`plain tape has the expected outcome for ${name}`, async (t) => {
      const cwd = courseFor(row);
      const plain = outcomeOf(
        runNode(cwd, ['plain.js'], { NODE_PATH: join(packageRoot, 'node_modules') }),
      );

      if (row.tape !== 'same') return t.equal(plain.status, row.tape);
      t.match(plain.lines.join(), /# tests [1-9]/);
      t.deepEqual(outcomeOf(commands.test(cwd, row)), plain, '`test` agrees with it');
    });
  }

  for (const [command, run] of Object.entries(commands)) {
    if (!row[command]) continue;
    test(`${command} has the expected outcome for ${name}`, async (t) =>
      checkOutcome(t, run(courseFor(row), row), row[command]));
  }

  if (row.trial) {
    test(`grading's trial has the expected outcome for ${name}`, async (t) => {
      const file = await compileSuiteFile(join(courseFor(row), suite));
      const verdicts = await runSuite(roles, file, roles.node, 1).then(
        (results) => results.map(({ verdict }) => verdict),
        String,
      );

      if (row.trial instanceof RegExp) t.match(verdicts, row.trial);
      else t.deepEqual(verdicts, row.trial);
    });
  }
}

test('the exit code is the same on a terminal as in a pipe', async (t) => {
  for (const [tests, expected] of [
    [rows['a test that exits after its end'].tests, 0],
    [rows['a test that exits after a failure'].tests, 1],
    ['process.exit(0)', 1],
  ]) {
    const cwd = courseFor({ tests });
    const args = ['test', suite];
    const terminal = spawn(process.execPath, [cliPath, ...args], { cwd, env: envOutsideNpm });
    const { exitCode } = await new Promise((resolve) => terminal.onExit(resolve));
    t.deepEqual([exitCode, runCliIn(cwd, args).status], [expected, expected], tests);
  }
});

test('a failure cites its line after a garbage collection', async (t) => {
  const cwd = createFolderWith({
    'suite.ts': `import test from 'tape';\ntest('x', async (t) => { gc(); t.fail(); });`,
  });
  const args = ['--expose-gc', cliPath, 'test', 'suite.ts', '--chapter', '1'];
  const { stdout } = spawnSync(process.execPath, args, {
    cwd,
    env: envOutsideNpm,
    encoding: 'utf8',
  });
  t.match(stdout, /at: .*suite\.ts:2:/);
});

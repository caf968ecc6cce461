// If a command that should print TAP can't grade anything, it must still print one failed test.
// Otherwise, a pipe into a TAP reporter could pass although nothing was graded.

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Parser } from 'tap-parser';
import test from 'tape';
import { packageRoot, readPackageFile } from '../../../../lib/files/root.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { cliPath, envOutsideNpm, runCliIn, runInUsedProcess } from '../command.ts';
import { solutionText } from '../solutions.ts';
import { stubGradingEnv } from '../stub-gradings.ts';

const solution = solutionText(chapterNamed('03-voting'));

/** A folder with a correct submission, and with a course whose settings are not valid JSON. */
const cwd = createFolderWith({ 'ada.ts': solution, 'course.json': '{' });

/** Returns whether the TAP passes, its number of tests, and the message of its first failure. */
function summarizeTap(tap: string) {
  const [, { ok, count, failures }] = Parser.parse(tap).find(([type]) => type === 'complete');
  return { ok, count, why: failures[0]?.diag.stack.trim() };
}

test('a usage mistake is one failed test with the same message as stderr, and exit code 2', (t) => {
  const mistakes = {
    'a missing file': 'grade nofile.ts --chapter 3 --course . --format tap',
    'a course folder without --course': 'grade ada.ts --chapter 3 --format tap',
    'a broken course.json': 'grade ada.ts --chapter 3 --course . --format tap',
    'an unknown chapter': 'grade ada.ts --chapter 99 --format=tap',
    'a bad value before --format is parsed': 'grade ada.ts --seed x --format tap',
    'an unknown option, with --out to stdout': 'grade ada.ts --hepl --format tap --out /dev/stdout',
    'an unknown command': 'grad ada.ts --format tap',
    'a bad value for `test`, which needs no --format': 'test 3 --seed x',
  };

  for (const [label, line] of Object.entries(mistakes)) {
    const { status, stdout, stderr } = runInUsedProcess(cwd, line.split(' '));

    const oneFailure = { ok: false, count: 1, why: stderr.trim() };
    t.deepEqual([status, summarizeTap(stdout)], [2, oneFailure], label);
  }
  t.end();
});

test('a usage mistake prints and writes no TAP if the result was to go into files', (t) => {
  for (const flag of ['--out=result.tap', '--all']) {
    // Among other mistakes, this command lacks `--course`.
    const { status, stdout } = runCliIn(cwd, ['grade', 'ada.ts', '--format', 'tap', flag]);

    const wroteFile = existsSync(join(cwd, 'result.tap'));
    t.deepEqual([status, stdout, wroteFile], [2, '', false], flag);
  }
  t.end();
});

test('a crash of the grader is one failed test, and the exit code is 3', (t) => {
  const crashes = [
    'throw new Error("boom")',
    // No `catch` can see this one.
    'process.nextTick(() => { throw new Error("boom"); }); return 1',
  ];
  const gradeArgs = ['grade', 'ada.ts', '--chapter', '3', '--format', 'tap'];

  for (const crash of crashes) {
    // Without `--seed`, the grader calls randomInt. The preloaded file makes that call crash.
    const folder = createFolderWith({
      'ada.ts': solution,
      'crash.cjs': `require('node:crypto').randomInt = () => { ${crash}; };`,
    });

    const { status, stdout } = spawnSync(
      process.execPath,
      ['-r', './crash.cjs', cliPath, ...gradeArgs],
      { cwd: folder, env: envOutsideNpm, encoding: 'utf8' },
    );

    const why = 'raft-notebook crashed with an internal error: Error: boom';
    t.deepEqual([status, summarizeTap(stdout)], [3, { ok: false, count: 1, why }], crash);
  }
  t.end();
});

/** Runs the pipe from docs/autograders.md in a folder with these files. Returns its exit code. */
function runDocumentedPipe(files: Record<string, string>, cli = cliPath) {
  // The first shell block under "## TAP" has these lines:
  // set -o pipefail
  // npx raft-notebook grade 3 --format tap | npx tap-parser -t -f
  const [, pipe] = /## TAP\n.*?```sh\n(.*?)```/s.exec(readPackageFile('docs/autograders.md'));
  // This stands in for npx, which would download what the folder doesn't have.
  const npx = `npx() { if [ "$1" = raft-notebook ]; then "$NODE" "$BIN" "\${@:2}"; else "$TOOLS/$1" "\${@:2}"; fi; }`;

  const { status } = spawnSync('bash', ['-c', `${npx}\n${pipe}`], {
    cwd: createFolderWith(files),
    env: {
      ...envOutsideNpm,
      ...stubGradingEnv,
      NODE: process.execPath,
      BIN: cli,
      TOOLS: join(packageRoot, 'node_modules/.bin'),
    },
  });
  return status;
}

const skip = process.platform === 'win32';

test('the documented pipe passes for a solution, and fails if nothing is graded', { skip }, (t) => {
  const withSolution = runDocumentedPipe({ 'chapters/03-voting/exercise.ts': solution });
  const withoutExercise = runDocumentedPipe({});
  const withSilentExit = runDocumentedPipe({ 'silent.cjs': 'process.exit(2)' }, 'silent.cjs');

  t.equal(withSolution, 0);
  t.equal(withoutExercise, 1, 'the reporter sees that nothing was graded');
  t.equal(withSilentExit, 2, 'pipefail catches a command that exits without any output');
  t.end();
});

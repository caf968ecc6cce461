// A pipe into a TAP reporter fails if nothing was graded.

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Parser } from 'tap-parser';
import test from 'tape';
import { packageRoot, readPackageFile } from '../../../../lib/root.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { cliPath, envOutsideNpm, runCliIn } from '../command.ts';
import { solutionText } from '../solutions.ts';

const solution = solutionText(chapterNamed('03-voting'));
const cwd = createFolderWith({ 'ada.ts': solution, 'course.json': '{' });

function resultOf(tap: string) {
  const [, { ok, count, failures }] = Parser.parse(tap).find(([type]) => type === 'complete');
  return { ok, count, why: failures[0]?.diag.stack.trim() };
}

test('a mistake is one failed test with its message, and the exit code is 2', (t) => {
  for (const line of [
    'grade nofile.ts --chapter 3 --course . --format tap',
    'grade ada.ts --chapter 3 --format tap',
    'grade ada.ts --chapter 3 --course . --format tap',
    'grade ada.ts --chapter 99 --format=tap',
    'grade ada.ts --seed x --format tap',
    'grade ada.ts --hepl --format tap --out /dev/stdout',
    'grad ada.ts --format tap',
    'test 3 --seed x',
  ]) {
    const { status, stdout, stderr } = runCliIn(cwd, line.split(' '));
    t.deepEqual([status, resultOf(stdout)], [2, { ok: false, count: 1, why: stderr.trim() }], line);
  }
  t.end();
});

test('a mistake prints and writes no TAP if the result was to go into files', (t) => {
  for (const more of ['--out=result.tap', '--all']) {
    const { status, stdout } = runCliIn(cwd, ['grade', 'ada.ts', '--format', 'tap', more]);
    t.deepEqual([status, stdout, existsSync(join(cwd, 'result.tap'))], [2, '', false], more);
  }
  t.end();
});

test('a crash is one failed test, and the exit code is 3', (t) => {
  for (const crash of [
    'throw new Error("boom")',
    'process.nextTick(() => { throw new Error("boom"); }); return 1',
  ]) {
    const folder = createFolderWith({
      'ada.ts': solution,
      'crash.cjs': `require('node:crypto').randomInt = () => { ${crash}; };`,
    });
    const args = [
      '-r',
      './crash.cjs',
      cliPath,
      ...'grade ada.ts --chapter 3 --format tap'.split(' '),
    ];
    const options = { cwd: folder, env: envOutsideNpm, encoding: 'utf8' } as const;
    const { status, stdout } = spawnSync(process.execPath, args, options);
    const why = 'raft-notebook crashed with an internal error: Error: boom';
    t.deepEqual([status, resultOf(stdout)], [3, { ok: false, count: 1, why }], crash);
  }
  t.end();
});

test(
  "the guide's pipe passes only if the work does",
  { skip: process.platform === 'win32' },
  (t) => {
    const [, pipe] = /## TAP\s+```sh\n(.*?)```/s.exec(readPackageFile('docs/autograders.md'));
    // This stands in for npx, which would download what the folder doesn't have.
    const npx = `npx() { if [ "$1" = raft-notebook ]; then "$NODE" "$BIN" "\${@:2}"; else "$TOOLS/$1" "\${@:2}"; fi; }`;
    const statusIn = (files: Record<string, string>, BIN = cliPath) =>
      spawnSync('bash', ['-c', `${npx}\n${pipe}`], {
        cwd: createFolderWith(files),
        env: {
          ...envOutsideNpm,
          NODE: process.execPath,
          BIN,
          TOOLS: join(packageRoot, 'node_modules/.bin'),
        },
      }).status;
    t.equal(statusIn({ 'chapters/03-voting/exercise.ts': solution }), 0);
    t.equal(statusIn({}), 1, 'the reporter sees that nothing was graded');
    t.equal(
      statusIn({ 'silent.cjs': 'process.exit(2)' }, 'silent.cjs'),
      2,
      'pipefail sees the rest',
    );
    t.end();
  },
);

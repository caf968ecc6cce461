// A command's exit code must say what it has found, even if its output is closed, as by `| head`.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { scratchFolder } from '../stress/command.ts';
import { votesTwice } from '../stress/report/moments.ts';
import { cliPath, envOutsideNpm } from './command.ts';
import { stubGradingEnv } from './stub-gradings.ts';

test('closed output changes no exit code, and ends a `watch`', async (t) => {
  const cwd = scratchFolder(t);
  // This is a recording of a stress run in which a node votes twice in one term.
  writeFileSync(join(cwd, 'run.jsonl'), votesTwice(1).lines.join('\n'));
  writeFileSync(join(cwd, 'ada.ts'), '// fails: safety');
  const cases = [
    // This comes first, because it creates the blank exercises for `watch`.
    { args: 'init . --from 0.0.0', exitCode: 0 },
    // 1 means that the command has found a failure.
    { args: 'stress run.jsonl', exitCode: 1 },
    { args: 'grade 1 ada.ts', exitCode: 1 },
    { args: 'watch 1 ada.ts --once', exitCode: 1 },
    // With its output open, this would run until the user quits.
    { args: 'watch 1', exitCode: 0 },
    { args: '--help', exitCode: 0 },
    // 2 means a usage mistake.
    { args: 'hint --hepl', exitCode: 2 },
    { args: 'no-such-command', exitCode: 2 },
  ];

  for (const { args, exitCode } of cases) {
    const child = spawn(process.execPath, [cliPath, ...args.split(' ')], {
      cwd,
      env: { ...envOutsideNpm, ...stubGradingEnv },
      timeout: 120_000,
    });
    child.stdout.destroy();
    child.stderr.destroy();

    const [code, signal] = await once(child, 'exit');

    t.deepEqual([code, signal], [exitCode, null], args);
  }
});

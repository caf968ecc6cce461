// The exit code says what a command has found, also if nobody reads what it prints.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { scratchFolder } from '../stress/command.ts';
import { votesTwice } from '../stress/report/moments.ts';
import { cliPath, envOutsideNpm } from './command.ts';

test('a reader that stops early changes no exit code, and ends a watch', async (t) => {
  const cwd = scratchFolder(t);
  writeFileSync(join(cwd, 'run.jsonl'), votesTwice(1).lines.join('\n'));
  for (const [args, expected] of [
    ['init . --from 0.0.0', 0],
    ['stress run.jsonl', 1],
    ['grade 1 --skip-types', 1],
    ['watch 1 --once', 1],
    ['watch 1', 0],
    ['--help', 0],
    ['hint --hepl', 2],
    ['no-such-command', 2],
  ] as const) {
    const child = spawn(process.execPath, [cliPath, ...args.split(' ')], {
      cwd,
      env: envOutsideNpm,
      timeout: 120_000,
    });
    child.stdout.destroy();
    child.stderr.destroy();
    t.deepEqual(await once(child, 'exit'), [expected, null], args);
  }
});

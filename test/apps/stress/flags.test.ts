// Flags of `stress` that make no sense together get one message, before anything is built.

import { join } from 'node:path';
import test from 'tape';
import { checkFlagsOfRun } from '../../../apps/cli/stress/flags.ts';
import { packageRoot } from '../../../lib/root.ts';
import { runStress } from './command.ts';
import { longTest } from '../../tiers.ts';

test('a flag that the kind of run cannot use is refused by its name', (t) => {
  for (const [flags, says] of [
    [
      { exec: 'true', runs: 2 },
      /`--runs` needs virtual time, which is available only for a 6\.5840 lab/,
    ],
    [
      { exec: 'true', tests: '3A' },
      /`--tests` needs virtual time, which is available only for a 6\.5840 lab/,
    ],
    [
      { realTime: true, runs: 2 },
      /`--runs` needs virtual time, so it cannot be used with `--real-time`/,
    ],
    [
      { realTime: true, tests: '3A' },
      /`--tests` needs virtual time, so it cannot be used with `--real-time`/,
    ],
    [{ firstNode: 0, runs: 2 }, /cannot be used with `--first-node n0`/],
    [{ tests: '3A', seconds: 5 }, /`--seconds` cannot be used with `--tests`/],
    [{ seed: 'x' }, /`--seed` expects a whole number/],
  ] as const)
    t.throws(() => checkFlagsOfRun(flags), says);
  t.doesNotThrow(() => checkFlagsOfRun({ exec: 'true', realTime: true, seed: '1' }));
  t.doesNotThrow(() => checkFlagsOfRun({ tests: '3A', runs: 2, seed: '1' }));
  t.end();
});

longTest('a recording takes no flag of a new run', async (t) => {
  const recording = join(packageRoot, 'test/apps/stress/recordings/votes-twice.jsonl.gz');
  const { code, says } = await runStress(t, [recording, '--real-time']);
  t.deepEqual(
    [code, says.trim()],
    [
      2,
      `\`--real-time\` applies only to a new run, but ${recording} is a recording of an earlier run.`,
    ],
  );
});

// `stress` refuses flags that make no sense together, before it builds anything. Some flags need
// virtual time (a simulated clock), in which only a lab (Go code for MIT 6.5840) can run. A program
// that is given with `--exec` always runs in real time.

import { join } from 'node:path';
import test from 'tape';
import { checkFlagsOfRun } from '../../../apps/cli/stress/flags.ts';
import { packageRoot } from '../../../lib/files/root.ts';
import { runWarmStress } from './command.ts';
import { longTest } from '../../tiers.ts';

test('an unusable flag is refused with a message that names it', (t) => {
  const cases = [
    {
      flags: { exec: 'true', runs: 2 },
      error: /`--runs` needs virtual time, which is available only for a 6\.5840 lab/,
    },
    {
      flags: { exec: 'true', tests: '3A' },
      error: /`--tests` needs virtual time, which is available only for a 6\.5840 lab/,
    },
    {
      flags: { realTime: true, runs: 2 },
      error: /`--runs` needs virtual time, so it cannot be used with `--real-time`/,
    },
    {
      flags: { realTime: true, tests: '3A' },
      error: /`--tests` needs virtual time, so it cannot be used with `--real-time`/,
    },
    { flags: { firstNode: 0, runs: 2 }, error: /cannot be used with `--first-node n0`/ },
    { flags: { tests: '3A', seconds: 5 }, error: /`--seconds` cannot be used with `--tests`/ },
    { flags: { seed: 'x' }, error: /`--seed` expects a whole number/ },
  ] as const;

  for (const { flags, error } of cases) {
    t.throws(() => checkFlagsOfRun(flags), error);
  }
  t.end();
});

test('flags that all suit real time, or all suit virtual time, are accepted', (t) => {
  t.doesNotThrow(() => checkFlagsOfRun({ exec: 'true', realTime: true, seed: '1' }));
  t.doesNotThrow(() => checkFlagsOfRun({ tests: '3A', runs: 2, seed: '1' }));
  t.end();
});

longTest('a flag for a new run is refused with the recording of an earlier run', async (t) => {
  const recording = join(packageRoot, 'test/apps/stress/recordings/votes-twice.jsonl.gz');

  const { code, says } = runWarmStress(t, [recording, '--real-time']);

  const refusal = `\`--real-time\` applies only to a new run, but ${recording} is a recording of an earlier run.`;
  t.deepEqual([code, says.trim()], [2, refusal], 'the exit code, and the whole output');
});

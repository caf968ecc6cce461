// The `stress` command can run a lab (a student's Go code for MIT 6.5840) in virtual time, on a
// simulated clock that is faster than the real one. This benchmark runs that command on our test
// lab, as a user would, and measures the CPU time and memory of all its processes.

import { spawnSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { defaultStressRuns, defaultStressSeconds } from '../../apps/cli/stress/flags.ts';
import { packageRoot } from '../../lib/files/root.ts';
import { measureProcess } from './process.ts';
import { createScratchFolder } from './support.ts';

export async function benchVirtualTime(): Promise<void> {
  const lab = join(packageRoot, 'test/apps/stress/lab');
  using scratch = createScratchFolder();
  const out = scratch.path;
  const stressArgs = [
    join(packageRoot, 'bin/raft-notebook.js'),
    'stress',
    lab,
    '--seed',
    '1',
    '--out',
    out,
  ];

  // A short run shows whether virtual time works here. It also fills Go's build cache.
  const probe = spawnSync(process.execPath, [...stressArgs, '--seconds', '1'], {
    encoding: 'utf8',
  });
  if (probe.status !== 0 || !probe.stdout.includes('(in virtual time)')) {
    return console.log(`virtual time: not measured\n${probe.stdout}${probe.stderr}`);
  }

  const cost = await measureProcess([...stressArgs, '--runs', String(defaultStressRuns)], out, 0);
  const { seconds, cpuSeconds, megabytes } = cost;
  console.log(
    `virtual time: ${defaultStressRuns} runs of ${defaultStressSeconds} s take ${seconds.toFixed(1)} s, with building and judging`,
  );

  // Memory and CPU time are measured only on Linux. Elsewhere, `megabytes` is 0.
  if (megabytes === 0) return;
  console.log(
    `times as fast as real time, on each core: ${Math.round((defaultStressRuns * defaultStressSeconds) / cpuSeconds)}`,
  );
  console.log(`most memory, on ${availableParallelism()} cores: ${Math.round(megabytes)} MB`);
}

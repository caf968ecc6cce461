// Measures `stress` on our test lab in virtual time, as a user runs it: its CPU time and its memory, with all its processes.

import { spawnSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { defaultStressRuns, defaultStressSeconds } from '../../apps/cli/stress/flags.ts';
import { packageRoot } from '../../lib/root.ts';
import { costOf } from './process.ts';
import { inScratchFolder } from './support.ts';

export async function benchVirtualTime(): Promise<void> {
  const lab = join(packageRoot, 'test/apps/stress/lab');
  await inScratchFolder(async (out) => {
    const stress = [
      join(packageRoot, 'bin/raft-notebook.js'),
      'stress',
      lab,
      '--seed',
      '1',
      '--out',
      out,
    ];
    // This also fills Go's cache.
    const first = spawnSync(process.execPath, [...stress, '--seconds', '1'], { encoding: 'utf8' });
    if (first.status !== 0 || !first.stdout.includes('(in virtual time)')) {
      return console.log(`virtual time: not measured\n${first.stdout}${first.stderr}`);
    }
    const cost = await costOf([...stress, '--runs', String(defaultStressRuns)], out, 0);
    const { seconds, cpuSeconds, megabytes } = cost;
    console.log(
      `virtual time: ${defaultStressRuns} runs of ${defaultStressSeconds} s take ${seconds.toFixed(1)} s, with building and judging`,
    );
    if (megabytes === 0) return;
    console.log(
      `times as fast as real time, on each core: ${Math.round((defaultStressRuns * defaultStressSeconds) / cpuSeconds)}`,
    );
    console.log(`most memory, on ${availableParallelism()} cores: ${Math.round(megabytes)} MB`);
  });
}

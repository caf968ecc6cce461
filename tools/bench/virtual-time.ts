// Measures `stress` on our test lab in virtual time, as a user runs it: its CPU time and its memory, with all its processes.

import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { usualRuns, usualSeconds } from '../../apps/cli/stress-flags.ts';
import { root } from '../../lib/root.ts';

const sampleMs = 200;

/** The resident memory of a process and of all that descend from it. */
function kilobytesUnder(top: number | undefined): number {
  const rows = String(execFileSync('ps', ['-A', '-o', 'pid=', '-o', 'ppid=', '-o', 'rss=']))
    .trim()
    .split('\n')
    .map((row) => row.trim().split(/\s+/).map(Number));
  const under = (parent: number | undefined): number =>
    rows
      .filter(([, ppid]) => ppid === parent)
      .reduce((sum, [pid, , kilobytes = 0]) => sum + kilobytes + under(pid), 0);
  return under(top);
}

/** The second line of the shell's `times` has the user and system time of its children, as in `0m12.5s 0m1.25s`. */
const cpuSecondsIn = (times: string): number =>
  [...times.matchAll(/(\d+)m([\d.]+)s/g)]
    .slice(2)
    .reduce((sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds), 0);

export async function benchVirtualTime(): Promise<void> {
  const out = mkdtempSync(join(tmpdir(), 'bench-virtual-'));
  const lab = join(root, 'test/apps/stress/lab');
  const stress = [join(root, 'bin/raft-notebook.js'), 'stress', lab, '--seed', '1', '--out', out];
  try {
    // This also fills Go's cache.
    const first = spawnSync(process.execPath, [...stress, '--seconds', '1'], { encoding: 'utf8' });
    if (first.status !== 0 || !first.stdout.includes('(in virtual time)'))
      return console.log(`virtual time: not measured\n${first.stdout}${first.stderr}`);
    const script = '"$@" >/dev/null 2>&1 && times';
    const command = [process.execPath, ...stress, '--runs', String(usualRuns)];
    const shell = spawn('sh', ['-c', script, 'sh', ...command]);
    let kilobytes = 0;
    const sampler = setInterval(() => {
      kilobytes = Math.max(kilobytes, kilobytesUnder(shell.pid));
    }, sampleMs);
    const [times] = await Promise.all([text(shell.stdout), once(shell, 'exit')]);
    clearInterval(sampler);
    if (shell.exitCode !== 0) throw new Error('The runs of the correct lab were not clean.');
    const cpuSeconds = cpuSecondsIn(times);
    console.log(
      `virtual time: ${usualRuns} runs of ${usualSeconds} s take ${cpuSeconds.toFixed(1)} s of CPU, with building and judging`,
    );
    console.log(
      `times as fast as real time, on each core: ${Math.round((usualRuns * usualSeconds) / cpuSeconds)} (goal: 100)`,
    );
    console.log(
      `most memory, on ${availableParallelism()} cores: ${Math.round((kilobytes * 1024) / 1e6)} MB (goal: 500 MB)`,
    );
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

// Decides how many threads grade at once. A container sees all cores of its host, but may have the
// time and memory for only one.

import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';

/** This much memory is enough to grade a correct solution to any chapter. */
const bytesPerThread = 500_000_000;

/** Returns an empty string if this system does not have the file. */
function readCgroupFile(name: string): string {
  try {
    return readFileSync(`/sys/fs/cgroup/${name}`, 'utf8');
  } catch {
    return '';
  }
}

/**
 * Returns the container's quota in CPUs, or Infinity. `availableParallelism` may miss a quota of
 * less than one CPU.
 */
function readCpuQuota(read: typeof readCgroupFile): number {
  // cgroups v2 has both numbers in one file, and v1 in two. `50000 100000` means half a CPU.
  const text =
    read('cpu.max') || `${read('cpu/cpu.cfs_quota_us')} ${read('cpu/cpu.cfs_period_us')}`;
  // Without a quota, the first number is `max` (v2), -1 (v1), or missing.
  const [quota = 0, period = 0] = text.split(/\s+/).map(Number);
  return quota > 0 && period > 0 ? quota / period : Infinity;
}

export function computeThreadCount(
  cores = availableParallelism(),
  maxBytes = process.constrainedMemory(),
  read = readCgroupFile,
): number {
  // Node.js reports 0 or undefined if it knows of no limit on memory.
  const threadsThatFit = (maxBytes || Infinity) / bytesPerThread;
  return Math.max(1, Math.floor(Math.min(cores, readCpuQuota(read), threadsThatFit)));
}

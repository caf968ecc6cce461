// Decides how many threads grade at once. A container sees all cores of its host, but may have the time and memory for only one.

import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';

/** Enough for a correct solution to any chapter. */
const bytesPerThread = 500_000_000;

/** Empty if this system doesn't have the file. */
function cgroupFile(name: string): string {
  try {
    return readFileSync(`/sys/fs/cgroup/${name}`, 'utf8');
  } catch {
    return '';
  }
}

/** Node 20 ignores a quota, and later versions may miss one of less than a CPU. Each version of cgroups has its own files. */
function quotaInCpus(read: typeof cgroupFile): number {
  const text =
    read('cpu.max') || `${read('cpu/cpu.cfs_quota_us')} ${read('cpu/cpu.cfs_period_us')}`;
  const [quota = 0, period = 0] = text.split(/\s+/).map(Number);
  return quota > 0 && period > 0 ? quota / period : Infinity;
}

export function computeThreadCount(
  cores = availableParallelism(),
  maxBytes = process.constrainedMemory(),
  read = cgroupFile,
): number {
  const fitting = (maxBytes || Infinity) / bytesPerThread;
  return Math.max(1, Math.floor(Math.min(cores, quotaInCpus(read), fitting)));
}

// How many threads grade at once. A container sees all cores of its host, so the count must also
// respect the container's memory limit, and the CPU quota in its cgroup files.

import test from 'tape';
import { computeThreadCount } from '../../../../apps/grader/jobs/thread-count.ts';

/** `maxBytes` is the memory limit. Node.js reports 0 if it knows of none. */
const countThreadsOn16Cores = ({ maxBytes = 0, cgroupFiles = {} }) =>
  computeThreadCount(16, maxBytes, (name) => cgroupFiles[name] ?? '');

// A quota is in microseconds of each period of 100,000, so 50,000 is half a CPU.
const cgroupV1 = (quota) => ({
  'cpu/cpu.cfs_quota_us': `${quota}\n`,
  'cpu/cpu.cfs_period_us': '100000\n',
});
const cgroupV2 = (quota) => ({ 'cpu.max': `${quota} 100000\n` });

test('without limits, each core gets a thread', (t) => {
  t.equal(countThreadsOn16Cores({}), 16);
  // The values 2 ** 64, `max`, and -1 all mean that there is no limit.
  t.equal(countThreadsOn16Cores({ maxBytes: 2 ** 64, cgroupFiles: cgroupV2('max') }), 16);
  t.equal(countThreadsOn16Cores({ cgroupFiles: cgroupV1(-1) }), 16);
  t.end();
});

test('a CPU quota allows a thread for each whole CPU, but at least one', (t) => {
  t.equal(countThreadsOn16Cores({ cgroupFiles: cgroupV2(50_000) }), 1);
  t.equal(countThreadsOn16Cores({ cgroupFiles: cgroupV2(400_000) }), 4);
  t.equal(countThreadsOn16Cores({ cgroupFiles: cgroupV1(200_000) }), 2);
  t.end();
});

test('a memory limit allows a thread for each 500 MB', (t) => {
  const mebibyte = 2 ** 20;

  t.equal(countThreadsOn16Cores({ maxBytes: 768 * mebibyte }), 1);
  t.equal(countThreadsOn16Cores({ maxBytes: 2048 * mebibyte }), 4);
  t.end();
});

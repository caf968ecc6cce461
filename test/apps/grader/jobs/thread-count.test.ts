// The number of threads in a container.

import test from 'tape';
import { computeThreadCount } from '../../../../apps/grader/jobs/thread-count.ts';

const on16Cores = (maxBytes, files = {}) =>
  computeThreadCount(16, maxBytes, (name) => files[name] ?? '');

const version1 = (quota) => ({
  'cpu/cpu.cfs_quota_us': `${quota}\n`,
  'cpu/cpu.cfs_period_us': '100000\n',
});

test('without limits, each core gets a thread', (t) => {
  t.equal(on16Cores(0), 16);
  t.equal(on16Cores(2 ** 64, { 'cpu.max': 'max 100000\n' }), 16);
  t.equal(on16Cores(0, version1(-1)), 16);
  t.end();
});

test('a CPU quota and a memory limit each allow fewer threads, but at least one', (t) => {
  t.equal(on16Cores(0, { 'cpu.max': '50000 100000\n' }), 1);
  t.equal(on16Cores(0, { 'cpu.max': '400000 100000\n' }), 4);
  t.equal(on16Cores(0, version1(200_000)), 2);
  t.equal(on16Cores(768 * 2 ** 20), 1);
  t.equal(on16Cores(2 * 2 ** 30), 4);
  t.end();
});

// The watchdog tells a lab that is stuck from one that only works for a long time.

import test from 'tape';
import { LabWatchdog } from '../../../../apps/stress/virtual/watchdog.ts';

/** The first alarm for samples of virtual time, CPU time, and memory. */
function alarmAfter(...samples) {
  const watchdog = new LabWatchdog();
  return samples
    .map(([ms, cpuMs, megabytes]) => watchdog.see({ cpuMs, residentBytes: megabytes * 1e6 }, ms))
    .find(Boolean);
}

test('a lab may use any CPU time, as long as its clock moves', (t) => {
  t.equal(alarmAfter([200, 2900, 9], [400, 5800, 9], [600, 8700, 9], [600, 11_700, 9]), undefined);
  t.end();
});

test('a clock that only creeps does not excuse the CPU time', (t) => {
  const alarm = alarmAfter([200, 100, 9], [300, 2000, 9], [399, 3101, 9]);
  t.deepEqual(alarm, { cause: 'cpu', sinceMs: 200 });
  t.end();
});

test('memory that grows while the clock stands is told from memory that grows over the run', (t) => {
  t.deepEqual(alarmAfter([200, 0, 30], [210, 0, 141]), { cause: 'allocation', sinceMs: 200 });
  t.deepEqual(alarmAfter([200, 0, 130], [210, 0, 141]), { cause: 'memory', sinceMs: 200 });
  t.equal(alarmAfter([200, 0, 30], [210, 0, 140]), undefined);
  t.end();
});

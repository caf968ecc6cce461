// In virtual time, an endless loop stops the clock. The watchdog tells such a program from one that
// only works for long. It divides virtual time into steps of 200 ms, and raises an alarm if one
// step takes more than 3,000 ms of CPU time, or if the program needs more than 140 MB.

import test from 'tape';
import { LabWatchdog } from '../../../../apps/stress/virtual/watchdog.ts';

/** Shows samples to a new watchdog, and returns its first alarm. `cpuMs` is a running total. */
function findFirstAlarm(samples) {
  const watchdog = new LabWatchdog();
  for (const { virtualMs, cpuMs = 0, megabytes = 9 } of samples) {
    const alarm = watchdog.see({ cpuMs, residentBytes: megabytes * 1e6 }, virtualMs);
    if (alarm) return alarm;
  }
  return undefined;
}

test('any total of CPU time is fine, as long as no step takes more than 3,000 ms', (t) => {
  const alarm = findFirstAlarm([
    { virtualMs: 200, cpuMs: 2900 },
    { virtualMs: 400, cpuMs: 5800 },
    { virtualMs: 600, cpuMs: 8700 },
    { virtualMs: 600, cpuMs: 8700 + 3000 },
  ]);

  t.equal(alarm, undefined);
  t.end();
});

test('3,001 ms of CPU time raise an alarm if the clock advances by less than a step', (t) => {
  const alarm = findFirstAlarm([
    { virtualMs: 200, cpuMs: 100 },
    { virtualMs: 300, cpuMs: 2000 },
    { virtualMs: 399, cpuMs: 100 + 3001 },
  ]);

  t.deepEqual(alarm, { cause: 'cpu', sinceMs: 200 });
  t.end();
});

test("memory that jumps past the limit within one step has the cause 'allocation'", (t) => {
  const alarm = findFirstAlarm([
    { virtualMs: 200, megabytes: 30 },
    { virtualMs: 210, megabytes: 141 },
  ]);

  t.deepEqual(alarm, { cause: 'allocation', sinceMs: 200 });
  t.end();
});

test("memory that creeps past the limit has the cause 'memory'", (t) => {
  const alarm = findFirstAlarm([
    { virtualMs: 200, megabytes: 130 },
    { virtualMs: 210, megabytes: 141 },
  ]);

  t.deepEqual(alarm, { cause: 'memory', sinceMs: 200 });
  t.end();
});

test('memory that jumps exactly to the limit raises no alarm', (t) => {
  const alarm = findFirstAlarm([
    { virtualMs: 200, megabytes: 30 },
    { virtualMs: 210, megabytes: 140 },
  ]);

  t.equal(alarm, undefined);
  t.end();
});

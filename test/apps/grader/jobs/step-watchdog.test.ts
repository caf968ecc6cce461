// A worker thread runs each step of a student's node through a StepWatchdog. The managing thread
// polls `isStuck` with the job's CPU time so far, to notice a step that never ends. A step is timed
// from the first poll that sees it.

import test from 'tape';
import { StepWatchdog } from '../../../../apps/grader/jobs/step-watchdog.ts';

const minuteMs = 60_000;

test('a job is stuck only if a single step uses much CPU time', (t) => {
  const manager = new StepWatchdog();
  const worker = new StepWatchdog(manager.memory);
  const isStuckAtMinute = (cpuMinutes) => manager.isStuck(cpuMinutes * minuteMs);

  // The job takes minutes, but each poll sees another step.
  const pollsInSteps = [0, 1, 2].map((minute) => worker.runStep(() => isStuckAtMinute(minute)));
  t.deepEqual(pollsInSteps, [false, false, false], 'many steps');

  // A step that throws has ended, too, so the time after it belongs to no step.
  t.throws(() => worker.runStep(() => JSON.parse('')));
  t.notOk([3, 4].some(isStuckAtMinute), 'work between steps');

  // Within one step, the CPU time first stands still, as on a busy machine, and then advances.
  worker.runStep(() => {
    t.notOk([5, 5, 5].some(isStuckAtMinute), 'waiting for a core');
    t.ok(isStuckAtMinute(6), 'an endless loop');
  });
  t.end();
});

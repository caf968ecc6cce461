// A step that does not end is told from a long judgment by CPU time, so a busy machine cannot make one look like the other.

import test from 'tape';
import { StepWatchdog } from '../../../../apps/grader/jobs/step-watchdog.ts';

const minuteMs = 60_000;

test('only a single step that uses much CPU time is stuck', (t) => {
  const watcher = new StepWatchdog();
  const { runStep: during } = new StepWatchdog(watcher.memory);
  const inSteps = [0, 1, 2].map((minutes) => during(() => watcher.isStuck(minutes * minuteMs)));
  t.deepEqual(inSteps, [false, false, false], 'a long judgment');
  t.throws(() => during(() => JSON.parse('')));
  t.notOk(
    [3, 4].some((minutes) => watcher.isStuck(minutes * minuteMs)),
    'work between steps',
  );
  during(() => {
    t.notOk(
      [5, 5, 5].some((minutes) => watcher.isStuck(minutes * minuteMs)),
      'waiting for a core',
    );
    t.ok(watcher.isStuck(6 * minuteMs), 'an endless loop');
  });
  t.end();
});

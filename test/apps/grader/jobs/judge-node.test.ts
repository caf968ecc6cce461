// When the first attempt to judge a program that starts slowly ends early.

import test from 'tape';
import { StepWatchdog } from '../../../../apps/grader/jobs/step-watchdog.ts';
import { judgeInFull } from '../../../../apps/grader/jobs/judge-node.ts';
import { createProcessRunner } from '../../../../apps/grader/jobs/runner.ts';
import { isPassed } from '../../../../lib/grader/report/report.ts';
import { timedProgram } from '../../../lib/grader/sandbox/timed-program.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

/** Judges a chapter's solution as a program whose only cost is a second for each start. */
async function attempt(t, chapter, limits, isAlone) {
  const assignment = chapterNamed(chapter);
  const { init, step } = assignment.node;
  let starts = 0;
  const secondsFor = (request) => (request.init ? (starts++, 1) : 0);
  const runner = createProcessRunner(timedProgram(t, { init, step }, secondsFor, limits));
  const job = { chapter, submitted: {}, seed: 1, waived: [], isAlone };
  const judging = { assignment, job, pulse: new StepWatchdog(), runner };
  const outcome = await judgeInFull(judging, () => {}).catch((error) => ({ error }));
  return { ...outcome, starts };
}

test('only the second attempt waits until slow starts have used up the time', async (t) => {
  const limits = { secondsForStarts: 10, secondsInAll: 3.5 };
  const first = await attempt(t, '08-persistence', limits, false);
  t.ok(first.error.wasTooSlow, 'the first attempt asks for a second');
  t.ok(first.starts < limits.secondsForStarts, 'it ends before a limit is reached');
  const second = await attempt(t, '08-persistence', limits, true);
  t.equal(second.starts, 14);
  t.match(second.results[0].verdict, /starting it and answering `init` 14 times took/);
});

longTest('without restarts, few starts are needed, so one attempt is enough', async (t) => {
  const { results } = await attempt(t, '01-roles', { secondsForStarts: 40, secondsInAll: 10 });
  t.ok(results.every(isPassed));
});

// A program that is too slow gets a second attempt, with no other job beside it (`isAlone`). So the
// first attempt gives up as soon as it can foresee that slow starts will use up the time. Starts
// have a budget of their own, `secondsForStarts`, and after that they count toward `secondsInAll`.

import test from 'tape';
import { StepWatchdog } from '../../../../apps/grader/jobs/step-watchdog.ts';
import { judgeInFull } from '../../../../apps/grader/jobs/judge-node.ts';
import { createProcessRunner } from '../../../../apps/grader/jobs/runner.ts';
import { isPassed } from '../../../../lib/grader/report/report.ts';
import { timedProgram } from '../../../lib/grader/child-process/timed-program.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';
import { regex, slowStarts } from '../../../phrases.ts';

/**
 * Judges a chapter's solution as a program that takes one simulated second for each start. Returns
 * the `results` or the `error`, and the number of starts.
 */
async function judgeSlowStarter(t, { chapter, limits, isAlone }) {
  const assignment = chapterNamed(chapter);
  const { init, step } = assignment.node;
  let starts = 0;
  function chargeSeconds(request) {
    if (!request.init) return 0;
    starts++;
    return 1;
  }
  const runner = createProcessRunner(timedProgram(t, { init, step }, chargeSeconds, limits));
  const job = { chapter, submitted: { kind: 'program' }, seed: 1, waived: [], isAlone };
  const context = { assignment, job, pulse: new StepWatchdog(), runner };

  const outcome = await judgeInFull(context, () => {}).catch((error) => ({ error }));
  return { ...outcome, starts };
}

/** Chapter 8 restarts nodes, which takes far more starts than these 13.5 seconds allow. */
const withRestarts = {
  chapter: '08-persistence',
  limits: { secondsForStarts: 10, secondsInAll: 3.5 },
};

test('with slow starts, the first attempt gives up before it reaches a limit', async (t) => {
  const { error, starts } = await judgeSlowStarter(t, { ...withRestarts, isAlone: false });

  t.ok(error.wasTooSlow, 'it asks for a second attempt');
  t.ok(starts < withRestarts.limits.secondsForStarts, 'at a second each, the starts had time left');
});

test('with slow starts, the second attempt goes on until the time is used up', async (t) => {
  const { results, starts } = await judgeSlowStarter(t, { ...withRestarts, isAlone: true });

  t.equal(starts, 14, 'this is the first start to end after 13.5 s');
  t.match(results[0].verdict, regex`${slowStarts} 14 times took`);
});

longTest('a chapter without restarts needs few starts, so the first attempt passes', async (t) => {
  const limits = { secondsForStarts: 40, secondsInAll: 10 };

  const { results } = await judgeSlowStarter(t, { chapter: '01-roles', limits });

  t.ok(results.every(isPassed));
});

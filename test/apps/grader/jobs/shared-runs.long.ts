// The capstone (the final project) is graded in stages called "milestones", which have many
// simulated runs in common. A milestone's job also checks its runs for the later milestones, which
// may then skip those that the same program has passed.

import { join } from 'node:path';
import test from 'tape';
import { gradeCapstoneStages } from '../../../../apps/grader/capstone.ts';
import { loadCourse } from '../../../../apps/grader/course/course.ts';
import { shareRuns } from '../../../../apps/grader/jobs/shared-runs.ts';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { Lookahead } from '../../../../lib/grader/judge/lookahead.ts';
import { isPassed } from '../../../../lib/grader/report/report.ts';
import { nodeAfter } from '../../../chapters/capstone/partial.ts';
import { createFolderWith } from '../handed-in.ts';

test('in the sandbox, a milestone skips most runs that it shares with the one before', async (t) => {
  // The node has what the first four milestones need, and is graded on the third and the fourth.
  const path = join(createFolderWith({ 'raft.ts': nodeAfter(4) }), 'raft.ts');
  const stages = milestones.slice(2, 4);
  const course = await loadCourse(undefined, stages);
  const options = { course, workers: new Workers(0), seed: 1, skipTypes: true };

  // This spies on the runs that are played. Each call of `takePlays` returns only the new ones.
  const takePlays = t.capture(Lookahead.prototype, 'play', Lookahead.prototype.play);
  const stepsByStage = [];
  function countStepsOfStage() {
    const steps = takePlays().flatMap(({ returned }) => returned.acts);
    stepsByStage.push(steps.length);
  }

  const { tests } = await gradeCapstoneStages({ path }, stages, options, countStepsOfStage);

  const [earlierSteps, laterSteps] = stepsByStage;
  t.ok(tests.every(isPassed));
  t.ok(laterSteps < earlierSteps / 5, `${laterSteps} steps are under a fifth of ${earlierSteps}`);
});

test('a passed run may be skipped only for the same milestone and the same program', (t) => {
  // The program with the fingerprint `one` has passed run 0 of the milestone `elect`.
  const passed = [{ assignment: 'elect', program: 'one', places: [0], shareUsed: 0 }];
  const nodeFarFromLimits = { shareUsed: () => 0 };
  function maySkipRun0(milestone, fingerprint) {
    const job = { chapter: milestone, passed };
    const { precheck } = shareRuns(job, { fingerprint }, nodeFarFromLimits);
    return precheck.advanceAndMaySkip(0);
  }

  t.deepEqual(
    [maySkipRun0('elect', 'one'), maySkipRun0('elect', 'two'), maySkipRun0('repair', 'one')],
    [true, false, false],
    'the same of both, another program, and another milestone',
  );
  t.end();
});

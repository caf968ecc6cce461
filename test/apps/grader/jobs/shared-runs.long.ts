// The jobs of one grading hand each other the runs that a program has passed.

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
  const stages = milestones.slice(2, 4);
  const calls = t.capture(Lookahead.prototype, 'play', Lookahead.prototype.play);
  const path = join(createFolderWith({ 'raft.ts': nodeAfter(4) }), 'raft.ts');
  const course = await loadCourse(undefined, stages);
  const grading = { course, workers: new Workers(0), seed: 1, skipTypes: true };
  const steps = [];
  const countSteps = () => steps.push(calls().flatMap(({ returned }) => returned.acts).length);
  const { tests } = await gradeCapstoneStages({ path }, stages, grading, countSteps);
  t.ok(tests.every(isPassed));
  t.ok(steps[1] < steps[0] / 5, steps.join(' and '));
});

test('what another program or another milestone has passed does not count', (t) => {
  const passed = [{ assignment: 'elect', program: 'one', places: [0], shareUsed: 0 }];
  const maySkip = (chapter, fingerprint) =>
    shareRuns(
      { chapter, passed },
      { fingerprint },
      { shareUsed: () => 0 },
    ).precheck.advanceAndMaySkip(0);
  t.deepEqual(
    [maySkip('elect', 'one'), maySkip('elect', 'two'), maySkip('repair', 'one')],
    [true, false, false],
  );
  t.end();
});

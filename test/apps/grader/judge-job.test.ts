// The points of a submission are known before its failure is explained, so they stand if its thread is stopped.

import { join } from 'node:path';
import test from 'tape';
import { assignmentNamed } from '../../../chapters/assignments.ts';
import { judgeJob } from '../../../apps/grader/judge-job.ts';
import { submissionAt } from '../../../apps/grader/submissions.ts';
import { root } from '../../../lib/root.ts';

test('a job tells the results before it explains them, and explaining changes none', async (t) => {
  const chapter = assignmentNamed('01-roles');
  const file = join(root, 'starters/capstone/raft.ts');
  const { submitted } = (await submissionAt(file, { chapters: [chapter] })).exercises.get(chapter);
  const told = [];
  const job = { kind: 'runs', chapter: chapter.name, submitted, seed: 1, waived: [] };
  const { results } = await judgeJob(job, ({ interim }) => told.push(interim));
  const statuses = (each) => each.map(({ id, status }) => [id, status]);
  t.deepEqual(told.map(statuses), [statuses(results)]);
  t.deepEqual(
    [told[0], results].map((each) => each.some(({ isMain }) => isMain)),
    [false, true],
  );
});

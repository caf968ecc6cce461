// The points of a submission are known before its failure is explained, so they stand if its thread is stopped.

import { join } from 'node:path';
import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { readMergedSolution } from '../../../../apps/grader/exercises/exercises.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { judgeJob } from '../../../../apps/grader/jobs/judge-job.ts';
import { openSubmissionAtPath } from '../../../../apps/grader/submission/submissions.ts';
import { packageRoot } from '../../../../lib/root.ts';
import { longTest } from '../../../tiers.ts';

longTest(
  'a job tells the results before it explains them, and explaining changes none',
  async (t) => {
    const chapter = assignmentNamed('01-roles');
    const file = join(packageRoot, 'starters/capstone/raft.ts');
    const { submitted } = (await openSubmissionAtPath(file, { chapters: [chapter] })).exercises.get(
      chapter,
    );
    const told = [];
    const job = { kind: 'runs', chapter: chapter.name, submitted, seed: 1, waived: [] };
    const { results } = await judgeJob(job, ({ interim }) => told.push(interim));
    const statuses = (each) => each.map(({ id, status }) => [id, status]);
    t.deepEqual(told.map(statuses), [statuses(results)]);
    t.deepEqual(
      [told[0], results].map((each) => each.some(({ isMain }) => isMain)),
      [false, true],
    );
  },
);

test('a missing brace comes with the code of the block that lacks it', async (t) => {
  const chapter = assignmentNamed('03-voting');
  const opening = '    if (me.votedFor === null) {';
  const text = readMergedSolution(chapter).replace(
    '    me.votedFor = request.from',
    `${opening}\n  $&`,
  );
  const submitted = buildSubmittedFromText(chapter, text);
  const { results } = await judgeJob({ kind: 'runs', chapter: chapter.name, submitted, seed: 1 });
  const { says, code } = results[0].problem;
  t.match(says, /A `}` is missing/);
  t.deepEqual(
    code.map(({ line, lines, markedLine }) => lines[markedLine - line]),
    [opening],
  );
});

// `judgeJob` grades one submission for one chapter. Explaining a failure takes further runs, so it
// first reports "interim" results, whose points stand if its thread is stopped.

import { join } from 'node:path';
import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { readMergedSolution } from '../../../../apps/generate/exercises/exercises.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { judgeJob } from '../../../../apps/grader/jobs/judge-job.ts';
import { openSubmissionAtPath } from '../../../../apps/grader/submission/submissions.ts';
import { packageRoot } from '../../../../lib/files/root.ts';
import { longTest } from '../../../tiers.ts';

const listStatuses = (results) => results.map(({ id, status }) => [id, status]);

/** `isMain` marks the one failure that the grader explains. */
const hasExplainedFailure = (results) => results.some(({ isMain }) => isMain);

longTest(
  'a job reports its results before it explains a failure, which changes none',
  async (t) => {
    // The blank starter for the capstone fails chapter 1, so there is a failure to explain.
    const chapter = assignmentNamed('01-roles');
    const starter = join(packageRoot, 'starters/capstone/raft.ts');
    const { exercises } = await openSubmissionAtPath(starter, { chapters: [chapter] });
    const { submitted } = exercises.get(chapter);
    const job = { kind: 'runs', chapter: chapter.name, submitted, seed: 1, waived: [] };
    const interimReports = [];

    const { results } = await judgeJob(job, ({ interim }) => interimReports.push(interim));

    t.deepEqual(
      interimReports.map(listStatuses),
      [listStatuses(results)],
      'there is one interim report, and it has the final statuses',
    );
    t.deepEqual(
      [hasExplainedFailure(interimReports[0]), hasExplainedFailure(results)],
      [false, true],
      'only the final results explain a failure',
    );
  },
);

test('the error for a missing brace marks the line that opens the unclosed block', async (t) => {
  // This puts an `if` that is never closed before a line of the solution, and indents that line.
  const chapter = assignmentNamed('03-voting');
  const unclosedLine = '    if (me.votedFor === null) {';
  const text = readMergedSolution(chapter).replace(
    '    me.votedFor = request.from',
    `${unclosedLine}\n  $&`,
  );
  const submitted = buildSubmittedFromText(chapter, text);

  const { results } = await judgeJob({ kind: 'runs', chapter: chapter.name, submitted, seed: 1 });

  const { problem } = results[0];
  // Each excerpt of code begins at the line with the number `line`.
  const markedLines = problem.code.map(({ line, lines, markedLine }) => lines[markedLine - line]);
  t.match(problem.says, /A `}` is missing/);
  t.deepEqual(markedLines, [unclosedLine]);
});

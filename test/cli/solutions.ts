// Submissions for the tests of the grader: the solution of each chapter, as a student might hand it in.

import '../../bin/refresh.js';
import type { Chapter } from '../../lib/scenario/scenario.ts';
import { run } from '../../lib/terminal/flags.ts';
import { solutionText as joined } from '../../grading/exercises.ts';
import type { Outcome } from '../../grading/grade-all.ts';
import { gradeCommand } from '../../cli/grade.ts';

/** The text of a chapter's solution. */
export function solutionText(chapter: Chapter): string {
  const text = joined(chapter);
  const names = [...text.matchAll(/^export const (\w+)\b.* = nodeFromRules/gm)].map(
    ([, name]) => name,
  );
  return names.length > 1 ? `${text}\nexport default ${names[0]};\n` : text;
}

/** What `npm run grade` makes of these arguments. */
export async function graded(...args: string[]): Promise<Outcome> {
  const outcomes: Outcome[] = [];
  await run(
    gradeCommand((outcome) => void outcomes.push(outcome)),
    args,
  );
  const [outcome] = outcomes;
  if (!outcome) throw new Error('nothing was graded');
  return outcome;
}

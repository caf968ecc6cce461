// Some exercises are also graded below our solution to the next chapter. This file prepares a
// failure there for the page, so that its run gives away the answers of neither exercise.

import type { NextChapterCheck } from '../../../../chapters/teaching/exercises/next-chapter.ts';
import {
  describeNextChapterFailure,
  hiddenRulesOf,
} from '../../../../chapters/teaching/exercises/next-chapter.ts';
import { exerciseFile } from '../../../../lib/chapter/files.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { Problem } from '../../../../lib/exercise/problem.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import { attributeToEditorFile } from './chapters-to-build-on.ts';
import type { GradingFailure, FailingRun } from './grading-failure.ts';

export interface NextChapterFailure extends Problem {
  /** What a figure needs to replay the failure, if there is a failing run. */
  readonly shown?: { readonly chapter: Chapter; readonly node: RaftNode; readonly run: FailingRun };
}

/** `node` is our next chapter on top of the student's rules. */
export function buildNextChapterFailure(
  check: NextChapterCheck,
  { problem: fullProblem, run }: GradingFailure,
  node: RaftNode,
): NextChapterFailure | undefined {
  const { chapter, next } = check;
  const redacted = describeNextChapterFailure(check, exerciseFile(chapter), fullProblem);
  // There is no description if the failure does not lead to the student's code. The student could
  // do nothing about such a failure, so it is dropped.
  if (!redacted) return undefined;

  const problem = { ...redacted, code: attributeToEditorFile(redacted.code) };
  if (!run) return problem;

  // Blame the rule that the redacted problem names, if any, instead of the run's own suspect.
  const [rule] = redacted.rules ?? [];
  const cause = run.cause && { step: run.cause.step, ...(rule !== undefined && { rule }) };
  const shown = {
    // A figure hides the rules that students have to write, which a chapter lists in `tasks`.
    // Merging the lists hides the answers of both chapters.
    chapter: { ...next, tasks: { ...chapter.tasks, ...next.tasks } },
    node: hideRules(hiddenRulesOf(check), node),
    run: { ...run, ...(cause && { cause }) },
  };
  return { ...problem, shown };
}

/**
 * Removes rules from what each step reports in `fired`. That report names the condition that kept a
 * rule from firing, and the figure's caption would put the condition into words.
 */
const hideRules = (hiddenRules: readonly string[], node: RaftNode): RaftNode => ({
  init: (...args) => node.init(...args),
  step(state, event) {
    const { fired = [], ...result } = node.step(state, event);
    return { ...result, fired: fired.filter(({ rule }) => !hiddenRules.includes(rule)) };
  },
});

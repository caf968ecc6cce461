// Prepares a failure inside our next chapter for the page: its problem, and a run that keeps the secrets of both exercises.

import type { NextChapterCheck } from '../../../../chapters/teaching/exercises/next-chapter.ts';
import {
  describeNextChapterFailure,
  hiddenRulesOf,
} from '../../../../chapters/teaching/exercises/next-chapter.ts';
import { exerciseFile } from '../../../../lib/chapter/files.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { Problem } from '../../../../lib/exercise/problem.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import { attributeToEditorFile } from './earlier-exercises.ts';
import type { GradingFailure, FailingRun } from './grading-worker.ts';

export interface NextChapterFailure extends Problem {
  readonly shown?: { readonly chapter: Chapter; readonly node: RaftNode; readonly run: FailingRun };
}

/** `node` is our next chapter on top of the student's rules. */
export function buildNextChapterFailure(
  check: NextChapterCheck,
  { problem: found, run }: GradingFailure,
  node: RaftNode,
): NextChapterFailure | undefined {
  const { chapter, next } = check;
  const told = describeNextChapterFailure(check, exerciseFile(chapter), found);
  if (!told) return undefined;
  const problem = { ...told, code: attributeToEditorFile(told.code) };
  if (!run) return problem;
  const [rule] = told.rules ?? [];
  const cause = run.cause && { step: run.cause.step, ...(rule !== undefined && { rule }) };
  const shown = {
    // A figure leaves out the rules that have a task.
    chapter: { ...next, tasks: { ...chapter.tasks, ...next.tasks } },
    node: withoutOutcomesOf(hiddenRulesOf(check), node),
    run: { ...run, ...(cause && { cause }) },
  };
  return { ...problem, shown };
}

/** A step names the condition that kept a rule from firing, and a caption would put that into words. */
const withoutOutcomesOf = (hidden: readonly string[], node: RaftNode): RaftNode => ({
  init: (...given) => node.init(...given),
  step(state, event) {
    const { fired = [], ...result } = node.step(state, event);
    return { ...result, fired: fired.filter(({ rule }) => !hidden.includes(rule)) };
  },
});

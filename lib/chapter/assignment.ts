// An assignment is what a submission is graded against. It is either a chapter of the book, or a
// stand-alone task that has a chapter's shape, such as Figure 2 of the Raft paper with a choice of
// extra features.

import type { Property } from '../checks/property.ts';
import type { Act } from '../cluster/step.ts';
import type { NodeId } from '../node/contract.ts';
import type { RuleInfo } from '../rules/rule.ts';
import type { Chapter } from './scenario.ts';

export interface Assignment extends Chapter {
  /**
   * For a stand-alone task, the chapter that stands in wherever a real one is needed. The task's
   * runs are shown as that chapter's, and a submission may import what its exercise imports.
   */
  readonly standsIn?: Chapter;
  /** The chapters whose scripted runs the grader replays. The default is the assignment itself. */
  readonly scenariosFrom?: readonly Chapter[];
  /** The rules that the grader quotes when it explains a failure. The default is `node.rules`. */
  readonly quotedRules?: readonly RuleInfo[];
  /**
   * Assignments whose goals and checks are a subset of this one's. Their runs are played, too, so a
   * node that passes this assignment also passes them.
   */
  readonly includes?: readonly Assignment[];
  /**
   * Warns a student who passes the `safety` test of a gap in its coverage, as in `Leadership
   * transfers were not tested`.
   */
  readonly untested?: string;
  /**
   * The shortest run that violates a property may leave no way to do harm. For such a property,
   * this names a lesson's run in which the student's node does the harm.
   */
  readonly harmScenarios?: ReadonlyMap<Property, string>;
  /**
   * The names of the safety runs that the solution passes, if it is not at hand to be tried. See
   * lib/grader/judge/safety-runs.ts.
   */
  readonly passedSafetyRuns?: readonly string[];
  /** More runs to replay, on freshly started nodes. An act is one input, such as a crash. */
  readonly schedules?: readonly {
    readonly nodes: readonly NodeId[];
    readonly acts: readonly Act[];
  }[];
}

export const chapterOf = (assignment: Assignment): Chapter => assignment.standsIn ?? assignment;

export function findQuotedRule({ quotedRules, node }: Assignment, ruleName: string | undefined) {
  return (quotedRules ?? node.rules).find(({ name }) => name === ruleName);
}

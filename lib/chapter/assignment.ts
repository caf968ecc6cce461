// What a submission is graded against: a chapter, or Figure 2 with a choice of features.

import type { Act } from '../cluster/step.ts';
import type { NodeId } from '../node/contract.ts';
import type { RuleInfo } from '../rules/rule.ts';
import type { Chapter } from './scenario.ts';

export interface Assignment extends Chapter {
  /** If it is no chapter itself: the one whose stepper shows its runs, and whose exercise has the same imports. */
  readonly standsIn?: Chapter;
  /** The chapters whose recorded runs are replayed, if not its own. */
  readonly scenariosFrom?: readonly Chapter[];
  /** The rules that a verdict speaks of, if not those of `node`. */
  readonly quotedRules?: readonly RuleInfo[];
  /** Assignments whose goals and checks are among its own. Their runs are played, too, so whoever passes this one passes them. */
  readonly includes?: readonly Assignment[];
  /** Tells a node that passes `safety` what no run has tried, although its author may expect it. */
  readonly untested?: string;
  /** More runs to replay, each from fresh nodes. */
  readonly schedules?: readonly {
    readonly nodes: readonly NodeId[];
    readonly acts: readonly Act[];
  }[];
}

export const chapterOf = (assignment: Assignment): Chapter => assignment.standsIn ?? assignment;

/** The rule of that name, in the words that a verdict uses. */
export const findQuotedRule = ({ quotedRules, node }: Assignment, rule: string | undefined) =>
  (quotedRules ?? node.rules).find(({ name }) => name === rule);

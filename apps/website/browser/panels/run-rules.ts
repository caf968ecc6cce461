// Works out what the rules panel shows: the rules that a run has, and the step that they explain.
// A run's rules may differ from those in its chapter's lesson. Its scenario may use a variant of
// them, and its nodes may believe a myth (a misconception about Raft).

import { chapters } from '../../../../chapters/chapters.ts';
import { resolveChapterNode } from '../../../../lib/chapter/scenario.ts';
import { narrateStep } from '../../../../lib/presentation/narrator/narrator.ts';
import type { RuleInfo } from '../../../../lib/rules/rule.ts';
import type { TraceStep } from '../../../../lib/trace/trace.ts';
import { countPrologueSteps } from '../../../../lib/trace/trace.ts';
import { list } from '../../../../lib/trace/format-values.ts';
import type { LiveRun, PlayedRun } from '../run/live-run.ts';
import { removeRuleParts } from '../run/live-run.ts';

/** Lists the rules of a run. What the reader has switched off stays, because it has a switch. */
export function listRunRules({ chapter, scenario, without }: LiveRun): readonly RuleInfo[] {
  // An `asBefore` part has no switch. Removing it puts back an earlier chapter's rule.
  const revertedParts = without.filter(({ asBefore }) => asBefore);
  return removeRuleParts(resolveChapterNode(chapter, scenario), revertedParts).rules;
}

/** Lists the rules as the lesson teaches them. A myth's run has its own rules in `chapter`. */
export function listTaughtRules({ chapter }: LiveRun): readonly RuleInfo[] {
  const taught = chapters.find(({ name }) => name === chapter.name) ?? chapter;
  return taught.node.rules;
}

/** For example: "Unlike the chapter, this run lacks step-down." Empty if the rules are the same. */
export function describeRuleDifferences(live: LiveRun): string {
  const rules = listRunRules(live);
  const taught = listTaughtRules(live);
  const hasName = (among: readonly RuleInfo[], { name }: RuleInfo) =>
    among.some((rule) => rule.name === name);

  const rulesByVerb = {
    lacks: taught.filter((rule) => !hasName(rules, rule)),
    adds: rules.filter((rule) => !hasName(taught, rule)),
    'has another form of': rules.filter((rule) => hasName(taught, rule) && !taught.includes(rule)),
  };
  const sentences = Object.entries(rulesByVerb)
    .filter(([, differing]) => differing.length > 0)
    .map(([verb, differing], position) => {
      const subject = position === 0 ? 'Unlike the chapter, this run' : 'It';
      return `${subject} ${verb} ${list(differing.map(({ name }) => name))}.`;
    });
  if (sentences.length > 0) return sentences.join(' ');

  const isReordered = rules.some((rule, position) => rule !== taught[position]);
  return isReordered ? 'This run has the rules of the chapter, but in another order.' : '';
}

interface ExplainedStep {
  readonly record: TraceStep;
  /** Names the node and the event: "Step 11: A receives RequestVoteReply from B." */
  readonly heading: string;
}

/** The reader starts at the end of the prologue (the setup), so its last step is not explained. */
export function findExplainedStep(
  { trace, moments }: PlayedRun,
  step: number,
): ExplainedStep | undefined {
  const record = trace.steps[step - 1];
  const moment = moments[step];
  if (!record || !moment || step === countPrologueSteps(trace)) return undefined;

  return { record, heading: `Step ${step}: ${narrateStep(moment).what}` };
}

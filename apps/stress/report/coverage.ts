// The judge of a stress run can check a rule only if it has recognized the fields that the rule
// needs in the program's messages. This file says how many rules were checked, so that a clean
// result claims no more than that.

import type { StressCheck } from '../judge/checks.ts';
import { stressChecks } from '../judge/checks.ts';
import type { StressJudge } from '../judge/judge.ts';
import { hasHiddenRules } from '../judge/unknown-names.ts';

/** The rules that are off unless the messages are understood. */
export const messageRules = Object.values(stressChecks).filter(({ needs }) => needs.length > 0);

export const listCheckedRules = ({ messageCoverage }: StressJudge): StressCheck[] =>
  messageRules.filter((rule) => messageCoverage.listMissingFeatures(rule).length === 0);

const rulesByArea: Readonly<Record<string, readonly StressCheck[]>> = {
  elections: [
    stressChecks.oneVote,
    stressChecks.upToDate,
    stressChecks.majority,
    stressChecks.electionSafety,
  ],
  logs: messageRules.filter(({ needs }) => needs.includes('entries with their place and term')),
};

/**
 * Describes a run in which no rule was broken. The sentence begins with `claim`, such as "Nothing
 * is broken", unless an unknown name kept a rule off, or no rule for elections or no rule for logs
 * was checked. In those cases, it means little that nothing was found.
 */
export function describeRuleCoverage(judge: StressJudge, claim: string): string {
  const checked = listCheckedRules(judge);
  const all = `${messageRules.length} message rules`;
  if (checked.length === messageRules.length) return `${claim}, and all ${all} were checked`;
  if (checked.length === 0) return `None of the ${all} could be checked`;

  const uncheckedAreas = Object.entries(rulesByArea)
    .filter(([, rules]) => !rules.some((rule) => checked.includes(rule)))
    .map(([area]) => area);
  const count = `${checked.length} of the ${all} could be checked`;
  if (uncheckedAreas.length > 0) return `Only ${count} (none about ${uncheckedAreas.join(' or ')})`;
  return hasHiddenRules(judge.messageCoverage) ? `Only ${count}` : `${claim}, but only ${count}`;
}

// Says how many rules a run could check, so that a result claims no more than that.

import type { StressCheck } from '../judge/checks.ts';
import { stressChecks } from '../judge/checks.ts';
import type { StressJudge } from '../judge/judge.ts';

/** The rules that are off unless the messages are understood. */
export const messageRules = Object.values(stressChecks).filter(({ needs }) => needs.length > 0);

export const listCheckedRules = ({ messageCoverage: vocabulary }: StressJudge): StressCheck[] =>
  messageRules.filter((rule) => vocabulary.listMissingFeatures(rule).length === 0);

const topics: Readonly<Record<string, readonly StressCheck[]>> = {
  elections: [
    stressChecks.oneVote,
    stressChecks.upToDate,
    stressChecks.majority,
    stressChecks.electionSafety,
  ],
  logs: messageRules.filter(({ needs }) => needs.includes('entries with their place and term')),
};

/**
 * A sentence about a run without a proof. It begins with `claim`, such as "Nothing is broken", unless no rule for elections or none
 * for logs was checked: then it means little that nothing was found.
 */
export function describeRuleCoverage(judge: StressJudge, claim: string): string {
  const on = listCheckedRules(judge);
  const all = `${messageRules.length} rules for messages`;
  if (on.length === messageRules.length) return `${claim}, and all ${all} were checked`;
  if (on.length === 0) return `None of the ${all} could be checked`;
  const blind = Object.entries(topics).flatMap(([topic, rules]) =>
    rules.some((rule) => on.includes(rule)) ? [] : topic,
  );
  const count = `${on.length} of the ${all} could be checked`;
  return blind.length > 0
    ? `Only ${count}, and none for ${blind.join(' or ')}`
    : `${claim}, but only ${count}`;
}

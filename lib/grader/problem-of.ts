// Makes the short form of a verdict, from the same sentences as the full form in say-verdict.ts.

import type { Assignment } from '../chapter/assignment.ts';
import type { Cause } from './blame/evidence.ts';
import type { Explanation } from './explain.ts';
import { blamedCode, codeAt, isStoodInFor, withoutRepeats } from './problem-code.ts';
import type { Problem } from '../exercise/problem.ts';
import type { Place } from './sandbox/errors.ts';
import type { Source } from './words.ts';
import {
  asSentence,
  brokenLineOf,
  eitherStep,
  sayAlternative,
  sayConditions,
  sayDeed,
  sayDifferences,
  sayFact,
  sayFacts,
  sayHandled,
  sayOutcome,
  sayRule,
} from './words.ts';

export function problemOf(
  assignment: Assignment,
  { shortest, cause }: Explanation,
  source: Source | undefined,
  thrownAt: readonly Place[],
): Problem {
  const { check, violation, acts, harm } = shortest;
  // The stack says where a node throws. But a wrong condition may have let it get there.
  const isStackEnough = thrownAt.length > 0 && cause?.condition === undefined;
  const blamed =
    cause && source && !isStackEnough ? blamedCode(cause, source, assignment.node.rules) : [];
  const code = withoutRepeats([...codeAt(thrownAt, source), ...blamed]);
  const facts = cause ? sayBlame(cause, source) : [];
  const where = { code, ...(cause && { rules: rulesOf(cause) }) };
  // If a node throws or can't start, the error says more than any line of the paper.
  if (!check && (violation || acts.length === 0))
    return { says: harm, facts: cause ? facts : sayFacts(shortest), ...where };
  const line = cause?.line ?? brokenLineOf(shortest);
  if (line) {
    const background = [`What must hold (${line.paper}): ${line.says}`, sayOutcome(shortest, line)];
    return { says: sayDeed(line.facts), facts, ...where, background };
  }
  const says = [harm, ...sayFacts(shortest)].join(' ');
  const standstill = shortest.kind === 'miss' && shortest.standstill;
  if (!standstill) return { says, facts, ...where };
  if (cause) return { says, facts, ...where, background: [standstill.says] };
  const stuck = [standstill.says, ...standstill.facts.map(sayFact), ...standstill.stuck.slice(1)];
  return { says, facts: stuck, code };
}

/** A broken contract has a cause, but no run to show. */
export const problemOfBreach = (
  { node }: Assignment,
  says: string,
  cause: Cause,
  source: Source | undefined,
): Problem => ({
  says: asSentence(says),
  facts: sayBlame(cause, source),
  rules: rulesOf(cause),
  code: source ? withoutRepeats(blamedCode(cause, source, node.rules)) : [],
});

const rulesOf = ({ rule, alternative }: Cause) => (alternative ? [rule, alternative.rule] : [rule]);

function sayBlame(cause: Cause, source: Source | undefined): string[] {
  const { rule, alternative, isInSubmission, line, says } = cause;
  const sayEvent = (each: Cause) => sayFact({ step: each.step, says: sayHandled(each) });
  // Unless one of two suspects breaks a line, nothing tells which does the harm.
  if (alternative && !line) {
    const both = [cause, alternative];
    return [
      `The cause is in ${rule} or in ${alternative.rule}.`,
      ...both.map(
        (each) =>
          `${each.rule}, step ${each.step}: ${[each.says ?? [], sayDecisive(each, source).slice(0, 1)].flat().join(' ')}`,
      ),
      ...new Set(both.map(sayEvent)),
    ];
  }
  const values = [sayEvent(cause), ...sayDecisive(cause, source)];
  const doubt = sayAlternative(cause, undefined);
  if (isInSubmission)
    return [`The cause is in ${rule}.${says ? ` ${says}` : ''}`, ...values, ...doubt];
  const other = line?.otherStep ? [eitherStep, sayFact(line.otherStep)] : [];
  return [...other, ...values, sayRule(cause, source), ...doubt];
}

/** If a rule fires at the wrong time, every difference in what it does only follows from that. */
function sayDecisive(cause: Cause, source: Source | undefined): string[] {
  const differences = sayDifferences(cause).slice(0, 2);
  if (source && isStoodInFor(cause.rule, source))
    return [`ours stands in for ${cause.rule}, but it calls your helpers`, ...differences];
  const conditions = sayConditions(cause);
  return conditions.length > 0 ? conditions : differences;
}

// Makes the short form of a verdict, from the same sentences as the full form in say-verdict.ts. What would give the repair away is
// kept apart, as the problem's answer.

import type { Assignment } from '../../chapter/assignment.ts';
import { ruleNamed } from '../../chapter/assignment.ts';
import { factsOf } from '../../checks/property.ts';
import type { ViolatedRequirement, Cause } from '../diagnose/evidence.ts';
import { decisionOf } from '../diagnose/decision-of.ts';
import type { Diagnosis } from '../diagnose/diagnose.ts';
import { blamedCode, codeAt, isStoodInFor, withoutRepeats } from './code-excerpts.ts';
import type { Problem } from '../../exercise/problem.ts';
import { sayDeeds, sayFound } from './step-values.ts';
import type { Place } from '../sandbox/errors.ts';
import type { Failure } from '../judge/verdict.ts';
import type { Source } from './sentences.ts';
import {
  asSentence,
  brokenLineOf,
  buildsOnEarlier,
  eitherStep,
  sayAlternative,
  formatFacts,
  sayDifferences,
  sayFact,
  sayFacts,
  sayHandled,
  sayOutcome,
  sayRule,
} from './sentences.ts';

export function problemOf(
  assignment: Assignment,
  { shortest, cause: found, showsHarm }: Diagnosis,
  source: Source | undefined,
  thrownAt: readonly Place[],
): Problem {
  const { check, violation, acts, harm, plan } = shortest;
  const cause = found && withOwnConditions(assignment, found);
  // The stack says where a node throws. But a wrong condition may have let it get there.
  const isStackEnough = thrownAt.length > 0 && cause?.condition === undefined;
  const blamed = cause && source && !isStackEnough ? blamedCode(cause, source, assignment) : [];
  const code = withoutRepeats([...codeAt(thrownAt, source), ...blamed]);
  const facts = cause ? sayBlame(cause, source) : [];
  const line = cause?.line ?? brokenLineOf(shortest);
  const failed = [check?.property.name, (plan.goal ?? plan.script).name];
  const where = {
    code,
    ...(cause && { rules: rulesOf(cause) }),
    ...heldBack(assignment, cause, line, failed),
  };
  // If a node throws or can't start, the error says more than any line of the paper.
  if (!check && (violation || acts.length === 0))
    return { says: harm, facts: cause ? facts : sayFacts(shortest), ...where };
  if (line && showsHarm) {
    const [says, ...stake] = sayHarmDone(shortest);
    const deed = line.name === violation?.property ? [] : [formatFacts(line.facts)];
    return { says, facts: [...facts, ...deed], ...where, background: stake };
  }
  if (line) {
    const background = [sayOutcome(shortest, line)];
    return { says: formatFacts(line.facts), facts, ...where, background };
  }
  const says = [harm, ...sayFacts(shortest)].join(' ');
  const standstill = shortest.kind === 'miss' && shortest.standstill;
  if (!standstill) return { says, facts, ...where };
  if (cause) return { says, facts, ...where, background: [standstill.says] };
  const stuck = [standstill.says, ...standstill.facts.map(sayFact), ...standstill.stuck.slice(1)];
  return { says, facts: stuck, code };
}

/** What has happened by the end of the run, and which guarantee that breaks, or what the cluster does instead. */
function sayHarmDone(failure: Failure): [string, ...string[]] {
  const { harm } = failure;
  if (failure.kind === 'miss') {
    const { standstill } = failure;
    return [[harm, ...sayFacts(failure)].join(' '), ...(standstill ? [standstill.says] : [])];
  }
  const { violation } = failure;
  return [
    `${harm} ${formatFacts(factsOf(violation))}`,
    `That breaks a guarantee: ${violation.property} (${violation.paper}).`,
  ];
}

/** A broken contract has a cause, but no run to show. */
export const problemOfBreach = (
  assignment: Assignment,
  says: string,
  cause: Cause,
  source: Source | undefined,
): Problem => ({
  says: asSentence(says),
  facts: sayBlame(cause, source),
  rules: rulesOf(cause),
  code: source ? withoutRepeats(blamedCode(cause, source, assignment)) : [],
  ...heldBack(assignment, cause, undefined, []),
});

/** If a rule with a task lacks a guard, the conditions that came finished would only hide the student's. */
function withOwnConditions(assignment: Assignment, cause: Cause): Cause {
  const written = assignment.tasks?.[cause.rule]?.when;
  if (!written || !cause.lacksCondition) return cause;
  const ours = ruleNamed(assignment, cause.rule)?.conditions.map(({ name }) => name) ?? [];
  const own = cause.conditions?.filter(({ name }) => name in written || !ours.includes(name));
  return own?.length ? { ...cause, conditions: own } : cause;
}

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
          `${each.rule}, step ${each.step}: ${[each.says ?? [], sayDecisive(each, source).slice(-1)].flat().join(' ')}`,
      ),
      ...new Set(both.map(sayEvent)),
    ];
  }
  const late =
    cause.overtakenSince === undefined
      ? []
      : [`it was sent in step ${cause.overtakenSince}, and a later message has overtaken it`];
  const values = [sayEvent(cause), ...late, ...sayDecisive(cause, source)];
  const doubt = sayAlternative(cause, undefined);
  if (isInSubmission)
    return [`The cause is in ${rule}.${says ? ` ${says}` : ''}`, ...values, ...doubt];
  const other = line?.otherStep ? [eitherStep, sayFact(line.otherStep)] : [];
  return [...other, ...values, sayRule(cause, source), ...doubt];
}

/** If a rule fires at the wrong time, every difference in what it does only follows from that. */
function sayDecisive(cause: Cause, source: Source | undefined): string[] {
  if (cause.foundBy === 'line') return [];
  const isStandIn = source && isStoodInFor(cause.rule, source);
  // Only conditions that the student's files name are shown. The name of one that a rule inherits from ours would give it away.
  const texts = buildsOnEarlier(source) ? [source, ...source.earlier] : source && [source];
  const conditions = (isStandIn ? [] : (cause.conditions ?? [])).filter(
    ({ name }) => texts?.some(({ text }) => text.includes(name)) ?? true,
  );
  return [
    ...(isStandIn ? [`ours stands in for ${cause.rule}, but it calls your helpers`] : []),
    ...sayFound({ ...cause, conditions }),
    ...(conditions.length > 0 ? [] : sayDeeds(cause).slice(0, 2)),
  ];
}

/** The decision at hand, the paper's rule, and what ours does. */
function heldBack(
  assignment: Assignment,
  cause: Cause | undefined,
  line: ViolatedRequirement | undefined,
  failed: readonly (string | undefined)[],
): Pick<Problem, 'decision' | 'answer'> {
  const decision = decisionOf(assignment, cause, [line?.name, ...failed]);
  const rule = ruleNamed(assignment, cause?.rule);
  // The sentence of a rule covers all its decisions, and the hints of one say enough.
  const must = line ?? (decision ? undefined : rule);
  const differences = cause ? sayDifferences(cause).slice(0, cause.condition ? 1 : 2) : [];
  const answer = [
    ...(must ? [`What must hold (${must.paper}): ${must.says}`] : []),
    ...(cause?.lacksCondition
      ? [`Ours asks '${decision?.condition ?? cause.condition}'.`]
      : differences.map(asSentence)),
  ];
  return { ...(decision && { decision: decision.attack }), ...(answer.length > 0 && { answer }) };
}

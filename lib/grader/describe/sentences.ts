// Puts the facts of a failure into sentences: what has happened, and what harm it does.

import type { Fact } from '../../checks/property.ts';
import { listViolationFacts } from '../../checks/property.ts';
import { toMidSentenceCase } from '../../trace/format-values.ts';
import type { ViolatedRequirement } from '../diagnose/evidence.ts';
import { hasSameFacts } from '../diagnose/evidence.ts';
import type { Failure } from '../judge/verdict.ts';
import type { SourceLocation } from '../sandbox/errors.ts';

/** Only a long log makes a fact longer than this. Its whole text is in the trace. */
const maxCharactersOfFact = 360;

export const truncateFact = (line: string): string =>
  line.length > maxCharactersOfFact
    ? `${line.slice(0, maxCharactersOfFact).replace(/ \S*$/, '')} …`
    : line;

export const clauseToSentence = (clause: string): string =>
  `${clause.charAt(0).toUpperCase()}${clause.slice(1)}.`;

/** One fact, or two that contradict each other, as sentences. */
export function formatFacts([first, second]: readonly Fact[]): string {
  if (!first) return '';
  const when = first.step === 0 ? 'At the start' : `In step ${first.step}`;
  const start = `${when}, ${truncateFact(first.says)}`;
  if (!second) return `${start}.`;
  const but = first.step === second.step ? ', but' : `. But in step ${second.step},`;
  return `${start}${but} ${truncateFact(second.says)}.`;
}

/** A run may end before any harm is done: at a second vote, for example, and not at a second leader. The harm is then only the reason for the requirement. */
export const describeHarm = (failure: Failure, line?: ViolatedRequirement) => {
  const { harm, check } = failure;
  const isRisk = check && (check.stake !== 'guarantee' || hasSameFacts(line, failure));
  return isRisk ? `The risk: ${toMidSentenceCase(harm, [])}` : `The harm: ${harm}`;
};

/** The check that has failed the run. */
export const findFailedRequirement = ({
  check,
  violation,
}: Failure): ViolatedRequirement | undefined =>
  check &&
  violation && {
    name: violation.property,
    paper: violation.paper,
    says: check.property.says,
    facts: listViolationFacts(violation),
  };

export const formatFact = ({ step, says }: Fact): string => truncateFact(`step ${step}: ${says}`);

/** What a test has waited for in vain, or what a node has thrown. */
export function describeSymptom(failure: Failure): string {
  if (failure.kind === 'miss') return truncateFact(clauseToSentence(failure.problem));
  const { step, says } = failure.violation.earlier;
  return `In step ${step}, ${says}.`;
}

/** One line about a failure that costs no points. */
export function describeUnchargedFailure(failure: Failure): string {
  if (failure.kind === 'miss') return `${failure.harm} (${failure.problem})`;
  const { harm, violation, check } = failure;
  if (!check) return harm;
  return check.stake === 'difference'
    ? `${harm} We recommend, but don't require, the following (${violation.paper}): ${check.property.says}`
    : `${harm} It breaks "${violation.property}" (${violation.paper}).`;
}

/** Where a node throws or is stopped, and from where that is called. */
export function describeThrowSite({ kind }: Failure, [place, ...outer]: readonly SourceLocation[]) {
  if (!place) return undefined;
  const caller = outer.find(({ file, line }) => file !== place.file || line !== place.line);
  const file = caller?.file === place.file ? 'line ' : `${caller?.file}:`;
  const from = caller ? `, called from ${file}${caller.line}` : '';
  return `It ${kind === 'limit' ? 'is stopped' : 'throws'} at ${place.file}:${place.line}${from}.`;
}

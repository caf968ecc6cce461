// Puts a failing run into sentences: what has happened, and what harm that does. A "fact" is a
// clause about one step, such as "A votes for B". A "miss" is a failure in which the cluster
// doesn't reach a goal in time, and a check's "stake" says how serious a violation of it is.

import type { Fact } from '../../checks/property.ts';
import { listViolationFacts } from '../../checks/property.ts';
import { toMidSentenceCase } from '../../trace/format-values.ts';
import type { ViolatedRequirement } from '../diagnose/evidence.ts';
import { hasSameFacts } from '../diagnose/evidence.ts';
import type { Failure } from '../judge/verdict.ts';
import type { SourceLocation } from '../../student-code/errors.ts';

/** Only a long log makes a fact longer than this. The run's trace has the complete text. */
const maxCharactersOfFact = 360;

export const truncateFact = (text: string): string => truncateAtWord(text, maxCharactersOfFact);

/** Cuts a longer text at the last space within the limit, if there is one, and appends ` …`. */
export function truncateAtWord(text: string, maxCharacters: number): string {
  if (text.length <= maxCharacters) return text;
  const wholeWords = text.slice(0, maxCharacters).replace(/ \S*$/, '');
  return `${wholeWords} …`;
}

export const clauseToSentence = (clause: string): string =>
  `${clause.charAt(0).toUpperCase()}${clause.slice(1)}.`;

export const formatFact = ({ step, says }: Fact): string => truncateFact(`step ${step}: ${says}`);

/** Formats one fact, or two facts that contradict each other, as sentences. */
export function formatFacts([first, second]: readonly Fact[]): string {
  if (!first) return '';
  const when = first.step === 0 ? 'At the start' : `In step ${first.step}`;
  const opening = `${when}, ${truncateFact(first.says)}`;
  if (!second) return `${opening}.`;

  const connective = first.step === second.step ? ', but' : `. But in step ${second.step},`;
  return `${opening}${connective} ${truncateFact(second.says)}.`;
}

/**
 * A run may end before any harm is done: at a second vote, for example, and not at a second leader.
 * The harm is then only the reason for the violated requirement, so we call it a risk.
 */
export function describeHarm(failure: Failure, violated?: ViolatedRequirement): string {
  const { harm, check } = failure;
  if (!check) return `The harm: ${harm}`;

  // Only a `guarantee`, such as Election Safety, is a safety property itself. Even its harm is just
  // a risk if the verdict reports the same facts under `violated`, a more precise requirement.
  const isRisk = check.stake !== 'guarantee' || hasSameFacts(violated, failure);
  return isRisk ? `The risk: ${toMidSentenceCase(harm, [])}` : `The harm: ${harm}`;
}

/** Returns the check that has failed the run, if any, in the form of a violated requirement. */
export function findFailedRequirement(failure: Failure): ViolatedRequirement | undefined {
  const { check, violation } = failure;
  if (!check || !violation) return undefined;
  return {
    name: violation.property,
    paper: violation.paper,
    says: check.property.says,
    facts: listViolationFacts(violation),
  };
}

/** Says what a test has waited for in vain, or what a node was handling when it threw. */
export function describeSymptom(failure: Failure): string {
  if (failure.kind === 'miss') return truncateFact(clauseToSentence(failure.problem));

  // A violation has an earlier and a later fact. For a throw, the earlier one names the event.
  const { step, says } = failure.violation.earlier;
  return `In step ${step}, ${says}.`;
}

/** Returns one line about a failure that costs no points. */
export function describeUnchargedFailure(failure: Failure): string {
  if (failure.kind === 'miss') return `${failure.harm} (${failure.problem})`;

  const { harm, violation, check } = failure;
  if (!check) return harm;

  // A `difference` only departs from our lesson, and not from the paper. It is never charged, but
  // it may be why another test fails, so the note must not call it optional.
  return check.stake === 'difference'
    ? `${harm} Our solution avoids that (${violation.paper}): ${check.property.says}`
    : `${harm} The node breaks "${violation.property}" (${violation.paper}).`;
}

/** Says where a node throws, as in "The node throws at raft.ts:9." */
export function describeThrowSite(stack: readonly SourceLocation[]): string | undefined {
  const [site, ...outerFrames] = stack;
  if (!site) return undefined;
  const clause = `The node throws at ${site.file}:${site.line}`;

  const caller = outerFrames.find(({ file, line }) => file !== site.file || line !== site.line);
  if (!caller) return `${clause}.`;
  const callerLocation =
    caller.file === site.file ? `line ${caller.line}` : `${caller.file}:${caller.line}`;
  return `${clause}, called from ${callerLocation}.`;
}

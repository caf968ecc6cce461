// Puts the parts of a failure into words: what a node did, the cause, and the harm. say-verdict.ts lays them out.

import type { OwnSource } from '../../exercise/carry.ts';
import { findStudentRule } from '../../exercise/carry.ts';
import type { ViolatedRequirement, Cause } from '../diagnose/evidence.ts';
import { hasSameFacts } from '../diagnose/evidence.ts';
import { messagesIn } from '../../checks/effects.ts';
import { factsOf } from '../../checks/property.ts';
import type { Fact } from '../../checks/property.ts';
import { findDeclarationLine } from '../../exercise/gaps.ts';
import { sameContent } from '../../node/canonical.ts';
import type { Effect } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { changedFields } from '../../rules/step.ts';
import type { Place } from '../sandbox/errors.ts';
import { list, sayEffect, sayFields, sayMessage, sayValues } from '../../trace/words.ts';
import { contrastValues, contrastNestedValues, describeLogDifference } from './value-contrast.ts';
import { abbreviateMessage } from '../diagnose/stall.ts';
import type { Failure } from '../judge/verdict.ts';

/** The file that was handed in. */
export interface Source {
  readonly file: string;
  readonly text: string;
}

export const buildsOnEarlier = (
  source: (Source & Partial<OwnSource>) | undefined,
): source is OwnSource => (source?.earlier?.length ?? 0) > 0;

/** Only a long log makes a fact longer than this. Its whole text is in the trace. */
const maxCharactersOfFact = 360;

export const truncateFact = (line: string): string =>
  line.length > maxCharactersOfFact
    ? `${line.slice(0, maxCharactersOfFact).replace(/ \S*$/, '')} …`
    : line;

export const asSentence = (clause: string): string =>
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

export const eitherStep = "Either the leader's step or the follower's may be at fault:";

/** The run of an `unsafe` check ends at the mistake, before any harm is done, so its story must not claim more. */
export const sayHarm = ({ harm, check }: Failure): string =>
  check?.stake === 'unsafe' ? `${harm} A safeguard against that fails.` : harm;

/** A run ends at the first check that fails. Unless that is a guarantee, no harm need have been done yet. */
export const sayOutcome = (failure: Failure, line?: ViolatedRequirement) => {
  const { harm, check } = failure;
  const isRisk = check && (check.stake !== 'guarantee' || hasSameFacts(line, failure));
  return `The ${isRisk ? 'risk' : 'harm'}: ${harm}`;
};

/** The check that has failed the run. */
export const brokenLineOf = ({ check, violation }: Failure): ViolatedRequirement | undefined =>
  check &&
  violation && {
    name: violation.property,
    paper: violation.paper,
    says: check.property.says,
    facts: factsOf(violation),
  };

export const sayFact = ({ step, says }: Fact): string => truncateFact(`step ${step}: ${says}`);

export function sayFacts(failure: Failure): string[] {
  if (failure.kind === 'miss') return [truncateFact(asSentence(failure.problem))];
  const { violation, check } = failure;
  if (!check) return [`In step ${violation.earlier.step}, ${violation.earlier.says}.`];
  return [
    `It breaks "${violation.property}" (${violation.paper}):`,
    ...factsOf(violation).map((fact) => `  ${sayFact(fact)}`),
  ];
}

/** Something that costs no points. */
export function sayNote(failure: Failure): string {
  if (failure.kind === 'miss') return `${failure.harm} (${failure.problem})`;
  const { harm, violation, check } = failure;
  if (!check) return harm;
  const differs = check.stake === 'difference' ? 'It differs from our lesson in' : 'It breaks';
  return `${harm} ${differs} "${violation.property}" (${violation.paper}).`;
}

export function placeOf({ rule, isInSubmission, condition }: Cause, source: Source | undefined) {
  if (isInSubmission && buildsOnEarlier(source)) return placeAmong(source, rule, condition);
  const line =
    source && isInSubmission ? findDeclarationLine(rule, source.text, condition) : undefined;
  return source && line !== undefined ? { file: source.file, line } : undefined;
}

/** Undefined if the parts in question are from several chapters. */
function placeAmong(source: OwnSource, name: string, condition = ''): Place | undefined {
  const rule = findStudentRule(name, source);
  if (!rule) return undefined;
  const named = rule.conditions.get(condition);
  const [first, ...others] = named ? [named] : [...rule.conditions.values(), ...rule.actions];
  const isInOneFile = first && others.every(({ file }) => file === first.file);
  return isInOneFile ? { file: first.file, line: first.line } : undefined;
}

function sayPlace(cause: Cause, source: Source | undefined): string {
  const place = placeOf(cause, source);
  if (!place) return '';
  return `, ${place.file === source?.file ? 'line ' : `${place.file}:`}${place.line}`;
}

/** Where a node throws or is stopped, and from where that is called. */
export function sayThrown({ kind }: Failure, [place, ...outer]: readonly Place[]): string[] {
  if (!place) return [];
  const caller = outer.find(({ file, line }) => file !== place.file || line !== place.line);
  const file = caller?.file === place.file ? 'line ' : `${caller?.file}:`;
  const from = caller ? `, called from ${file}${caller.line}` : '';
  return [
    `It ${kind === 'limit' ? 'is stopped' : 'throws'} at ${place.file}:${place.line}${from}.`,
  ];
}

export function sayRule(cause: Cause, source: Source | undefined): string {
  const { rule, paper, isInSubmission, says } = cause;
  // The broken line is certain, but which rule stands for the submission's code is not.
  if (!isInSubmission && cause.line && says === undefined)
    return `In our node, ${rule} is the closest rule.`;
  const where = isInSubmission
    ? `is in ${rule}`
    : `${says === undefined ? 'is probably' : 'is'} in what we call ${rule}`;
  const line = sayPlace(cause, source);
  const fault = cause.lacksCondition
    ? `It fires, and must not: ours also asks '${cause.condition}'.`
    : says;
  return `The cause ${where} (${paper})${line}.${fault === undefined ? '' : ` ${fault}`}`;
}

/** The other rule that may be at fault, if there is one. */
export function sayAlternative(cause: Cause, source: Source | undefined): string[] {
  const { alternative } = cause;
  if (!alternative) return [];
  const line = sayPlace(alternative, source);
  const sayCure = ({ rule, isAdded }: Cause) =>
    `${isAdded ? 'without' : 'with our version of'} ${rule}`;
  const cures =
    cause.isAdded || alternative.isAdded
      ? `${sayCure(cause)}, or ${sayCure(alternative)}`
      : 'with our version of either rule';
  return [
    `Or it is in ${alternative.rule}${line}, in step ${alternative.step}: the run passes ${cures}.`,
  ];
}

/** The lines after a message need room, too. */
const maxCharactersOfEvent = 144;

export function sayHandled({ node, event, crashes }: Cause): string {
  if (!event) return `${node} starts`;
  // Even a short list may not fit, but the numbers beside it still tell which message this is.
  const forms = [sayMessage(event), abbreviateMessage(event), abbreviateMessage(event, 0)];
  const said = forms.find(({ length }) => length <= maxCharactersOfEvent) ?? event.type;
  const handles = isMessage(event) ? `receives ${said} from ${event.from}` : `handles ${said}`;
  return `${node} ${handles}${crashes ? ', and crashes midway' : ''}`;
}

/** What the node handles in the step of the cause, what its conditions say, and what it does differently. */
export const sayStep = (cause: Cause, when = `step ${cause.step}:`): string[] => [
  `${when} ${sayHandled(cause)}`,
  ...sayConditions(cause),
  ...sayDifferences(cause),
];

export const sayConditions = (cause: Cause): string[] =>
  (cause.foundBy === 'swapping' ? (cause.conditions ?? []) : []).map((each) => {
    const held = each.held === undefined ? 'throws' : `is ${each.held}`;
    const values = sayValues(each);
    return `your '${each.name}' ${held}${values === '' ? '' : `: ${values}`}`;
  });

/** What the node does differently from ours, the most telling first. */
export function sayDifferences(cause: Cause): string[] {
  if (cause.foundBy === 'line') return [];
  const { node, fields, missing, extra } = cause;
  const sayFirst = (who: string, [first, ...rest]: readonly Effect[]) =>
    first
      ? [
          `${who} ${sayEffect(first, node)}${rest.length > 0 ? `, and has ${rest.length} more ${rest.length === 1 ? 'effect' : 'effects'}` : ''}`,
        ]
      : [];
  const changes = fields.flatMap(({ name, theirs, ours, before }) => {
    const ofLogs = name === 'log' ? describeLogDifference(theirs, ours, before) : undefined;
    const part = contrastValues(name, theirs, ours);
    return (
      ofLogs ?? (part ? `afterward, ${part.name} is ${part.theirs}; with ours, ${part.ours}` : [])
    );
  });
  return [
    ...changes.slice(0, 1),
    ...(sayOtherValues(extra, missing) ??
      sayOtherWrites(extra, missing) ??
      sayHiddenValues(extra, missing, node) ?? [
        ...sayFirst('only yours', extra),
        ...sayFirst('only ours', missing),
      ]),
    ...changes.slice(1, 3),
  ];
}

/** If both nodes send the same type of message, but say something else in it: only that. */
function sayOtherValues(extra: readonly Effect[], missing: readonly Effect[]) {
  const [theirs] = messagesIn(extra);
  const [ours] = messagesIn(missing);
  if (!theirs || theirs.type !== ours?.type || theirs.to !== ours.to) return undefined;
  const names = Object.keys(changedFields(theirs, ours)).filter(
    (name) => name in theirs && name in ours,
  );
  if (names.length === 0) return undefined;
  const [own, other] = [theirs, ours].map((message) =>
    sayFields(Object.fromEntries(Object.entries(message).filter(([name]) => names.includes(name)))),
  );
  if (own === other) return undefined;
  return [`yours sends ${theirs.type} to ${theirs.to} with ${own}; ours, with ${other}`];
}

/** If both nodes write the same fields, but not in the same writes. A crash can come between two. */
function sayOtherWrites(extra: readonly Effect[], missing: readonly Effect[]) {
  const [theirs = [], ours = []] = [extra, missing].map((effects) =>
    effects.flatMap((each) => (each.type === 'persist' ? [Object.keys(each.fields).sort()] : [])),
  );
  const fieldsIn = (writes: string[][]) => [...new Set(writes.flat())].sort();
  if (theirs.length === ours.length || !sameContent(fieldsIn(theirs), fieldsIn(ours)))
    return undefined;
  const say = (writes: string[][]) =>
    `${writes.map(list).join(', and then ')}${writes.length === 1 ? ' in one write' : ''}`;
  return [`yours writes to disk: ${say(theirs)}; ours, ${say(ours)}`];
}

/** If two effects read the same: the part in which they differ. */
function sayHiddenValues([theirs]: readonly Effect[], [ours]: readonly Effect[], node: string) {
  if (!theirs || !ours || sayEffect(theirs, node) !== sayEffect(ours, node)) return undefined;
  const part = contrastNestedValues(theirs.type, theirs, ours);
  return part ? [`in yours, ${part.name} is ${part.theirs}; in ours, ${part.ours}`] : [];
}

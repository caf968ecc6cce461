// Describes the step that the grader blames for a failure: the event that the node handles, the
// conditions of the blamed rule, and how the node acts differently from the reference solution.
// The last two are known only if the cause was found by "swapping" the student's rules for the
// reference rules. A cause found by "line" is just a step that violates a line of the paper.

import { listSentMessages } from '../../checks/effects.ts';
import type { Fact } from '../../checks/property.ts';
import type { Cause, CauseBySwapping } from '../diagnose/evidence.ts';
import { sameContent } from '../../node/canonical.ts';
import type { Effect } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { changedFields } from '../../rules/step.ts';
import {
  list,
  describeEffect,
  formatFields,
  formatMessage,
  describeConditionValues,
} from '../../trace/format-values.ts';
import { contrastValues, contrastNestedValues, describeLogDifference } from './value-contrast.ts';
import { abbreviateMessage } from '../diagnose/stall.ts';

/** A longer event is abbreviated, to leave space for the notes below it. */
const maxCharactersOfEvent = 144;

export function describeBlamedEvent({
  step,
  node,
  event,
  crashes,
  fate: deliveryRemark = '',
}: Pick<Cause, 'step' | 'node' | 'event' | 'crashes' | 'fate'>): Fact {
  if (!event) return { step, says: `${node} starts` };

  // We take the first form that fits: the whole message, then one without long lists, then one
  // without any lists, whose numbers still identify it. If none fits, the type has to do.
  const noListItems = 0;
  const forms = [
    formatMessage(event),
    abbreviateMessage(event),
    abbreviateMessage(event, noListItems),
  ];
  const text = forms.find(({ length }) => length <= maxCharactersOfEvent) ?? event.type;

  const action = isMessage(event) ? `receives ${text} from ${event.from}` : `handles ${text}`;
  const crashRemark = crashes ? ', and crashes midway' : '';
  return { step, says: `${node} ${action}${deliveryRemark}${crashRemark}` };
}

/** Says for each condition of the blamed rule whether it holds, and which values it reads. */
export function describeBlamedConditions(cause: Cause): string[] {
  if (cause.foundBy !== 'swapping') return [];

  return (cause.conditions ?? []).map((condition) => {
    const result = condition.held === undefined ? 'throws' : `is ${condition.held}`;
    const clause = `your '${condition.name}' ${result}`;
    const values = describeConditionValues(condition);
    return values === '' ? clause : `${clause}: ${values}`;
  });
}

/** Lists how the node differs from the reference in the blamed step, the most useful fact first. */
export function describeDifferencesFromReference(cause: Cause): string[] {
  if (cause.foundBy === 'line') return [];

  const fieldDifferences = cause.fields.map(contrastField).filter((text) => text !== undefined);
  return [
    ...fieldDifferences.slice(0, 1),
    ...contrastEffects(cause),
    ...fieldDifferences.slice(1, 3),
  ];
}

function contrastField(field: CauseBySwapping['fields'][number]): string | undefined {
  const { name, theirs: submitted, ours: reference, before } = field;
  const logDifference =
    name === 'log' ? describeLogDifference(submitted, reference, before) : undefined;
  const contrast = contrastValues(name, submitted, reference);

  // A sentence about the log's entries is easier to read than two logs side by side.
  if (logDifference !== undefined) return logDifference;
  if (!contrast) return undefined;
  return `afterward, ${contrast.name} is ${contrast.first}; with ours, it is ${contrast.second}`;
}

/**
 * Contrasts the effects that only the submission has (`extra`) with the effects that only the
 * reference has (`missing`). We use the first specific wording that applies, or else list them.
 */
function contrastEffects({ node, extra, missing }: CauseBySwapping): string[] {
  const specific =
    contrastMessages(extra, missing) ??
    contrastWrites(extra, missing) ??
    contrastLookalikes(extra, missing, node);
  // Undefined means that no wording applies. An empty list means that there is nothing to say.
  if (specific !== undefined) return specific;

  return [
    ...describeFirstEffect('only yours', extra, node),
    ...describeFirstEffect('only ours', missing, node),
  ];
}

function describeFirstEffect(subject: string, effects: readonly Effect[], node: string): string[] {
  const [first, ...rest] = effects;
  if (!first) return [];

  const clause = `${subject} ${describeEffect(first, node)}`;
  if (rest.length === 0) return [clause];
  const noun = rest.length === 1 ? 'effect' : 'effects';
  return [`${clause}, and has ${rest.length} more ${noun}`];
}

/** Shows just the fields that differ, if both nodes send one type of message to the same peer. */
function contrastMessages(extra: readonly Effect[], missing: readonly Effect[]) {
  const [submitted] = listSentMessages(extra);
  const [reference] = listSentMessages(missing);
  if (!submitted || !reference) return undefined;
  if (submitted.type !== reference.type || submitted.to !== reference.to) return undefined;

  const differingFields = Object.keys(changedFields(submitted, reference)).filter(
    (name) => name in submitted && name in reference,
  );
  if (differingFields.length === 0) return undefined;

  const [submittedText, referenceText] = [submitted, reference].map((message) => {
    const fields = Object.entries(message).filter(([name]) => differingFields.includes(name));
    return formatFields(Object.fromEntries(fields));
  });
  if (submittedText === referenceText) return undefined;

  const { type, to } = submitted;
  return [
    `yours sends ${type} to ${to} with ${submittedText}; ours sends it with ${referenceText}`,
  ];
}

/**
 * Applies if both nodes save the same fields, but in a different number of writes. That matters:
 * if the term and the vote are written separately, a crash can come between them.
 */
function contrastWrites(extra: readonly Effect[], missing: readonly Effect[]) {
  const submitted = listFieldsOfEachWrite(extra);
  const reference = listFieldsOfEachWrite(missing);
  if (submitted.length === reference.length) return undefined;

  const listAllFields = (writes: string[][]) => [...new Set(writes.flat())].sort();
  if (!sameContent(listAllFields(submitted), listAllFields(reference))) return undefined;

  return [`yours persists ${formatWrites(submitted)}; ours persists ${formatWrites(reference)}`];
}

const listFieldsOfEachWrite = (effects: readonly Effect[]): string[][] =>
  effects
    .filter((effect) => effect.type === 'persist')
    .map(({ fields }) => Object.keys(fields).sort());

function formatWrites(writes: string[][]): string {
  const text = writes.map(list).join(', and then ');
  return writes.length === 1 ? `${text} in one write` : text;
}

/** Shows the differing field of two effects that print alike, such as two answers' `sequence`. */
function contrastLookalikes(extra: readonly Effect[], missing: readonly Effect[], node: string) {
  const [submitted] = extra;
  const [reference] = missing;
  if (!submitted || !reference) return undefined;
  if (describeEffect(submitted, node) !== describeEffect(reference, node)) return undefined;

  const contrast = contrastNestedValues(submitted.type, submitted, reference);
  if (!contrast) return [];
  return [`in yours, ${contrast.name} is ${contrast.first}; in ours, it is ${contrast.second}`];
}

// Arranges one step of a failing run in rows, for the list of steps in a verdict. A row has a label
// and several parts. An important step is shown in full, with one row for each thing that the node
// `gets`, `sets`, `writes`, or `sends`. Any other step gets one short row: its event and outcome.
//
// A part that is marked as evidence may take up another line of the screen. Other parts may not.

import { listSentMessages } from '../../checks/effects.ts';
import type { StepPart, StepRow } from '../../exercise/problem.ts';
import type { Effect } from '../../node/contract.ts';
import {
  formatListWithCounts,
  describeEffect,
  formatNumberList,
  formatDiskWrite,
} from '../../trace/format-values.ts';
import type { RecordedStep } from '../diagnose/recorded-steps.ts';
import {
  isSameContentSafely,
  formatBoundedLine,
  listChangedFields,
  formatMessageContents,
  formatStepEvent,
  formatDeliveryRemark,
  formatStepFieldChange,
  formatSequenceGap,
  omitPrivateField,
} from './format-step.ts';

// A node chooses how many fields and effects it has, so both need a limit.
const maxCharactersOfRow = 170;
const maxRowsOfEffects = 5;

/** The protocol's fields, in the order in which they are shown. A node's custom fields follow. */
const standardFields = [
  'log',
  'role',
  'currentTerm',
  'commitIndex',
  'votedFor',
  'snapshot',
  'matchIndex',
  'nextIndex',
  'lastApplied',
];

/** Consecutive effects that share a row, such as one type of message to several peers. */
type EffectGroup = [Effect, ...Effect[]];

export const isCustomField = (name: string): boolean => !standardFields.includes(name);

/** `errorLabel` says what the node does in a step that ends in an error. */
export function buildFullStepRows(
  steps: readonly RecordedStep[],
  step: RecordedStep,
  errorLabel = 'throws',
): StepRow[] {
  const { effects = [], lost: crashesMidway, error } = step;
  const eventRow = buildEventRow(steps, step);
  if (error !== undefined) return [eventRow, makeRow(errorLabel)];

  const changes = listFieldsInOrder(step).flatMap((name) =>
    formatStepFieldChange(step, name, { showsOldValue: true }),
  );
  const changeParts = makeParts(changes.length > 0 ? changes : ['nothing']);
  const rows = [eventRow, { label: 'sets', parts: fitToRow(changeParts) }];

  const timerChanges = listTimerChanges(effects);
  if (timerChanges.length > 0) rows.push(makeRow('timers', ...keepLastEffects(timerChanges, '…')));

  const effectRows = groupEffects(effects).map((group) => buildEffectRow(group, step));
  rows.push(...keepLastEffects(effectRows, makeRow('…')));

  if (crashesMidway) rows.push(makeRow('crashes', 'midway'));
  return rows;
}

/**
 * A short row omits old values, timers, and the contents of messages. `isEvidence` is called with
 * the name of each changed field, and with `answer` for an answer to a client.
 */
export function buildShortStepRow(
  steps: readonly RecordedStep[],
  step: RecordedStep,
  isEvidence: (field: string) => boolean,
  errorLabel = 'throws',
): StepRow {
  const { act, node, number, effects = [], lost: crashesMidway, error } = step;
  const label = formatStepEvent(step);
  if (node === undefined || act.type === 'crash') return makeRow(label);

  const fieldParts = listFieldsInOrder(step).flatMap((name) =>
    makeParts(formatStepFieldChange(step, name, { showsOldValue: false }), {
      isEvidence: isEvidence(name),
    }),
  );

  // Writes explain nothing about a node that never reads its disk again.
  const showsWrites = steps.some(
    (other) => other.node === node && other.number > number && other.act.type === 'restart',
  );
  // A message is normally shown in the step that receives it. We show it here if the step changes
  // no field, or if a crash makes it matter which messages got out.
  const showsSends = fieldParts.length === 0 || Boolean(crashesMidway);
  const effectParts = groupEffects(effects).flatMap((group) => {
    const [{ type }] = group;
    if (type === 'apply') return [];
    if (type === 'send') {
      return showsSends ? makeParts([`sends ${formatSend(group)}`], { isEvidence: false }) : [];
    }
    if (type === 'persist' && !showsWrites) return [];

    // What remains is a write or an answer. Its full row has one part, which we put after the verb.
    const { label: verb, parts } = buildEffectRow(group, step);
    const details = parts[0]?.text;
    if (type === 'persist') return makeParts([`${verb} {${details}}`]);
    return makeParts([`${verb} ${details}`], { isEvidence: isEvidence('answer') });
  });

  const outcome = [
    ...fitToRow(fieldParts),
    ...keepLastEffects(effectParts, { text: '…', isEvidence: true }),
  ];
  if (crashesMidway) outcome.push(...makeParts(['crashes midway']));
  if (error !== undefined) outcome.push(...makeParts([errorLabel]));

  // The first part of the outcome is made anew from its text, so that it always counts as evidence.
  const [first, ...rest] = outcome;
  const remarks = [formatDeliveryRemark(steps, step).trim(), formatSequenceGap(steps, step)];
  return { label, parts: [...makeParts([...remarks, first?.text ?? 'sets nothing']), ...rest] };
}

function buildEventRow(steps: readonly RecordedStep[], step: RecordedStep): StepRow {
  const contents = step.envelope ? formatMessageContents([step.envelope.message]) : [];
  const colon = contents.length > 0 ? ':' : '';
  const event = `${formatStepEvent(step)}${formatDeliveryRemark(steps, step)}${colon}`;
  const eventParts = makeParts([event, formatSequenceGap(steps, step)]);
  return { label: 'gets', parts: [...eventParts, ...fitToRow(makeParts(contents))] };
}

function buildEffectRow(group: EffectGroup, { node }: RecordedStep): StepRow {
  const [first] = group;
  if (first.type === 'send') {
    const isSingleMessage = group.length === 1;
    const contents = makeParts(formatMessageContents(listSentMessages(group)), {
      isEvidence: isSingleMessage,
    });
    const colon = contents.length > 0 ? ':' : '';
    const heading = `${formatSend(group)}${colon}`;
    return { label: 'sends', parts: [...makeParts([heading]), ...fitToRow(contents)] };
  }

  if (first.type === 'persist') {
    const prefix = first.lazily ? 'without waiting: ' : '';
    const formatFields = () => formatDiskWrite(omitPrivateField(first.fields)) || 'no public field';
    const text = formatBoundedLine(() => prefix + formatFields(), maxCharactersOfRow);
    return makeRow('writes', text);
  }

  // For any other effect, the first word of its description becomes the label.
  const appliedIndexes = group.flatMap((effect) => (effect.type === 'apply' ? effect.index : []));
  const description = formatBoundedLine(() =>
    appliedIndexes.length > 1
      ? `applies entries ${formatNumberList(appliedIndexes)}`
      : describeEffect(first, node),
  );
  const [verb = '', ...rest] = description.split(' ');
  return makeRow(verb, rest.join(' '));
}

/** Names the type of a group's messages, and their receivers. */
function formatSend(group: EffectGroup): string {
  const messages = listSentMessages(group);
  const receivers = messages.map(({ to }) => to);
  return formatBoundedLine(() => `${messages[0]?.type} to ${formatListWithCounts(receivers)}`);
}

/** Returns phrases such as `resets election`, without immediate repetitions. */
function listTimerChanges(effects: readonly Effect[]): string[] {
  const phrases: string[] = [];
  for (const effect of effects) {
    if (!('timer' in effect)) continue;
    const verb = effect.type === 'stopTimer' ? 'stops' : 'resets';
    const phrase = formatBoundedLine(() => `${verb} ${effect.timer}`);
    if (phrase !== phrases.at(-1)) phrases.push(phrase);
  }
  return phrases;
}

/** Lists the fields that a step changes, or would have changed if the node had not crashed. */
function listFieldsInOrder(step: RecordedStep): string[] {
  const changed = listChangedFields(step.lost ? { ...step, after: step.lost } : step);
  return [
    ...standardFields.filter((name) => changed.includes(name)),
    ...changed.filter(isCustomField),
  ];
}

/**
 * Groups all effects except timers. Only neighbors are merged, because order matters: in the writes
 * `a`, `b`, `a`, the second `a` may undo `b`.
 */
function groupEffects(effects: readonly Effect[]): EffectGroup[] {
  const groups: EffectGroup[] = [];
  for (const effect of effects) {
    if ('timer' in effect) continue;
    const lastGroup = groups.at(-1);
    if (lastGroup && canShareRow(lastGroup[0], effect)) lastGroup.push(effect);
    else groups.push([effect]);
  }
  return groups;
}

function canShareRow(one: Effect, other: Effect): boolean {
  if (one.type === 'send' && other.type === 'send') return one.message.type === other.message.type;
  if (one.type === 'apply') return other.type === 'apply';
  return isSameContentSafely(one, other);
}

/**
 * Drops the longest parts until the rest fit in a row. A flag or a counter is more likely to
 * explain a failure than a table is.
 */
function fitToRow(parts: readonly StepPart[]): StepPart[] {
  const kept = new Set<StepPart>();
  let width = 0;
  for (const part of parts.toSorted((a, b) => a.text.length - b.text.length)) {
    width += part.text.length + ', '.length;
    if (width > maxCharactersOfRow) break;
    kept.add(part);
  }

  const droppedCount = parts.length - kept.size;
  const remainder =
    droppedCount > 0 ? makeParts([`and ${droppedCount} more`], { isEvidence: false }) : [];
  return [...parts.filter((part) => kept.has(part)), ...remainder];
}

/** Shortens a long list at its start, because a crash comes right after the last effects. */
function keepLastEffects<T>(items: readonly T[], ellipsis: T): readonly T[] {
  // Replacing a single item with the ellipsis would save nothing.
  if (items.length <= maxRowsOfEffects + 1) return items;
  return [ellipsis, ...items.slice(-maxRowsOfEffects)];
}

/** Makes a part of each text that is not empty. */
const makeParts = (texts: readonly string[], { isEvidence = true } = {}): StepPart[] =>
  texts.filter(Boolean).map((text) => ({ text, isEvidence }));

const makeRow = (label: string, ...texts: string[]): StepRow => ({
  label,
  parts: makeParts(texts),
});

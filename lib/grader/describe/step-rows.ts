// Arranges one recorded step in rows. In full, each row says one thing that the node gets or does. In short, one row has the event and its outcome.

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

/** A node chooses how many fields and effects it has. */
const maxCharactersOfRow = 170;
const maxRowsOfEffects = 5;

/** The order in which the protocol's fields get room. A node's own fields follow. */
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

export const isCustomField = (name: string): boolean => !standardFields.includes(name);

const partsOf = (texts: readonly string[], isEvidence = true): StepPart[] =>
  texts.filter(Boolean).map((text) => ({ text, isEvidence }));

const rowOf = (label: string, ...texts: string[]): StepRow => ({ label, parts: partsOf(texts) });

export function buildFullStepRows(steps: readonly RecordedStep[], step: RecordedStep): StepRow[] {
  const { envelope, effects = [], lost, error } = step;
  const content = envelope ? formatMessageContents([envelope.message]) : [];
  const event = `${formatStepEvent(step)}${formatDeliveryRemark(steps, step)}${content.length > 0 ? ':' : ''}`;
  const gets = {
    label: 'gets',
    parts: [...partsOf([event, formatSequenceGap(steps, step)]), ...bounded(partsOf(content))],
  };
  if (error !== undefined) return [gets, rowOf('throws')];
  const fields = listFields(step).flatMap((name) => formatStepFieldChange(step, name, true));
  const timers = effects.flatMap((each) =>
    'timer' in each
      ? formatBoundedLine(() => `${each.type === 'stopTimer' ? 'stops' : 'resets'} ${each.timer}`)
      : [],
  );
  return [
    gets,
    { label: 'sets', parts: bounded(partsOf(fields.length > 0 ? fields : ['nothing'])) },
    ...(timers.length > 0
      ? [
          rowOf(
            'timers',
            ...lastOf(
              timers.filter((each, at) => each !== timers[at - 1]),
              '…',
            ),
          ),
        ]
      : []),
    ...lastOf(
      groupEffects(effects).map((group) => rowOfEffects(group, step)),
      rowOf('…'),
    ),
    ...(lost ? [rowOf('crashes', 'midway')] : []),
  ];
}

/** It goes without old values, timers, and the contents of messages. `matters` says whether a field, or an `answer`, is evidence. */
export function buildShortStepRow(
  steps: readonly RecordedStep[],
  step: RecordedStep,
  matters: (field: string) => boolean,
): StepRow {
  const { act, node, number, effects = [], lost, error } = step;
  const label = formatStepEvent(step);
  if (node === undefined || act.type === 'crash') return rowOf(label);
  const fields = listFields(step).flatMap((name) =>
    partsOf(formatStepFieldChange(step, name, false), matters(name)),
  );
  // Writes explain nothing about a node that never reads its disk again.
  const readsDisk = steps.some(
    (each) => each.node === node && each.number > number && each.act.type === 'restart',
  );
  const done = groupEffects(effects).flatMap((group) => {
    const [{ type }] = group;
    if (type === 'apply' || (type === 'persist' && !readsDisk)) return [];
    // A message shows where it arrives.
    if (type === 'send') {
      return fields.length > 0 && !lost ? [] : partsOf([`sends ${sayReceivers(group)}`], false);
    }
    const { label: verb, parts } = rowOfEffects(group, step);
    return partsOf(
      [`${verb} ${type === 'persist' ? `{${parts[0]?.text}}` : parts[0]?.text}`],
      type === 'persist' || matters('answer'),
    );
  });
  const [first, ...rest] = [
    ...bounded(fields),
    ...lastOf(done, { text: '…', isEvidence: true }),
    ...partsOf([lost ? 'crashes midway' : '', error === undefined ? '' : 'throws']),
  ];
  const circumstances = partsOf([
    formatDeliveryRemark(steps, step).trim(),
    formatSequenceGap(steps, step),
  ]);
  return { label, parts: [...circumstances, ...partsOf([first?.text ?? 'sets nothing']), ...rest] };
}

function listFields(step: RecordedStep): string[] {
  const changed = listChangedFields(step.lost ? { ...step, after: step.lost } : step);
  return [
    ...standardFields.filter((name) => changed.includes(name)),
    ...changed.filter(isCustomField),
  ];
}

/** If there are too many, the longest go. A flag or a counter is more likely to decide than a table. */
function bounded(parts: readonly StepPart[]): StepPart[] {
  let room = maxCharactersOfRow;
  const kept = new Set(
    parts
      .toSorted((a, b) => a.text.length - b.text.length)
      .filter(({ text }) => (room -= text.length + 2) >= 0),
  );
  const more = parts.length > kept.size ? `and ${parts.length - kept.size} more` : '';
  return [...parts.filter((part) => kept.has(part)), ...partsOf([more], false)];
}

/** The last effects stay, because a crash comes right after them. */
const lastOf = <T>(all: readonly T[], fold: T): readonly T[] =>
  all.length > maxRowsOfEffects + 1 ? [fold, ...all.slice(-maxRowsOfEffects)] : all;

type Group = [Effect, ...Effect[]];

/** Only neighbors are merged: a write that comes again after another one undoes that one. */
function groupEffects(effects: readonly Effect[]): Group[] {
  const groups: Group[] = [];
  for (const effect of effects.filter((each) => !('timer' in each))) {
    const last = groups.at(-1);
    if (last && isAlike(last[0], effect)) last.push(effect);
    else groups.push([effect]);
  }
  return groups;
}

function isAlike(one: Effect, other: Effect): boolean {
  if (one.type === 'send' && other.type === 'send') return one.message.type === other.message.type;
  return one.type === 'apply' ? other.type === 'apply' : isSameContentSafely(one, other);
}

function rowOfEffects(group: Group, { node }: RecordedStep): StepRow {
  const [first] = group;
  if (first.type === 'send') {
    const content = partsOf(formatMessageContents(listSentMessages(group)), group.length === 1);
    const head = `${sayReceivers(group)}${content.length > 0 ? ':' : ''}`;
    return { label: 'sends', parts: [...partsOf([head]), ...bounded(content)] };
  }
  if (first.type === 'persist') {
    const how = first.lazily ? 'without waiting: ' : '';
    return rowOf(
      'writes',
      formatBoundedLine(
        () => how + (formatDiskWrite(omitPrivateField(first.fields)) || 'no public field'),
        maxCharactersOfRow,
      ),
    );
  }
  const indexes = group.flatMap((each) => (each.type === 'apply' ? each.index : []));
  const [verb = '', ...rest] = formatBoundedLine(() =>
    indexes.length > 1
      ? `applies entries ${formatNumberList(indexes)}`
      : describeEffect(first, node),
  ).split(' ');
  return rowOf(verb, rest.join(' '));
}

function sayReceivers(group: Group): string {
  const messages = listSentMessages(group);
  return formatBoundedLine(
    () => `${messages[0]?.type} to ${formatListWithCounts(messages.map(({ to }) => to))}`,
  );
}

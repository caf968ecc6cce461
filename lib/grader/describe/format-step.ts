// Formats the parts of one step of a failing run: its event, what the network did to its message,
// and the fields of a message or a node. step-rows.ts arranges these parts in rows.
//
// The values come from a student's node, so they may be huge, malformed, or full of control
// characters. That is why the functions here limit their output, and catch exceptions.

import { sameContent } from '../../node/canonical.ts';
import type { Message } from '../../node/contract.ts';
import type { PlainLog } from '../../node/log.ts';
import { Log } from '../../node/log.ts';
import type { FieldChange } from '../../trace/describe.ts';
import { listFieldChanges, formatFieldChange } from '../../trace/describe.ts';
import {
  messageContentOf,
  toMidSentenceCase,
  describeAct,
  formatValue,
} from '../../trace/format-values.ts';
import type { RecordedStep } from '../diagnose/recorded-steps.ts';
import { truncateAtWord } from './sentences.ts';
import { contrastNestedValues } from './value-contrast.ts';

/** A node chooses its own names and values, so every part of a row needs a limit. */
const maxCharactersOfPart = 70;

/** Control characters, lone surrogates, line and paragraph separators, and text direction marks. */
const unsafeCharacters = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

export const optionalFieldOf = (state: object | undefined, name: string): unknown =>
  state && Reflect.get(state, name);

/** Removes `$private`, in which a node may keep any data that the grader should not look at. */
export const omitPrivateField = <T extends object>(fields: T): T =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => name !== '$private')) as T;

/**
 * Reading a node's value can throw: the value may look like a log or a snapshot without being one,
 * or be nested too deeply to compare.
 */
function tryOr<T>(fallback: T, read: () => T): T {
  try {
    return read();
  } catch {
    return fallback;
  }
}

/**
 * Returns the result of `format` as one short line of plain text, or `…` if it throws. A node's
 * string must not be able to pass for another step, or to control the terminal.
 */
export function formatBoundedLine(
  format: () => string,
  maxCharacters = maxCharactersOfPart,
): string {
  return truncateAtWord(tryOr('…', format), maxCharacters).replace(unsafeCharacters, '\ufffd');
}

export const isSameContentSafely = (one: unknown, other: unknown): boolean =>
  tryOr(false, () => sameContent(one, other));

export function listChangedFields({ before, after }: RecordedStep): string[] {
  if (!after) return [];
  const names = Object.keys(omitPrivateField({ ...before, ...after }));
  return names.filter((name) =>
    tryOr(false, () => !sameContent(optionalFieldOf(before, name), optionalFieldOf(after, name))),
  );
}

/** If the network has duplicated a step's message, finds the earlier step that also received it. */
export const findOriginalDelivery = (steps: readonly RecordedStep[], step: RecordedStep) =>
  steps.find(
    ({ node, number, envelope }) =>
      node && envelope && number < step.number && envelope.message === step.envelope?.message,
  );

/**
 * Returns a remark such as ` (a copy of step 4)` if the network has duplicated, reordered, or
 * noticeably delayed a step's message. Otherwise, returns an empty string.
 */
export function formatDeliveryRemark(steps: readonly RecordedStep[], step: RecordedStep): string {
  const { sentInStep, number, node, envelope, before } = step;
  if (sentInStep === undefined || !envelope) return '';
  const { message } = envelope;

  const original = findOriginalDelivery(steps, step);
  if (original) return ` (a copy of step ${original.number})`;

  // A message is overtaken if its sender sent another one later, which reached this node first.
  const isOvertaken = steps.some(
    (other) =>
      other.number < number &&
      other.node === node &&
      other.envelope?.message.from === message.from &&
      (other.sentInStep ?? 0) > sentInStep,
  );
  if (isOvertaken) return ` (sent in step ${sentInStep}, and overtaken)`;

  // A delay is worth a remark if the receiver's term passed the message's while it was in flight.
  // Both `termAtSend` and `termAtDelivery` are terms of the receiver, which starts in term 0.
  const stepBeforeSend = steps.findLast(
    (other) => other.node === node && other.number < sentInStep,
  );
  const termAtSend = stepBeforeSend?.after?.currentTerm ?? 0;
  const termAtDelivery = before?.currentTerm ?? 0;
  const messageTerm = Number(optionalFieldOf(message, 'term'));
  const hasGoneStale = termAtSend <= messageTerm && messageTerm < termAtDelivery;
  return hasGoneStale ? ` (delayed since step ${sentInStep})` : '';
}

/** Says what happens to the node or the network, such as `RequestVote from A` or `crash`. */
export const formatStepEvent = ({ act }: RecordedStep): string =>
  formatBoundedLine(() => formatAct(act));

function formatAct(act: RecordedStep['act']): string {
  switch (act.type) {
    case 'deliver':
      return `${act.message.type} from ${act.message.from}`;
    case 'timeout':
      return `${act.timer} timeout`;
    case 'request':
      return formatRequest(act);
    case 'change':
      return `request for voters ${act.voters.join(' ')}`;
    case 'transfer':
      return `request to hand over to ${act.target}`;
    case 'crash':
      return 'crash';
    case 'restart':
      // `disk` is set only if the node doesn't restart from what it has saved.
      if (act.disk === 'forced') return 'restart as the only voter';
      return act.disk ? 'restart with an empty disk' : 'restart';
    case 'drop':
    case 'duplicate':
    case 'observed':
      return describeAct({ act });
    case 'cut':
    case 'heal':
    case 'partition':
      return toMidSentenceCase(describeAct({ act }), []);
  }
}

/** For example, `request x=1 (Ann #2)`. A command that ends in `?` is a read. */
function formatRequest(request: Extract<RecordedStep['act'], { type: 'request' }>): string {
  const { command, client, sequence, read } = request;
  const sender = client === undefined ? '' : ` (${client} #${sequence ?? '?'})`;
  const readMethod = read && command.endsWith('?') ? ` by ${read}` : '';
  return `request ${command}${sender}${readMethod}`;
}

/**
 * Shortening a failing run removes requests, which leaves gaps in a client's sequence numbers. We
 * remark on such a gap, or it would look as if the test had broken the protocol.
 */
export function formatSequenceGap(steps: readonly RecordedStep[], { act }: RecordedStep): string {
  if (act.type !== 'request' || act.sequence === undefined || act.sequence <= 1) return '';

  const previous = act.sequence - 1;
  const isPreviousSent = steps.some(
    ({ act: other }) =>
      other.type === 'request' && other.client === act.client && other.sequence === previous,
  );
  return isPreviousSent ? '' : `(no request ${previous}: sequence numbers can skip)`;
}

/**
 * Formats each field of some messages of one type: `term 2` if they agree on the value, and
 * `prevLogIndex (3 to B, 1 to C)` if they don't.
 */
export function formatMessageContents(messages: readonly Message[]): string[] {
  const names = new Set(
    messages.flatMap((message) => Object.keys(messageContentOf(omitPrivateField(message)))),
  );
  return [...names].map((name) => formatBoundedLine(() => formatMessageField(name, messages)));
}

function formatMessageField(name: string, messages: readonly Message[]): string {
  const values = messages.map((message) => optionalFieldOf(message, name));
  if (values.every((value) => isSameContentSafely(value, values[0]))) {
    const widthAfterName = maxCharactersOfPart - name.length - 1;
    return `${name} ${abbreviate(values[0], widthAfterName)}`;
  }

  // The name and each of the values get an equal share of the width.
  const widthPerValue = maxCharactersOfPart / (values.length + 1);
  const valuesWithReceivers = messages.map(
    ({ to }, position) => `${abbreviate(values[position], widthPerValue)} to ${to}`,
  );
  return `${name} (${valuesWithReceivers.join(', ')})`;
}

function abbreviate(value: unknown, maxCharacters: number): string {
  const text = formatValue(value, true);
  if (text.length <= maxCharacters || typeof value === 'number') return text;
  return Array.isArray(value) ? `[${value.length} of them]` : '…';
}

/** Says how a step changes a field of the node. Of a long value, it shows only what differs. */
export function formatStepFieldChange(
  step: RecordedStep,
  name: string,
  { showsOldValue }: { readonly showsOldValue: boolean },
): string[] {
  const texts = tryOr([`${name} …`], () => describeFieldChange(step, name, showsOldValue));
  return texts.map((text) => formatBoundedLine(() => text));
}

function describeFieldChange(step: RecordedStep, name: string, showsOldValue: boolean): string[] {
  // If the node crashes during the step, `lost` is the state that it would have reached.
  const oldValue = optionalFieldOf(step.before, name);
  const newValue = optionalFieldOf(step.lost ?? step.after, name);
  const fullText = `${name} ${formatValue(newValue, true)}`;
  const isLong = fullText.length > maxCharactersOfPart;

  // A log or a record has one change for each part that differs. Any other value has just one.
  const changes = listFieldChanges(step.before, { [name]: newValue });
  if (changes.length === 0) return [fullText];

  // A short record with many changes is easier to read whole. A log has its own wording, below.
  const maxSeparateChanges = showsOldValue ? 2 : 1;
  const hasManyChanges = changes.length > maxSeparateChanges;
  if (hasManyChanges && !isLong && name !== 'log') return [fullText];

  // If a long object is listed as a single change, we look inside it for the first difference.
  const isListedWhole = changes[0]?.field === name;
  if (isLong && isListedWhole && typeof oldValue === 'object') {
    const contrast = contrastNestedValues(name, oldValue, newValue);
    const isInNestedPart = contrast !== undefined && contrast.name !== name;
    if (isInNestedPart) {
      return [`${contrast.name} ${contrast.second} (its first change)`];
    }
  }

  if (name === 'log') return describeLogChanges(changes, oldValue, newValue, showsOldValue);
  return changes.map((change) => formatChange(change, showsOldValue));
}

/**
 * `changes` has up to three items, in this order: the entries that a snapshot replaces, the deleted
 * entries, and the new entries. The first two have no `after`, because those entries are gone.
 */
function describeLogChanges(
  changes: readonly FieldChange[],
  oldLog: unknown,
  newLog: unknown,
  showsOldValue: boolean,
): string[] {
  const snapshotIndexOf = (log: unknown) => Log.of((log ?? []) as PlainLog).lastIncludedIndex ?? 0;
  const oldSnapshotIndex = snapshotIndexOf(oldLog);
  const newSnapshotIndex = snapshotIndexOf(newLog);

  // Without a new snapshot, two changes mean that the end of the log was replaced.
  const [deleted, added] = changes;
  if (showsOldValue && newSnapshotIndex === oldSnapshotIndex && deleted && added) {
    return [`${deleted.field} was [${deleted.before}]`, `${added.field} is now [${added.after}]`];
  }

  return changes.map((change, position) => {
    const isCompaction =
      position === 0 && newSnapshotIndex > oldSnapshotIndex && change.after === undefined;
    if (isCompaction) return `log discarded up to ${newSnapshotIndex}`;
    return formatChange(change, showsOldValue);
  });
}

function formatChange(change: FieldChange, showsOldValue: boolean): string {
  const withOldValue = formatFieldChange(change);
  if (showsOldValue && withOldValue.length <= maxCharactersOfPart) return withOldValue;
  return `${change.field} ${change.after ?? 'is deleted'}`;
}

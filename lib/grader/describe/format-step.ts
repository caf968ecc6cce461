// Puts the parts of a recorded step into words: its event, what the network did to its message, and the fields of a message or a node.

import { sameContent } from '../../node/canonical.ts';
import type { Message } from '../../node/contract.ts';
import type { PlainLog } from '../../node/log.ts';
import { Log } from '../../node/log.ts';
import { listFieldChanges, formatFieldChange } from '../../trace/describe.ts';
import {
  messageContentOf,
  toMidSentenceCase,
  describeAct,
  formatValue,
} from '../../trace/format-values.ts';
import type { RecordedStep } from '../diagnose/recorded-steps.ts';
import { contrastNestedValues } from './value-contrast.ts';

/** A node chooses its own names and values, so every part of a row has a limit. */
const maxCharactersOfPart = 70;

export const optionalFieldOf = (state: object | undefined, name: string): unknown =>
  state && Reflect.get(state, name);

export const omitPrivateField = <T extends object>(fields: T): T =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => name !== '$private')) as T;

/** A node's own value may look like a log or a snapshot without being one, or be nested too deeply to compare. */
function orElse<T>(fallback: T, read: () => T): T {
  try {
    return read();
  } catch {
    return fallback;
  }
}

/** One line of plain text, so that a node's string can't pass for another step, or control a terminal. */
export function formatBoundedLine(say: () => string, limit = maxCharactersOfPart): string {
  const text = orElse('…', say);
  const kept = text.length > limit ? `${text.slice(0, limit).replace(/ \S*$/, '')} …` : text;
  return kept.replace(/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu, '\ufffd');
}

export const isSameContentSafely = (one: unknown, other: unknown): boolean =>
  orElse(false, () => sameContent(one, other));

export const listChangedFields = ({ before, after }: RecordedStep): string[] =>
  Object.keys(after ? omitPrivateField({ ...before, ...after }) : {}).filter((name) =>
    orElse(false, () => !sameContent(optionalFieldOf(before, name), optionalFieldOf(after, name))),
  );

/** If the network has duplicated a step's message: the earlier step that received it, too. */
export const findOriginalDelivery = (steps: readonly RecordedStep[], step: RecordedStep) =>
  steps.find(
    ({ node, number, envelope }) =>
      node && envelope && number < step.number && envelope.message === step.envelope?.message,
  );

/** What the network has done to a step's message, as a remark in parentheses. Empty if that arrives once, and in order. */
export function formatDeliveryRemark(steps: readonly RecordedStep[], step: RecordedStep): string {
  const { sentInStep: sentIn, number, node, envelope, before } = step;
  if (sentIn === undefined || !envelope) return '';
  const original = findOriginalDelivery(steps, step);
  if (original) return ` (a copy of step ${original.number})`;
  const { message } = envelope;
  const isOvertaken = steps.some(
    (each) =>
      each.number < number &&
      each.node === node &&
      each.envelope?.message.from === message.from &&
      (each.sentInStep ?? 0) > sentIn,
  );
  if (isOvertaken) return ` (sent in step ${sentIn}, and overtaken)`;
  const then = steps.findLast((each) => each.node === node && each.number < sentIn)?.after;
  const term = Number(optionalFieldOf(message, 'term'));
  const hasGoneStale = (then?.currentTerm ?? 0) <= term && term < (before?.currentTerm ?? 0);
  return hasGoneStale ? ` (delayed since step ${sentIn})` : '';
}

/** What happens to the step's node, or to the network: `RequestVote from A`, `election timeout`. */
export const formatStepEvent = ({ act }: RecordedStep): string =>
  formatBoundedLine(() => {
    switch (act.type) {
      case 'deliver':
        return `${act.message.type} from ${act.message.from}`;
      case 'timeout':
        return `${act.timer} timeout`;
      case 'request': {
        const { command, client, sequence, read } = act;
        const asker = client === undefined ? '' : ` (${client} #${sequence ?? '?'})`;
        return `request ${command}${asker}${read && command.endsWith('?') ? ` by ${read}` : ''}`;
      }
      case 'change':
        return `request for voters ${act.voters.join(' ')}`;
      case 'transfer':
        return `request to hand over to ${act.target}`;
      case 'crash':
        return 'crash';
      case 'restart':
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
  });

/** Shrinking removes requests, so a client's numbers may look as if the test had broken the protocol. */
export function formatSequenceGap(steps: readonly RecordedStep[], { act }: RecordedStep): string {
  if (act.type !== 'request' || act.sequence === undefined || act.sequence <= 1) return '';
  const previous = act.sequence - 1;
  const isSent = steps.some(
    ({ act: other }) =>
      other.type === 'request' && other.client === act.client && other.sequence === previous,
  );
  return isSent ? '' : `(no request ${previous}: sequences may have gaps)`;
}

/** The fields of messages of one type. Where they differ, each value names its receiver. */
export function formatMessageContents(messages: readonly Message[]): string[] {
  const names = new Set(
    messages.flatMap((each) => Object.keys(messageContentOf(omitPrivateField(each)))),
  );
  return [...names].map((name) =>
    formatBoundedLine(() => {
      const values = messages.map((each) => optionalFieldOf(each, name));
      if (values.every((value) => isSameContentSafely(value, values[0]))) {
        return `${name} ${abbreviate(values[0], maxCharactersOfPart - name.length - 1)}`;
      }
      const room = maxCharactersOfPart / (values.length + 1);
      const each = messages.map(({ to }, at) => `${abbreviate(values[at], room)} to ${to}`);
      return `${name} (${each.join(', ')})`;
    }),
  );
}

function abbreviate(value: unknown, maxCharacters: number): string {
  const said = formatValue(value, true);
  if (said.length <= maxCharacters || typeof value === 'number') return said;
  return Array.isArray(value) ? `[${value.length} of them]` : '…';
}

/** How a step changes a field. Of a long value, it tells only what differs. */
export function formatStepFieldChange(
  step: RecordedStep,
  name: string,
  withOld: boolean,
): string[] {
  const [old, value] = [step.before, step.lost ?? step.after].map((state) =>
    optionalFieldOf(state, name),
  );
  const said = orElse([`${name} …`], () => {
    const whole = `${name} ${formatValue(value, true)}`;
    const isLong = whole.length > maxCharactersOfPart;
    const changes = listFieldChanges(step.before, { [name]: value });
    if (changes.length === 0 || (changes.length > (withOld ? 2 : 1) && !isLong && name !== 'log')) {
      return [whole];
    }
    const part =
      isLong &&
      changes[0]?.field === name &&
      typeof old === 'object' &&
      contrastNestedValues(name, old, value);
    if (part && part.name !== name) return [`${part.name} ${part.ours} (its first change)`];
    const [oldStart = 0, start = 0] = [old, value].map((log) =>
      name === 'log' ? Log.of((log ?? []) as PlainLog).lastIncludedIndex : 0,
    );
    const [deleted, added] = changes;
    if (withOld && name === 'log' && start === oldStart && deleted && added) {
      return [`${deleted.field} was [${deleted.before}]`, `${added.field} is now [${added.after}]`];
    }
    return changes.map((change, at) => {
      if (at === 0 && start > oldStart && change.after === undefined) {
        return `log discarded up to ${start}`;
      }
      const both = formatFieldChange(change);
      const keepsOld = withOld && both.length <= maxCharactersOfPart;
      if (keepsOld) return both;
      return `${change.field} ${change.after ?? 'is deleted'}`;
    });
  });
  return said.map((text) => formatBoundedLine(() => text));
}

// Puts one recorded step into a line: its event, what the network did to its message, the node's fields, and its effects in order.

import type { NodeAct } from '../../cluster/step.ts';
import { sameContent } from '../../node/canonical.ts';
import type { Effect } from '../../node/contract.ts';
import { changesBetween, sayChange } from '../../trace/describe.ts';
import { list, sayAct, sayEffect, sayNumbers, sayValue } from '../../trace/words.ts';
import type { RecordedStep } from '../diagnose/recorded-steps.ts';
import { abbreviateMessage } from '../diagnose/stall.ts';

/** A node chooses its own names and values, so every part of a line has a limit. */
const maxCharacters = {
  message: 150,
  field: 70,
  fields: { inFull: 150, inShort: 110 },
  effects: { inFull: 260, inShort: 110 },
};

const fieldOf = (state: object | undefined, name: string): unknown =>
  state && Reflect.get(state, name);

const withoutPrivate = <T extends object>(fields: T): T =>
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
function limited(limit: number, say: () => string): string {
  const text = orElse('…', say);
  const kept = text.length > limit ? `${text.slice(0, limit).replace(/ \S*$/, '')} …` : text;
  return kept.replace(/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu, '\ufffd');
}

export const listChangedFields = ({ before, after }: RecordedStep): string[] =>
  Object.keys(after ? withoutPrivate({ ...before, ...after }) : {}).filter((name) =>
    orElse(false, () => !sameContent(fieldOf(before, name), fieldOf(after, name))),
  );

/** If the network has duplicated a step's message: the earlier step that received it, too. */
export const findOriginal = (steps: readonly RecordedStep[], step: RecordedStep) =>
  steps.find(
    ({ node, number, envelope }) =>
      node && envelope && number < step.number && envelope.message === step.envelope?.message,
  );

/** What the network has done to a step's message, as the end of a sentence. Empty if that arrives once, and in order. */
export function sayFate(steps: readonly RecordedStep[], step: RecordedStep): string {
  const { sentIn, number, node, envelope, before } = step;
  if (sentIn === undefined || !envelope) return '';
  const original = findOriginal(steps, step);
  if (original) return ` again (a copy of step ${original.number})`;
  const { message } = envelope;
  const isOvertaken = steps.some(
    (each) =>
      each.number < number &&
      each.node === node &&
      each.envelope?.message.from === message.from &&
      (each.sentIn ?? 0) > sentIn,
  );
  if (isOvertaken) return `, sent in step ${sentIn} and overtaken since`;
  const then = steps.findLast((each) => each.node === node && each.number < sentIn)?.after;
  const term = Number(fieldOf(message, 'term'));
  const hasGoneStale = (then?.currentTerm ?? 0) <= term && term < (before?.currentTerm ?? 0);
  return hasGoneStale ? `, delayed since step ${sentIn}` : '';
}

/** A crash is told after the effects that come before it. */
function withoutCrash(act: NodeAct): NodeAct {
  const { crashAfter: _, ...rest } = act;
  return rest;
}

/** In short, a step goes without the contents of its messages, the old values of its fields, its timers, and what it applies. */
export function sayStep(steps: readonly RecordedStep[], step: RecordedStep, inFull: boolean) {
  const { act, node, envelope, lost, error } = step;
  const message = node === undefined ? undefined : envelope?.message;
  const event = limited(maxCharacters.message, () =>
    message && inFull
      ? `${node} receives ${abbreviateMessage(withoutPrivate(message))} from ${message.from}`
      : sayAct({ act: 'crashAfter' in act ? withoutCrash(act) : act }),
  );
  if (node === undefined || act.type === 'crash') return event;
  // Writes explain nothing about a node that never reads its disk again.
  const showsWrites =
    inFull || steps.some((each) => each.node === node && each.act.type === 'restart');
  const outcome = [
    ...sayFields(lost ? { ...step, after: lost } : step, inFull),
    ...sayEffects(step, inFull, showsWrites),
    ...(lost ? ['crashes midway'] : []),
  ];
  if (act.type === 'restart' && outcome.length === 0 && error === undefined) return event;
  const result = error === undefined ? outcome.join('; ') || 'nothing changes' : 'it throws';
  return `${event}${sayFate(steps, step)}${sayGap(steps, step)}: ${result}`;
}

/** Shrinking removes requests, so a client's numbers may look as if the test had broken the protocol. */
function sayGap(steps: readonly RecordedStep[], { act }: RecordedStep): string {
  if (act.type !== 'request' || act.sequence === undefined || act.sequence <= 1) return '';
  const previous = act.sequence - 1;
  const isSent = steps.some(
    ({ act: other }) =>
      other.type === 'request' && other.client === act.client && other.sequence === previous,
  );
  return isSent ? '' : `, with no request ${previous} in this run, as sequences may have gaps`;
}

/** If there are too many, the longest go. A flag or a counter is more likely to decide than a table. */
function sayFields(step: RecordedStep, inFull: boolean): string[] {
  const all = listChangedFields(step).map((name) =>
    limited(maxCharacters.field, () => {
      const value = fieldOf(step.after, name);
      const changes = changesBetween(step.before, { [name]: value });
      if (changes.length === 0 || changes.length > 2) return `${name} ${sayValue(value, true)}`;
      const said = changes.map((change) => {
        const whole = sayChange(change);
        const keepsOld = inFull && whole.length <= maxCharacters.field / changes.length;
        return keepsOld || change.after === undefined ? whole : `${change.field} ${change.after}`;
      });
      return said.join(', ');
    }),
  );
  let room = maxCharacters.fields[inFull ? 'inFull' : 'inShort'];
  const kept = new Set(
    all.toSorted((a, b) => a.length - b.length).filter(({ length }) => (room -= length + 2) >= 0),
  );
  const more = all.length > kept.size ? [`and ${all.length - kept.size} more`] : [];
  return all.length > 0 ? [[...all.filter((each) => kept.has(each)), ...more].join(', ')] : [];
}

/** Only neighbors are merged: a write that comes again after another one undoes that one. */
function sayEffects({ effects = [], node }: RecordedStep, inFull: boolean, showsWrites: boolean) {
  const groups: [Effect, ...Effect[]][] = [];
  for (const effect of effects) {
    const isDetail = ['restartTimer', 'stopTimer', 'apply'].includes(effect.type);
    if (isDetail ? !inFull : effect.type === 'persist' && !showsWrites) continue;
    const last = groups.at(-1);
    if (last && isAlike(last[0], effect)) last.push(effect);
    else groups.push([effect]);
  }
  const all = groups.map((group) =>
    limited(maxCharacters.message, () => sayGroup(group, node, inFull)),
  );
  // The last effects stay, because a crash comes right after them.
  let room = maxCharacters.effects[inFull ? 'inFull' : 'inShort'];
  const cut = all.slice(0, -1).findLastIndex(({ length }) => (room -= length + 2) < 0);
  return cut < 0 ? all : ['…', ...all.slice(cut + 1)];
}

function isAlike(one: Effect, other: Effect): boolean {
  if (one.type === 'send' && other.type === 'send') return one.message.type === other.message.type;
  if (one.type === 'apply') return other.type === 'apply';
  return orElse(false, () => sameContent(one, other));
}

function sayGroup(group: [Effect, ...Effect[]], node: string | undefined, inFull: boolean) {
  const [first] = group;
  if (first.type === 'send') {
    const { message } = first;
    const receivers = group.flatMap((each) => (each.type === 'send' ? each.message.to : []));
    const isWhole = inFull && group.length === 1;
    const said = isWhole ? abbreviateMessage(withoutPrivate(message)) : message.type;
    return `sends ${said} to ${list(receivers)}`;
  }
  if (first.type === 'persist')
    return sayEffect({ ...first, fields: withoutPrivate(first.fields) });
  const indexes = group.flatMap((each) => (each.type === 'apply' ? each.index : []));
  return indexes.length > 1 ? `applies entries ${sayNumbers(indexes)}` : sayEffect(first, node);
}

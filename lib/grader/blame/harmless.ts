// Differences between two correct nodes, which never do harm.

import { sameContent } from '../../node/canonical.ts';
import type {
  ClientAnswer,
  Effect,
  Message,
  NodeState,
  Saved,
  Write,
} from '../../node/contract.ts';
import { afterWrite, afterWrites, diskOf } from '../../node/disk.ts';
import { keyOf } from '../../node/key-value.ts';
import { logOf } from '../../node/log.ts';
import type { HandledStep } from './evidence.ts';
import type { Fields } from './fields.ts';

/** What our nodes do only from some chapter on. */
interface ChapterFeatures {
  /** They reply to all entries and heartbeats. */
  readonly acknowledges: boolean;
  /** Leaders need their election timers, too. */
  readonly leadersUseElectionTimer: boolean;
}

/** Whether it can matter that only one of two nodes has an effect. */
export function matters(
  effect: Effect,
  theirs: HandledStep,
  { acknowledges, leadersUseElectionTimer }: ChapterFeatures,
): boolean {
  switch (effect.type) {
    case 'apply':
      // Only commands of clients change the state machine.
      return keyOf(effect.command) !== undefined;
    case 'restartTimer':
    case 'stopTimer':
      if (effect.timer === 'heartbeat') return theirs.state.role === 'leader';
      if (theirs.state.role === 'leader') return leadersUseElectionTimer;
      // A leader whose election timer has kept running can step down without more.
      return theirs.before.role !== 'leader' || theirs.isWaiting !== true;
    case 'send':
      return acknowledges || effect.message.type !== 'AppendEntriesReply';
    case 'persist':
    case 'answer':
      return true;
  }
}

/** Whether two nodes have the same in a field. Each decides by itself when to replace applied entries by a snapshot (§7). */
export function isSame(field: string, ours: NodeState, theirs: NodeState): boolean {
  const mine: unknown = Reflect.get(ours, field);
  const other: unknown = Reflect.get(theirs, field);
  // Either node may apply entries later than the other.
  if (field === 'machine' && ours.lastApplied !== theirs.lastApplied) return true;
  // A node that asks for pre-votes may go on calling itself a follower.
  if (field === 'role' && mine === 'pre-candidate' && other === 'follower') return true;
  if (field === 'log') {
    const left = logOf(ours);
    const right = logOf(theirs);
    return left.lastIndex === right.lastIndex && left.firstDifference(right) > left.lastIndex;
  }
  if (field === 'snapshot') {
    const { lastIncludedIndex: end = 0, lastIncludedTerm: term } = theirs.snapshot ?? {};
    const isOther = end !== (ours.snapshot?.lastIncludedIndex ?? 0);
    // Before the first entry, a snapshot only holds the first voters, and a node may keep those elsewhere.
    if (end === 0 && !isOther) return true;
    const isApplied = end <= (theirs.lastApplied ?? 0);
    return (isOther && isApplied && logOf(ours).mayHold(end, term)) || sameContent(mine, other);
  }
  if (sameContent(mine, other)) return true;
  if (field !== 'matchIndex' && field !== 'nextIndex') return false;
  // A leader that knows nothing about a follower may say 0 in matchIndex, or leave it out. It may forget former members.
  const known = (indexes: unknown) =>
    Object.entries({ ...(indexes as Record<string, number>) }).filter(
      ([id, index]) => index !== 0 && ours.peers.includes(id) && theirs.peers.includes(id),
    );
  return sameContent(Object.fromEntries(known(mine)), Object.fromEntries(known(other)));
}

/** Whether the disk takes all that a node writes in a step. */
function canWrite(before: NodeState, effects: readonly Effect[]): boolean {
  try {
    afterWrites(diskOf(before), effects);
    return true;
  } catch {
    return false;
  }
}

/**
 * The effects of a step with one write of all that changes on disk. A node may write it in several steps, with what is there
 * already, and with a snapshot.
 */
export function inOneWrite(before: NodeState, effects: readonly Effect[]): readonly Effect[] {
  if (!canWrite(before, effects)) return effects;
  const start = diskOf(before);
  let disk = start;
  let last = -1;
  effects.forEach((effect, place) => {
    if (effect.type !== 'persist') return;
    const { latest } = disk;
    disk = afterWrite(disk, effect);
    if (Object.keys(changes(latest, disk.latest)).length > 0) last = place;
  });
  const fields = changes(start.latest, disk.latest);
  const isLazy = disk.synced !== disk.latest;
  return effects.flatMap((effect, place): Effect[] => {
    if (effect.type !== 'persist') return [effect];
    return place === last ? [{ type: 'persist', fields, ...(isLazy && { lazily: true }) }] : [];
  });
}

/** The effects of a step with only what each write changes on disk. */
export function withChanges(before: NodeState, effects: readonly Effect[]): readonly Effect[] {
  if (!canWrite(before, effects)) return effects;
  let { latest } = diskOf(before);
  return effects.flatMap((effect): Effect[] => {
    if (effect.type !== 'persist') return [effect];
    const was = latest;
    latest = afterWrite({ synced: was, latest: was }, effect).latest;
    const { log, ...others } = changes(was, latest);
    const { snapshot } = latest;
    const { lastIncludedIndex } = logOf(latest);
    const isShorter = lastIncludedIndex !== logOf(was).lastIncludedIndex;
    const fields = {
      ...others,
      ...((log || isShorter) && { log: { ...log, ...(isShorter && { lastIncludedIndex }) } }),
      ...(snapshot && !sameContent(was.snapshot, snapshot) && { snapshot }),
    };
    return Object.keys(fields).length === 0 ? [] : [{ ...effect, fields }];
  });
}

/** The same, with the term and the vote in a write of their own. A snapshot must be written together with the log. */
export function withSnapshotApart(
  before: NodeState,
  effects: readonly Effect[],
): readonly Effect[] {
  const own: Effect[] = [];
  const rest = withChanges(before, effects).flatMap((effect): Effect[] => {
    if (effect.type !== 'persist') return [effect];
    const { log, snapshot, ...others } = effect.fields;
    if (Object.keys(others).length > 0) own.push({ ...effect, fields: others });
    const fields = { ...(log && { log }), ...(snapshot && { snapshot }) };
    return Object.keys(fields).length === 0 ? [] : [{ ...effect, fields }];
  });
  return [...inOneWrite(before, own), ...rest];
}

/** What changes on a disk, except for snapshots and the entries that they replace. */
function changes(was: Saved, is: Saved): Write {
  const old = logOf(was);
  const log = logOf(is);
  const from = old.firstDifference(log);
  const entries = log.entriesFrom(from);
  const isCut = from <= old.lastIndex;
  const held = new Map(Object.entries(was));
  const fields = Object.entries(is).filter(
    ([field, value]) =>
      field !== 'log' && field !== 'snapshot' && !sameContent(held.get(field), value),
  );
  return {
    ...Object.fromEntries(fields),
    ...((isCut || entries.length > 0) && {
      log: { ...(isCut && { upTo: from - 1 }), from, entries },
    }),
  };
}

/** Whether a leader sends entries although it has learned nothing new about a follower. */
export const repeatsEntries = ({ before, state, effects }: HandledStep): boolean =>
  sameContent(before.matchIndex, state.matchIndex) &&
  effects.some((effect) => (entriesIn(effect) ?? []).length > 0);

/** A leader may send a heartbeat and entries in two messages, or the same entries again with more. */
export const withoutRepeats = (effects: readonly Effect[]): readonly Effect[] =>
  effects.filter((effect, place) => {
    const entries = entriesIn(effect);
    return !effects.some((other, at) => {
      const more = receiverOf(other) === receiverOf(effect) ? entriesIn(other) : undefined;
      if (!entries || !more) return false;
      // Of two that say the same, the last one counts.
      const isMore = more.length > entries.length || (at > place && more.length === entries.length);
      return isMore && sameContent(more.slice(0, entries.length), entries);
    });
  });

const receiverOf = (effect: Effect) => effect.type === 'send' && effect.message.to;

/** The entries in an AppendEntries, whatever it calls them. */
function entriesIn(effect: Effect): readonly unknown[] | undefined {
  if (effect.type !== 'send' || effect.message.type !== 'AppendEntries') return undefined;
  return Object.values(effect.message).find((value): value is unknown[] => Array.isArray(value));
}

/** Where there is nothing to say, a message may say 0, -1, or null. */
export const isNothing = (value: unknown): boolean => value === 0 || value === -1 || value === null;

/** A message may carry more or fewer of the same entries, and some may carry none. */
export function withAllEntries(
  message: Message,
  counterpart: Message | undefined,
  mayBeEmpty: boolean,
): Message {
  const expected: Fields = { ...counterpart };
  const same = Object.entries(message).filter(([field, value]: [string, unknown]) => {
    const other = expected[field];
    if (!Array.isArray(value) || !Array.isArray(other)) return false;
    const count = Math.min(value.length, other.length);
    return (count > 0 || mayBeEmpty) && sameContent(value.slice(0, count), other.slice(0, count));
  });
  return { ...message, ...Object.fromEntries(same.map(([field]) => [field, expected[field]])) };
}

/** An answer without the result, unless our node would give one. */
export function withoutResult(answer: ClientAnswer, ours: readonly Effect[]): Effect {
  const { result = null } = answer;
  return (
    ours.find((each) => !('result' in each) && sameContent({ ...each, result }, answer)) ?? answer
  );
}

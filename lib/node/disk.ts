// A node's simulated stable storage: what a write changes, and what survives a crash. Each write is atomic.

import { Log } from './log.ts';
import type { Effect, LogWrite, NodeId, NodeState, Saved, Write } from './contract.ts';

export interface Disk {
  /** What is durable, and so survives a crash. */
  readonly synced: Saved;
  /** The same, plus the lazy writes since the last sync. */
  readonly latest: Saved;
}

type Persist = Extract<Effect, { type: 'persist' }>;

/** The disk of a node that starts in this state. It holds the persistent fields of Figure 2, and the snapshot. */
export function diskOf({ currentTerm, votedFor, log, snapshot }: Partial<NodeState>): Disk {
  const saved: Saved = {
    ...(currentTerm !== undefined && { currentTerm }),
    ...(votedFor !== undefined && { votedFor }),
    ...(log && { log: Log.of(log) }),
    ...(snapshot && { snapshot }),
  };
  return { synced: saved, latest: saved };
}

/** The disk after a write. Throws if the write would leave a gap in the log. */
export function afterWrite({ synced, latest }: Disk, { fields, lazily }: Persist): Disk {
  const written = overwritten(latest, fields);
  return { synced: lazily ? synced : written, latest: written };
}

/** The disk after all writes among these effects. */
export function afterWrites(disk: Disk, effects: readonly Effect[]): Disk {
  let now = disk;
  for (const effect of effects) if (effect.type === 'persist') now = afterWrite(now, effect);
  return now;
}

/** The disk after a crash. Lazy writes are lost. */
export const afterCrash = ({ synced, latest }: Disk): Disk =>
  synced === latest ? { synced, latest } : { synced, latest: synced };

/** What an operator writes to force a new cluster: an entry, in a term of its own, that makes this node the only voter. */
export function asOnlyVoter(id: NodeId, saved: Saved): Saved {
  const term = (saved.currentTerm ?? 0) + 1;
  const entry = { term, command: `voters ${id}`, configuration: [[id]] };
  return {
    ...saved,
    currentTerm: term,
    votedFor: null,
    log: (saved.log ?? Log.empty).append([entry]),
  };
}

/**
 * The state to show for a node that crashed during a step: its state before the step, plus what it made durable since. If it
 * wrote a new term but no vote, it has not voted in that term.
 */
export function leftByCrash(
  before: NodeState,
  diskBefore: Disk,
  { synced }: Disk,
  effects: readonly Effect[],
): NodeState {
  if (diskBefore.synced === synced) return before;
  const written = effects.flatMap((effect) =>
    effect.type === 'persist' ? Object.keys(effect.fields) : [],
  );
  const fields = Object.entries(synced).filter(([field]) => written.includes(field));
  const isNewTerm = synced.currentTerm !== before.currentTerm && written.includes('currentTerm');
  return {
    ...before,
    role: 'follower',
    ...(isNewTerm && { votedFor: null }),
    ...Object.fromEntries(fields),
  };
}

const overwritten = (saved: Saved, { log, ...fields }: Write): Saved => ({
  ...saved,
  ...fields,
  ...(log && { log: overwrittenLog(saved.log ?? Log.empty, log) }),
});

function overwrittenLog(log: Log, write: LogWrite): Log {
  const { upTo, lastIncludedIndex, lastIncludedTerm = 0, from, entries } = write;
  // A program in another language may write null for a part that it leaves out.
  const truncated = typeof upTo === 'number' ? log.upTo(upTo) : log;
  const rest =
    typeof lastIncludedIndex === 'number'
      ? truncated.compactedTo(lastIncludedIndex, lastIncludedTerm)
      : truncated;
  if (from === undefined || !entries?.length) return rest;
  const first = rest.lastIncludedIndex + 1;
  if (from < first || from > rest.lastIndex + 1) {
    const expected = `expected entries to be written at an index from ${first} to ${rest.lastIndex + 1}`;
    const says = `${expected}, since the log on disk ends at ${rest.lastIndex}; found ${from}`;
    throw new Error([says, sayDefaultIn(write, log) ?? []].flat().join('. '));
  }
  const suffix = rest.entriesFrom(from + entries.length);
  return rest
    .upTo(from - 1)
    .append(entries)
    .append(suffix);
}

/** Advice on a part of a write that empties the log, and may only be the default of a struct. */
export function sayDefaultIn({ upTo, lastIncludedIndex }: LogWrite, log: Log): string | undefined {
  const advice = 'deletes all entries on disk. To delete none, leave it out, or write null.';
  if (typeof upTo === 'number' && upTo <= 0 && log.lastIndex > log.lastIncludedIndex) {
    return `In a log write, upTo ${upTo} ${advice}`;
  }
  return lastIncludedIndex === 0 && log.lastIncludedIndex > 0
    ? `After a snapshot, lastIncludedIndex 0 in a log write ${advice}`
    : undefined;
}

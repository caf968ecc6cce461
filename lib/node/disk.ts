// Simulates a node's stable storage: what a `persist` effect changes, and what survives a crash.
// Each write is atomic. A normal write is synced, which makes it and all earlier writes durable. A
// "lazy" write is not synced, so a crash can undo it. A Disk is an immutable value.

import { Log } from './log.ts';
import type { Effect, LogWrite, NodeId, NodeState, Saved, Write } from './contract.ts';

export interface Disk {
  /** What is durable, and so survives a crash. */
  readonly synced: Saved;
  /** What is durable, plus the lazy writes since the last sync. */
  readonly latest: Saved;
}

type Persist = Extract<Effect, { type: 'persist' }>;

/**
 * The disk of a node that starts in this state. It holds the persistent fields of Figure 2, and the
 * snapshot.
 */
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
  const written = applyWrite(latest, fields);
  return { synced: lazily ? synced : written, latest: written };
}

/** The disk after all writes among these effects. */
export function afterWrites(disk: Disk, effects: readonly Effect[]): Disk {
  let result = disk;
  for (const effect of effects) {
    if (effect.type === 'persist') result = afterWrite(result, effect);
  }
  return result;
}

/** The disk after a crash. Lazy writes are lost. */
export const afterCrash = ({ synced }: Disk): Disk => ({ synced, latest: synced });

/**
 * Returns the saved state after an operator has forced a new cluster. That starts a new term, and
 * appends an entry that makes this node the only voter.
 */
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
 * Returns the state to show for a node that crashed during a step: its state before the step. If
 * the node made any fields durable during the step, it is shown with those, and as a follower.
 */
export function leftByCrash(
  before: NodeState,
  diskBefore: Disk,
  { synced }: Disk,
  effects: readonly Effect[],
): NodeState {
  const hasSyncedNothing = diskBefore.synced === synced;
  if (hasSyncedNothing) return before;

  const writtenNames = effects
    .filter((effect) => effect.type === 'persist')
    .flatMap(({ fields }) => Object.keys(fields));
  const durableFields = Object.entries(synced).filter(([name]) => writtenNames.includes(name));

  // A new term clears the old vote. If the node wrote a vote, too, `durableFields` then sets it.
  const isNewTerm =
    synced.currentTerm !== before.currentTerm && writtenNames.includes('currentTerm');
  return {
    ...before,
    role: 'follower',
    ...(isNewTerm && { votedFor: null }),
    ...Object.fromEntries(durableFields),
  };
}

function applyWrite(saved: Saved, { log, ...fields }: Write): Saved {
  if (!log) return { ...saved, ...fields };
  return { ...saved, ...fields, log: applyLogWrite(saved.log ?? Log.empty, log) };
}

function applyLogWrite(original: Log, write: LogWrite): Log {
  const { upTo, lastIncludedIndex, lastIncludedTerm = 0, from, entries } = write;

  // A program in another language may write null for a part that it leaves out.
  let log = original;
  if (typeof upTo === 'number') log = log.upTo(upTo);
  if (typeof lastIncludedIndex === 'number') {
    log = log.compactedTo(lastIncludedIndex, lastIncludedTerm);
  }
  if (from === undefined || !entries?.length) return log;

  const lowest = log.lastIncludedIndex + 1;
  const highest = log.lastIndex + 1;
  if (from < lowest || from > highest) {
    const expected = `a write must start at an index from ${lowest} to ${highest}`;
    const problem = `cannot write entries at index ${from}: the log on disk ends at ${log.lastIndex}, so ${expected}`;
    const advice = sayDefaultIn(write, original);
    throw new Error(advice === undefined ? problem : `${problem}. ${advice}`);
  }

  // A write overwrites its own range, and keeps any entries after that.
  const laterEntries = log.entriesFrom(from + entries.length);
  return log
    .upTo(from - 1)
    .append(entries)
    .append(laterEntries);
}

/**
 * In a language such as Go, a field of a struct that was never set is written as 0. A 0 in `upTo`
 * deletes the whole log, and after a snapshot, so does a 0 in `lastIncludedIndex`. Returns advice
 * if this write looks like that mistake.
 */
export function sayDefaultIn({ upTo, lastIncludedIndex }: LogWrite, log: Log): string | undefined {
  const advice = 'deletes all entries on disk. To keep them, omit that field or set it to null.';
  const hasEntries = log.lastIndex > log.lastIncludedIndex;

  if (typeof upTo === 'number' && upTo <= 0 && hasEntries) {
    return `In a log write, \`upTo: ${upTo}\` ${advice}`;
  }
  if (lastIncludedIndex === 0 && log.lastIncludedIndex > 0) {
    return `After a snapshot, \`lastIncludedIndex: 0\` in a log write ${advice}`;
  }
  return undefined;
}

// Decides when the real database compacts its log. Chapter 13 counts entries, but a real command
// can have 64,000 bytes, so this file refines three of its rules to count bytes, too. `refine`
// replaces the conditions in `when` by their names, and runs `also` in addition to a rule's action.
// `me` is the node's state.

import type { Membership, MembershipState } from '../../chapters/11-membership/state.ts';
import {
  compactAfter,
  compactLog,
  postponeCompaction,
  trimLog,
} from '../../chapters/13-database/database.ts';
import { tableOf } from '../../lib/node/table.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import { SessionTable } from './session-table.ts';
import { measureStore } from './store.ts';

/** A log is also full once its large applied commands have this many bytes. */
const compactAboveBytes = 1_000_000;

/** Only a command that is longer than this counts as large. */
export const largeCommandBytes = 1000;

/** While a follower lacks applied entries, the leader's log may be this many times as large. */
const logGrowthFactor = 10;

/**
 * For a follower that catches up from a snapshot, the leader keeps this many bytes of entries, plus
 * twice the size of the snapshot. `logGrowthFactor` alone lets the log grow to 20 MB.
 */
const baseKeptBytes = 25_000_000;

/**
 * The least that an entry or a session counts. A message has room for 1,000 such items or 300,000
 * bytes, so even a tiny item takes up the room of 300 bytes.
 */
const minItemBytes = 300;

/** The bytes of the entries between two indexes: after `from`, and up to `upTo`. */
interface CountedBytes {
  readonly from: number;
  readonly upTo: number;
  readonly bytes: number;
}

/** The fields are absent until needed, so that an ordinary run looks as it does in the chapter. */
export interface CompactionState extends MembershipState {
  /** The bytes of the large commands that were applied since this node last took a snapshot. */
  appliedBytes?: number;
  /** The latest count of the bytes that are kept for a follower. The next count continues it. */
  kept?: CountedBytes;
}

const { refine } = rulesFor<Membership>();

/**
 * True if the log is full. While a follower is behind, a leader allows a larger log, because a
 * follower that is only one message behind would otherwise need the whole snapshot.
 */
function isLogFull(me: Readonly<CompactionState>): boolean {
  const { role, peers, matchIndex, lastApplied, log, appliedBytes = 0 } = me;
  const entries = lastApplied - log.lastIncludedIndex;
  if (entries <= 0) return false;

  // A fullness of 1 means that the log has reached its limit on entries, or its limit on bytes.
  const fullness = Math.max(entries / compactAfter, appliedBytes / compactAboveBytes);
  if (fullness < 1) return false;

  const isFollowerBehind =
    role === 'leader' && peers.some((id) => (matchIndex[id] ?? 0) < lastApplied);
  return !isFollowerBehind || fullness >= logGrowthFactor;
}

/** Counts the bytes of the applied entries in the log. */
function countKeptBytes({ log, lastApplied, kept }: Readonly<CompactionState>): CountedBytes {
  const from = log.lastIncludedIndex;
  // The previous count is valid as long as the log still begins at the same index.
  const counted = kept?.from === from ? kept : { upTo: from, bytes: 0 };

  let { bytes } = counted;
  for (const { command } of log.entriesFrom(counted.upTo + 1, lastApplied - counted.upTo)) {
    bytes += Math.max(command.length, minItemBytes);
  }
  return { from, upTo: lastApplied, bytes };
}

/**
 * The most bytes of entries that a leader keeps for a follower that catches up from a snapshot: a
 * base amount, plus twice the snapshot's size S. The factor 2 is derived as follows:
 * - If the writes take half of each message, S/2 of entries piles up while the snapshot travels.
 * - The log may grow to twice that, S, before the rule trim-log shortens it.
 * - That is doubled to 2S, because the follower also needs time to install the snapshot.
 */
function maxKeptBytes({ snapshot }: Readonly<CompactionState>): number {
  if (!snapshot) return baseKeptBytes;

  const { bytes, deletedBytes } = measureStore(tableOf(snapshot.machine));
  const sessionBytes = SessionTable.of(snapshot.sessions).size * minItemBytes;
  return baseKeptBytes + 2 * (bytes + deletedBytes + sessionBytes);
}

function resetAppliedBytes(me: CompactionState): void {
  if (me.appliedBytes) me.appliedBytes = 0;
}

const trimByBytes = refine(trimLog, {
  when: {
    'the log has enough applied entries': (me) => isLogFull(me),
  },
  also: resetAppliedBytes,
});

/** Puts off compaction while the log's entries are kept for a follower that is catching up. */
const postponeByBytes = refine(postponeCompaction, {
  when: {
    'the log has enough applied entries': (me) => isLogFull(me),
    'the log is not too long yet': (me) => countKeptBytes(me).bytes < maxKeptBytes(me),
  },
  also(me: CompactionState) {
    me.kept = countKeptBytes(me);
  },
});

const compactByBytes = refine(compactLog, {
  when: {
    'the log has enough applied entries': (me) => isLogFull(me),
  },
  also: resetAppliedBytes,
});

export const compactionRules = [trimByBytes, postponeByBytes, compactByBytes];

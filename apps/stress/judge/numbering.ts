// Programs number their logs differently: from 0 or from 1, with or without a dummy first entry,
// and with indexes or lengths in their messages. The judge uses the numbering of prevLogIndex. This
// class learns from the messages how lastLogIndex and leaderCommit relate to it, and gives cautious
// estimates until it knows.

import type { ParsedAppendEntries, IndexAndTerm, ParsedRequestVote } from './message.ts';

/** Where the log of a candidate ends: somewhere from `low` to `high`. */
export interface LogEndRange {
  readonly low: number;
  readonly high: number;
  readonly term: number;
}

export class LogNumbering {
  /**
   * Entries up to this index may predate the first leader: a dummy, a configuration, or what an
   * earlier run left behind.
   */
  lastInitialIndex = 0;
  /** True once a dummy has shown that the entries of AppendEntries include the previous one. */
  repeatsPrevious = false;
  /** True once commits.ts has seen that leaderCommit is an index, and not that index plus 1. */
  isCommitAnIndex = false;
  private hasLeader = false;
  /** The index before the first entry, such as 0 or -1. */
  private emptyLogIndex: number | undefined;
  private firstLeaderCommit: number | undefined;
  /** The lastLogIndex and lastLogTerm of the first candidate, whose log is presumably empty. */
  private firstClaimedEnd: IndexAndTerm | undefined;
  /** How much higher lastLogIndex is than the prevLogIndex of the same entry, once known. */
  private lastLogIndexOffset: number | undefined;

  see(parsed: ParsedRequestVote | ParsedAppendEntries): void {
    if (parsed.kind === 'RequestVote') {
      this.firstClaimedEnd ??= parsed.last;
      if (!this.hasLeader) {
        this.lastInitialIndex = Math.max(this.lastInitialIndex, parsed.last?.index ?? 0);
      }
      return;
    }

    const { prev, count, termRanges, leaderCommit } = parsed;
    this.firstLeaderCommit ??= leaderCommit;
    if (!prev) return;
    if (!this.hasLeader) this.lastInitialIndex = Math.max(this.lastInitialIndex, prev.index);
    this.hasLeader = true;

    // A request for the start of the log shows the index before the first entry. Heartbeats don't
    // count, because many programs leave their fields at zero.
    const isAtLogStart = prev.term <= 0 || prev.index <= 0;
    if (count > 0 && isAtLogStart) {
      this.emptyLogIndex = Math.min(this.emptyLogIndex ?? Infinity, prev.index);
    }

    // An entry with a term below 1 is a dummy at index 0. It can follow prevLogIndex -1, but with
    // any higher prevLogIndex, it must be the previous entry, sent again.
    const firstRange = termRanges?.[0];
    const carriesDummy = firstRange !== undefined && firstRange.term <= 0;
    if (prev.index >= 0 && carriesDummy) this.repeatsPrevious = true;
  }

  /** True once messages have shown that the first entry has index 1. */
  get startsAtOne(): boolean {
    return this.emptyLogIndex === 0;
  }

  /** Returns a lower bound on the index of the last committed entry. */
  toCommittedIndex(leaderCommit: number): number {
    // Nothing is committed at first. So if the first leaderCommit is 0 and an empty log has index
    // -1, every leaderCommit is too high by 1.
    const knownOffset =
      this.emptyLogIndex === undefined
        ? -Infinity
        : (this.firstLeaderCommit ?? 0) - this.emptyLogIndex;

    // Until we know better, leaderCommit may be 1 too high. The larger offset is the cautious one.
    const possibleOffset = this.isCommitAnIndex ? 0 : 1;
    return leaderCommit - Math.max(knownOffset, possibleOffset);
  }

  /** Translates a candidate's lastLogIndex. While the offset is unknown, it may be off by 1. */
  estimateLogEnd({ index, term }: IndexAndTerm): LogEndRange {
    if (this.lastLogIndexOffset === undefined) return { low: index - 1, high: index + 1, term };
    return { low: index - this.lastLogIndexOffset, high: index - this.lastLogIndexOffset, term };
  }

  /**
   * Learns the offset from a candidate that `claimed` a last entry for a log that really ended at
   * `end`. The offset is accepted only if the first candidate's empty log had the same one.
   */
  compare(claimed: IndexAndTerm, end: IndexAndTerm): void {
    if (
      !this.firstClaimedEnd ||
      this.emptyLogIndex === undefined ||
      end.index <= this.lastInitialIndex
    ) {
      return;
    }
    const offset = claimed.index - end.index;
    const offsetOfEmptyLog = this.firstClaimedEnd.index - this.emptyLogIndex;
    if (claimed.term === end.term && offset === offsetOfEmptyLog) {
      this.lastLogIndexOffset ??= offset;
    }
  }
}

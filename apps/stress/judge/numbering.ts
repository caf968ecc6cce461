// How a program numbers its log: from 0 or from 1, with or without a dummy entry, and with indexes or lengths in its messages.
// The judge uses the numbers of prevLogIndex, and learns from the first messages how the others relate to them.

import type { ParsedAppendEntries, IndexAndTerm, ParsedRequestVote } from './message.ts';

/** Where the log of a candidate ends: somewhere from `low` to `high`. */
export interface LogEndRange {
  readonly low: number;
  readonly high: number;
  readonly term: number;
}

export class LogNumbering {
  /** Entries up to here may have been there before the first leader: a dummy, a configuration, or the rest of an earlier run. */
  lastInitialIndex = 0;
  /** True if messages repeat the previous entry among their entries, as far as a dummy in them shows it. */
  repeatsPrevious = false;
  /** True once an idle leader has shown that leaderCommit is the index of its last entry, and not one more. */
  isCommitAnIndex = false;
  private hasLeader = false;
  /** The index before the first entry. */
  private base: number | undefined;
  private firstCommit: number | undefined;
  private firstEnd: IndexAndTerm | undefined;
  /** By how much lastLogIndex is too high, once an empty and a longer log have agreed on that. */
  private excess: number | undefined;

  see(says: ParsedRequestVote | ParsedAppendEntries): void {
    if (says.kind === 'RequestVote') {
      this.firstEnd ??= says.last;
      if (!this.hasLeader) {
        this.lastInitialIndex = Math.max(this.lastInitialIndex, says.last?.index ?? 0);
      }
      return;
    }
    const { prev, count, termRanges: parts, leaderCommit } = says;
    this.firstCommit ??= leaderCommit;
    if (!prev) return;
    if (!this.hasLeader) this.lastInitialIndex = Math.max(this.lastInitialIndex, prev.index);
    this.hasLeader = true;
    // Many programs leave the fields of a heartbeat at zero.
    if (count > 0 && (prev.term <= 0 || prev.index <= 0)) {
      this.base = Math.min(this.base ?? Infinity, prev.index);
    }
    if (prev.index >= 0 && (parts?.[0]?.term ?? 1) <= 0) this.repeatsPrevious = true;
  }

  /** True once messages have shown that the first entry has index 1, as it has for a lab's service. */
  get startsAtOne(): boolean {
    return this.base === 0;
  }

  /** The index of the last committed entry, or less. A program that begins above its base certainly counts entries. */
  toCommittedIndex(leaderCommit: number): number {
    const excess = (this.firstCommit ?? 0) - (this.base ?? Infinity);
    return leaderCommit - Math.max(excess, this.isCommitAnIndex ? 0 : 1);
  }

  estimateLogEnd({ index, term }: IndexAndTerm): LogEndRange {
    if (this.excess === undefined) return { low: index - 1, high: index + 1, term };
    return { low: index - this.excess, high: index - this.excess, term };
  }

  /** Takes note that a candidate said `claimed` about a log that in fact ended at `end`. */
  compare(claimed: IndexAndTerm, end: IndexAndTerm): void {
    if (!this.firstEnd || this.base === undefined || end.index <= this.lastInitialIndex) return;
    const excess = claimed.index - end.index;
    if (claimed.term === end.term && excess === this.firstEnd.index - this.base) {
      this.excess ??= excess;
    }
  }
}

// Stores the terms of a Raft log's entries as an immutable linked list of ranges, last range first.
// A log with the terms 1 1 1 4 4 is {from: 4, term: 4} -> {from: 1, term: 1}. The last range stands
// for the whole list, and has no end: callers keep the log's last index. Logs share their common
// prefix, so adding a term costs the same however many terms came before it.

/** The term of a range whose real term is not known. No real entry has term 0. */
export const unknownTerm = 0;

/** Consecutive entries of one term, from the index `from` up to the next range. */
export interface TermRange {
  readonly from: number;
  readonly term: number;
  readonly before: TermRange | undefined;
  /**
   * A shortcut to an earlier range. The shortcuts skip 1, 3, 7, 15, ... ranges, as in a skew-binary
   * list, so a search takes logarithmic time.
   */
  readonly jump: TermRange | undefined;
  /** The number of ranges before this one. */
  readonly depth: number;
}

/** A log in which no entry's term is known. */
export const unknownTermRange: TermRange = {
  from: 1,
  term: unknownTerm,
  before: undefined,
  jump: undefined,
  depth: 0,
};

/** Finds the range that contains an index. That range also stands for the log up to the index. */
export function findTermRangeAt(last: TermRange, index: number): TermRange | undefined {
  let range: TermRange | undefined = last;
  while (range && range.from > index) {
    range = range.jump && range.jump.from > index ? range.jump : range.before;
  }
  return range;
}

/** Returns the same log, except that all entries from the index `from` on have the given term. */
export function withTermFrom(last: TermRange, from: number, term: number): TermRange {
  const before = findTermRangeAt(last, from - 1);
  // With nothing before it, the new range is the whole log, from index 1.
  if (!before) return term === unknownTerm ? unknownTermRange : { ...unknownTermRange, term };

  // If the jump from `before` is as long as the jump after it, the new jump covers the step to
  // `before` and both of those jumps, as in 1 + 3 + 3 = 7. Otherwise, it leads to `before`.
  const { jump: target, depth } = before;
  const areJumpsEqual = target?.jump && depth - target.depth === target.depth - target.jump.depth;
  return { from, term, before, jump: areJumpsEqual ? target.jump : before, depth: depth + 1 };
}

/** Returns the terms of `head` up to the index `upTo`, and then those of `tail` to `lastIndex`. */
export function joinTermRanges(
  head: TermRange,
  upTo: number,
  tail: TermRange,
  lastIndex: number,
): TermRange {
  const prefix = findTermRangeAt(head, upTo) ?? unknownTermRange;
  if (lastIndex <= upTo) return prefix;
  const hasTailSamePrefix = prefix === findTermRangeAt(tail, upTo);
  if (hasTailSamePrefix) return tail;

  // A range links to its predecessor, so the tail's ranges must be rebuilt on top of the prefix.
  const laterRanges: TermRange[] = [];
  let range: TermRange | undefined = tail;
  while (range && range.from > upTo + 1) {
    laterRanges.push(range);
    range = range.before;
  }

  const nextTerm = findTermRangeAt(tail, upTo + 1)?.term ?? unknownTerm;
  let joined = prefix.term === nextTerm ? prefix : withTermFrom(prefix, upTo + 1, nextTerm);
  for (const { from, term } of laterRanges.reverse()) joined = withTermFrom(joined, from, term);
  return joined;
}

/**
 * Lists, in ascending order, the first index of each range that only one of two logs has. If just
 * one of the logs is `unknownTermRange`, the result is [1].
 */
export function listDifferingRangeStarts(one: TermRange, other: TermRange): number[] {
  const starts: number[] = [];
  let a: TermRange | undefined = one;
  let b: TermRange | undefined = other;

  // Walk both lists backward until they reach their shared prefix.
  while (a && b && a !== b) {
    if (a === unknownTermRange || b === unknownTermRange) {
      starts.push(1);
      break;
    }
    const from = Math.max(a.from, b.from);
    if (a.from !== b.from || a.term !== b.term) starts.push(from);
    if (a.from === from) a = a.before;
    if (b.from === from) b = b.before;
  }
  return starts.reverse();
}

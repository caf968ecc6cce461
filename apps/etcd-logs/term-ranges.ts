// The terms in a log, as a chain from its end to its start. Logs share what they have in common, so a new term costs the same
// however many came before it.

/** Entries of one term, from an index up to the next part. The term 0 stands for an unknown one. */
export interface TermRange {
  readonly from: number;
  readonly term: number;
  readonly before: TermRange | undefined;
  /** An earlier part. The distances are those of a skew-binary list, so a search takes logarithmic time. */
  readonly jump: TermRange | undefined;
  readonly depth: number;
}

export const unknownTermRange: TermRange = {
  from: 1,
  term: 0,
  before: undefined,
  jump: undefined,
  depth: 0,
};

/** The part that an index is in. It is also the last part of the log up to there. */
export function findTermRangeAt(last: TermRange, index: number): TermRange | undefined {
  let part: TermRange | undefined = last;
  while (part && part.from > index) {
    part = part.jump && part.jump.from > index ? part.jump : part.before;
  }
  return part;
}

/** The same log, but from an index on all entries are of this term. */
export function withTermFrom(last: TermRange, from: number, term: number): TermRange {
  const before = findTermRangeAt(last, from - 1);
  if (!before) return term === 0 ? unknownTermRange : { ...unknownTermRange, term };
  const { jump: near, depth } = before;
  const isEven = near?.jump && depth - near.depth === near.depth - near.jump.depth;
  return { from, term, before, jump: isEven ? near.jump : before, depth: depth + 1 };
}

/** One log up to an index, and after it the other. */
export function joinTermRanges(
  head: TermRange,
  upTo: number,
  tail: TermRange,
  lastIndex: number,
): TermRange {
  const first = findTermRangeAt(head, upTo) ?? unknownTermRange;
  if (lastIndex <= upTo) return first;
  if (first === findTermRangeAt(tail, upTo)) return tail;
  const rest: TermRange[] = [];
  for (let part: TermRange | undefined = tail; part && part.from > upTo + 1; part = part.before) {
    rest.push(part);
  }
  const next = findTermRangeAt(tail, upTo + 1)?.term ?? 0;
  return rest.reduceRight(
    (log, { from, term }) => withTermFrom(log, from, term),
    first.term === next ? first : withTermFrom(first, upTo + 1, next),
  );
}

/** The indexes at which a part begins that only one of two logs has, lowest first. Where one knows nothing, that is just 1. */
export function listDifferingRangeStarts(one: TermRange, other: TermRange): number[] {
  const found: number[] = [];
  let a: TermRange | undefined = one;
  let b: TermRange | undefined = other;
  while (a && b && a !== b) {
    const from = Math.max(a.from, b.from);
    if (a === unknownTermRange || b === unknownTermRange) {
      found.push(1);
      break;
    }
    if (a.from !== b.from || a.term !== b.term) found.push(from);
    if (a.from === from) a = a.before;
    if (b.from === from) b = b.before;
  }
  return found.reverse();
}

// Answers whether etcd's logs show a member in a term after a given one, even if they don't show
// how it got there. That proves that a leadership has ended. A "fact" is a recognized log line,
// with the member that wrote it (`node`) and that member's term.

import { binarySearchFirst } from '../binary-search.ts';
import { isKnownBefore } from '../times.ts';
import type { LogTimestamp } from '../times.ts';
import type { ServerLogFact } from './facts.ts';

interface IndexedFact {
  readonly fact: ServerLogFact;
  /** In `writtenBy`, the fact with the earliest time among this one and those after it. */
  earliest: ServerLogFact;
}

export class LaterTermLookup {
  /** By member: the facts that it wrote. Like the other lists, they are ordered by term. */
  private readonly writtenBy = new Map<string, IndexedFact[]>();
  /** By member: the facts in which others receive a message from it, which has its term. */
  private readonly sentBy = new Map<string, IndexedFact[]>();
  private readonly all: readonly ServerLogFact[];

  constructor(facts: readonly ServerLogFact[]) {
    this.all = facts.toSorted((a, b) => a.term - b.term);
    for (const fact of this.all) {
      addFact(this.writtenBy, fact.node, fact);
      const { kind, other: sender, detail: messageType } = fact;
      if (kind !== 'newer term' || sender === undefined) continue;
      // Pre-Vote names a term that nobody has to be in.
      if (!messageType?.startsWith('MsgPreVote')) addFact(this.sentBy, sender, fact);
    }
    for (const list of this.writtenBy.values()) fillInEarliest(list);
  }

  /** Finds a later term in the member's own log, or else in a message that it sent to another. */
  findForMember(node: string, term: number): ServerLogFact | undefined {
    return (
      findFirstAfterTerm(this.writtenBy.get(node), term) ??
      findFirstAfterTerm(this.sentBy.get(node), term)
    )?.fact;
  }

  /** The first fact of any member in a later term. */
  findForAnyMember(term: number): ServerLogFact | undefined {
    return this.all[binarySearchFirst(this.all, (each) => each.term > term)];
  }

  /** True if the member's own log shows it in a later term before a time. */
  wasAhead(node: string, term: number, time: LogTimestamp | undefined): boolean {
    const earliest = findFirstAfterTerm(this.writtenBy.get(node), term)?.earliest;
    return isKnownBefore(earliest?.time, time);
  }
}

function addFact(lists: Map<string, IndexedFact[]>, member: string, fact: ServerLogFact): void {
  lists.getOrInsert(member, []).push({ fact, earliest: fact });
}

/** Walks backward, and carries along the earliest fact so far. A fact without a time loses. */
function fillInEarliest(list: readonly IndexedFact[]): void {
  let earliest: ServerLogFact | undefined;
  for (const item of list.toReversed()) {
    const { time } = item.fact;
    const isCarriedFactBetter = !time || isKnownBefore(earliest?.time, time);
    if (earliest && isCarriedFactBetter) item.earliest = earliest;
    earliest = item.earliest;
  }
}

const findFirstAfterTerm = (list: readonly IndexedFact[] | undefined, term: number) =>
  list?.[binarySearchFirst(list, ({ fact }) => fact.term > term)];

// The direct arguments that some logs can't occur.

import type { Logs, Terms } from './logs.ts';
import {
  logBeforeTerm,
  compareUpToDate,
  listEntryPrefixes,
  lastTerm,
  majoritySize,
  sharedLength,
  logStartsWith,
} from './logs.ts';

type Pair = readonly [number, number];

export type ImpossibilityReason =
  /** The entry at `index` has a lower term than the one before it. */
  | { readonly kind: 'terms-decrease'; readonly node: number; readonly index: number }
  /** Both have an entry of `term` at `index`, but differ before it. */
  | {
      readonly kind: 'log-matching';
      readonly nodes: Pair;
      readonly index: number;
      readonly term: number;
      readonly differAt: number;
    }
  /** The term has one leader, whose own entries start at one index. Here, they start at two. */
  | {
      readonly kind: 'term-starts-twice';
      readonly nodes: Pair;
      readonly term: number;
      readonly indexes: Pair;
    }
  /**
   * The leader of `term` was elected with the log `candidate`. Each of the `rivals` is from an earlier term and has survived, so
   * some node's log started with it. No log starts with two of them, each is more up-to-date, and the other nodes are no majority.
   */
  | {
      readonly kind: 'no-majority';
      readonly term: number;
      readonly candidate: Terms;
      readonly rivals: Logs;
    }
  /** Undoing the terms from the last one, in every way, never gets past the election in `term`, of a node with the log `candidate`. */
  | { readonly kind: 'no-history'; readonly term: number; readonly candidate: Terms };

function mismatch(a: Terms, b: Terms, nodes: Pair): ImpossibilityReason | undefined {
  const shared = sharedLength(a, b);
  for (const [place, term] of a.entries()) {
    if (place > shared && b[place] === term) {
      return { kind: 'log-matching', nodes, index: place + 1, term, differAt: shared + 1 };
    }
  }
  const term = a.find((own) => b.includes(own) && a.indexOf(own) !== b.indexOf(own));
  if (term === undefined) return undefined;
  return {
    kind: 'term-starts-twice',
    nodes,
    term,
    indexes: [a.indexOf(term) + 1, b.indexOf(term) + 1],
  };
}

function lostElection(logs: Logs): ImpossibilityReason | undefined {
  const entries = listEntryPrefixes(logs);
  for (const entry of entries) {
    const term = lastTerm(entry);
    const candidate = logBeforeTerm(entry, term);
    const ahead = entries.filter(
      (other) => lastTerm(other) < term && compareUpToDate(other, candidate) > 0,
    );
    const rivals = ahead.filter(
      (log) => !ahead.some((other) => other !== log && logStartsWith(other, log)),
    );
    if (logs.length - rivals.length < majoritySize(logs.length)) {
      return { kind: 'no-majority', term, candidate, rivals };
    }
  }
  return undefined;
}

export function findLogContradiction(logs: Logs): ImpossibilityReason | undefined {
  for (const [node, log] of logs.entries()) {
    const index = log.findIndex((term, place) => term < (log[place - 1] ?? 0)) + 1;
    if (index > 0) return { kind: 'terms-decrease', node, index };
  }
  const mismatches = logs.flatMap((a, first) =>
    logs.flatMap((b, second) => mismatch(a, b, [first, second]) ?? []),
  );
  return mismatches[0] ?? lostElection(logs);
}

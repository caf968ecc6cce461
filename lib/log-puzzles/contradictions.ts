// Finds a direct argument that Raft can't produce a given set of logs, such as a violation of Log
// Matching. These arguments are short enough for a reader to check. Logs that pass them may still
// be impossible, which takes the search in rewind.ts to prove.
//
// A log is the term of each entry, such as [1, 1, 2], and a node is a position in the list of logs.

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
  /** Both nodes have an entry of `term` at `index`, but differ at the earlier `differAt`. */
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
   * The leader of `term` was elected with the log `candidate`, but too many nodes must have refused
   * it. The `rivals` are logs from earlier terms that are more up to date than the candidate's.
   * Each has survived, so some node's log started with it at that election. None is a prefix of
   * another, so each was on a different node. The remaining nodes are not a majority.
   */
  | {
      readonly kind: 'no-majority';
      readonly term: number;
      readonly candidate: Terms;
      readonly rivals: Logs;
    }
  /**
   * The search in rewind.ts undid the terms in every way, and never got past the election in
   * `term`, of a node with the log `candidate`.
   */
  | { readonly kind: 'no-history'; readonly term: number; readonly candidate: Terms };

export function findLogContradiction(logs: Logs): ImpossibilityReason | undefined {
  for (const [node, log] of logs.entries()) {
    const position = log.findIndex((term, i) => term < (log[i - 1] ?? 0));
    if (position >= 0) return { kind: 'terms-decrease', node, index: position + 1 };
  }

  for (const [node, log] of logs.entries()) {
    for (const [otherNode, otherLog] of logs.entries()) {
      const mismatch = findMismatch(log, otherLog, [node, otherNode]);
      if (mismatch) return mismatch;
    }
  }

  return findUnwinnableElection(logs);
}

/** Finds a reason why two logs can't both exist. */
function findMismatch(a: Terms, b: Terms, nodes: Pair): ImpossibilityReason | undefined {
  // The logs first differ at position `shared`. They must not agree again after it (§5.3).
  const shared = sharedLength(a, b);
  for (const [position, term] of a.entries()) {
    if (position > shared && b[position] === term) {
      return { kind: 'log-matching', nodes, index: position + 1, term, differAt: shared + 1 };
    }
  }

  // Look for a term that is in both logs, but starts at different indexes.
  const term = a.find((each) => b.includes(each) && a.indexOf(each) !== b.indexOf(each));
  if (term === undefined) return undefined;
  return {
    kind: 'term-starts-twice',
    nodes,
    term,
    indexes: [a.indexOf(term) + 1, b.indexOf(term) + 1],
  };
}

/**
 * Finds a term whose leader can't have won. For example, with the five logs [1], [2], [3], [4], and
 * [], the leader of term 4 had an empty log, so the nodes with [1], [2], and [3] would refuse.
 */
function findUnwinnableElection(logs: Logs): ImpossibilityReason | undefined {
  // Each nonempty prefix of a log was once the whole log of the leader of its last term.
  const prefixes = listEntryPrefixes(logs);
  for (const leaderLog of prefixes) {
    const term = lastTerm(leaderLog);
    const candidate = logBeforeTerm(leaderLog, term);
    const ahead = prefixes.filter(
      (other) => lastTerm(other) < term && compareUpToDate(other, candidate) > 0,
    );
    // One node can account for a log and all its prefixes, so count only the longest logs.
    const rivals = ahead.filter(
      (log) => !ahead.some((other) => other !== log && logStartsWith(other, log)),
    );
    if (logs.length - rivals.length < majoritySize(logs.length)) {
      return { kind: 'no-majority', term, candidate, rivals };
    }
  }
  return undefined;
}

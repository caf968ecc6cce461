// The model behind the log puzzles. As on an exam, a log is only the term of each entry, such as
// [1, 1, 2]. Three moves from Figure 2 change the logs: a node is elected, a leader appends an
// entry, or a leader copies entries to a follower. A list of moves is a history.

/** A log: the term of each entry. By Log Matching, a log also stands for its last entry. */
export type Terms = readonly number[];
/** A log for each node. A node is its position in this list, so A is 0. Log indexes start at 1. */
export type Logs = readonly Terms[];

export type Move =
  /** The voters are a bare majority, which includes the node. */
  | {
      readonly type: 'elect';
      readonly node: number;
      readonly term: number;
      readonly voters: readonly number[];
    }
  /** The leader appends one entry. */
  | { readonly type: 'append'; readonly node: number; readonly term: number }
  /**
   * The leader copies its log up to index `upTo`. The follower `to` lacks the leader's entry at
   * that index, so afterward its log ends there.
   */
  | { readonly type: 'copy'; readonly node: number; readonly to: number; readonly upTo: number };

export type MoveHistory = readonly Move[];

export const nodeLetter = (node: number): string => String.fromCharCode(65 + node);
export const lastTerm = (log: Terms): number => log.at(-1) ?? 0;
export const highestTerm = (logs: Logs): number => Math.max(0, ...logs.flat());
export const majoritySize = (size: number): number => Math.floor(size / 2) + 1;

/** Positive if `a` is more up-to-date than `b` (§5.4.1), and 0 if neither is. */
export const compareUpToDate = (a: Terms, b: Terms): number =>
  lastTerm(a) - lastTerm(b) || a.length - b.length;

export const findMostUpToDateLog = (logs: Logs): Terms =>
  logs.toSorted(compareUpToDate).at(-1) ?? [];

/** The length of the longest common prefix. */
export function sharedLength(a: Terms, b: Terms): number {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length++;
  return length;
}

export const logStartsWith = (log: Terms, prefix: Terms): boolean =>
  sharedLength(prefix, log) === prefix.length;

/** Takes a value for each node, and lists the nodes whose values match. */
export function nodesWhere<T>(
  values: readonly T[],
  matches: (value: T, node: number) => boolean,
): number[] {
  const nodes: number[] = [];
  for (const [node, value] of values.entries()) {
    if (matches(value, node)) nodes.push(node);
  }
  return nodes;
}

export const votersFor = (logs: Logs, candidate: Terms): number[] =>
  nodesWhere(logs, (log) => compareUpToDate(candidate, log) >= 0);
export const canWin = (logs: Logs, candidate: Terms): boolean =>
  votersFor(logs, candidate).length >= majoritySize(logs.length);

/**
 * Lists each distinct entry as the log that ends with it, from the least up to date to the most.
 * For the logs [1, 3] and [1, 2], that is [1], [1, 2], and [1, 3].
 */
export function listEntryPrefixes(logs: Logs): Terms[] {
  const prefixes = logs.flatMap((log) => log.map((_, position) => log.slice(0, position + 1)));
  const distinct = new Map(prefixes.map((prefix) => [prefix.join(), prefix]));
  return [...distinct.values()].sort(compareUpToDate);
}

/** What the log had before its entries of this term and later ones. */
export const logBeforeTerm = (log: Terms, term: number): Terms =>
  log.filter((other) => other < term);

/** The election of a node that can win. */
export function buildElectionMove(logs: Logs, node: number, term: number): Move {
  const others = votersFor(logs, logs[node] ?? []).filter((voter) => voter !== node);
  const voters = [node, ...others].slice(0, majoritySize(logs.length)).sort((a, b) => a - b);
  return { type: 'elect', node, term, voters };
}

export function afterMove(logs: Logs, move: Move): Logs {
  const log = logs[move.node] ?? [];
  if (move.type === 'append') return logs.with(move.node, [...log, move.term]);
  return move.type === 'copy' ? logs.with(move.to, log.slice(0, move.upTo)) : logs;
}

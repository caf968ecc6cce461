// Decides which entries in a cluster's logs are safe, meaning that every future leader has them. It
// assumes that nobody leads at the start, and that no message is in flight. An entry is proved safe
// by a `SafetyArgument`, and proved unsafe by a search for a history that overwrites every copy.
// An entry is represented by the log that ends with it.

import type { MoveHistory, Logs, Move, Terms } from './logs.ts';
import {
  afterMove,
  canWin,
  compareUpToDate,
  buildElectionMove,
  listEntryPrefixes,
  lastTerm,
  nodesWhere,
  sharedLength,
  logStartsWith,
} from './logs.ts';

/**
 * Why the entries up to index `upTo` are safe:
 * 1. The `keepers` are nodes that all have those entries, and every majority includes a keeper.
 * 2. Their logs are at least as up to date as the log `floor`, and no other log is. So only a
 *    keeper can win.
 * 3. A keeper that leads can overwrite another keeper only after `upTo`, and leaves a keeper's
 *    entry or a new entry there. So that log stays at or above the floor.
 * 4. Any other node reaches the floor only by getting a leader's log at least up to `upTo`, and is
 *    a keeper from then on.
 *
 * This takes the steps of a run in the order of their terms (see rewind.ts). A new leader's term is
 * later than any term in the logs, because a majority has voted in the latest of those terms.
 */
export interface SafetyArgument {
  readonly keepers: readonly number[];
  readonly upTo: number;
  readonly floor: Terms;
}

export type EntrySafety =
  | { readonly answer: 'safe'; readonly reason: SafetyArgument }
  /** The history starts at the given logs. Its last leader, `winner`, overwrites every copy. */
  | { readonly answer: 'can-be-lost'; readonly winner: number; readonly history: MoveHistory }
  | { readonly answer: 'undecided' };

export interface EntrySafetyResult {
  readonly index: number;
  readonly term: number;
  /** The nodes that have the entry. */
  readonly holders: readonly number[];
  readonly safety: EntrySafety;
}

/** Starts with the nodes that can win as the keepers, and adds nodes until the argument holds. */
function buildSafetyArgument(logs: Logs): SafetyArgument {
  let keeperLogs = logs.filter((log) => canWin(logs, log));
  for (;;) {
    const [firstLog = []] = keeperLogs;
    const upTo = Math.min(...keeperLogs.map((log) => sharedLength(log, firstLog)));

    // The floor is the lowest that a keeper can fall: the common prefix, and at most one more
    // entry.
    const [floor = []] = keeperLogs.map((log) => log.slice(0, upTo + 1)).sort(compareUpToDate);
    const reachesFloor = (log: Terms) => compareUpToDate(log, floor) >= 0;

    // Every keeper reaches the floor, so an equal count means that no other node does.
    const keepers = nodesWhere(logs, reachesFloor);
    if (keepers.length === keeperLogs.length) return { keepers, upTo, floor };
    keeperLogs = logs.filter(reachesFloor);
  }
}

/** The logs and the latest term after `history`, which starts at the puzzle's logs. */
interface Future {
  readonly logs: Logs;
  readonly term: number;
  readonly history: MoveHistory;
}

/** The future after one more move, and the election that it may need. */
function extendFuture({ logs, term, history }: Future, move: Move): Future {
  const isLeaderAlready = history.at(-1)?.node === move.node;
  const elections = isLeaderAlready ? [] : [buildElectionMove(logs, move.node, term + 1)];
  return {
    logs: afterMove(logs, move),
    term: term + elections.length,
    history: [...history, ...elections, move],
  };
}

/** Yields the futures breadth first, until it has tried `budgetSteps` moves. */
function* exploreFutures(start: Future, budgetSteps: number): Generator<Future> {
  const queue = [start];
  const seen = new Set<string>();
  let stepsLeft = budgetSteps;

  yield start;
  for (const future of queue) {
    for (const move of listOverwrites(future.logs)) {
      if (stepsLeft <= 0) return;
      stepsLeft -= 1;

      // A log's last index and term identify it, and it doesn't matter which node has which log.
      const next = extendFuture(future, move);
      const logEnds = next.logs.map((log) => `${log.length} ${lastTerm(log)}`);
      const key = logEnds.sort().join();
      if (seen.has(key)) continue;

      seen.add(key);
      queue.push(next);
      yield next;
    }
  }
}

/**
 * Lists the moves in which a node that can win overwrites another node's log. It copies only up to
 * the first entry that conflicts, because that leaves the other node as far behind as possible.
 */
function listOverwrites(logs: Logs): Move[] {
  const moves: Move[] = [];
  for (const [node, log] of logs.entries()) {
    if (!canWin(logs, log)) continue;
    for (const [to, otherLog] of logs.entries()) {
      const upTo = sharedLength(log, otherLog) + 1;
      const conflicts = upTo <= Math.min(log.length, otherLog.length);
      if (conflicts) moves.push({ type: 'copy', node, to, upTo });
    }
  }
  return moves;
}

/** If a node without the entry can win in this future, lets it win and overwrite every copy. */
function findLoss(entry: Terms, { logs, term, history }: Future): EntrySafety | undefined {
  const winners = logs.filter((log) => !logStartsWith(log, entry) && canWin(logs, log));
  const [winnerLog] = winners.sort((a, b) => compareUpToDate(b, a));
  if (!winnerLog) return undefined;

  // The winner copies its log up to the first index at which it differs from the entry's log.
  const node = logs.indexOf(winnerLog);
  const upTo = sharedLength(winnerLog, entry) + 1;
  const moves = [...history, buildElectionMove(logs, node, term + 1)];
  // If the winner's log is a prefix of the entry's, it needs a new entry to cause a conflict.
  if (upTo > winnerLog.length) moves.push({ type: 'append', node, term: term + 1 });
  for (const to of nodesWhere(logs, (other) => logStartsWith(other, entry))) {
    moves.push({ type: 'copy', node, to, upTo });
  }
  return { answer: 'can-be-lost', winner: node, history: moves };
}

/** Decides each entry, by index and then by term. The histories use only terms after `term`. */
export function decideEntrySafety(
  logs: Logs,
  term: number,
  budgetSteps: number,
): EntrySafetyResult[] {
  const reason = buildSafetyArgument(logs);
  const entries = listEntryPrefixes(logs).sort((a, b) => a.length - b.length);

  // The argument covers the keepers' common prefix, which is the start of `floor`.
  const answers = new Map<Terms, EntrySafety>();
  for (const entry of entries) {
    if (entry.length <= reason.upTo && logStartsWith(reason.floor, entry)) {
      answers.set(entry, { answer: 'safe', reason });
    }
  }

  for (const future of exploreFutures({ logs, term, history: [] }, budgetSteps)) {
    for (const entry of entries) {
      if (answers.has(entry)) continue;
      const loss = findLoss(entry, future);
      if (loss) answers.set(entry, loss);
    }
    if (answers.size === entries.length) break;
  }

  return entries.map((entry) => ({
    index: entry.length,
    term: lastTerm(entry),
    holders: nodesWhere(logs, (log) => logStartsWith(log, entry)),
    safety: answers.get(entry) ?? { answer: 'undecided' },
  }));
}

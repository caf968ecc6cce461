// Answers questions about a set of Raft logs, such as who could win the next election. It wraps
// lib/log-puzzles for the API, naming the nodes by letter and leaving out the proofs.

import { analyzeLogPuzzle } from '../../lib/log-puzzles/analyze.ts';
import type { Logs } from '../../lib/log-puzzles/logs.ts';
import { nodeLetter, nodesWhere } from '../../lib/log-puzzles/logs.ts';
import { assertValidLogs } from '../../lib/log-puzzles/limits.ts';

/** An answer is undefined if the analysis could not decide it. */
export interface LogAnswers {
  /** Whether some run of Figure 2 leads to these logs. */
  readonly possible: boolean | undefined;
  /** The nodes that a majority would vote for in a new term. */
  readonly canWin: readonly string[];
  /**
   * Every future leader has the entries of the most up-to-date log up to this index. It is also
   * undefined if the logs are impossible.
   */
  readonly safeUpTo: number | undefined;
}

/**
 * Takes one log for each node, starting with A. A log is the list of its entries' terms. Assumes
 * that there is no leader, and that no message is in flight.
 */
export function analyzeLogs(logs: Logs): LogAnswers {
  assertValidLogs(logs);
  const { possible, votes, safeUpTo } = analyzeLogPuzzle(logs);
  return {
    possible: possible.answer === 'undecided' ? undefined : possible.answer === 'possible',
    canWin: nodesWhere(votes, ({ canWin }) => canWin).map(nodeLetter),
    safeUpTo,
  };
}

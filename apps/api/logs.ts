// The API's answers about logs, with names for the nodes and without the proofs.

import { analyzeLogPuzzle } from '../../lib/log-puzzles/analyze.ts';
import type { Logs } from '../../lib/log-puzzles/logs.ts';
import { nodeLetter, nodesWhere } from '../../lib/log-puzzles/logs.ts';
import { assertValidLogs } from '../../lib/log-puzzles/limits.ts';

/** What is not decided is undefined. */
export interface LogAnswers {
  /** Whether some run of Figure 2 leads to these logs. */
  readonly possible: boolean | undefined;
  /** The nodes that a majority would vote for in a new term. */
  readonly canWin: readonly string[];
  /** Every future leader has the most up-to-date log up to this index. Undefined for impossible logs, too. */
  readonly safeUpTo: number | undefined;
}

/** Takes the terms of each node's entries, from A on. Assumes that nobody leads, and that no message is in flight. */
export function analyzeLogs(logs: Logs): LogAnswers {
  assertValidLogs(logs);
  const { possible, votes, safeUpTo } = analyzeLogPuzzle(logs);
  return {
    possible: possible.answer === 'undecided' ? undefined : possible.answer === 'possible',
    canWin: nodesWhere(votes, ({ canWin }) => canWin).map(nodeLetter),
    safeUpTo,
  };
}

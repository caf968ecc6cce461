// Answers the questions that exams ask about logs: can they occur, who can win, and which entries are safe?

import type { MoveHistory, Logs } from './logs.ts';
import { canWin, buildElectionMove, highestTerm, findMostUpToDateLog, votersFor } from './logs.ts';
import type { Possibility } from './find-history.ts';
import { decidePossibility } from './find-history.ts';
import type { EntrySafetyResult } from './safety.ts';
import { decideEntrySafety } from './safety.ts';

export interface ElectionProspect {
  /** All who would grant their vote in a new term, including the node itself. */
  readonly voters: readonly number[];
  readonly canWin: boolean;
  /** Its election, or nothing if it can't win. */
  readonly history: MoveHistory;
}

/** The histories of `votes` and `entries` continue that of `possible`, in later terms. */
export interface LogAnalysis {
  readonly logs: Logs;
  readonly possible: Possibility;
  /** For each node. */
  readonly votes: readonly ElectionProspect[];
  /** Each entry once. Empty if the logs are impossible. */
  readonly entries: readonly EntrySafetyResult[];
  /** The last safe index in the most up-to-date log, or 0. Undefined if that is not decided, or the logs are impossible. */
  readonly safeUpTo: number | undefined;
}

/** The logs must be within the limits in limits.ts. Each search gives up after `budgetSteps`. */
export function analyzeLogPuzzle(logs: Logs, budgetSteps = 50_000): LogAnalysis {
  const possible = decidePossibility(logs, budgetSteps);
  const past = possible.answer === 'possible' ? possible.history : [];
  const term = past.findLast((move) => move.type === 'elect')?.term ?? highestTerm(logs);
  const votes = logs.map((log, node) => ({
    voters: votersFor(logs, log),
    canWin: canWin(logs, log),
    history: canWin(logs, log) ? [buildElectionMove(logs, node, term + 1)] : [],
  }));
  if (possible.answer === 'impossible') {
    return { logs, possible, votes, entries: [], safeUpTo: undefined };
  }

  const entries = decideEntrySafety(logs, term, budgetSteps);
  const newest = findMostUpToDateLog(logs);
  const answers = entries
    .filter((entry) => newest[entry.index - 1] === entry.term)
    .map(({ safety }) => safety.answer);
  const safeUpTo = answers.includes('undecided') ? undefined : answers.lastIndexOf('safe') + 1;
  return { logs, possible, votes, entries, safeUpTo };
}

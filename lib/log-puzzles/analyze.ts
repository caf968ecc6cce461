// Answers the questions that exams ask about a cluster's logs: can they occur, who can win the next
// election, and which entries are safe (every future leader has them)? An answer that says that
// something can happen comes with a history: the elections, appends, and copies that bring it
// about.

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
  /** The move that elects the node, or no moves if it can't win. */
  readonly history: MoveHistory;
}

/** The histories of `votes` and `entries` continue that of `possible`, in later terms. */
export interface LogAnalysis {
  readonly logs: Logs;
  readonly possible: Possibility;
  /** Each node's prospects in the next election. */
  readonly votes: readonly ElectionProspect[];
  /** One result for each distinct entry. Empty if the logs are impossible. */
  readonly entries: readonly EntrySafetyResult[];
  /** The last safe index of the most up-to-date log, or 0. Undefined if undecided or impossible. */
  readonly safeUpTo: number | undefined;
}

/** The logs must be within the limits in limits.ts. Each search gives up after `budgetSteps`. */
export function analyzeLogPuzzle(logs: Logs, budgetSteps = 50_000): LogAnalysis {
  const possible = decidePossibility(logs, budgetSteps);

  // The next election must be in a later term than any election that led to these logs.
  const history = possible.answer === 'possible' ? possible.history : [];
  const lastElection = history.findLast((move) => move.type === 'elect');
  const latestTerm = lastElection?.term ?? highestTerm(logs);
  const votes = logs.map((log, node) => ({
    voters: votersFor(logs, log),
    canWin: canWin(logs, log),
    history: canWin(logs, log) ? [buildElectionMove(logs, node, latestTerm + 1)] : [],
  }));
  if (possible.answer === 'impossible') {
    return { logs, possible, votes, entries: [], safeUpTo: undefined };
  }

  const entries = decideEntrySafety(logs, latestTerm, budgetSteps);
  return { logs, possible, votes, entries, safeUpTo: findLastSafeIndex(logs, entries) };
}

/** Looks only at the most up-to-date log, because it can win, and so has every safe entry. */
function findLastSafeIndex(logs: Logs, entries: readonly EntrySafetyResult[]): number | undefined {
  const mostUpToDate = findMostUpToDateLog(logs);
  const itsEntries = entries.filter(({ index, term }) => mostUpToDate[index - 1] === term);
  if (itsEntries.some(({ safety }) => safety.answer === 'undecided')) return undefined;

  // The entries are sorted by index.
  const lastSafeEntry = itsEntries.findLast(({ safety }) => safety.answer === 'safe');
  return lastSafeEntry?.index ?? 0;
}

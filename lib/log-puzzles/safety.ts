// Which entries every future leader has, and how the others can be lost. Nobody leads at the start, and nothing is in flight.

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
 * Why the entries up to `upTo` are safe. The `keepers` all have them, and every majority includes a keeper. Their logs are at least
 * as up-to-date as `floor`, and no other log is, so only a keeper can win. A keeper that leads can overwrite another only after
 * `upTo`, and leaves there a keeper's entry or a new one, so that log stays at or above the floor. Any other node reaches the floor
 * only by getting a leader's log at least up to `upTo`, and is a keeper from then on. This takes the steps of a run in the order of
 * their terms (rewind.ts). A new leader's term is later than any in the logs, because a majority has voted in the latest of those.
 */
export interface SafetyArgument {
  readonly keepers: readonly number[];
  readonly upTo: number;
  readonly floor: Terms;
}

export type EntrySafety =
  | { readonly answer: 'safe'; readonly reason: SafetyArgument }
  /** The history starts at the given logs. Its last leader is `winner`, who overwrites every copy. */
  | { readonly answer: 'can-be-lost'; readonly winner: number; readonly history: MoveHistory }
  | { readonly answer: 'undecided' };

export interface EntrySafetyResult {
  readonly index: number;
  readonly term: number;
  readonly holders: readonly number[];
  readonly safety: EntrySafety;
}

/** Starts with those who can win now, and adds nodes until the argument holds. */
function guardOf(logs: Logs, kept = logs.filter((log) => canWin(logs, log))): SafetyArgument {
  const upTo = Math.min(...kept.map((log) => sharedLength(log, kept[0] ?? [])));
  const [floor = []] = kept.map((log) => log.slice(0, upTo + 1)).sort(compareUpToDate);
  const reaches = (log: Terms) => compareUpToDate(log, floor) >= 0;
  const keepers = nodesWhere(logs, reaches);
  return keepers.length === kept.length
    ? { keepers, upTo, floor }
    : guardOf(logs, logs.filter(reaches));
}

interface Future {
  readonly logs: Logs;
  readonly term: number;
  readonly history: MoveHistory;
}

/** The future after one more move, and the election that it may need. */
function extended({ logs, term, history }: Future, move: Move): Future {
  const elections =
    history.at(-1)?.node === move.node ? [] : [buildElectionMove(logs, move.node, term + 1)];
  return {
    logs: afterMove(logs, move),
    term: term + elections.length,
    history: [...history, ...elections, move],
  };
}

/** Nearest first. Leaders only overwrite the first entry that conflicts, because that leaves a voter as far behind as they can. */
function* futuresOf(start: Future, budgetSteps: number): Generator<Future> {
  const futures = [start];
  const seen = new Set<string>();
  yield start;
  for (const future of futures) {
    for (const [node, log] of future.logs.entries()) {
      if (!canWin(future.logs, log)) continue;
      for (const [to, other] of future.logs.entries()) {
        const upTo = sharedLength(log, other) + 1;
        if (upTo > Math.min(log.length, other.length)) continue;
        if (budgetSteps-- <= 0) return;
        const next = extended(future, { type: 'copy', node, to, upTo });
        const key = next.logs
          .map((each) => `${each.length} ${lastTerm(each)}`)
          .sort()
          .join();
        if (seen.has(key)) continue;
        seen.add(key);
        futures.push(next);
        yield next;
      }
    }
  }
}

function lossOf(entry: Terms, { logs, term, history }: Future): EntrySafety | undefined {
  const winners = logs.filter((log) => !logStartsWith(log, entry) && canWin(logs, log));
  const log = winners.sort((a, b) => compareUpToDate(b, a))[0];
  if (!log) return undefined;
  const node = logs.indexOf(log);
  const upTo = sharedLength(log, entry) + 1;
  const moves = [...history, buildElectionMove(logs, node, term + 1)];
  if (upTo > log.length) moves.push({ type: 'append', node, term: term + 1 });
  for (const to of nodesWhere(logs, (other) => logStartsWith(other, entry))) {
    moves.push({ type: 'copy', node, to, upTo });
  }
  return { answer: 'can-be-lost', winner: node, history: moves };
}

/** The answer for each entry, by index and then by term. The histories use only terms after `term`. */
export function decideEntrySafety(
  logs: Logs,
  term: number,
  budgetSteps: number,
): EntrySafetyResult[] {
  const reason = guardOf(logs);
  const entries = listEntryPrefixes(logs).sort((a, b) => a.length - b.length);
  const answers = new Map<Terms, EntrySafety>();
  for (const entry of entries) {
    if (entry.length <= reason.upTo && logStartsWith(reason.floor, entry)) {
      answers.set(entry, { answer: 'safe', reason });
    }
  }
  for (const future of futuresOf({ logs, term, history: [] }, budgetSteps)) {
    for (const entry of entries) {
      const answer = answers.get(entry) ?? lossOf(entry, future);
      if (answer) answers.set(entry, answer);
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

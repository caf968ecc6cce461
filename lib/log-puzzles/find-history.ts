// Finds a history that leads to some logs, by undoing one term after another.
//
// For each node, it keeps the set of logs from which the later terms lead to the goal. It doesn't try every history, so failing
// proves nothing. "Impossible" comes only from contradictions.ts and rewind.ts.

import type { ImpossibilityReason } from './contradictions.ts';
import { findLogContradiction } from './contradictions.ts';
import type { MoveHistory, Logs, Move, Terms } from './logs.ts';
import {
  afterMove,
  logBeforeTerm,
  compareUpToDate,
  buildElectionMove,
  listEntryPrefixes,
  highestTerm,
  lastTerm,
  majoritySize,
  nodesWhere,
  logStartsWith,
} from './logs.ts';
import { createRewinder } from './rewind.ts';

export type Possibility =
  /** The history starts at empty logs. */
  | { readonly answer: 'possible'; readonly history: MoveHistory }
  | { readonly answer: 'impossible'; readonly reason: ImpossibilityReason }
  | { readonly answer: 'undecided' };

/** The logs that one node may have, from the least up-to-date to the most. */
type Options = readonly Terms[];

interface Leadership {
  readonly term: number;
  readonly node: number;
  /** The leader's log, and everybody's options, at the end of the term. */
  readonly log: Terms;
  readonly options: readonly Options[];
}

function* subsets(items: readonly number[], size: number): Generator<number[]> {
  if (size <= 0) yield [];
  else {
    for (const [place, item] of items.entries()) {
      for (const rest of subsets(items.slice(place + 1), size - 1)) yield [item, ...rest];
    }
  }
}

/** The options before a term, for each choice of voters. `older` has all logs that could exist then. */
function* undo({ term, node, log, options }: Leadership, older: Options): Generator<Options[]> {
  const candidate = logBeforeTerm(log, term);
  const grants = (other: Terms) => compareUpToDate(candidate, other) >= 0;
  const earlier = options.map((own, other) => {
    if (other === node) return older.filter((each) => compareUpToDate(each, candidate) === 0);
    const copied = own.findLast((each) => logStartsWith(log, each)) ?? [];
    return older.filter((each) => !logStartsWith(each, copied) || own.includes(each));
  });
  if (earlier.some((own) => own.length === 0)) return;
  const certain = nodesWhere(earlier, (own) => own.every(grants));
  const open = nodesWhere(earlier, (own) => own.some(grants) && !own.every(grants));
  for (const voters of subsets(open, majoritySize(options.length) - certain.length)) {
    yield earlier.map((own, other) => (voters.includes(other) ? own.filter(grants) : own));
  }
}

function historyOf(leaderships: readonly Leadership[], goal: Logs): MoveHistory {
  const history: Move[] = [];
  let logs: Logs = goal.map(() => []);
  let term = 0;
  for (const { node, log, options, term: earliest } of leaderships) {
    term = Math.max(term + 1, earliest);
    const moves = log.slice(logs[node]?.length).map((): Move => ({ type: 'append', node, term }));
    for (const [to, own] of options.entries()) {
      const has = logs[to] ?? [];
      if (to === node || own.some((each) => compareUpToDate(each, has) === 0)) continue;
      const copied = own.findLast((each) => logStartsWith(log, each)) ?? [];
      moves.push({ type: 'copy', node, to, upTo: copied.length });
    }
    if (moves.length > 0) history.push(buildElectionMove(logs, node, term), ...moves);
    logs = moves.reduce(afterMove, logs);
  }
  return history;
}

export function decidePossibility(logs: Logs, budgetSteps: number): Possibility {
  const reason = findLogContradiction(logs);
  if (reason) return { answer: 'impossible', reason };
  // This one stands for any number of terms after the last entry.
  const afterward = highestTerm(logs) + 1;
  const { mayOccur, obstacle } = createRewinder(logs, budgetSteps);
  if (!mayOccur(afterward, logs)) return { answer: 'impossible', reason: obstacle() };

  const all: Options = [[], ...listEntryPrefixes(logs)];
  const letters = new Map(all.map((log, place) => [log, String.fromCharCode(65 + place)]));
  const seen = new Set<string>();

  function search(term: number, options: readonly Options[]): Leadership[] | undefined {
    if (term === 0) return [];
    if (budgetSteps-- <= 0) return undefined;
    const keys = options.map((own) => own.map((log) => letters.get(log)).join(''));
    const key = `${term} ${keys.toSorted().join()}`;
    if (seen.has(key)) return undefined;
    seen.add(key);
    const known = options.filter((own) => own.length === 1).flat();
    if (!mayOccur(term, known)) return undefined;

    const written = all.findLast((log) => lastTerm(log) === term);
    const withoutLeader = written ? undefined : search(term - 1, options);
    if (withoutLeader) return withoutLeader;
    const older = all.filter((log) => lastTerm(log) < term);
    const leaders = [...options.entries()].sort(([, a], [, b]) => a.length - b.length);
    for (const [node, own] of leaders) {
      for (const log of own) {
        // A leader without entries of its own is tried only if it can explain another node's log.
        const explains = (other: Options) =>
          other !== own &&
          other.length === 1 &&
          other.some((each) => each.length > 0 && logStartsWith(log, each));
        if (written ? log !== written : !options.some(explains)) continue;
        const leadership = { term, node, log, options };
        for (const earlier of undo(leadership, older)) {
          const past = search(term === afterward ? term : term - 1, earlier);
          if (past) return [...past, leadership];
          if (budgetSteps <= 0) return undefined;
        }
      }
    }
    return undefined;
  }

  const found = search(
    afterward,
    logs.map((log) => all.filter((each) => compareUpToDate(each, log) === 0)),
  );
  return found ? { answer: 'possible', history: historyOf(found, logs) } : { answer: 'undecided' };
}

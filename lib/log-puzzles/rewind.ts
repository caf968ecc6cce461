// Proves that no run leads to some logs, by undoing their terms in every way, with every doubt decided in the logs' favor.
//
// Why no run is missed:
// 1. A node's term never decreases, and it refuses messages of earlier terms. So the steps of any run can be sorted by term. In a
//    term, at most one node is elected, and then it appends, and copies prefixes of its log.
// 2. We keep only the logs that some nodes must have had at the end of a term. A log that the leader could have copied is forgotten.
//    A node whose log we don't know may vote for anybody, and may be the leader. So knowing less never rules out a run.
// 3. If entries of a term have survived, they tell with which log its leader was elected.
// 4. Any other term had no leader, or one with any log: surviving entries, perhaps followed by some that have vanished since.
//    Vanished entries of the last surviving entry's term only break ties with a surviving log, and a tie already gets the vote, so we ignore them.
//    With those of a later term, the log has a "tail". We let it win any election, and vote as if it had no tail. But the tail
//    must have been started by a leader without one, in a term of which nothing has survived.

import type { ImpossibilityReason } from './contradictions.ts';
import type { Logs, Terms } from './logs.ts';
import {
  logBeforeTerm,
  compareUpToDate,
  listEntryPrefixes,
  highestTerm,
  lastTerm,
  majoritySize,
  logStartsWith,
} from './logs.ts';

interface Known {
  readonly log: Terms;
  readonly hasTail: boolean;
}

interface Rewinder {
  /** False only if no run that leads to the goal has these logs, on different nodes, at the end of this term. */
  readonly mayOccur: (term: number, logs: Logs) => boolean;
  /** The earliest election that was reached. */
  readonly obstacle: () => ImpossibilityReason;
}

const keyOf = ({ log, hasTail }: Known) => (lastTerm(log) * 100 + log.length) * (hasTail ? -1 : 1);

/** The goal must be free of direct contradictions. The term after its highest one stands for all later terms. */
export function createRewinder(goal: Logs, budgetSteps: number): Rewinder {
  const entries = listEntryPrefixes(goal);
  const afterward = highestTerm(goal) + 1;
  const written = new Map(entries.map((log) => [lastTerm(log), log]));
  const answers = new Map<string, boolean>();
  let earliest = afterward;

  /** What is known before the term, if its leader can end it with `log`. */
  function undo(
    term: number,
    known: readonly Known[],
    { log, hasTail }: Known,
  ): Known[] | undefined {
    const isLeaders = (other: Known) =>
      compareUpToDate(other.log, log) === 0 && !(other.hasTail && written.has(term));
    if (
      known.length === goal.length &&
      !known.some((other) => isLeaders(other) && (other.hasTail || !hasTail))
    ) {
      return undefined;
    }
    const rest = known.filter((other) =>
      other.hasTail ? !isLeaders(other) : other.log.length === 0 || !logStartsWith(log, other.log),
    );
    const candidate = logBeforeTerm(log, term);
    const refusals = rest.filter((other) => compareUpToDate(other.log, candidate) > 0).length;
    if (!hasTail && goal.length - refusals < majoritySize(goal.length)) return undefined;
    return [...rest, { log: candidate, hasTail }];
  }

  function* pasts(term: number, known: readonly Known[]): Generator<readonly Known[]> {
    const own = written.get(term);
    if (own) earliest = Math.min(earliest, term);
    else yield known;
    for (const hasTail of own ? [false] : [false, true]) {
      for (const log of own ? [own] : entries.filter((entry) => lastTerm(entry) < term)) {
        const past = undo(term, known, { log, hasTail });
        // A leader that explains no log only adds to what is known, so the term might as well have had none.
        if (past && (own || past.length <= known.length)) yield past;
      }
    }
  }

  function search(term: number, start: readonly Known[]): boolean {
    if (start.some(({ log }) => lastTerm(log) > term)) return false;
    if (term === 0) return true;
    const stateKey = (known: readonly Known[]) =>
      `${term} ${known
        .map(keyOf)
        .sort((a, b) => a - b)
        .join()}`;
    const key = stateKey(start);
    const answer = answers.get(key);
    if (answer !== undefined) return answer;
    const states = new Map([[key, start]]);
    for (const known of states.values()) {
      for (const past of pasts(term, known)) {
        if (budgetSteps-- <= 0 || search(term - 1, past)) {
          answers.set(key, true);
          return true;
        }
        if (term === afterward) states.set(stateKey(past), past);
      }
    }
    for (const failed of states.keys()) answers.set(failed, false);
    return false;
  }

  return {
    mayOccur: (term, logs) =>
      search(
        term,
        logs.map((log) => ({ log, hasTail: false })),
      ),
    obstacle: () => ({
      kind: 'no-history',
      term: earliest,
      candidate: logBeforeTerm(written.get(earliest) ?? [], earliest),
    }),
  };
}

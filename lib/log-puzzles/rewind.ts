// Proves that no run of Raft leads to a given set of logs, the "goal". It undoes their terms, from
// the last to the first, in every possible way, and decides every doubt in the goal's favor. If it
// still can't get back to term 0, the goal is impossible. An entry "survives" if the goal has it.
//
// Why no run is missed:
// 1. A node's term never decreases, and it refuses messages of earlier terms. So the steps of any
//    run can be sorted by term. In a term, at most one node is elected, and then it appends entries
//    and copies prefixes of its log.
// 2. We keep only the logs that some nodes must have had at the end of a term. A log that the
//    leader could have copied is forgotten. A node whose log we don't know may vote for anybody,
//    and may be the leader. So knowing less never rules out a run.
// 3. If entries of a term have survived, they tell with which log its leader was elected.
// 4. Any other term had no leader, or a leader with any log: surviving entries, perhaps followed by
//    some that have vanished since. Vanished entries of the last surviving entry's term only break
//    ties with a surviving log, and a tie already gets the vote, so we ignore them. If the vanished
//    entries are of a later term, the log has a "tail". We let such a log win any election, and
//    vote as if it had no tail. But the tail must have been started by a leader without a tail, in
//    a term of which nothing has survived.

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

/** A log that some node must have had: its surviving entries, and whether a tail followed them. */
interface KnownLog {
  readonly log: Terms;
  readonly hasTail: boolean;
}

interface Rewinder {
  /**
   * False only if no run to the goal has these logs, on different nodes, at the end of this term.
   */
  readonly mayOccur: (term: number, logs: Logs) => boolean;
  /** Explains why `mayOccur` returned false, by the earliest election that a search reached. */
  readonly obstacle: () => ImpossibilityReason;
}

/** Identifies a log by its last term and length (below 100): [1, 3] is 302, or -302 with a tail. */
const logKeyOf = ({ log, hasTail }: KnownLog) =>
  (lastTerm(log) * 100 + log.length) * (hasTail ? -1 : 1);

/** Identifies a state of the search, in which it doesn't matter which node has which log. */
function stateKeyOf(term: number, known: readonly KnownLog[]): string {
  const logKeys = known.map(logKeyOf).sort((a, b) => a - b);
  return `${term} ${logKeys.join()}`;
}

/**
 * The goal must be free of the contradictions in contradictions.ts. Once the searches have taken
 * `budgetSteps` in all, they assume that whatever is not yet ruled out may occur.
 */
export function createRewinder(goal: Logs, budgetSteps: number): Rewinder {
  const entries = listEntryPrefixes(goal);
  /** This term stands for any number of terms after the goal's last entry. */
  const finalTerm = highestTerm(goal) + 1;
  /** For each term with surviving entries, its leader's log up to the last of them. */
  const leaderLogs = new Map(entries.map((log) => [lastTerm(log), log]));
  const cache = new Map<string, boolean>();
  /** The lowest term with surviving entries that any search has got back to, for `obstacle`. */
  let earliestElection = finalTerm;
  let stepsLeft = budgetSteps;

  /** Whether the logs in `start` may exist at the end of `term`. */
  function search(term: number, start: readonly KnownLog[]): boolean {
    if (start.some(({ log }) => lastTerm(log) > term)) return false;
    if (term === 0) return true;

    const key = stateKeyOf(term, start);
    const cached = cache.get(key);
    if (cached !== undefined) return cached;

    // In most terms, `states` holds only `start`. But the final term stands for several terms, so
    // each state before it is added here, and the outer loop undoes the final term from there.
    const states = new Map([[key, start]]);
    for (const known of states.values()) {
      for (const earlier of listEarlierStates(term, known)) {
        const isOutOfBudget = stepsLeft <= 0;
        stepsLeft -= 1;
        if (isOutOfBudget || search(term - 1, earlier)) {
          cache.set(key, true);
          return true;
        }
        if (term === finalTerm) states.set(stateKeyOf(term, earlier), earlier);
      }
    }

    for (const failedKey of states.keys()) cache.set(failedKey, false);
    return false;
  }

  /** Yields what is known before the term, for each leader that it may have had, or for none. */
  function* listEarlierStates(
    term: number,
    known: readonly KnownLog[],
  ): Generator<readonly KnownLog[]> {
    const leaderLog = leaderLogs.get(term);
    if (leaderLog) {
      earliestElection = Math.min(earliestElection, term);
      const earlier = undoTerm(term, known, { log: leaderLog, hasTail: false });
      if (earlier) yield earlier;
      return;
    }

    // Nothing of this term has survived, so it had no leader, or a leader with any older log.
    yield known;
    const olderLogs = entries.filter((entry) => lastTerm(entry) < term);
    for (const hasTail of [false, true]) {
      for (const log of olderLogs) {
        const earlier = undoTerm(term, known, { log, hasTail });
        // Undoing a term adds the leader's log. Unless it also forgets a log, it only adds a
        // constraint, and is no better than a term without a leader.
        if (earlier && earlier.length <= known.length) yield earlier;
      }
    }
  }

  /** Returns what is known before the term, or undefined if `leader` can't have led it. */
  function undoTerm(
    term: number,
    known: readonly KnownLog[],
    leader: KnownLog,
  ): KnownLog[] | undefined {
    const { log, hasTail } = leader;
    const hasSurvivingEntries = leaderLogs.has(term);

    // Whether a known log may be the leader's log, or a full copy of it.
    const matchesLeader = (other: KnownLog) => {
      // By point 4, a term with surviving entries can't account for a tail.
      if (other.hasTail && hasSurvivingEntries) return false;
      return compareUpToDate(other.log, log) === 0;
    };

    // If every node's log is known, the leader must be one of those nodes. A leader that is elected
    // with a tail keeps it, so that node must have a tail, too.
    const mayBeLeader = (other: KnownLog) => matchesLeader(other) && (other.hasTail || !hasTail);
    if (known.length === goal.length && !known.some(mayBeLeader)) return undefined;

    // Forget the logs that the leader could have written or copied (point 2).
    const remaining = known.filter((other) => {
      if (other.hasTail) return !matchesLeader(other);
      const mayBeCopy = other.log.length > 0 && logStartsWith(log, other.log);
      return !mayBeCopy;
    });

    // The remaining logs were there at the election. A leader with a tail wins anyway (point 4).
    const candidate = logBeforeTerm(log, term);
    const refusals = remaining.filter((other) => compareUpToDate(other.log, candidate) > 0).length;
    if (!hasTail && goal.length - refusals < majoritySize(goal.length)) return undefined;
    return [...remaining, { log: candidate, hasTail }];
  }

  return {
    mayOccur(term, logs) {
      const known = logs.map((log) => ({ log, hasTail: false }));
      return search(term, known);
    },
    obstacle: () => ({
      kind: 'no-history',
      term: earliestElection,
      candidate: logBeforeTerm(leaderLogs.get(earliestElection) ?? [], earliestElection),
    }),
  };
}

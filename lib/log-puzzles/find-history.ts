// Decides whether Raft can produce a given set of logs, the "goal". To show that it can, this file
// finds a history of elections, appends, and copies, by undoing one term after another. For each
// node, it keeps its "options": the logs from which the later terms lead to the goal.
//
// It doesn't try every history, so failing proves nothing. The answer "impossible" comes only from
// contradictions.ts and rewind.ts.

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

/** One term of a history, and the node that leads it. */
interface Leadership {
  readonly term: number;
  readonly node: number;
  /** The leader's log, and everybody's options, at the end of the term. */
  readonly log: Terms;
  readonly options: readonly Options[];
}

/** Whether these logs, on different nodes, are not ruled out at the end of this term. */
type MayOccur = (term: number, logs: Logs) => boolean;

export function decidePossibility(logs: Logs, budgetSteps: number): Possibility {
  const reason = findLogContradiction(logs);
  if (reason) return { answer: 'impossible', reason };

  // Leaders after the goal's last entry wrote nothing that remains, but may have overwritten logs.
  // `finalTerm` stands for any number of such terms.
  const finalTerm = highestTerm(logs) + 1;
  const { mayOccur, obstacle } = createRewinder(logs, budgetSteps);
  if (!mayOccur(finalTerm, logs)) return { answer: 'impossible', reason: obstacle() };

  const leaderships = findLeaderships(logs, finalTerm, mayOccur, budgetSteps);
  if (!leaderships) return { answer: 'undecided' };
  return { answer: 'possible', history: buildHistory(leaderships, logs) };
}

/** Searches backward from the goal, depth first. Returns the leaderships from first to last. */
function findLeaderships(
  goal: Logs,
  finalTerm: number,
  mayOccur: MayOccur,
  budgetSteps: number,
): Leadership[] | undefined {
  // All options are elements of this array, so they can be compared by identity.
  const allLogs: Options = [[], ...listEntryPrefixes(goal)];
  const letters = new Map(allLogs.map((log, i) => [log, String.fromCharCode(65 + i)]));
  const seen = new Set<string>();
  let stepsLeft = budgetSteps;

  /** Identifies a state, with a letter per log. Which node has which options doesn't matter. */
  function stateKeyOf(term: number, options: readonly Options[]): string {
    const nodeKeys = options.map((logs) => logs.map((log) => letters.get(log)).join(''));
    return `${term} ${nodeKeys.toSorted().join()}`;
  }

  /** Finds leaderships up to `term` that leave each node with one of its options. */
  function search(term: number, options: readonly Options[]): Leadership[] | undefined {
    if (term === 0) return [];
    if (stepsLeft <= 0) return undefined;
    stepsLeft -= 1;

    const key = stateKeyOf(term, options);
    if (seen.has(key)) return undefined;
    seen.add(key);

    // A node with a single option must have that log, which may already rule out this state.
    const certainLogs = options.filter((logs) => logs.length === 1).flat();
    if (!mayOccur(term, certainLogs)) return undefined;

    // A term that has no entries in the goal may have had no leader.
    const writtenLog = allLogs.findLast((log) => lastTerm(log) === term);
    if (!writtenLog) {
      const withoutLeader = search(term - 1, options);
      if (withoutLeader) return withoutLeader;
    }

    const olderLogs = allLogs.filter((log) => lastTerm(log) < term);
    // The final term may have several leaders, so the search stays in it after undoing one.
    const previousTerm = term === finalTerm ? term : term - 1;
    for (const leadership of listLeaderships(term, options, writtenLog)) {
      for (const earlierOptions of undoTerm(leadership, olderLogs)) {
        const earlierLeaderships = search(previousTerm, earlierOptions);
        if (earlierLeaderships) return [...earlierLeaderships, leadership];
        if (stepsLeft <= 0) return undefined;
      }
    }
    return undefined;
  }

  const goalOptions = goal.map((log) => allLogs.filter((each) => compareUpToDate(each, log) === 0));
  return search(finalTerm, goalOptions);
}

/**
 * Yields the leaders to try for a term, the nodes with the fewest options first. If the goal has
 * entries of the term, `writtenLog` ends with the last of them, and the leader must have that log.
 * Otherwise, a leader is tried only if it could have copied a log that another node must have.
 */
function* listLeaderships(
  term: number,
  options: readonly Options[],
  writtenLog: Terms | undefined,
): Generator<Leadership> {
  const nodes = [...options.entries()].sort(([, a], [, b]) => a.length - b.length);
  for (const [node, leaderOptions] of nodes) {
    for (const log of leaderOptions) {
      const isWorthTrying = writtenLog
        ? log === writtenLog
        : options.some((other) => other !== leaderOptions && mustHavePrefixOf(log, other));
      if (isWorthTrying) yield { term, node, log, options };
    }
  }
}

/** Whether a node has only one option, and that is a nonempty prefix of `leaderLog`. */
const mustHavePrefixOf = (leaderLog: Terms, options: Options): boolean =>
  options.length === 1 && options.some((log) => log.length > 0 && logStartsWith(leaderLog, log));

/**
 * Yields every node's options before a term, once for each choice of voters. `olderLogs` has all
 * the logs that could exist then.
 */
function* undoTerm(leadership: Leadership, olderLogs: Options): Generator<Options[]> {
  const { term, node: leader, log: leaderLog, options } = leadership;
  const candidate = logBeforeTerm(leaderLog, term);
  const earlier = options.map((logs, node) => {
    if (node === leader) return olderLogs.filter((log) => compareUpToDate(log, candidate) === 0);

    // A follower can end the term with an option in two ways. The leader overwrites its log with
    // `copied`, which works unless the log already starts with that. Or its log is an option as is.
    const copied = findLongestCopy(logs, leaderLog);
    return olderLogs.filter((log) => !logStartsWith(log, copied) || logs.includes(log));
  });
  if (earlier.some((logs) => logs.length === 0)) return;

  // Some nodes vote for the leader whichever option they have. To complete the majority, other
  // nodes are restricted to the options with which they grant the vote.
  const grantsVote = (log: Terms) => compareUpToDate(candidate, log) >= 0;
  const certainVoters = nodesWhere(earlier, (logs) => logs.every(grantsVote));
  const swingVoters = nodesWhere(
    earlier,
    (logs) => logs.some(grantsVote) && !logs.every(grantsVote),
  );
  const missingVotes = majoritySize(options.length) - certainVoters.length;
  for (const voters of subsets(swingVoters, missingVotes)) {
    yield earlier.map((logs, node) => (voters.includes(node) ? logs.filter(grantsVote) : logs));
  }
}

/** The longest of a node's options that it can get by a copy from the leader, or the empty log. */
const findLongestCopy = (options: Options, leaderLog: Terms): Terms =>
  options.findLast((log) => logStartsWith(leaderLog, log)) ?? [];

function* subsets(items: readonly number[], size: number): Generator<number[]> {
  if (size <= 0) {
    yield [];
    return;
  }
  for (const [position, item] of items.entries()) {
    for (const rest of subsets(items.slice(position + 1), size - 1)) yield [item, ...rest];
  }
}

/**
 * Plays the leaderships forward from empty logs, and leaves out leaders that have nothing to do.
 */
function buildHistory(leaderships: readonly Leadership[], goal: Logs): MoveHistory {
  const history: Move[] = [];
  let logs: Logs = goal.map(() => []);
  let term = 0;

  for (const leadership of leaderships) {
    const { node, log, options } = leadership;
    // Several leaderships may share the final term, and each needs a term of its own.
    term = Math.max(term + 1, leadership.term);

    const newEntries = log.slice(logs[node]?.length);
    const moves = newEntries.map((): Move => ({ type: 'append', node, term }));
    for (const [to, wantedLogs] of options.entries()) {
      const currentLog = logs[to] ?? [];
      const isAsWanted = wantedLogs.some((wanted) => compareUpToDate(wanted, currentLog) === 0);
      if (to === node || isAsWanted) continue;
      moves.push({ type: 'copy', node, to, upTo: findLongestCopy(wantedLogs, log).length });
    }

    if (moves.length > 0) history.push(buildElectionMove(logs, node, term), ...moves);
    logs = moves.reduce(afterMove, logs);
  }
  return history;
}

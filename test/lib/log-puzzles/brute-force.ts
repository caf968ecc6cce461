// A second, naive model of Raft's logs, against which tests check `analyzeLogPuzzle`. It has three
// moves from Figure 2: a node is elected, a leader appends an entry, or a leader copies entries to
// a follower. A history is a list of moves. The model shares no code with the analysis.

import assert from 'node:assert/strict';
import type { LogAnalysis } from '../../../lib/log-puzzles/analyze.ts';
import type { MoveHistory, Logs } from '../../../lib/log-puzzles/logs.ts';

/** A log for each node. A log has a digit (in base 36) for the term of each entry, as in '112'. */
type Grid = readonly string[];

const digitOf = (term: number) => term.toString(36);

const gridOf = (logs: Logs): Grid => logs.map((log) => log.map(digitOf).join(''));

/** A grid as one string, such as '1,11,12'. It is the same for any order of the nodes. */
export const keyOf = (grid: Grid): string => grid.toSorted().join();

/** Turns a key into the lists of terms that the analysis takes. */
export const logsOf = (key: string): Logs =>
  key.split(',').map((log) => log.split('').map((digit) => parseInt(digit, 36)));

/** Whether the candidate's log is at least as up to date as the voter's (§5.4.1). */
function grantsVote(voterLog: string, candidateLog: string) {
  const voterTerm = voterLog.slice(-1);
  const candidateTerm = candidateLog.slice(-1);
  if (voterTerm !== candidateTerm) return voterTerm < candidateTerm;
  return voterLog.length <= candidateLog.length;
}

/** Whether a majority of the grid would vote for a candidate with this log. */
export const wins = (grid: Grid, log: string): boolean =>
  2 * grid.filter((voterLog) => grantsVote(voterLog, log)).length > grid.length;

/** The keys of all grids that leaders of these terms can produce, with logs up to `maxEntries`. */
export function reachable(
  start: Grid,
  firstTerm: number,
  lastTerm: number,
  maxEntries: number,
): Set<string> {
  const reached = new Set([keyOf(start)]);

  for (let term = firstTerm; term <= lastTerm; term++) {
    // The states during this term. Each is like a key, except that the leader's log comes first.
    const states = new Set<string>();
    const addState = (leaderLog: string, followers: Grid) =>
      states.add(`${leaderLog},${keyOf(followers)}`);

    // Elect each node that can win in a grid of the earlier terms.
    for (const key of reached) {
      const grid = key.split(',');
      for (const [node, log] of grid.entries()) {
        if (wins(grid, log)) addState(log, grid.toSpliced(node, 1));
      }
    }

    // Let the leader append or copy. This loop also visits the states that it adds.
    for (const state of states) {
      const [leaderLog = '', ...followers] = state.split(',');
      reached.add(keyOf([leaderLog, ...followers]));

      if (leaderLog.length < maxEntries) addState(leaderLog + digitOf(term), followers);

      for (let upTo = 1; upTo <= leaderLog.length; upTo++) {
        const copied = leaderLog.slice(0, upTo);
        for (const [node, log] of followers.entries()) {
          if (!log.startsWith(copied)) addState(leaderLog, followers.with(node, copied));
        }
      }
    }
  }
  return reached;
}

/** Plays a history from empty logs, and returns the grid. Throws at a move that Raft forbids. */
function playHistory(nodeCount: number, history: MoveHistory): Grid {
  const grid = Array.from({ length: nodeCount }, () => '');
  let leader = { node: -1, term: 0 };

  for (const move of history) {
    const log = grid[move.node]!;
    if (move.type === 'elect') {
      assert(move.term > leader.term, 'the term is new');
      assert(2 * new Set(move.voters).size > nodeCount, 'the voters are a majority');
      assert(move.voters.includes(move.node), 'the candidate votes for itself');
      assert(
        move.voters.every((voter) => grantsVote(grid[voter]!, log)),
        'no voter would refuse',
      );
      leader = move;
    }

    assert.equal(move.node, leader.node, 'only the leader moves');
    if (move.type === 'append') grid[move.node] += digitOf(leader.term);
    if (move.type === 'copy') {
      const copied = log.slice(0, move.upTo);
      assert(!grid[move.to]!.startsWith(copied), 'the follower lacks a copied entry');
      grid[move.to] = copied;
    }
  }
  return grid;
}

/** Throws unless each history in the analysis is legal, and proves what it is meant to prove. */
export function checkHistories({ logs, possible, votes, entries }: LogAnalysis): void {
  if (possible.answer !== 'possible') return;

  // The other histories continue the one that produces the puzzle's logs.
  const gridAfter = (history: MoveHistory) =>
    playHistory(logs.length, [...possible.history, ...history]);

  // An election changes no log, so this must still be the puzzle's grid.
  for (const { history } of votes) assert.deepEqual(gridAfter(history), gridOf(logs));

  for (const { index, term, safety } of entries) {
    if (safety.answer !== 'can-be-lost') continue;
    const isGone = gridAfter(safety.history).every((log) => log[index - 1] !== digitOf(term));
    assert(isGone, 'no node has the lost entry');
  }
}

/** Every grid of this size in which no log's terms decrease, in just one order of the nodes. */
export function allGrids(nodeCount: number, maxEntries: number, maxTerm: number): Grid[] {
  // This loop also visits the logs that it adds, and extends them in turn.
  const logs = [''];
  for (const log of logs) {
    if (log.length >= maxEntries) continue;
    for (let term = Number(log.at(-1) ?? 1); term <= maxTerm; term++) logs.push(`${log}${term}`);
  }

  // Add one node at a time, and keep each grid sorted.
  let grids: Grid[] = [[]];
  for (let node = 0; node < nodeCount; node++) {
    grids = grids.flatMap((grid) =>
      logs.filter((log) => log >= (grid.at(-1) ?? '')).map((log) => [...grid, log]),
    );
  }
  return grids;
}

// Tries every move of Figure 2 on tiny clusters, also with entries that vanish later, and checks an analysis against that.

import assert from 'node:assert/strict';
import type { LogAnalysis } from '../../../lib/log-puzzles/analyze.ts';
import type { MoveHistory, Logs } from '../../../lib/log-puzzles/logs.ts';

/** A log is a string here, with a digit for each entry, so that nothing is shared with the code under test. */
type Grid = readonly string[];

export const gridOf = (logs: Logs): Grid =>
  logs.map((log) => log.map((term) => term.toString(36)).join(''));
export const logsOf = (key: string): Logs =>
  key.split(',').map((log) => log.split('').map((digit) => parseInt(digit, 36)));
export const keyOf = (grid: Grid): string => grid.toSorted().join();
const grants = (voter: string, log: string) =>
  voter.slice(-1) === log.slice(-1) ? voter.length <= log.length : voter.slice(-1) < log.slice(-1);
export const wins = (grid: Grid, log: string): boolean =>
  2 * grid.filter((voter) => grants(voter, log)).length > grid.length;

/** The keys of all grids to which these terms can lead. */
export function reachable(
  start: Grid,
  firstTerm: number,
  lastTerm: number,
  entries: number,
): Set<string> {
  const all = new Set([keyOf(start)]);
  for (let term = firstTerm; term <= lastTerm; term++) {
    // The leader's log comes first.
    const led = new Set<string>();
    for (const grid of [...all].map((key) => key.split(',')))
      for (const [node, log] of grid.entries())
        if (wins(grid, log)) led.add(`${log},${keyOf(grid.toSpliced(node, 1))}`);
    for (const key of led) {
      const [log = '', ...others] = key.split(',');
      all.add(keyOf([log, ...others]));
      if (log.length < entries) led.add(`${log}${term.toString(36)},${keyOf(others)}`);
      for (let upTo = 1; upTo <= log.length; upTo++)
        for (const [node, other] of others.entries())
          if (!other.startsWith(log.slice(0, upTo)))
            led.add(`${log},${keyOf(others.with(node, log.slice(0, upTo)))}`);
    }
  }
  return all;
}

/** Throws at a move that Raft doesn't allow. */
function play(size: number, history: MoveHistory): Grid {
  const grid = Array.from({ length: size }, () => '');
  let leader = { node: -1, term: 0 };
  for (const move of history) {
    const log = grid[move.node]!;
    if (move.type === 'elect') {
      assert(move.term > leader.term && 2 * new Set(move.voters).size > size);
      assert(
        move.voters.includes(move.node) && move.voters.every((voter) => grants(grid[voter]!, log)),
      );
      leader = move;
    }
    assert.equal(move.node, leader.node);
    if (move.type === 'append') grid[move.node] += leader.term.toString(36);
    if (move.type === 'copy') {
      assert(!grid[move.to]!.startsWith(log.slice(0, move.upTo)));
      grid[move.to] = log.slice(0, move.upTo);
    }
  }
  return grid;
}

/** Throws unless each history is legal, and shows what it should. */
export function checkHistories({ logs, possible, votes, entries }: LogAnalysis): void {
  if (possible.answer !== 'possible') return;
  const after = (history: MoveHistory) => play(logs.length, [...possible.history, ...history]);
  for (const { history } of votes) assert.deepEqual(after(history), gridOf(logs));
  for (const { index, term, safety } of entries)
    if (safety.answer === 'can-be-lost')
      assert(after(safety.history).every((log) => log[index - 1] !== term.toString(36)));
}

/** Every choice of logs whose terms don't decrease, in one order of the nodes. */
export function allGrids(nodes: number, entries: number, terms: number): Grid[] {
  const logs = [''];
  for (const log of logs)
    for (let term = Number(log.at(-1) ?? 1); term <= terms && log.length < entries; term++)
      logs.push(`${log}${term}`);
  let grids: Grid[] = [[]];
  while (nodes-- > 0)
    grids = grids.flatMap((grid) =>
      logs.filter((log) => log >= (grid.at(-1) ?? '')).map((log) => [...grid, log]),
    );
  return grids;
}

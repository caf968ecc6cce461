// Benchmarks the solver of log puzzles. A puzzle is a grid like Figure 7 of the Raft paper, with
// the term of each entry in each node's log. The solver says whether Raft can produce those logs,
// and which entries are safe. It may also answer "undecided", so those puzzles are counted.

import type { Random } from '../../lib/cluster/random.ts';
import { randomFrom } from '../../lib/cluster/random.ts';
import type { LogAnalysis } from '../../lib/log-puzzles/analyze.ts';
import { analyzeLogPuzzle } from '../../lib/log-puzzles/analyze.ts';
import type { Logs, Terms } from '../../lib/log-puzzles/logs.ts';
import { median } from './support.ts';

/**
 * Draws a random grid. In each term, an earlier log grows by one to three entries, up to a length
 * of `entries`. Arbitrary terms would nearly always be refuted at a glance.
 */
export function sampleLogs(random: Random, nodes: number, entries: number, terms: number): Logs {
  const logs: Terms[] = [[]];
  // Half of the picks are among the four newest logs, which favors longer histories.
  const pickLog = () => random.pick(random.chance(0.5) ? logs : logs.slice(-4));

  for (let term = 1; term <= terms; term++) {
    let log = pickLog();
    for (let remaining = random.between(1, 3); remaining > 0 && log.length < entries; remaining--) {
      log = [...log, term];
      logs.push(log);
    }
  }
  return Array.from({ length: nodes }, pickLog);
}

export const isUndecided = ({ possible, entries }: LogAnalysis): boolean =>
  possible.answer === 'undecided' || entries.some(({ safety }) => safety.answer === 'undecided');

/** The logs of Figure 7, with the leader first. Each digit is the term of an entry. */
export const figure7: Logs = [
  '1114455666',
  '111445566',
  '1114',
  '11144556666',
  '111445566677',
  '1114444',
  '11122233333',
].map((log) => log.split('').map(Number));

function measureGrids(label: string, grids: readonly Logs[]): void {
  let undecided = 0;
  const durationsMs = grids.map((logs) => {
    const startMs = performance.now();
    if (isUndecided(analyzeLogPuzzle(logs))) undecided++;
    return performance.now() - startMs;
  });
  console.log(
    `  ${label.padEnd(32)} median ${median(durationsMs).toFixed(1)} ms, slowest ${Math.max(...durationsMs).toFixed(0)} ms, ${undecided} of ${grids.length} not decided`,
  );
}

export function benchLogs({ gridCount = 1000 } = {}): void {
  console.log('\nAnswering all questions about a grid of logs:');
  measureGrids('Figure 7', [figure7]);

  for (const { nodes, entries, terms } of [
    { nodes: 5, entries: 6, terms: 6 },
    { nodes: 5, entries: 12, terms: 20 },
    { nodes: 7, entries: 12, terms: 20 },
  ]) {
    const random = randomFrom(1);
    measureGrids(
      `${nodes} nodes, ${entries} entries, ${terms} terms`,
      Array.from({ length: gridCount }, () => sampleLogs(random, nodes, entries, terms)),
    );
  }
}

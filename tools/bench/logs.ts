// Measures how fast questions about logs are answered, and how many are not decided.

import type { Random } from '../../lib/cluster/random.ts';
import { randomFrom } from '../../lib/cluster/random.ts';
import type { LogAnalysis } from '../../lib/log-puzzles/analyze.ts';
import { analyzeLogPuzzle } from '../../lib/log-puzzles/analyze.ts';
import type { Logs, Terms } from '../../lib/log-puzzles/logs.ts';
import { median } from './support.ts';

/** Logs in which each term continues one earlier log. Arbitrary numbers would nearly always be refuted at a glance. */
export function sampleLogs(random: Random, nodes: number, entries: number, terms: number): Logs {
  const logs: Terms[] = [[]];
  const pick = () => random.pick(random.chance(0.5) ? logs : logs.slice(-4));
  for (let term = 1; term <= terms; term++) {
    let log = pick();
    for (let left = random.between(1, 3); left > 0 && log.length < entries; left--) {
      log = [...log, term];
      logs.push(log);
    }
  }
  return Array.from({ length: nodes }, pick);
}

export const isUndecided = ({ possible, entries }: LogAnalysis): boolean =>
  possible.answer === 'undecided' || entries.some(({ safety }) => safety.answer === 'undecided');

export const figure7: Logs = [
  '1114455666',
  '111445566',
  '1114',
  '11144556666',
  '111445566677',
  '1114444',
  '11122233333',
].map((log) => log.split('').map(Number));

function report(what: string, grids: readonly Logs[]): void {
  let undecided = 0;
  const ms = grids.map((logs) => {
    const begun = performance.now();
    if (isUndecided(analyzeLogPuzzle(logs))) undecided++;
    return performance.now() - begun;
  });
  console.log(
    `  ${what.padEnd(32)} median ${median(ms).toFixed(1)} ms, slowest ${Math.max(...ms).toFixed(0)} ms, ${undecided} of ${grids.length} not decided`,
  );
}

export function benchLogs(grids = 1000): void {
  console.log('\nAnswering all questions about a grid of logs:');
  report('Figure 7', [figure7]);
  for (const [nodes, entries, terms] of [
    [5, 6, 6],
    [5, 12, 20],
    [7, 12, 20],
  ] as const) {
    const random = randomFrom(1);
    report(
      `${nodes} nodes, ${entries} entries, ${terms} terms`,
      Array.from({ length: grids }, () => sampleLogs(random, nodes, entries, terms)),
    );
  }
}

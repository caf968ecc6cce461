// analyzeLogs, as a teacher calls it, and against what happens in the simulator.

import test from 'tape';
import { analyzeLogs, Run, solution } from '../../../apps/api/index.ts';
import { compareUpToDate, logStartsWith } from '../../../lib/log-puzzles/logs.ts';
import { logPuzzleLimits } from '../../../lib/log-puzzles/limits.ts';
import { parseLogs } from '../../../lib/log-puzzles/parse.ts';
import { figure7 } from '../../../tools/bench/logs.ts';
import { longTest } from '../../tiers.ts';

test('analyzeLogs answers for Figures 7 and 8, and where counting copies misleads', async (t) => {
  for (const [text, possible, winners, safeUpTo] of [
    ['1 2 4, 1 2, 1 2, 1, 1 3', true, 'ABCE', 1],
    ['1 2 4, 1 2 4, 1 2 4, 1, 1 3', true, 'ABC', 3],
    ['1 1 4, 1 3, 1 3, 2, -', true, 'ABC', 0],
    ['1, 1, -', true, 'AB', 1],
    ['1 3', true, 'A', 2],
    ['-, -, -', true, 'ABC', 0],
    ['1 2, 1 3, 1 4', false, 'BC', undefined],
  ] as const)
    t.deepEqual(
      analyzeLogs(parseLogs(text).logs),
      { possible, canWin: winners.split(''), safeUpTo },
      text,
    );
  t.deepEqual(analyzeLogs(figure7), { possible: true, canWin: ['A', 'B', 'D', 'E'], safeUpTo: 9 });
});

test('analyzeLogs refuses what is beyond its limits', async (t) => {
  t.throws(() => analyzeLogs(Array.from({ length: 8 }, () => [1])), /limit is 7 nodes/);
  t.throws(() => analyzeLogs([Array.from({ length: 13 }, () => 1)]), /limit is 12/);
  t.throws(() => analyzeLogs([[21]]), /from 1 to 20/);
});

longTest(
  'simulated logs are possible, what was committed is safe, and what is safe stays',
  async (t) => {
    const faults = { drop: 0.3, partitionEveryMs: 300, requestEveryMs: 100 };
    const wrong = new Set<string>();
    const seen = { grids: 0, committed: 0, lost: 0 };
    for (let seed = 1; seed <= 40; seed++) {
      const nodes = ['A', 'B', 'C', 'D', 'E'].slice(0, 3 + (seed % 3));
      const run = new Run(solution(8), { nodes, seed });
      const logOf = (node: string) => run.log(node).map(({ term }) => term);
      let committed = 0;
      let safe: number[] = [];
      let earlier: number[][] = [];
      run.listen(() => {
        committed = Math.max(committed, ...nodes.map((node) => run.stateOf(node).commitIndex));
        if (!run.leaders().every((node) => logStartsWith(logOf(node), safe)))
          wrong.add(`${seed}: a leader lacks a safe entry`);
      });
      for (let round = 0; round < 25; round++) {
        run.runFor(240, faults);
        // Few entries would be lost otherwise.
        for (const leader of run.leaders()) run.request(leader, `x=${round}`);
        for (const node of nodes) run.crash(node);
        run.settle();
        for (const node of nodes) run.restart(node);
        const logs = nodes.map(logOf);
        if (
          logs.some(
            (log) =>
              log.length > logPuzzleLimits.entries || Math.max(...log) > logPuzzleLimits.term,
          )
        )
          break;
        const { possible, safeUpTo = -1 } = analyzeLogs(logs);
        if (!possible) wrong.add(`${seed}: not possible`);
        if (safeUpTo < Math.max(committed, safe.length)) wrong.add(`${seed}: too little is safe`);
        seen.grids++;
        if (committed > 0) seen.committed++;
        if (earlier.some((old) => !logs.some((log) => logStartsWith(log, old)))) seen.lost++;
        earlier = logs;
        safe = logs.toSorted(compareUpToDate).at(-1)!.slice(0, safeUpTo);
      }
    }
    t.deepEqual([...wrong], []);
    t.ok(
      seen.committed > 100 && seen.lost > 5,
      `the runs commit and lose entries: ${JSON.stringify(seen)}`,
    );
  },
);

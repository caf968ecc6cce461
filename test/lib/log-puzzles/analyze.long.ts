// Compares the answers for all small grids with a search that leaves out no move.

import test from 'tape';
import { analyzeLogPuzzle } from '../../../lib/log-puzzles/analyze.ts';
import { allGrids, checkHistories, keyOf, logsOf, reachable, wins } from './brute-force.ts';

test('small logs are possible exactly if some moves lead to them', async (t) => {
  for (const [nodes, entries, terms] of [
    [2, 3, 4],
    [3, 3, 5],
    [4, 2, 5],
    [5, 2, 4],
  ] as const) {
    const reached = reachable(
      Array.from({ length: nodes }, () => ''),
      1,
      terms + 2,
      entries,
    );
    const keys = allGrids(nodes, entries, terms).map(keyOf);
    const wrong = keys.filter((key) => {
      const analysis = analyzeLogPuzzle(logsOf(key));
      checkHistories(analysis);
      return analysis.possible.answer !== (reached.has(key) ? 'possible' : 'impossible');
    });
    t.deepEqual(wrong, [], `${keys.length} grids of ${nodes} nodes`);
  }
});

test('no moves in two more terms let a node without a safe entry win', async (t) => {
  for (const [nodes, entries, terms] of [
    [3, 3, 4],
    [4, 2, 4],
    [5, 2, 3],
  ] as const) {
    let checked = 0;
    const wrong = allGrids(nodes, entries, terms).filter((grid) => {
      const safe = analyzeLogPuzzle(logsOf(keyOf(grid))).entries.findLast(
        ({ safety }) => safety.answer === 'safe',
      );
      if (!safe) return false;
      checked++;
      return [...reachable(grid, terms + 1, terms + 2, 3)]
        .map((key) => key.split(','))
        .some((later) =>
          later.some((log) => log[safe.index - 1] !== `${safe.term}` && wins(later, log)),
        );
    });
    t.deepEqual([wrong, checked > 100], [[], true], `${checked} grids of ${nodes} nodes`);
  }
});

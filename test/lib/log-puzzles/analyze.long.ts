// `analyzeLogPuzzle` takes a log for each node (a grid), and says whether Raft can produce them,
// and which entries are safe (every future leader has them). These tests compare its answers for
// all small grids with a search that tries every election, append, and copy.

import test from 'tape';
import { analyzeLogPuzzle } from '../../../lib/log-puzzles/analyze.ts';
import { isNightly, sampleUnlessNightly } from '../../tiers.ts';
import { allGrids, checkHistories, keyOf, logsOf, reachable, wins } from './brute-force.ts';

test('a small grid is called possible exactly if some moves lead to it', async (t) => {
  const sizes = [
    { nodes: 2, maxEntries: 3, maxTerm: 4 },
    { nodes: 3, maxEntries: 3, maxTerm: isNightly ? 5 : 4 },
    { nodes: 4, maxEntries: 2, maxTerm: isNightly ? 5 : 4 },
    { nodes: 5, maxEntries: 2, maxTerm: 4 },
  ];

  for (const { nodes, maxEntries, maxTerm } of sizes) {
    const emptyLogs = Array.from({ length: nodes }, () => '');
    // The search has two extra terms, for leaders that leave no entries of their own.
    const reached = reachable(emptyLogs, 1, maxTerm + 2, maxEntries);
    const keys = allGrids(nodes, maxEntries, maxTerm).map(keyOf);

    const misjudged = [];
    for (const key of keys) {
      const analysis = analyzeLogPuzzle(logsOf(key));
      // This throws if the moves that the analysis offers as proof are wrong.
      checkHistories(analysis);
      const expected = reached.has(key) ? 'possible' : 'impossible';
      if (analysis.possible.answer !== expected) misjudged.push(key);
    }

    t.deepEqual(misjudged, [], `${keys.length} grids of ${nodes} nodes`);
  }
});

/** Whether a node that lacks the entry can win an election. A log has a digit for each entry. */
function canWinWithout({ index, term }, grid) {
  return grid.some((log) => log[index - 1] !== `${term}` && wins(grid, log));
}

test('if an entry is called safe, no node can win without it after two more terms', async (t) => {
  const sizes = [
    { nodes: 3, maxEntries: 3, maxTerm: 4 },
    { nodes: 4, maxEntries: 2, maxTerm: 4 },
    { nodes: 5, maxEntries: 2, maxTerm: 3 },
  ];
  const maxEntriesLater = 3;

  for (const { nodes, maxEntries, maxTerm } of sizes) {
    const refuted = [];
    let checked = 0;

    for (const grid of sampleUnlessNightly(allGrids(nodes, maxEntries, maxTerm), 1)) {
      const { entries } = analyzeLogPuzzle(logsOf(keyOf(grid)));
      const lastSafe = entries.findLast(({ safety }) => safety.answer === 'safe');
      if (!lastSafe) continue;

      checked++;
      const laterKeys = [...reachable(grid, maxTerm + 1, maxTerm + 2, maxEntriesLater)];
      if (laterKeys.some((key) => canWinWithout(lastSafe, key.split(',')))) refuted.push(grid);
    }

    t.deepEqual(
      [refuted, checked > (isNightly ? 100 : 30)],
      [[], true],
      `none of ${checked} grids of ${nodes} nodes is refuted, and enough are checked`,
    );
  }
});

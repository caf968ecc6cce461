// The answers about logs: their reasons, their histories, and how often there is none.

import test from 'tape';
import { randomFrom } from '../../../lib/cluster/random.ts';
import { analyzeLogPuzzle } from '../../../lib/log-puzzles/analyze.ts';
import { parseLogs } from '../../../lib/log-puzzles/parse.ts';
import { isUndecided, sampleLogs } from '../../../tools/bench/logs.ts';
import { checkHistories } from './brute-force.ts';
import { longTest } from '../../tiers.ts';

test('impossible logs get the simplest reason', async (t) => {
  for (const [text, reason] of [
    ['1, 1 3 2', { kind: 'terms-decrease', node: 1, index: 3 }],
    ['1 3, 2 3, -', { kind: 'log-matching', nodes: [0, 1], index: 2, term: 3, differAt: 1 }],
    ['1 2, 2, -', { kind: 'term-starts-twice', nodes: [0, 1], term: 2, indexes: [2, 1] }],
    ['1, 2, 3', { kind: 'no-majority', term: 3, candidate: [], rivals: [[1], [2]] }],
    ['1, 1, 2 2, 2 3', { kind: 'no-history', term: 2, candidate: [] }],
  ] as const)
    t.deepEqual(
      analyzeLogPuzzle(parseLogs(text).logs).possible,
      { answer: 'impossible', reason },
      text,
    );
});

test('a safe entry names the nodes that keep it', async (t) => {
  const [first] = analyzeLogPuzzle(parseLogs('1 2 4, 1 2, 1 2, 1, 1 3').logs).entries;
  t.deepEqual(first?.safety, {
    answer: 'safe',
    reason: { keepers: [0, 1, 2, 4], upTo: 1, floor: [1, 2] },
  });
});

test('a search that runs out of steps decides nothing', async (t) => {
  const { possible, safeUpTo } = analyzeLogPuzzle(parseLogs('1 1 4, 1 3, 1 3, 2, -').logs, 0);
  t.deepEqual([possible.answer, safeUpTo], ['undecided', undefined]);
});

longTest('over 99% of sampled grids are decided, with histories that Raft allows', async (t) => {
  const random = randomFrom(1);
  for (const [nodes, entries, terms] of [
    [5, 6, 6],
    [5, 12, 20],
    [7, 12, 20],
  ] as const) {
    const all = Array.from({ length: 300 }, () =>
      analyzeLogPuzzle(sampleLogs(random, nodes, entries, terms)),
    );
    t.doesNotThrow(() => all.forEach(checkHistories));
    t.ok(all.filter(isUndecided).length < 3, `${nodes} nodes`);
  }
});

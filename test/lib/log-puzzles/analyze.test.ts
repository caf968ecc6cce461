// `analyzeLogPuzzle` says whether Raft can produce some logs, and which entries are safe (every
// future leader has them). "1 3, 2, -" is the logs of nodes 0 to 2, with a term for each entry,
// and "-" for an empty log. A history is a list of elections, appends, and copies that is a proof.

import test from 'tape';
import { randomFrom } from '../../../lib/cluster/random.ts';
import { analyzeLogPuzzle } from '../../../lib/log-puzzles/analyze.ts';
import { parseLogs } from '../../../lib/log-puzzles/parse.ts';
import { isUndecided, sampleLogs } from '../../../tools/bench/logs.ts';
import { checkHistories } from './brute-force.ts';
import { longTest } from '../../tiers.ts';

const analyze = (text, budgetSteps?: number) => analyzeLogPuzzle(parseLogs(text).logs, budgetSteps);

test('impossible logs get the simplest reason that applies', async (t) => {
  const cases = [
    { text: '1, 1 3 2', reason: { kind: 'terms-decrease', node: 1, index: 3 } },
    {
      text: '1 3, 2 3, -',
      reason: { kind: 'log-matching', nodes: [0, 1], index: 2, term: 3, differAt: 1 },
    },
    {
      text: '1 2, 2, -',
      reason: { kind: 'term-starts-twice', nodes: [0, 1], term: 2, indexes: [2, 1] },
    },
    // The leader of term 3 was elected with an empty log, but both other nodes would refuse that.
    {
      text: '1, 2, 3',
      reason: { kind: 'no-majority', term: 3, candidate: [], rivals: [[1], [2]] },
    },
    // No short argument applies, but a search finds no way to elect the leader of term 2.
    { text: '1, 1, 2 2, 2 3', reason: { kind: 'no-history', term: 2, candidate: [] } },
  ];

  for (const { text, reason } of cases) {
    t.deepEqual(analyze(text).possible, { answer: 'impossible', reason }, text);
  }
});

test('the reason why an entry is safe names the nodes that keep it', async (t) => {
  const [firstEntry] = analyze('1 2 4, 1 2, 1 2, 1, 1 3').entries;

  // Only the keepers can win, since every majority includes one of them, and only their logs are at
  // least as up to date as `floor`. They all agree up to index `upTo`.
  t.deepEqual(firstEntry?.safety, {
    answer: 'safe',
    reason: { keepers: [0, 1, 2, 4], upTo: 1, floor: [1, 2] },
  });
});

test('a search without any steps decides neither what is possible nor what is safe', async (t) => {
  const budgetSteps = 0;

  const { possible, safeUpTo } = analyze('1 1 4, 1 3, 1 3, 2, -', budgetSteps);

  t.deepEqual([possible.answer, safeUpTo], ['undecided', undefined]);
});

longTest('over 99% of random puzzles are decided, with histories that Raft allows', async (t) => {
  const random = randomFrom(1);
  const sampleCount = 300;
  const sizes = [
    { nodes: 5, maxEntries: 6, maxTerm: 6 },
    { nodes: 5, maxEntries: 12, maxTerm: 20 },
    // The largest puzzles that a reader may enter.
    { nodes: 7, maxEntries: 12, maxTerm: 20 },
  ];

  for (const { nodes, maxEntries, maxTerm } of sizes) {
    const analyses = Array.from({ length: sampleCount }, () =>
      analyzeLogPuzzle(sampleLogs(random, nodes, maxEntries, maxTerm)),
    );

    t.doesNotThrow(() => analyses.forEach(checkHistories));
    t.ok(analyses.filter(isUndecided).length < sampleCount / 100, `${nodes} nodes`);
  }
});

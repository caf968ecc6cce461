// A run shows what it claims: it starts from logs that Raft can produce, and its outcome has the reason that it gives.

import test from 'tape';
import { chapters } from '../../chapters/chapters.ts';
import { Run } from '../../lib/cluster/run.ts';
import { resolveChapterNode } from '../../lib/chapter/scenario.ts';
import { decidePossibility } from '../../lib/log-puzzles/find-history.ts';
import { logOf } from '../../lib/node/log.ts';
import { runNamed } from '../support.ts';
import { longTest } from '../tiers.ts';

longTest('no run with a page starts from logs that Raft cannot have produced by that term', (t) => {
  for (const chapter of chapters) {
    for (const scenario of chapter.scenarios.filter(({ start }) => start)) {
      const run = new Run(resolveChapterNode(chapter, scenario), scenario);
      const logs = scenario.nodes.map((node) => logOf(run.stateOf(node)).toJSON());
      // A snapshot hides the terms of its entries.
      if (!logs.every((log) => Array.isArray(log))) continue;
      const terms = logs.map((log) => log.map(({ term }) => term));
      const found = decidePossibility(terms, 50_000);
      const reached = Math.max(...scenario.nodes.map((node) => run.stateOf(node).currentTerm ?? 0));
      t.ok(
        found.answer === 'possible' &&
          found.history.every((move) => move.type !== 'elect' || move.term <= reached),
        `${chapter.name}/${scenario.name}`,
      );
    }
  }
  t.end();
});

test('the leader that has removed itself refuses B because of its log, not because it has just restarted', (t) => {
  const { steps } = runNamed('11-membership', 'still-needed').trace;
  const refusals = steps
    .flatMap(({ fired = [] }) => fired)
    .flatMap(({ rule, refused }) => (rule === 'grant-pre-vote' ? (refused ?? []) : []));
  t.deepEqual(refusals, ["the candidate's log is at least as up to date"]);
  t.end();
});

// A scenario (a scripted run in a lesson) must rest on true premises: it starts from logs that Raft
// can produce, and its outcome has the reason that it gives.

import test from 'tape';
import { chapters } from '../../chapters/chapters.ts';
import { Run } from '../../lib/cluster/run.ts';
import { resolveChapterNode } from '../../lib/chapter/scenario.ts';
import { decidePossibility } from '../../lib/log-puzzles/find-history.ts';
import { logOf } from '../../lib/node/log.ts';
import { runNamed } from '../support.ts';
import { longTest } from '../tiers.ts';

const searchBudgetSteps = 50_000;

longTest("a scenario starts from logs that Raft can produce by the nodes' current term", (t) => {
  for (const chapter of chapters) {
    for (const scenario of chapter.scenarios.filter(({ start }) => start)) {
      const run = new Run(resolveChapterNode(chapter, scenario), scenario);
      const states = scenario.nodes.map((node) => run.stateOf(node));
      const logs = states.map((state) => logOf(state).toJSON());
      // A compacted log is no array, and its snapshot hides the terms of its entries.
      if (!logs.every((log) => Array.isArray(log))) continue;
      const termsByLog = logs.map((log) => log.map(({ term }) => term));
      const highestTerm = Math.max(...states.map(({ currentTerm }) => currentTerm ?? 0));

      // This searches for a history of Raft that leads to these logs.
      const { answer, history } = decidePossibility(termsByLog, searchBudgetSteps);

      const isLaterElection = (move) => move.type === 'elect' && move.term > highestTerm;
      const isPossibleByThen = answer === 'possible' && !history.some(isLaterElection);
      t.ok(isPossibleByThen, `${chapter.name}/${scenario.name}`);
    }
  }
  t.end();
});

test("in still-needed, A refuses B's pre-vote because of B's log, not because A has just restarted", (t) => {
  // A appends an entry that removes itself, and crashes before B gets that entry.
  const { steps } = runNamed('11-membership', 'still-needed').trace;

  const failedConditions = steps
    .flatMap(({ fired = [] }) => fired)
    .filter(({ rule }) => rule === 'grant-pre-vote')
    .flatMap(({ refused }) => refused ?? []);

  t.deepEqual(failedConditions, ["the candidate's log is at least as up to date"]);
  t.end();
});

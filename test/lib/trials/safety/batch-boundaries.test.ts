// A batch is the most entries that a leader sends in one message. Some mistakes show only if a
// batch ends at a certain index, so the grader measures a node's batch size, and fits its runs to
// it. A design is a set of choices from which `nodeWith` builds a node; `hosts` has correct ones.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { measureBatchSize } from '../../../../lib/trials/drivers/batch-size.ts';
import {
  backoffByHint,
  backoffByOldRequests,
  batchOfOldEntries,
} from '../../../../lib/trials/safety/batch-boundaries.ts';
import { staleMatchIndex } from '../../../../lib/trials/safety/stale-match-index.ts';
import { hosts } from '../../../plain/family/hosts.ts';
import { assignmentFor, catchOf } from '../../../plain/family/marks.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { longTest } from '../../../tiers.ts';

/** It sends batches of eight entries, and backs off by whole terms. */
const baseDesign = hosts['eight-by-term'];

/** Mistakes that can be planted in any design. */
const repairMistakes = [
  'acknowledges-its-whole-log',
  'commits-past-the-request',
  'keeps-progress-when-reelected',
  'counts-old-acknowledgments',
];

/** Asserts that the runs under test find a design safe, and unsafe with each of these mistakes. */
function assertUnsafeOnlyWithMistakes(t, design, mistakes, assignment = assignmentFor(design)) {
  const scripts = [staleMatchIndex, backoffByHint, backoffByOldRequests, batchOfOldEntries];
  const plans = planRuns(assignment, 1).filter(({ script }) => scripts.includes(script));

  // `catchOf` returns the first safety check that fails, if any.
  t.equal(catchOf(design, assignment, plans), undefined, 'safe without a mistake');
  for (const mistake of mistakes) {
    t.ok(catchOf({ ...design, mistake }, assignment, plans), `unsafe with ${mistake}`);
  }
}

test('batches of up to 100 entries are measured, with or without pipelining', (t) => {
  // The first measurement uses a log of 12 entries, so the sizes around 12 are edge cases.
  const sizes = [1, 8, 11, 12, 13, 100];

  for (const design of [baseDesign, hosts['twenty-pipelined']]) {
    const measure = (entriesPerMessage) =>
      measureBatchSize(nodeWith({ ...design, entriesPerMessage }));

    t.deepEqual(sizes.map(measure), sizes);
    t.equal(measure(Infinity), undefined, 'a node without a limit has no batch size');
  }
  t.end();
});

/** It sends batches of 37, and doesn't reply to a request from an earlier term. */
const dropsStaleRequests = { ...baseDesign, entriesPerMessage: 37, staleRequests: 'dropped' };

const designsByTrait = {
  'sends 100 entries at once': hosts['hundred-by-term'],
  'pipelines its requests': hosts['twenty-pipelined'],
  'has CheckQuorum, pre-votes, and snapshots': hosts['with-snapshots'],
  'goes back to the commitIndex of a follower': { ...dropsStaleRequests, backoff: 'commitIndex' },
  'goes back with every rejection': {
    ...dropsStaleRequests,
    backoff: 'oneEntry',
    rejections: 'blind',
  },
  'heeds only a rejection at nextIndex': {
    ...baseDesign,
    backoff: 'oneEntry',
    rejections: 'latest',
  },
};

for (const [trait, design] of Object.entries(designsByTrait)) {
  longTest(`a node that ${trait} is found unsafe only with a mistake`, (t) => {
    assertUnsafeOnlyWithMistakes(t, design, [...repairMistakes, 'commits-entries-of-old-terms']);
    t.end();
  });
}

longTest('the first assignments that repair logs already catch the mistakes in repairing', (t) => {
  for (const name of ['05-conflict-backoff', 'capstone-repair', 'capstone-restart']) {
    assertUnsafeOnlyWithMistakes(t, baseDesign, repairMistakes, assignmentNamed(name));
  }
  t.end();
});

// Runs that fit a node catch mistakes whatever its batch size, its backoff, and the names of its fields.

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

const mistakes = [
  'acknowledges-its-whole-log',
  'commits-past-the-request',
  'keeps-progress-when-reelected',
  'counts-old-acknowledgments',
];
const base = hosts['eight-by-term'];

function tellsApart(t, design, planted, assignment = assignmentFor(design)) {
  const trials = [staleMatchIndex, backoffByHint, backoffByOldRequests, batchOfOldEntries];
  const plans = planRuns(assignment, 1).filter(({ script }) => trials.includes(script));
  t.equal(catchOf(design, assignment, plans), undefined);
  for (const mistake of planted) t.ok(catchOf({ ...design, mistake }, assignment, plans), mistake);
}

test('batches of up to 100 entries are measured, with or without pipelining', (t) => {
  for (const host of [base, hosts['twenty-pipelined']]) {
    const sizeOf = (entriesPerMessage) =>
      measureBatchSize(nodeWith({ ...host, entriesPerMessage }));
    const sizes = [1, 8, 11, 12, 13, 100];
    t.deepEqual(sizes.map(sizeOf), sizes);
    t.equal(sizeOf(Infinity), undefined);
  }
  t.end();
});

const noOldRejections = { ...base, entriesPerMessage: 37, staleRequests: 'dropped' };
const designs = {
  'sends 100 entries at once': hosts['hundred-by-term'],
  'pipelines its requests': hosts['twenty-pipelined'],
  'has CheckQuorum, pre-votes, and snapshots': hosts['with-snapshots'],
  'goes back to the commitIndex of a follower': { ...noOldRejections, backoff: 'commitIndex' },
  'goes back with every rejection': {
    ...noOldRejections,
    backoff: 'oneEntry',
    rejections: 'blind',
  },
  'heeds only a rejection at nextIndex': { ...base, backoff: 'oneEntry', rejections: 'latest' },
};

for (const [trait, design] of Object.entries(designs)) {
  longTest(`a node that ${trait} is unsafe only with a mistake`, (t) => {
    tellsApart(t, design, [...mistakes, 'commits-entries-of-old-terms']);
    t.end();
  });
}

longTest('chapters and milestones catch these mistakes as soon as logs are repaired', (t) => {
  for (const name of ['05-conflict-backoff', 'capstone-repair', 'capstone-restart'])
    tellsApart(t, base, mistakes, assignmentNamed(name));
  t.end();
});

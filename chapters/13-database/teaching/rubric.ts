// How chapter 13 is graded: by the features of chapter 11, and by the number of messages. A
// database takes snapshots less often, so its logs need not be short. The points for safety require
// the `idea` goal, while a `difference` only earns the student a note (see lib/chapter/rubric.ts).

import { goalRun } from '../../../lib/chapter/graded-run.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import { leaderSendsBeforeWriting } from '../../../lib/checks/properties/advisory.ts';
import { difference } from '../../../lib/checks/stakes.ts';
import {
  batchedReads,
  batchedWrites,
  largeMessages,
} from '../../../lib/trials/liveness/batching.ts';
import { rubric as membershipRubric } from '../../11-membership/teaching/rubric.ts';

export const rubric = rubricOf(membershipRubric.features, {
  idea: [batchedWrites],
  checks: [
    difference(
      leaderSendsBeforeWriting,
      'A leader writes a new entry before it sends it. That is safe, but the client waits for two disk writes in a row.',
    ),
  ],
  runs: [goalRun(batchedReads), goalRun(largeMessages)],
});

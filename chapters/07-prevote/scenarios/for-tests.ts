// The runs of chapter 7 that no page shows. Only the tests and the grader play them.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { elections } from '../../03-voting/scenarios/elections.ts';
import { overtaken, redirect } from '../../04-replication/scenarios/entries.ts';
import { lateRefusal } from '../../05-conflict-backoff/scenarios/repairs.ts';
import { lateAnswer, leaderStepsDown } from '../../06-partitions/scenarios/quorum.ts';
import { healed } from '../../06-partitions/scenarios/two-sides.ts';
import { countedOnce, lateVote } from './out-of-date.ts';
import { newerLog } from './pre-votes.ts';
import { formerAnswer } from './stickiness.ts';
import { withPreVotes } from './with-pre-votes.ts';

/** Elections that go the same way when pre-votes come first. */
const sameElections = elections.filter(({ name }) =>
  ['clean-election', 'stale-candidate', 'duplicate-vote', 'old-leader'].includes(name),
);

export const testScenarios: readonly Scenario[] = [
  newerLog,
  countedOnce,
  lateVote,
  formerAnswer,
  ...[healed, leaderStepsDown, lateAnswer, lateRefusal, overtaken, redirect, ...sameElections].map(
    withPreVotes,
  ),
];

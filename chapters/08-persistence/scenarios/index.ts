// The recorded runs of chapter 8.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { betweenTwoWrites, replyAfterWrite, replyTooEarly } from './logs.ts';
import { executedTwice, wholeCluster } from './restarts.ts';
import { leaderRestarts, ownVote, termWithoutVote, voteRemembered } from './votes.ts';

export const scenarios: readonly Scenario[] = [
  voteRemembered,
  termWithoutVote,
  ownVote,
  replyTooEarly,
  replyAfterWrite,
  betweenTwoWrites,
  leaderRestarts,
  wholeCluster,
  executedTwice,
];

export { testScenarios } from './for-tests.ts';

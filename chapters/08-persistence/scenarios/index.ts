// The recorded runs of chapter 8.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { betweenTwoWrites, replyAfterWrite, replyTooEarly } from './logs.ts';
import { executedTwice, wholeCluster } from './restarts.ts';
import { leaderRestarts, ownVote, termWithoutVote, voteRemembered } from './votes.ts';

export const scenarios: readonly Scenario[] = [
  voteRemembered,
  replyTooEarly,
  termWithoutVote,
  betweenTwoWrites,
  wholeCluster,
  leaderRestarts,
  executedTwice,
  ownVote,
  replyAfterWrite,
];

export { testScenarios } from './for-tests.ts';

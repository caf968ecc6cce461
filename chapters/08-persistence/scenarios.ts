// The recorded runs of chapter 8.

import type { Scenario } from '../../lib/chapter/scenario.ts';
import { betweenTwoWrites, replyAfterWrite, replyTooEarly } from './scenarios/logs.ts';
import { executedTwice, wholeCluster } from './scenarios/restarts.ts';
import { leaderRestarts, ownVote, termWithoutVote, voteRemembered } from './scenarios/votes.ts';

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

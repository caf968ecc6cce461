// How chapter 1 is graded. Checks must hold at every step, and goals must be reached by a deadline.
// A `departure` is a check whose violation contradicts the paper, and fails a small test. Each
// check comes with a sentence about the harm. A node earns the points for safety only if it reaches
// the goals under `idea`. This chapter guarantees nothing yet, so a node earns them by replacing a
// leader that crashes.

import { roleTimerIsRunning } from '../../../lib/checks/properties/election.ts';
import { needlessElections } from '../../../lib/checks/harms.ts';
import {
  leadersAreFollowed,
  newLeaderSendsHeartbeats,
} from '../../../lib/checks/properties/rpc-handling.ts';
import { departure } from '../../../lib/checks/stakes.ts';
import { fixedRun, goalRun } from '../../../lib/chapter/graded-run.ts';
import type { Feature } from '../../../lib/chapter/rubric.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import { leaderCrashes } from '../../../lib/trials/liveness/elections.ts';
import { extremeTiming } from '../../../lib/trials/safety/extreme-timing.ts';
import {
  recovery,
  roundsOfFive,
  roundsOfThree,
} from '../../../lib/trials/safety/election-rounds.ts';
import { requirements } from '../../teaching/requirements.ts';

const roles: Feature = {
  // The message types that a node must use, each with the fields that the checks read.
  messages: { AppendEntries: [] },
  checks: [
    departure(roleTimerIsRunning, 'A node can wait forever.'),
    departure(leadersAreFollowed, needlessElections),
    departure(
      newLeaderSendsHeartbeats,
      'Other nodes might start an election before they hear of a new leader.',
    ),
  ],
  // Requirements cost no points. They explain a failed run by naming the rule to look at. Later
  // chapters inherit this list, and an entry applies once a chapter has its rule or its check.
  requirements,
  runs: [
    goalRun(recovery),
    fixedRun(roundsOfThree),
    fixedRun(roundsOfFive),
    fixedRun(extremeTiming),
  ],
};

export const rubric = rubricOf([roles], { idea: [leaderCrashes] });

// How chapter 1 is graded. It guarantees nothing yet, so a node earns the points for safety by replacing a leader that crashes.

import { roleTimerIsRunning } from '../../../lib/checks/properties/election.ts';
import { needlessElections } from '../../../lib/checks/harms.ts';
import {
  leadersAreFollowed,
  newLeaderSendsHeartbeats,
} from '../../../lib/checks/properties/rpc-handling.ts';
import { departure } from '../../../lib/checks/stakes.ts';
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
  messages: { AppendEntries: [] },
  checks: [
    departure(roleTimerIsRunning, 'A node can wait forever.'),
    departure(leadersAreFollowed, needlessElections),
    departure(
      newLeaderSendsHeartbeats,
      'Others may start an election before they hear of a new leader.',
    ),
  ],
  // Each applies from the chapter on that has its rule or its check.
  requirements,
  goals: [recovery],
  shortRuns: [roundsOfThree, roundsOfFive, extremeTiming],
};

export const rubric = rubricOf([roles], { idea: [leaderCrashes] });

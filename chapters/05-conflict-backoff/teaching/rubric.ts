// How chapter 5 is graded.

import { commitNeedsOwnTerm } from '../../../lib/checks/leader-properties.ts';
import type { Feature } from '../../../lib/chapter/rubric.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import { awkwardRequests } from '../../../lib/trials/awkward-requests.ts';
import { bursts } from '../../../lib/trials/bursts.ts';
import { backByHint, backByOldRequests } from '../../../lib/trials/fitted.ts';
import { repairsLogs } from '../../../lib/trials/logs.ts';
import { leadsAgain } from '../../../lib/trials/leads-again.ts';
import {
  lateRival,
  repliesAfterRestart,
  rivalAfterRestart,
} from '../../../lib/trials/stragglers.ts';
import { ifNodesRestart } from '../../../lib/trials/trial.ts';
import { smallRepairs } from '../../../lib/trials/small-cases.ts';
import { rubric as before } from '../../04-replication/teaching/rubric.ts';

const repair: Feature = {
  abilities: { repairs: true },
  smallCases: [smallRepairs],
  furtherRuns: [{ script: awkwardRequests }],
  heavyRuns: [
    bursts,
    leadsAgain,
    lateRival,
    ifNodesRestart(rivalAfterRestart),
    ifNodesRestart(repliesAfterRestart),
    backByHint,
    backByOldRequests,
  ],
};

export const rubric = rubricOf([...before.features, repair], {
  idea: [repairsLogs],
  // Until chapter 6, the protocol itself can lose a committed entry (Fig. 8).
  tolerates: commitNeedsOwnTerm,
});

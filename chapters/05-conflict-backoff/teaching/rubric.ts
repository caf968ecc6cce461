// How chapter 5 is graded. A feature lists checks (properties that must hold at every step), goals
// (to be reached by a deadline), and runs that test them. Later chapters inherit the features, but
// not the second argument of `rubricOf`, in which `idea` names the goals that measure this
// chapter's new idea.

import { commitNeedsOwnTerm } from '../../../lib/checks/properties/leader.ts';
import { extraRun, heavyRun, smallRun } from '../../../lib/chapter/graded-run.ts';
import type { Feature } from '../../../lib/chapter/rubric.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import { delayedVoteRequests } from '../../../lib/trials/safety/delayed-vote-requests.ts';
import { bursts } from '../../../lib/trials/safety/bursts.ts';
import {
  backoffByHint,
  backoffByOldRequests,
} from '../../../lib/trials/safety/batch-boundaries.ts';
import { repairsLogs } from '../../../lib/trials/liveness/replication.ts';
import { staleMatchIndex } from '../../../lib/trials/safety/stale-match-index.ts';
import {
  lateRival,
  repliesAfterRestart,
  rivalAfterRestart,
} from '../../../lib/trials/safety/stale-votes-and-replies.ts';
import { ifNodesRestart } from '../../../lib/trials/trial.ts';
import { smallRepairs } from '../../../lib/trials/safety/small-cases.ts';
import { rubric as previousRubric } from '../../04-replication/teaching/rubric.ts';

const repair: Feature = {
  // What the simulated runs may ask of a node that has this feature.
  abilities: { repairs: true },
  runs: [
    smallRun(smallRepairs),
    extraRun(delayedVoteRequests),
    heavyRun(bursts),
    heavyRun(staleMatchIndex),
    heavyRun(lateRival),
    heavyRun(ifNodesRestart(rivalAfterRestart)),
    heavyRun(ifNodesRestart(repliesAfterRestart)),
    heavyRun(backoffByHint),
    heavyRun(backoffByOldRequests),
  ],
};

export const rubric = rubricOf([...previousRubric.features, repair], {
  idea: [repairsLogs],
  // Until chapter 6, the protocol itself violates this property, and can lose a committed entry
  // (Fig. 8). Whatever goes wrong after such a violation is not the student's fault.
  tolerates: commitNeedsOwnTerm,
});

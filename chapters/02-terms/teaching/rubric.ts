// How chapter 2 is graded. Checks must hold at every step, and goals must be reached by a deadline.
// Violating an `unsafe` check costs the points for safety, and a `departure` from the paper fails a
// small test. Each check comes with a sentence about the harm. A node earns the points for safety
// only if it reaches the goals under `idea`.

import {
  electionsStartTerms,
  newerTermIsAdopted,
  termNeverDecreasesWhileRunning,
} from '../../../lib/checks/properties/election.ts';
import { lingeringLeader, needlessElections, slowElections } from '../../../lib/checks/harms.ts';
import {
  repliesCarryCurrentTerm,
  staleLeadersChangeNothing,
} from '../../../lib/checks/properties/rpc-handling.ts';
import { staleLeadersAreToldTheTerm } from '../../../lib/checks/properties/pre-vote.ts';
import { staleRejectionsDoNotDepose } from '../../../lib/checks/properties/append-replies.ts';
import { departure, unsafe } from '../../../lib/checks/stakes.ts';
import { fixedRun, goalRun } from '../../../lib/chapter/graded-run.ts';
import type { Feature } from '../../../lib/chapter/rubric.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import {
  leaderCrashes,
  oldLeader,
  scatteredTerms,
} from '../../../lib/trials/liveness/elections.ts';
import { lateHeartbeats } from '../../../lib/trials/safety/late-rejections.ts';
import { rubric as previousRubric } from '../../01-roles/teaching/rubric.ts';

const terms: Feature = {
  // The message types that a node must use, each with the fields that the checks read.
  messages: { AppendEntries: ['term'], AppendEntriesReply: ['term', 'success'] },
  checks: [
    unsafe(termNeverDecreasesWhileRunning, 'A node can take part in a term that is over.'),
    departure(electionsStartTerms, slowElections),
    departure(newerTermIsAdopted, 'A node stays in a term that is over.'),
    departure(staleRejectionsDoNotDepose, needlessElections),
    departure(repliesCarryCurrentTerm, lingeringLeader),
    departure(staleLeadersChangeNothing, 'A leader whose term is over is still obeyed.'),
  ],
  runs: [goalRun(scatteredTerms), fixedRun(lateHeartbeats)],
};

export const rubric = rubricOf([...previousRubric.features, terms], {
  idea: [oldLeader],
  runs: [goalRun(leaderCrashes)],
  // Later chapters don't inherit this check. From chapter 3 on, the next election removes an old
  // leader even if nobody tells it the newer term. Chapter 7 needs the check again, because of
  // PreVote.
  checks: [departure(staleLeadersAreToldTheTerm, lingeringLeader)],
});

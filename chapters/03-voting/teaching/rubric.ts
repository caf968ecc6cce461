// How chapter 3 is graded. Checks must hold at every step, and goals must be reached by a deadline.
// Violating a `guarantee` or an `unsafe` check costs the points for safety, and a `departure` from
// the paper fails a small test. Each check comes with a sentence about the harm. A node earns the
// points for safety only if it reaches the goals under `idea`.

import {
  candidatesDoNotGiveUpEarly,
  candidateVotesForItself,
  electionSafety,
  oneVotePerTerm,
  refusalKeepsTimer,
  voteIsKept,
  voterResetsTimer,
} from '../../../lib/checks/properties/election.ts';
import { slowElections, twoLeaders } from '../../../lib/checks/harms.ts';
import {
  timeoutsStartElections,
  votesAreNotRefused,
  staleCandidatesGetNoVote,
} from '../../../lib/checks/properties/rpc-handling.ts';
import { departure, guarantee, unsafe } from '../../../lib/checks/stakes.ts';
import { leadersAreElected, voteCountsOnce } from '../../../lib/checks/properties/vote-counting.ts';
import { extraRun, fixedRun, goalRun } from '../../../lib/chapter/graded-run.ts';
import type { Feature } from '../../../lib/chapter/rubric.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import { electionQuorums } from '../../../lib/trials/liveness/bare-majority.ts';
import { evenSplit, majorityElects } from '../../../lib/trials/liveness/elections.ts';
import { twoDigitTerms } from '../../../lib/trials/safety/two-digit-terms.ts';
import { rivalCandidates } from '../../../lib/trials/safety/rival-candidates.ts';
import { steadyLeader } from '../../../lib/trials/liveness/steady-leader.ts';
import { rubric as previousRubric } from '../../02-terms/teaching/rubric.ts';

const forgottenVote = 'A node loses track of its vote.';

const voting: Feature = {
  // The message types that a node must use, each with the fields that the checks read.
  messages: { RequestVote: ['term'], RequestVoteReply: ['term', 'voteGranted'] },
  checks: [
    guarantee(electionSafety, twoLeaders),
    unsafe(leadersAreElected, twoLeaders),
    unsafe(voteCountsOnce, twoLeaders),
    departure(oneVotePerTerm, forgottenVote),
    departure(candidateVotesForItself, forgottenVote),
    departure(voteIsKept, forgottenVote),
    departure(candidatesDoNotGiveUpEarly, slowElections),
    departure(
      voterResetsTimer,
      'A node might start an election against the candidate that it voted for.',
    ),
    departure(refusalKeepsTimer, 'A candidate that cannot win keeps the others from trying.'),
    departure(timeoutsStartElections, slowElections),
    departure(votesAreNotRefused, slowElections),
    departure(staleCandidatesGetNoVote, 'A vote goes to a candidate that cannot use it.'),
  ],
  runs: [
    goalRun(steadyLeader),
    goalRun(evenSplit),
    fixedRun(rivalCandidates),
    extraRun(electionQuorums, steadyLeader),
    extraRun(twoDigitTerms),
  ],
};

export const rubric = rubricOf([...previousRubric.features, voting], { idea: [majorityElects] });

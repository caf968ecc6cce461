// How chapter 7 is graded. A feature lists checks (properties that must hold at every step), goals
// (to be reached by a deadline), and runs that test them. Later chapters inherit the features, but
// not the second argument of `rubricOf`, in which `idea` names the goals that measure this
// chapter's new idea. The wrapper of a check says how serious a violation is: from most to least,
// `guarantee`, `unsafe`, `departure`, or `difference` (see lib/checks/stakes.ts).

import { needlessElections } from '../../../lib/checks/harms.ts';
import {
  electionsNeedPreVotes,
  staleLeadersAreToldTheTerm,
  preVotesPredictVotes,
  preVotesChangeNothing,
  refusalsEndWithContactTimer,
  stalePreVotesAreRefused,
} from '../../../lib/checks/properties/pre-vote.ts';
import { departure, difference } from '../../../lib/checks/stakes.ts';
import { goalRun } from '../../../lib/chapter/graded-run.ts';
import type { Feature } from '../../../lib/chapter/rubric.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import { rejoinWithoutDisruption } from '../../../lib/trials/liveness/partitions.ts';
import { rubric as previousRubric } from '../../06-partitions/teaching/rubric.ts';

export const preVote: Feature = {
  // What the simulated runs may ask of a node that has this feature.
  abilities: { preVote: true },
  checks: [
    departure(preVotesChangeNothing, 'A node disturbs the others just by asking for a pre-vote.'),
    departure(preVotesPredictVotes, 'A pre-vote does not tell a node whether it could win.'),
    departure(electionsNeedPreVotes, needlessElections),
    departure(
      staleLeadersAreToldTheTerm,
      'A node in a newer term can be shut out for as long as the leader stays: it rejects the leader, and the others refuse its pre-votes.',
    ),
    difference(
      stalePreVotesAreRefused,
      'A node in an older term takes longer to learn of the newer term.',
    ),
  ],
  runs: [goalRun(rejoinWithoutDisruption)],
};

export const rubric = rubricOf([...previousRubric.features, preVote], {
  idea: [rejoinWithoutDisruption],
  checks: [
    difference(
      refusalsEndWithContactTimer,
      'Without a contact timer, it takes longer to replace a leader that has crashed.',
    ),
  ],
});

// How chapter 6 is graded. A feature lists checks (properties that must hold at every step), goals
// (to be reached by a deadline), and runs that test them. Later chapters inherit the features, but
// not the second argument of `rubricOf`, in which `idea` names the goals that measure this
// chapter's new idea. The wrapper of a check says how serious a violation is: from most to least,
// `guarantee`, `unsafe`, `departure`, or `difference` (see lib/checks/stakes.ts).

import { leadersHearQuorum } from '../../../lib/checks/properties/check-quorum.ts';
import { lostEntry } from '../../../lib/checks/harms.ts';
import { commitNeedsOwnTerm } from '../../../lib/checks/properties/leader.ts';
import { departure, unsafe } from '../../../lib/checks/stakes.ts';
import { goalRun, heavyRun } from '../../../lib/chapter/graded-run.ts';
import type { Feature } from '../../../lib/chapter/rubric.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import { deafLeader } from '../../../lib/trials/liveness/partitions.ts';
import { batchOfOldEntries } from '../../../lib/trials/safety/batch-boundaries.ts';
import { inheritedEntries } from '../../../lib/trials/liveness/replication.ts';
import { rubric as previousRubric } from '../../05-conflict-backoff/teaching/rubric.ts';

export const commitRule: Feature = {
  checks: [unsafe(commitNeedsOwnTerm, lostEntry)],
  runs: [heavyRun(batchOfOldEntries)],
};

export const checkQuorum: Feature = {
  // What the simulated runs may ask of a node that has this feature.
  abilities: { checkQuorum: true },
  checks: [departure(leadersHearQuorum, 'A leader that cannot commit keeps its clients waiting.')],
  runs: [goalRun(deafLeader)],
};

export const rubric = rubricOf([...previousRubric.features, commitRule, checkQuorum], {
  idea: [deafLeader],
  runs: [
    // This goal needs a no-op. Figure 2 has none, so only the chapter that teaches it has the goal.
    goalRun(inheritedEntries),
  ],
});

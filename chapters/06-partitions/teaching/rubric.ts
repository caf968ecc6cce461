// How chapter 6 is graded. Figure 2 has no no-op, so only this chapter, which teaches it, has a goal for it.

import { leadersHearQuorum } from '../../../lib/checks/properties/check-quorum.ts';
import { lostEntry } from '../../../lib/checks/harms.ts';
import { commitNeedsOwnTerm } from '../../../lib/checks/properties/leader.ts';
import { departure, unsafe } from '../../../lib/checks/stakes.ts';
import type { Feature } from '../../../lib/chapter/rubric.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import { deafLeader } from '../../../lib/trials/liveness/partitions.ts';
import { batchOfOldEntries } from '../../../lib/trials/safety/batch-boundaries.ts';
import { inheritedEntries } from '../../../lib/trials/liveness/replication.ts';
import { rubric as before } from '../../05-conflict-backoff/teaching/rubric.ts';

export const commitRule: Feature = {
  checks: [unsafe(commitNeedsOwnTerm, lostEntry)],
  heavyRuns: [batchOfOldEntries],
};

export const checkQuorum: Feature = {
  abilities: { checkQuorum: true },
  checks: [departure(leadersHearQuorum, 'A leader that cannot commit keeps its clients waiting.')],
  goals: [deafLeader],
};

export const rubric = rubricOf([...before.features, commitRule, checkQuorum], {
  idea: [deafLeader],
  goals: [inheritedEntries],
});

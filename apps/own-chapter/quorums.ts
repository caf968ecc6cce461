// Pictures and captions draw conclusions from counts, such as "2 of 5, needs 3" or "too few to
// commit an entry". Those are true only where a quorum is a majority. This file tells from a
// chapter's definition whether its variant may have other quorums.

import type { ChapterDefinition } from '../../lib/chapter/extend.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { leadersHearQuorum } from '../../lib/checks/properties/check-quorum.ts';
import {
  commitNeedsMajority,
  commitNeedsOwnTerm,
  halfDoesNotCommit,
} from '../../lib/checks/properties/leader.ts';
import { commitNeedsJointQuorum } from '../../lib/checks/properties/membership.ts';
import { committedIsOnDisk } from '../../lib/checks/properties/persistence.ts';
import { electionsNeedPreVotes } from '../../lib/checks/properties/pre-vote.ts';
import { readsAreConfirmed } from '../../lib/checks/properties/read.ts';
import { leadersAreElected } from '../../lib/checks/properties/vote-counting.ts';

/** A variant with a smaller quorum fails one of these checks, and has to drop or replace it. */
const quorumChecks = [
  leadersAreElected,
  electionsNeedPreVotes,
  commitNeedsMajority,
  commitNeedsOwnTerm,
  halfDoesNotCommit,
  committedIsOnDisk,
  commitNeedsJointQuorum,
  leadersHearQuorum,
  readsAreConfirmed,
];

/**
 * A larger quorum passes those checks. It usually shows as another condition in one of these rules,
 * such as "has 4 of 5 votes" in become-leader. One that is only in an action goes unnoticed.
 */
const countingRules = [
  'become-leader',
  'start-election',
  'advance-commit-index',
  'step-down',
  'answer-reads',
];

export function mayHaveOtherQuorums(definition: ChapterDefinition, base: Chapter): boolean {
  const { node, checks = [], without = [] } = definition;
  const droppedOrReplaced = [...without, ...checks.map(({ property }) => property.name)];
  if (quorumChecks.some(({ name }) => droppedOrReplaced.includes(name))) return true;

  return base.node.rules.some((old) => {
    if (!countingRules.includes(old.name)) return false;
    // Until pre-votes replace the timeout as its trigger, start-election counts nothing.
    if (old.name === 'start-election' && old.on === 'ElectionTimeout') return false;

    const conditions = node.rules.find(({ name }) => name === old.name)?.conditions ?? [];
    const areAllKept = old.conditions.every((condition) => conditions.includes(condition));
    return !areAllKept || conditions.length > old.conditions.length;
  });
}

// The nodes of chapter 11 with the elections of Figure 2, in which nothing protects a healthy leader.

import { replacing } from '../../../lib/rules/node.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import { startPreVote } from '../../11-membership/elections.ts';
import { preVoteAlone } from '../../11-membership/scenarios/mistakes.ts';
import type { Membership } from '../../11-membership/state.ts';
import { becomeCandidate } from '../../11-membership/state.ts';

const { refine } = rulesFor<Membership>();

export const startAtOnce = refine(startPreVote, {
  paper: '§5.2, Fig. 2 Candidates 1',
  says: 'A node whose election timer runs out starts a new term at once, without asking for pre-votes.',
  then(me, timeout, act) {
    me.leaderId = null;
    becomeCandidate(me, act, false);
  },
});

/** Its voters also listen to a candidate while they hear from a leader. */
export const withoutPreVote = replacing(preVoteAlone, startAtOnce);

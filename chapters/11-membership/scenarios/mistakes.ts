// Rules of chapter 11 whose conditions check too little, to show what goes wrong.

import { replacing, nodeFromRules } from '../../../lib/rules/node.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import { grantPreVote } from '../../07-prevote/prevote.ts';
import {
  beginChange,
  changeOne,
  disregardCandidate,
  grantVote,
  membership,
} from '../membership.ts';
import type { Membership } from '../state.ts';

const { refine } = rulesFor<Membership>();

/** Makes any change in one step, as if only one node were added or removed. */
export const changeAny = refine(changeOne, {
  says: 'For any change, the leader just appends the new configuration.',
  when: { 'one node is added or removed': () => true },
});

export const changesAtOnce = replacing(membership, changeAny);

/** Single-server changes as they were first published. */
export const beginAtOnce = refine(beginChange, {
  paper: 'thesis §4.1 as first published',
  says: 'The leader accepts one change at a time, even before it has committed an entry of its own term.',
  when: { 'an entry of its own term is committed': () => true },
});

export const noOwnEntryFirst = replacing(membership, beginAtOnce);

/** Says yes to any candidate that could win, even if there is a leader. */
export const compareLogsOnly = refine(grantPreVote, {
  says: 'Say yes if you would vote for this candidate, even if you hear from a leader.',
  when: { 'does not hear from a leader': () => true },
});

/** Votes for any candidate with a good log, even if there is a leader. */
export const voteForAnybody = refine(grantVote, {
  says: 'Vote for the first candidate whose log is up to date, even if you hear from a leader.',
  when: { 'does not hear from a leader': () => true },
});

/** PreVote that only compares logs, and voters that listen to any candidate. */
export const preVoteAlone = nodeFromRules<Membership>({
  init: membership.init,
  rules: replacing(membership, compareLogsOnly, voteForAnybody).rules.filter(
    (rule) => rule !== disregardCandidate,
  ),
});

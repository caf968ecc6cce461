// The rules of earlier chapters that need a quorum. From now on, that is a majority of the voters in the node's latest
// configuration, and during joint consensus, a majority of each group. Learners don't count.
//
// advanceCommitIndex here is the final form of the rule that decides a commit. Chapter 6 explains why it is safe.

import { execute } from '../../lib/node/key-value.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter6 from '../06-partitions/partitions.ts';
import * as chapter9 from '../09-clients/clients.ts';
import { whose } from '../09-clients/state.ts';
import type { Membership } from './state.ts';
import { isMajority, majorityIndex, mayAnswer } from './state.ts';

const { refine } = rulesFor<Membership>();

export const stepDown = refine(chapter6.stepDown, {
  when: {
    'has not heard from a majority': (me) =>
      !isMajority(me.configuration, [me.id, ...me.heardFrom]),
  },
});

export const becomeLeader = refine(chapter9.becomeLeader, {
  when: {
    'has votes from a majority': (me) =>
      me.configuration.every(
        (voters) =>
          voters.filter((voter) => me.votesGranted.includes(voter)).length > voters.length / 2,
      ),
  },
});

export const advanceCommitIndex = refine(chapter6.advanceCommitIndex, {
  paper: '§5.3, §5.4.2, §6, Fig. 2 Leaders 4, thesis §4.2.2, §4.3',
  when: {
    'a majority has stored an uncommitted entry from the current term': (me) =>
      majorityIndex(me) > me.commitIndex && me.log.termAt(majorityIndex(me)) === me.currentTerm,
    // Otherwise a follower that is the only voter would be a majority by itself.
    'is the leader': (me) => me.role === 'leader',
  },
  then(me) {
    me.commitIndex = majorityIndex(me);
  },
});

export const readAlone = refine(chapter9.readAlone, {
  when: {
    'is the only voter, and leads': (me) =>
      me.role === 'leader' && isMajority(me.configuration, [me.id]),
  },
});

export const answerReads = refine(chapter9.answerReads, {
  when: {
    'a majority has replied since the oldest read arrived': (me) => mayAnswer(me),
  },
  then(me, event, act) {
    do {
      const [read, ...others] = me.waitingReads;
      me.waitingReads = others;
      if (!read) return;
      const { result } = execute(me.machine, read.command);
      act.answer(read.command, true, me.id, { ...whose(read), result });
    } while (mayAnswer(me));
  },
});

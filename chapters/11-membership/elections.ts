// Which nodes may start an election when members change, and which candidates a voter ignores.
//
// grantVote here is the final form of the rule that decides a vote. It inherits the conditions of chapters 3 (one vote per term)
// and 4 (the election restriction), and its action from chapter 8. The candidate need not be a member (thesis §4.1).

import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter6 from '../06-partitions/partitions.ts';
import * as chapter7 from '../07-prevote/prevote.ts';
import * as chapter8 from '../08-persistence/persistence.ts';
import * as chapter9 from '../09-clients/clients.ts';
import type { Membership } from './state.ts';
import { becomeCandidate, isMajority, isVoter, latestConfiguration } from './state.ts';

const { rule, refine } = rulesFor<Membership>();

export const disregardCandidate = rule({
  name: 'disregard-candidate',
  paper: '§6, thesis §4.2.3',
  says: 'A node that leads or hears from a leader ignores candidates and their newer terms, except in a leadership transfer.',
  on: 'RequestVote',
  when: {
    'the request has a newer term': (me, request) => request.term > me.currentTerm,
    'leads or hears from a leader': (me) => me.role === 'leader' || me.hearsLeader,
    'the leader did not ask for this election': (me, request) => !request.transfer,
  },
  then() {
    // No reply, and no newer term: otherwise, a removed node could depose the leader again and again.
  },
  last: true,
});

export const startPreVote = refine(chapter7.startPreVote, {
  paper: 'thesis §9.6, §4.2.2',
  says: 'A node whose election timer runs out asks the others whether they would vote for it, unless it knows that it was removed.',
  when: {
    'is a voter, or its removal may not be committed yet': (me) =>
      isVoter(me.configuration, me.id) || latestConfiguration(me).index > me.commitIndex,
  },
});

export const startElection = refine(chapter8.startElection, {
  when: {
    'a majority would vote for it': (me) => isMajority(me.configuration, me.preVotesGranted),
  },
  then(me, event, act) {
    becomeCandidate(me, act, false);
  },
});

export const restartElectionTimer = refine(chapter6.restartElectionTimer, {
  paper: 'thesis §6.2, §4.2.3',
  says: 'After an election timeout, every node restarts its timer and assumes that it no longer hears from a leader.',
  also(me) {
    // start-pre-vote resets this, too, but it may never fire on a node that is not a voter.
    me.hearsLeader = false;
  },
});

export const grantVote = refine(chapter9.grantVote, {
  says: 'Vote for the first candidate whose log is up to date, unless you hear from a leader. In a leadership transfer, vote even then.',
  when: {
    'does not hear from a leader': (me, request) => !me.hearsLeader || request.transfer,
  },
});

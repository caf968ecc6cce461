// Part 3 of chapter 4: a node votes only for a candidate whose log is at least as up to date as its own.
//
// This is the election restriction. Any two quorums share a node, so if an entry is committed, a candidate needs the vote of
// a node that has stored it. Together with the commit rule of chapter 6, that keeps a candidate without the entry from winning.

import type { Log } from '../../lib/node/log.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter3 from '../03-voting/voting.ts';
import type { Replication } from './state.ts';

const { refine } = rulesFor<Replication>();

export const requestVotes = refine(chapter3.requestVotes, {
  paper: '§5.2, §5.4.1, Fig. 2 Candidates 1',
  says: 'A candidate asks every other node for its vote and says where its log ends.',
  then(me, timeout, act) {
    act.broadcast({
      type: 'RequestVote',
      term: me.currentTerm,
      lastLogIndex: me.log.lastIndex,
      lastLogTerm: me.log.lastTerm,
    });
  },
});

interface Candidate {
  /** The index of its last entry. */
  readonly lastLogIndex: number;
  /** The term of its last entry. */
  readonly lastLogTerm: number;
}

/** True if the log of a candidate is at least as up to date as this one (§5.4.1). */
export const isUpToDate = (candidate: Candidate, log: Log): boolean =>
  candidate.lastLogTerm > log.lastTerm ||
  (candidate.lastLogTerm === log.lastTerm && candidate.lastLogIndex >= log.lastIndex);

export const grantVote = refine(chapter3.grantVote, {
  paper: '§5.2, §5.4.1, Fig. 2 RequestVote 2, Followers 2',
  says: 'Vote for the first candidate in this term whose log is at least as up to date as mine.',
  when: {
    "the candidate's log is at least as up to date": (me, request) => isUpToDate(request, me.log),
  },
});

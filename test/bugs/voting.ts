// Mistakes about votes: giving two, counting wrongly, or giving one to a candidate that lacks entries.

import * as chapter2 from '../../chapters/02-terms/terms.ts';
import * as chapter3 from '../../chapters/03-voting/voting.ts';
import * as chapter4 from '../../chapters/04-replication/replication.ts';
import type { Bug } from './bug.ts';
import { inChapter3, inChapter5 } from './in-chapter.ts';

export const voting: readonly Bug[] = [
  {
    name: 'vote-not-stored',
    wrong: 'A vote is given and not remembered, so another candidate of the term gets one too.',
    origin: 'Fig. 2 votedFor; https://thesquareplanet.com/blog/students-guide-to-raft/',
    ...inChapter3(chapter3.grantVote, {
      then(me, request, act) {
        act.restartElectionTimer();
        act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: true });
      },
    }),
  },
  {
    name: 'own-vote-not-counted',
    wrong: 'A candidate does not count its own vote, so that it needs one node more.',
    origin: 'https://github.com/ktoso/akka-raft/issues/60',
    ...inChapter3(chapter2.startElection, {
      also(me) {
        me.votedFor = me.id;
        me.votesGranted = [];
      },
    }),
  },
  {
    name: 'half-elects',
    wrong: 'Half of the nodes elect a leader; with an even number, both halves elect one.',
    origin: '§5.2; thesis §3.4',
    ...inChapter3(chapter3.becomeLeader, {
      when: {
        'has votes from a majority': (me) => me.votesGranted.length * 2 >= me.peers.length + 1,
      },
    }),
  },
  {
    name: 'gives-up-when-refused',
    wrong: 'A candidate gives up when one node refuses, even if all others would vote for it.',
    origin: '§5.2',
    ...inChapter3(chapter3.countVote, {
      otherwise(me, { term, voteGranted }) {
        if (term === me.currentTerm && me.role === 'candidate' && !voteGranted)
          me.role = 'follower';
      },
    }),
  },
  {
    name: 'deposed-by-any-rejection',
    wrong:
      'A leader steps down if a heartbeat is rejected, even if it is an old one of an earlier term.',
    origin: 'Fig. 2 All Servers 2',
    ...inChapter3(chapter3.adoptNewerTerm, {
      when: {
        'the message has a newer term': (me, { term, type }) =>
          term > me.currentTerm || (type === 'AppendEntriesReply' && me.role === 'leader'),
      },
    }),
  },
  {
    name: 'both-last-term-and-length-compared',
    wrong: 'A candidate must have the newer last term and the longer log; a newer term is enough.',
    origin: '§5.4.1; https://thesquareplanet.com/blog/students-guide-to-raft/',
    ...inChapter5(chapter4.grantVote, {
      when: {
        "the candidate's log is at least as up to date": (me, candidate) =>
          candidate.lastLogTerm >= me.log.lastTerm && candidate.lastLogIndex >= me.log.lastIndex,
      },
    }),
  },
  {
    name: 'majority-from-a-table',
    wrong: 'A majority is two of up to three nodes, and three of any more.',
    origin: '§5.2',
    ...inChapter3(chapter3.becomeLeader, {
      when: {
        'has votes from a majority': (me) =>
          me.votesGranted.length >= (me.peers.length > 2 ? 3 : 2),
      },
    }),
  },
];

// Myths about who wins an election.

import { inserting, replacing } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter3 from '../03-voting/voting.ts';
import * as chapter4 from '../04-replication/replication.ts';
import { electAndSettle } from '../04-replication/scenarios/elect.ts';
import type { Replication, ReplicationState } from '../04-replication/state.ts';
import { sendEntries, startLeading } from '../04-replication/state.ts';
import type { UnsafeMyth } from './myth.ts';
import { nowhere } from './myth.ts';

const { refine } = rulesFor<Replication>();

export const voteForLonger = refine(chapter3.grantVote, {
  paper: nowhere,
  says: 'Vote for the first candidate in this term whose log is at least as long as your own.',
  when: {
    "the candidate's log is at least as long": (me, request) =>
      request.lastLogIndex >= me.log.lastIndex,
  },
});

interface Committed {
  state: ReplicationState;
  messages: Omit<Replication['messages'], 'RequestVote'> & {
    RequestVote: Replication['messages']['RequestVote'] & { commitIndex: number };
  };
}

export const sendCommitIndex = rulesFor<Committed>().refine(chapter3.requestVotes, {
  paper: nowhere,
  says: 'A candidate asks every other node for its vote and sends its commitIndex.',
  then(me, timeout, act) {
    act.broadcast({
      type: 'RequestVote',
      term: me.currentTerm,
      lastLogIndex: me.log.lastIndex,
      lastLogTerm: me.log.lastTerm,
      commitIndex: me.commitIndex,
    });
  },
});

export const voteForCommitted = rulesFor<Committed>().refine(chapter3.grantVote, {
  paper: nowhere,
  says: 'Vote for the first candidate in this term that knows at least as many committed entries.',
  when: {
    'the candidate knows at least as many committed entries': (me, request) =>
      request.commitIndex >= me.commitIndex,
  },
});

interface Promoted {
  state: ReplicationState & { lostLeader: string | null };
  messages: Replication['messages'];
}

export const noteLostLeader = rulesFor<Promoted>().rule({
  name: 'note-lost-leader',
  paper: nowhere,
  says: 'A node that no longer hears from its leader assumes that it has failed.',
  on: 'ElectionTimeout',
  when: {
    'is not the leader': (me) => me.role !== 'leader',
  },
  then(me) {
    me.lostLeader = me.leaderId;
  },
});

export const promoteLowest = rulesFor<Promoted>().rule({
  name: 'become-leader',
  paper: nowhere,
  says: 'Of the nodes that are left, the one with the lowest ID becomes leader.',
  on: 'any event',
  when: {
    'is a candidate': (me) => me.role === 'candidate',
    'has the lowest ID of those that are left': (me) =>
      me.peers.every((peer) => peer > me.id || peer === me.lostLeader),
  },
  then(me, event, act) {
    startLeading(me);
    for (const peer of me.peers) sendEntries(me, peer, act);
    act.restartHeartbeatTimer();
  },
});

export const leaders: readonly UnsafeMyth[] = [
  {
    name: 'highest-term-wins',
    claim: 'The candidate with the highest term wins the election.',
    appeal: 'Everywhere else in Raft, a newer term wins.',
    truth:
      'A newer term only makes the others listen. Any node can get one: it just has to start an election, even if it has missed every entry. So voters also compare logs, and refuse a candidate whose log is behind.',
    written: 'This is the rule of chapter 3, which does not compare logs yet.',
    paper: '§5.4.1, Fig. 2 RequestVote 2',
    chapter: '04-replication',
    node: replacing(chapter4.replication, chapter3.grantVote),
    happens:
      'B starts a newer term, and wins with an empty log. Then A commits x=1, which the new leader does not have.',
    bounds: { terms: 2, log: 1 },
    breaks: 'Leader Completeness',
    turningPoints: [
      {
        step: 6,
        title: 'C has x=1, and B has missed it',
        says: 'A leads term 1 and has copied x=1 to C. B has had no heartbeat, so it starts term 2 and asks for votes. Its log is empty.',
      },
      {
        step: 7,
        title: "C votes for B, because B's term is newer",
        says: "These nodes don't compare logs. In real Raft, C would move to term 2, too, but refuse its vote, because it has an entry that B lacks.",
      },
      {
        step: 8,
        title: 'B leads term 2 with an empty log',
        says: "Two of three votes are a majority. A knows nothing of this, and C's acknowledgment of x=1 is still on its way to A.",
      },
      {
        step: 9,
        title: 'A commits an entry that the new leader lacks',
        says: 'The acknowledgment arrives. Two of three nodes have x=1, so A tells its client that it is done. But B will put its own first entry in that place.',
        main: true,
      },
    ],
  },
  {
    name: 'longest-log-leads',
    claim: 'The node with the longest log becomes leader.',
    appeal: 'The log grows over time, so the longest one should know the most.',
    truth:
      'Voters compare the terms of the last entries first. The length only matters if these are the same. An old leader may have a long log just because it kept appending entries that were never committed.',
    paper: '§5.4.1',
    chapter: '04-replication',
    node: replacing(chapter4.replication, voteForLonger),
    happens:
      'x=3 is committed. Then A wins, because its log is the longest. But its entries are from an older term, and it lacks x=3.',
    script(run) {
      run.prologue(() => electAndSettle(run, 'A', 'B'));
      run.partition(['A'], ['B', 'C']);
      run.request('A', 'x=1');
      run.request('A', 'x=2');
      run.timeout('B');
      run.settle();
      run.request('B', 'x=3');
      run.settle();
      run.crash('B');
      run.heal();
      run.timeout('A', 'heartbeat');
      run.roundTrip('AppendEntries', 'A', 'C');
      run.timeout('A');
      run.roundTrip('RequestVote', 'A', 'C');
    },
    breaks: 'Leader Completeness',
    turningPoints: [
      {
        step: 12,
        title: 'A is cut off, and its log keeps growing',
        says: 'A leads term 1, and appends x=1 and x=2. They reach nobody, so neither is committed.',
      },
      {
        step: 20,
        title: 'B leads term 2, and commits x=3',
        says: "B and C are a majority, and both store x=3, so B tells its client that it is done. Their logs are shorter than A's, but newer.",
      },
      {
        step: 26,
        title: 'B crashes, and A asks for votes',
        says: 'The network has healed. A has learned of term 2 from C, stepped down, and timed out. With two entries, it has the longest log.',
      },
      {
        step: 28,
        title: 'A is elected with the wrong entry',
        says: "A's log is longer than C's, so C votes for A, which lacks the committed x=3. In real Raft, C would refuse, because its own last entry is from a later term.",
        main: true,
      },
    ],
  },
  {
    name: 'lowest-id-is-promoted',
    claim: 'When the leader fails, the next node in line takes over.',
    appeal:
      'It is simple, and nobody has to vote. In a similar protocol, Viewstamped Replication Revisited, the nodes really do take turns.',
    truth:
      'Raft has no fixed order, because the next node may lack committed entries. Any node that hears from no leader may ask for votes, and the others refuse if its log is behind. If nodes took turns, a new leader would first have to get the missing entries from the others.',
    paper: '§5.2, §5.4.1',
    chapter: '04-replication',
    node: inserting(
      replacing<Promoted>(
        {
          init: (id, peers) => ({ ...chapter4.replication.init(id, peers), lostLeader: null }),
          rules: chapter4.replication.rules,
        },
        promoteLowest,
      ),
      noteLostLeader,
      { before: 'start-election' },
    ),
    happens:
      'B is next in line, so it takes over. Nobody checks its log, and it lacks an entry that A commits.',
    bounds: { terms: 2, log: 1 },
    breaks: 'Leader Completeness',
    turningPoints: [
      {
        step: 3,
        title: 'A leads, and B is next in line',
        stepsAgo: 2,
        says: 'A has the lowest ID, so it needed no votes. Its first heartbeat has reached B. A has also appended x=1, which is still on its way to B and C.',
      },
      {
        step: 4,
        title: 'B takes over without x=1',
        says: 'B hears nothing more, and assumes that A has failed. In real Raft, it would need a vote, and A would refuse. C would either vote for B and then reject x=1 from the old term, or store x=1 first and refuse B.',
      },
      {
        step: 6,
        title: 'A commits an entry that the new leader lacks',
        says: 'A is fine, and only its messages were slow. C has not heard of term 2 and stores x=1, so two of three nodes have it. A tells its client that it is done, but B will overwrite it.',
        main: true,
      },
    ],
    notes: { 1: 'A has the lowest ID, so it leads at once.' },
  },
  {
    name: 'highest-commit-index-wins',
    claim: 'The node with the highest commitIndex wins the election.',
    appeal:
      'Committed entries must not be lost, so the node that knows of the most committed entries should lead.',
    truth:
      'A node may store a committed entry without knowing that it is committed, because followers only hear about that later. So commitIndex says too little. Voters compare the last entries of the logs instead.',
    paper: '§5.4.1',
    chapter: '04-replication',
    node: replacing<Committed>(chapter4.replication, sendCommitIndex, voteForCommitted),
    happens:
      'C stores x=1, but its commitIndex is still 0, like that of B. So it votes for B, whose log is empty.',
    bounds: { terms: 2, log: 1 },
    breaks: 'Leader Completeness',
    turningPoints: [
      {
        step: 6,
        title: 'C has x=1, but its commitIndex is still 0',
        says: 'A leads term 1 and has copied x=1 to C. Only a later message can tell C that x=1 is committed. B lacks the entry, and asks for votes in term 2.',
      },
      {
        step: 8,
        title: 'B is elected with an empty log',
        says: 'No node has a higher commitIndex than B, because it is still 0 everywhere. So C votes for B. In real Raft, C would compare the logs and refuse.',
      },
      {
        step: 9,
        title: 'A commits an entry that the new leader lacks',
        says: "C's acknowledgment arrives, so A knows that two of three nodes have x=1, and tells its client that it is done. C had the entry when it voted, but that didn't count.",
        main: true,
      },
    ],
    notes: { 7: 'B and C both have commitIndex 0, so C votes for B.' },
  },
];

// Runs of chapter 4 in which the leader changes, and what that does to the log.

import { fieldOf, noNode } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { replication } from '../replication.ts';
import { elect, electAndSettle, ledByA } from './elect.ts';

export const lateAcknowledgment: Scenario = {
  name: 'late-acknowledgment',
  title: 'An acknowledgment from an earlier term',
  about: 'A leader is replaced and elected again. Then a reply from its first term arrives.',
  nodes: ['A', 'B', 'C'],
  script(run) {
    electAndSettle(run, 'A', 'B');
    run.request('A', 'x=1');
    run.drop('AppendEntries', 'A', 'C');
    run.settle('A', 'B');
    run.note('B has acknowledged x=1. The next heartbeat reaches B, but its reply is delayed.');
    run.timeout('A', 'heartbeat');
    run.drop('AppendEntries', 'A', 'C');
    run.deliver('AppendEntries', 'A', 'B');
    run.note('Meanwhile, C starts term 2, and A steps down.');
    run.timeout('C');
    run.deliver('RequestVote', 'C', 'A');
    run.drop('RequestVote', 'C', 'B');
    run.note(
      "A's last entry is from term 1, and C has none, so A did not vote for C. It starts term 3.",
    );
    run.timeout('A');
    run.roundTrip('RequestVote', 'A', 'B');
    run.ask(
      'Now the reply from term 1 arrives: B stores x=1. What is matchIndex for B afterward?',
      "matchIndex stays at 0. B's log may have changed since then, so only replies from the current term count.",
      ['0', '1', '2'],
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.note('The heartbeat of term 3 gets a reply from term 3.');
    run.roundTrip('AppendEntries', 'A', 'B');
  },
  outcome: {
    says: 'A leads term 3, and a reply from term 3 has told it that B stores the entry.',
    nodes: { A: { role: 'leader', currentTerm: 3, machine: { x: '1' } } },
  },
};

const entry = { term: 1, command: 'x=1' };

export const staleRequest: Scenario = {
  name: 'stale-request',
  title: 'An up-to-date log and an old term',
  about: 'A candidate with an up-to-date log asks for a vote in an old term.',
  nodes: ['A', 'B', 'C'],
  start: {
    A: { currentTerm: 1, log: [entry] },
    B: { currentTerm: 1, log: [entry] },
    C: { currentTerm: 1 },
  },
  script(run) {
    run.note('A starts term 2. Its requests are delayed.');
    run.timeout('A');
    run.note('C has an empty log. It starts term 2, too.');
    run.timeout('C');
    run.drop('RequestVote', 'C', 'A');
    run.drop('RequestVote', 'C', 'B');
    run.note('C starts term 3.');
    run.timeout('C');
    run.note(
      "B adopts term 3. It doesn't vote for C, because B's last entry is from term 1, and C has none.",
    );
    run.deliver('RequestVote', 'C', 'B');
    run.askWhich(
      "Now A's request from term 2 arrives, and A's log is as good as B's. Who has B's vote afterward?",
      'Nobody has it. B can vote in term 3, but A asks for a vote in term 2.',
      noNode,
      fieldOf('B', 'votedFor'),
    );
    run.roundTrip('RequestVote', 'A', 'B');
  },
  outcome: {
    says: 'B has not voted in term 3, and A has learned about term 3.',
    nodes: { A: { role: 'follower', currentTerm: 3 }, B: { votedFor: null, currentTerm: 3 } },
  },
};

export const lostBeforeCommit: Scenario = {
  name: 'lost-before-commit',
  title: 'The leader crashes before it commits',
  about: 'Only the leader has the entry when it crashes. The client got no answer.',
  story: {
    stake:
      "A leader has taken a client's command, and crashes before any other node has it. The command is not committed, or final, because that takes a majority. In this run, it is lost, and Raft is still working as it should.",
    teaches:
      "Only a committed entry is guaranteed to last (§5.3). That is why a leader doesn't answer before it commits. But no answer doesn't mean that a command has failed: had x=1 reached B, it could have survived. The client can only try again, and chapter 9 makes that safe (§8).",
  },
  challenge: 'vanishing-write',
  ...ledByA,
  script(run) {
    run.request('A', 'x=1');
    run.turningPoint(
      'Only the leader has x=1',
      "A has appended a client's command to its log, and sent it to B and C. It won't answer the client until a quorum has the entry.",
    );
    run.drop('AppendEntries', 'A', 'B');
    run.drop('AppendEntries', 'A', 'C');
    run.note('No other node has the entry.');
    run.crash('A');
    run.mainPoint(
      'A crashes before anybody gets the entry',
      'Both messages were lost. So x=1 is not committed, and the client has no answer.',
      { lost: ['A>B', 'A>C'] },
    );
    run.note('B becomes leader.', { B: { role: 'leader' } });
    elect(run, 'B', 'C');
    run.turningPoint(
      'B is elected without x=1',
      "B timed out and won term 2 with C's vote. Neither has ever heard of x=1.",
    );
    run.note("B has never heard of x. That's fine, because x=1 was never committed.");
    run.deliver('AppendEntries', 'B', 'C');
    run.request('B', 'y=2');
    run.roundTrip('AppendEntries', 'B', 'C');
    run.deliver('AppendEntriesReply', 'C', 'B');
    run.turningPoint(
      'B commits y=2 in its place',
      'Another client has asked for y=2, and B and C have stored it. Index 1 now belongs to y=2 for good, and x=1 is lost. No client was ever told that x=1 was done.',
      { arrived: ['B>C'] },
    );
  },
  outcome: {
    says: 'y=2 is committed at index 1. x=1 never was.',
    nodes: {
      A: { commitIndex: 0, lastApplied: 0 },
      B: { role: 'leader', commitIndex: 1, machine: { y: '2' } },
      C: { log: [{ term: 2, command: 'y=2' }] },
    },
  },
};

export const lostAfterCommit: Scenario = {
  name: 'lost-after-commit',
  title: 'The leader crashes after it commits',
  about:
    'The client was told that x is set. Then the leader crashes, and a node without the entry times out first.',
  story: {
    stake:
      'Two of three nodes have stored x=1, so the leader has committed it: it has declared the entry final, and told the client "done". Then the leader crashes, and the first node to run for its job is the one without the entry. If that node won, the client\'s write would be lost.',
    teaches:
      "Raft never has to bring a new leader up to date, because it elects only nodes that have every committed entry (§5.4.1). The quorum that stored an entry and the quorum that votes always have a node in common, and that node refuses a candidate whose log is behind its own. B didn't even have to know that x=1 was committed.",
  },
  challenge: 'ignorant-leader',
  ...startAfter(replication, ['A', 'B', 'C'], (run) => {
    electAndSettle(run, 'A', 'B');
    run.request('A', 'x=1');
    run.roundTrip('AppendEntries', 'A', 'B');
  }),
  script(run) {
    run.note('A and B store x=1, so A has committed it. C has never seen it. Now A crashes.');
    run.crash('A');
    run.turningPoint(
      'A crashes after it has committed x=1',
      "A client was told that x is set. B has the entry, but doesn't know yet that it is committed, and C has never seen it.",
    );
    run.note('C times out first, and asks B for its vote.');
    run.timeout('C');
    run.ask(
      'C times out, and asks B for its vote in term 2. Which of the running nodes can win an election?',
      'Only B can win. Its last entry is from term 1, and C has none, so B refuses to vote for C. If C led, x=1 would be lost.',
      ['B', 'C', 'Both', 'Neither'],
    );
    run.deliver('RequestVote', 'C', 'B');
    run.mainPoint(
      'B refuses to vote for C',
      "A node refuses a candidate whose log is less up to date than its own, and C's is empty. If C led, x=1 would be lost.",
    );
    run.deliver('RequestVoteReply', 'B', 'C');
    run.note('Then B times out, and asks C.');
    run.timeout('B');
    run.note("B's last entry is from term 1, and C has none, so C votes for B.");
    run.roundTrip('RequestVote', 'B', 'C');
    run.turningPoint(
      'B is elected, and x=1 survives',
      "B timed out next. Its log is ahead of C's, so C voted for it. The new leader has the entry that the client was promised.",
    );
    run.note('B leads, and still has the entry.');
    run.request('B', 'y=2');
  },
  whyNot: [{ Neither: 'B and C are still a quorum, and C would vote for B.' }],
  outcome: {
    says: 'The new leader has the committed entry.',
    nodes: {
      B: {
        role: 'leader',
        log: [
          { term: 1, command: 'x=1' },
          { term: 3, command: 'y=2' },
        ],
      },
      C: { role: 'follower' },
    },
  },
};

const newerEntry = { currentTerm: 2, votedFor: 'B', log: [{ term: 2, command: 'y=1' }] };

export const olderLog: Scenario = {
  name: 'older-log',
  title: 'A longer log or a newer last entry',
  about: 'A has the longest log, but it ends with an older term. Can A become leader?',
  story: {
    stake:
      'A node votes only for a candidate whose log is at least as up to date as its own. It is tempting to think that the longer log is the better one. Here, that would elect a node that lacks a committed entry, one that the cluster has promised to keep.',
    teaches:
      'A long log proves little, because a leader that is cut off can pile up entries that nobody else gets. A last entry from a newer term proves more: it comes from a later leader, which had everything that was committed before its term. So voters compare the terms of the last entries first, and the lengths only if those are equal (§5.4.1).',
  },
  challenge: 'shorter-log-wins',
  nodes: ['A', 'B', 'C', 'D', 'E'],
  start: {
    A: {
      currentTerm: 2,
      log: [
        { term: 1, command: 'x=1' },
        { term: 1, command: 'x=2' },
      ],
    },
    B: newerEntry,
    C: newerEntry,
    D: newerEntry,
    E: { currentTerm: 2 },
  },
  script(run) {
    run.note(
      'B, C, and D store y=1 from term 2, so it is committed. A times out and starts term 3.',
    );
    run.timeout('A');
    run.turningPoint(
      'The node with the longest log asks for votes',
      'A has two entries from term 1 that reached nobody else. B, C, and D have just one, y=1, which was committed in term 2. No node knows that now.',
    );
    run.askWhich(
      'Which of the other nodes would vote for A?',
      'Only E would, because its log is empty. B, C, and D have a last entry with a newer term, so their logs are more up to date, although they are shorter.',
      'E',
    );
    run.deliver('RequestVote', 'A', 'C');
    run.mainPoint(
      'C refuses, although its log is shorter',
      "A voter first compares the terms of the last entries, and C's is newer than A's. The length only breaks a tie.",
    );
    run.note("E has no entries, so A's log is good enough for E.");
    run.deliver('RequestVote', 'A', 'E');
    run.deliver('RequestVoteReply', 'C', 'A');
    run.deliver('RequestVoteReply', 'E', 'A');
    run.turningPoint(
      'E votes for A',
      "E's log is empty, so A's is good enough for it. A has two votes, and needs three.",
      { stepsAgo: 2, arrived: ['E>A'] },
    );
    run.deliver('RequestVote', 'A', 'D');
    run.turningPoint(
      'A cannot win',
      'D has refused, too, and B would do the same. Every quorum includes a node with y=1, so that entry is safe from A.',
    );
    run.deliver('RequestVoteReply', 'D', 'A');
  },
  whyNot: [
    {
      A: 'A has voted for itself, but it needs others.',
      B: "B's log is shorter, but it ends in term 2, and A's in term 1.",
      C: "C's log is shorter, but it ends in term 2, and A's in term 1.",
      D: "D's log is shorter, but it ends in term 2, and A's in term 1.",
      'None of them': "E's log is empty, so A's is more up to date.",
    },
  ],
  outcome: {
    says: 'A cannot win: every quorum includes a node that stores y=1 and does not vote for A.',
    nodes: {
      A: { role: 'candidate', votesGranted: ['A', 'E'] },
      C: { votedFor: null },
      D: { votedFor: null },
    },
  },
};

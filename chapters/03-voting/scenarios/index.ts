// The recorded runs of chapter 3.

import { leaderOfTerm, noNode } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { cleanElection, oldLeader, oneVoteATerm } from './elections.ts';
import { duplicateVote, lateVote } from './stray-votes.ts';

const splitVote: Scenario = {
  name: 'split-vote',
  title: 'A split vote',
  about: 'Three of five nodes time out at almost the same moment, and all ask for votes in term 1.',
  story: {
    stake:
      'Each node has one vote per term, and a leader needs a majority. If several nodes become candidates at once, they can divide the votes so that nobody wins. The cluster has to break that tie without anybody in charge.',
    teaches:
      "Raft doesn't resolve a tie. It lets the term go by without a leader, and tries again. With equal timeouts, the same candidates could collide forever, so each node picks its timeout at random, and usually one is far enough ahead to win (§5.2). The paper measures how much randomness that takes (§9.3).",
  },
  challenge: 'tie',
  nodes: ['A', 'B', 'C', 'D', 'E'],
  seed: 302,
  script(run) {
    run.note('C times out first, and asks everyone for votes in term 1.');
    run.runFor(150);
    run.turningPoint(
      'C times out first, but only just',
      'C starts term 1 and asks for votes. But A and B have waited for a leader nearly as long, and will time out before its requests reach them.',
    );
    run.note("A does the same before C's request arrives.");
    run.runFor(1);
    run.note(
      'So does B. Now there are three candidates, and each votes for itself. Only D and E can still choose.',
    );
    run.runFor(7);
    run.note('D voted for A, and E votes for C.');
    run.runFor(1);
    run.ask(
      'All five nodes have voted in term 1, and no candidate can get three votes. What breaks the tie?',
      'Nobody wins term 1. The nodes wait until one of them times out and starts term 2.',
      ['Another election', 'B passes its vote on', 'The first candidate wins'],
    );
    run.runFor(1);
    run.note('A and C will each hear of a second vote, but nobody will get a third one.');
    run.prologue(() => run.runFor(140));
    run.mainPoint(
      'The vote is split three ways',
      "A and B ran as well, and each candidate voted for itself. D and E voted for whoever reached them first: A and C. Now B gets E's no. It takes three votes to win, and all five are spent, so term 1 will never have a leader.",
      { arrived: ['RequestVoteReply D>A', 'RequestVoteReply E>C'] },
    );
    run.note(
      'Each candidate picked a new random timeout, and C has the shortest. The other four have not voted in term 2.',
    );
    run.note('C has its third vote and leads term 2, before any other node times out.', {
      C: { role: 'leader' },
    });
    run.runFor(49);
    stepsBack(run, 2).turningPoint(
      'C tries again first, and wins term 2',
      "Each candidate had picked a new timeout at random, and C's ran out first. In a new term, everyone has a new vote, and this time C had no rival. D's vote is the third, so C doesn't wait for the rest.",
      { arrived: ['E>C', 'D>C'] },
    );
    run.note('The others hear from C and follow it.');
    run.prologue(() => run.runFor(31));
    run.turningPoint(
      'The others follow C',
      "C's heartbeats, like this one to D, keep them from starting another election. The split vote has cost some time, but done no other harm.",
      { arrived: ['C>D'] },
    );
  },
  whyNot: [
    {
      'B passes its vote on': 'A vote is final for its term, even a vote for yourself.',
      'The first candidate wins':
        'No node knows who was first, and only a quorum can elect a leader.',
    },
  ],
  outcome: {
    says: 'Term 1 ended without a leader. C leads term 2.',
    nodes: {
      A: { role: 'follower', currentTerm: 2 },
      B: { role: 'follower', currentTerm: 2 },
      C: { role: 'leader', currentTerm: 2 },
      D: { role: 'follower', currentTerm: 2 },
      E: { role: 'follower', currentTerm: 2 },
    },
  },
};

const evenCluster: Scenario = {
  name: 'even-cluster',
  title: 'A cluster of four',
  about: 'Two candidates ask four nodes for votes. Later, two of the nodes crash.',
  story: {
    stake:
      'Is a cluster of four more robust than one of three? To lead, a node needs the votes of a majority, and half is not enough. Here, two votes fall short twice: first in a tie, and then when two nodes are down.',
    teaches:
      "A majority is more than half of the whole cluster, not of the nodes that answer (§5.2). A candidate can't tell a crashed node from one that is out of reach and voting for somebody else. So four nodes tolerate only one failure, just like three, and it takes five to tolerate two. That is why clusters usually have an odd size.",
  },
  challenge: 'tie',
  nodes: ['A', 'B', 'C', 'D'],
  script(run) {
    run.turningPoint(
      'Four nodes need a leader',
      'A and C are about to time out together, and each will ask for votes. With an even number of nodes, the cluster can divide exactly in half.',
    );
    run.note('A times out and asks for votes in term 1.');
    run.timeout('A');
    run.note("C does the same before A's request arrives.");
    run.timeout('C');
    run.note('B hears from A first, and votes for it.');
    run.deliver('RequestVote', 'A', 'B');
    run.note('D hears from C first, and votes for it.');
    run.deliver('RequestVote', 'C', 'D');
    run.ask(
      'A and C both run, and B votes for A. How many votes does A need to lead, including its own?',
      'A needs three, and has only two. Two is just half, and the other two nodes may both vote for someone else.',
      ['3', '2', '4'],
    );
    run.deliver('RequestVoteReply', 'B', 'A');
    run.note('C has two votes, too. If two were enough, both would lead term 1.');
    run.deliver('RequestVoteReply', 'D', 'C');
    run.mainPoint(
      'Two votes each, and nobody wins',
      'A and C voted for themselves, B for A, and D for C. A majority is more than half, here three. If half were enough, both would lead term 1.',
      { arrived: ['B>A', 'D>C'] },
    );
    run.crash('C');
    run.note('Nobody has won term 1, and only A and B are still running.');
    run.crash('D');
    run.note('A tries again in term 2.');
    run.timeout('A');
    run.turningPoint(
      'C and D crash, and A tries again',
      'A starts term 2, in which everyone has a new vote. But only B is left to answer.',
    );
    run.deliver('RequestVote', 'A', 'B');
    run.askWhich(
      "B's vote reaches A, which then has the votes of all running nodes. Who leads afterward?",
      'Nobody leads. A needs three of four votes, no matter how many nodes are running.',
      noNode,
      leaderOfTerm(2),
    );
    run.deliver('RequestVoteReply', 'B', 'A');
    run.turningPoint(
      "Two running nodes can't elect a leader",
      'A needs three of the four votes, no matter how many nodes are running. There will be no leader until C or D comes back.',
    );
  },
  outcome: {
    says: 'A has two of four votes. There is no leader until another node comes back.',
    nodes: {
      A: { role: 'candidate', currentTerm: 2, votesGranted: ['A', 'B'] },
      B: { role: 'follower', currentTerm: 2, votedFor: 'A' },
    },
  },
};

const nothingIsStored: Scenario = {
  name: 'nothing-is-stored',
  closesChapter: true,
  title: 'A leader that stores nothing',
  about: 'The cluster agrees on a leader, but the leader stores nothing.',
  story: {
    stake:
      "The point of a cluster is to keep data when a machine fails. These nodes can elect a leader and replace it, but they lack Raft's log. So a client's command goes nowhere.",
    teaches:
      'An election only decides who is in charge. For a command to survive the leader, other nodes must have it before the client is told that it is done. Chapter 4 adds that: the leader appends each command to a log, copies it to the others, and answers once a majority has it (§5.3).',
  },
  nodes: ['A', 'B', 'C'],
  shows: { timers: false },
  script(run) {
    run.prologue(() => {
      run.timeout('A');
      run.roundTrip('RequestVote', 'A', 'C');
      run.settle();
    });
    run.note('A client asks the leader to set x. No rule reacts to that event.');
    run.request('A', 'set x 1');
    run.turningPoint(
      'A client asks the leader to set x',
      'A has won term 1. But unlike in real Raft, it has no log, so it neither stores the command nor passes it on.',
    );
    run.note("A's next heartbeats to B and C say nothing about x.");
    run.timeout('A', 'heartbeat');
    run.settle();
    run.crash('A');
    run.turningPoint(
      'A crashes without having passed x on',
      'A had time to do so: its next heartbeats reached B and C. But no rule tells a leader what to do with a command, so they said nothing about x, and the client got no answer.',
      { arrived: ['A>B', 'A>C'] },
    );
    run.note('B no longer hears from A and asks for votes.');
    run.timeout('B');
    run.roundTrip('RequestVote', 'B', 'C');
    run.mainPoint(
      'B is elected, and knows nothing of x',
      "B timed out and won term 2 with C's vote. The cluster has a leader again, but the client's command has left no trace.",
    );
  },
  outcome: {
    says: 'B leads term 2, and no node has heard of x.',
    nodes: { B: { role: 'leader', currentTerm: 2 } },
  },
};

export const scenarios: readonly Scenario[] = [
  oneVoteATerm,
  lateVote,
  splitVote,
  evenCluster,
  nothingIsStored,
  duplicateVote,
  cleanElection,
  oldLeader,
];

export { testScenarios } from './for-tests.ts';

// Runs of chapter 7 about pre-votes: who says yes, who says no, and what a yes is worth.

import { hasVotedFor, no } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { askPreVotes } from './with-pre-votes.ts';

const x1 = { term: 1, command: 'x=1' };

export const cleanPreVote: Scenario = {
  name: 'clean-pre-vote',
  title: 'A pre-vote and an election',
  about: 'A asks the others whether it could win, and only then starts a new term.',
  story: {
    stake:
      'Starting an election is disruptive: it takes a new term, and any leader that sees that term has to step down. So these nodes first hold a pre-vote, a poll that asks "would you vote for me?" and binds nobody. Here, the cluster really needs a leader, and the poll must not stand in the way.',
    teaches:
      'A pre-vote starts no term and uses up no vote, so asking does no harm, even if the answer is no. It costs one more round trip per election. In return, a node that no quorum would vote for never starts a new term. PreVote is an optional extension from the dissertation (thesis §9.6).',
  },
  nodes: ['A', 'B', 'C'],
  script(run) {
    run.note(
      'A has not heard from a leader. It asks the others whether they would vote for it in term 1.',
    );
    run.timeout('A');
    run.turningPoint(
      'A asks whether it could win',
      'A has heard from no leader. It asks the others whether they would vote for it in term 1, but stays in term 0 for now.',
    );
    run.ask(
      "B says yes to A's pre-vote. What changes on B?",
      'Nothing changes. A pre-vote is not a vote, so B may say yes to other nodes, too.',
      ['Nothing at all', 'Its term', 'Its term and its vote'],
    );
    run.deliver('PreVote', 'A', 'B');
    run.mainPoint(
      'B says that it would vote for A',
      'B hears from no leader either, so it says yes. That is not a vote, and changes nothing on B. All nodes are still in term 0.',
    );
    run.note('Two of three would vote for A. So it starts term 1 and asks for the real votes.');
    run.deliver('PreVoteReply', 'B', 'A');
    run.turningPoint(
      'A starts the real election',
      "With its own yes and B's, A knows that a quorum would vote for it. Only now does it start term 1 and ask for votes.",
    );
    run.roundTrip('RequestVote', 'A', 'B');
    run.note("A's question only now reaches C, which says yes as well.");
    run.prologue(() => run.settle());
    stepsBack(run, 8).turningPoint(
      'A leads term 1',
      "B's real vote gives A a quorum, so A doesn't have to wait for C's.",
      { arrived: ['RequestVoteReply B>A'] },
    );
  },
  whyNot: [{ 'Its term': 'A has only mentioned term 1. Nobody has started it.' }],
  outcome: {
    says: 'A leads term 1.',
    nodes: { A: { role: 'leader', currentTerm: 1 }, B: { votedFor: 'A', hearsLeader: true } },
  },
};

export const newerLog: Scenario = {
  name: 'newer-log',
  title: 'A pre-vote with an outdated log',
  about: 'The leader has crashed. C lacks an entry that B has, but it asks for pre-votes first.',
  nodes: ['A', 'B', 'C'],
  start: {
    A: { currentTerm: 1 },
    B: { currentTerm: 1, log: [x1] },
    C: { currentTerm: 1 },
  },
  script(run) {
    run.note('A has crashed. B has an entry that C lacks, but C times out first.');
    run.crash('A');
    run.timeout('C');
    run.drop('PreVote', 'C', 'A');
    run.deliver('PreVote', 'C', 'B');
    run.ask(
      "B would not vote for C, because C's log is less up to date. Which term is C in now?",
      'Still term 1. It could not win term 2, so it has not started it.',
      ['Term 1', 'Term 2'],
    );
    run.deliver('PreVoteReply', 'B', 'C');
    run.note('Then B asks.');
    run.timeout('B');
    run.drop('PreVote', 'B', 'A');
    askPreVotes(run, 'B');
    run.roundTrip('RequestVote', 'B', 'C');
    run.drop('RequestVote', 'B', 'A');
  },
  outcome: {
    says: 'B leads term 2.',
    nodes: { B: { role: 'leader', currentTerm: 2 }, C: { role: 'follower', votedFor: 'B' } },
  },
};

export const outvoted: Scenario = {
  name: 'outvoted',
  title: 'One node cannot stop an election',
  about: 'B has an entry that nobody else has, so it would not vote for C. A majority is enough.',
  story: {
    stake:
      'Before an election, these nodes hold a pre-vote, a poll of who would vote for them. Neither the poll nor the election has to be unanimous. Here, a node wins both although another has a better log, and an entry is lost as a result.',
    teaches:
      "A leader's log has to be at least as up to date as those of a quorum, not the best in the cluster (§5.4.1). That protects every committed entry: the quorum that committed it refuses a candidate that lacks it, and a winner needs one of those votes. A pre-vote asks for the same quorum (thesis §9.6). If it took everybody, one crashed node would block all elections.",
  },
  repeats: 'clean-pre-vote',
  nodes: ['A', 'B', 'C', 'D', 'E'],
  start: Object.fromEntries(
    ['A', 'B', 'C', 'D', 'E'].map((node) => [
      node,
      { currentTerm: 1, log: node === 'B' ? [x1] : [] },
    ]),
  ),
  script(run) {
    run.note('C asks whether it could win term 2.');
    run.timeout('C');
    run.turningPoint(
      "C wants to lead, but lacks B's entry",
      'Only B has x=1. C has timed out, and first asks whether the others would vote for it. It needs three of five nodes.',
    );
    run.prologue(() => {
      run.note('D and E would vote for it, and that is enough.', { C: { role: 'candidate' } });
      for (const voter of ['D', 'E']) run.deliver('PreVote', 'C', voter);
      for (const voter of ['D', 'E']) run.deliver('PreVoteReply', voter, 'C');
    });
    run.note('B refuses, because its last entry is from term 1, and C has none.');
    run.deliver('RequestVote', 'C', 'B');
    run.turningPoint(
      'B refuses to vote for C',
      "D and E said yes in the pre-vote, so C has started term 2. Now C asks for real votes, and B says no, because its log is more up to date than C's.",
      { arrived: [] },
    );
    run.deliver('RequestVoteReply', 'B', 'C');
    run.note('D and E vote for C.', { E: { votedFor: 'C' } });
    for (const voter of ['D', 'E']) run.deliver('RequestVote', 'C', voter);
    for (const voter of ['D', 'E']) run.deliver('RequestVoteReply', voter, 'C');
    run.mainPoint(
      'C wins without B',
      'D and E have empty logs, too, so they voted for C. A node can withhold its own vote, but it has no veto. C starts its log with a no-op, an entry that does nothing.',
      { arrived: ['D>C', 'E>C'] },
    );
    run.ask(
      'C leads without x=1, which only B stores. What happens to this entry?',
      "It was on one node of five, so it was not committed. B replaces it with C's first entry.",
      ['B replaces it', 'C copies it from B', 'B keeps it as committed'],
    );
    run.deliver('AppendEntries', 'C', 'B');
    run.turningPoint(
      "B replaces x=1 with C's entry",
      "The leader's log wins, so x=1 is gone. It was on only one node of five, so no client was ever told that it was done.",
    );
  },
  outcome: {
    says: 'C leads term 2, and B has deleted x=1.',
    nodes: { B: { log: [{ term: 2, command: 'no-op' }] }, C: { role: 'leader', currentTerm: 2 } },
  },
};

export const wonAndLost: Scenario = {
  name: 'won-and-lost',
  title: 'A yes to two pre-candidates',
  about: 'C would vote for A, and it would also vote for B. Both ask for its vote.',
  story: {
    stake:
      'In a pre-vote, a node asks whether the others would vote for it, before it starts a real election. A yes is only an opinion, so a node may give it to several rivals. Here, two nodes both pass that test, and still only one may lead.',
    teaches:
      "PreVote filters out hopeless candidates, but it doesn't choose among the others (thesis §9.6). Nodes that time out together can still compete, and even split the vote. What keeps a term from having two leaders is the same as before: one real vote per node (§5.2).",
  },
  challenge: 'three-way-tie',
  nodes: ['A', 'B', 'C'],
  script(run) {
    run.timeout('A');
    run.note('A and B time out together.');
    run.timeout('B');
    run.turningPoint(
      'A and B both ask whether they could win',
      'They timed out together. Before either starts a new term, it needs a yes from one other node.',
    );
    run.deliver('PreVote', 'A', 'C');
    run.note('C says yes to both, because a yes is not a promise.');
    run.deliver('PreVote', 'B', 'C');
    run.mainPoint(
      'C says yes to both',
      'Either would do as a leader, and C hears from no other. Neither has asked for the real vote yet.',
      { arrived: ['A>C', 'B>C'] },
    );
    run.deliver('PreVoteReply', 'C', 'A');
    run.deliver('PreVoteReply', 'C', 'B');
    run.note("Both have started term 1 and ask for votes. A's request arrives first.");
    run.deliver('RequestVote', 'A', 'C');
    run.ask(
      'A and B start term 1. A asks C for its real vote, and then B does. Does B get it, too?',
      "A keeps C's vote. A pre-vote promises nothing, and C has only one vote in term 1.",
      no,
      hasVotedFor('C', 'B'),
    );
    run.deliver('RequestVote', 'B', 'C');
    run.turningPoint(
      'C votes for A and refuses B',
      "A yes to a pre-vote promises nothing. C has only one real vote per term, and A's request arrived first.",
      { arrived: ['A>C', 'B>C'] },
    );
    run.deliver('RequestVoteReply', 'C', 'B');
    run.deliver('RequestVoteReply', 'C', 'A');
    run.deliver('AppendEntries', 'A', 'B');
    run.turningPoint(
      'A leads, and B follows it',
      "B won its pre-vote, and still lost the election. A's first message as leader has told it that term 1 has a leader.",
    );
  },
  outcome: {
    says: 'A leads term 1, and B follows it.',
    nodes: { A: { role: 'leader', currentTerm: 1 }, B: { role: 'follower', votedFor: 'B' } },
  },
};

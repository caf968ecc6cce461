// Runs of chapter 8 about a term and a vote that must survive a crash.

import { fieldOf, hasVotedFor, no, yes } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { bothAskB, votesTwice } from '../../07-prevote/scenarios/stickiness.ts';
import { elect, lead, loseContact } from './lead.ts';

export const voteRemembered: Scenario = {
  name: 'vote-remembered',
  title: 'A voter restarts with a disk',
  about:
    'B votes, crashes, and restarts. Then another candidate of the same term asks for its vote.',
  story: {
    stake:
      "A node may vote only once in a term, but a crash erases its memory. Here, B votes, crashes, and is back in time for a rival candidate to ask. Only B's disk keeps the cluster from getting two leaders in one term.",
    teaches:
      'Any two majorities share a node, and that is why a term has at most one leader (§5.2). But the argument only works if that node remembers its vote: had B forgotten, C would have won, too. So a node writes its term and its vote to disk before it replies (Fig. 2, thesis §3.8).',
  },
  challenge: 'vote-twice',
  nodes: ['A', 'B', 'C'],
  script(run) {
    votesTwice(
      run,
      'B is running again, and reads its disk.',
      'A',
      "A keeps it. B's disk says that it voted for A in term 1, so it refuses C.",
    );
    run.mainPoint(
      'B restarts and refuses C',
      'B wrote its term and its vote to disk before it replied to A. After the restart, it finds them there, so it knows that it has already voted in term 1.',
    );
    run.deliver('RequestVoteReply', 'B', 'C');
    run.note('C hears from A and follows it.');
    run.deliver('AppendEntries', 'A', 'C');
    run.turningPoint(
      'Only A leads term 1',
      "Without B's vote, C has no quorum. It hears from A and follows it.",
    );
  },
  whyNot: [{ Yes: 'That happened in chapter 7, where the vote was only in memory.' }],
  outcome: {
    says: 'Only A leads term 1.',
    nodes: {
      A: { role: 'leader', currentTerm: 1 },
      B: { currentTerm: 1, votedFor: 'A' },
      C: { role: 'follower', currentTerm: 1 },
    },
  },
};

export const termWithoutVote: Scenario = {
  name: 'term-without-vote',
  title: 'A crash between the term and the vote',
  about: 'B writes the new term and crashes before it writes its vote.',
  story: {
    stake:
      'A node writes its term and its vote to disk, so that it cannot vote twice in a term. Here, those are two separate writes, and B crashes between them. It comes back and votes for another candidate, and that turns out to be safe.',
    teaches:
      'A vote counts only when the candidate hears of it, and the reply leaves only after the last write (Fig. 2). So a crash before that is no worse than a lost request. The disk has to remember what a node has told others, not what it was about to tell them.',
  },
  repeats: 'vote-remembered',
  nodes: ['A', 'B', 'C'],
  script(run) {
    bothAskB(run, 'A', 'C');
    run.note('B is about to vote for A. It writes term 1 to disk, and then it crashes.');
    run.crashAfter(1);
    run.deliver('RequestVote', 'A', 'B');
    run.mainPoint(
      'B crashes halfway through a vote',
      'A and C are both candidates in term 1. When A asks, B has two things to write to disk before it replies: the new term, and its vote. It crashes after the first.',
      { arrived: ['A>B'] },
    );
    run.restart('B');
    run.ask(
      'B has restarted, and now C asks for its vote in term 1. Does C get it?',
      "C gets it, because B's disk has no vote. That is safe: B crashed before it could reply to A, so A never got its vote.",
      yes,
      hasVotedFor('B', 'C'),
    );
    run.deliver('RequestVote', 'C', 'B');
    run.turningPoint(
      'B restarts and votes for C',
      'B finds no vote on its disk, so it is free to give one. That is safe: a node replies only after it has written its vote, so A never got one from B.',
    );
    run.deliver('RequestVoteReply', 'B', 'C');
    run.note('A hears from the leader of its term and follows it.');
    run.deliver('AppendEntries', 'C', 'A');
    run.turningPoint(
      'Only C leads term 1',
      "With B's vote, C has a quorum. A hears from the winner and follows it. The crash changed who won, but nobody got to vote twice.",
      { arrived: ['B>C', 'C>A'] },
    );
  },
  outcome: {
    says: 'Only C leads term 1.',
    nodes: {
      A: { role: 'follower', currentTerm: 1 },
      B: { votedFor: 'C' },
      C: { role: 'leader', currentTerm: 1 },
    },
  },
};

export const ownVote: Scenario = {
  name: 'own-vote',
  title: 'A candidate crashes after it has voted for itself',
  about: 'A starts an election and writes its own vote, but crashes before it asks anybody.',
  story: {
    stake:
      'A node writes its vote to disk before it replies to a candidate. But a candidate votes for itself without any message, so does that vote have to be on disk, too? Here, A crashes right after it has voted for itself, and a rival asks for its vote after the restart.',
    teaches:
      'A candidate counts its own vote toward its quorum (§5.2). If a restart could erase that vote, a node could win a term, crash, and then help a rival win the same term. So the vote must be durable like any other (thesis §3.8), and a candidate writes it before it asks anybody.',
  },
  repeats: 'vote-remembered',
  nodes: ['A', 'B', 'C'],
  script(run) {
    bothAskB(run, 'C');
    run.note('B would vote for A, so A starts term 1. It writes its own vote to disk and crashes.');
    run.crashAfter(1);
    run.deliver('PreVoteReply', 'B', 'A');
    run.turningPoint(
      'A starts an election and crashes at once',
      'A has written term 1 and a vote for itself to disk, but it has not asked anybody else for a vote yet. C is a candidate in the same term.',
    );
    run.restart('A');
    run.ask(
      'A restarts, and C asks for its vote in term 1. Does C get it?',
      'A keeps its own vote. Its disk says that it has voted for itself in term 1, so it refuses C.',
      no,
      hasVotedFor('A', 'C'),
    );
    run.deliver('RequestVote', 'C', 'A');
    run.mainPoint(
      'A restarts and refuses C',
      'Like every node, A restarts as a follower. But its disk says that it has voted in term 1. It has no second vote to give.',
    );
    run.deliver('RequestVoteReply', 'A', 'C');
    run.deliver('RequestVote', 'C', 'B');
    run.note('B has voted for C, and that is enough.');
    run.deliver('RequestVoteReply', 'B', 'C');
    run.turningPoint(
      "C wins with B's vote",
      "C's own vote and B's are two of three, so C does not need A's. A will follow the new leader, although it did not vote for it.",
      { arrived: ['B>C'] },
    );
    run.deliver('AppendEntries', 'C', 'A');
  },
  outcome: {
    says: 'C leads term 1 with two votes.',
    nodes: {
      A: { role: 'follower', currentTerm: 1, votedFor: 'A' },
      C: { role: 'leader', currentTerm: 1, votesGranted: ['B', 'C'] },
    },
  },
};

export const leaderRestarts: Scenario = {
  name: 'leader-restarts',
  title: 'A leader restarts',
  about: 'A crashes and restarts before anybody notices. A reply to it is still on its way.',
  story: {
    stake:
      'A leader crashes, and is back so quickly that nobody has missed it. Then the reply arrives that it needed to commit a write. Can it pick up where it left off?',
    teaches:
      'Only the term, the vote, and the log are durable (Fig. 2), and every node starts as a follower, whatever it was before (§5.2). That costs an election, but no data. A new leader finds out again what each follower stores, and commits the entries of earlier terms together with one of its own (§5.4.2).',
  },
  repeats: 'whole-cluster',
  nodes: ['A', 'B', 'C'],
  script(run) {
    lead(run, 'A', 'B', 'C');
    run.request('A', 'x=1');
    run.note('B stores x=1, but its reply is slow.');
    run.deliver('AppendEntries', 'A', 'B');
    run.turningPoint(
      'One reply is missing to commit x=1',
      "A leads and has written x=1 to disk. B has stored it, too, which makes two of three. But A does not know that yet, because B's reply is slow.",
    );
    run.note('A crashes before the reply arrives.');
    run.crash('A');
    run.turningPoint(
      'A crashes before the reply arrives',
      'The client loses its connection without an answer. A will be back before B and C notice that it was gone.',
    );
    run.restart('A');
    run.ask(
      "A restarts, and then gets B's acknowledgment of x=1, at index 2. What is A's commitIndex afterward?",
      "A's commitIndex stays at 0. After the restart, A is a follower, and only a leader counts replies.",
      ['0', '1', '2'],
      fieldOf('A', 'commitIndex'),
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.mainPoint(
      'A is back, but ignores the reply',
      'A finds its term, its vote, and its log on disk. The rest was volatile, so it is a follower with commitIndex 0. Only a leader counts replies, so A does not commit x=1.',
    );
    run.note('A is elected again, for term 2. It commits its new entry, and x=1 with it.', {
      A: { currentTerm: 2, machine: { x: '1' } },
    });
    loseContact(run, 'B', 'C');
    run.prologue(() => {
      elect(run, 'A', 'B');
      run.settle();
      run.timeout('A', 'heartbeat');
      run.settle();
    });
    stepsBack(run, 6).turningPoint(
      'A wins a new election and commits x=1',
      'Without heartbeats, the others are ready to vote again, and they elect A for term 2. A commits an empty entry of that term, a no-op, and with it everything before it.',
      { arrived: ['RequestVoteReply B>A', 'RequestVoteReply C>A'] },
    );
  },
  outcome: {
    says: 'A leads term 2 and has committed x=1.',
    nodes: {
      A: { role: 'leader', currentTerm: 2, machine: { x: '1' } },
      B: { currentTerm: 2, votedFor: 'A' },
    },
  },
};

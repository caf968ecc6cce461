// Elections of chapter 3 in which a vote, or a request for one, arrives late or twice.

import { fieldOf, hasVotedFor, leaderOfTerm, no, noNode } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';

export const staleCandidate: Scenario = {
  name: 'stale-candidate',
  title: 'A request for votes from an older term',
  about: 'A candidate from an older term asks a node that has not voted yet.',
  nodes: ['A', 'B', 'C', 'D', 'E'],
  script(run) {
    run.timeout('A');
    run.note("Only A's request to C arrives in time. C votes for A in term 1.");
    run.deliver('RequestVote', 'A', 'C');
    run.note('C hears nothing more, so it starts term 2.');
    run.note('B and D have voted for C, so it leads.', { C: { role: 'leader' } });
    run.timeout('C');
    run.deliver('RequestVote', 'C', 'B');
    run.deliver('RequestVote', 'C', 'D');
    run.deliver('RequestVoteReply', 'B', 'C');
    run.deliver('RequestVoteReply', 'D', 'C');
    run.note("E learns about term 2 from C's heartbeat. It hasn't voted in term 2.");
    run.deliver('AppendEntries', 'C', 'E');
    run.askWhich(
      "Now A's request from term 1 reaches E. Who has E's vote afterward?",
      'Nobody has it. E can vote in term 2, but A asks for a vote in term 1. The reply tells A about term 2.',
      noNode,
      fieldOf('E', 'votedFor'),
    );
    run.deliver('RequestVote', 'A', 'E');
    run.note('A learns about term 2 and becomes a follower.');
    run.deliver('RequestVoteReply', 'E', 'A');
    run.note("C's vote for term 1 arrives last. Nobody needs it anymore.");
    run.deliver('RequestVoteReply', 'C', 'A');
  },
  outcome: {
    says: 'C leads term 2. A is no longer a candidate, and E has not voted.',
    nodes: {
      A: { role: 'follower', currentTerm: 2, votedFor: null },
      C: { role: 'leader', currentTerm: 2 },
      E: { role: 'follower', currentTerm: 2, votedFor: null },
    },
  },
};

export const duplicateVote: Scenario = {
  name: 'duplicate-vote',
  title: 'A vote that arrives twice',
  about:
    'The network delivers the same vote twice. In a cluster of five, a candidate needs three votes.',
  story: {
    stake:
      'A network can deliver the same message twice. In a cluster of five, a candidate needs three votes to lead. If it counted a copy as another vote, two nodes could pass for a majority, while the other three elect somebody else.',
    teaches:
      'A majority means different nodes, because only then must two majorities overlap (§5.2). So a candidate remembers who has voted for it, and a voter remembers whom it chose. With that, a repeated message has no further effect, and it is always safe to send a request again (§5.5).',
  },
  repeats: 'one-vote-a-term',
  challenge: 'counted-twice',
  nodes: ['A', 'B', 'C', 'D', 'E'],
  shows: { timers: false },
  script(run) {
    run.timeout('A');
    run.deliver('RequestVote', 'A', 'B');
    run.duplicate('RequestVoteReply', 'B', 'A');
    run.turningPoint(
      "The network duplicates B's vote",
      "A is a candidate, and needs three of five votes. It has its own, and B's is on its way twice.",
    );
    run.deliver('RequestVoteReply', 'B', 'A');
    run.ask(
      "Both copies of B's vote reach A. How many votes does A count afterward?",
      "A still has two votes, its own and B's. It counts voters, not replies.",
      ['2', '3', '1'],
    );
    run.deliver('RequestVoteReply', 'B', 'A');
    run.mainPoint(
      'A counts B only once',
      "Both copies arrive, but A keeps a list of voters, not a count of replies. So it has two votes: its own and B's.",
    );
    run.note('A request may also arrive twice.');
    run.duplicate('RequestVote', 'A', 'C');
    run.deliver('RequestVote', 'A', 'C');
    run.note('C has voted for A, and simply says yes again.');
    run.deliver('RequestVote', 'A', 'C');
    run.turningPoint(
      'C is asked twice, and says yes twice',
      'The network has duplicated a request, too. Saying yes to the same candidate again is safe, and the first reply might have been lost.',
    );
    run.note("C's vote is the third one.");
    run.deliver('RequestVoteReply', 'C', 'A');
    run.turningPoint(
      'A wins with three different voters',
      'A, B, and C are a real majority. The duplicates have made no difference.',
    );
  },
  outcome: {
    says: 'A leads term 1 with votes from three different nodes.',
    nodes: { A: { role: 'leader', currentTerm: 1, votesGranted: ['A', 'B', 'C'] } },
  },
};

export const lateVote: Scenario = {
  name: 'late-vote',
  title: 'A vote from an older term',
  about: 'A candidate tries again in a new term. Then a vote from its first attempt arrives.',
  story: {
    stake:
      "A candidate that doesn't get enough votes in time tries again in a new term. Then a yes from its first attempt arrives, and would be just enough to win. Counting it would give the new term two leaders.",
    teaches:
      'A vote is a promise about one term, and in the next, the voter is free again. So a candidate needs a majority of votes for the same term (§5.2). Each reply carries its term, which lets the candidate ignore those from an earlier attempt.',
  },
  repeats: 'one-vote-a-term',
  challenge: 'expired-vote',
  nodes: ['A', 'B', 'C'],
  shows: { timers: false },
  script(run) {
    run.timeout('A');
    run.deliver('RequestVote', 'A', 'B');
    run.drop('RequestVote', 'A', 'C');
    run.note("B's vote is delayed. A times out and tries again in term 2.");
    run.timeout('A');
    run.turningPoint(
      'A tries again while a vote is on its way',
      'B voted for A in term 1, but its reply is slow. A has timed out and started term 2, in which it needs two of three votes.',
    );
    run.askWhich(
      "B's vote from term 1 reaches A. Who leads term 2 afterward?",
      'Nobody leads yet, because that vote was for term 1. In term 2, B may still vote for someone else.',
      noNode,
      leaderOfTerm(2),
    );
    run.deliver('RequestVoteReply', 'B', 'A');
    run.mainPoint(
      "A doesn't count the old vote",
      "B's yes is for term 1. B hasn't voted in term 2, and may still choose somebody else.",
    );
    run.note('C has heard nothing from A, so it starts term 1.');
    run.timeout('C');
    run.note('C times out again, and asks for votes in term 2.');
    run.timeout('C');
    run.deliver('RequestVote', 'C', 'B', 2);
    run.ask(
      "C runs in term 2 as well. Its request reaches B, and then A's does. Does A get B's vote?",
      "C keeps B's vote, because its request arrived first. If A had counted the late vote, both A and C would win term 2.",
      no,
      hasVotedFor('B', 'A'),
    );
    run.deliver('RequestVote', 'A', 'B');
    run.turningPoint(
      'B gives its vote in term 2 to C',
      'C heard from nobody and timed out twice, which took it to term 2. Its request arrived first, so B refuses A.',
      { stepsAgo: 1, arrived: ['A>B'] },
    );
    run.deliver('RequestVoteReply', 'B', 'C');
    run.turningPoint(
      'C wins term 2',
      "C has its own vote and B's. If A had counted B's vote from term 1, both would now lead term 2.",
      { arrived: ['B>C'] },
    );
    run.deliver('RequestVoteReply', 'B', 'A');
  },
  whyNot: [
    { B: 'B is not a candidate.', C: 'Nobody has voted for C.' },
    { Yes: "A had B's vote in term 1, but that doesn't carry over." },
  ],
  outcome: {
    says: 'C leads term 2. A is still a candidate with one vote.',
    nodes: {
      A: { role: 'candidate', currentTerm: 2, votesGranted: ['A'] },
      C: { role: 'leader', currentTerm: 2 },
    },
  },
};

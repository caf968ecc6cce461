// These scripts play the elections of chapter 3. Later chapters run them again with their own rules.

import { hasVotedFor, leaderOfTerm, no } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { duplicateVote, lateVote, staleCandidate } from './stray-votes.ts';

export const cleanElection: Scenario = {
  name: 'clean-election',
  title: 'A clean election',
  about: 'A asks for votes, a majority says yes, and A leads.',
  story: {
    stake:
      'A node that hears from no leader may not just declare itself one, because another might do the same. It becomes a candidate, and asks the others for their votes. This is the usual case, in which it has no rival and nothing goes wrong.',
    teaches:
      "An election can be over after a single round trip. A candidate needs a majority, not everybody, so a minority of slow or crashed nodes can't hold it up (§5.2). These voters say yes to whoever asks first. Once there are logs, in chapter 4, they also check that the candidate's log is up to date (§5.4.1).",
  },
  nodes: ['A', 'B', 'C'],
  shows: { timers: false },
  script(run) {
    run.note('A starts term 1. It votes for itself and asks the others for their votes.');
    run.timeout('A');
    run.turningPoint(
      'A asks for votes',
      'A has heard from no leader, so it starts term 1 as a candidate. It votes for itself, and asks B and C for their votes.',
    );
    run.ask(
      "B has not voted in term 1. What does it do with A's request?",
      'It votes for A and resets its election timer, so that A has time to win.',
      ['It votes for A', 'It waits for other candidates', 'It runs for leader itself'],
    );
    run.deliver('RequestVote', 'A', 'B');
    run.turningPoint(
      'B votes for A',
      "Each node has one vote per term, and gives it to the first candidate that asks. B's reply is on its way.",
    );
    run.askWhich(
      "B's vote reaches A, and C has not answered. Who leads afterward?",
      "A leads at once. With its own vote and B's, it has two of three, and that is a majority.",
      'A',
      leaderOfTerm(1),
    );
    run.deliver('RequestVoteReply', 'B', 'A');
    run.mainPoint(
      'A wins with two of three votes',
      "Its own vote and B's are a majority, so A doesn't wait for C. It sends heartbeats at once, to keep the others from starting elections.",
    );
    run.deliver('RequestVote', 'A', 'C');
    run.note("C's vote comes late. A is already the leader and doesn't count it.");
    run.deliver('RequestVoteReply', 'C', 'A');
    run.prologue(() => {
      run.note("A's heartbeats reach B and C.");
      run.deliver('AppendEntries', 'A', 'B');
      run.deliver('AppendEntries', 'A', 'C');
      run.timeout('A', 'heartbeat');
      run.deliverAll();
    });
    run.note(
      'A started its election timer when it was a candidate. Now it leads, so it starts no election.',
    );
    run.timeout('A');
    stepsBack(run, 4).turningPoint(
      'B and C follow A',
      "C voted for A, too, but that no longer mattered. As long as A's heartbeats keep coming, nobody starts another election.",
      { arrived: ['RequestVoteReply C>A', 'A>B', 'A>C'] },
    );
  },
  outcome: {
    says: 'A leads term 1, and B and C follow it.',
    nodes: {
      A: { role: 'leader', currentTerm: 1 },
      B: { role: 'follower', currentTerm: 1, votedFor: 'A' },
      C: { role: 'follower', currentTerm: 1, votedFor: 'A' },
    },
  },
};

export const oneVoteATerm: Scenario = {
  name: 'one-vote-a-term',
  title: 'Two candidates in one term',
  about: 'Two nodes time out together. But to lead, a node now needs votes from a majority.',
  story: {
    stake:
      'Two nodes stop waiting for a leader at the same moment, and both become candidates for term 1. If both won, the cluster would have two leaders, and no way to tell which is newer. One vote per node is what keeps that from happening.',
    teaches:
      "A term has at most one leader, which the paper calls Election Safety (§5.2, Figure 3). Any two majorities have a node in common, and that node votes only once per term. The argument doesn't depend on timing, and no node has to know how the others voted.",
  },
  nodes: ['A', 'B', 'C'],
  shows: { timers: false },
  script(run) {
    run.note('A starts term 1. It has one of three votes, its own, so it does not lead yet.');
    run.timeout('A');
    run.note('B starts term 1, too. It also has one vote, its own.');
    run.timeout('B');
    run.turningPoint(
      'A and B both run in term 1',
      'They timed out together, and each has voted for itself. To lead, a candidate needs two of the three votes, so both ask C.',
    );
    run.deliver('RequestVote', 'A', 'C');
    run.ask(
      "A's request reaches C, and then B's does. Does B get C's vote, too?",
      "A keeps C's vote. A node has one vote per term, and C has given it to the first candidate that asked.",
      no,
      hasVotedFor('C', 'B'),
    );
    run.deliver('RequestVote', 'B', 'C');
    run.mainPoint(
      'C votes for A and refuses B',
      "A's request arrived first, and a node has only one vote per term.",
      { arrived: ['A>C', 'B>C'] },
    );
    run.note('B has voted for itself, so it says no to A.');
    run.deliver('RequestVote', 'A', 'B');
    run.note('For the same reason, A says no to B.');
    run.deliver('RequestVote', 'B', 'A');
    run.deliver('RequestVoteReply', 'C', 'B');
    run.deliver('RequestVoteReply', 'C', 'A');
    run.turningPoint(
      "A wins with C's vote",
      'A has two of three votes. B has only its own, and there is none left to get.',
    );
    run.note('A leads term 1. When B hears that, it gives up its candidacy and follows A.');
    run.deliver('AppendEntries', 'A', 'B');
    run.deliver('AppendEntries', 'A', 'C');
    run.deliverAll();
    stepsBack(run, 3).turningPoint(
      'B gives up and follows A',
      "A's heartbeat has told B that term 1 already has a leader. Two nodes ran, but only one could win.",
      { arrived: ['AppendEntries A>B'] },
    );
  },
  whyNot: [{ Yes: 'If C could change its vote, both A and B would count it.' }],
  outcome: {
    says: 'Only A leads term 1.',
    nodes: {
      A: { role: 'leader', currentTerm: 1 },
      B: { role: 'follower', currentTerm: 1, votedFor: 'B' },
      C: { role: 'follower', currentTerm: 1, votedFor: 'A' },
    },
  },
};

export const oldLeader: Scenario = {
  name: 'old-leader',
  title: 'An old leader comes back',
  about: 'A leader is cut off, and the others elect a new one. Then the old leader returns.',
  story: {
    stake:
      "Votes don't keep two nodes from leading at the same time. A leader that the network has cut off goes on as before, while the others elect its successor. This run shows why Raft can live with that.",
    teaches:
      'Raft promises at most one leader per term, not one at a time (§5.2). That is enough, because a majority has moved to the new term to elect the successor, and rejects the old leader from then on (§5.1). Any majority that the old leader turns to includes one of those nodes.',
  },
  nodes: ['A', 'B', 'C'],
  shows: { timers: false },
  script(run) {
    run.prologue(() => {
      run.timeout('A');
      run.roundTrip('RequestVote', 'A', 'B');
      run.settle();
    });
    run.note('A leads term 1. Then it is cut off. B and C are still a majority.');
    run.partition(['A'], ['B', 'C']);
    run.turningPoint(
      'The network cuts off the leader',
      'A leads term 1, but its heartbeats no longer reach B and C. Those two are still a majority.',
    );
    run.beatUntilTimeout('B', 'A');
    run.timeout('B');
    run.roundTrip('RequestVote', 'B', 'C');
    run.mainPoint(
      'B is elected while A still leads',
      "B timed out and won term 2 with C's vote. A can't know that. Raft allows two leaders at once, as long as they lead different terms.",
      { arrived: ['C>B'] },
    );
    run.deliver('AppendEntries', 'B', 'C');
    run.note('A and B both lead, but different terms. That is allowed: no term has two leaders.');
    run.heal();
    run.timeout('A', 'heartbeat');
    run.deliver('AppendEntries', 'A', 'B');
    run.deliver('AppendEntries', 'A', 'C');
    run.turningPoint(
      "B and C reject A's heartbeats",
      "The network has healed. A's heartbeats are from term 1, so B and C say no, and their replies carry term 2.",
      { arrived: ['A>B', 'A>C'] },
    );
    run.note('The reply tells A about term 2, and A steps down.');
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.turningPoint(
      'A steps down',
      'A node that sees a newer term adopts it and becomes a follower. That leaves B as the only leader.',
      { arrived: ['B>A'] },
    );
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.timeout('A', 'heartbeat');
  },
  outcome: {
    says: 'B leads term 2, and A has stepped down.',
    nodes: {
      A: { role: 'follower', currentTerm: 2 },
      B: { role: 'leader', currentTerm: 2 },
      C: { role: 'follower', currentTerm: 2, votedFor: 'B' },
    },
  },
};

/** A later chapter must still elect leaders in these ways. */
export const elections: readonly Scenario[] = [
  cleanElection,
  oneVoteATerm,
  staleCandidate,
  duplicateVote,
  lateVote,
  oldLeader,
];

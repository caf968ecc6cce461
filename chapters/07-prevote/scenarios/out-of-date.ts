// Runs of chapter 7 in which a request or a reply is out of date when it arrives.

import { fieldOf, leaderOfTerm, noNode } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { elect } from './lead.ts';
import { askPreVotes } from './with-pre-votes.ts';

export const countedOnce: Scenario = {
  name: 'counted-once',
  title: 'Duplicated and late pre-votes',
  about: 'A asks for pre-votes twice. One reply is duplicated, and others are slow.',
  nodes: ['A', 'B', 'C', 'D', 'E'],
  script(run) {
    run.timeout('A');
    run.deliver('PreVote', 'A', 'B');
    run.duplicate('PreVoteReply', 'B', 'A');
    run.deliver('PreVoteReply', 'B', 'A');
    run.note("The same yes arrives again. A still has two pre-votes, its own and B's.");
    run.deliver('PreVoteReply', 'B', 'A');
    run.note('C would vote for A as well, but its reply is slow.');
    run.deliver('PreVote', 'A', 'C');
    run.note('Meanwhile, E is elected.', { E: { role: 'leader' } });
    run.prologue(() => elect(run, 'E', 'C', 'D'));
    run.deliver('AppendEntries', 'E', 'A');
    run.note("Only now does A's question reach D, which is already in term 1.");
    run.roundTrip('PreVote', 'A', 'D');
    run.timeout('A', 'contact');
    run.note('A has lost contact and asks again, about term 2.');
    run.timeout('A');
    run.ask(
      "C's reply arrives: it would vote for A in term 1. What term is A in afterward?",
      'A stays in term 1. Before it can start term 2, C has to say yes to term 2.',
      ['1', '2', '3'],
      fieldOf('A', 'currentTerm'),
    );
    run.deliver('PreVoteReply', 'C', 'A');
    run.prologue(() => run.timeout('E', 'heartbeat'));
    run.prologue(() => run.deliver('PreVote', 'A', 'B'));
    run.note('A hears from E again.');
    run.deliver('AppendEntries', 'E', 'A');
    run.ask(
      "A follows E again. Now B says yes to term 2. What is A's role afterward?",
      'A stays a follower. It is no longer a pre-candidate, so the reply does not count.',
      ['follower', 'pre-candidate', 'candidate'],
      fieldOf('A', 'role'),
    );
    run.deliver('PreVoteReply', 'B', 'A');
  },
  outcome: {
    says: 'E leads term 1, and A follows it.',
    nodes: { A: { role: 'follower', currentTerm: 1, leaderId: 'E' }, E: { role: 'leader' } },
  },
};

export const behind: Scenario = {
  name: 'behind',
  title: 'A pre-vote for a term that is over',
  about: 'B has missed term 2, and asks about a term that is already over.',
  story: {
    stake:
      'In a pre-vote, a node asks whether the others would vote for it in its next term, without starting that term. So a node that has missed some terms could be stuck asking about one that is long over.',
    teaches:
      "PreVote keeps a node from inventing a new term, not from learning of one that exists. A refusal carries the voter's term, and the usual rule applies: adopt any newer term that you see (§5.1). That matters most when the node that is behind is the only one whose log can win. The dissertation describes PreVote, but leaves such details open (thesis §9.6).",
  },
  repeats: 'clean-pre-vote',
  nodes: ['A', 'B', 'C'],
  start: { A: { currentTerm: 2 }, B: { currentTerm: 0 }, C: { currentTerm: 2 } },
  script(run) {
    run.note('B is still in term 0, so it asks whether it could win term 1.');
    run.timeout('B');
    run.turningPoint(
      'B asks about a term that is over',
      'A and C are in term 2, but B has missed that. It times out in term 0, and asks whether they would vote for it in term 1.',
    );
    run.deliver('PreVote', 'B', 'A');
    run.mainPoint(
      'A says no, and tells B about term 2',
      'A is already past term 1, so it could never vote in it. Its reply carries its own term, 2.',
    );
    run.ask(
      "A's refusal from term 2 reaches B. What does B do?",
      'B adopts term 2. So next time, it asks about term 3.',
      ['It adopts term 2', 'It stays in term 0', 'It starts term 3'],
    );
    run.deliver('PreVoteReply', 'A', 'B');
    run.timeout('B');
    run.turningPoint(
      'B catches up and asks again',
      'B has adopted term 2 from the reply, so now it asks about term 3. Otherwise, it would keep asking about term 1, and keep getting a no.',
      { arrived: ['A>B'] },
    );
    run.note('This time, A says yes.');
    run.deliver('PreVote', 'B', 'A', 1);
    run.deliver('PreVoteReply', 'A', 'B');
    run.turningPoint(
      'B starts an election in term 3',
      'That term is new to A, so A said yes. Two of three nodes would vote for B, and now it asks for the real votes.',
    );
  },
  outcome: {
    says: 'B is a candidate in term 3.',
    nodes: { B: { role: 'candidate', currentTerm: 3 } },
  },
};

export const lateVote: Scenario = {
  name: 'late-vote-again',
  title: 'Messages from an earlier attempt',
  about: 'A tries again in a new term. Then messages of its first attempt arrive.',
  nodes: ['A', 'B', 'C'],
  script(run) {
    run.prologue(() => {
      run.timeout('A');
      askPreVotes(run, 'A');
    });
    run.deliver('RequestVote', 'A', 'B');
    run.note("B's vote is slow, so A times out and asks for pre-votes again.");
    run.timeout('A');
    run.prologue(() => askPreVotes(run, 'A'));
    run.askWhich(
      "A is a candidate in term 2 now. B's vote for term 1 arrives. Who leads after this step?",
      'Nobody leads yet. In term 2, B may still vote for someone else.',
      noNode,
      leaderOfTerm(2),
    );
    run.deliver('RequestVoteReply', 'B', 'A');
    run.note("A's second request reaches C first, and C votes in term 2.");
    run.deliver('RequestVote', 'A', 'C', 2);
    run.note('C rejects the first request, which is from term 1.');
    run.deliver('RequestVote', 'A', 'C');
  },
  outcome: {
    says: 'A is still a candidate, and has only its own vote.',
    nodes: { A: { role: 'candidate', currentTerm: 2, votesGranted: ['A'] } },
  },
};

// Runs of chapter 6 in which a leader loses touch with its followers, in both directions or in one.

import { leaderOfTerm } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { cutOff } from '../../05-conflict-backoff/scenarios/cut-off.ts';
import { ledByA } from './lead.ts';

const three = ['A', 'B', 'C'];

export const leaderStepsDown: Scenario = {
  name: 'leader-steps-down',
  title: 'A leader that is cut off',
  about: 'A leader is cut off from the others. Its heartbeats reach nobody.',
  story: {
    stake:
      'It takes a majority to commit a command, so a leader that is cut off is of no use. If it went on accepting commands, its clients would wait for as long as the network is split. Nobody can tell it what has happened, so it has to notice the silence itself.',
    teaches:
      "Followers watch for a silent leader, and with CheckQuorum, the leader watches for silent followers (thesis §6.2). Safety doesn't depend on it, because a leader without a quorum can't commit anything new anyway. What it gains is that clients are sent away, instead of waiting at a node that cannot help them.",
  },
  // A has just checked who replies. So it steps down before the others time out.
  ...ledByA(undefined, (run) => run.timeout('A')),
  script(run) {
    cutOff(run);
    run.turningPoint(
      'A is cut off, and takes a command',
      'A leads term 1, but none of its messages get through. It needs three of five nodes to commit x=1, so the client waits. The no-op is an empty entry with which a leader starts its term.',
    );
    run.beatUntilTimeout('A', 'A');
    run.ask(
      'After each election timeout, A checks who has replied since the last check. This time, nobody has. What does A do?',
      'It steps down. It does not know whether there is another leader, but it has no quorum.',
      ['It steps down', 'It keeps leading', 'It starts term 2'],
    );
    run.timeout('A');
    run.turningPoint(
      'A steps down',
      "A leader that doesn't hear from a quorum can't commit anything, so it gives up. This is called CheckQuorum.",
    );
    run.note(
      'A tells the next client that it knows no leader, so the client can try another node.',
    );
    run.request('A', 'x=2');
    run.mainPoint(
      'A turns the next client away',
      "A says that it doesn't lead, so this client can try another node at once. The first client still has no answer, and will have to retry.",
    );
    run.note('Its heartbeat timer runs out once more, but a follower sends no heartbeats.');
    run.timeout('A', 'heartbeat');
  },
  whyNot: [
    {
      'It keeps leading': "That would be safe, but A's clients would wait in vain.",
      'It starts term 2': "A newer term wouldn't bring the followers back.",
    },
  ],
  outcome: {
    says: 'A is a follower, still in term 1.',
    nodes: { A: { role: 'follower', currentTerm: 1, leaderId: null, heardFrom: [] } },
  },
};

export const exactMajority: Scenario = {
  name: 'exact-majority',
  title: 'A leader with two of four followers',
  about: 'Two of five nodes are down. The leader hears only from the other two.',
  story: {
    stake:
      'A leader steps down if it stops hearing from a majority, a rule called CheckQuorum. With two of five nodes down, only half of its followers reply. If it miscounted by one, it would give up in a cluster that still works.',
    teaches:
      'A leader is part of its own quorum, whether it counts votes, copies of an entry, or replies (§5.2, §5.3, thesis §6.2). CheckQuorum must ask for no more nodes than a commit does. Otherwise, five nodes would no longer tolerate two failures.',
  },
  repeats: 'leader-steps-down',
  ...ledByA(undefined, (run) => run.timeout('A')),
  script(run) {
    run.crash('D');
    run.note('D and E are down, but A still reaches B and C.');
    run.crash('E');
    run.timeout('A', 'heartbeat');
    run.deliver('AppendEntries', 'A', 'B');
    run.deliver('AppendEntries', 'A', 'C');
    run.turningPoint(
      "Two of A's four followers are down",
      'After each election timeout, a leader checks who has replied to its heartbeats, and steps down if too few have. Only B and C still do. The no-op is an empty entry with which a leader starts its term.',
    );
    run.settle('A', 'B', 'C');
    run.beatUntilTimeout('A', 'A', 'B', 'C');
    run.askWhich(
      "A's election timer runs out, so it checks who has replied. Who leads afterward?",
      'A still leads. Together with B and C, it makes three of five, and that is a quorum.',
      'A',
      leaderOfTerm(1),
    );
    run.timeout('A');
    run.turningPoint(
      'A stays leader',
      'B and C have replied, and A counts itself, too. That makes three of five, just enough for a quorum.',
      { arrived: ['B>A', 'C>A'] },
    );
    run.note('A can still commit, too.');
    run.request('A', 'x=1');
    run.settle('A', 'B', 'C');
    run.mainPoint(
      'Three nodes are enough to commit',
      'A, B, and C have stored x=1, so A answers the client. Five nodes can lose two and keep working, but then every reply counts.',
      { arrived: ['B>A', 'C>A'] },
    );
  },
  outcome: {
    says: 'A still leads term 1, and x=1 is committed.',
    nodes: { A: { role: 'leader', currentTerm: 1, machine: { x: '1' } } },
  },
};

export const lateAnswer: Scenario = {
  name: 'late-answer',
  title: 'A reply to a leader that has stepped down',
  about: 'A steps down, and then a reply from its own term arrives.',
  ...ledByA(three, (run) => run.timeout('A')),
  script(run) {
    run.request('A', 'x=1');
    run.deliver('AppendEntries', 'A', 'B');
    run.note("B's reply is slow. A has heard from nobody for an election timeout and steps down.");
    run.timeout('A');
    run.ask(
      "Now B's reply arrives. It is from the current term. What does A do with it?",
      'A ignores it. Only a leader counts replies and commits entries.',
      ['It ignores it', 'It counts it', 'It leads again'],
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
  },
  outcome: {
    says: 'A is a follower and has not committed x=1.',
    nodes: { A: { role: 'follower', currentTerm: 1, commitIndex: 1, matchIndex: {} } },
  },
};

export const oneWay: Scenario = {
  name: 'one-way',
  title: 'A leader that hears nobody',
  about: "A's heartbeats still reach B and C, but their replies are lost.",
  story: {
    stake:
      "A link can fail in just one direction. Here, the leader's heartbeats still tell the followers that it is alive, but their replies are lost, so it can't commit any command. The followers see nothing wrong, and only the leader can end the standstill.",
    teaches:
      "Heartbeats prove that a leader can send, not that it can do its job. Without CheckQuorum (thesis §6.2), A would have kept two healthy nodes from electing a leader for as long as the links were down. The run also shows that a command without an answer may still take effect, so a client's retry has to be safe. Chapter 9 sees to that (§8).",
  },
  repeats: 'leader-steps-down',
  ...ledByA(three, (run) => run.timeout('A')),
  script(run) {
    run.note('A can still send messages to B and C, but nothing from them reaches A.');
    run.cut('B', 'A');
    run.cut('C', 'A');
    run.request('A', 'x=1');
    run.turningPoint(
      'A can send, but hears nothing',
      'The links from B and C to the leader have failed, in that direction only. A has just taken x=1 from a client, and sends it out. The no-op is an empty entry with which a leader starts its term.',
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.note('B and C store x=1. They hear from A, so they see no reason to elect anyone else.');
    run.deliver('AppendEntries', 'A', 'C');
    run.beatUntilTimeout('A', 'A', 'B', 'C');
    run.mainPoint(
      "Everyone has x=1, but A can't commit it",
      "The replies are lost, so A doesn't know that B and C have the entry. And its heartbeats still arrive, so B and C see no reason to elect anybody else.",
      { arrived: ['A>B', 'A>C'], lost: ['B>A', 'C>A'] },
    );
    run.ask(
      'The links to A stay down. How does the standstill end?',
      'An election timeout has passed without a reply, so A steps down. Soon the others time out.',
      ['A steps down', 'B times out first', 'It goes on forever'],
    );
    run.timeout('A');
    run.turningPoint(
      'A steps down',
      "A leader gives up if no quorum has replied for a whole election timeout. This is called CheckQuorum. A's heartbeats stop, so the others can time out.",
    );
    run.note('B no longer hears from A, so it starts an election.');
    run.timeout('B');
    run.note("C's vote is enough.", { B: { role: 'leader' } });
    run.settle();
    run.turningPoint(
      'B takes over and commits x=1',
      "B has won term 2 with C's vote, and committed a no-op of its own. That commits x=1, too, although A's client never hears of it.",
      { arrived: ['RequestVoteReply C>B'] },
    );
  },
  outcome: {
    says: 'B leads term 2 and has committed x=1 together with its own first entry.',
    nodes: {
      A: { role: 'follower' },
      B: { role: 'leader', currentTerm: 2, machine: { x: '1' } },
    },
  },
};

// Runs of chapter 6 in which the network splits in two, and heals.

import type { Run } from '../../../lib/cluster/run.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { ledByA } from './lead.ts';

function twoClients(run: Run): void {
  run.note(
    'A leads term 1. Then the network splits: A and B on one side, C, D, and E on the other.',
  );
  run.partition(['A', 'B'], ['C', 'D', 'E']);
  run.turningPoint(
    'The network splits in two',
    'The leader, A, can reach only B. On the other side, C, D, and E no longer get its heartbeats.',
  );
  run.beatUntilTimeout('E', 'A', 'B');
  run.note('E no longer hears from A, so it starts an election.');
  run.timeout('E');
  run.note("C's and D's votes are enough.", { E: { role: 'leader' } });
  for (const voter of ['C', 'D']) run.deliver('RequestVote', 'E', voter);
  for (const voter of ['C', 'D']) run.deliver('RequestVoteReply', voter, 'E');
  run.turningPoint(
    'Each side has a leader',
    'E timed out and won term 2 with the votes of C and D. Like every new leader, it starts with a no-op, an entry that does nothing. A still leads term 1.',
    { arrived: ['C>E', 'D>E'] },
  );
  run.note("E's first entry reaches C and D.", { E: { commitIndex: 2 } });
  run.prologue(() => run.settle());
  run.ask(
    'A and E each get a write from a client. Which of them can commit it?',
    'Only E can commit. A quorum is three of all five nodes, and A reaches only one other node.',
    ['E', 'A', 'Both', 'Neither'],
  );
  run.request('A', 'x=old');
  run.settle();
  run.turningPoint(
    "A can't commit x=old",
    "B has stored the entry, but that makes only two of five nodes. A majority counts all nodes, reachable or not, so A's client has to wait.",
    { arrived: ['B>A'], lost: ['A>C', 'A>D', 'A>E'] },
  );

  run.request('E', 'x=new');
  run.settle();
  run.mainPoint(
    'E commits x=new',
    "E reaches three of five nodes, so its client gets an answer. At most one side of a split can have a quorum, so the two leaders can't both commit.",
    { arrived: ['C>E', 'D>E'] },
  );
}

export const twoSides: Scenario = {
  name: 'two-sides',
  title: 'A cluster split in two',
  about: 'Two nodes are on one side, and three on the other. Each side has a leader and a client.',
  story: {
    stake:
      'The network splits five nodes into two and three, and for a while, each side has a leader and a client. If both leaders could commit a write, x would have two values. Only one of them can.',
    teaches:
      "Neither leader has to know about the other: each counts its copies against the whole cluster, and only one side can have more than half (§5.3). The price is that the smaller side can't serve writes. A still leads at the end only because the split is recent. It will step down once no quorum has replied between two of its checks (thesis §6.2).",
  },
  challenge: 'split-brain',
  ...ledByA(),
  // The counts would answer the question.
  script: twoClients,
  outcome: {
    says: "E's client got its reply. A's client is still waiting.",
    nodes: {
      A: { role: 'leader', currentTerm: 1, commitIndex: 1, machine: {} },
      E: { role: 'leader', currentTerm: 2, commitIndex: 3, machine: { x: 'new' } },
    },
  },
};

export const healed: Scenario = {
  name: 'healed',
  title: 'The network heals',
  about:
    'The cluster was split in two, and each side had its own leader. Now all nodes can reach each other again.',
  story: {
    stake:
      'While the network was split, each side had a leader, and each leader took writes. Only the larger side could commit them. Now the two sides meet again, with different logs, and have to end up with one.',
    teaches:
      "Raft never merges two histories, and has no special procedure for the end of a split. The newer term decides who leads (§5.1), and the usual repair makes the other logs match that leader's (§5.3). Only entries that were never committed are lost, because the leader was elected with all that were (§5.4).",
  },
  challenge: 'split-brain',
  ...ledByA(undefined, twoClients),
  script(run) {
    run.note('The network has healed, but A still believes that it leads. Another client asks it.');
    run.request('A', 'y=old');
    run.turningPoint(
      'The network is whole, with two leaders',
      "During a split, A reached only B, and couldn't commit x=old. E won term 2 and committed x=new. A doesn't know that yet, and has just taken y=old. The no-op is an empty entry with which a leader starts its term.",
    );
    run.note("C is in term 2, so it rejects A's entries.");
    run.deliver('AppendEntries', 'A', 'C');
    run.turningPoint(
      "C rejects A's entries",
      'They come from the leader of term 1, and C is in term 2. Its reply carries that term.',
    );
    run.note('The reply tells A about term 2, and A becomes a follower.');
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.note("A's other messages are lost.");
    run.prologue(() => run.dropAll());
    run.timeout('E', 'heartbeat');
    run.turningPoint(
      'A steps down, and E sends its entries',
      "A node that sees a newer term becomes a follower. E's next heartbeats carry what A and B missed during the split.",
      { stepsAgo: 0, arrived: ['C>A'] },
    );
    run.ask(
      "E's entries reach A and B. What happens to x=old and y=old?",
      "They conflict with E's entries, so A and B replace them.",
      ['They are replaced', 'They are committed later', 'They are sent to E'],
    );
    run.deliver('AppendEntries', 'E', 'A');
    run.deliver('AppendEntries', 'E', 'B');
    run.note("E's heartbeats reach C and D, too, and everyone replies.");
    run.prologue(() => run.settle());
    stepsBack(run, 6).mainPoint(
      "A and B replace their entries with E's",
      "The leader's log wins, so x=old and y=old are gone. That breaks no promise: they were never committed, and no client was told that they were done.",
      { arrived: ['E>A', 'E>B'] },
    );
  },
  outcome: {
    says: 'All nodes have the same log. x=old and y=old are gone, but no client was ever told that they were done.',
    nodes: Object.fromEntries(
      ['A', 'B', 'C', 'D', 'E'].map((node) => [
        node,
        {
          currentTerm: 2,
          log: [
            { term: 1, command: 'no-op' },
            { term: 2, command: 'no-op' },
            { term: 2, command: 'x=new' },
          ],
          machine: { x: 'new' },
        },
      ]),
    ),
  },
};

export const returns: Scenario = {
  name: 'minority-returns',
  closesChapter: true,
  title: 'A node returns with a newer term',
  about: 'C is cut off and cannot win an election, but each attempt starts a new term.',
  story: {
    stake:
      "A follower that is cut off keeps starting elections, each in a new term. It can't win them, so that looks harmless. But when it comes back, its term is the newest in the cluster, and that alone unseats a leader that was doing fine.",
    teaches:
      "A newer term shows only that some node has timed out, not that the leader has failed. Yet a leader can't ignore every newer term, because that is also how it learns that it was replaced (§5.1). So the cure is to keep the term from rising. With PreVote, in chapter 7, a node starts a new term only if a quorum would vote for it (thesis §9.6).",
  },
  ...ledByA(['A', 'B', 'C']),
  shows: { logs: false },
  script(run) {
    run.note('A leads term 1. The network cuts off C.');
    run.partition(['A', 'B'], ['C']);
    run.turningPoint(
      'The network cuts off C',
      'A leads term 1, and with B, it still has a quorum. But C no longer gets its heartbeats.',
    );
    run.beatUntilTimeout('C', 'A', 'B');
    run.note('C starts an election in term 2. Nobody gets its requests.');
    run.timeout('C');
    run.turningPoint(
      "C starts an election that it can't win",
      'Nobody gets its requests for votes. Even so, each attempt takes C into a new term.',
    );
    run.beatUntilTimeout('C', 'A', 'B');
    run.note('The network works again. A is fine, and C could just follow it.');
    run.heal();
    run.note('But C has not heard from A yet, so it tries again. Each attempt starts a new term.');
    run.timeout('C');
    run.turningPoint(
      'C comes back in term 3',
      "The network has healed, but C timed out again before A's next heartbeat. This time, its requests get through, and their term is newer than the leader's.",
    );
    run.ask(
      "C's request for a vote reaches A, the leader of term 1. What does A do?",
      'It steps down, because term 3 is newer.',
      ['It steps down', 'It refuses and keeps leading', 'It goes on to lead term 3'],
    );
    run.deliver('RequestVote', 'C', 'A');
    run.mainPoint(
      'A healthy leader has to step down',
      "A node that sees a newer term becomes a follower, even if all was well. Until somebody wins an election, the cluster can't take commands.",
    );
    run.note('Until somebody wins an election, the cluster has no leader.');
    run.deliver('RequestVote', 'C', 'B');
    run.deliver('RequestVoteReply', 'A', 'C');
    run.turningPoint(
      'C wins an election that nobody needed',
      'C missed no entries, so A and B voted for it. Nothing is lost, but a node with a bad connection can cause such an outage again and again.',
      { arrived: ['A>C'], inFlight: ['B>C'] },
    );
  },
  whyNot: [
    {
      'It refuses and keeps leading': 'A compares the terms before it even considers the vote.',
      'It goes on to lead term 3': 'A was elected only for term 1.',
    },
  ],
  outcome: {
    says: 'C leads term 3. A had to step down, although nothing was wrong with it.',
    nodes: { A: { role: 'follower', currentTerm: 3 }, C: { role: 'leader', currentTerm: 3 } },
  },
};

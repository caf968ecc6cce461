// Runs of chapter 9 in which a leader answers reads without the log. It must check first that it still leads.

import { no } from '../../../lib/cluster/questions.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { elect, lead, loseContact } from '../../08-persistence/scenarios/lead.ts';
import { readByAnn, setByAnn, setByBen } from './requests.ts';
import { leadAndSet } from './leases.ts';

/** A leads and sets x to 1. Then it is cut off. */
function cutOffLeader(run: Run): void {
  leadAndSet(run);
  run.prologue(() => {
    run.timeout('A', 'heartbeat');
    run.settle();
  });
  run.note('x is 1 on every node.');
  run.timeout('A', 'heartbeat');
  run.note("B replies to A's heartbeat, but the reply is slow.");
  run.deliver('AppendEntries', 'A', 'B');
  run.drop('AppendEntries', 'A', 'C');
  run.note('The network cuts off A before that reply arrives.');
  run.partition(['A'], ['B', 'C']);
}

/** The others elect B, and B sets x to 2. */
function replaceLeader(run: Run): void {
  run.beatUntilTimeout('B', 'A');
  run.note('A has heard from B and C since it was elected, so it does not step down yet.');
  run.prologue(() => run.timeout('A'));
  run.note('B and C elect B for term 2.', { B: { role: 'leader' } });
  loseContact(run, 'B', 'C');
  run.prologue(() => {
    elect(run, 'B', 'C');
    run.settle('B', 'C');
  });
  run.request('B', setByBen);
  run.note('B and C store the entry, so B tells Ben that it is done.', {
    B: { machine: { x: '2' } },
  });
  run.settle('B', 'C');
}

export const staleRead: Scenario = {
  name: 'stale-read',
  title: 'A leader that was cut off answers a read',
  about:
    'With these rules, a leader answers reads without asking anyone. A is cut off, and the others elect B.',
  story: {
    stake:
      'A read changes nothing, so why not let the leader answer it straight from its state machine? These nodes do that, without the check that Raft requires. Ann gets a value that another client has already overwritten.',
    teaches:
      'Raft promises linearizability: among other things, a read sees every write that finished before the read began. But a leader can be replaced without noticing. A write would expose that, because it needs a quorum. This read asked nobody. So in Raft, a leader exchanges heartbeats with a quorum before it answers a read (§8, thesis §6.4).',
  },
  challenge: 'stale-read',
  nodes: ['A', 'B', 'C'],
  variant: 'reads-at-once',
  shows: { logs: false, majorities: false },
  script(run) {
    cutOffLeader(run);
    run.turningPoint(
      'The network cuts off the leader',
      "x is 1 on every node. A can no longer reach B and C, but nothing tells it so. The nodes in this run leave out one of Raft's precautions for reads.",
    );
    replaceLeader(run);
    run.turningPoint(
      'B is elected, and Ben sets x to 2',
      'B and C are a quorum, so B commits the write without A, and tells Ben that it is done. C stores it, but applies it only after B’s next message. A has heard none of this.',
      { arrived: ['B>C', 'C>B'] },
    );
    run.ask(
      'A still thinks that it leads. Ann asks it for x. What does A answer?',
      'It says that x is 1. But Ben was already told that x is 2, so nobody should read 1 anymore.',
      ['That x is 1', 'That x is 2', 'Nothing yet'],
    );
    run.request('A', readByAnn);
    run.mainPoint(
      'Ann gets a stale read from A',
      "A answers from its own state machine, so Ann gets 1 after Ben's write has finished.",
    );
  },
  outcome: {
    says: 'Ann reads 1 after Ben was told that x is 2.',
    nodes: { A: { role: 'leader', currentTerm: 1 }, B: { role: 'leader', currentTerm: 2 } },
    violates: 'Linearizability',
  },
};

export const readWaits: Scenario = {
  name: 'read-waits',
  title: 'A leader checks that it still leads',
  about:
    'A leader is cut off, and another one is elected. Before the old one answers a read, it checks whether it still leads.',
  story: {
    stake:
      'A leader that is cut off may have been replaced, and its data may be stale. So before it answers a read, it sends a numbered round of heartbeats, and waits for a majority to reply. Here, that check keeps Ann from reading a stale value, even when a delayed reply seems to complete the majority.',
    teaches:
      'The quorum that elected the new leader shares a node with any quorum that the old one could ask, and that node replies with the newer term. So a replaced leader cannot pass the check, as long as it counts only replies to heartbeats that it sent after the read arrived (§8, thesis §6.4). The price is that a leader without a quorum cannot answer reads, either.',
  },
  repeats: 'read-by-index',
  nodes: ['A', 'B', 'C'],
  shows: { logs: false },
  whyNot: [
    {
      'That x is 1': 'That would be a stale read: Ben has already set x to 2.',
      'That x is 2': "A has never received Ben's write.",
    },
  ],
  script(run) {
    cutOffLeader(run);
    replaceLeader(run);
    run.turningPoint(
      'A has been replaced and does not know it',
      'The network has cut off A, where x is 1. B and C have elected B, and Ben has set x to 2. One reply that B sent to A before all this is still on its way.',
      { stepsAgo: 5, lost: [] },
    );
    run.note('A starts a new round of messages and lets Ann wait. But the messages are lost.');
    run.request('A', readByAnn);
    run.mainPoint(
      'Ann asks A for x, and has to wait',
      'A sends a round of heartbeats, so that a quorum can confirm that it still leads. They do not get through.',
    );
    run.heal();
    run.ask(
      "The network heals, and B's slow reply arrives. A and B are a quorum. What does A tell Ann?",
      'A tells her nothing yet, because the reply is for an older round. B sent it before Ann asked, and before B was elected.',
      ['Nothing yet', 'That x is 1', 'That x is 2'],
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.turningPoint(
      "B's late reply confirms nothing",
      'The reply carries the number of an earlier round, so it says nothing about who led when Ann asked. She keeps waiting.',
    );
    run.timeout('A', 'heartbeat');
    run.note("B rejects A's heartbeat, because it is in a newer term.");
    run.deliver('AppendEntries', 'A', 'B');
    run.ask(
      'A finds out that it is no longer the leader. What happens to the read that is waiting?',
      'A tells Ann to ask another node. It cannot know what x is now.',
      ['Ann must ask another node', 'A answers that x is 1', 'A forwards it to B'],
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.turningPoint(
      'A steps down and turns Ann away',
      "B has rejected A's next heartbeat, and its reply carries term 2. Now A knows that its value of x may be stale, so Ann has to ask another node.",
    );
    run.note('B starts a round, too.');
    run.request('B', readByAnn);
    run.deliver('AppendEntries', 'B', 'C');
    run.note('C has replied, so B still leads. It answers Ann.');
    run.deliver('AppendEntriesReply', 'C', 'B');
    run.turningPoint(
      'Ann reads 2 from the new leader',
      'B runs the same check, and C confirms that B still leads. Ann had to wait and ask twice, but she never saw a stale value.',
    );
  },
  outcome: {
    says: 'Ann reads 2, and A is a follower.',
    nodes: {
      A: { role: 'follower', currentTerm: 2, waitingReads: [] },
      B: { role: 'leader', currentTerm: 2, machine: { x: '2' }, waitingReads: [] },
    },
  },
};

export const readByIndex: Scenario = {
  name: 'read-by-index',
  title: 'A read without an entry in the log',
  about: 'Ann asks the leader for x while a heartbeat is still on its way.',
  story: {
    stake:
      'Putting a read in the log is safe, but it makes a majority write to disk just to look up a value. A leader can skip the log if it makes sure that it has not been replaced. It does that with a round of heartbeats, but not every reply will do.',
    teaches:
      'This method is known as ReadIndex (thesis §6.4). The leader notes how far its log is committed, hears from a quorum that it still leads, and answers once it has applied the log that far. Had a newer leader been elected before the read arrived, that quorum would include one of its voters, which would have replied with the newer term. The argument needs no clocks, only heartbeats that were sent after the read arrived.',
  },
  nodes: ['A', 'B', 'C'],
  script(run) {
    leadAndSet(run);
    run.note('A sends a heartbeat, which starts a round. The message to B is slow.');
    run.timeout('A', 'heartbeat');
    run.deliver('AppendEntries', 'A', 'C');
    run.note("A saves its commitIndex with Ann's request, and starts another round.");
    run.request('A', readByAnn);
    run.turningPoint(
      'Ann asks for x, and A checks that it leads',
      "A does not put the read in its log. It notes how much of the log is committed, and sends a new round of heartbeats. C's reply to the round before is still on its way.",
    );
    run.ask(
      "C's reply to the earlier round arrives. Is that enough to answer Ann?",
      'It is not enough, because C sent it before Ann asked. Since then, the others may have elected a new leader.',
      no,
    );
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.turningPoint(
      "C's reply is too old to count",
      'C sent it before Ann asked. For all A knows, B and C could have elected another leader since, and changed x. Each reply carries the number of its round, so A can tell.',
    );
    run.note('Only now does the heartbeat reach B.');
    run.deliver('AppendEntries', 'A', 'B');
    run.note('The message of the new round is right behind it.');
    run.deliver('AppendEntries', 'A', 'B');
    run.note('The reply to the heartbeat does not count either.');
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.ask(
      "B's reply to the new round arrives, and A and B are a quorum. What does that tell A?",
      'It was still the leader when Ann asked, so it knew every committed entry. It answers that x is 1.',
      [
        'It still led when Ann asked',
        'It leads until its next round',
        'No newer leader exists now',
      ],
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.mainPoint(
      'B confirms, and A answers',
      "A quorum has confirmed the new round, so no newer leader existed when Ann asked, and A's value is current. The read took one round trip, and no entry in the log.",
    );
    run.deliver('AppendEntries', 'A', 'C');
    run.note("C's reply to the new round arrives, but no read is waiting for it.");
    run.deliver('AppendEntriesReply', 'C', 'A');
  },
  outcome: {
    says: 'Ann reads 1, and A has added nothing to its log.',
    nodes: { A: { waitingReads: [], commitIndex: 2, machine: { x: '1' } } },
  },
};

export const redirected: Scenario = {
  name: 'redirected',
  title: 'A client asks the wrong node',
  about: 'Ann does not know who the leader is, so she asks any node.',
  nodes: ['A', 'B', 'C'],
  script(run) {
    run.note('Ann asks B to set x to 1. There is no leader yet, so B cannot help her.');
    run.request('B', setByAnn);
    lead(run, 'A', 'B');
    run.note('Ann asks B again a little later. By now, B follows A, and sends her there.');
    run.request('B', setByAnn);
    run.request('A', setByAnn);
    run.settle();
    run.askWhich(
      'Ann asks C for x. C has the entry in its log. Which node may answer her?',
      'Only A may, so C sends her there. There may be newer entries that C has not received.',
      'A',
    );
    run.request('C', readByAnn);
    run.request('A', readByAnn);
    run.settle();
  },
  outcome: {
    says: 'A has set x to 1 for Ann and has answered her read.',
    nodes: { A: { role: 'leader', machine: { x: '1' }, waitingReads: [] } },
  },
};

export const onlyNodeReads: Scenario = {
  name: 'only-node-reads',
  title: 'A read in a cluster of one node',
  about: 'A is a majority by itself, so no reply will ever confirm a read.',
  nodes: ['A'],
  script(run) {
    run.timeout('A');
    run.request('A', setByAnn);
    run.request('A', { ...readByAnn, read: 'index' });
  },
  outcome: { says: 'A has answered at once.', nodes: { A: { waitingReads: [], round: 1 } } },
};

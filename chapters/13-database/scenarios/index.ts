// The recorded runs of chapter 13.

import { no } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { elect } from '../../08-persistence/scenarios/lead.ts';
import { database } from '../database.ts';

/** A leads term 1, and its first entry is committed everywhere. */
const ledByA = startAfter(database, ['A', 'B', 'C'], (run) => {
  elect(run, 'A', 'B', 'C');
  run.settle();
  run.timeout('A', 'heartbeat');
  run.settle();
});

const sentTogether: Scenario = {
  name: 'sent-together',
  title: 'Commands that arrive in the meantime',
  about: 'Three clients write at almost the same time.',
  story: {
    stake:
      'A message and a disk write cost about the same whether they hold one small entry or many. A leader that sends each write by itself wastes most of that effort when it is busy. This one sends a follower whatever has piled up while it waited for the last reply.',
    teaches:
      "Batching needs no timer and no tuning if the leader keeps one message in flight to each follower. A lone write goes out at once, and under load the batches grow by themselves (thesis §10.2.2). The price is that a write may wait up to a round trip before it is sent. Pipelining, which sends more without waiting for the reply, would avoid that, but these nodes don't do it.",
  },
  ...ledByA,
  script(run) {
    run.request('A', 'x=1');
    run.turningPoint(
      'A sends the first of three writes',
      'A appends x=1 to its log, and sends it to B and C. Two more clients are about to write, before either follower has replied.',
    );
    run.ask(
      'Another client writes y=2. When does A send it to B?',
      "A sends it after B's reply, together with everything that arrives until then. A message to each follower is still in flight.",
      ['Once B has replied', 'Right away', 'Once both B and C have replied'],
    );
    run.request('A', 'y=2');
    run.request('A', 'z=3');
    run.turningPoint(
      "Two more writes wait in A's log",
      "A keeps only one message in flight to each follower. So it appends y=2 and z=3, but doesn't send them yet.",
      { inFlight: ['A>B', 'A>C'] },
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.note('B has x=1, so x=1 is committed. The next message takes both y=2 and z=3.');
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.mainPoint(
      'One message carries y=2 and z=3',
      "B's reply commits x=1, and A sends B everything that has arrived in the meantime. This is batching: the busier the cluster, the more entries share a message and a disk write.",
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.note('One reply commits two commands.');
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.turningPoint(
      'One reply commits both',
      'A and B are a quorum, so A answers both clients. Three writes took only two messages to B. C will get its batch once it has replied.',
    );
  },
  whyNot: [
    {
      'Right away': 'That would cost a message and a disk write for every command.',
      'Once both B and C have replied': 'Then a slow C would hold up B.',
    },
  ],
  outcome: {
    says: 'Three commands took two messages to B.',
    nodes: { A: { commitIndex: 4, lastApplied: 4 } },
  },
};

const sentBeforeWritten: Scenario = {
  name: 'sent-before-written',
  title: 'A leader that crashes before its own write',
  about:
    'A sends x=1 to the others while its own disk is still busy. Then it crashes, and x=1 never reaches its disk.',
  story: {
    stake:
      "If a leader writes an entry to its disk before it sends it, every client waits for two disk writes in a row: the leader's, and then a follower's. This leader does both at the same time. So it can crash and forget an entry that its followers already have, and this run shows why that does no harm.",
    teaches:
      "An entry is committed only once it is durable on a quorum, but the leader's copy doesn't have to be the first. The leader just must not count its own copy before that is durable (thesis §10.2.1). Nor can it put another entry in the place of the forgotten one under the same term, because after a restart, it can only lead a newer term.",
  },
  ...ledByA,
  script(run) {
    run.note('A has sent x=1 to B and C, but it crashes before the entry is on its own disk.');
    run.crashAfter(2);
    run.request('A', 'x=1');
    run.mainPoint(
      'A sends x=1, and crashes before writing it',
      "To save time, this leader sends an entry while its own disk is still writing it. The messages have left, but x=1 never reaches A's disk.",
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.deliver('AppendEntries', 'A', 'C');
    run.ask(
      'B and C store x=1, but A restarts without it. Was it wrong to send it so early?',
      'It was safe. A counts itself only once its own write is done, so nobody was told that x=1 is committed.',
      no,
    );
    run.restart('A');
    run.turningPoint(
      "The followers have x=1, but A doesn't",
      'Sending early was safe: a leader counts its own copy only once it is durable, and no client was told that x=1 is committed.',
      { arrived: ['A>B', 'A>C'] },
    );
    run.prologue(() => {
      run.note('B is elected. It has x=1 in its log.', { B: { role: 'leader' } });
      run.dropAll();
      run.timeout('B', 'contact');
      run.timeout('C', 'contact');
      run.timeout('B');
      run.settle('B', 'C');
      run.dropAll();
    });
    stepsBack(run, 3).turningPoint(
      'B is elected, and commits x=1',
      "B times out, and wins with C's vote. Like every new leader, it appends a no-op. Committing that also commits x=1, which comes before it in the log.",
      { arrived: ['RequestVoteReply C>B'], lost: [] },
    );
    run.timeout('B', 'heartbeat');
    run.note('A gets its own entry back.', { A: { machine: { x: '1' } } });
    run.settle();
    stepsBack(run, 1).turningPoint(
      'A gets its own entry back',
      'A follows B now, and catches up like any other follower. All three nodes have x=1, although its client never got an answer.',
      { arrived: ['B>A'] },
    );
  },
  outcome: {
    says: 'All nodes have x=1.',
    nodes: { A: { role: 'follower', currentTerm: 2 }, B: { role: 'leader', machine: { x: '1' } } },
  },
};

const readTogether: Scenario = {
  name: 'read-together',
  title: 'Three reads at almost the same time',
  about: 'Ann reads x, and while A checks that it still leads, Ben and Cleo read x, too.',
  story: {
    stake:
      'A leader may have been replaced without knowing it, and would then answer reads with stale data. So before it answers, it sends a round of heartbeats, and waits for a majority to confirm that it still leads. A round for every read would be expensive, so here, reads share one.',
    teaches:
      "A round shows that no newer leader had been elected when it began. That is enough for every read that had arrived by then, however many there are, but not for one that came later (thesis §6.4). So under load, a read waits for up to two rounds, and the traffic between the nodes doesn't grow with the number of readers.",
  },
  ...ledByA,
  shows: { stores: false },
  script(run) {
    const read = (client: string) =>
      ({ command: 'x?', client, sequence: 1, read: 'index' }) as const;
    run.request('A', read('Ann'));
    run.turningPoint(
      'A checks that it still leads before it answers',
      'Ann reads x, so A sends a round of heartbeats, and waits for a quorum to reply.',
    );
    run.ask(
      "Ben's read arrives while Ann's round is under way. Which round lets A answer him?",
      "Ben waits for the next round. A reply in Ann's round could have been sent before he asked, and would prove nothing about the time after that.",
      ['The next round', "Ann's round", 'He needs no round'],
    );
    run.request('A', read('Ben'));
    run.request('A', read('Cleo'));
    run.turningPoint(
      'Ben and Cleo wait for the next round',
      "A sends nothing for their reads yet. Ann's round can't serve them: a reply to it might have been sent before they asked, and proves nothing about the time after that.",
      { inFlight: ['A>B', 'A>C'] },
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.note('A answers Ann, and starts one round for both of the others.');
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.mainPoint(
      'A answers Ann, and starts one round for two',
      "B's reply makes a quorum for Ann's round. The next round starts after both Ben and Cleo have asked, so it can serve them both.",
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.note('A answers Ben and Cleo.');
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.turningPoint(
      'One reply answers Ben and Cleo',
      'B has confirmed again that A leads. Three reads took two rounds, and many more readers could have shared the second one.',
    );
  },
  outcome: { says: 'Three reads took two rounds.', nodes: { A: { waitingReads: [] } } },
};

const replyToOlderRound: Scenario = {
  name: 'reply-to-an-older-round',
  title: 'A heartbeat before the reply',
  about: 'B is slow, and A sends a heartbeat before B has replied.',
  story: {
    stake:
      'A busy leader sends writes in batches: it keeps one message in flight to each follower, and sends the next when the reply comes. But in Raft, heartbeats go out on a timer, whether or not a reply is due. Here, that puts two messages in flight to the same follower, with the same write in both.',
    teaches:
      'Messages that overlap are safe in Raft, because a follower skips the entries that it already has (§5.5). But they are wasteful. If every reply set off a new message, each heartbeat would start one more chain of messages and replies, and under steady load none of them would end. Raft leaves it to the implementation to prevent that, and these nodes do it by sending a batch only after a reply to the latest round of heartbeats.',
  },
  repeats: 'sent-together',
  ...ledByA,
  script(run) {
    run.request('A', 'x=1');
    run.request('A', 'y=2');
    run.note(
      'The heartbeat repeats what B has not acknowledged. Now two messages are on their way to B.',
    );
    run.timeout('A', 'heartbeat');
    run.request('A', 'z=3');
    run.deliver('AppendEntries', 'A', 'B');
    run.turningPoint(
      "A heartbeat goes out before B's reply is back",
      'B is only now replying to the message with x=1. In the meantime, a heartbeat was due. Our heartbeats carry unacknowledged entries, so it has x=1 and y=2. A third write, z=3, has not been sent yet.',
      { stepsAgo: 2, arrived: ['A>B'] },
    );
    run.ask(
      "B's reply to the first message arrives, and B still lacks entries. How many messages does A send it now?",
      'A sends none, because its heartbeat is still on its way to B.',
      ['0', '1', '2'],
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.mainPoint(
      "B's first reply makes A send nothing",
      'A and B both have x=1, so A commits it. But the heartbeat, which carries two entries, is still in flight, so z=3 keeps waiting.',
    );
    run.roundTrip('AppendEntries', 'A', 'B');
    run.turningPoint(
      'After the second reply, A sends z=3',
      'B already had x=1, so it took only y=2 from the heartbeat. Its reply commits y=2. Now nothing is on its way to B, and A sends the next batch.',
    );
    run.roundTrip('AppendEntries', 'A', 'B');
    run.turningPoint(
      'All three writes are committed',
      'B has every entry, each of them once, and A and B are a quorum.',
    );
  },
  outcome: { says: 'B has all entries.', nodes: { A: { commitIndex: 4 } } },
};

export const scenarios: readonly Scenario[] = [
  sentTogether,
  replyToOlderRound,
  sentBeforeWritten,
  readTogether,
];

export { testScenarios } from './for-tests.ts';

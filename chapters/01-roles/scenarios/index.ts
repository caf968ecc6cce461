// The recorded runs of chapter 1.

import { no } from '../../../lib/cluster/questions.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';

const firstToTimeOut: Scenario = {
  name: 'first-to-time-out',
  title: 'The first to time out leads',
  about: 'Three nodes start without a leader. The first one to time out becomes leader.',
  story: {
    stake:
      "A cluster needs one node that makes the decisions, and nobody is there to appoint it. So each node waits for a while, and takes the lead if it has heard from no leader by then. Real Raft would hold a vote at that point, but these nodes can't vote yet.",
    teaches:
      "Two timers keep a leader in place: its own tells it when to send a heartbeat, and a follower's tells that follower when to stop waiting for one. This works as long as heartbeats come much more often than an election timer runs out (§5.2, §5.6). But nothing here keeps two nodes from taking the lead together. Chapter 2 adds terms, and chapter 3 adds votes.",
  },
  challenge: 'first-leader',
  nodes: ['A', 'B', 'C'],
  script(run) {
    run.turningPoint(
      'Three nodes wait for a leader',
      'All three start as followers. Each has an election timer, which counts down how much longer it will wait to hear from a leader. Each picks that time at random.',
    );
    run.note('All three nodes start as followers and wait for a leader. A times out first.');
    run.timeout('A');
    run.mainPoint(
      'A times out first and takes the lead',
      'A has heard from no leader, so it makes itself one. It tells the others with a heartbeat, a message that says "I lead". Its name is AppendEntries, because from chapter 4 on, it also carries data. In real Raft, A would need a majority of the votes first.',
    );
    run.ask(
      "B was waiting for a leader, too. What does it do with A's heartbeat?",
      'It follows A and resets its election timer. As long as heartbeats keep coming, that timer never runs out.',
      ['It follows A', 'It tries to lead, too', 'It ignores it'],
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.turningPoint(
      'B follows A',
      "A heartbeat resets the election timer of the node that gets it. B's starts over, and so will C's when its heartbeat arrives.",
    );
    run.deliver('AppendEntries', 'A', 'C');
    run.note('A sends heartbeats again, well before the timers of B and C run out.');
    run.timeout('A', 'heartbeat');
    run.deliverAll();
    run.note("A's heartbeats reset only the timers of B and C.");
    run.ask(
      "A's own election timer runs out. Does it start an election?",
      'A stays leader and starts no election. The rule checks the role first, and a leader has nobody to replace.',
      no,
    );
    run.timeout('A');
    run.turningPoint(
      'A stays leader',
      "A's next heartbeats reached B and C before either could time out. Only their election timers matter now. A's own has just run out, and nothing came of it, because a leader has nobody to replace.",
      { arrived: ['A>B', 'A>C'] },
    );
  },
  whyNot: [
    {
      'It tries to lead, too': 'B tries to lead only when its own timer runs out.',
      'It ignores it': 'Then B would soon time out, and there would be two leaders.',
    },
  ],
  outcome: {
    says: 'A leads, and B and C follow it.',
    nodes: { A: { role: 'leader' }, B: { role: 'follower' }, C: { role: 'follower' } },
  },
};

const leaderCrashes: Scenario = {
  name: 'leader-crashes',
  title: 'The leader crashes and another node takes over',
  about: 'A crashed leader sends no heartbeats. That silence is all that the others notice.',
  story: {
    stake:
      "A cluster has to outlive its leader, but a node that crashes can't warn anybody. All that the others notice is that its heartbeats, the messages that say \"I'm still here\", have stopped. These nodes don't vote yet, so the first to lose patience simply takes over.",
    teaches:
      'Raft detects a failed leader by its silence, and by nothing else (§5.2). So a crash leaves the cluster without a leader for roughly one election timeout (§5.6). A shorter timeout would shorten that gap, but it would also raise more false alarms: a leader whose messages are slow or lost is just as silent.',
  },
  nodes: ['A', 'B', 'C'],
  script(run) {
    run.prologue(() => {
      run.timeout('A');
      run.deliverAll();
    });
    run.note('A leads. Each of its heartbeats resets the election timers of B and C.');
    run.timeout('A', 'heartbeat');
    run.deliverAll();
    run.note('No message announces the crash. B and C just stop hearing from A.');
    run.crash('A');
    run.turningPoint(
      'The leader, A, has crashed',
      "Until now, A's heartbeats have kept resetting the election timers of B and C. No message tells them of the crash, but from here on, those timers run down.",
    );
    run.note('B has heard nothing for a whole election timeout, so it takes over.');
    run.timeout('B');
    run.mainPoint(
      'B times out and takes over',
      'B has heard nothing for a whole election timeout, so it assumes that the leader is gone, and sends heartbeats of its own. In real Raft, it would need to win a vote first.',
    );
    run.deliver('AppendEntries', 'B', 'C');
    run.turningPoint(
      'C follows the new leader',
      "B's heartbeat has reset C's timer. The one to A will be lost, but B doesn't need to know that A is down: the cluster goes on without it.",
    );
    run.note(
      "B's heartbeat to A is lost. B doesn't know that A is down, and doesn't need to know.",
    );
    run.drop('AppendEntries', 'B', 'A');
  },
  outcome: {
    says: 'B leads and C follows it. A is down.',
    nodes: { B: { role: 'leader' }, C: { role: 'follower' } },
  },
};

const lostHeartbeat: Scenario = {
  name: 'lost-heartbeat',
  title: 'A lost heartbeat',
  about: "Silence can also mean that a message was lost. A follower can't tell the difference.",
  story: {
    stake:
      'A leader sends heartbeats to show that it is alive, and a follower that gets none in time takes over, here without a vote. But networks lose messages. In this run, a leader that works perfectly well loses its job.',
    teaches:
      "No timeout can tell a dead leader from a bad connection, so Raft has to stay correct when a follower guesses wrong. It makes such guesses rare with an election timeout that is long enough for several heartbeats (§5.6). Here, one loss was enough because C's timer had been running since the start. From chapter 7 on, a node first asks the others whether they have lost the leader, too (thesis §9.6).",
  },
  repeats: 'leader-crashes',
  challenge: 'rival-leader',
  nodes: ['A', 'B', 'C'],
  script(run) {
    run.timeout('A');
    run.deliver('AppendEntries', 'A', 'B');
    run.turningPoint(
      "C is waiting for A's heartbeat",
      "A has just become leader, and B has heard from it. The heartbeat to C is still on its way, and C's election timer is about to run out.",
      { stepsAgo: 0, arrived: ['A>B'] },
    );
    run.note("The network loses A's heartbeat to C. To C, it looks as if A had crashed.");
    run.drop('AppendEntries', 'A', 'C');
    run.mainPoint(
      'The network loses the heartbeat',
      "A is running fine, but C can't know that. A lost message and a crashed leader look the same: silence.",
    );
    run.timeout('C');
    run.turningPoint(
      'C times out and makes itself leader',
      'C has heard from no leader in time, so it takes over. In real Raft, it would start an election instead.',
      { inFlight: ['C>A', 'C>B'] },
    );
    run.deliver('AppendEntries', 'C', 'B');
    run.ask(
      "C's heartbeat reaches A, which still leads. What does A do?",
      'It follows C. In chapter 1, a node follows the last leader that it heard from.',
      ['It follows C', 'It stays leader', 'It starts an election'],
    );
    run.deliver('AppendEntries', 'C', 'A');
    run.turningPoint(
      'A healthy leader has been replaced',
      'Here, a node follows the last leader that it heard from, so A and B now follow C. One lost message was enough.',
      { arrived: ['C>A', 'C>B'] },
    );
    run.note(
      "A's heartbeat timer is still running. A is no longer the leader, so it sends nothing.",
    );
    run.timeout('A', 'heartbeat');
  },
  outcome: {
    says: 'C leads, and A follows it, although A did nothing wrong.',
    nodes: { A: { role: 'follower' }, B: { role: 'follower' }, C: { role: 'leader' } },
  },
};

/** A leads and is cut off, and B takes over. */
export function leaderIsReplaced(run: Run): void {
  run.prologue(() => {
    run.timeout('A');
    run.deliverAll();
    run.note('A leads. Then the network cuts it off.');
    run.partition(['A'], ['B', 'C']);
    run.beatUntilTimeout('B', 'A');
    run.note('B hears nothing, so it takes over.');
    run.timeout('B');
    run.deliver('AppendEntries', 'B', 'C');
  });
}

/** The network heals, and A sends its next heartbeats. */
export function oldLeaderReturns(run: Run): void {
  run.note('Now the nodes can reach each other again. Neither leader knows about the other.');
  run.heal();
  run.timeout('A', 'heartbeat');
}

const twoLeaders: Scenario = {
  name: 'two-leaders',
  closesChapter: true,
  title: 'Two leaders at once',
  about:
    'A was the leader, but then the network cut it off, and B took over. Nothing says which of the two is newer.',
  story: {
    stake:
      'When the network cuts off a leader, the others replace it, but nobody can tell it so. Once they can talk again, both leaders send heartbeats, the messages that say "I lead". These nodes lack Raft\'s terms, so they have no way to decide which of the two should stay.',
    teaches:
      "A leader that is cut off can't be told that it was replaced, so even in real Raft, two nodes may believe that they lead. What is missing here is a way to tell which claim is newer. The order of arrival won't do, because messages can cross. Chapter 2 numbers each turn at leading with a term, so that all nodes pick the same winner (§5.1).",
  },
  challenge: 'no-leader',
  nodes: ['A', 'B', 'C'],
  script(run) {
    leaderIsReplaced(run);
    run.mainPoint(
      'Each side of a partition has a leader',
      "A was the leader when the network cut it off. B heard nothing from it and took over, but A doesn't know that. This is called split brain.",
    );
    oldLeaderReturns(run);
    run.turningPoint(
      'The network heals',
      "A's heartbeats get through again. Unlike in real Raft, nothing in them says that A is the older of the two leaders.",
    );
    run.timeout('B', 'heartbeat');
    run.note("A's heartbeat reaches B, the newer leader. B follows A.");
    run.deliver('AppendEntries', 'A', 'B');
    run.deliver('AppendEntries', 'A', 'C');
    run.turningPoint(
      'The new leader gives way to the old one',
      'Here, a node follows any leader that it hears from, so B and C follow A. But just before that, B sent heartbeats of its own.',
      { arrived: ['A>B', 'A>C'] },
    );
    run.note("But B's last heartbeat is still on its way. When it arrives, A follows B.");
    run.deliver('AppendEntries', 'B', 'A');
    run.turningPoint(
      'Now nobody leads',
      "B's heartbeat has made A give way, too. Each follows the other, and the cluster has no leader until somebody times out.",
      { arrived: ['B>A'] },
    );
    run.deliver('AppendEntries', 'B', 'C');
  },
  outcome: {
    says: 'For a while, two nodes lead at once. Then each follows the other, and nobody leads.',
    nodes: { A: { role: 'follower' }, B: { role: 'follower' }, C: { role: 'follower' } },
  },
};

export const scenarios = [firstToTimeOut, leaderCrashes, lostHeartbeat, twoLeaders];

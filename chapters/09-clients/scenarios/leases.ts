// Runs of chapter 9 in which a leader answers reads by lease, which relies on clocks.

import { no } from '../../../lib/cluster/questions.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { elect, lead, loseContact } from '../../08-persistence/scenarios/lead.ts';
import { clients } from '../clients.ts';
import { setByAnn } from './requests.ts';

export const readByAnn = { command: 'x?', client: 'Ann', sequence: 2, read: 'lease' } as const;

/** A leads and sets x to 1. */
export function leadAndSet(run: Run): void {
  lead(run, 'A', 'B');
  setByLeader(run);
}

function setByLeader(run: Run): void {
  run.prologue(() => {
    run.note('A leads, and Ann sets x to 1.', { A: { machine: { x: '1' } } });
    run.request('A', setByAnn);
    run.settle();
  });
}

/** A can no longer reach B and C, and they elect B. */
function electB(run: Run): void {
  run.prologue(() => {
    run.timeout('B', 'contact');
    run.timeout('B');
    run.timeout('C', 'contact');
    run.roundTrip('PreVote', 'B', 'C');
    run.deliver('RequestVote', 'B', 'C');
  });
  run.note('B leads term 2.');
  run.deliver('RequestVoteReply', 'C', 'B');
}

/** A sends a heartbeat, and B replies to it. */
function renewLease(run: Run): void {
  run.timeout('A', 'heartbeat');
  run.deliver('AppendEntries', 'A', 'B');
  run.note("B has replied to A's heartbeat. That gives A a new lease.");
  run.deliver('AppendEntriesReply', 'B', 'A');
}

function setByBen(run: Run): void {
  run.request('B', { command: 'x=2', client: 'Ben', sequence: 1 });
  run.note('C stores the entry, so B tells Ben that it is done.', { B: { machine: { x: '2' } } });
  run.settle('B', 'C');
}

export const readByLease: Scenario = {
  name: 'read-by-lease',
  title: 'Reads with a lease',
  about:
    'Ann reads x three times from a leader that uses a lease. In between, the leader is cut off.',
  story: {
    stake:
      'A leader normally checks with a majority before each read, in case it has been replaced. A lease saves that round trip: it is a short time in which the leader knows that nobody else can be elected, so it may answer at once. Here, the leader is cut off while it holds one, and has to stop answering in time.',
    teaches:
      'A lease uses time in place of messages (thesis §6.4.1). The leader counts from when it sent the heartbeat, and the followers from when they received it, so the lease ends before their promise does. And no candidate can win without a vote from the quorum that the lease rests on. Unlike the rest of Raft, this is safe only if all clocks run at nearly the same speed.',
  },
  nodes: ['A', 'B', 'C'],
  shows: { logs: false, majorities: false },
  script(run) {
    leadAndSet(run);
    renewLease(run);
    run.turningPoint(
      'A heartbeat earns A a lease',
      'A follower that hears from its leader helps elect nobody else for 150 ms. B has replied, and A and B are a quorum, so no other node can win for now. A counts on that for 100 ms: its lease.',
      { arrived: ['A>B', 'B>A'] },
    );
    run.deliver('AppendEntries', 'A', 'C');
    run.ask(
      'Ann asks for x and allows a read by lease. Which nodes does A ask first?',
      'A asks nobody. B has promised not to vote for anyone else for 150 ms, and that time is not over.',
      ['None of them', 'One of B and C', 'Both B and C'],
    );
    run.request('A', readByAnn);
    run.note('A cannot reach the others anymore, but its lease is still valid.');
    run.partition(['A'], ['B', 'C']);
    run.timeout('A', 'heartbeat');
    run.request('A', { ...readByAnn, sequence: 3 });
    run.mainPoint(
      'A answers reads, even when it is cut off',
      'Ann has read x twice, before and after the network split, and A asked nobody. As long as its lease lasts, no other leader can be elected, so nobody else can have changed x.',
    );
    run.note('It is 100 ms since A sent the heartbeat that B replied to. The lease ends.');
    run.timeout('A', 'heartbeat');
    run.turningPoint(
      'The lease runs out',
      'No reply has reached A, so nothing has renewed its lease. B and C still will not vote for a while. That margin allows for clocks that run at slightly different speeds.',
    );
    run.timeout('A', 'heartbeat');
    run.note('B and C have not heard from A for 150 ms, so they are free to vote again.');
    electB(run);
    run.prologue(() => run.timeout('A', 'heartbeat'));
    setByBen(run);
    stepsBack(run, 2).turningPoint(
      'B is elected, and Ben sets x to 2',
      'After 150 ms without a heartbeat, B and C were free to vote. A knows nothing of this. It still thinks that it leads, and that x is 1.',
    );
    run.ask(
      'Ann asks A for x again. What does A do?',
      'Its lease is over, so it starts a round of messages and lets her wait.',
      ['It makes her wait', 'It says that x is 1', 'It sends her to B'],
    );
    run.request('A', { ...readByAnn, sequence: 4 });
    run.turningPoint(
      'Without a lease, A makes Ann wait',
      'Now A needs a quorum to confirm that it still leads, and it cannot reach one. Its lease ended before B could be elected, so Ann never gets a stale value.',
    );
  },
  outcome: {
    says: 'A answers two reads, and the third one waits.',
    nodes: {
      A: {
        role: 'leader',
        waitingReads: [{ command: 'x?', client: 'Ann', sequence: 4, readIndex: 2, round: 7 }],
      },
      B: { role: 'leader', currentTerm: 2, machine: { x: '2' } },
    },
  },
};

export const slowAnswer: Scenario = {
  name: 'slow-answer',
  title: 'A slow reply and a lease',
  about: 'The network delays the replies to a heartbeat. Meanwhile, the others elect a new leader.',
  nodes: ['A', 'B', 'C'],
  script(run) {
    leadAndSet(run);
    run.timeout('A', 'heartbeat');
    run.deliver('AppendEntries', 'A', 'B');
    run.note('B and C have replied at once, but the network delays their replies.');
    run.deliver('AppendEntries', 'A', 'C');
    run.partition(['A'], ['B', 'C']);
    run.prologue(() => {
      for (let round = 0; round < 3; round++) run.timeout('A', 'heartbeat');
    });
    run.note('B and C have not heard from a leader for 150 ms.');
    electB(run);
    run.prologue(() => run.timeout('A', 'heartbeat'));
    setByBen(run);
    run.heal();
    run.note("The network works again, and B's reply to the old heartbeat arrives.");
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.ask(
      'A has just heard from B, and A and B are a quorum. Does A have a lease?',
      'A has no lease. A lease counts from when A sent that heartbeat. That was more than 150 ms ago, and B has become leader since.',
      no,
    );
    run.request('A', readByAnn);
    run.deliver('AppendEntries', 'A', 'B');
    run.prologue(() => run.timeout('B', 'heartbeat'));
    run.note('A finds out that there is a newer leader.');
    run.deliver('AppendEntriesReply', 'B', 'A');
  },
  outcome: {
    says: 'A is a follower and has not answered the read.',
    nodes: { A: { role: 'follower', currentTerm: 2, waitingReads: [] } },
  },
};

export const noLeaseYet: Scenario = {
  name: 'no-lease-yet',
  title: 'A new leader with a lease',
  about: 'A majority has replied to a new leader, so it has a lease. Then Ann asks it for x.',
  story: {
    stake:
      "A lease is a short time in which a leader knows that nobody else can be elected, so that it can answer reads without asking anybody. Here, a new leader has one already. But it has not applied its predecessor's last write to its data, so a quick answer would be wrong.",
    teaches:
      'A safe read needs two things: no newer leader exists, and this one has applied every finished write. A lease replaces only the check for the first (thesis §6.4.1). For the second, a new leader still has to commit an entry of its own term, such as the no-op that it starts with (§8, thesis §6.4).',
  },
  repeats: 'read-too-early',
  nodes: ['A', 'B', 'C'],
  shows: { majorities: false },
  script(run) {
    lead(run, 'A', 'B');
    run.request('A', setByAnn);
    run.drop('AppendEntries', 'A', 'C');
    run.deliver('AppendEntries', 'A', 'B');
    run.note('A and B store the entry, so A tells Ann that it is done.');
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.crash('A');
    run.note('B becomes leader.', { B: { role: 'leader' } });
    loseContact(run, 'B', 'C');
    run.prologue(() => elect(run, 'B', 'C'));
    run.deliver('AppendEntries', 'B', 'C');
    run.note(
      "C rejects B's entries because it lacks x=1. But its reply still counts for the round.",
    );
    run.deliver('AppendEntriesReply', 'C', 'B');
    run.turningPoint(
      'B is newly elected and has a lease',
      'A committed x=1, told Ann, and crashed. B has taken over. C has just replied to it, and will help elect nobody else for a while. That gives B a lease.',
      { arrived: ['C>B'] },
    );
    run.ask(
      'Ann asks B for x while its lease lasts. What does B answer?',
      'B gives her no value yet. It is certainly the leader, but it has not applied x=1, because it does not know yet that the entry is committed.',
      ['Nothing yet', 'That x is 1', 'That x has no value'],
    );
    run.request('B', readByAnn);
    run.mainPoint(
      'B makes Ann wait despite its lease',
      'The lease proves that B leads, but not that its state machine is up to date. B does not know yet that x=1 is committed, and has not applied it. So it puts the read, x?, in its log, behind x=1.',
    );
    run.settle('B', 'C');
    stepsBack(run, 2).turningPoint(
      'The read is committed, and Ann gets 1',
      'C has stored the entries, so B commits them and applies them in order. Now that B has committed an entry of its own term, it can use its lease for later reads.',
    );
  },
  outcome: {
    says: 'Ann reads 1, through the log.',
    nodes: { B: { role: 'leader', currentTerm: 2, machine: { x: '1' } } },
  },
};

export const slowClock: Scenario = {
  name: 'slow-clock',
  title: 'A lease on a slow clock',
  about: "A's clock runs at 40% of the right speed. A gets a lease, and then it is cut off.",
  story: {
    stake:
      "A lease lets a leader answer reads without asking anybody, for a short time in which nobody else can be elected. But each node measures that time on its own clock. Here, every node follows the rules, the leader's clock is far too slow, and Ann reads a value that was already overwritten.",
    teaches:
      'Without leases, a bad clock can stall Raft, but never make it give a wrong answer (§5.6). A lease gives that up: it assumes a limit on how far clocks drift apart, and a paused process or virtual machine can break that limit, too. No later chapter fixes this. The thesis recommends leases only where it is too slow to check with a quorum for each read (§6.4.1).',
  },
  challenge: 'stopped-clock',
  ...startAfter(clients, ['A', 'B', 'C'], (run) => lead(run, 'A', 'B')),
  clockRates: { A: 0.4 },
  shows: { logs: false, majorities: false },
  whyNot: [
    {
      'Nothing yet':
        'A would wait if it knew that its lease is over, but it has only its own clock to go by.',
      'That x is 2': "A has never received Ben's write.",
    },
  ],
  script(run) {
    setByLeader(run);
    renewLease(run);
    run.deliver('AppendEntries', 'A', 'C');
    run.note(
      'The network cuts off A. With its slow clock, A sends a heartbeat only every 125 ms instead of every 50 ms.',
    );
    run.partition(['A'], ['B', 'C']);
    run.turningPoint(
      'A is cut off, and its clock is slow',
      "B and C will help elect nobody else for 150 ms after A's last heartbeat. A counts on that for 100 ms, its lease. But it measures this on its own clock, which runs at 40% of the right speed.",
    );
    run.timeout('A', 'heartbeat');
    run.note('B and C have not heard from A for 150 ms, so they are free to vote again.');
    electB(run);
    run.turningPoint(
      'B and C elect a new leader',
      "They have waited the full 150 ms, so they have kept their promise. On A's clock, much less time has passed.",
    );
    setByBen(run);
    stepsBack(run, 2).turningPoint(
      'Ben sets x to 2',
      'B and C are a quorum, so B commits the write and tells Ben that it is done. A hears nothing of it.',
    );
    run.ask(
      "By A's clock, its lease began less than 100 ms ago. Ann asks A for x. What does it answer?",
      'It says that x is 1. By its own clock, its lease is still valid. By the clocks of the others, it ended long ago.',
      ['That x is 1', 'That x is 2', 'Nothing yet'],
    );
    run.request('A', readByAnn);
    run.mainPoint(
      'Ann gets a stale read from A',
      "A believes that its lease is still valid, so it answers without asking anybody. Ann gets 1 after Ben's write has finished.",
    );
  },
  outcome: {
    says: 'Ann reads 1 after Ben was told that x is 2.',
    nodes: { A: { role: 'leader', currentTerm: 1 }, B: { role: 'leader', currentTerm: 2 } },
    violates: 'Linearizability',
  },
};

// Runs in which nodes are slow or can't reach each other.

import { votersHonorLeases } from '../../../lib/checks/properties/client.ts';
import { fieldOf, noNode } from '../../../lib/cluster/questions.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { loseContact } from '../../08-persistence/scenarios/lead.ts';
import { ledByA } from '../../11-membership/scenarios/lead.ts';

const three = ['A', 'B', 'C'];

// Writes take no time in the simulation. So a node whose disk stalls takes no step, and what it sends after the write stays in flight.

const slowLeader: Scenario = {
  name: 'slow-leader',
  title: "The leader's disk stalls",
  about:
    "One write to A's disk takes longer than an election timeout. Until it is done, A sends nothing and handles nothing.",
  story: {
    stake:
      "A leader doesn't have to crash to lose its job. Here, a single write to its disk holds up its heartbeats for longer than an election timeout.",
    teaches:
      'Raft keeps a steady leader only if a round of messages, disk writes included, takes much less time than the election timeout (§5.6). A slow disk costs an election and some retries, but never a committed write. So if leaders change while the network is fine, look at the disks. A longer timeout rides out longer stalls, but also takes longer to replace a leader that has really crashed.',
  },
  ...ledByA(three),
  script(run) {
    run.note(
      'A writes x=1, and its disk stalls. Its messages and its heartbeats wait for the write.',
    );
    run.stallDisk();
    run.request('A', 'x=1');
    run.turningPoint(
      "A's disk stalls on a write",
      "A leads, and writes x=1 to its disk before it sends it. While it waits, it sends nothing at all, not even heartbeats. The followers' election timers keep running.",
    );
    run.note('B and C hear nothing from A for an election timeout.');
    loseContact(run, 'B', 'C');
    run.timeout('B');
    run.ask(
      'A is running, and every link works. B asks C for a pre-vote. What does C say?',
      'C says yes. It has not heard from A either, and it cannot tell a slow leader from a crashed one.',
      ['Yes, it would vote for B', 'No, because A still leads', "No, because B's log lacks x=1"],
    );
    run.deliver('PreVote', 'B', 'C');
    run.turningPoint(
      'B times out, and C supports it',
      'Neither B nor C has heard from A for an election timeout. To them, a leader that waits for its disk looks just like one that has crashed.',
    );
    run.note("B is elected for term 2 with C's vote.", { B: { role: 'leader' } });
    run.prologue(() => run.settle('B', 'C'));
    stepsBack(run, 2).mainPoint(
      'B leads term 2 while A is still writing',
      'C votes for B, and two of three are a majority. A has handled no message since its write began, so it still believes that it leads.',
    );
    run.note(
      "A's write is done at last, and x=1 goes out. C rejects it, because it is from term 1.",
    );
    run.deliver('AppendEntries', 'A', 'C');
    run.note('A learns of term 2, and steps down.');
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.turningPoint(
      "A's write is done, but too late",
      'A sends x=1 at last. C rejects it, because it comes from term 1. That reply tells A of term 2, so A steps down.',
      { arrived: ['A>C', 'C>A'] },
    );
    run.note("B's entry replaces x=1, which was never committed.");
    run.deliver('AppendEntries', 'B', 'A');
    run.prologue(() => run.settle());
    stepsBack(run, 7).turningPoint(
      "B's entry replaces x=1",
      'Only A had x=1, so it was never committed, and the client has to try again. One slow write has cost the cluster its leader, although no node crashed and no message was lost.',
    );
  },
  whyNot: [
    { "No, because B's log lacks x=1": "C compares B's log with its own, which lacks x=1, too." },
  ],
  outcome: {
    says: 'B leads term 2, although no node crashed and no message was lost.',
    nodes: { A: { role: 'follower', currentTerm: 2 }, B: { role: 'leader', currentTerm: 2 } },
  },
};

const slowFollower: Scenario = {
  name: 'slow-follower',
  title: "A follower's disk stalls",
  about:
    "One write to C's disk takes longer than an election timeout. Until it is done, C sends nothing and handles nothing.",
  story: {
    stake:
      "One write to a follower's disk takes so long that the follower thinks that the leader has gone silent. Will clients have to wait, and will it force an election? Neither happens, and that makes such a disk easy to miss.",
    teaches:
      "A leader waits only for the fastest majority, so a slow minority doesn't delay writes (§2). And because a node asks first, in a pre-vote, one that was stalled can't depose a leader that the others still hear (thesis §9.6). But the cluster has no reserve left: if B fails, every write waits for C's disk. So watch the disks of all nodes, and not just the leader's.",
  },
  ...ledByA(three),
  script(run) {
    run.request('A', 'x=1');
    run.note('C writes x=1 at index 2, and its disk stalls. Its reply waits for the write.');
    run.stallDisk();
    run.deliver('AppendEntries', 'A', 'C');
    run.turningPoint(
      "C's disk stalls on a write",
      'A has sent x=1 to both followers. C must not acknowledge it until it is on disk, and that will take longer than an election timeout.',
      { arrived: ['A>C'] },
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.ask(
      "B acknowledges x=1, at index 2, but C does not. What is A's commitIndex afterward?",
      'It is 2. A and B are a majority, so the client does not have to wait for C.',
      ['2', '1', '0'],
      fieldOf('A', 'commitIndex'),
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.mainPoint(
      'A commits x=1 without waiting for C',
      'A and B have x=1 on disk, and two of three are a majority. The client gets its answer as fast as ever, while C is still writing.',
    );
    run.beatUntilTimeout('C', 'A', 'B');
    run.note(
      "C's write is done at last. It handles its timer before the heartbeats that are waiting.",
    );
    run.timeout('C');
    run.note('B hears from A, so it says no.');
    run.deliver('PreVote', 'C', 'B');
    run.turningPoint(
      'C times out, but B says no',
      "C's write is done, and its election timer has run out in the meantime. Before it starts a new term, it asks whether the others would vote for it. B still hears from A, so it refuses.",
    );
    run.deliver('PreVoteReply', 'B', 'C');
    run.note('C gets to the heartbeats, and follows A again.', { C: { role: 'follower' } });
    run.prologue(() => run.settle());
    stepsBack(run, 7).turningPoint(
      'C follows A again',
      'C gets to the heartbeats that were waiting. The term never changed, and no client noticed anything.',
    );
  },
  outcome: {
    says: 'A still leads term 1, and x=1 was committed without delay.',
    nodes: {
      A: { role: 'leader', currentTerm: 1, machine: { x: '1' } },
      C: { role: 'follower', currentTerm: 1 },
    },
  },
};

/** A and C no longer reach each other, and C's election timer is about to run out. */
function breakLink(run: Run, says: string): void {
  run.note('A leads term 1. The link between A and C breaks, in both directions.');
  run.cut('A', 'C');
  run.note('Both still reach B.');
  run.cut('C', 'A');
  run.beatUntilTimeout('C', 'A', 'B');
  loseContact(run, 'C');
  run.turningPoint('A broken link makes C lose contact with A', says, { lost: ['A>C'] });
}

const brokenLink: Scenario = {
  name: 'broken-link',
  title: 'One broken link, without PreVote',
  about: 'A and C cannot reach each other. These nodes hold elections as in Figure 2 of the paper.',
  story: {
    stake:
      "Networks don't always split cleanly: here, one link breaks, and the leader still reaches a majority. That should be enough, but these nodes hold only the basic elections of the paper's Figure 2. They lack PreVote and the rule to ignore candidates while a leader is heard, so one link deposes two leaders in a row.",
    teaches:
      "Whichever end of the broken link doesn't lead hears no heartbeats and starts a new term, and B carries that term to the other end. No committed entry is lost, but this can go on until the link is repaired. With PreVote, from chapter 7, a node starts a term only if a majority has lost the leader, too, so B would stop it (thesis §9.6).",
  },
  ...ledByA(three),
  variant: 'without-pre-vote',
  shows: { contact: false, logs: true },
  script(run) {
    breakLink(
      run,
      'A leads, and with B it still has a majority. But its heartbeats no longer reach C. These nodes lack PreVote: one that times out starts a new term at once, and voters listen to it even while they have a leader.',
    );
    run.note('C hears nothing from A, so it starts term 2.');
    run.timeout('C');
    run.note("C's log is as up to date as B's, so B votes for it.");
    run.roundTrip('RequestVote', 'C', 'B');
    run.mainPoint(
      'C times out, and B elects it',
      "C hears from no leader, so it starts term 2. B still hears from A, but C's term is higher and its log is just as up to date, so B votes for it. A doesn't know yet.",
    );
    run.note("B stores C's first entry.");
    run.roundTrip('AppendEntries', 'C', 'B');
    run.timeout('A', 'heartbeat');
    run.note('A learns of term 2 from B, and steps down.', { A: { role: 'follower' } });
    run.roundTrip('AppendEntries', 'A', 'B');
    run.turningPoint(
      'A learns of term 2, and steps down',
      "B rejects A's next heartbeat, because it is from an old term. Now the roles are swapped: C leads, and A is the one that gets no heartbeats.",
      { arrived: ['A>B', 'B>A'] },
    );
    run.beatUntilTimeout('A', 'C', 'B');
    run.note('Now it is A that hears from no leader. It starts term 3.');
    run.timeout('A');
    run.note("A lacks C's entry, so B does not vote for it.");
    run.deliver('RequestVote', 'A', 'B');
    run.turningPoint(
      'A times out, and asks for votes in term 3',
      'A hears nothing from C, so it starts an election of its own. B refuses, because A lacks the entry that C has added since.',
      { stepsAgo: 1, arrived: ['A>B'] },
    );
    run.deliver('RequestVoteReply', 'B', 'A');
    run.timeout('C', 'heartbeat');
    run.deliver('AppendEntries', 'C', 'B');
    run.askWhich(
      "B replies to C's next heartbeat. Who leads once that reply has arrived?",
      'Nobody leads. B refused its vote, but it adopted term 3, and its reply makes C step down.',
      noNode,
      (states) => [...states].find(([, { role }]) => role === 'leader')?.[0],
    );
    run.deliver('AppendEntriesReply', 'B', 'C');
    run.turningPoint(
      'C is deposed, too, and nobody leads',
      "B did not vote for A, but it adopted term 3, and passes that on in its reply to C's heartbeat. Without PreVote, a node doesn't have to win an election to depose a leader.",
    );
  },
  whyNot: [{ A: 'A has only its own vote.', B: 'B is not a candidate.' }],
  outcome: {
    says: 'One broken link has deposed two leaders.',
    violates: votersHonorLeases.name,
    nodes: { A: { role: 'candidate', currentTerm: 3 }, C: { role: 'follower', currentTerm: 3 } },
  },
  violatedProperty: votersHonorLeases,
};

const brokenLinkWithPreVote: Scenario = {
  name: 'broken-link-with-pre-vote',
  title: 'One broken link, with PreVote',
  about: 'A and C cannot reach each other. This time, a node asks for pre-votes first.',
  story: {
    stake:
      'The link between the leader and one follower breaks, so that follower believes that the leader is gone. If it started a new term, it would depose a leader that still has a majority. PreVote prevents that: the follower has to ask the others first, and they can tell it that nothing is wrong.',
    teaches:
      'With PreVote, it is not enough that one node misses the heartbeats: a majority must have lost the leader (thesis §9.6). That keeps the leader in place, but it also hides the fault from clients. If a node keeps asking for pre-votes while all nodes are up, test the links between them.',
  },
  repeats: 'broken-link',
  ...ledByA(three),
  script(run) {
    breakLink(
      run,
      'A leads, and with B it still has a majority. But its heartbeats no longer reach C. These nodes use PreVote.',
    );
    run.timeout('C');
    run.ask(
      'C times out, and asks whether B would vote for it in term 2. What term is B in afterward?',
      'B stays in term 1, because a pre-vote changes no term. It hears from A, so it also says no.',
      ['1', '2', '3'],
      fieldOf('B', 'currentTerm'),
    );
    run.deliver('PreVote', 'C', 'B');
    run.mainPoint(
      'C asks for a pre-vote, and B says no',
      'B still hears from A, so it sees no need for an election. A pre-vote is only a question, so every node stays in term 1.',
    );
    run.deliver('PreVoteReply', 'B', 'C');
    run.request('A', 'x=1');
    run.note('A commits x=1 with B. C gets no entries until the link is repaired.', {
      A: { commitIndex: 2 },
    });
    run.roundTrip('AppendEntries', 'A', 'B');
    run.turningPoint(
      'A keeps leading, and commits x=1',
      'A and B are a majority, so clients are still served. But C gets no entries until the link is repaired, and until then every write depends on B.',
    );
  },
  outcome: {
    says: 'A still leads term 1, and C falls behind.',
    nodes: {
      A: { role: 'leader', currentTerm: 1, commitIndex: 2 },
      C: { role: 'pre-candidate', currentTerm: 1, commitIndex: 1 },
    },
  },
};

export const networkScenarios: readonly Scenario[] = [
  slowLeader,
  slowFollower,
  brokenLink,
  brokenLinkWithPreVote,
];

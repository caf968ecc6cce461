// Runs in which what a node has stored is gone for good.

import { leaderCompleteness } from '../../../lib/checks/properties/log.ts';
import { leaderOfTerm } from '../../../lib/cluster/questions.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { loseContact } from '../../08-persistence/scenarios/lead.ts';
import { ledByA } from '../../11-membership/scenarios/lead.ts';

export const three = ['A', 'B', 'C'];

/** A commits a write with B, and C misses it. */
function commitWithoutC(run: Run, command = 'x=1'): void {
  run.request('A', command);
  run.drop('AppendEntries', 'A', 'C');
  run.deliver('AppendEntries', 'A', 'B');
  run.note(`A and B have ${command}. It is committed, and the client is told so.`);
  run.deliver('AppendEntriesReply', 'B', 'A');
}

/** A has the only copy of x=1, because B has lost its disk. B has not heard from anybody since. */
export const afterLostDisk = ledByA(three, ['D'], (run) => {
  commitWithoutC(run);
  run.crash('B');
  run.restartEmpty('B');
});

const lostDisk: Scenario = {
  name: 'lost-disk',
  title: 'A node comes back with an empty disk',
  about: 'A and B commit x=1. Then B loses its disk, and is started again under its old name.',
  story: {
    stake:
      'A disk fails, and the obvious repair is to put in an empty one, start the node again, and let it catch up. But Raft counts on every node to remember what it has stored. Here, that repair loses a committed write, although no rule is missing and only one disk of three failed.',
    teaches:
      'A committed entry survives because every majority includes a node that has it, and that node votes for no candidate that lacks it (§5.4.1). B was that node, and it forgot: had it stayed down, the cluster would have waited for A, and lost nothing. So a node that has lost its disk must not come back under its old identity. Remove it, and add a new member in its place (thesis §3.8).',
  },
  challenge: 'lost-disk-write',
  ...ledByA(three),
  script(run) {
    commitWithoutC(run);
    run.turningPoint(
      'A and B commit x=1, and C misses it',
      'Two of three nodes have x=1 on disk, so A tells the client that it is done. That promise holds only as long as those disks remember it.',
      { arrived: ['B>A'], lost: ['A>C'] },
    );
    run.destroy('B');
    run.note('B gets a new disk. To the others, it is the same B as before.');
    run.restartEmpty('B');
    run.turningPoint(
      'B comes back with an empty disk',
      "B's disk fails, and somebody starts B on a new one, under its old name. Raft does not allow for that: B still counts as a voter, but it has forgotten x=1, its term, and its vote.",
    );
    run.note('A crashes, too, but its disk is fine.');
    run.crash('A');
    loseContact(run, 'C');
    run.timeout('C');
    run.roundTrip('PreVote', 'C', 'B');
    run.deliver('RequestVote', 'C', 'B');
    run.askWhich(
      "A crashes, and C asks B for its vote. Who leads once B's reply has arrived?",
      "C leads, without x=1. With its old disk, B would have refused, because C's log was behind its own.",
      'C',
      leaderOfTerm(2),
    );
    run.deliver('RequestVoteReply', 'B', 'C');
    run.mainPoint(
      'C is elected without x=1',
      "With its old disk, B would have refused, because C lacks x=1. Now any log is as up to date as B's empty one, so B votes for C.",
    );
    run.note('B and C commit the no-op of term 2 at index 2, where x=1 was committed.');
    run.prologue(() => {
      run.settle('B', 'C');
      run.dropAll();
    });
    run.note('A comes back with the last copy of x=1.');
    run.restart('A');
    run.turningPoint(
      'A returns with the last copy of x=1',
      "It is too late. While A was down, B and C committed C's no-op at the index where x=1 was committed.",
    );
    run.timeout('C', 'heartbeat');
    run.note("A's entry conflicts with the leader's log, so A deletes it.");
    run.deliver('AppendEntries', 'C', 'A');
    run.turningPoint(
      'The committed write is gone',
      "The leader's log wins, so A replaces x=1 with C's entry. The client was told that x=1 is done, and now no node has it.",
    );
  },
  whyNot: [
    {
      A: 'A has crashed.',
      B: 'B is not a candidate.',
      'None of them': 'B still counts as a voter, so B and C are a quorum.',
    },
  ],
  outcome: {
    says: 'The client was told that x=1 is done, and no node has it. Every node followed the rules.',
    violates: leaderCompleteness.name,
    nodes: { A: { currentTerm: 2, machine: {} }, C: { role: 'leader', machine: {} } },
  },
};

const replaceANode: Scenario = {
  name: 'replace-a-node',
  title: 'Replacing a node',
  about:
    'A and B committed x=1, and then B lost its disk. This time, the operator keeps B down, and replaces it with D, a new, empty node.',
  story: {
    stake:
      'A node has lost its disk, and with it one of only two copies of a committed write. If it came back empty, its vote could help elect a leader that lacks that write. This is the safe repair: keep it down, take it off the list of voters, and add a new node under a new name.',
    teaches:
      "Raft tolerates a node that stays down, but not one that forgets and goes on voting. Under a new identity, an empty machine can't be mistaken for the node that stored the write, and it counts only once it has caught up (thesis §3.8, §4.2.1). Both changes need a working majority, so replace a node before the next one fails.",
  },
  challenge: 'replace-it',
  ...afterLostDisk,
  shows: { disks: false },
  script(run) {
    run.note('B is down, and its disk is empty. A has the only copy of x=1.');
    run.prologue(() => run.destroy('B'));
    run.turningPoint(
      'B has lost its disk, and stays down',
      'A and B had committed x=1, so A now has the only copy. The operator will replace B with D, a new node.',
    );
    run.note('First, the operator removes B.');
    run.change('A', 'A', 'C');
    run.ask(
      'The operator first removes B. By the time that this is committed, which running nodes have x=1?',
      'A and C have it. The removal needs both of them, and C accepts it only after the entries before it.',
      ['A and C', 'Only A', 'A, C, and D'],
    );
    run.deliver('AppendEntries', 'A', 'C');
    run.note("B's removal is committed. From now on, no majority includes B.", {
      A: { commitIndex: 3 },
    });
    run.settle('A', 'C');
    run.turningPoint(
      'B is removed, and C gets x=1',
      'The removal is an entry in the log, and it needs both remaining voters. C accepts it only together with the entries before it, so x=1 is on two nodes again.',
    );
    run.note('Then the operator adds D. A sends it the log first.');
    run.change('A', 'A', 'C', 'D');
    run.note('D has caught up, so A makes it a voter.', {
      A: { configuration: [['A', 'C', 'D']] },
    });
    run.roundTrip('AppendEntries', 'A', 'D');
    run.deliver('AppendEntries', 'A', 'D');
    run.mainPoint(
      'D gets the log before it gets a vote',
      'The operator asks A to add D. A first sends it the whole log, x=1 included. Until D has caught up, it counts toward no majority.',
    );
    run.deliver('AppendEntriesReply', 'D', 'A');
    run.turningPoint(
      'D becomes a voter',
      'D has caught up, so A appends a second change, which adds it. There are three voters again, and each of them has x=1.',
    );
    run.settle('A', 'D');
    run.settle('A', 'C', 'D');
    run.note('The cluster can afford to lose a node again.');
    run.crash('A');
    run.note('C and D miss their leader, and D elects C.');
    run.prologue(() => {
      loseContact(run, 'C', 'D');
      run.timeout('C');
      run.settle('C', 'D');
    });
    run.turningPoint(
      'A crashes, and x=1 survives',
      'C and D are two of the three voters, so they elect C and go on. Both have x=1, although C has by now replaced its entries with a snapshot of their result.',
      { arrived: ['RequestVoteReply D>C'] },
    );
  },
  outcome: {
    says: 'The voters are A, C, and D. C leads, and x=1 has survived.',
    nodes: {
      C: { role: 'leader', configuration: [['A', 'C', 'D']], machine: { x: '1' } },
      D: { machine: { x: '1' } },
    },
  },
};

const forceNewCluster: Scenario = {
  name: 'force-new-cluster',
  title: 'A majority is gone for good',
  about:
    'A client has written x=1, x=2, and x=3, and now writes x=4. Then A and B are destroyed with their disks, and the operator forces a new cluster from C.',
  story: {
    stake:
      'If two of three nodes are destroyed, Raft stops for good, because the survivor can never get a majority. An operator can force it to carry on alone, with whatever data it has. Here, a client has set x to 1, 2, 3, and then 4, and the survivor has only the first three writes, in a snapshot.',
    teaches:
      "A committed write is only sure to be on a majority, and the survivor need not be part of it. So whoever forces a new cluster has to accept that writes may be lost, without knowing which (thesis §3.8). Try to bring back the old nodes with their disks first. If you can't, make sure that they never run again, because together they are still a majority of the old cluster.",
  },
  ...ledByA(three, [], (run) => {
    for (const command of ['x=1', 'x=2', 'x=3']) {
      run.request('A', command);
      run.settle();
    }
    run.timeout('A', 'heartbeat');
    run.settle();
  }),
  shows: { disks: false, stores: false },
  script(run) {
    commitWithoutC(run, 'x=4');
    run.turningPoint(
      'A and B commit x=4, and C misses it',
      'Two of three nodes are a majority, so A tells the client that the write is done. Next, A and B will be destroyed with their disks.',
      { arrived: ['B>A'], lost: ['A>C'] },
    );
    run.note('A and B are gone for good. What you still see of their logs is out of reach.');
    run.destroy('A');
    run.destroy('B');
    loseContact(run, 'C');
    run.note(
      'C alone is no majority, so it can never win. And without a leader, nobody can remove A and B.',
    );
    run.timeout('C');
    run.turningPoint(
      'A and B are gone, and C is stuck',
      "C needs two of three votes, and nobody is left to give it the second. It can't remove A and B either, because a change of members needs a leader and a majority.",
    );
    run.prologue(() => run.dropAll());
    run.note('The operator stops C.');
    run.crash('C');
    run.note(
      "The new list of voters goes straight to C's disk. No majority has agreed to that, so this is outside of Raft.",
    );
    run.forceNewCluster('C');
    run.turningPoint(
      'The operator makes C the only voter',
      'The operator stops C and writes a new list of voters straight to its disk. That is outside of Raft, because no majority has agreed to it. C is now a majority by itself.',
    );
    run.note('C is a majority of one, and elects itself.');
    run.timeout('C');
    run.ask(
      'C elects itself, and Ann reads x. What does C answer?',
      'C answers 3. The write x=4 was committed and acknowledged, but only A and B had it, and nothing tells C that it is missing.',
      ['3', '4', 'x has no value', 'Nothing, because it has no majority'],
    );
    run.request('C', { client: 'Ann', sequence: 1, command: 'x?', read: 'index' });
    run.mainPoint(
      'C answers 3, and x=4 is lost',
      "Only A and B had x=4. A client was told that this write is done, and nothing in C's log shows that it is missing.",
    );
  },
  whyNot: [
    {
      'x has no value': 'C has kept its log.',
      'Nothing, because it has no majority': 'As the only voter, C is a majority by itself.',
    },
  ],
  outcome: {
    says: 'The cluster works again, with C as its only voter. It has x=3, but the acknowledged write x=4 is lost.',
    violates: leaderCompleteness.name,
    nodes: { C: { role: 'leader', configuration: [['C']], machine: { x: '3' } } },
  },
};

export const diskScenarios: readonly Scenario[] = [lostDisk, replaceANode, forceNewCluster];

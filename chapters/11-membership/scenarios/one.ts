// Runs of chapter 11 in which one node is added or removed.

import { no, yes } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { foundedBy } from '../state.ts';
import { beat, catchUp, ledByA } from './lead.ts';

export const machineReplaced: Scenario = {
  name: 'machine-replaced',
  title: 'A broken machine is replaced',
  about:
    'C breaks for good, and later B breaks, too. In between, an administrator replaces C with a new machine.',
  story: {
    stake:
      "Machines break, and a cluster that can't replace them will lose its majority sooner or later. So Raft can change its voters, the nodes that count toward a majority, while it keeps running. Here, two of the three original machines break for good, and the cluster survives, because the first is replaced in time.",
    teaches:
      "The list of voters is an entry in the log, so Raft replicates it like any write, and needs no downtime to change it. Nodes switch to a new list at different moments. That is safe if the lists differ by only one voter: any two majorities then share a node, so they can't decide different things (thesis §4.1).",
  },
  ...ledByA(['A', 'B', 'C'], ['D']),
  shows: { disks: false },
  script(run) {
    run.note('C breaks for good. A and B go on without it.');
    run.destroy('C');
    run.turningPoint(
      'C breaks for good',
      'A and B are two of three voters, so they go on. But one more failure would stop the cluster. An administrator wants to replace C with D, a new machine.',
    );
    run.ask(
      'The administrator asks A to add D. How many voters are there right after the request?',
      "There are still three. D's log is empty, so A sends it the log first. D becomes a voter once it has caught up.",
      ['3', '4', '2'],
    );
    run.change('A', 'A', 'B', 'C', 'D');
    run.roundTrip('AppendEntries', 'A', 'D');
    run.deliver('AppendEntries', 'A', 'D');
    run.turningPoint(
      'D gets the log before it gets a vote',
      'With an empty log, D could hold up every commit that needs it. So A first sends it the log, and counts it toward no quorum.',
    );
    run.ask(
      'D now stores everything that was in the log. What does A do next?',
      'It appends the new configuration to its log and uses it at once. From now on, three of the four must store an entry.',
      ['It appends the configuration', 'It asks B to vote on D', 'It starts a new term with D'],
    );
    run.deliver('AppendEntriesReply', 'D', 'A');
    run.prologue(() => run.drop('AppendEntries', 'A', 'C'));
    run.roundTrip('AppendEntries', 'A', 'B');
    run.note('B and D use the new configuration as soon as they store it.');
    run.roundTrip('AppendEntries', 'A', 'D');
    run.mainPoint(
      'D is the fourth voter',
      'D has caught up, so A has appended the new list of voters to its log, as an entry called a configuration. A, B, and D store it. That is three of four, so it is committed.',
      { stepsAgo: 5, arrived: ['B>A', 'D>A'] },
    );
    run.note('A, B, and D store it, so it is committed. Now C can be removed, in a second change.');
    run.change('A', 'A', 'B', 'D');
    run.roundTrip('AppendEntries', 'A', 'B');
    run.turningPoint(
      'A second change removes C',
      'A changes only one voter at a time. That way, every quorum of the old voters overlaps with every quorum of the new ones. Now two of A, B, and D are enough.',
    );
    run.note('D stores it, too.');
    run.prologue(() => run.settle('A', 'B', 'D'));
    run.note('The voters are A, B, and D, so two of them are a quorum. Then B breaks as well.');
    run.destroy('B');
    run.request('A', 'x=2');
    run.prologue(() => run.drop('AppendEntries', 'A', 'B'));
    run.deliver('AppendEntries', 'A', 'D');
    run.note('A and D are two of three voters, so x=2 is committed.');
    run.deliver('AppendEntriesReply', 'D', 'A');
    run.turningPoint(
      'B breaks, too, and the cluster goes on',
      "Two of the three original machines are gone. But A and D are a quorum of the current voters, so A commits a client's write, x=2. To save space, it then replaces its entries with a snapshot of their result.",
    );
  },
  outcome: {
    says: 'A, B, and D are the voters, and x is 2.',
    nodes: {
      A: { role: 'leader', configuration: [['A', 'B', 'D']], machine: { x: '2' } },
      D: { role: 'follower', configuration: [['A', 'B', 'D']] },
    },
  },
};

export const beginsAlone: Scenario = {
  name: 'begins-alone',
  title: 'A cluster that starts with one node',
  about: 'At first, A is the only voter. Then B joins, and then C.',
  story: {
    stake:
      'The list of voters, the nodes that count toward a majority, changes only when a leader appends a new one to its log. So where does the first list come from? Here, every node is set up with it, before there is any entry. It names a single node, which elects itself and then adds the others.',
    teaches:
      "A cluster of one is a real cluster, and it can grow by ordinary changes, so nobody has to keep a list of all members in sync on every machine. The dissertation recommends starting this way (thesis §4.4). Don't stop at two voters, though: both must be up, so two tolerate no more failures than one.",
  },
  repeats: 'machine-replaced',
  nodes: ['A', 'B', 'C'],
  start: foundedBy(['A'], ['A', 'B', 'C']),
  script(run) {
    run.turningPoint(
      'Three nodes start with empty logs',
      "A new cluster doesn't have to start with all of its members. This one is set up on A, and B and C will join later. Nobody leads yet.",
    );
    run.askWhich(
      "B's election timer is the first to run out. Which node can become leader now?",
      'Only A can. The only configuration that B knows is committed and leaves B out, so it starts no election.',
      'A',
    );
    run.timeout('B');
    run.note('A is the whole cluster. It elects itself, and commits alone.');
    run.timeout('A');
    run.request('A', 'x=1');
    run.turningPoint(
      'A elects itself, and commits alone',
      "B timed out first, but it has never been a voter, so it did nothing. A is the only voter. Its own vote is a quorum, and so is its own copy of a client's write, x=1.",
    );
    run.note('B is joining. Until it becomes a voter, A still commits alone.');
    run.change('A', 'A', 'B');
    run.roundTrip('AppendEntries', 'A', 'B');
    run.roundTrip('AppendEntries', 'A', 'B');
    run.askWhich(
      "B gets A's log, and then A appends an entry that makes both of them voters. Which other node must store it before it is committed?",
      'B must store it, too. A already uses the new configuration, so it can no longer commit alone.',
      'B',
    );
    run.timeout('A', 'heartbeat');
    run.deliver('AppendEntries', 'A', 'B');
    run.note('B stores the configuration, so it is committed.');
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.mainPoint(
      "B joins, and A can't commit alone anymore",
      'A uses a new list of voters at once. A majority of two is both, so even the entry that adds B had to wait for B.',
      { stepsAgo: 3 },
    );
    run.note('C should join as well.');
    run.change('A', 'A', 'B', 'C');
    run.prologue(() => {
      run.note('C gets the log, and then becomes a voter.', {
        C: { configuration: [['A', 'B', 'C']] },
      });
      catchUp(run);
      run.turningPoint(
        'C joins in the same way',
        'C has received the log, so A appends a list of voters with all three nodes. From now on, any two of them are a quorum.',
      );
      run.settle();
      run.timeout('A', 'heartbeat');
      run.settle();
    });
    stepsBack(run, 6).turningPoint(
      'The cluster has three voters',
      'The change is committed, and for the first time the cluster can afford to lose any one node. To save space, A has replaced its entries with a snapshot of the result.',
      { arrived: [] },
    );
  },
  outcome: {
    says: 'A, B, and C are the voters.',
    nodes: {
      A: { role: 'leader', configuration: [['A', 'B', 'C']] },
      B: { role: 'follower', configuration: [['A', 'B', 'C']], machine: { x: '1' } },
      C: { role: 'follower', configuration: [['A', 'B', 'C']], machine: { x: '1' } },
    },
  },
};

export const unawareVoter: Scenario = {
  name: 'unaware-voter',
  title: 'A voter that does not know that it is one',
  about: 'A makes B a voter, but crashes before B hears of it. Then A asks B for its vote.',
  story: {
    stake:
      'Each node reads the list of voters from its own log, so during a change, nodes disagree about who belongs to the cluster. It seems sensible for a node to stay out of elections until it has been added. In this run, that would leave the cluster without a leader forever.',
    teaches:
      'A node grants votes and accepts entries without consulting its own list of voters, because that list may be stale (thesis §4.1). That is safe, since the candidate or leader counts only the replies of those who are voters in its list.',
  },
  ...ledByA(['A'], ['B'], (run) => {
    run.change('A', 'A', 'B');
    run.roundTrip('AppendEntries', 'A', 'B');
    run.roundTrip('AppendEntries', 'A', 'B');
    run.timeout('B', 'contact');
  }),
  shows: { disks: false },
  script(run) {
    run.note('A has appended a configuration with A and B, but B does not store it yet.');
    run.crash('A');
    run.restart('A');
    run.turningPoint(
      'A restarts in the middle of adding B',
      "A had appended an entry that makes A and B the voters, and crashed before B got it. Each node goes by its own log: A needs B's vote, but B doesn't know that it is a voter.",
    );
    run.note("According to its log, A needs B's vote.");
    run.timeout('A');
    run.ask(
      'A times out and asks B for a pre-vote. Does B answer, although its own log says that it is not a voter?',
      'B answers. The candidate decides whose votes count, so a voter does not check its own configuration.',
      yes,
    );
    run.roundTrip('PreVote', 'A', 'B');
    run.deliver('RequestVote', 'A', 'B');
    run.mainPoint(
      'B votes anyway',
      "B doesn't check whether it is a voter, because the candidate decides whose votes count. A needs this vote, and B can learn of the change only from a leader.",
    );
    run.deliver('RequestVoteReply', 'B', 'A');
    run.note("B gets A's log, and with it the configuration that makes it a voter.");
    run.prologue(() => run.settle());
    run.turningPoint(
      'A leads again, and finishes the change',
      "With B's vote, A has won term 2. It sends B its log, and only now does B learn that it is a voter.",
      { arrived: ['RequestVoteReply B>A', 'A>B'] },
    );
  },
  outcome: {
    says: "A leads again, with B's vote.",
    nodes: {
      A: { role: 'leader', currentTerm: 2, configuration: [['A', 'B']] },
      B: { role: 'follower', configuration: [['A', 'B']] },
    },
  },
};

export const membersInTheSnapshot: Scenario = {
  name: 'members-in-the-snapshot',
  title: 'The configuration in a snapshot',
  about: 'A compacts its log while it is removing C. That change is not committed yet.',
  story: {
    stake:
      'The list of voters, called the configuration, is kept in the log, so a snapshot that replaces old entries has to preserve it. Which list should it save while a change is under way?',
    teaches:
      'A snapshot stands for the log up to one index, so it holds the configuration as of that index, even if the node already uses a later one (§7, thesis §5.1). Entries that are not committed can still be overwritten, but a snapshot is never taken back. With the later list in it, A could be left with a change that the cluster never made.',
  },
  ...ledByA(['A', 'B', 'C'], [], (run) => {
    for (const command of ['x=1', 'y=2']) {
      run.request('A', command);
      run.settle();
    }
  }),
  shows: { disks: false },
  script(run) {
    run.request('A', 'z=3');
    run.note('The fourth entry is on its way to B and C. Then an administrator removes C.');
    run.change('A', 'A', 'B');
    run.turningPoint(
      'A begins to remove C',
      "A's log ends with the write z=3 and a configuration without C. Neither is committed yet.",
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.ask(
      'B stores z=3, so A commits it and takes a snapshot up to there. Which voters belong in the snapshot?',
      'The snapshot names A, B, and C. The change comes after its last entry, and may still be deleted from the log.',
      ['A, B, and C', 'Only A and B'],
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.mainPoint(
      "A's snapshot still names C as a voter",
      'A snapshot records the voters as of its last entry. For z=3, those are A, B, and C. The removal comes later, and another leader could still overwrite it.',
    );
    run.crash('A');
    run.note('A restarts with its snapshot and the entry after it, so the voters are A and B.');
    run.restart('A');
    run.turningPoint(
      'A restarts, and goes by the later entry',
      'After a crash, A reads its snapshot and the entry after it. The latest configuration counts, so the voters are A and B. If that entry were deleted, A would fall back on the snapshot.',
    );
  },
  outcome: {
    says: 'The snapshot names three voters, and the entry after it names two.',
    nodes: { A: { role: 'follower', configuration: [['A', 'B']], commitIndex: 4 } },
  },
};

export const oneAfterTheOther: Scenario = {
  name: 'one-after-the-other',
  title: 'Two changes in a row',
  about:
    'An administrator asks for a second change before the first one is committed, and then asks the wrong node.',
  story: {
    stake:
      'Adding or removing one voter is safe, because every majority of the old list shares a node with every majority of the new one. But two such changes in quick succession add up to a big one. Here, an impatient administrator asks for the second before the first is committed.',
    teaches:
      'If two lists differ by two voters, their majorities may not overlap. But once a change is committed, the nodes that missed it can no longer elect a leader by the old list, so the next change can begin (thesis §4.1). In the dissertation, an early request waits for that, while these nodes refuse it, and the administrator asks again.',
  },
  ...ledByA(['A', 'B', 'C'], ['D']),
  script(run) {
    run.note('A removes C. The new configuration is slow to reach B.');
    run.change('A', 'A', 'B');
    run.turningPoint(
      'A begins to remove C',
      "A appends a configuration, a new list of voters, with only A and B, and uses it at once. B doesn't have it yet.",
    );
    run.ask(
      "Before C's removal is committed, the administrator wants to remove B, too. Would that be safe?",
      'It would not be safe, so A refuses. A could then commit entries by itself, while B and C, which know of neither change, could elect another leader.',
      no,
    );
    run.change('A', 'A');
    run.mainPoint(
      'A refuses a second change',
      'Removing B as well would make A a quorum by itself. B and C know of neither change, and could elect another leader. So the first change must be committed first.',
    );
    run.note('B stores the first change, so it is committed.', { A: { commitIndex: 2 } });
    run.roundTrip('AppendEntries', 'A', 'B');
    beat(run, 'A', 'B');
    run.note(
      'Now D should join. The administrator asks B, which is not the leader, but says who is.',
    );
    run.change('B', 'A', 'B', 'D');
    run.turningPoint(
      'The next request goes to the wrong node',
      'B has stored the first change, so it is committed. Now the administrator asks B to add D. Only the leader can append a change, so B points to A.',
      { arrived: ['B>A'] },
    );
    run.note('A accepts the next change.');
    run.change('A', 'A', 'B', 'D');
    catchUp(run);
    run.turningPoint(
      'A accepts the request to add D',
      'This time, no other change is open. A has sent D the log, and now appends a configuration with A, B, and D.',
      { stepsAgo: 4 },
    );
    run.settle('A', 'B', 'D');
    stepsBack(run, 1).turningPoint(
      'The voters are A, B, and D',
      'Both changes are committed, one after the other. C was never told of its removal, and still goes by the old list.',
      { arrived: ['B>A'] },
    );
  },
  outcome: {
    says: 'The voters are A, B, and D.',
    nodes: {
      A: { role: 'leader', configuration: [['A', 'B', 'D']] },
      C: { role: 'follower', configuration: [['A', 'B', 'C']] },
    },
  },
};

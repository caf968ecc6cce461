// Runs of chapter 10 in which a node crashes while it takes or receives a snapshot.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { lead } from '../../08-persistence/scenarios/lead.ts';
import { beatAmongTwo, compactWithout, storedByAll, threeKeys } from './lead.ts';

export const crashBeforeSnapshot: Scenario = {
  name: 'crash-before-snapshot',
  title: 'A crash just before the snapshot is written, and one just after',
  about: 'B crashes twice while it takes its first snapshot.',
  story: {
    stake:
      'To keep its log short, a node replaces old entries with a snapshot of the data that they produced. A crash in the middle of that must not cost it both. Here, B crashes just before the write to disk, and then again just after it.',
    teaches:
      'At every moment, the disk must hold either the entries or their result. Raft only requires that the snapshot is complete before the entries go (§7, thesis §5.1). These nodes do both in one atomic write, which happens entirely or not at all, so a restart never finds the job half done.',
  },
  repeats: 'log-gone-first',
  nodes: ['A', 'B', 'C'],
  start: storedByAll('x=1', 'x=2', 'y=3'),
  shows: { stores: true, majorities: false },
  script(run) {
    run.prologue(() => {
      lead(run, 'A', 'B');
      run.timeout('A', 'heartbeat');
    });
    run.turningPoint(
      'B is about to take its first snapshot',
      "A's heartbeat says that four entries are committed. B will apply them, and then replace them on disk with a snapshot.",
    );
    run.note(
      'B hears that four entries are committed. It applies them, but crashes before it writes the snapshot.',
    );
    run.crashAfter(7);
    run.deliver('AppendEntries', 'A', 'B');
    run.ask(
      'B crashes just before it writes the snapshot. Which entries has it lost?',
      'B has lost nothing that it needs. It writes the snapshot and discards the entries in the same write, so the whole log is still there.',
      ['None of its entries', 'The four applied entries', 'Only the newest entry'],
    );
    run.restart('B');
    run.turningPoint(
      'B restarts with its whole log',
      'B saves the snapshot and discards the entries in one atomic write, and that write never happened. B has lost only its state machine, which it can rebuild from the log.',
    );
    run.prologue(() => {
      run.note('All other messages are lost. A sends its next heartbeat.');
      run.dropAll();
      run.timeout('A', 'heartbeat');
    });
    run.note('B applies the four entries again. This time, it crashes just after the write.');
    run.crashAfter(8);
    run.deliver('AppendEntries', 'A', 'B');
    run.mainPoint(
      'B crashes again, just after the write',
      'With the next heartbeat, B applied the four entries once more. This time, the write went through, so its disk has the snapshot in place of the entries.',
    );
    run.note('Now B has the snapshot instead of the entries, and does not apply them again.');
    run.restart('B');
    run.note('All other messages are lost.');
    run.prologue(() => run.dropAll());
    run.timeout('A', 'heartbeat');
    run.settle();
    stepsBack(run, 7).turningPoint(
      'B restarts from the snapshot',
      "This time, the snapshot is on B's disk, so B loads its state machine from there.",
    );
  },
  outcome: {
    says: 'B has applied all four entries and has its snapshot.',
    nodes: { B: { role: 'follower', machine: { x: '2', y: '3' } } },
  },
};

export const logGoneFirst: Scenario = {
  name: 'log-gone-first',
  title: 'Entries that are discarded too early',
  about: 'B discards the entries first, and crashes before it writes the snapshot.',
  story: {
    stake:
      'To keep its log short, a node saves a snapshot of the data that its entries have produced, and discards those entries. These nodes do the two in the wrong order. One crash in between leaves B with neither, and the cluster does not even notice.',
    teaches:
      'An entry may go only when something else on the disk can take its place. So in Raft, a node finishes writing the snapshot first, and discards the entries afterward (§7, thesis §5.1). A crash in between then leaves both, which only wastes some space.',
  },
  nodes: ['A', 'B', 'C'],
  variant: 'log-before-snapshot',
  start: storedByAll('x=1', 'x=2', 'y=3'),
  shows: { stores: true, majorities: false },
  script(run) {
    run.prologue(() => {
      lead(run, 'A', 'B');
      run.timeout('A', 'heartbeat');
    });
    run.note('B applies four entries, discards them, and crashes before it writes the snapshot.');
    run.crashAfter(8);
    run.deliver('AppendEntries', 'A', 'B');
    run.turningPoint(
      'B discards its entries and crashes',
      'B was about to replace four entries with a snapshot of its state machine. Raft requires the snapshot to be durable first, but the nodes in this run do it the other way around.',
    );
    run.ask(
      'B restarts from what is on its disk. What is x on B?',
      'B cannot tell. The entries are gone, and their result was never written.',
      ['B cannot tell', '2, as before the crash', '1, from the first entry'],
    );
    run.restart('B');
    run.mainPoint(
      'B restarts with no entries and no snapshot',
      'The entries are gone, and their result was only in memory. B has nothing to rebuild its state machine from, so it cannot tell what x is.',
    );
    run.note('All other messages are lost.');
    run.prologue(() => run.dropAll());
    run.timeout('A', 'heartbeat');
    run.note(
      'A tells B that four entries are committed. B tries to apply them, but they are gone.',
    );
    run.settle();
    run.turningPoint(
      'B stays empty, and nobody notices',
      "B's log still claims to reach index 4, so its reply says ok, just as C's does. A sees no reason to send anything again. On A and C, x is 2 and y is 3. B has lost four committed entries.",
      { stepsAgo: 3, arrived: ['B>A', 'C>A'] },
    );
  },
  outcome: {
    says: 'B has lost four committed entries.',
    nodes: { B: { machine: {} } },
    violates: 'State Machine Safety',
  },
};

export const receiverRestarts: Scenario = {
  name: 'receiver-restarts',
  title: 'A follower restarts between two chunks',
  about: 'C gets the first of two chunks. Then it crashes and restarts.',
  story: {
    stake:
      "A follower that is far behind gets a snapshot of the leader's data, in pieces called chunks. Here, it restarts halfway through, and loses what it had received. The next chunk says that it is the last one, but installing it would leave most of the data missing.",
    teaches:
      'The last chunk does not make a snapshot complete: all the others have to be there, too. Each chunk says where it belongs (Fig. 13), so the follower can see the gap. The paper does not say how the leader finds out. Here, every reply says how much has arrived, so the leader can continue from the right place without knowing of the crash.',
  },
  repeats: 'snapshot-instead',
  nodes: ['A', 'B', 'C'],
  start: threeKeys,
  shows: { majorities: false },
  script(run) {
    compactWithout(run);
    beatAmongTwo(run);
    run.roundTrip('InstallSnapshot', 'A', 'C');
    run.turningPoint(
      'C is one chunk short of a snapshot',
      'C needs entries that A has discarded, so A sends it a snapshot, in two chunks. C has the first, and the second is on its way.',
      { arrived: ['A>C', 'C>A'] },
    );
    run.note('C crashes while the second chunk is in flight.');
    run.crash('C');
    run.mainPoint(
      'C crashes between the two chunks',
      'C writes a snapshot to disk only once it is complete. A does not notice the crash.',
    );
    run.restart('C');
    run.ask(
      'C restarts, and the last chunk arrives. It has offset 2, so it follows the first two keys. What does C reply?',
      'C asks for offset 0. It lost the first chunk in the crash, so it cannot use this one.',
      ['That it needs offset 0', 'That it needs offset 2', 'That the snapshot is installed'],
    );
    run.deliver('InstallSnapshot', 'A', 'C');
    run.note('A starts again with the first chunk.');
    run.deliver('InstallSnapshotReply', 'C', 'A');
    run.turningPoint(
      'A has to start over with the first chunk',
      'The crash erased the first chunk, and the last one alone would give C a state with keys missing. So C has replied that it has nothing yet. A goes by that, not by what it has already sent.',
    );
    run.settle();
    stepsBack(run, 1).turningPoint(
      'C installs the whole snapshot',
      'This time, both chunks arrive, and C writes the complete snapshot to disk. The crash has only cost time.',
      { arrived: ['A>C'] },
    );
  },
  outcome: {
    says: 'C has the whole snapshot.',
    nodes: { C: { role: 'follower', machine: { x: '1', y: '2', z: '3' } } },
  },
};

export const crashWhileInstalling: Scenario = {
  name: 'crash-while-installing',
  title: 'A follower crashes while it installs a snapshot',
  about: 'C crashes just before it writes the snapshot, and the next time just after.',
  story: {
    stake:
      "A follower that is far behind replaces its log with a snapshot of the leader's data. A crash must not leave it with half of each, or leave the leader believing in a snapshot that was never saved. Here, C crashes just before the write to disk, and then again just after it.",
    teaches:
      'The snapshot must be durable before the old log goes (Fig. 13), and before the follower says that it has it. Then a crash leaves either the old state or the new one. The leader does not need to know which: it retries until it gets a reply, and the RPC is idempotent (§5.5).',
  },
  repeats: 'log-gone-first',
  nodes: ['A', 'B', 'C'],
  start: storedByAll('x=1', 'x=2', 'y=3'),
  shows: { majorities: false },
  script(run) {
    compactWithout(run);
    beatAmongTwo(run);
    run.turningPoint(
      'A snapshot is on its way to C',
      "C has three entries and lacks the fourth, which A has discarded. So A sends its snapshot, which is to replace C's log.",
    );
    run.note('C has three entries of term 1. It crashes before it writes the snapshot.');
    run.crashAfter(3);
    run.deliver('InstallSnapshot', 'A', 'C');
    run.ask(
      'C crashes just before it writes the snapshot. What is on its disk?',
      'The new term 2, and the old log. C writes the snapshot and the new log together, or not at all.',
      ['Term 2 and the old log', 'Term 2 and an empty log', 'Half of the snapshot'],
    );
    run.restart('C');
    run.turningPoint(
      'C restarts with its old log',
      'C saves the snapshot and discards its entries in one atomic write, and that write never happened. Only the new term reached the disk. C has not replied, so A will try again.',
    );
    beatAmongTwo(run);
    run.note(
      'A got no reply, so it sends the snapshot again. C writes it, but crashes before it can reply.',
    );
    run.crashAfter(3);
    run.deliver('InstallSnapshot', 'A', 'C');
    run.mainPoint(
      'C writes the snapshot and crashes again',
      'This time, the write went through, so the snapshot has replaced the three entries. But C crashed before it could reply, and A still thinks that C is behind.',
    );
    run.note('This time, C restarts from the snapshot.');
    run.restart('C');
    beatAmongTwo(run);
    run.ask(
      'C restarts, and A sends the snapshot once more. What does C reply?',
      'It replies that the snapshot is installed, because it already has everything in it.',
      ['That it is installed', 'That A must start over', 'Nothing at all'],
    );
    run.deliver('InstallSnapshot', 'A', 'C');
    run.settle();
    run.turningPoint(
      'A learns that C has the snapshot',
      'C has restarted from its disk, and A has sent the snapshot again. C replies that it is installed, because it already has everything in it.',
      { stepsAgo: 0, arrived: ['A>C', 'C>A'] },
    );
  },
  outcome: {
    says: 'C has the snapshot, and A knows it.',
    nodes: { C: { role: 'follower', currentTerm: 2, machine: { x: '2', y: '3' } } },
  },
};

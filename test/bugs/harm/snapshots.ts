// What comes of mistakes in taking a snapshot, and in installing one.

import { readByAnn, setByAnn } from '../../../chapters/09-clients/scenarios/requests.ts';
import { deliverNewest, exchangeNewest, three } from '../../../lib/chapter/attack-moves.ts';
import {
  oldSnapshotsChangeNothing,
  snapshotCoversLog,
  snapshotMatchesAppliedState,
  snapshotKeepsLogSuffix,
  lastIncludedTermIsCorrect,
  snapshotsReplaceConflicts,
} from '../../../lib/checks/properties/snapshot.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { Harm } from './harm.ts';
import { fromLesson, fromZoo, leavingOut } from './harm.ts';
import { appendByAnn, beat, connect, elect, lead, leadApart, readX, replicate } from './steps.ts';

const chapter = '10-snapshots';

/** The leader commits more commands with one follower, until it compacts its log. */
function compact(run: Run, leader: string, follower: string): void {
  run.note(`${leader} commits entries up to index 4 with ${follower}, and takes a snapshot.`);
  run.prologue(() => {
    for (let value = 1; !run.stateOf(leader).snapshot; value++)
      replicate(run, leader, `y=${value}`, follower);
  });
}

export const snapshots: readonly Harm[] = [
  {
    property: snapshotCoversLog,
    mistake:
      'A node discards entries on its disk before it writes the snapshot that replaces them.',
    ...fromLesson(chapter, 'log-gone-first'),
    repair: {
      does: 'Make the snapshot durable first, and only then discard the entries up to its last index. Or do both in one atomic write.',
      here: "B's disk holds the entries or their snapshot whenever it crashes, so B gets back to x=2 and y=3.",
      paper: 'Raft paper, §7 and Figure 12; dissertation, §5.1',
      rules: ['compact-log'],
      alsoCheck:
        "that you discard no further than the snapshot's last index, which is lastApplied, not commitIndex or the end of the log",
    },
  },
  {
    property: lastIncludedTermIsCorrect,
    ...fromZoo('end-of-a-stale-term'),
    nodes: three,
    script(run) {
      lead(run, 'A', 'B', 'C');
      compact(run, 'A', 'B');
      run.note(
        'B and C catch up. Then A is cut off, and appends four commands that no other node gets.',
      );
      run.prologue(() => {
        run.timeout('A', 'heartbeat');
        run.settle();
        connect(run, 'B', 'C');
        for (const command of ['x=1', 'x=2', 'x=3', 'x=4']) run.request('A', command);
      });
      lead(run, 'B', 'C');
      run.note('B commits z=1 and z=2 with C.');
      run.prologue(() => {
        for (const command of ['z=1', 'z=2']) replicate(run, 'B', command, 'C');
      });
      run.request('B', 'z=3');
      deliverNewest(run, 'AppendEntries', 'B', 'C');
      run.note(
        'B commits z=3 at index 8 in term 2, and takes a snapshot. But the snapshot says that its last entry is from term 1.',
      );
      deliverNewest(run, 'AppendEntriesReply', 'C', 'B');
      run.crash('B');
      run.note(
        "Now B's log seems to end at index 8 with term 1, just like A's. So B can vote for A.",
      );
      run.restart('B');
      run.timeout('B');
      connect(run, 'A', 'B');
      elect(run, 'A', 'B');
      exchangeNewest(run, 'AppendEntries', 'A', 'B');
    },
    repair: {
      does: 'Take lastIncludedTerm from the entry at lastIncludedIndex, before you discard it. It stands in for that entry in elections and in the consistency check.',
      here: "B's snapshot ends with term 2, so B would refuse to vote for A, whose log ends with term 1.",
      paper: 'Raft paper, §7 and Figure 12; dissertation, §5.1',
      rules: ['compact-log', 'install-snapshot'],
      alsoCheck:
        'that you also update any copy of that term when you install a snapshot or restart from one, and that a leader sends the term of the snapshot, not its current term',
    },
  },
  {
    property: snapshotMatchesAppliedState,
    ...fromZoo('snapshot-without-sessions'),
    nodes: three,
    script(run) {
      leadApart(run, 'A', 'B');
      run.note('Ann asks A to append “a” to x.');

      replicate(run, 'A', appendByAnn, 'B');
      run.note(
        "The snapshot has x and y, but not Ann's session, which records that her command was executed. A has that only in memory now.",
        { A: { commitIndex: 4 } },
      );
      compact(run, 'A', 'B');
      run.crash('A');
      run.note("A continues from its snapshot, so x is still “a”, but Ann's session is gone.");
      run.restart('A');
      lead(run, 'A', 'B');
      run.note('Ann sends the same command again, as a client does if an answer is lost.');
      replicate(run, 'A', appendByAnn, 'B');
      readX(run, 'A', 'B', 'Ann reads x and gets “aa”, although she meant to append one “a”.');
    },
    repair: {
      does: "Put everything in the snapshot that applying entries has built: the keys and values, and each client's session. Restore all of it after a restart, and when you install a snapshot.",
      here: "A still has Ann's session after its restart. It answers her retry with the saved result, and she reads “a”.",
      paper: 'Raft paper, §7 and §8; dissertation, §6.3',
      rules: ['compact-log', 'install-snapshot'],
      alsoCheck:
        'that the snapshot is a copy that later commands cannot change, and that its last index is that of the last entry applied',
    },
  },
  {
    property: snapshotKeepsLogSuffix,
    mistake: 'A node discards its whole log whenever it installs a snapshot.',
    ...leavingOut(chapter, {
      rule: 'discard-log',
      condition: 'the log does not have the last entry of the snapshot',
    }),
    nodes: three,
    script(run) {
      lead(run, 'A', 'B', 'C');
      run.note('A commits x=1 and appends two more entries. Only B gets those for now.');
      run.prologue(() => {
        replicate(run, 'A', 'x=1', 'B', 'C');
        run.request('A', 'x=2');
        run.request('A', 'x=3');
        deliverNewest(run, 'AppendEntries', 'A', 'B');
      });
      run.request('A', 'x=4');
      run.note('C stores everything up to x=4, but its acknowledgment is slow.');
      deliverNewest(run, 'AppendEntries', 'A', 'C');
      run.deliver('AppendEntriesReply', 'B', 'A');
      run.note(
        'A has taken a snapshot up to index 4, and sends it to C, which seems to be behind.',
      );
      run.timeout('A', 'heartbeat');
      run.note("C's acknowledgment arrives, so A commits x=4.");
      run.deliver('AppendEntriesReply', 'C', 'A');
      run.note(
        'The snapshot arrives. It ends at index 4, but C also discards x=4 at index 5. Now only A has that entry.',
      );
      run.deliver('InstallSnapshot', 'A', 'C');
      connect(run, 'B', 'C');
      elect(run, 'B', 'C');
    },
    repair: {
      does: "Look in your log for an entry with the snapshot's lastIncludedIndex and lastIncludedTerm. If it is there, keep the entries after it: you may have acknowledged them already.",
      here: 'C keeps x=4, so it would not vote for B, which lacks that entry.',
      paper: 'Raft paper, §7; Figure 13, step 6',
      rules: ['discard-log'],
      alsoCheck: 'that those entries also stay on disk, and keep their indexes',
    },
  },
  {
    property: snapshotsReplaceConflicts,
    mistake:
      'A node keeps the entries after a snapshot, even if its log conflicts with the snapshot.',
    ...leavingOut(chapter, { rule: 'discard-log' }),
    nodes: three,
    script(run) {
      lead(run, 'A', 'B', 'C');
      connect(run, 'B', 'C');
      run.note('A appends four commands that no other node gets.');
      run.prologue(() => {
        for (const command of ['x=1', 'x=2', 'x=3', 'x=4']) run.request('A', command);
      });
      lead(run, 'B', 'C');
      compact(run, 'B', 'C');
      run.heal();
      run.timeout('B', 'heartbeat');
      run.note(
        "B's snapshot conflicts with A's log at index 4. A should discard its whole log, but keeps the entry at index 5.",
      );
      run.deliver('InstallSnapshot', 'B', 'A');
    },
    repair: {
      does: 'When you install a snapshot, look in your log for an entry with its lastIncludedIndex and lastIncludedTerm. If there is none, discard the whole log, also the entries after that index.',
      here: "A sees that its entry 4 is from term 1 and the snapshot's is from term 2, so it discards x=4 with the rest.",
      paper: 'Raft paper, §7; Figure 13, steps 6 and 7',
      rules: ['discard-log'],
      alsoCheck:
        'that you compare the terms before you drop the entries up to that index, and that the log on disk is discarded, too',
    },
  },
  {
    property: oldSnapshotsChangeNothing,
    ...fromZoo('installed-again'),
    mistake:
      'If the same snapshot arrives again, a node resets its state machine to it, although it has applied more since.',
    nodes: three,
    script(run) {
      leadApart(run, 'A', 'B');
      compact(run, 'A', 'B');
      connect(run, 'A', 'C');
      run.timeout('A', 'heartbeat');
      run.note('A sends C the snapshot, and the network makes a copy of that message.');
      run.duplicate('InstallSnapshot', 'A', 'C');
      exchangeNewest(run, 'InstallSnapshot', 'A', 'C');
      replicate(run, 'A', setByAnn, 'C');
      beat(run, 'A', 'C');
      run.note(
        'The copy of the snapshot arrives, and C resets its state machine to it, so x has no value there. x=1 is still in the log, but C has applied it already, and will not apply it again.',
      );
      run.deliver('InstallSnapshot', 'A', 'C');
      leadApart(run, 'C', 'B');
      replicate(run, 'C', readByAnn, 'B');
    },
    repair: {
      does: "If a snapshot's lastIncludedIndex is not beyond your commitIndex, reply to it, but install nothing. You already have everything that it holds, and maybe more.",
      here: 'C keeps x=1 in its state machine, so Ann reads 1.',
      paper:
        'Raft paper, §7; Figure 13, step 6. The figure does not spell out a snapshot whose last entry you have already discarded',
      rules: ['skip-old-snapshot'],
      alsoCheck:
        'that you also skip a snapshot that is older than your own, not only one that is the same',
    },
  },
];

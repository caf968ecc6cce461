// The steps of chapter 10's exercise.

import type { Run } from '../../lib/cluster/run.ts';
import {
  electA,
  expectField,
  expectIndex,
  expectMessage,
  expectValue,
  timeOut,
} from './step-runs.ts';
import { logOf } from '../../lib/node/log.ts';
import type { ExerciseStep } from './step-runs.ts';

const nodes = ['A', 'B', 'C'];

/** With the no-op, these are four entries. Their snapshot needs two chunks. */
function writeThreeKeys(run: Run): void {
  for (const command of ['x=1', 'y=2', 'z=3']) {
    run.request('A', command);
    run.settle();
  }
}

/** C is back after A has compacted its log, and the first chunk is on its way. */
function leaveBehind(run: Run): void {
  electA(run);
  run.partition(['A', 'B'], ['C']);
  writeThreeKeys(run);
  run.heal();
  run.timeout('A', 'heartbeat');
  run.settle('A', 'B');
}

export const steps: readonly ExerciseStep[] = [
  {
    goal: 'A snapshot replaces the log',
    rules: ['compact-log'],
    about:
      'A compacts a log of four entries. After a crash, it has x, y, and z back from its snapshot.',
    nodes,
    play(run) {
      electA(run);
      writeThreeKeys(run);
      run.crash('A');
      run.restart('A');
      const a = run.stateOf('A');
      expectValue(
        "After the restart, the lastIncludedIndex of A's log",
        logOf(a).lastIncludedIndex,
        4,
      );
      expectValue("After the restart, z in A's snapshot", a.snapshot?.machine.z, '3');
    },
  },
  {
    goal: 'A follower catches up from a snapshot',
    rules: ['store-chunk', 'discard-log'],
    about:
      'C needs entries that A has discarded. It gets the snapshot in two chunks, and then the next entry.',
    nodes,
    play(run) {
      leaveBehind(run);
      expectMessage(run.roundTrip('InstallSnapshot', 'A', 'C'), 'InstallSnapshot', { offset: 2 });
      run.settle();
      expectIndex(run, 'A', 'matchIndex', 'C', 4);
      run.request('A', 'x=4');
      run.settle();
      timeOut(run, 'A', 'heartbeat');
      expectValue("z in C's snapshot", run.stateOf('C').snapshot?.machine.z, '3');
      expectField(run, 'C', 'lastApplied', 5);
    },
  },
  {
    goal: 'A late snapshot does no harm',
    rules: ['skip-old-snapshot'],
    about: 'A snapshot for C is held up. When it arrives, C has moved on, and stays where it is.',
    nodes,
    play(run) {
      const write = (...values: number[]) => values.map((value) => run.request('A', `x=${value}`));
      electA(run);
      write(2, 3);
      run.settle();
      // C learns of three commits at once, so it compacts at 6, and not again when A does, at 8.
      write(4, 5, 6);
      run.settle('A', 'B');
      run.settle();
      timeOut(run, 'A', 'heartbeat');
      write(7);
      run.settle();
      write(8);
      run.settle('A', 'B');
      run.timeout('A', 'heartbeat');
      run.roundTrip('AppendEntries', 'A', 'C');
      write(9);
      run.settle('A', 'B');
      run.timeout('A', 'heartbeat');
      run.deliver('AppendEntries', 'A', 'C', 2);
      const late = run.deliver('InstallSnapshot', 'A', 'C');
      expectMessage(late, 'InstallSnapshotReply', { installed: true });
      expectValue("After the snapshot up to 8, C's lastApplied", run.stateOf('C').lastApplied, 9);
    },
  },
];

// The attack on log compaction (§7): a snapshot must hold exactly what the discarded entries did,
// and be worth its cost. The reference rule takes one once it can discard `compactAfter` entries,
// unless a leader postpones that for a follower that is catching up. See lib/chapter/attack.ts for
// how to read an attack.

import {
  campaign,
  deliverNewest,
  reboot,
  three,
  timeOut,
} from '../../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../../lib/chapter/attack.ts';
import type { Hint } from '../../../../lib/chapter/task.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { valueAt } from '../../../09-clients/teaching/attacks/moves.ts';
import { compactAfter } from '../../state.ts';

/** Clients append these to x, one in each entry after the no-op. */
const letters = 'abcdefghijkl';

/** The value of x after the entry at this index. Index 1 is the no-op, so index 3 gives `ab`. */
function xAt(index: number): string {
  const appendedLetters = letters.slice(0, index - 1);
  return appendedLetters === '' ? 'nothing' : appendedLetters;
}

/** A rule may put off a snapshot until its log has this many applied entries. */
const maxAppliedEntries = letters.length;

const lastDiscardedIndex = (run: Run, id: NodeId) => logOf(run.stateOf(id)).lastIncludedIndex;

/** Ends the attack if A has discarded an entry that it has not applied. */
function expectUnappliedKept(run: Run): void {
  const { lastApplied = 0 } = run.stateOf('A');
  const end = lastDiscardedIndex(run, 'A');
  if (end > lastApplied) {
    beaten({
      network: "The network is slow, so A's newest entries are still waiting for a majority.",
      node: `Your A discards its log up to index ${end}, with a state machine that is at index ${lastApplied}.`,
      risk: 'The entries in between are in neither its log nor its snapshot.',
      harm() {
        reboot(run, 'A');
        const x = valueAt(run, 'A', 'x');
        const hasSkipped = run.stateOf('A').lastApplied === end && x !== xAt(end);
        return (
          hasSkipped &&
          `After a restart, A holds ${x} for x, but after those entries, x should be ${xAt(end)}.`
        );
      },
    });
  }
}

/** Describes what is wrong with A's snapshot, if anything, in words that follow "A has". */
function describeSnapshotFlaw(run: Run): string | undefined {
  const { snapshot } = run.stateOf('A');
  if (!snapshot) return 'no snapshot';

  const { lastIncludedIndex: end, lastIncludedTerm: term, machine, sessions } = snapshot;
  const x = machine.x ?? 'nothing';
  if (end < lastDiscardedIndex(run, 'A')) return `a snapshot that ends at index ${end}`;
  if (x !== xAt(end)) return `a snapshot for index ${end} in which x is ${x}, not ${xAt(end)}`;
  if (term !== 1) {
    return `a snapshot that ends in term ${term}, although all entries are from term 1`;
  }
  return sessions.Ann ? undefined : "a snapshot without Ann's session";
}

/**
 * Ends the attack unless a correct snapshot stands for A's discarded entries. `network` tells the
 * student what has happened so far, and `step` is the step to blame.
 */
function expectSnapshot(run: Run, network: string, step: number): void {
  const discarded = `Your A has discarded its log up to index ${lastDiscardedIndex(run, 'A')}`;
  const isOnlyOnDisk = !run.stateOf('A').snapshot && run.cluster.diskOf('A').synced.snapshot;
  if (isOnlyOnDisk) {
    failsJob({
      network,
      node: `${discarded}. It has written a snapshot to disk, but keeps none in memory.`,
      risk: 'So it has nothing to send to a follower that needs those entries.',
      step,
    });
  }

  const flaw = describeSnapshotFlaw(run);
  if (flaw) {
    failsJob({
      network,
      node: `${discarded}, and has ${flaw}.`,
      risk: 'Whoever starts from there gets the wrong state.',
      step,
    });
  }
}

const thresholdHints: Hint = [
  'What does your condition count? Does that number start over once the log is compacted?',
  'A node takes a snapshot whenever its log reaches a fixed size. Doing so too often wastes disk bandwidth, and too rarely fills the disk (§7). Our limit is compactAfter.',
  'The condition is `me.lastApplied - me.log.lastIncludedIndex >= compactAfter`.',
];

/**
 * From here on, ends the attack if A takes a needless snapshot. Unapplied entries count toward the
 * threshold, since §7 only speaks of the log's size.
 */
function watchForWaste(run: Run): void {
  let previousState = run.stateOf('A');
  run.listen(({ node, effects = [] }) => {
    if (node !== 'A') return;

    const state = run.stateOf('A');
    const previousSnapshotIndex = previousState.snapshot?.lastIncludedIndex;
    // This is the size that the log would have if this step had discarded nothing.
    const logSize = logOf(state).lastIndex - logOf(previousState).lastIncludedIndex;
    previousState = state;

    const writesSnapshot = effects.some(
      (effect) => effect.type === 'persist' && 'snapshot' in effect.fields,
    );
    if (!writesSnapshot) return;

    const isSameSnapshot = state.snapshot?.lastIncludedIndex === previousSnapshotIndex;
    if (isSameSnapshot || logSize < compactAfter) {
      failsJob({
        network: `A has a snapshot up to index ${previousSnapshotIndex}, and ${logSize} ${logSize === 1 ? 'entry' : 'entries'} in its log.`,
        node: isSameSnapshot
          ? 'Your A writes a snapshot for that index again.'
          : `Your A already writes the next snapshot, although compactAfter is ${compactAfter}.`,
        risk: 'Nothing is lost, but each snapshot writes the whole state machine to disk.',
        isOnlySlower: true,
        hints: thresholdHints,
      });
    }
  });
}

/**
 * A leads again, and must keep compacting, neither too often nor too rarely. Its second snapshot
 * shows whether the rule counts from the start of the log, or from index 0.
 */
function expectThreshold(run: Run): void {
  const startIndex = lastDiscardedIndex(run, 'A');
  watchForWaste(run);
  run.dropAll();
  for (const node of three) run.attempt({ type: 'timeout', node, timer: 'contact' });
  timeOut(run, 'A');

  expectCompactionOfSingleWrites(run, startIndex);
  expectCompactionOfBursts(run);
}

/** A applies one entry at a time, and must soon discard its log beyond `startIndex`. */
function expectCompactionOfSingleWrites(run: Run, startIndex: number): void {
  for (const letter of letters) {
    if (lastDiscardedIndex(run, 'A') > startIndex) return;
    run.request('A', `y=${letter}`);
    run.settle();
  }

  const applied = (run.stateOf('A').lastApplied ?? 0) - startIndex;
  if (lastDiscardedIndex(run, 'A') === startIndex && applied > maxAppliedEntries) {
    failsJob({
      network: `A has compacted its log once, and applies ${applied} more entries.`,
      node: 'Your A still has all of them in its log.',
      risk: 'Nothing is lost, but the log keeps growing.',
      isOnlySlower: true,
      hints: thresholdHints,
    });
  }
}

const writesPerBurst = compactAfter + 1;

/** Three bursts make 15 entries, which is more than `maxAppliedEntries`. */
const maxBursts = 3;

/**
 * A applies several entries in one step, so the number of applied entries in its log can jump over
 * the threshold. A rule that waits for exactly `compactAfter` of them then never fires again.
 */
function expectCompactionOfBursts(run: Run): void {
  const startIndex = lastDiscardedIndex(run, 'A');

  for (let burst = 0; burst < maxBursts; burst++) {
    for (let write = 1; write <= writesPerBurst; write++) run.request('A', `z=${write}`);
    // With the first messages lost, the heartbeat carries several entries, which commit together.
    run.dropAll();
    timeOut(run, 'A', 'heartbeat');
    if (lastDiscardedIndex(run, 'A') > startIndex) return;
  }

  const applied = (run.stateOf('A').lastApplied ?? 0) - startIndex;
  if (applied > maxAppliedEntries) {
    failsJob({
      network: `Clients write in bursts of ${writesPerBurst}, so A applies several entries in one step.`,
      node: `Your A has stopped compacting, and has ${applied} applied entries in its log.`,
      risk: 'Nothing is lost, but the log keeps growing.',
      isOnlySlower: true,
      hints: [
        'By how much can me.lastApplied grow in one step? Does your condition hold afterward?',
        'One reply can commit several entries, so the log can pass its limit without ever having exactly that size. A node takes a snapshot once its log has reached the limit (§7), or is beyond it.',
        'The condition is `me.lastApplied - me.log.lastIncludedIndex >= compactAfter`.',
      ],
    });
  }
}

const noOpIndex = 1;

/**
 * Clients append letters to x until A compacts its log. Each command arrives before B's reply to
 * the previous command, so the log always ends in an uncommitted entry, which A has to keep.
 */
function writeUntilCompacted(run: Run): void {
  expectUnappliedKept(run);
  for (const letter of letters) {
    deliverNewest(run, 'AppendEntries', 'A', 'B');
    // The first command gives Ann a session, which the snapshot has to include.
    const session = letter === 'a' ? { client: 'Ann', sequence: 1 } : {};
    run.request('A', { command: `x+=${letter}`, ...session });
    expectUnappliedKept(run);

    deliverNewest(run, 'AppendEntriesReply', 'B', 'A');
    expectUnappliedKept(run);
    if (lastDiscardedIndex(run, 'A') > noOpIndex) return;
  }
}

export const unappliedEntry: Attack = {
  name: 'an entry that is not applied yet',
  rule: 'compact-log',
  nodes: three,
  targets: ['A'],
  shows: { stores: true, disks: true },
  play(run) {
    run.prologue(() => campaign(run, 'A', 'B'));
    writeUntilCompacted(run);

    const step = run.steps;
    const network = `Clients keep writing, and A applies ${run.stateOf('A').lastApplied} entries.`;
    const keepsEveryWrite = lastDiscardedIndex(run, 'A') <= noOpIndex;
    if (keepsEveryWrite) {
      failsJob({
        network,
        node: 'Your A still has every write in its log.',
        risk: 'Nothing is lost, but the log keeps growing.',
        isOnlySlower: true,
        hints: [
          'Does your condition ever hold? If it does, what happens to me.log?',
          'A node takes a snapshot once its log reaches a fixed size, and then discards the entries that the snapshot covers (§7). Our limit is compactAfter.',
          'The condition is `me.lastApplied - me.log.lastIncludedIndex >= compactAfter`. In the action, set `me.log = me.log.compactedTo(lastIncludedIndex, lastIncludedTerm)`.',
        ],
      });
    }
    expectSnapshot(run, network, step);

    reboot(run, 'A');
    const afterCrash = 'A compacts its log, crashes, and restarts from its disk.';
    const hasWholeLogAgain = lastDiscardedIndex(run, 'A') === 0;
    if (hasWholeLogAgain) {
      failsJob({
        network: afterCrash,
        node: 'Your A has compacted it only in memory, so after the restart, it has its whole log again.',
        risk: 'Nothing is lost, but the disk keeps filling up.',
        isOnlySlower: true,
        step,
      });
    }
    expectSnapshot(run, afterCrash, step);

    // This comes last, so that a mistake that only wastes resources can't hide one that does harm.
    expectThreshold(run);
  },
  hints: [
    'Which entries have left their mark on me.machine? What becomes of the others, once the log has discarded them?',
    'A snapshot is the state after the last entry that the state machine has applied (§7). A later entry is not in that state, and may not even be committed, so it has to stay in the log.',
    'The condition is `me.lastApplied - me.log.lastIncludedIndex >= compactAfter`. In the action, lastIncludedIndex is `me.lastApplied`, and lastIncludedTerm is `me.log.termAt(me.lastApplied) ?? 0`.',
  ],
  jobHints: [
    'What has to take the place of the discarded entries, in memory and on disk?',
    'A snapshot has the state machine with its sessions, and the index and term of the last entry applied to it (§7, §8). It replaces those entries on disk, too.',
    'With `me.lastApplied` and its term: `me.snapshot = { lastIncludedIndex, lastIncludedTerm, machine: me.machine, sessions: me.sessions };` Shorten me.log, and call `act.persist({ snapshot: me.snapshot, log: { lastIncludedIndex, lastIncludedTerm } })`.',
  ],
};

// The attacks in which a snapshot meets a follower, C, that already has a long log (Fig. 13). See
// lib/chapter/attack.ts for how to read an attack.

import {
  campaign,
  countInFlight,
  deliverNewest,
  exchangeNewest,
  five,
  lastIndexOf,
  leads,
  formatLogCommands,
  three,
  timeOut,
} from '../../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../../lib/chapter/attack.ts';
import type { Hint } from '../../../../lib/chapter/task.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { takeOver, valueAt } from '../../../09-clients/teaching/attacks/moves.ts';

function writeX(run: Run, ...values: number[]): void {
  for (const value of values) run.request('A', `x=${value}`);
}

/** B elects a candidate, along with D if the cluster has five nodes. */
function elect(run: Run, candidate: NodeId): void {
  const voters = run.cluster.nodes.filter((id) => id === 'B' || id === 'D');
  for (const voter of voters) if (run.stateOf(voter).hearsLeader) run.timeout(voter, 'contact');
  campaign(run, candidate, ...voters);
}

const cutOff = (run: Run, id: NodeId) =>
  run.partition(
    run.cluster.nodes.filter((each) => each !== id),
    [id],
  );

/**
 * C is cut off as leader of term 1, and fills its log up to index 5 with writes that nobody else
 * has. A takes over in term 2, and its snapshot up to index 4 is then on its way to C.
 */
function strandC(run: Run): void {
  run.prologue(() => {
    timeOut(run, 'C');
    cutOff(run, 'C');
    for (const value of [1, 2, 3, 4]) run.request('C', `y=${value}`);
    elect(run, 'A');
    writeX(run, 3, 4);
    run.settle();
    run.heal();
  });
  run.timeout('A', 'heartbeat');
}

const conflictHints: Hint = [
  'The follower kept some entries. Do they continue the history that is in the snapshot?',
  'Only an entry with the same index and the same term shows that two logs agree up to there (§5.3). Without one, the whole log goes, however long it is (Fig. 13, step 7).',
  'The condition is `me.log.termAt(install.lastIncludedIndex) !== install.lastIncludedTerm`.',
];

/** Checks the ordinary job of discard-log: C's log conflicts with the snapshot, and has to go. */
function replaceConflictingLog(run: Run): void {
  strandC(run);
  run.deliver('InstallSnapshot', 'A', 'C');
  // The snapshot ends at index 4, so any later entry is left over from C's old log.
  if (logOf(run.stateOf('C')).lastIndex > 4) {
    beaten({
      network:
        "C is cut off as leader, and takes writes that are never committed. Then it gets A's snapshot, which ends in term 2.",
      node: `Your C keeps ${formatLogCommands(run, 'C')} from term 1 after it.`,
      risk: 'Its log now looks older than it is, so it could vote for a node that lacks committed writes.',
      hints: conflictHints,
    });
  }
  run.settle();
}

/**
 * Strands C with entries of term 3, and gives the leader a snapshot that ends in the earlier term
 * 2. As in Figure 8, A's entries of term 2 win over C's. A's own snapshot would end in the later
 * term that commits them. But E catches up in batches, so it compacts at index 10, before that term
 * begins. That is why E has to lead in the end.
 */
function strandCInLaterTerm(run: Run): void {
  cutOff(run, 'A');
  writeX(run, 5, 6, 7, 8, 9, 10);

  elect(run, 'C');
  run.dropAll();
  cutOff(run, 'C');
  for (const value of [6, 7, 8, 9, 10, 11]) run.request('C', `y=${value}`);

  timeOut(run, 'A', 'heartbeat');
  run.restart('E');
  elect(run, 'A');
  // A postpones its next snapshot while E is catching up.
  exchangeNewest(run, 'AppendEntries', 'A', 'E');
  exchangeNewest(run, 'InstallSnapshot', 'A', 'E');
  run.settle('A', 'B', 'D');
  run.settle();

  elect(run, 'E');
  run.settle();
  run.heal();
}

/** Checks that C also discards a conflicting log whose term is later than the snapshot's. */
function replaceLogOfLaterTerm(run: Run): void {
  run.prologue(() => strandCInLaterTerm(run));
  run.timeout('E', 'heartbeat');
  if (countInFlight(run, 'AppendEntries', 'E', 'C') > 0) {
    exchangeNewest(run, 'AppendEntries', 'E', 'C');
  }
  run.deliver('InstallSnapshot', 'E', 'C');

  const { lastIncludedIndex, lastIncludedTerm, lastIndex } = logOf(run.stateOf('C'));
  // C's previous snapshot, which it got from A, ends at index 4.
  const hasNewSnapshot = lastIncludedIndex > 4;
  if (hasNewSnapshot && lastIndex > lastIncludedIndex) {
    beaten({
      network: `C is cut off as leader of term 3, and takes writes that are never committed. Then it gets E's snapshot, which ends in term ${lastIncludedTerm}.`,
      node: `Your C keeps ${formatLogCommands(run, 'C')} from term 3 after it.`,
      risk: 'Its log now joins two histories, in a way that no leader ever had them.',
    });
  }
}

const keepingHints: Hint = [
  'Does the snapshot replace every entry that the follower threw away? Who may be counting on the others?',
  'If the log has the last entry of the snapshot, the entries after it are still valid, and must stay (§7; Fig. 13, step 6). The follower may have acknowledged them, and the leader may have committed them for that reason.',
  'The condition is `me.log.termAt(install.lastIncludedIndex) !== install.lastIncludedTerm`.',
];

/**
 * Continues `replaceLogOfLaterTerm`. Checks that C tells a conflict from a match, because a rule
 * that discards every log gets rid of the conflicting ones, too.
 */
function keepMatchingLog(run: Run): void {
  // E would postpone its next snapshot for C, to which it has just sent one. So A takes over.
  run.settle();
  elect(run, 'A');
  run.settle();
  writeX(run, 14);
  run.settle();

  // Each x=n lands at index n. The replies of B and E let A compact up to index 15, and A sends C
  // that snapshot before it learns that C has stored index 16.
  writeX(run, 15);
  for (const follower of ['B', 'E']) deliverNewest(run, 'AppendEntries', 'A', follower);
  writeX(run, 16);
  deliverNewest(run, 'AppendEntries', 'A', 'C');
  for (const follower of ['B', 'E']) run.deliver('AppendEntriesReply', follower, 'A');
  run.timeout('A', 'heartbeat');

  const acknowledged = lastIndexOf(run, 'C');
  run.deliver('InstallSnapshot', 'A', 'C');
  if (lastIndexOf(run, 'C') < acknowledged) {
    failsJob({
      network: `Later, C acknowledges the entry at index ${acknowledged}. Then it gets a snapshot that matches its log, and ends before that entry.`,
      node: 'Your C throws the entry away, although nothing conflicts with it.',
      risk: 'A will count C as storing it, and can commit a write that no majority has.',
    });
  }
}

export const conflictingLog: Attack = {
  name: 'a log that conflicts with the snapshot',
  rule: 'discard-log',
  nodes: five,
  targets: ['C'],
  play(run) {
    // E stays down at first, so that it has to catch up in `strandCInLaterTerm`.
    run.prologue(() => run.crash('E'));
    replaceConflictingLog(run);
    replaceLogOfLaterTerm(run);
    keepMatchingLog(run);
  },
  hints: conflictHints,
  jobHints: keepingHints,
};

export const longerLog: Attack = {
  name: 'a snapshot that ends before the log does',
  rule: 'discard-log',
  nodes: three,
  targets: ['C'],
  shows: { stores: true },
  play(run) {
    run.prologue(() => {
      replaceConflictingLog(run);
      writeX(run, 5, 6);
      run.settle();
    });

    // Each x=n lands at index n. B's reply lets A compact up to index 8, and A sends C that
    // snapshot before it learns that C has stored index 9.
    writeX(run, 7, 8);
    deliverNewest(run, 'AppendEntries', 'A', 'B');
    writeX(run, 9);
    deliverNewest(run, 'AppendEntries', 'A', 'C');
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.timeout('A', 'heartbeat');
    run.deliver('AppendEntriesReply', 'C', 'A');

    // This dry run asks what C would do if the same snapshot came from a leader of term 3. It can't
    // be played for real: if our leader's snapshot is from an earlier term, it sends entries to a
    // follower like C.
    const { message } = run.cluster.find({ type: 'InstallSnapshot', from: 'A', to: 'C' });
    const resent = { ...message, term: 3 };
    const dryRun = run.cluster.ask(run.stateOf('C'), resent);

    // This one asks the same, after that leader has given C an entry of its own term.
    const log = logOf(run.stateOf('C')).append([{ term: 3, command: 'x=10' }]);
    const laterDryRun = run.cluster.ask({ ...run.stateOf('C'), currentTerm: 3, log }, resent);

    run.deliver('InstallSnapshot', 'A', 'C');
    if (logOf(run.stateOf('C')).lastIndex < 9) {
      beaten({
        network:
          'While a snapshot up to index 8 is on its way to C, A commits x=9 at index 9, because C has stored it.',
        node: 'Your C throws that entry away when the snapshot arrives.',
        risk: 'Now only A has a committed write.',
        harm() {
          run.crash('A');
          run.dropAll();
          takeOver(run, 'B', 'C');
          run.settle();
          return (
            leads(run, 'B') &&
            valueAt(run, 'B', 'x') === '8' &&
            'Then A crashes, C elects B, and the write is lost.'
          );
        },
      });
    }

    if (dryRun && logOf(dryRun.state).lastIndex < 9) {
      beaten({
        network: 'C gets a snapshot up to index 8, which ends in term 2.',
        node: 'Your C keeps x=9 at index 9, but would drop it if a leader of term 3 sent the same snapshot.',
        risk: 'That is safe only because our leader would send C entries instead. Figure 13 does not rely on that.',
        isOnlySlower: true,
        hints: [
          'Which terms does your condition compare? Does a snapshot always end in the term in which it is sent?',
          "A follower keeps the rest of its log if it has an entry with the index and the term of the snapshot's last one (Fig. 13, step 6). The current term may be a later one.",
          // The last hint is the solution's code, which is the same for both mistakes.
          conflictHints[2],
        ],
      });
    }

    if (laterDryRun && logOf(laterDryRun.state).lastIndex < 10) {
      beaten({
        network: 'C gets a snapshot up to index 8, which ends in term 2.',
        node: 'Your C keeps x=9 at index 9, but would drop it if an entry of term 3 followed it.',
        risk: 'Figure 13 keeps both, because C may have acknowledged them, and a leader may count on that.',
        isOnlySlower: true,
        hints: [
          "Which entry of the log does your condition look at? Where does the snapshot's last entry stand?",
          "A follower keeps the rest of its log if it has an entry with the index and the term of the snapshot's last one (Fig. 13, step 6). The entries after it may have later terms.",
          conflictHints[2],
        ],
      });
    }
  },
  hints: keepingHints,
};

const neededHints: Hint = [
  'The follower tells the leader that it has everything in the snapshot. Does it? Which of its entries can it be sure of?',
  'A log may end in uncommitted entries that conflict with the snapshot (§7), so its length proves nothing. Committed entries are the same on every node.',
  'The condition is `install.lastIncludedIndex <= me.commitIndex`.',
];

const lateHints: Hint = [
  'How far had the follower come before this snapshot arrived, and where is it now?',
  'A snapshot may be retransmitted or delayed, and cover only a prefix of what the follower has (§7). Installing it would take the state machine back, and commitIndex and lastApplied only ever increase (Fig. 2).',
  'The condition is `install.lastIncludedIndex <= me.commitIndex`.',
];

/** Continues `strandC`. C's log is longer than the snapshot, but C still has to install it. */
function deliverNeededSnapshot(run: Run): void {
  run.deliver('InstallSnapshot', 'A', 'C');
  if (valueAt(run, 'C', 'x') !== '4') {
    beaten({
      network:
        'C comes back from a partition with five entries, four of which nobody else has. A sends it a snapshot up to index 4.',
      node: 'Your C skips it.',
      risk: 'So it still lacks x=4, a committed write that A can send in no other way.',
      hints: neededHints,
    });
  }
}

/**
 * Checks the ordinary job of skip-old-snapshot: C is already beyond the snapshot in flight.
 * `network` tells the student how that came about.
 */
function deliverOldSnapshot(run: Run, network: string): void {
  const before = valueAt(run, 'C', 'x');
  run.deliver('InstallSnapshot', 'A', 'C');
  const after = valueAt(run, 'C', 'x');
  if (after !== before) {
    beaten({
      network,
      node: `Your C installs it, and x goes from ${before} back to ${after}.`,
      risk: 'Its state machine lacks a committed write until it applies that entry again.',
      hints: lateHints,
    });
  }
}

export const wrongEntries: Attack = {
  name: 'a long log of the wrong entries',
  rule: 'skip-old-snapshot',
  nodes: three,
  targets: ['C'],
  shows: { stores: true },
  play(run) {
    strandC(run);
    run.duplicate('InstallSnapshot', 'A', 'C');
    deliverNeededSnapshot(run);

    run.deliver('InstallSnapshotReply', 'C', 'A');
    writeX(run, 5);
    exchangeNewest(run, 'AppendEntries', 'A', 'C');
    run.timeout('A', 'heartbeat');
    exchangeNewest(run, 'AppendEntries', 'A', 'C');
    deliverOldSnapshot(
      run,
      "C replaces its log with A's snapshot, and applies one more write. Then the network delivers that snapshot again.",
    );
  },
  hints: neededHints,
};

export const lateSnapshot: Attack = {
  name: 'a snapshot that arrives late',
  rule: 'skip-old-snapshot',
  nodes: three,
  targets: ['C'],
  shows: { stores: true },
  play(run) {
    run.prologue(() => {
      strandC(run);
      deliverNeededSnapshot(run);
      run.settle();
      writeX(run, 5, 6, 7);
      run.settle();

      // Each x=n lands at index n. C learns of three commits at once, so it compacts at index 10,
      // and not again when A does, at index 12.
      writeX(run, 8, 9, 10);
      run.settle('A', 'B');
      exchangeNewest(run, 'AppendEntries', 'A', 'C');
      run.dropAll();
      writeX(run, 11);
      run.settle();
    });

    // A sends C its snapshot up to index 12, but the entries reach C first.
    writeX(run, 12);
    run.settle('A', 'B');
    run.timeout('A', 'heartbeat');
    run.roundTrip('AppendEntries', 'A', 'C');
    writeX(run, 13);
    run.settle('A', 'B');
    run.timeout('A', 'heartbeat');
    deliverNewest(run, 'AppendEntries', 'A', 'C');
    deliverOldSnapshot(
      run,
      "The network holds A's snapshot up to index 12 until C has applied index 13. C's own snapshot ends at 10.",
    );
  },
  hints: lateHints,
};

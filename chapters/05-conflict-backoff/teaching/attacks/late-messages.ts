// The attacks in which a message from before the repair of a follower's log arrives after the
// repair. See lib/chapter/attack.ts for how to read an attack.

import {
  campaign,
  commitIndexOf,
  deliverNewest,
  exchangeNewest,
  formatLogCommands,
} from '../../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../../lib/chapter/attack.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import {
  loseUnstoredWrite,
  loseWrite,
} from '../../../04-replication/teaching/attacks/lost-write.ts';
import { goingBackHints } from './long-logs.ts';
import { nextIndexOf, repair, withLogs } from './repair.ts';

export const lateEntries: Attack = {
  name: 'an AppendEntries that arrives late',
  rule: 'truncate-conflict',
  // Each digit is the term of one entry in that node's log.
  ...withLogs({ A: '11', B: '122', C: '1' }),
  targets: ['B'],
  play(run) {
    run.prologue(() => campaign(run, 'A', 'C'));
    // B rejects the heartbeat, and then gets x=2. A copy of each message stays in flight.
    run.duplicate('AppendEntries', 'A', 'B');
    exchangeNewest(run, 'AppendEntries', 'A', 'B');
    // The oldest message in flight is the copied heartbeat, so the second is the one with x=2.
    run.duplicate('AppendEntries', 'A', 'B', 2);
    expectSameLog(
      run,
      'B has [x=1, y=2, y=3] from when it led. The logs first differ at index 2, for which the new leader, A, sends x=2.',
    );
    run.request('A', 'z=3');
    expectSameLog(run, 'B has the same log as A, which sends it one more entry.');
    for (const lateMessage of ['the message with x=2', "A's first heartbeat"]) {
      deliverNewest(run, 'AppendEntries', 'A', 'B');
      if (formatLogCommands(run, 'B') !== formatLogCommands(run, 'A')) {
        beaten({
          network: `B has acknowledged [x=1, x=2, z=3] when a late copy of ${lateMessage} arrives.`,
          node: `Your B ends up with ${formatLogCommands(run, 'B')}.`,
          risk: 'A still counts on all three entries.',
          harm: () => loseWrite(run, 'A', 'B', 'C'),
        });
      }
    }
  },
  hints: [
    'Where did the deleted entries come from? Does anything in this message contradict them?',
    'A follower deletes entries only if there is a conflict, meaning the same index but different terms, and only from that index on (Fig. 2 AppendEntries 3). A late message may end before entries that the follower has acknowledged since, and the leader counts on those.',
    'The condition is `me.log.firstConflict(append.prevLogIndex + 1, append.entries) !== undefined`. In `then`: `const conflict = me.log.firstConflict(append.prevLogIndex + 1, append.entries); if (conflict !== undefined) me.log = me.log.upTo(conflict - 1)`.',
  ],
  jobHints: [
    "At which index does the message's first entry belong? Which index does your condition look at, and which is the last that `then` keeps?",
    'The entries of a message begin one after prevLogIndex. A follower deletes the first entry that conflicts with them, and all that follow it (Fig. 2 AppendEntries 3). `upTo` keeps the index that it is given.',
    'The conflict is at `me.log.firstConflict(append.prevLogIndex + 1, append.entries)`. Unless that is undefined, set `me.log = me.log.upTo(conflict - 1)`.',
  ],
};

/**
 * Checks the ordinary job of truncate-conflict: after A's newest message, B has A's log, and has
 * committed no more than A. Then delivers the oldest of B's replies.
 */
function expectSameLog(run: Run, network: string): void {
  deliverNewest(run, 'AppendEntries', 'A', 'B');
  if (formatLogCommands(run, 'B') !== formatLogCommands(run, 'A')) {
    failsJob({
      network,
      node: `Your B ends up with ${formatLogCommands(run, 'B')}, but A has ${formatLogCommands(run, 'A')}.`,
      risk: "B acknowledges the message, so A will believe that B's log is repaired.",
      harm: () => loseUnstoredWrite(run),
    });
  }
  if (commitIndexOf(run, 'B') > commitIndexOf(run, 'A')) {
    beaten({
      network,
      node: `Your B raises its commitIndex to ${commitIndexOf(run, 'B')}, but A's is ${commitIndexOf(run, 'A')}.`,
      risk: 'A follower that gets ahead of its leader can apply a write that is never committed.',
      hints: [
        "The entries that B keeps match A's. Does that tell B that they are committed?",
        "A later leader may still replace an entry that matches this leader's log. A follower learns what is committed from leaderCommit (Fig. 2 AppendEntries 5), and learn-commit-index does that already.",
        'In `then`, change only `me.log`, and leave `me.commitIndex` alone.',
      ],
    });
  }
  run.deliver('AppendEntriesReply', 'B', 'A');
}

export const lateRejection: Attack = {
  name: 'a rejection that arrives after the repair',
  rule: 'jump-back',
  ...withLogs({ A: '1111', B: '', C: '1111' }),
  targets: ['A'],
  shows: { nextIndex: true },
  play(run) {
    run.prologue(() => campaign(run, 'A', 'C'));

    // One late copy would hardly hurt a leader that goes back by one index, so every rejection
    // arrives again.
    const rejections = repair(run, 'B', { keepsCopies: true });
    const copies = rejections.length;
    for (let copy = 0; copy < copies; copy++) run.deliver('AppendEntriesReply', 'B', 'A');

    // B has acknowledged all 4 entries, so a leader that ignores the copies stays at index 5.
    if (nextIndexOf(run, 'B') > 4) return;

    const story = {
      network: `A repairs B's log, and B acknowledges all 4 entries. Then the network delivers B's ${copies === 1 ? 'rejection' : 'rejections'} again.`,
      node: `Your A goes back to index ${nextIndexOf(run, 'B')}.`,
      step: run.steps,
    };

    // A has gone back. That is merely wasteful if the next write still reaches B.
    run.request('A', 'y=5');
    for (let beats = 0; beats < 2; beats++) {
      run.timeout('A', 'heartbeat');
      run.settle('A', 'B');
    }
    if (formatLogCommands(run, 'B') === formatLogCommands(run, 'A')) {
      beaten({ ...story, risk: 'So it sends B what B already has.', isOnlySlower: true });
    }
    beaten({
      ...story,
      risk: 'It keeps sending entries that B has, and the next write, y=5, does not reach B.',
    });
  },
  hints: [
    'What has this follower acknowledged since it sent the rejection? Where does the leader keep that?',
    'matchIndex is the highest entry that the follower is known to store (Fig. 2, State on leaders). So a rejection at or before it is out of date. If the leader goes back anyway, it can get stuck: it sends entries that are already acknowledged, and the replies tell it nothing new.',
    'The condition is `reply.prevLogIndex > (me.matchIndex[reply.from] ?? 0)`.',
  ],
  jobHints: goingBackHints,
};

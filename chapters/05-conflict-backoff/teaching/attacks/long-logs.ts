// The attacks in which a long log takes too many round trips to repair. A follower's rejection
// carries a conflict hint (conflictTerm and conflictIndex), by which the leader jumps back. A poor
// hint or a poor jump only makes the repair slower. See lib/chapter/attack.ts for how to read an
// attack.

import { campaign } from '../../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../../lib/chapter/attack.ts';
import { beaten } from '../../../../lib/chapter/attack.ts';
import type { Hint } from '../../../../lib/chapter/task.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';
import { repair, withLogs } from './repair.ts';

// In these logs, each digit is the term of one entry. The first log is that of the leader, A.
const leaderLog = '111133333';
const short = '1111';
const endsMidTerm = '11';
const otherTerm = '111122222';
const sameTerm = '111111111';

/** Each follower that needs a repair shares this many entries with A, unless its log is shorter. */
const maxMatching = 4;

/** How to describe each log to the student, after the follower's name. */
const situations = {
  [short]: "has only the first 4 of A's 9 entries",
  [endsMidTerm]: "has only the first 2 of A's 4 entries from term 1",
  [otherTerm]: 'shares 4 entries with A, and has 5 more from term 2, of which A has none',
  [sameTerm]: 'has 9 entries from term 1. A has entries of that term, too, but only 4',
};

/**
 * Lets A repair a follower that starts with `log`. One rejection must be enough, and A must not go
 * back to entries that the follower has. `target` is the node that runs the student's rule.
 */
function expectQuickRepair(
  run: Run,
  follower: NodeId,
  log: keyof typeof situations,
  target: NodeId,
): void {
  const matching = Math.min(maxMatching, log.length);
  const rejections = repair(run, follower);
  const [firstRejection] = rejections;
  // The follower accepted the first message, so there is no jump to judge.
  if (!firstRejection) return;

  // The best jump goes straight to the first entry that the follower needs.
  const { step, hint, nextIndex } = firstRejection;
  if (nextIndex === matching + 1) return;

  const isJumpTooShort = nextIndex > matching;
  const resent =
    nextIndex === matching ? `entry ${matching}` : `entries ${nextIndex} to ${matching}`;
  beaten({
    network: `${follower} ${situations[log]}.`,
    node:
      target === follower
        ? `Your ${follower} rejects a heartbeat with ${hint}, so A tries index ${nextIndex} next.`
        : `${follower} rejects a heartbeat with ${hint}, and your A tries index ${nextIndex} next.`,
    risk: isJumpTooShort
      ? `It takes ${rejections.length} round trips to find where the logs match, and one would do.`
      : `That is too far back: A sends ${resent}, which ${follower} already has.`,
    isOnlySlower: true,
    step,
  });
}

export const hintOfShortLog: Attack = {
  name: 'a follower that has missed many writes',
  rule: 'check-consistency',
  ...withLogs({ A: leaderLog, B: short, C: endsMidTerm }),
  targets: ['B', 'C'],
  shows: { nextIndex: true },
  play(run) {
    run.prologue(() => campaign(run, 'A', 'C'));
    expectQuickRepair(run, 'B', short, 'B');
    expectQuickRepair(run, 'C', endsMidTerm, 'C');
  },
  hints: [
    'The follower has nothing at prevLogIndex. Which entry is the first that it needs, and how can it tell A?',
    'If a log is too short, there is no conflicting term, so conflictTerm is 0. The leader sends the entries from conflictIndex on, so that should be the first index at which the follower has none.',
    'If `me.log.termAt(append.prevLogIndex)` is undefined, `hintFor` returns `{ conflictTerm: 0, conflictIndex: me.log.lastIndex + 1 }`.',
  ],
};

export const hintOfConflict: Attack = {
  name: 'an old leader with many uncommitted entries',
  rule: 'check-consistency',
  ...withLogs({ A: leaderLog, B: otherTerm, C: sameTerm, D: short, E: short }),
  targets: ['B', 'C'],
  shows: { nextIndex: true },
  play(run) {
    run.prologue(() => campaign(run, 'A', 'D', 'E'));
    expectQuickRepair(run, 'B', otherTerm, 'B');
    expectQuickRepair(run, 'C', sameTerm, 'C');
  },
  hints: [
    "The follower's entry at prevLogIndex is from the wrong term. Which of its other entries does that put in doubt, and what does A need to know about them?",
    'A follower reports the term of the conflicting entry, and the first index that it stores for that term (end of §5.3). With those two, the leader can skip all conflicting entries of that term at once.',
    'If `me.log.termAt(append.prevLogIndex)` is a term, `hintFor` returns it as conflictTerm, and `me.log.firstIndexOf(conflictTerm)` as conflictIndex.',
  ],
};

export const goingBackHints: Hint = [
  'This rejection is news to A. Does your condition hold for it, and which index does `then` store in `me.nextIndex`?',
  'After a rejection, the leader lowers nextIndex and tries again (Fig. 2 Leaders 3). It has to go back by at least one, but not below index 1. `me.log.lastIndexOf` returns 0 for a term that the log lacks.',
  'The condition must hold if `reply.prevLogIndex > (me.matchIndex[reply.from] ?? 0)`. In `then`, start with `me.nextIndex[reply.from] = reply.conflictIndex`.',
];

export const longWayBack: Attack = {
  name: 'a long log that takes many round trips',
  rule: 'jump-back',
  ...withLogs({ A: leaderLog, B: short, C: otherTerm }),
  targets: ['A'],
  shows: { nextIndex: true },
  play(run) {
    run.prologue(() => campaign(run, 'A', 'B'));
    expectQuickRepair(run, 'B', short, 'A');
    expectQuickRepair(run, 'C', otherTerm, 'A');
  },
  hints: [
    'Which entry is the first that this follower needs? What does its rejection say about that?',
    "nextIndex is the first entry to send. In one round trip, the follower's hint lets the leader skip all that the follower lacks (thesis §4.2.1), or a whole term that the leader lacks (end of §5.3).",
    'If the leader has no entry of `reply.conflictTerm`, set `me.nextIndex[reply.from] = reply.conflictIndex`.',
  ],
  jobHints: goingBackHints,
};

export const sharedTerm: Attack = {
  name: 'logs that part in the middle of a term',
  rule: 'jump-back',
  ...withLogs({ A: leaderLog, B: sameTerm, C: leaderLog }),
  targets: ['A'],
  shows: { nextIndex: true },
  play(run) {
    run.prologue(() => campaign(run, 'A', 'C'));
    expectQuickRepair(run, 'B', sameTerm, 'A');
  },
  hints: [
    'A has entries of conflictTerm, too. Which of them must B have, and which entry is the first that B needs?',
    'All entries of a term come from one leader. So if both logs have entries of conflictTerm, they match up to the last one that the leader has (Log Matching, §5.3). nextIndex is the index after that.',
    'In `then`: `const last = me.log.lastIndexOf(reply.conflictTerm); me.nextIndex[reply.from] = last > 0 ? last + 1 : reply.conflictIndex;`.',
  ],
  jobHints: goingBackHints,
};

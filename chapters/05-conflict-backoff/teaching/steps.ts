// The steps of chapter 5's exercise. A poor hint or a needless message only makes a repair slower, so it costs no points, and only
// these runs show it.

import { messagesIn } from '../../../lib/checks/effects.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import {
  expectEntry,
  expectIndex,
  expectMessage,
  timeOut,
} from '../../../lib/exercise/step-runs.ts';
import type { NodeId } from '../../../lib/node/contract.ts';
import type { ExerciseStep } from '../../../lib/chapter/scenario.ts';
import { miss } from '../../../lib/trials/trial.ts';
import { elect } from '../../04-replication/scenarios/elect.ts';

/** A cluster whose logs have entries of these terms. */
function withLogs(terms: Readonly<Record<NodeId, readonly number[]>>) {
  const currentTerm = Math.max(...Object.values(terms).flat());
  const start = Object.entries(terms).map(([id, those]) => {
    const log = those.map((term, place) => ({ term, command: `${'xyz'[term - 1]}=${place + 1}` }));
    return [id, { currentTerm, log }] as const;
  });
  return { nodes: Object.keys(terms), start: Object.fromEntries(start) };
}

const leader = [1, 1, 1, 3, 3];
const tooShort = [1];
const otherTerm = [1, 1, 2, 2, 2];

/** B rejects A's first heartbeat. A gets the rejection, and a copy of it stays in flight. */
function rejectAndCopy(run: Run): void {
  run.deliver('AppendEntries', 'A', 'B');
  run.duplicate('AppendEntriesReply', 'B', 'A');
  run.deliver('AppendEntriesReply', 'B', 'A');
}

/** B gets all that A sends, and its replies overtake the copy. */
function overtakeCopy(run: Run): void {
  const isSent = () =>
    run.cluster.inFlight.some(
      ({ message }) => message.type === 'AppendEntries' && message.to === 'B',
    );
  while (isSent()) {
    run.deliver('AppendEntries', 'A', 'B');
    run.deliver('AppendEntriesReply', 'B', 'A', 2);
  }
}

const isRepaired = (run: Run) => run.stateOf('A').matchIndex?.B === leader.length;

export const steps: readonly ExerciseStep[] = [
  {
    goal: 'A follower replaces an entry that conflicts',
    rules: ['truncate-conflict'],
    about:
      'B has x=2 at index 2, where the new leader, A, puts y=2. B keeps x=1, and replaces x=2 with y=2.',
    ...withLogs({ A: [1], B: [1, 1], C: [1] }),
    play(run) {
      timeOut(run, 'A');
      run.request('A', 'y=2');
      run.settle();
      expectEntry(run, 'B', 1, 'x=1');
      expectEntry(run, 'B', 2, 'y=2');
    },
  },
  {
    goal: 'A rejection says what the follower has',
    rules: ['check-consistency'],
    about:
      "B and C reject a heartbeat with prevLogIndex 5. B's log ends at index 1, so it replies with conflictTerm 0 and conflictIndex 2. C has term 2 from index 3 on, so it replies with conflictTerm 2 and conflictIndex 3.",
    ...withLogs({ A: leader, B: tooShort, C: otherTerm }),
    play(run) {
      elect(run, 'A', 'B');
      const hints = {
        B: { conflictTerm: 0, conflictIndex: 2 },
        C: { conflictTerm: 2, conflictIndex: 3 },
      };
      for (const [id, hint] of Object.entries(hints))
        expectMessage(run.deliver('AppendEntries', 'A', id), 'AppendEntriesReply', {
          success: false,
          ...hint,
        });
    },
  },
  {
    goal: 'The leader goes back as far as the hint says',
    rules: ['jump-back'],
    about:
      "After one rejection each, nextIndex is 2 for B, whose log is too short, 3 for C, whose term 2 A lacks, and 4 for D, whose term 1 A has up to index 3. Once B is repaired, a late copy of its rejection doesn't move nextIndex.",
    ...withLogs({ A: leader, B: tooShort, C: otherTerm, D: [1, 1, 1, 1, 1] }),
    shows: { nextIndex: true },
    play(run) {
      elect(run, 'A', 'B', 'D');
      rejectAndCopy(run);
      for (const id of ['C', 'D']) run.roundTrip('AppendEntries', 'A', id);
      for (const [id, index] of Object.entries({ B: 2, C: 3, D: 4 }))
        expectIndex(run, 'A', 'nextIndex', id, index);
      // Until catch-up is written, only heartbeats bring entries.
      overtakeCopy(run);
      for (let beats = 0; beats < 2 * leader.length && !isRepaired(run); beats++) {
        run.timeout('A', 'heartbeat');
        overtakeCopy(run);
      }
      expectIndex(run, 'A', 'matchIndex', 'B', leader.length);
      run.deliver('AppendEntriesReply', 'B', 'A');
      expectIndex(run, 'A', 'nextIndex', 'B', leader.length + 1);
    },
  },
  {
    goal: 'A follower catches up without waiting for heartbeats',
    rules: ['catch-up'],
    about:
      "B rejects one heartbeat, and gets its four missing entries before the next. Then A sends it a new entry, and a late copy of the rejection arrives. A doesn't send that entry again, because it would be the very attempt that the copy rejects.",
    ...withLogs({ A: leader, B: tooShort, C: leader }),
    shows: { nextIndex: true },
    play(run) {
      elect(run, 'A', 'C');
      rejectAndCopy(run);
      overtakeCopy(run);
      const next = run.stateOf('A').nextIndex?.B ?? Infinity;
      if (!isRepaired(run) && next <= leader.length)
        miss(
          `A's nextIndex for B stays at ${next}, and its log ends at index ${leader.length}, but it sends B nothing more`,
        );
      expectIndex(run, 'A', 'matchIndex', 'B', leader.length);
      run.request('A', 'z=6');
      const { effects } = run.deliver('AppendEntriesReply', 'B', 'A');
      if (messagesIn(effects).some(({ type }) => type === 'AppendEntries'))
        miss(
          `A sends AppendEntries when the copy arrives, although the copy rejects prevLogIndex ${leader.length}, and A's nextIndex for B is ${run.stateOf('A').nextIndex?.B}`,
        );
    },
  },
];

// The steps of chapter 5's exercise. A poor hint or a needless jump only makes a repair slower, so it costs no points, and only
// these runs show it.

import type { Run } from '../../lib/cluster/run.ts';
import { expectEntry, expectIndex, expectMessage, timeOut } from './step-runs.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import { logOf } from '../../lib/node/log.ts';
import { formatValue } from '../../lib/trace/format-values.ts';
import type { ExerciseStep } from './step-runs.ts';
import { missGoal } from '../../lib/trials/trial.ts';
import { elect } from '../../chapters/04-replication/scenarios/elect.ts';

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

/** A follower rejects A's first heartbeat, and a copy of B's rejection stays in flight. Returns words for the rejection. */
function reject(run: Run, id: NodeId): string {
  run.deliver('AppendEntries', 'A', id);
  if (id === 'B') run.duplicate('AppendEntriesReply', id, 'A');
  const { event = {} } = run.deliver('AppendEntriesReply', id, 'A');
  const hint = ['conflictTerm', 'conflictIndex'].map(
    (name) => `${name} ${formatValue(Reflect.get(event, name))}`,
  );
  return `${id}'s rejection (${hint.join(', ')})`;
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

/** Ends the run unless A goes on right after the `matching` entries that a follower shares with it. */
function expectNext(run: Run, id: NodeId, matching: number, after: string): void {
  const next = run.stateOf('A').nextIndex?.[id];
  const logAt = (node: NodeId) => formatValue(logOf(run.stateOf(node)), true);
  if (next !== matching + 1)
    missGoal(
      `After ${after}, A's nextIndex for ${id} is ${next}, but their logs match exactly up to index ${matching}. A has ${logAt('A')}, and ${id} has ${logAt(id)}`,
    );
}

export const steps: readonly ExerciseStep[] = [
  {
    goal: 'A follower is repaired',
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
      "A's entries have the terms 1 1 1 3 3, B's only 1, and C's 1 1 2 2 2. B and C each reject A's heartbeat with a hint, so that A skips a whole term for C, and sends B only what B lacks.",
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
    goal: 'The leader finds where the logs match',
    rules: ['jump-back'],
    about:
      'B, C, and D each reject one heartbeat. From then on, A sends them only entries that they lack.',
    ...withLogs({ A: leader, B: tooShort, C: otherTerm, D: [1, 1, 1, 1, 1] }),
    shows: { nextIndex: true },
    play(run) {
      elect(run, 'A', 'B', 'D');
      for (const [id, matching] of Object.entries({ B: 1, C: 2, D: 3 }))
        expectNext(run, id, matching, reject(run, id));
      // In an exercise from an earlier release, catch-up may leave the entries to heartbeats.
      overtakeCopy(run);
      for (let beats = 0; beats < 2 * leader.length && !isRepaired(run); beats++) {
        run.timeout('A', 'heartbeat');
        overtakeCopy(run);
      }
      expectIndex(run, 'A', 'matchIndex', 'B', leader.length);
      run.deliver('AppendEntriesReply', 'B', 'A');
      expectNext(run, 'B', leader.length, "a late copy of B's rejection");
    },
  },
];

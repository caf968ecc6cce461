// Decides what a run is about, so that its pictures draw that, and leave out the rest.

import { isNo } from '../../meaning/messages.ts';
import { fieldOf, listFieldEntries } from '../moment/step-summary.ts';
import type { Moment } from '../moment/moment.ts';
import { findMajorityOverlap } from '../moment/overlap.ts';
import { countsVotes } from '../moment/reach.ts';
import { isMessage } from '../../node/contract.ts';
import { isRead, keyOf, noOp } from '../../node/key-value.ts';
import { logOf } from '../../node/log.ts';
import type { Shows } from '../../trace/trace.ts';
import { endsInCrash } from '../../trace/trace.ts';

export type RunFeatures = Shows & {
  /** The highest index in any log, so that the logs keep their width throughout a run. */
  readonly lastIndex?: number;
  /** True if an entry is replaced or contradicted, for which the logs need more room. */
  readonly conflicts?: boolean;
  /** The client that repeats a command, if the nodes have sessions to recognize it by. */
  readonly retrier?: string | undefined;
  /** True if a read waits for a round. */
  readonly rounds?: boolean;
  /** True if a change is committed while a node still uses the configuration before it. */
  readonly overlap?: boolean;
};

/** The last client that has repeated a write. */
export const findRetryingClient = ({ exchanges }: Moment): string | undefined =>
  exchanges.findLast(({ isRetry, command }) => isRetry && !isRead(command))?.client;

/** What a moment is about. `hasDisks` is true if the nodes write to theirs. */
export function detectMomentFeatures(moment: Moment, hasDisks: boolean): RunFeatures {
  const { world, before, lastStep: happened, exchanges, contradiction, diskFaults } = moment;
  const states = Object.values(world.states);
  const { act, event, node = '', effects = [] } = happened ?? {};
  const was = before.states[node];
  const logs = states.map(logOf);
  const hasCommand = logs.some(
    (log) =>
      log.lastIncludedIndex > 0 || log.entriesFrom(1, 4).some(({ command }) => command !== noOp),
  );
  const isSame = (one: unknown, other: unknown) => JSON.stringify(one) === JSON.stringify(other);
  const refuses = effects.some((each) => each.type === 'send' && isNo(each.message));
  const isRestart = act?.type === 'restart';
  const asksForVotes =
    event !== undefined && isMessage(event) && /^(PreVote|RequestVote)$/.test(event.type);
  const stalls = Object.values(diskFaults).some(({ type }) => type === 'stalls');
  const leases = act?.type === 'request' && act.read === 'lease';
  return {
    // A node of Paxos answers nobody.
    clients:
      exchanges.length > 0 && states.every((state) => fieldOf(state, 'chosen') === undefined),
    majorities: countsVotes(world) || states.some((state) => fieldOf(state, 'promises')),
    logs: hasCommand,
    // A state machine outside of the node can't be seen, and would be drawn as empty.
    stores:
      states.some((state) => fieldOf(state, 'machine') !== undefined) &&
      (exchanges.some(
        ({ command }) => keyOf(command) !== undefined && /\?$|\+=| if /.test(command),
      ) ||
        contradiction?.marks.every(({ entry }) => entry && keyOf(entry.command)) === true),
    disks:
      Object.keys(diskFaults).length > 0 ||
      (hasDisks &&
        happened !== undefined &&
        (isRestart || (endsInCrash(happened) && act?.type !== 'crash'))),
    timers: stalls || states.every(({ log }) => log === undefined),
    contact:
      leases ||
      stalls ||
      (asksForVotes && was?.hearsLeader === true && (refuses || effects.length === 0)),
    leases,
    members: states.some(
      ({ configuration }) => configuration && !isSame(configuration, [world.nodes.toSorted()]),
    ),
    retrier: states.some((state) => fieldOf(state, 'sessions'))
      ? findRetryingClient(moment)
      : undefined,
    rounds: states.some((state) => listFieldEntries(state, 'waitingReads').length > 0),
    overlap: findMajorityOverlap(moment)?.isCommitted === true,
    conflicts:
      contradiction?.marks.some(({ index }) => index) ||
      (was !== undefined &&
        logOf(was).firstDifference(logOf(world.states[node] ?? {})) <= logOf(was).lastIndex),
    lastIndex: Math.max(0, ...logs.map(({ lastIndex }) => lastIndex)),
  };
}

/** What either is about. */
export function mergeRunFeatures(one: RunFeatures, other: RunFeatures): RunFeatures {
  const lastIndex = Math.max(one.lastIndex ?? 0, other.lastIndex ?? 0);
  return { ...one, ...Object.fromEntries(Object.entries(other).filter(([, is]) => is)), lastIndex };
}

/** What a run is about. Its author may know better. */
export function detectRunFeatures(
  moments: readonly Moment[],
  hasDisks: boolean,
  shows?: Shows,
): RunFeatures {
  const all = moments
    .map((moment) => detectMomentFeatures(moment, hasDisks))
    .reduce(mergeRunFeatures, {});
  // In a run about who hears from the leader, a change only sets the scene.
  return { ...all, ...(all.contact && { overlap: false }), ...shows };
}

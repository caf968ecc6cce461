// Detects the features of a run: the topics that it involves, such as logs, disks, or clients. Its
// pictures draw those and leave out the rest. A feature of any one moment (the cluster after a
// step) counts for the whole run, so that the layout stays the same from picture to picture.

import { isNo } from '../../node-readers/messages.ts';
import { fieldOf, listFieldEntries } from '../moment/step-summary.ts';
import type { Moment } from '../moment/moment.ts';
import { findMajorityOverlap } from '../moment/overlap.ts';
import { countsVotes } from '../moment/reach.ts';
import { isMessage } from '../../node/contract.ts';
import { isRead, keyOf, noOp } from '../../node/key-value.ts';
import { logOf } from '../../node/log.ts';
import type { Shows } from '../../trace/trace.ts';
import { endsInCrash } from '../../trace/trace.ts';

/**
 * `Shows` has the features that an author can switch on or off. Among them, `majorities` draws the
 * counts of votes and copies, `stores` the state machines, `contact` whether each follower hears
 * from a leader, and `members` who the voters are.
 */
export type RunFeatures = Shows & {
  /** The highest index in any log, so that the logs keep their width throughout a run. */
  readonly lastIndex?: number;
  /** True if an entry is replaced or contradicted, for which the logs need more room. */
  readonly conflicts?: boolean;
  /** The client that repeats a command, if the nodes have sessions to recognize it by. */
  readonly retrier?: string | undefined;
  /** True if a read waits for a round of heartbeats. */
  readonly rounds?: boolean;
  /** True if a change is committed while a node still uses the configuration before it. */
  readonly overlap?: boolean;
};

/** Returns the last client that has retried a write. */
export const findRetryingClient = ({ exchanges }: Moment): string | undefined =>
  exchanges.findLast(({ isRetry, command }) => isRetry && !isRead(command))?.client;

/** `hasDisks` is true if the nodes write to disk. The author's `overrides` win over detection. */
export function detectRunFeatures(
  moments: readonly Moment[],
  hasDisks: boolean,
  overrides?: Shows,
): RunFeatures {
  const detected = moments
    .map((moment) => detectMomentFeatures(moment, hasDisks))
    .reduce(mergeRunFeatures, {});

  // In a run about who hears from the leader, a change of membership is only background.
  if (detected.contact) return { ...detected, overlap: false, ...overrides };
  return { ...detected, ...overrides };
}

/** Returns the features that either argument has. */
export function mergeRunFeatures(one: RunFeatures, other: RunFeatures): RunFeatures {
  const presentInOther = Object.entries(other).filter(([, value]) => value);
  const lastIndex = Math.max(one.lastIndex ?? 0, other.lastIndex ?? 0);
  return { ...one, ...Object.fromEntries(presentInOther), lastIndex };
}

export function detectMomentFeatures(moment: Moment, hasDisks: boolean): RunFeatures {
  const { world, lastStep, exchanges, contradiction, diskFaults } = moment;
  const states = Object.values(world.states);
  const logs = states.map(logOf);
  const isPaxos = states.some((state) => fieldOf(state, 'chosen') !== undefined);
  const hasSessions = states.some((state) => fieldOf(state, 'sessions'));
  const hasStalledDisk = Object.values(diskFaults).some(({ type }) => type === 'stalls');
  const isLeaseRead = lastStep?.act.type === 'request' && lastStep.act.read === 'lease';

  return {
    // A Paxos node answers no clients.
    clients: exchanges.length > 0 && !isPaxos,
    majorities: countsVotes(world) || states.some((state) => fieldOf(state, 'promises')),
    logs: logs.some(hasMoreThanNoOps),
    stores: involvesStores(moment),
    disks: Object.keys(diskFaults).length > 0 || (hasDisks && testsDurability(moment)),
    // Timers matter in runs that have elections but no logs, and while a slow disk holds a node up.
    timers: hasStalledDisk || states.every(({ log }) => log === undefined),
    contact: isLeaseRead || hasStalledDisk || withholdsVoteForLeader(moment),
    leases: isLeaseRead,
    members: hasOtherVotersThanAllNodes(moment),
    retrier: hasSessions ? findRetryingClient(moment) : undefined,
    rounds: states.some((state) => listFieldEntries(state, 'waitingReads').length > 0),
    overlap: findMajorityOverlap(moment)?.isCommitted === true,
    conflicts: contradiction?.marks.some(({ index }) => index) || removesEntry(moment),
    lastIndex: Math.max(0, ...logs.map(({ lastIndex }) => lastIndex)),
  };
}

/** True if the log has a snapshot, or a command other than a no-op among its first few entries. */
const hasMoreThanNoOps = (log: ReturnType<typeof logOf>): boolean =>
  log.lastIncludedIndex > 0 || log.entriesFrom(1, 4).some(({ command }) => command !== noOp);

function involvesStores({ world, exchanges, contradiction }: Moment): boolean {
  // A state machine outside of the node can't be seen, and would be drawn as empty.
  const states = Object.values(world.states);
  if (states.every((state) => fieldOf(state, 'machine') === undefined)) return false;

  // A read (`x?`), a `+=`, and a write with an `if` all depend on what the store holds.
  const dependsOnStore = (command: string) =>
    keyOf(command) !== undefined && /\?$|\+=| if /.test(command);
  if (exchanges.some(({ command }) => dependsOnStore(command))) return true;

  // The stores also matter if a guarantee is broken, and all the entries involved touch a key.
  return contradiction?.marks.every(({ entry }) => entry && keyOf(entry.command)) === true;
}

/** Returns true for a restart, and for a crash in the middle of handling an event. */
function testsDurability({ lastStep }: Moment): boolean {
  if (!lastStep) return false;
  const { type } = lastStep.act;
  return type === 'restart' || (endsInCrash(lastStep) && type !== 'crash');
}

/** Returns true if a node that hears from a leader has just refused or ignored a vote request. */
function withholdsVoteForLeader({ lastStep, before }: Moment): boolean {
  const { event, node = '', effects = [] } = lastStep ?? {};
  if (!event || !isMessage(event) || !/^(PreVote|RequestVote)$/.test(event.type)) return false;
  if (before.states[node]?.hearsLeader !== true) return false;
  return (
    effects.length === 0 || effects.some((effect) => effect.type === 'send' && isNo(effect.message))
  );
}

function hasOtherVotersThanAllNodes({ world }: Moment): boolean {
  return Object.values(world.states).some(
    ({ configuration }) =>
      configuration && JSON.stringify(configuration) !== JSON.stringify([world.nodes.toSorted()]),
  );
}

/** Returns true if the last step replaced or deleted an entry of the node that acted. */
function removesEntry({ lastStep, before, world }: Moment): boolean {
  const node = lastStep?.node ?? '';
  const stateBefore = before.states[node];
  if (!stateBefore) return false;

  const logBefore = logOf(stateBefore);
  return logBefore.firstDifference(logOf(world.states[node] ?? {})) <= logBefore.lastIndex;
}

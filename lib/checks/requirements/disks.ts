// A durability check fails when a node sends or commits something that is not on its disk, but the
// mistake is often older. The properties here wrap such a check, and trace its violation back to
// the step in which memory and disk came apart. A disk has two views: `latest` includes every
// write, and `synced` includes only the writes that are sure to survive a crash. A violation is a
// pair: an earlier fact, and a sentence about the current step. If a node crashes during a step,
// `lost` is the state that it would have reached.

import type { NodeId, NodeState, Saved } from '../../node/contract.ts';
import type { Disk } from '../../node/disk.ts';
import { afterWrite } from '../../node/disk.ts';
import { logOf } from '../../node/log.ts';
import { formatValue } from '../../trace/format-values.ts';
import type { Fact, NodeStep, Property } from '../property.ts';
import { everyStep } from '../property.ts';
import { findReplySuccess } from './requests.ts';

export type PersistentField = 'currentTerm' | 'votedFor' | 'log';

/**
 * Whether a field of `state` has another value in `other`, which is a disk or an earlier state.
 * Term 0 or an empty vote in `state` never counts as different, because it promises nothing.
 */
export function persistentFieldDiffers(
  name: PersistentField,
  state: NodeState,
  other: NodeState | Saved,
): boolean {
  if (name !== 'log') return Boolean(state[name]) && state[name] !== other[name];

  const log = logOf(state);
  const otherLog = logOf(other);
  return log.firstDifference(otherLog) <= Math.max(log.lastIndex, otherLog.lastIndex);
}

/** Says what a step changes, and why that is not on disk in time. `saved` is the disk afterward. */
function describeUnpersistedChange(name: PersistentField, now: NodeStep, saved: Saved): string {
  const { lost, effects = [] } = now;
  const state = lost ?? now.state;
  const change = name === 'log' ? 'changes its log' : `sets ${name} to ${state[name]}`;

  if (!persistentFieldDiffers(name, state, saved)) {
    return `${change}, and writes that change to disk only after sending a message`;
  }
  if (lost && effects.some(({ type }) => type === 'send')) {
    return `${change}, and crashes after sending a message but before writing that change`;
  }
  if (now.diskAfter && !persistentFieldDiffers(name, state, now.diskAfter.latest)) {
    return `${change}, and does not wait for the write to reach its disk`;
  }

  const index = logOf(state).firstDifference(logOf(saved));
  const isDiskLogLonger = name === 'log' && index > logOf(state).lastIndex;
  const deletedEntry = isDiskLogLonger ? logOf(saved).entryAt(index) : undefined;
  if (!deletedEntry) return `${change}, and that change does not reach its disk`;

  return `deletes ${deletedEntry.command ?? 'the entry'} (term ${deletedEntry.term}) at index ${index} only in memory, so a restart brings that entry back`;
}

/**
 * Traces a violation of `durability` back to the step that changed this field without persisting
 * it. A node may write late, so that step alone is not a violation.
 */
export const changeIsWritten = (name: PersistentField, durability: Property): Property =>
  everyStep({
    name: `A change of ${name} is written in time`,
    paper: 'Fig. 2 Persistent state',
    says: `A node writes ${name} to disk before it sends or commits anything that relies on the new value.`,
    isAboutDisks: true,
    needsHistory: true,
    watch() {
      const checkDurability = durability.watch();
      /** For each node, the step that made the change that is not on its disk yet. */
      const dirtySince = new Map<NodeId, Fact>();

      return (now, before) => {
        const { step, node, diskBefore, diskAfter } = now;
        const state = now.lost ?? now.state;
        const contradiction = checkDurability(now, before);
        if (!diskBefore || !before || !diskAfter) return undefined;

        // A new term or vote replaces an unwritten one, but for the log, the first change counts.
        const keepsEarlierChange = name === 'log' && dirtySince.has(node);
        if (persistentFieldDiffers(name, state, before.state) && !keepsEarlierChange) {
          const change = describeUnpersistedChange(name, now, diskAfter.synced);
          dirtySince.set(node, { step, says: `${node} ${change}` });
        }

        // Read the record before clearing it: a write in this step may have come after a send.
        const since = dirtySince.get(node);
        const isWritten = !persistentFieldDiffers(name, state, diskAfter.synced);
        if (isWritten) dirtySince.delete(node);
        if (!contradiction || !since) return undefined;

        // If this field was on disk in time, the violation is about another field.
        const { synced } = diskAtFirstSend(diskBefore, now);
        if (!persistentFieldDiffers(name, state, synced)) return undefined;

        // A follower that accepts a later request may mean only that request's entries, and not the
        // unwritten ones. We can't tell from its reply, so the report states our reading.
        const mayMeanLess = name === 'log' && since.step < step && findReplySuccess(now);
        const meaning = mayMeanLess
          ? ", and in our protocol, a successful reply means that the follower's whole log is on disk"
          : '';
        const [, violatingAction] = contradiction;
        return [since, violatingAction + meaning];
      };
    },
  });

/** Replays a step's writes up to its first message, or all of them if it sends nothing. */
function diskAtFirstSend(diskBefore: Disk, { effects = [] }: NodeStep): Disk {
  let disk = diskBefore;
  for (const effect of effects) {
    if (effect.type === 'send') break;
    if (effect.type === 'persist') disk = afterWrite(disk, effect);
  }
  return disk;
}

/** Describes a difference: `t1 x=2 at index 2 on its disk, and no entry in its memory`. */
function describeDifference(name: PersistentField, state: NodeState, saved: Saved): string {
  if (name !== 'log') {
    return `${name} ${formatValue(saved[name])} on its disk, and ${state[name]} in its memory`;
  }
  const index = logOf(state).firstDifference(logOf(saved));
  const [onDisk, inMemory] = [saved, state].map((each) =>
    formatValue(logOf(each).entryAt(index) ?? 'no entry'),
  );
  return `${onDisk} at index ${index} on its disk, and ${inMemory} in its memory`;
}

/** Traces a violation of `durability` back to a write that spoiled a correct field on disk. */
export const writeMatchesMemory = (name: PersistentField, durability: Property): Property =>
  everyStep({
    name: 'A node writes what it holds',
    paper: 'Fig. 2 Persistent state',
    says: `A node restarts from its disk, so the ${name} on disk must match the ${name} that the node acts on.`,
    isAboutDisks: true,
    watch() {
      const checkDurability = durability.watch();
      /** For each node, the write that replaced the right value on its disk with a wrong one. */
      const spoiledSince = new Map<NodeId, Fact>();

      return (now, before) => {
        const { step, node, diskBefore, diskAfter } = now;
        const state = now.lost ?? now.state;
        const contradiction = checkDurability(now, before);
        if (!diskBefore || !diskAfter) return undefined;

        if (!persistentFieldDiffers(name, state, diskAfter.latest)) {
          spoiledSince.delete(node);
        } else if (now.event && !persistentFieldDiffers(name, state, diskBefore.latest)) {
          // The disk had the right value before this step, so a write in this step spoiled it.
          const difference = describeDifference(name, state, diskAfter.latest);
          spoiledSince.set(node, { step, says: `a write leaves ${node} with ${difference}` });
        }

        const since = spoiledSince.get(node);
        if (!contradiction || !since) return undefined;

        const [, violatingAction] = contradiction;
        return [since, violatingAction];
      };
    },
  });

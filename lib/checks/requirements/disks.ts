// The requirements for persistent state. They trace a broken promise back to the step in which memory and disk came apart.

import type { NodeId, NodeState, Saved } from '../../node/contract.ts';
import { afterWrite } from '../../node/disk.ts';
import { logOf } from '../../node/log.ts';
import { formatValue } from '../../trace/format-values.ts';
import type { Fact, NodeStep, Property } from '../property.ts';
import { everyStep } from '../property.ts';
import { findReplySuccess } from './requests.ts';

export type PersistentField = 'currentTerm' | 'votedFor' | 'log';

export function persistentFieldDiffers(
  name: PersistentField,
  state: NodeState,
  other: NodeState | Saved,
): boolean {
  if (name !== 'log') return Boolean(state[name]) && state[name] !== other[name];
  const [own, theirs] = [logOf(state), logOf(other)];
  return own.firstDifference(theirs) <= Math.max(own.lastIndex, theirs.lastIndex);
}

/** What a step changes, and why that is not on the disk in time. `saved` is the disk after the step. */
function sayUnpersistedChange(name: PersistentField, now: NodeStep, saved: Saved): string {
  const { lost, state: after, effects = [] } = now;
  const state = lost ?? after;
  const change = name === 'log' ? 'changes its log' : `sets ${name} to ${state[name]}`;
  if (!persistentFieldDiffers(name, state, saved)) {
    return `${change}, and writes it to disk only after sending`;
  }
  if (lost && effects.some(({ type }) => type === 'send')) {
    return `${change}, and crashes after it has sent a message and before it has written that change`;
  }
  if (now.diskAfter && !persistentFieldDiffers(name, state, now.diskAfter.latest)) {
    return `${change}, and does not wait for that write`;
  }
  const index = logOf(state).firstDifference(logOf(saved));
  const deletedEntry =
    name === 'log' && index > logOf(state).lastIndex && logOf(saved).entryAt(index);
  return deletedEntry
    ? `deletes ${deletedEntry.command ?? 'the entry'} (term ${deletedEntry.term}) at index ${index} only in memory, so a restart brings it back`
    : `${change}, and does not get that onto its disk`;
}

/**
 * Traces a violation of `durability` back to the step that changed this field without persisting it. A node may write late, so that
 * step alone is no violation.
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
      const dirtySince = new Map<NodeId, Fact>();
      return (now, before) => {
        const { step, node, state: after, lost: state = after, effects = [] } = now;
        const contradiction = checkDurability(now, before);
        let disk = now.diskBefore;
        if (!disk || !before || !now.diskAfter) return undefined;
        for (const effect of effects) {
          if (effect.type === 'send') break;
          if (effect.type === 'persist') disk = afterWrite(disk, effect);
        }
        const isWritten = !persistentFieldDiffers(name, state, now.diskAfter.synced);
        if (
          persistentFieldDiffers(name, state, before.state) &&
          !(name === 'log' && dirtySince.has(node))
        ) {
          dirtySince.set(node, {
            step,
            says: `${node} ${sayUnpersistedChange(name, now, now.diskAfter.synced)}`,
          });
        }
        const since = dirtySince.get(node);
        if (isWritten) dirtySince.delete(node);
        if (!contradiction || !since || !persistentFieldDiffers(name, state, disk.synced)) {
          return undefined;
        }
        // The reply to another request may be meant for fewer entries, but only the node's own fields could tell.
        const mayMeanLess = name === 'log' && since.step < step && findReplySuccess(now);
        const meaning = mayMeanLess
          ? ', and our protocol takes success to mean that the whole log is on disk'
          : '';
        return [since, contradiction[1] + meaning];
      };
    },
  });

/** The first difference in a field: `t1 x=2 at index 2 on its disk, and no entry in its memory`. */
function sayDifference(name: PersistentField, state: NodeState, saved: Saved): string {
  if (name !== 'log') {
    return `${name} ${formatValue(saved[name])} on its disk, and ${state[name]} in its memory`;
  }
  const index = logOf(state).firstDifference(logOf(saved));
  const [onDisk, inMemory] = [saved, state].map((each) =>
    formatValue(logOf(each).entryAt(index) ?? 'no entry'),
  );
  return `${onDisk} at index ${index} on its disk, and ${inMemory} in its memory`;
}

/** Traces a violation of `durability` back to a write that spoiled a field which was right on disk. */
export const writeMatchesMemory = (name: PersistentField, durability: Property): Property =>
  everyStep({
    name: 'A node writes what it holds',
    paper: 'Fig. 2 Persistent state',
    says: `A node restarts from its disk, so the ${name} there must be the one on which it acts.`,
    isAboutDisks: true,
    watch() {
      const checkDurability = durability.watch();
      const spoiledSince = new Map<NodeId, Fact>();
      return (now, before) => {
        const { step, node, state: after, lost: state = after, diskBefore, diskAfter } = now;
        const contradiction = checkDurability(now, before);
        if (!diskBefore || !diskAfter) return undefined;
        if (!persistentFieldDiffers(name, state, diskAfter.latest)) spoiledSince.delete(node);
        else if (now.event && !persistentFieldDiffers(name, state, diskBefore.latest)) {
          spoiledSince.set(node, {
            step,
            says: `a write leaves ${node} with ${sayDifference(name, state, diskAfter.latest)}`,
          });
        }
        const since = spoiledSince.get(node);
        return contradiction && since && [since, contradiction[1]];
      };
    },
  });

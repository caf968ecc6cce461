// Notices a node whose log does not begin at index 1. Every check would misread it, and call a correct design unsafe.

import { isRecord } from '../../node/canonical.ts';
import type { Effect, NodeState } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { readLogEntries } from './shapes.ts';

const dummy =
  'leave the dummy entry out of log: a new log is empty, and the entry with index 1 is log[0]';

const countFromOne = (shown: string) =>
  `count the entries of the log from 1, as Figure 2 does, with 0 for none: ${shown}`;

export class FirstIndexValidator {
  /** Whether a new log has one entry. It may be a dummy, or a real one, such as the first configuration (thesis §4.4). */
  private startsWithEntry = false;
  /** Whether the node has persisted its only entry at index 1. If so, a write at 0 is another bug, such as backing up too far. */
  private countsFromOne = false;

  /** Advice if a fresh node has a dummy entry or counts from 0. The state may still be malformed. */
  checkInitialState({ log, commitIndex, lastApplied }: NodeState): string | undefined {
    const entries = readLogEntries(log) ?? [];
    const [first] = entries;
    this.startsWithEntry = entries.length === 1;
    const isEntry = isRecord(first) && typeof first.term === 'number' && first.term >= 0;
    if (this.startsWithEntry && !isEntry) return dummy;
    return commitIndex === -1 && lastApplied === -1
      ? countFromOne('commitIndex and lastApplied start at -1')
      : undefined;
  }

  /** Advice if an effect shows a dummy entry or an entry at index 0. `state` is the state after the step. */
  checkEffect(effect: Effect, state: NodeState): string | undefined {
    if (effect.type === 'send') {
      const claimsEmpty = this.startsWithEntry && Reflect.get(effect.message, 'lastLogIndex') === 0;
      return claimsEmpty && logOf(state).lastIndex === 1 ? dummy : undefined;
    }
    if (effect.type === 'persist') {
      const { from, entries } = effect.fields.log ?? {};
      this.countsFromOne ||= from === 1 && entries?.length === 1 && logOf(state).lastIndex === 1;
      if (from !== 0 || !entries?.length) return undefined;
      if (this.countsFromOne) {
        return 'persist writes an entry at index 0, but the first entry has index 1; from must be the index of the first entry that is written';
      }
      return this.startsWithEntry ? dummy : countFromOne('persist writes an entry at index 0');
    }
    if (effect.type !== 'apply' || effect.index > 1) return undefined;
    const isAt = (index: number) => logOf(state).entryAt(index)?.command === effect.command;
    const isOffByOne = !isAt(effect.index) && isAt(effect.index + 1);
    if (!isOffByOne) return undefined;
    if (this.startsWithEntry) return dummy;
    return effect.index === 0 ? countFromOne('apply gives the first entry index 0') : undefined;
  }
}

// Figure 2 numbers log entries from 1, and a new log is empty. Many implementations count from 0
// instead, or begin the log with a dummy entry. Every check would misread such a node, and call a
// correct design unsafe. This file recognizes both designs, and returns a sentence of advice.

import { isRecord } from '../../node/canonical.ts';
import type { Effect, Message, NodeState, Write } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { readLogEntries } from './shapes.ts';

const dummyEntryAdvice =
  'the log starts with a dummy entry, which is not allowed; start with an empty log, so that `log[0]` is the entry with index 1';

const adviseCountingFromOne = (evidence: string) =>
  `${evidence}, but log indexes must start at 1, as in Figure 2; use 0 to mean "no entry"`;

export class FirstIndexValidator {
  /**
   * Whether a new log has one entry. It may be a dummy, or a real one, such as the first
   * configuration (thesis §4.4).
   */
  private startsWithEntry = false;
  /**
   * Whether the node has persisted its only entry at index 1. If so, a write at index 0 comes from
   * another bug, such as backing up too far.
   */
  private countsFromOne = false;

  /**
   * Returns advice if a fresh node has a dummy entry or counts from 0. The state may still be
   * malformed.
   */
  checkInitialState({ log, commitIndex, lastApplied }: NodeState): string | undefined {
    const entries = readLogEntries(log) ?? [];
    this.startsWithEntry = entries.length === 1;

    const [first] = entries;
    const looksLikeEntry = isRecord(first) && typeof first.term === 'number' && first.term >= 0;
    // A dummy such as null or { term: -1 } shows at once. Any other dummy shows in later effects.
    if (this.startsWithEntry && !looksLikeEntry) return dummyEntryAdvice;

    if (commitIndex === -1 && lastApplied === -1) {
      return adviseCountingFromOne('`commitIndex` and `lastApplied` start at -1');
    }
    return undefined;
  }

  /**
   * Returns advice if an effect reveals a dummy entry or an entry at index 0. `state` is the state
   * after the step.
   */
  checkEffect(effect: Effect, state: NodeState): string | undefined {
    if (effect.type === 'send') return this.checkMessage(effect.message, state);
    if (effect.type === 'persist') return this.checkWrite(effect.fields, state);
    if (effect.type === 'apply') return this.checkApply(effect, state);
    return undefined;
  }

  /**
   * A node that calls its log empty, although the log has one entry, treats that entry as a dummy.
   */
  private checkMessage(message: Message, state: NodeState): string | undefined {
    const claimsEmptyLog = this.startsWithEntry && Reflect.get(message, 'lastLogIndex') === 0;
    return claimsEmptyLog && logOf(state).lastIndex === 1 ? dummyEntryAdvice : undefined;
  }

  private checkWrite(write: Write, state: NodeState): string | undefined {
    // A write puts `entries` into the log on disk, starting at the index `from`.
    const { from, entries } = write.log ?? {};
    const writesOnlyEntryAtOne =
      from === 1 && entries?.length === 1 && logOf(state).lastIndex === 1;
    if (writesOnlyEntryAtOne) this.countsFromOne = true;

    const writesAtZero = from === 0 && Boolean(entries?.length);
    if (!writesAtZero) return undefined;

    if (this.countsFromOne) {
      return 'a `persist` effect writes an entry at index 0, but log indexes start at 1; check its `from`, and the index that this is computed from, such as the `prevLogIndex` that the leader has sent';
    }
    if (this.startsWithEntry) return dummyEntryAdvice;
    return adviseCountingFromOne('a `persist` effect writes an entry at index 0');
  }

  /**
   * We read `log[0]` as index 1. So in both designs, the node applies its first real entry with an
   * index that is one too low for us: 1 instead of 2 after a dummy, or 0 instead of 1.
   */
  private checkApply(
    { index, command }: Extract<Effect, { type: 'apply' }>,
    state: NodeState,
  ): string | undefined {
    if (index > 1) return undefined;

    const hasCommandAt = (logIndex: number) => logOf(state).entryAt(logIndex)?.command === command;
    const isOffByOne = !hasCommandAt(index) && hasCommandAt(index + 1);
    if (!isOffByOne) return undefined;

    if (this.startsWithEntry) return dummyEntryAdvice;
    return index === 0
      ? adviseCountingFromOne('an `apply` effect uses index 0 for the first entry')
      : undefined;
  }
}

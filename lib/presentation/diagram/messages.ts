// Lists every message of a run: which step sent it, and what became of it.

import type { MessageRecord } from '../../trace/trace.ts';
import { memoizePerTrace } from '../../trace/trace.ts';

export interface SentMessage {
  readonly id: number;
  readonly message: MessageRecord;
  /** The step that sent the message. For a copy, this is the step that sent the original. */
  readonly sentAt: number;
  /** Whether the network made this message by duplicating another. */
  readonly isCopy: boolean;
  /**
   * The step at which the message arrived or was lost, or undefined if it is still in flight when
   * the run ends. A message that is sent over a cut link is lost at once, at `sentAt`.
   */
  readonly endsAt?: number;
  readonly isLost: boolean;
}

/** IDs start at 1, so looking up this ID finds nothing. */
export const noMessageId = 0;

/** Returns all messages of a trace by their IDs. */
export const collectSentMessages = memoizePerTrace(
  ({ steps }): ReadonlyMap<number, SentMessage> => {
    const messages = new Map<number, SentMessage>();
    for (const { step, act, message: handledId, copy: copyId, effects = [] } of steps) {
      // A step that refers to a message either duplicates, delivers, or drops it.
      const handled = messages.get(handledId ?? noMessageId);
      if (handled && copyId !== undefined) {
        messages.set(copyId, { ...handled, id: copyId, isCopy: true });
      } else if (handled) {
        messages.set(handled.id, { ...handled, endsAt: step, isLost: act.type === 'drop' });
      }

      for (const effect of effects) {
        if (effect.type !== 'send') continue;
        const { id, message, lost = false } = effect;
        const sent = { id, message, sentAt: step, isCopy: false, isLost: lost };
        messages.set(id, lost ? { ...sent, endsAt: step } : sent);
      }
    }
    return messages;
  },
);

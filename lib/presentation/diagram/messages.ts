// Lists every message of a run: which step sent it, and what became of it.

import type { MessageRecord } from '../../trace/trace.ts';
import { memoizePerTrace } from '../../trace/trace.ts';

export interface SentMessage {
  readonly id: number;
  readonly message: MessageRecord;
  /** The step that sent it, or of which it is a copy. */
  readonly sentAt: number;
  readonly isCopy: boolean;
  /** The step at which it arrived or was lost; over a cut link, that is `sentAt`. Undefined while it is in flight. */
  readonly endsAt?: number;
  readonly isLost: boolean;
}

/** By their ids. */
export const collectSentMessages = memoizePerTrace(
  ({ steps }): ReadonlyMap<number, SentMessage> => {
    const messages = new Map<number, SentMessage>();
    for (const { step, act, message: id = 0, copy, effects = [] } of steps) {
      const moved = messages.get(id);
      if (moved && copy !== undefined) messages.set(copy, { ...moved, id: copy, isCopy: true });
      else if (moved) messages.set(id, { ...moved, endsAt: step, isLost: act.type === 'drop' });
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

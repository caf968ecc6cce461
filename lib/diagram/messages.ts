// Lists every message of a run: which step sent it, and whether it arrived.

import type { MessageRecord } from '../trace/trace.ts';
import { onceForEach } from '../trace/trace.ts';

export interface SentMessage {
  readonly id: number;
  readonly message: MessageRecord;
  /** The step that sent it or, for a copy, the step that duplicated it. */
  readonly sentAt: number;
  /** The message that this one is a copy of. */
  readonly copyOf?: number;
  readonly end: MessageEnd;
}

type MessageEnd =
  | { readonly type: 'received' | 'dropped'; readonly step: number }
  /** Lost at once, because the link was cut. */
  | { readonly type: 'cut' }
  | { readonly type: 'in flight' };

/** All messages in the order of their ids. */
export const messagesOf = onceForEach(({ steps }): readonly SentMessage[] => {
  const messages = new Map<number, SentMessage>();
  const inFlight = { type: 'in flight' } as const;
  for (const { step, act, message: id, copy, effects = [] } of steps) {
    const moved = id === undefined ? undefined : messages.get(id);
    if (moved && copy !== undefined) {
      messages.set(copy, { ...moved, id: copy, sentAt: step, copyOf: moved.id, end: inFlight });
    } else if (moved) {
      const type = act.type === 'deliver' ? 'received' : 'dropped';
      messages.set(moved.id, { ...moved, end: { type, step } });
    }
    for (const effect of effects) {
      if (effect.type !== 'send') continue;
      const { id, message, lost } = effect;
      messages.set(id, { id, message, sentAt: step, end: lost ? { type: 'cut' } : inFlight });
    }
  }
  return [...messages.values()].sort((one, other) => one.id - other.id);
});

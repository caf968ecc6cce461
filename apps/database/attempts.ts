// Decides which waiting HTTP requests an answer of the node is for.
//
// A client may send a write several times under one name and number. Each of those requests is an
// *attempt*, and the node's answer doesn't say which one it means. For a result, that doesn't
// matter: the session gives all attempts the same one. But a node may append the first attempt,
// step down, and refuse the second. The first can still commit, so it must not get that refusal.

import type {
  ClientAnswer,
  ClientCommand,
  LocalEvent,
  NodeEvent,
} from '../../lib/node/contract.ts';
import { isRead } from '../../lib/node/key-value.ts';

/** After this time without an answer, the client is told that the outcome is unknown. */
const answerMs = 5000;

interface Attempt {
  /** The event that gave this attempt to the node. */
  readonly event: LocalEvent;
  readonly timer: NodeJS.Timeout;
  readonly resolve: (answer: ClientAnswer | undefined) => void;
}

/** What all attempts at a command share: `ann 1`, or `voters A B` for a change of members. */
export const requestKeyOf = ({ client, sequence, command }: ClientCommand): string =>
  client === undefined ? command : `${client} ${sequence}`;

export class PendingAttempts {
  private readonly byKey = new Map<string, readonly Attempt[]>();

  /** Waits for the node's answer to an event. Resolves to undefined if none comes in time. */
  waitFor(key: string, event: LocalEvent): Promise<ClientAnswer | undefined> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => this.finish(key, attempt, undefined), answerMs);
      const attempt = { event, timer, resolve };
      this.byKey.set(key, [...(this.byKey.get(key) ?? []), attempt]);
    });
  }

  /** Passes on an answer that the node gave while it handled the event `cause`. */
  answer(answer: ClientAnswer, cause: NodeEvent): void {
    const key = requestKeyOf(answer);
    for (const attempt of this.byKey.get(key) ?? []) {
      if (isFor(attempt, answer, cause)) this.finish(key, attempt, answer);
    }
  }

  private finish(key: string, attempt: Attempt, answer: ClientAnswer | undefined): void {
    const others = (this.byKey.get(key) ?? []).filter((each) => each !== attempt);
    if (others.length > 0) this.byKey.set(key, others);
    else this.byKey.delete(key);

    clearTimeout(attempt.timer);
    attempt.resolve(answer);
  }
}

function isFor(attempt: Attempt, answer: ClientAnswer, cause: NodeEvent): boolean {
  // A result is for every attempt. Any other answer is a refusal.
  if (answer.applied) return true;

  // A leader refuses its waiting reads when it steps down. A read has no effect that could follow.
  if (isRead(answer.command)) return true;

  // The refusal of a write is only for the attempt that the node was handling. Any other attempt
  // may be in a log by now, so it keeps waiting.
  return attempt.event === cause;
}

// A client of the database's HTTP API, for scripts. It retries on one node after another until it
// gets an answer. Each write carries the name of a session and a sequence number, by which the
// cluster recognizes a retry, so that no write is executed twice (§8 of the Raft paper).

import { randomUUID } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import type { HttpRequest } from './http-request.ts';
import { sendRequest } from './http-request.ts';

/** After this time without a reply, the client asks another node. */
const requestTimeoutMs = 2000;

// The HTTP statuses with a special meaning in this API.
const sessionGone = 410;
const noAnswerYet = 504;
const storeFull = 507;

/**
 * A write may have been executed, or not, and sending it again would not tell. Either the session
 * has expired, or a node has rejected a retry after an attempt that got no result.
 */
export class OutcomeUnknown extends Error {}

export class Client {
  /** The name of its session, from the first write on. */
  private sessionName: string | undefined;
  private readonly urls: () => readonly string[];
  private sequence = 0;
  /** Counts the failed attempts, and so selects the node to ask next. */
  private failures = 0;
  /** Settles when the latest command is over. */
  private previous: Promise<unknown> = Promise.resolve();

  /**
   * Takes the addresses of some nodes, such as `http://localhost:8001/`, which redirect to the
   * leader. Pass a function if the addresses change.
   */
  constructor(urls: readonly string[] | (() => readonly string[])) {
    this.urls = typeof urls === 'function' ? urls : () => urls;
  }

  /** The value of a key; undefined if it has none. */
  async get(key: string): Promise<string | undefined> {
    const { status, text } = await this.enqueue(key, { method: 'GET' });
    return status === 404 ? undefined : text;
  }

  async set(key: string, value: string): Promise<void> {
    if (/\p{Surrogate}/u.test(value)) {
      throw new Error(
        'The value contains an unpaired surrogate, so it cannot be encoded as UTF-8.',
      );
    }
    await this.enqueue(key, { method: 'PUT', body: value });
  }

  async delete(key: string): Promise<void> {
    await this.enqueue(key, { method: 'DELETE' });
  }

  /** Runs one command at a time, because nodes refuse a number once a later one was executed. */
  private enqueue(key: string, request: HttpRequest) {
    const reply = this.previous.then(() => this.execute(key, request));
    this.previous = reply.catch(() => undefined);
    return reply;
  }

  /** Numbers a write, sends the request, and turns a refusal into an error. */
  private async execute(key: string, request: HttpRequest) {
    // In a path, the URL parser would drop the keys `.` and `..`.
    // With `exact`, the node adds no line feed to its reply.
    let path = `?key=${encodeURIComponent(key)}&exact`;
    if (request.method !== 'GET') {
      this.sessionName ??= await this.register();
      this.sequence += 1;
      path += `&client=${this.sessionName}&sequence=${this.sequence}`;
    }

    const reply = await this.askUntilAnswered(path, request);
    // A missing key (404) is an ordinary answer.
    if (reply.status < 400 || reply.status === 404) return reply;

    if (reply.status === sessionGone) {
      this.sessionName = undefined;
      throw new OutcomeUnknown(
        'The session has expired, so the outcome of this write is unknown. Read the key to see whether the write took effect.',
      );
    }

    const reason =
      reply.text.trimEnd() || `The request was refused with HTTP status ${reply.status}.`;
    // A full store is the write's result, which the session repeats for every attempt.
    const isResult = reply.status === storeFull;
    if (request.method !== 'GET' && reply.hasOpenAttempt && !isResult) {
      throw new OutcomeUnknown(
        `${reason} However, an earlier attempt at the same write got no result, so the write might have taken effect.`,
      );
    }
    throw new Error(reason);
  }

  /**
   * Opens a session, and returns its name. Custom nodes (--node or --exec) and earlier releases
   * register no sessions, so with them the client makes up a name.
   */
  private async register(): Promise<string> {
    const { status, text } = await this.askUntilAnswered('?session', { method: 'POST' });
    return status === 200 ? text.trimEnd() : `c${randomUUID().replaceAll('-', '')}`;
  }

  /**
   * Asks one node after the other, until it would be no use to ask again. `hasOpenAttempt` says
   * whether a node may have accepted one of the earlier attempts.
   */
  private async askUntilAnswered(path: string, request: HttpRequest) {
    let hasOpenAttempt = false;
    for (;;) {
      const urls = this.urls();
      const url = urls[this.failures % urls.length] ?? '';
      try {
        const signal = AbortSignal.timeout(requestTimeoutMs);
        const reply = await sendRequest(url + path, { ...request, signal });
        // A server error may pass with time or on another node, except for a full store.
        const isFinal = reply.status < 500 || reply.status === storeFull;
        if (isFinal) return { ...reply, hasOpenAttempt };
        if (reply.status === noAnswerYet) hasOpenAttempt = true;
      } catch (error) {
        if (!isConnectionRefused(error)) hasOpenAttempt = true;
      }

      this.failures += 1;
      await setTimeout(50);
    }
  }
}

/** True if nothing listens at the address, so the request never arrived. */
function isConnectionRefused(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ECONNREFUSED';
}

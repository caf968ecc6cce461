// A client of a real cluster, for scripts. It asks until there is an answer, and each of its commands is executed only once.

import { randomUUID } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';

/** After this time, it asks another node. */
const patienceMs = 2000;

export class Client {
  private readonly name = `c${randomUUID().replaceAll('-', '')}`;
  private readonly urls: () => readonly string[];
  private sequence = 0;
  /** How many nodes did not help. The next one is asked instead. */
  private failures = 0;
  private previous: Promise<unknown> = Promise.resolve();

  /** The addresses of some nodes, such as `http://localhost:8001/`. They say who leads. Pass a function if they change. */
  constructor(urls: readonly string[] | (() => readonly string[])) {
    this.urls = typeof urls === 'function' ? urls : () => urls;
  }

  /** The value of a key; undefined if it has none. */
  async get(key: string): Promise<string | undefined> {
    const { status, text } = await this.ask(key, { method: 'GET' });
    return status === 404 ? undefined : text;
  }

  async set(key: string, value: string): Promise<void> {
    if (/\p{Surrogate}/u.test(value)) throw new Error('Expected text that UTF-8 can encode.');
    await this.ask(key, { method: 'PUT', body: value });
  }

  async delete(key: string): Promise<void> {
    await this.ask(key, { method: 'DELETE' });
  }

  /** One command at a time, because the nodes refuse a number once a later one was executed. */
  private ask(key: string, request: RequestInit) {
    const reply = this.previous.then(() => this.askUntilAnswered(key, request));
    this.previous = reply.catch(() => undefined);
    return reply;
  }

  /** Asks one node after the other. With the same number, a command is executed only once (§8). */
  private async askUntilAnswered(key: string, request: RequestInit) {
    this.sequence += 1;
    // In a path, `fetch` would drop the keys `.` and `..`.
    const path = `?key=${encodeURIComponent(key)}&exact&client=${this.name}&sequence=${this.sequence}`;
    for (;;) {
      const urls = this.urls();
      const url = urls[this.failures % urls.length] ?? '';
      const reply = await send(url + path, request).catch(() => undefined);
      if (reply && (reply.status < 400 || reply.status === 404)) return reply;
      // After any other reply below 500, it would be no use to ask again.
      if (reply && reply.status < 500)
        throw new Error(reply.text.trimEnd() || `Refused with status ${reply.status}.`);
      this.failures += 1;
      await setTimeout(50);
    }
  }
}

/** Follows redirects to the leader. */
async function send(url: string, request: RequestInit) {
  const response = await fetch(url, { ...request, signal: AbortSignal.timeout(patienceMs) });
  // `response.text()` would drop a byte order mark.
  return { status: response.status, text: Buffer.from(await response.arrayBuffer()).toString() };
}

// A client of a real cluster, for scripts. It asks until there is an answer, and each of its commands is executed only once.

import { randomUUID } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';

/** After this time, it asks another node. */
const patienceMs = 2000;

export class Client {
  private readonly name = `c${randomUUID().replaceAll('-', '')}`;
  private readonly urls: readonly string[];
  private sequence = 0;
  /** How many nodes did not help. The next one is asked instead. */
  private failures = 0;

  /** The addresses of some nodes, such as `http://localhost:8001/`. They say who leads. */
  constructor(urls: readonly string[]) {
    this.urls = urls;
  }

  /** The value of a key; undefined if it has none. */
  async get(key: string): Promise<string | undefined> {
    const { status, text } = await this.ask(key, { method: 'GET' });
    return status === 404 ? undefined : text;
  }

  async set(key: string, value: string): Promise<void> {
    await this.ask(key, { method: 'PUT', body: value });
  }

  /** Asks one node after the other. With the same number, a command is executed only once (§8). */
  private async ask(key: string, request: RequestInit) {
    this.sequence += 1;
    const path = `${encodeURIComponent(key)}?client=${this.name}&sequence=${this.sequence}`;
    for (;;) {
      const url = this.urls[this.failures % this.urls.length] ?? '';
      const reply = await send(url + path, request).catch(() => undefined);
      if (reply && (reply.status < 400 || reply.status === 404)) return reply;
      // After any other reply below 500, it would be no use to ask again.
      if (reply && reply.status < 500) throw new Error(reply.text);
      this.failures += 1;
      await setTimeout(50);
    }
  }
}

/** Follows redirects to the leader. */
async function send(url: string, request: RequestInit) {
  const response = await fetch(url, { ...request, signal: AbortSignal.timeout(patienceMs) });
  return { status: response.status, text: (await response.text()).trimEnd() };
}

// Sends an HTTP request to a node, or to the `cluster` command. `fetch` won't do, because it
// refuses the ports that browsers block, such as 6000 and 6667, and a cluster may use any port.

import type { IncomingMessage } from 'node:http';
import http from 'node:http';
import https from 'node:https';
import { buffer } from 'node:stream/consumers';

export interface HttpRequest {
  readonly method?: string;
  readonly body?: string;
  /** Covers the whole exchange, including redirects and the body of the reply. */
  readonly signal?: AbortSignal;
}

export interface HttpReply {
  readonly status: number;
  readonly text: string;
}

/** The status with which a node sends a client to the leader. */
const temporaryRedirect = 307;

/** During an election, two nodes may each name the other as the leader. */
const maxRedirects = 20;

/** Follows redirects to the leader. Throws if no complete reply arrives. */
export async function sendRequest(url: string, request: HttpRequest = {}): Promise<HttpReply> {
  let target = new URL(url);
  for (let redirects = 0; redirects <= maxRedirects; redirects++) {
    const response = await openResponse(target, request);
    // Unlike a `TextDecoder`, `toString` keeps a byte order mark at the start of a value.
    const text = (await buffer(response)).toString();

    const { statusCode: status = 0, headers } = response;
    if (status !== temporaryRedirect || headers.location === undefined) return { status, text };
    target = new URL(headers.location, target);
  }
  throw new Error(`The request to ${url} was redirected more than ${maxRedirects} times.`);
}

function openResponse(url: URL, { body, ...options }: HttpRequest): Promise<IncomingMessage> {
  const protocol = url.protocol === 'https:' ? https : http;
  return new Promise((resolve, reject) => {
    protocol.request(url, options, resolve).on('error', reject).end(body);
  });
}

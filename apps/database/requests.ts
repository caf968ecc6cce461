// Reads what an HTTP request asks for, and refuses a wrong one before anything has changed.

import { isUtf8 } from 'node:buffer';
import type { IncomingMessage } from 'node:http';
import { isRecord } from '../../lib/node/canonical.ts';
import { tryParseJson } from '../../lib/lines.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { ClusterFile } from './cluster-file.ts';
import { deletedMarker, escapeForStore, isRegisteredClientName } from './commands.ts';

/** The longest value. Node.js itself limits the URL, and with it the key. */
const maxBytes = 64_000;

/** Something that is wrong with a request, and its status code. */
export class HttpRefusal extends Error {
  readonly status: number;
  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

export interface RequestTarget {
  /** Undefined if the request is about the node itself. */
  readonly key: string | undefined;
  readonly parameters: URLSearchParams;
}

/** Splits the URL by hand, because `new URL` would turn `//users/z` into `z`, and `a\b` into `a/b`. */
export function parseRequestTarget(url: string): RequestTarget {
  // Node.js gives one character for each byte.
  const ascii = url.replace(/[\x80-\xff]/g, (byte) => `%${byte.charCodeAt(0).toString(16)}`);
  const [, path, query = ''] = /^(?:http:\/\/[^/]*)?\/([^?]*)\??(.*)$/.exec(ascii) ?? [];
  if (path === undefined) throw new HttpRefusal(400, 'Expected a path, such as /x.');
  // URLSearchParams would silently replace what it cannot decode.
  decoded(query.replace(/%(?![0-9a-f]{2})/gi, ''));
  const parameters = new URLSearchParams(query);
  if (path !== '') return { key: decoded(path), parameters };
  const [key, ...others] = parameters.getAll('key');
  if (key === '' || others.length > 0) throw new HttpRefusal(400, 'Expected one key, not empty.');
  parameters.delete('key');
  return { key, parameters };
}

/** The path of the same request, in a form that no client rewrites when it follows a redirect. */
export function buildRedirectPath(key: string, parameters: URLSearchParams): string {
  const query = parameters.toString();
  if (/^\.\.?$/.test(key)) return `/?key=${key}${query && `&${query}`}`;
  return `/${escapeForStore(key)}${query && `?${query}`}`;
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw new HttpRefusal(400, 'Expected a URL in UTF-8.');
  }
}

/** A mistyped `?If=1` must not turn into a write without a condition. */
export function allowOnlyParameters(parameters: URLSearchParams, allowed: readonly string[]): void {
  for (const name of parameters.keys()) {
    if (!allowed.includes(name)) {
      const others = allowed.join(', ') || 'none';
      throw new HttpRefusal(400, `Unknown parameter '${name}'. This request takes: ${others}.`);
    }
    if (parameters.getAll(name).length > 1) {
      throw new HttpRefusal(400, `Expected '${name}' only once.`);
    }
  }
}

export function buildStoreCommand(
  method: string,
  key: string,
  value: string,
  parameters: URLSearchParams,
) {
  if (!['GET', 'PUT', 'DELETE'].includes(method)) {
    throw new HttpRefusal(405, 'Expected GET, PUT, or DELETE.');
  }
  allowOnlyParameters(parameters, [
    'client',
    'sequence',
    'exact',
    ...(method === 'GET' ? [] : ['if']),
  ]);
  const name = escapeForStore(key);
  if (method === 'GET') return `${name}?`;
  const write = `${name}=${method === 'PUT' ? escapeForStore(value) : deletedMarker}`;
  const expected = parameters.get('if');
  return expected === null ? write : `${write} if ${name}=${escapeForStore(expected)}`;
}

/** The name of the client and the number of its command, if it has given them. */
export function parseClientSequence(parameters: URLSearchParams) {
  if (!parameters.has('client') && !parameters.has('sequence')) return undefined;
  const client = parameters.get('client') ?? '';
  const sequence = Number(parameters.get('sequence'));
  const isName = /^[a-z][a-zA-Z0-9]{0,63}$/.test(client) || isRegisteredClientName(client);
  if (isName && Number.isSafeInteger(sequence) && sequence > 0) {
    return { client, sequence };
  }
  throw new HttpRefusal(
    400,
    'Expected ?client=ann&sequence=1, with a name in small letters and a number from 1.',
  );
}

export function readRequestBody(request: IncomingMessage): Promise<string> {
  const parts: Buffer[] = [];
  let length = 0;
  return new Promise((resolve, reject) => {
    request.on('error', reject);
    request.on('data', (part: Buffer) => {
      length += part.length;
      if (length <= maxBytes) parts.push(part);
      else reject(new HttpRefusal(413, `Expected at most ${maxBytes} bytes.`));
    });
    request.on('end', () => {
      const body = Buffer.concat(parts);
      if (isUtf8(body)) resolve(body.toString());
      else reject(new HttpRefusal(400, 'Expected text in UTF-8.'));
    });
  });
}

/** What an administrator asks for. */
interface Order {
  readonly voters?: readonly NodeId[];
  readonly leader?: NodeId;
  readonly cut?: readonly NodeId[];
  readonly isFull?: boolean;
}

export function parseAdminRequest(body: string, { nodes }: ClusterFile): Order {
  const isNode = (id: unknown) => typeof id === 'string' && Object.hasOwn(nodes, id);
  const areNodes = (ids: unknown): ids is NodeId[] => Array.isArray(ids) && ids.every(isNode);
  const areVoters = (ids: unknown) =>
    areNodes(ids) && ids.length > 0 && new Set(ids).size === ids.length;
  const fields = new Map<string, readonly [(value: unknown) => boolean, string]>([
    ['voters', [areVoters, 'a list of different nodes from the file of the cluster']],
    ['leader', [isNode, 'a node from the file of the cluster']],
    ['cut', [areNodes, 'a list of nodes from the file of the cluster']],
    ['isFull', [(value) => typeof value === 'boolean', 'true or false']],
  ]);
  const unknown = new HttpRefusal(400, 'Expected JSON with voters, leader, cut, or isFull.');
  const order = tryParseJson(body);
  if (!isRecord(order) || Object.keys(order).length === 0) throw unknown;
  for (const [name, value] of Object.entries(order)) {
    const [isRight, expected] = fields.get(name) ?? [];
    if (!isRight) throw unknown;
    if (!isRight(value)) throw new HttpRefusal(400, `Expected ${name} to be ${expected}.`);
  }
  return order;
}

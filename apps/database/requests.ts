// Parses the HTTP requests of the database, such as `PUT /x?if=1&client=ann&sequence=2`. An invalid
// request is refused with an HttpRefusal before it has changed anything.

import { isUtf8 } from 'node:buffer';
import type { IncomingMessage } from 'node:http';
import { isRecord } from '../../lib/node/canonical.ts';
import { tryParseJson } from '../../lib/files/lines.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { ClusterFile } from './cluster-file.ts';
import { deletedMarker, escapeForStore, isRegisteredClientName } from './commands.ts';

/** The longest value. Node.js itself limits the URL, and with it the key. */
const maxBodyBytes = 64_000;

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

/** Splits the URL by hand: `new URL` would turn `//users/z` into `z`, and `a\b` into `a/b`. */
export function parseRequestTarget(url: string): RequestTarget {
  // Node.js gives one character for each byte, so raw UTF-8 is percent-encoded to be decoded below.
  const ascii = url.replace(/[\x80-\xff]/g, (byte) => `%${byte.charCodeAt(0).toString(16)}`);
  // Both `/x?if=1` and `http://host/x?if=1` have the path `x` and the query `if=1`.
  const [, path, query = ''] = /^(?:http:\/\/[^/]*)?\/([^?]*)\??(.*)$/.exec(ascii) ?? [];
  if (path === undefined) throw new HttpRefusal(400, 'The request must have a path, such as `/x`.');

  // URLSearchParams would silently replace invalid UTF-8, so the query is decoded once as a check.
  // A `%` that begins no escape is allowed.
  const queryWithoutBarePercents = query.replace(/%(?![0-9a-f]{2})/gi, '');
  decodeOrRefuse(queryWithoutBarePercents);
  const parameters = new URLSearchParams(query);
  if (path !== '') return { key: decodeOrRefuse(path), parameters };

  // The key may also be given as `/?key=x`.
  const [key, ...others] = parameters.getAll('key');
  if (key === '' || others.length > 0) {
    throw new HttpRefusal(400, 'The `key` parameter must appear only once, and must not be empty.');
  }
  parameters.delete('key');
  return { key, parameters };
}

/** The path of the same request, in a form that no client rewrites when it follows a redirect. */
export function buildRedirectPath(key: string, parameters: URLSearchParams): string {
  const query = parameters.toString();
  // In a path, a client would take these keys for folders.
  if (key === '.' || key === '..') return query ? `/?key=${key}&${query}` : `/?key=${key}`;

  const path = `/${escapeForStore(key)}`;
  return query ? `${path}?${query}` : path;
}

function decodeOrRefuse(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw new HttpRefusal(400, 'The URL is not valid percent-encoded UTF-8.');
  }
}

/** A mistyped `?If=1` must not turn into a write without a condition. */
export function allowOnlyParameters(parameters: URLSearchParams, allowed: readonly string[]): void {
  for (const name of parameters.keys()) {
    if (!allowed.includes(name)) {
      const others = allowed.join(', ') || 'none';
      throw new HttpRefusal(
        400,
        `Unknown parameter '${name}'. Parameters allowed for this request: ${others}.`,
      );
    }
    if (parameters.getAll(name).length > 1) {
      throw new HttpRefusal(400, `The parameter '${name}' must appear only once.`);
    }
  }
}

/** Builds `x?` for GET, `x=1` for PUT, and `x=1 if x=0` for a PUT with `?if=0`. */
export function buildStoreCommand(
  method: string,
  key: string,
  value: string,
  parameters: URLSearchParams,
) {
  if (!['GET', 'PUT', 'DELETE'].includes(method)) {
    throw new HttpRefusal(405, 'A request for a key must use GET, PUT, or DELETE.');
  }
  allowOnlyParameters(parameters, [
    'client',
    'sequence',
    'exact',
    ...(method === 'GET' ? [] : ['if']),
  ]);

  const name = escapeForStore(key);
  if (method === 'GET') return `${name}?`;

  const storedValue = method === 'PUT' ? escapeForStore(value) : deletedMarker;
  const write = `${name}=${storedValue}`;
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
    'The `client` or `sequence` parameter is missing or invalid. Send both, as in `?client=ann&sequence=1`. The sequence number must be a positive integer. The client must be a session name from `POST /?session`, or a name of your own: a lowercase letter, followed by up to 63 letters and digits.',
  );
}

export function readRequestBody(request: IncomingMessage): Promise<string> {
  const parts: Buffer[] = [];
  let length = 0;
  return new Promise((resolve, reject) => {
    request.on('error', reject);
    request.on('data', (part: Buffer) => {
      length += part.length;
      if (length <= maxBodyBytes) parts.push(part);
      else reject(new HttpRefusal(413, `The request body must be at most ${maxBodyBytes} bytes.`));
    });
    request.on('end', () => {
      const body = Buffer.concat(parts);
      if (isUtf8(body)) resolve(body.toString());
      else reject(new HttpRefusal(400, 'The request body must be valid UTF-8 text.'));
    });
  });
}

/** What an administrator asks for. */
interface Order {
  readonly voters?: readonly NodeId[];
  /** The node to which leadership is to be transferred. */
  readonly leader?: NodeId;
  /** Simulates a broken network: the node sends nothing to these peers. */
  readonly cut?: readonly NodeId[];
  /** Simulates a full disk. */
  readonly isFull?: boolean;
}

export function parseAdminRequest(body: string, { nodes }: ClusterFile): Order {
  const isNode = (id: unknown) => typeof id === 'string' && Object.hasOwn(nodes, id);
  const areNodes = (ids: unknown): ids is NodeId[] => Array.isArray(ids) && ids.every(isNode);
  const areVoters = (ids: unknown) =>
    areNodes(ids) && ids.length > 0 && new Set(ids).size === ids.length;
  const isBoolean = (value: unknown) => typeof value === 'boolean';
  const fields = new Map<string, { isValid: (value: unknown) => boolean; expected: string }>([
    [
      'voters',
      {
        isValid: areVoters,
        expected: 'a non-empty array of distinct node names from cluster.json',
      },
    ],
    ['leader', { isValid: isNode, expected: 'a node name from cluster.json' }],
    ['cut', { isValid: areNodes, expected: 'an array of node names from cluster.json' }],
    ['isFull', { isValid: isBoolean, expected: 'true or false' }],
  ]);

  const unknownOrder = new HttpRefusal(
    400,
    'The request body must be a JSON object with one or more of these fields, and no others: "voters", "leader", "cut", "isFull".',
  );
  const order = tryParseJson(body);
  if (!isRecord(order) || Object.keys(order).length === 0) throw unknownOrder;

  for (const [name, value] of Object.entries(order)) {
    const field = fields.get(name);
    if (!field) throw unknownOrder;
    if (!field.isValid(value)) {
      throw new HttpRefusal(400, `The field "${name}" must be ${field.expected}.`);
    }
  }

  // Only the leader can carry these out. A redirect to it would take the other fields along.
  if (('voters' in order || 'leader' in order) && Object.keys(order).length > 1) {
    throw new HttpRefusal(400, 'A request with "voters" or "leader" must have no other field.');
  }
  return order;
}

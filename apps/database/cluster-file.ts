// Reads and writes cluster.json, which lists the nodes of a database and their addresses. All nodes
// of a cluster need the same file.

import { dirname } from 'node:path';
import { isRecord } from '../../lib/node/canonical.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import { UsageError } from '../../lib/terminal/flags.ts';
import { formatCommand, quoteForShell } from '../../lib/terminal/format-command.ts';
import { readLenientJson } from '../../lib/terminal/json-file.ts';
import { replaceFileDurably } from './files.ts';

export interface NetworkAddress {
  readonly host: string;
  readonly port: number;
}

export interface ClusterFile {
  /** The nodes with which the cluster starts. The others can be added later. */
  readonly voters: readonly NodeId[];
  /** For each node, where clients reach it, and where the other nodes do. */
  readonly nodes: Readonly<
    Record<NodeId, { readonly clients: NetworkAddress; readonly peers: NetworkAddress }>
  >;
  /** The password with which a node proves to its peers that it belongs to the cluster. */
  readonly secret: string;
}

const maxPort = 65_535;

const isLocal = ({ host }: NetworkAddress) => ['localhost', '127.0.0.1', '::1'].includes(host);

/** Returns once the file is durable, because no node would open its folder without the secret. */
export function writeClusterFile(path: string, cluster: ClusterFile): void {
  replaceFileDurably(path, Buffer.from(`${JSON.stringify(cluster, null, 2)}\n`));
}

/** Reads the file. Throws UsageError if it is missing, incomplete, or malformed. */
export function readClusterFile(path: string): ClusterFile {
  const { voters, nodes, secret } = (readClusterJson(path) ?? {}) as Partial<ClusterFile>;
  if (!voters || !nodes || secret === undefined) {
    throw new UsageError(
      `The cluster file ${path} is incomplete. It must have the fields "voters", "nodes", and "secret".`,
    );
  }

  const wrongType = describeWrongType({ voters, nodes, secret });
  if (wrongType !== undefined) throw new UsageError(`In the cluster file ${path}, ${wrongType}.`);

  const missing = voters.find((id) => !nodes[id]);
  if (missing !== undefined) {
    throw new UsageError(
      `The cluster file ${path} lists node ${missing} as a voter, but has no addresses for that node. Add its addresses under "nodes".`,
    );
  }

  const isOnOneComputer = () => Object.values(nodes).every(({ peers }) => isLocal(peers));
  if (secret.length < 16 && !isOnOneComputer()) {
    throw new UsageError(
      `The secret in ${path} is too short. It must have 16 or more characters, because at least one node has a peer address other than localhost.`,
    );
  }
  return { voters, nodes, secret };
}

/** People edit the file by hand, so its fields may not have the types that we declare. */
function describeWrongType(fields: Record<keyof ClusterFile, unknown>): string | undefined {
  const { voters, nodes, secret } = fields;
  if (!Array.isArray(voters)) return '"voters" must be an array of node names, such as ["A", "B"]';
  if (typeof secret !== 'string') return '"secret" must be a string';
  if (!isRecord(nodes)) return '"nodes" must be an object, with a field for each node';

  for (const [id, addresses] of Object.entries(nodes)) {
    if (isRecord(addresses) && isAddress(addresses.clients) && isAddress(addresses.peers)) continue;
    return `node ${id} must have "clients" and "peers", each with a "host", such as "localhost", and a "port" from 1 to ${maxPort}`;
  }
  return undefined;
}

function isAddress(address: unknown): boolean {
  if (!isRecord(address)) return false;
  // Without a host, Node.js would listen on every network interface.
  if (typeof address.host !== 'string' || address.host === '') return false;

  // Node.js can listen on a port in quotes, so we accept that, too.
  const port = typeof address.port === 'string' ? Number(address.port) : address.port;
  return typeof port === 'number' && Number.isInteger(port) && port >= 1 && port <= maxPort;
}

function readClusterJson(path: string): unknown {
  try {
    return readLenientJson(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    throw new UsageError(
      `No cluster was found, because the file ${path} does not exist. ` +
        'Use `--data` to choose the folder of an existing cluster, or create a new cluster with:\n' +
        `  ${formatCommand('cluster')} --data ${quoteForShell(dirname(path))}`,
    );
  }
}

// `raft-notebook cluster`: runs a cluster on this computer, each node in a process of its own, until Ctrl-C.

import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import type { ClusterFile } from '../host/cluster-file.ts';
import { readCluster } from '../host/cluster-file.ts';
import { Processes } from '../host/processes.ts';
import { typed } from '../lib/terminal/typed.ts';
import { root } from '../lib/root.ts';
import { inProject } from './project.ts';
import { subcommand, UsageError, wholeNumber } from '../lib/terminal/flags.ts';
import { Client } from '../host/client.ts';
import type { NodeFlags } from './node.ts';

const names = ['A', 'B', 'C', 'D', 'E', 'F', 'G'];

/** Where a running cluster takes orders, after the ports of all nodes. */
const orderPort = (port: number) => port + names.length + 1;

const help = `Type what should happen, or press Ctrl-C to end:
  set x 1     writes x; get x reads it
  crash B     ends B as kill -9 does; start B starts it again
  pause B     stops B for a while; resume B continues
  fill B      makes the disk of B full, so that B ends at its next write
  cut B       cuts B off from all others; cut B C cuts only the way from B to C; heal
  add D       starts D and makes it a voter; remove D
`;

interface Flags extends NodeFlags {
  readonly nodes: number;
  readonly port: number;
}

export const command = subcommand('cluster', 'Runs a database on this computer.')
  .argument('[order...]', 'what a cluster that is already running should do, such as: crash B')
  .option('--nodes <number>', 'how many nodes it starts with', wholeNumber(names.length), 3)
  .option('--data <folder>', 'the folder for everything that the nodes write', inProject('data'))
  .option(
    '--port <number>',
    'where it takes orders; A has the next port',
    wholeNumber(60_000),
    8000,
  )
  .option('--node <file>', 'your own node, from chapter 9 on, instead of our rules')
  .option('--loses-unsynced', 'make a crash undo the last second of writes, like a power failure')
  .action(async (order: readonly string[], { nodes, port, data, node, losesUnsynced }: Flags) => {
    if (order.length > 0) return tell(port, order);
    const file = join(data, 'cluster.json');
    if (!existsSync(file)) {
      mkdirSync(data, { recursive: true });
      writeFileSync(file, `${JSON.stringify(newCluster(nodes, port), null, 2)}\n`);
    }
    const flags = [
      '--data',
      data,
      ...(node === undefined ? [] : ['--node', node]),
      ...(losesUnsynced ? ['--loses-unsynced'] : []),
    ];
    const program = [join(root, 'bin/raft-notebook.js'), 'node', ...flags];
    const processes = new Processes(readCluster(file), program, (text) => console.log(text));
    const end = () => void processes.stop().then(() => process.exit());
    process.on('SIGINT', end).on('SIGTERM', end).on('SIGHUP', end);
    const { voters } = processes.cluster;
    for (const id of voters) processes.start(id);
    const { id } = await processes.leader(60_000);
    for (const voter of voters) console.log(`${voter}  ${processes.urlOf(voter)}`);
    console.log(
      `\nTry: curl -X PUT ${processes.urlOf(id)}x -d 1\n     curl ${processes.urlOf(id)}x\n`,
    );
    process.stdout.write(help);
    createServer(async (request, response) => {
      if (request.method === 'GET') {
        // The notebook shows it.
        response.setHeader('Access-Control-Allow-Origin', '*');
        response.end(JSON.stringify(await processes.states()));
        return;
      }
      // Only a browser says where a request comes from, and no website may give orders.
      const isOrder = request.headers.origin === undefined;
      const { ok, says } = isOrder
        ? await obey(processes, await text(request))
        : { ok: false, says: 'Expected an order from a terminal.' };
      response.writeHead(ok ? 200 : 400).end(says);
    })
      .on('error', ({ message }) => console.log(`Orders can only be typed here: ${message}`))
      .listen(orderPort(port), 'localhost');
    for await (const line of createInterface(process.stdin)) {
      console.log((await obey(processes, line)).says);
    }
  });

/** Passes an order to a running cluster. */
async function tell(port: number, order: readonly string[]): Promise<void> {
  const address = `http://localhost:${orderPort(port)}`;
  const response = await fetch(address, { method: 'POST', body: order.join(' ') }).catch(() => {
    throw new UsageError(
      `No cluster takes orders at ${address}. Start one with ${typed('cluster').replace(/ --$/, '')}.`,
    );
  });
  const says = await response.text();
  if (!response.ok) throw new UsageError(says);
  console.log(says);
}

/** The addresses of all nodes that it may ever have. Clients use one port of each, and the other nodes use another. */
export const newCluster = (nodes: number, port: number): ClusterFile => ({
  voters: names.slice(0, nodes),
  nodes: Object.fromEntries(
    names.map((name, place) => [
      name,
      {
        clients: { host: 'localhost', port: port + 1 + place },
        peers: { host: 'localhost', port: port + 101 + place },
      },
    ]),
  ),
  secret: randomBytes(16).toString('hex'),
});

/** Does what was typed, and says how it went. */
async function obey(processes: Processes, line: string) {
  try {
    return { ok: true, says: (await carryOut(processes, line.trim().split(/\s+/))) ?? 'OK' };
  } catch (error) {
    return { ok: false, says: error instanceof Error ? error.message : String(error) };
  }
}

async function carryOut(
  processes: Processes,
  [verb = '', id = '', ...others]: readonly string[],
): Promise<string | void> {
  const client = new Client(processes.cluster.voters.map((voter) => processes.urlOf(voter)));
  switch (verb) {
    case 'set':
      return client.set(id, others.join(' '));
    case 'get':
      return (await client.get(id)) ?? `There is no ${id}.`;
    case 'crash':
      return processes.crash(id);
    case 'start':
      return processes.start(id);
    case 'pause':
      return processes.pause(id);
    case 'resume':
      return processes.resume(id);
    case 'fill':
      return processes.fill(id);
    case 'cut':
      return processes.cut(id, others.length > 0 ? others : undefined);
    case 'heal':
      return processes.heal();
    case 'add':
      return processes.add(id);
    case 'remove':
      return processes.remove(id);
    default:
      throw new Error(help.trim());
  }
}

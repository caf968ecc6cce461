// `raft-notebook cluster`: runs a cluster on this computer, each node in a process of its own, until Ctrl-C.

import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { Option } from 'commander';
import { fixedMembersMessage } from '../../database/abilities.ts';
import type { NetworkAddress, ClusterFile } from '../../database/cluster-file.ts';
import { readClusterFile, writeClusterFile } from '../../database/cluster-file.ts';
import { makeFolderDurably } from '../../database/files.ts';
import { lockNodeFolder } from '../../database/folder.ts';
import { tryLock } from '../../database/lock.ts';
import { describeClusterAvailability } from '../../database/cluster-status.ts';
import { ClusterProcesses } from '../../database/processes.ts';
import { findCrossOriginProblem, plainTextHeaders } from '../../database/cross-origin.ts';
import { formatCommand } from '../../../lib/terminal/format-command.ts';
import { packageRoot } from '../../../lib/root.ts';
import { resolveInProject } from '../common/project.ts';
import { createSubcommand, UsageError, positiveIntegerUpTo } from '../../../lib/terminal/flags.ts';
import { Client } from '../../database/client.ts';
import type { NodeFlags } from './node.ts';
import { loadChosenNode, execOption, nodeOption } from './custom-node.ts';

const names = ['A', 'B', 'C', 'D', 'E', 'F', 'G'];

/** Where a running cluster takes orders, after the ports of all nodes. */
const orderPort = (port: number) => port + names.length + 1;

/** If an order takes longer, the next line is read anyway. It may be the one that brings back a majority. */
const patienceMs = 3000;

const help = `Type what should happen, or press Ctrl-C to end:
  set x 1     writes x; get x reads it; delete x
  crash B     ends B as kill -9 does; start B starts it again
  pause B     stops B for a while; resume B continues
  fill B      makes the disk of B full, so that B ends at its next write
  cut B       cuts B off from all others; cut B C cuts only the way from B to C; heal
`;

const helpWithMembers = `${help}  add D       starts D and makes it a voter; remove D\n`;

interface Flags extends NodeFlags {
  readonly nodes: number;
  readonly port: number;
  readonly own?: true;
}

export const command = createSubcommand('cluster', 'Runs a database on this computer.')
  .argument('[order...]', 'what a cluster that is already running should do, such as: crash B')
  .option('--nodes <number>', 'how many nodes it starts with', positiveIntegerUpTo(names.length), 3)
  .option(
    '--data <folder>',
    'the folder for everything that the nodes write',
    resolveInProject('data'),
  )
  .option(
    '--port <number>',
    `the base of its ports: A has this plus 1, B plus 2, and orders go to this plus ${orderPort(0)}`,
    positiveIntegerUpTo(60_000),
    8000,
  )
  .addOption(
    new Option('--own', 'your exercises, once chapter 8 is solved; --data is then data/own')
      .conflicts(['node', 'exec'])
      .implies({ data: resolveInProject('data/own') }),
  )
  .addOption(nodeOption())
  .addOption(execOption())
  .option('--loses-unsynced', 'make a crash undo the last second of writes, like a power failure')
  .action((order: readonly string[], flags: Flags) =>
    order.length > 0 ? tell(flags.port, order) : launch(flags),
  );

/** Checks the node before anything is written. Otherwise, each process would report the same mistake. */
async function prepare(flags: Flags) {
  if (!flags.own) {
    const { canChangeMembers, stop } = await loadChosenNode(flags);
    stop();
    return { ...(await open(flags)), canChangeMembers, node: flags.node };
  }
  const save = await (await import('./student-raft.ts')).prepareStudentRaft(flags.data);
  const opened = await open(flags);
  const node = save();
  const { canChangeMembers } = await loadChosenNode({ node });
  return { ...opened, canChangeMembers, node };
}

async function launch(flags: Flags): Promise<void> {
  const { port, data, exec, losesUnsynced } = flags;
  const { cluster, members, canChangeMembers, node } = await prepare(flags);
  const program = [
    join(packageRoot, 'bin/raft-notebook.js'),
    'node',
    '--data',
    data,
    ...(node === undefined ? [] : ['--node', node]),
    ...(exec === undefined ? [] : ['--exec', exec]),
    ...(losesUnsynced ? ['--loses-unsynced'] : []),
  ];
  const processes = new ClusterProcesses(cluster, program, (text) => console.log(text));
  const running = { processes, client: new Client(() => processes.urls()), canChangeMembers };
  const end = () => void processes.stop().then(() => process.exit());
  process.on('SIGINT', end).on('SIGTERM', end).on('SIGHUP', end);
  process.stdout.once('error', end);
  for (const id of members) processes.start(id);
  const leader = await processes.leader(15_000).catch(() => undefined);
  if (processes.urls().length === 0) throw new UsageError('No node could start.');
  createServer((request, response) => {
    serve(running, request, response).catch(() => response.writeHead(400).end());
  })
    .on('error', ({ message }) => console.log(`Orders can only be typed here: ${message}`))
    .listen(orderPort(port), 'localhost');
  for (const id of leader?.voters ?? members) console.log(`${id}  ${processes.urlOf(id)}`);
  const outlook = async () => describeClusterAvailability(await processes.statuses());
  const url = leader && `${processes.urlOf(leader.id)}x`;
  console.log(
    url ? `\nTry: curl -X PUT ${url} -d 1\n     curl ${url}\n` : `\n${await outlook()}\n`,
  );
  process.stdout.write(canChangeMembers ? helpWithMembers : help);
  for await (const line of createInterface(process.stdin)) {
    const outcome = obey(running, wordsOf(line));
    const early = await Promise.race([outcome, setTimeout(patienceMs)]);
    console.log(
      early?.says ?? `Still waiting for "${line}". ${await outlook()} You can go on typing.`,
    );
    if (!early) void outcome.then(({ says }) => console.log(`${line}: ${says}`));
  }
}

/** The cluster in the folder, and the nodes to start. It locks the folder, and writes a new file only if the ports are free. */
async function open(flags: Flags): Promise<{ cluster: ClusterFile; members: readonly string[] }> {
  const { nodes, port, data } = flags;
  const file = join(data, 'cluster.json');
  // The lock comes before the ports, because other ports are no help if this very cluster has them.
  const hasFolder = existsSync(data);
  if (hasFolder) await lockCluster(data);
  const isNew = !existsSync(file);
  const cluster = isNew ? createClusterConfig(nodes, port) : readClusterFile(file);
  // The founders may all have been removed since. Only the logs say who votes now, so every node that has one starts.
  const members = Object.entries(cluster.nodes).filter(
    ([id]) => cluster.voters.includes(id) || existsSync(join(data, id)),
  );
  for (const [id] of members.filter(([each]) => existsSync(join(data, each)))) {
    // It may have been started on its own. Each node takes its lock itself.
    const unlock = await lockNodeFolder(data, id);
    unlock();
  }
  for (const address of members.flatMap(([, { clients, peers }]) => [clients, peers])) {
    await expectFree(address, isNew ? 'choose another --port' : `change the ports in ${file}`);
  }
  await expectFree({ host: 'localhost', port: orderPort(port) }, 'choose another --port');
  const isGiven = (flag: string) => command.getOptionValueSource(flag) === 'cli';
  const isOther =
    (isGiven('nodes') && nodes !== cluster.voters.length) ||
    (isGiven('port') && port + 1 !== cluster.nodes.A?.clients.port);
  if (isOther) {
    console.log(
      `The nodes and their ports stay as in ${file}. For a new cluster, choose another --data.`,
    );
  }
  if (!hasFolder) {
    makeFolderDurably(data);
    // Now it can be locked. Another cluster may have been faster.
    return open(flags);
  }
  if (isNew) writeClusterFile(file, cluster);
  return { cluster, members: members.map(([id]) => id) };
}

async function lockCluster(data: string): Promise<void> {
  if (await tryLock(data)) return;
  throw new UsageError(
    `The cluster in ${data} is already running. Use that one, or stop it first. For a second cluster, choose another --data and --port.`,
  );
}

/** Throws UsageError if another program has the port. A node reports any other trouble with its address itself. */
function expectFree({ host, port }: NetworkAddress, advice: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const server = createServer().on('error', ({ code }: NodeJS.ErrnoException) => {
      if (code !== 'EADDRINUSE') return resolve();
      reject(
        new UsageError(
          `Port ${port} is taken, perhaps by another cluster. Stop that, or ${advice}.`,
        ),
      );
    });
    server.listen(port, host, () => server.close(() => resolve()));
  });
}

interface Running {
  readonly processes: ClusterProcesses;
  readonly client: Client;
  readonly canChangeMembers: boolean;
}

/** Shows the nodes to a notebook on this computer, and takes orders from other terminals. */
async function serve(running: Running, request: IncomingMessage, response: ServerResponse) {
  const { method, headers } = request;
  const objection = findCrossOriginProblem(headers, running.processes.cluster);
  if (objection) return response.writeHead(403, plainTextHeaders).end(objection);
  if (method === 'GET') {
    if (headers.origin) response.setHeader('Access-Control-Allow-Origin', headers.origin);
    const states = JSON.stringify(await running.processes.states());
    return response.writeHead(200, plainTextHeaders).end(states);
  }
  // Only a browser says where a request comes from, and no page may give orders.
  if (headers.origin !== undefined) {
    return response.writeHead(400, plainTextHeaders).end('Expected an order from a terminal.');
  }
  const body = await text(request);
  const words = body.startsWith('[') ? (JSON.parse(body) as unknown[]).map(String) : wordsOf(body);
  const { ok, says } = await obey(running, words);
  return response.writeHead(ok ? 200 : 400, plainTextHeaders).end(says);
}

/** The value of `set` is the rest of the line, with the spaces in it. */
const wordsOf = (line: string): readonly string[] =>
  /^(set)\s+(\S+)\s+(.*)$/s.exec(line.trim())?.slice(1) ?? line.trim().split(/\s+/);

/** Passes an order to a running cluster. */
async function tell(port: number, order: readonly string[]): Promise<void> {
  const address = `http://localhost:${orderPort(port)}`;
  // A list keeps the spaces in a key or a value. A single argument is a whole line.
  const body = order.length > 1 ? JSON.stringify(order) : order.join('');
  const response = await fetch(address, { method: 'POST', body }).catch(() => {
    throw new UsageError(
      `No cluster takes orders at ${address}. Start one with ${formatCommand('cluster').replace(/ --$/, '')}.`,
    );
  });
  const says = Buffer.from(await response.arrayBuffer()).toString();
  if (!response.ok) throw new UsageError(says);
  console.log(says);
}

/** The addresses of all nodes that it may ever have. Clients use one port of each, and the other nodes use another. */
export const createClusterConfig = (nodes: number, port: number): ClusterFile => ({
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
async function obey(running: Running, words: readonly string[]) {
  try {
    return { ok: true, says: (await carryOut(running, words)) ?? 'OK' };
  } catch (error) {
    return { ok: false, says: error instanceof Error ? error.message : String(error) };
  }
}

async function carryOut(
  { processes, client, canChangeMembers }: Running,
  [verb = '', id = '', ...others]: readonly string[],
): Promise<string | void> {
  if (!canChangeMembers && ['add', 'remove'].includes(verb)) throw new Error(fixedMembersMessage);
  switch (verb) {
    case 'set':
      return client.set(id, others.join(' '));
    case 'get':
      return (await client.get(id)) ?? `There is no ${id}.`;
    case 'delete':
      return client.delete(id);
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
      throw new Error((canChangeMembers ? helpWithMembers : help).trim());
  }
}

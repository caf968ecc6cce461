// `raft-notebook cluster` runs the database of chapter 13 on this computer until Ctrl-C, with one
// process for each node. The user controls it with "orders", such as `crash B`. An order is typed
// into the running command, or sent from another terminal with `raft-notebook cluster crash B`.
//
// Start here in this folder. node.ts is the command that each process runs, and replay.ts checks a
// run afterward. custom-node.ts and student-raft.ts supply a user's Raft in place of ours.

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
import { sendRequest } from '../../database/http-request.ts';
import {
  describeDeletedNode,
  listStartedNodes,
  writeStartedNodes,
} from '../../database/started-nodes.ts';
import { tryLock } from '../../../lib/files/lock.ts';
import { describeClusterAvailability } from '../../database/cluster-status.ts';
import { printsPathOf } from '../../database/prints.ts';
import { ClusterProcesses } from '../../database/processes.ts';
import { findCrossOriginProblem, plainTextHeaders } from '../../database/cross-origin.ts';
import { formatCommand } from '../../../lib/terminal/format-command.ts';
import { list } from '../../../lib/trace/format-values.ts';
import { packageRoot } from '../../../lib/files/root.ts';
import { resolveInProject } from '../common/project.ts';
import { createSubcommand, UsageError, positiveIntegerUpTo } from '../../../lib/terminal/flags.ts';
import { Client } from '../../database/client.ts';
import type { NodeFlags } from './node.ts';
import { hasCustomNode, loadChosenNode, execOption, nodeOption } from './custom-node.ts';

const nodeNames = ['A', 'B', 'C', 'D', 'E', 'F', 'G'];

/** Orders are sent to the port after the client ports of all nodes: 8008 for the base 8000. */
const orderPortOf = (basePort: number) => basePort + nodeNames.length + 1;

const firstLeaderTimeoutMs = 15_000;

/**
 * If an order takes longer than this, we read the next line anyway, because that line may be the
 * order that brings back a majority.
 */
const orderTimeoutMs = 3000;

const help = `Type a command, or press Ctrl-C to stop the cluster:
  set x 1     writes the key x; \`get x\` reads it; \`delete x\` deletes it
  crash B     kills node B, like \`kill -9\`; \`start B\` restarts it
  pause B     freezes B; \`resume B\` lets it continue
  fill B      fills B's disk, so that B crashes on its next write
  cut B       disconnects B; \`cut B C\` drops only messages from B to C
  heal        undoes all cuts
`;

const helpWithMembers = `${help}  add D       starts D and makes it a voter; \`remove D\` removes it\n`;

/** How many words an order has, including its verb. `set` and `cut` may have any number. */
const wordCounts = new Map([
  ['heal', 1],
  ...['get', 'delete', 'crash', 'start', 'pause', 'resume', 'fill', 'add', 'remove'].map(
    (verb) => [verb, 2] as const,
  ),
]);

interface Flags extends NodeFlags {
  readonly nodes: number;
  readonly port: number;
  readonly own?: true;
}

interface RunningCluster {
  /** The cluster's folder. */
  readonly data: string;
  readonly processes: ClusterProcesses;
  readonly client: Client;
  readonly canChangeMembers: boolean;
}

export const command = createSubcommand('cluster', 'Runs a replicated database on this computer.')
  .argument(
    '[command...]',
    'a command to send to a cluster that is already running, such as `crash B`',
  )
  .option(
    '--nodes <number>',
    'the number of nodes to start with',
    positiveIntegerUpTo(nodeNames.length),
    3,
  )
  .option(
    '--data <folder>',
    'the folder where the nodes store their data',
    resolveInProject('data'),
  )
  .option(
    '--port <number>',
    `the base port: node A listens on base+1, B on base+2, and so on; commands such as \`crash B\` go to base+${orderPortOf(0)}`,
    positiveIntegerUpTo(60_000),
    8000,
  )
  .addOption(
    new Option(
      '--own',
      'run the database on your own exercises (solve chapter 8 first); `--data` then defaults to data/own',
    )
      .conflicts(['node', 'exec'])
      .implies({ data: resolveInProject('data/own') }),
  )
  .addOption(nodeOption())
  .addOption(execOption())
  .option('--loses-unsynced', 'make a crash undo the last second of writes, like a power failure')
  .action((order: readonly string[], flags: Flags) =>
    order.length > 0 ? sendOrder(flags.port, order) : runCluster(flags),
  );

async function runCluster(flags: Flags): Promise<void> {
  const { cluster, members, canChangeMembers, nodeFile } = await prepareCluster(flags);
  const nodeCommand = buildNodeCommand(flags, nodeFile);
  const processes = new ClusterProcesses(cluster, nodeCommand, (line) => console.log(line));
  const client = new Client(() => processes.urls());
  const running = { data: flags.data, processes, client, canChangeMembers };

  const shutDown = () => void processes.stop().then(() => process.exit());
  process.on('SIGINT', shutDown).on('SIGTERM', shutDown).on('SIGHUP', shutDown);
  process.stdout.once('error', shutDown);

  // This comes first, because the prints help most if the nodes fail or elect no leader.
  if (flags.own || hasCustomNode(flags)) {
    const files = members.map((id) => printsPathOf(flags.data, id));
    console.log(`What your node prints is kept in ${list(files)}.`);
  }

  for (const id of members) {
    const refusal = describeDeletedNode(flags.data, id);
    if (refusal === undefined) processes.start(id);
    else console.error(refusal);
  }
  const leader = await processes.leader(firstLeaderTimeoutMs).catch(() => undefined);
  if (processes.urls().length === 0) throw new UsageError('None of the nodes could start.');
  startOrderServer(running, orderPortOf(flags.port));

  for (const id of leader?.voters ?? members) console.log(`${id}  ${processes.urlOf(id)}`);
  if (leader) {
    const keyUrl = `${processes.urlOf(leader.id)}x`;
    // In Windows PowerShell, a plain `curl` is an alias of another command.
    const curl = process.platform === 'win32' ? 'curl.exe' : 'curl';
    console.log(`\nTry: ${curl} -X PUT ${keyUrl} -d 1\n     ${curl} ${keyUrl}\n`);
  } else {
    console.log(`\n${describeClusterAvailability(await processes.statuses())}\n`);
  }
  process.stdout.write(canChangeMembers ? helpWithMembers : help);

  await readTypedOrders(running);
}

/**
 * Loads the node once before anything is written to the folder. Otherwise, each process would
 * report the same mistake.
 */
async function prepareCluster(flags: Flags) {
  const ignorePrints = () => undefined;

  // `--own` runs a Raft that is built from the student's exercises.
  if (!flags.own) {
    const { canChangeMembers, stop } = await loadChosenNode(flags, ignorePrints);
    stop();
    return { ...(await openClusterFolder(flags)), canChangeMembers, nodeFile: flags.node };
  }

  // The student's rules are checked first, but saved only once we hold the folder's lock.
  const { prepareStudentRaft } = await import('./student-raft.ts');
  const saveRules = await prepareStudentRaft(flags.data);
  const opened = await openClusterFolder(flags);
  const nodeFile = saveRules();
  const { canChangeMembers } = await loadChosenNode({ node: nodeFile }, ignorePrints);
  return { ...opened, canChangeMembers, nodeFile };
}

/** Returns the script and arguments for `raft-notebook node`, except for the node's name. */
function buildNodeCommand(
  { data, exec, losesUnsynced }: Flags,
  nodeFile: string | undefined,
): string[] {
  const args = [join(packageRoot, 'bin/raft-notebook.js'), 'node', '--data', data];
  if (nodeFile !== undefined) args.push('--node', nodeFile);
  if (exec !== undefined) args.push('--exec', exec);
  if (losesUnsynced) args.push('--loses-unsynced');
  return args;
}

/**
 * Locks the data folder, and returns its cluster and the nodes to start. A new folder and its
 * cluster.json are created only if the ports are free.
 */
async function openClusterFolder(
  flags: Flags,
): Promise<{ cluster: ClusterFile; members: readonly string[] }> {
  const { nodes, port, data } = flags;
  const file = join(data, 'cluster.json');

  // The lock is checked before the ports. If this very cluster is using them, the advice to choose
  // other ports would be wrong.
  const hasFolder = existsSync(data);
  if (hasFolder) await lockCluster(data);
  const isNew = !existsSync(file);
  const cluster = isNew ? createClusterConfig(nodes, port) : readClusterFile(file);

  // The file lists the first voters, who may all have been removed since. Only the logs say who
  // votes now, so every node that has a folder starts, too.
  const members = Object.entries(cluster.nodes).filter(
    ([id]) => cluster.voters.includes(id) || existsSync(join(data, id)),
  );
  const memberIds = members.map(([id]) => id);
  await assertNodesNotRunning(data, memberIds);

  const advice = isNew ? 'use `--port` to choose different ports' : `change the ports in ${file}`;
  for (const [, { clients, peers }] of members) {
    await assertPortFree(clients, advice);
    await assertPortFree(peers, advice);
  }
  await assertPortFree(
    { host: 'localhost', port: orderPortOf(port) },
    'use `--port` to choose different ports',
  );
  warnOfIgnoredFlags(flags, cluster, file);

  if (!hasFolder) {
    // There was no folder to lock, so the checks above ran without the lock. Repeat them with it,
    // because another cluster may have created the folder meanwhile.
    makeFolderDurably(data);
    return openClusterFolder(flags);
  }
  writeStartedNodes(data, isNew ? [] : listStartedNodes(data, cluster));
  if (isNew) writeClusterFile(file, cluster);
  return { cluster, members: memberIds };
}

/**
 * Assigns addresses to all nodes that the cluster may ever have. With the base port 8000, A listens
 * for clients on 8001 and for other nodes on 8101, B on 8002 and 8102, and so on.
 */
export const createClusterConfig = (voterCount: number, basePort: number): ClusterFile => ({
  voters: nodeNames.slice(0, voterCount),
  nodes: Object.fromEntries(
    nodeNames.map((name, position) => [
      name,
      {
        clients: { host: 'localhost', port: basePort + 1 + position },
        peers: { host: 'localhost', port: basePort + 101 + position },
      },
    ]),
  ),
  secret: randomBytes(16).toString('hex'),
});

async function lockCluster(data: string): Promise<void> {
  if (await tryLock(data)) return;
  throw new UsageError(
    `The cluster in the folder ${data} is already running. Use that cluster, or stop it before you start it again. To run a second cluster, choose a different \`--data\` folder and \`--port\`.`,
  );
}

/**
 * A node may have been started by hand. Taking its lock fails in that case. We release the lock at
 * once, because each node's process takes it again.
 */
async function assertNodesNotRunning(data: string, ids: readonly string[]): Promise<void> {
  for (const id of ids.filter((each) => existsSync(join(data, each)))) {
    const unlock = await lockNodeFolder(data, id);
    unlock();
  }
}

/**
 * Throws UsageError if another program has the port. Any other trouble with an address is left for
 * the node to report.
 */
function assertPortFree({ host, port }: NetworkAddress, advice: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const server = createServer().on('error', ({ code }: NodeJS.ErrnoException) => {
      if (code !== 'EADDRINUSE') return resolve();
      reject(
        new UsageError(
          `Port ${port} is already in use, possibly by another cluster. Stop the program that is using it, or ${advice}.`,
        ),
      );
    });
    server.listen(port, host, () => server.close(() => resolve()));
  });
}

/** An existing cluster.json takes precedence over `--nodes` and `--port`. */
function warnOfIgnoredFlags({ nodes, port }: Flags, cluster: ClusterFile, file: string): void {
  const isGiven = (flag: string) => command.getOptionValueSource(flag) === 'cli';
  const nodesDiffer = isGiven('nodes') && nodes !== cluster.voters.length;
  const portDiffers = isGiven('port') && port + 1 !== cluster.nodes.A?.clients.port;
  if (nodesDiffer || portDiffers) {
    console.log(
      `This cluster already exists, so its nodes and their ports come from ${file}, not from \`--nodes\` or \`--port\`. To create a new cluster, use \`--data\` to choose a different folder.`,
    );
  }
}

async function readTypedOrders(running: RunningCluster): Promise<void> {
  for await (const line of createInterface(process.stdin)) {
    const pendingResult = tryOrder(running, splitOrder(line));
    // The result is undefined if the timeout comes first.
    const result = await Promise.race([pendingResult, setTimeout(orderTimeoutMs)]);
    if (result) {
      console.log(result.message);
      continue;
    }

    const availability = describeClusterAvailability(await running.processes.statuses());
    console.log(
      `Still waiting for "${line}". ${availability} You can type more commands in the meantime.`,
    );
    void pendingResult.then(({ message }) => console.log(`${line}: ${message}`));
  }
}

function startOrderServer(running: RunningCluster, port: number): void {
  const server = createServer((request, response) => {
    handleRequest(running, request, response).catch(() => response.writeHead(400).end());
  });
  server.on('error', ({ message }) =>
    console.log(
      `The cluster cannot listen for commands from other terminals (${message}). You can still type commands here.`,
    ),
  );
  server.listen(port, 'localhost');
}

/**
 * A GET returns the states of the nodes, for the notebook in a browser on this computer. Any other
 * request is an order from `sendOrder`.
 */
async function handleRequest(
  running: RunningCluster,
  request: IncomingMessage,
  response: ServerResponse,
) {
  const { method, headers } = request;
  const problem = findCrossOriginProblem(headers, running.processes.cluster);
  if (problem) return response.writeHead(403, plainTextHeaders).end(problem);

  if (method === 'GET') {
    if (headers.origin) response.setHeader('Access-Control-Allow-Origin', headers.origin);
    const states = JSON.stringify(await running.processes.states());
    return response.writeHead(200, plainTextHeaders).end(states);
  }

  // A browser sends an Origin header, and a terminal doesn't. No web page may give orders.
  if (headers.origin !== undefined) {
    return response
      .writeHead(400, plainTextHeaders)
      .end('The cluster accepts commands only from a terminal, not from a web page.');
  }

  const body = await text(request);
  // The body is a JSON list of words, or a line as it would be typed.
  const args = body.startsWith('[')
    ? (JSON.parse(body) as unknown[]).map(String)
    : splitOrder(body);
  const { ok, message } = await tryOrder(running, args);
  return response.writeHead(ok ? 200 : 400, plainTextHeaders).end(message);
}

/** Sends an order to a cluster that is running in another terminal, and prints its answer. */
async function sendOrder(basePort: number, order: readonly string[]): Promise<void> {
  const address = `http://localhost:${orderPortOf(basePort)}`;
  // Several arguments are sent as JSON, which preserves the spaces in a key or a value. A single
  // argument is treated like a typed line.
  const body = order.length > 1 ? JSON.stringify(order) : order.join('');
  const response = await sendRequest(address, { method: 'POST', body }).catch(() => {
    // `npm run cluster --` needs no `--` if no arguments follow.
    const startCommand = formatCommand('cluster').replace(/ --$/, '');
    throw new UsageError(
      `No cluster is listening for commands at ${address}. To start a cluster, run:\n  ${startCommand}`,
    );
  });

  if (response.status !== 200) throw new UsageError(response.text);
  console.log(response.text);
}

/** Splits a line at spaces, except in the value of `set`: `set x a  b` sets x to `a  b`. */
function splitOrder(line: string): readonly string[] {
  const trimmed = line.trim();
  const setOrder = /^(set)\s+(\S+)\s+(.*)$/s.exec(trimmed);
  return setOrder ? setOrder.slice(1) : trimmed.split(/\s+/);
}

async function tryOrder(running: RunningCluster, args: readonly string[]) {
  try {
    const answer = await performOrder(running, args);
    return { ok: true, message: answer ?? 'OK' };
  } catch (error) {
    return { ok: false, message: error instanceof Error ? error.message : String(error) };
  }
}

/** Without this check, `crash A B` would answer OK, and leave B running. */
function assertNoExtraWords(verb: string, args: readonly string[]): void {
  const extraWords = args.slice(wordCounts.get(verb) ?? args.length);
  if (extraWords.length === 0) return;
  throw new Error(
    `Nothing was done, because \`${verb}\` does not expect "${extraWords.join(' ')}".`,
  );
}

function assertNotDeleted(data: string, id: string): void {
  const refusal = describeDeletedNode(data, id);
  if (refusal !== undefined) throw new Error(refusal);
}

/** `target` is a key for `set`, `get`, and `delete`, and otherwise the name of a node. */
async function performOrder(
  { data, processes, client, canChangeMembers }: RunningCluster,
  args: readonly string[],
): Promise<string | void> {
  const [verb = '', target = '', ...rest] = args;
  if (!canChangeMembers && ['add', 'remove'].includes(verb)) throw new Error(fixedMembersMessage);
  assertNoExtraWords(verb, args);

  switch (verb) {
    case 'set':
      return client.set(target, rest.join(' '));
    case 'get':
      return (await client.get(target)) ?? `The key ${target} does not exist.`;
    case 'delete':
      return client.delete(target);
    case 'crash':
      return processes.crash(target);
    case 'start':
      assertNotDeleted(data, target);
      processes.start(target);
      return processes.waitUntilResponding(target);
    case 'pause':
      return processes.pause(target);
    case 'resume':
      return processes.resume(target);
    case 'fill':
      return processes.fill(target);
    case 'cut':
      return processes.cut(target, rest.length > 0 ? rest : undefined);
    case 'heal':
      return processes.heal();
    case 'add':
      // An empty node grants votes, even before it has heard that it is a voter.
      assertNotDeleted(data, target);
      return processes.add(target);
    case 'remove':
      return processes.remove(target);
    default:
      throw new Error((canChangeMembers ? helpWithMembers : help).trim());
  }
}

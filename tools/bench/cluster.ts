// Benchmarks the key-value database of chapter 13 as three real processes on localhost. It measures
// writes per second, next to those of etcd if it is installed, and how long a node takes to catch
// up with a store that is full.

import type { ChildProcess } from 'node:child_process';
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Client } from '../../apps/database/client.ts';
import type { ClusterProcesses } from '../../apps/database/processes.ts';
import { maxStoreBytes } from '../../apps/database/store.ts';
import { packageRoot } from '../../lib/files/root.ts';
import { readCheckout } from './checkout.ts';
import { withDatabase } from './database.ts';
import { createScratchFolder } from './support.ts';

const nodes = ['A', 'B', 'C'];
const loadDurationMs = 5000;

/** The leader of a running cluster, and how to write to it. */
interface WriteTarget {
  /** Builds the HTTP request that sets a key to a value. */
  readonly put: (key: string, value: string) => { method: string; path: string; body: string };
  readonly port: number;
}

interface Throughput {
  readonly writesPerSecond: number;
  readonly p99Ms: number;
}

/** Runs concurrent clients. Each sends its next write as soon as its last write is answered. */
async function measureWrites({ put, port }: WriteTarget, clients: number): Promise<Throughput> {
  const agent = new Agent({ keepAlive: true, maxSockets: clients });
  const latenciesMs: number[] = [];

  const send = (writeNumber: number): Promise<void> => {
    const { method, path, body } = put(`key${writeNumber % 64}`, String(writeNumber));
    return new Promise((resolve, reject) => {
      const httpRequest = request({
        port,
        method,
        path,
        agent,
        headers: { 'Content-Length': body.length },
      });
      httpRequest.on('error', reject).on('response', (response) => {
        if (response.statusCode !== 200) {
          reject(
            new Error(
              `A write failed with HTTP status ${response.statusCode}. An election might have interrupted it.`,
            ),
          );
        }
        response.resume().on('end', resolve);
      });
      httpRequest.end(body);
    });
  };

  const startMs = performance.now();
  let writeCount = 0;
  const runClient = async () => {
    while (performance.now() < startMs + loadDurationMs) {
      const sentAtMs = performance.now();
      await send(writeCount++);
      latenciesMs.push(performance.now() - sentAtMs);
    }
  };
  await Promise.all(Array.from({ length: clients }, runClient));
  const seconds = (performance.now() - startMs) / 1000;
  agent.destroy();

  latenciesMs.sort((one, other) => one - other);
  const p99Ms = latenciesMs[Math.floor(latenciesMs.length * 0.99)] ?? NaN;
  return { writesPerSecond: latenciesMs.length / seconds, p99Ms };
}

/** Starts three nodes of our database, calls `use` with their leader, and cleans up. */
async function withDatabaseCluster<T>(
  use: (target: WriteTarget, processes: ClusterProcesses) => Promise<T>,
): Promise<T> {
  using data = createScratchFolder();
  return await withDatabase(
    data.path,
    readCheckout(packageRoot),
    nodes.length,
    async (processes) => {
      const { id } = await processes.leader();
      const port = processes.cluster.nodes[id]?.clients.port ?? 0;
      const put = (key: string, value: string) => ({ method: 'PUT', path: `/${key}`, body: value });
      return use({ port, put }, processes);
    },
  );
}

const base64 = (text: string) => Buffer.from(text).toString('base64');

/** Starts three nodes of etcd, calls `use` with their leader, and cleans up. */
async function withEtcdCluster<T>(use: (target: WriteTarget) => Promise<T>): Promise<T> {
  using data = createScratchFolder();
  const firstClientPort = 17_000;
  const firstPeerPort = 17_100;
  const peerUrlAt = (position: number) => `http://localhost:${firstPeerPort + position}`;
  const initialCluster = nodes.map((id, position) => `${id}=${peerUrlAt(position)}`).join();

  const children: ChildProcess[] = nodes.map((id, position) => {
    const clientUrl = `http://localhost:${firstClientPort + position}`;
    const flags = {
      name: id,
      'data-dir': join(data.path, id),
      'listen-client-urls': clientUrl,
      'advertise-client-urls': clientUrl,
      'listen-peer-urls': peerUrlAt(position),
      'initial-advertise-peer-urls': peerUrlAt(position),
      'initial-cluster': initialCluster,
      'log-level': 'error',
    };
    const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    return spawn('etcd', args, { stdio: 'ignore' });
  });

  try {
    const port = await waitForEtcdLeaderPort(firstClientPort);
    const put = (key: string, value: string) => ({
      method: 'POST',
      path: '/v3/kv/put',
      body: JSON.stringify({ key: base64(key), value: base64(value) }),
    });
    return await use({ port, put });
  } finally {
    for (const child of children) child.kill('SIGKILL');
    await setTimeout(200);
  }
}

/** Polls the nodes until a node reports its own member ID as the leader's. */
async function waitForEtcdLeaderPort(firstPort: number): Promise<number> {
  for (;;) {
    for (let port = firstPort; port < firstPort + nodes.length; port++) {
      const url = `http://localhost:${port}/v3/maintenance/status`;
      const response = await fetch(url, { method: 'POST', body: '{}' }).catch(() => undefined);
      const text = (await response?.text()) ?? '';
      const [, leader] = /"leader":"(\d+)"/.exec(text) ?? [];
      const [, member] = /"member_id":"(\d+)"/.exec(text) ?? [];
      if (leader !== undefined && leader === member) return port;
    }
    await setTimeout(100);
  }
}

interface NodeStatus {
  readonly currentTerm: number;
  readonly commitIndex: number;
  readonly pid: number;
  readonly receivedBytes: number;
}

const fetchStatus = async (processes: ClusterProcesses, id: string) =>
  (await (await fetch(processes.urlOf(id))).json()) as NodeStatus;

/** Returns the peak resident memory (VmHWM) of a process, or NaN on a system without /proc. */
function readPeakMegabytes(pid: number): number {
  const path = `/proc/${pid}/status`;
  const [, kibibytes] =
    /VmHWM:\s*(\d+)/.exec(existsSync(path) ? readFileSync(path, 'utf8') : '') ?? [];
  return Math.round((Number(kibibytes) * 1024) / 1e6);
}

/**
 * Fills the store to its size limit, restarts a follower, and adds a new node. Prints the time,
 * memory, and traffic that each of the two nodes needs to reach the leader's commit index.
 */
const benchFullStore = (valueBytes: number): Promise<void> =>
  withDatabaseCluster(async ({ port }, processes) => {
    let writeCount = 0;
    // `Client` retries after other errors, so this loop ends when the full store refuses a write.
    const writeUntilFull = async (client: Client) => {
      for (;;) await client.set(`key${writeCount++}`, 'v'.repeat(valueBytes));
    };
    const urls = () => [`http://localhost:${port}/`, ...processes.urls()];
    await Promise.allSettled(Array.from({ length: 16 }, () => writeUntilFull(new Client(urls))));

    const leader = (await processes.leader()).id;
    const { commitIndex, currentTerm } = await fetchStatus(processes, leader);
    console.log(
      `\nA store of ${maxStoreBytes / 1e6} MB is full after about ${writeCount} values of ${valueBytes} bytes, in term ${currentTerm}:`,
    );

    const measureCatchUp = async (label: string, id: string, startNode: () => unknown) => {
      const startMs = performance.now();
      await startNode();
      while (performance.now() < startMs + 120_000) {
        const status = await fetchStatus(processes, id).catch(() => undefined);
        if (status && status.commitIndex >= commitIndex) {
          const seconds = ((performance.now() - startMs) / 1000).toFixed(1);
          const received = (status.receivedBytes / 1e6).toFixed(1);
          return console.log(
            `  ${label.padEnd(24)} ${seconds} s, ${readPeakMegabytes(status.pid)} MB of memory, ${received} MB received, term ${status.currentTerm}`,
          );
        }
        await setTimeout(100);
      }
      throw new Error(`Node ${id} did not catch up within two minutes.`);
    };

    const follower = leader === 'A' ? 'B' : 'A';
    await processes.crash(follower);
    await measureCatchUp('a follower restarts', follower, () => processes.start(follower));

    // Adding a node may time out while the membership change goes on, so the error is ignored.
    await measureCatchUp('a new node catches up', 'D', () =>
      processes.add('D').catch(() => undefined),
    );
  });

/** Prints the writes per second of our database, and of etcd if it is installed. */
async function benchThroughput(): Promise<void> {
  console.log(
    '\nWrites per second through HTTP, three processes, and the slowest 1% take longer than:',
  );
  const measure = async (target: WriteTarget) => {
    const run = (clients: number) => measureWrites(target, clients);

    // A warm-up run. Until Node.js has optimized the hot code, the database is half as fast.
    await run(64);
    return [await run(1), await run(64)] as const;
  };

  const printRow = (label: string, results: readonly Throughput[]) => {
    const cells = results.map(
      ({ writesPerSecond, p99Ms }) => `${Math.round(writesPerSecond)} (${p99Ms.toFixed(1)} ms)`,
    );
    console.log(`  ${label.padEnd(24)} 1 client: ${cells[0]}, 64 clients: ${cells[1]}`);
  };

  printRow('chapter 13', await withDatabaseCluster(measure));

  const [version] = /\d+\.\d+\.\d+/.exec(String(spawnSync('etcd', ['--version']).stdout)) ?? [];
  if (version) printRow(`etcd ${version}`, await withEtcdCluster(measure));
  else console.log('  Skipping the comparison with etcd, because it is not on the PATH.');
}

export async function benchCluster(): Promise<void> {
  await benchThroughput();

  const valueBytes = 10_000;
  await benchFullStore(valueBytes);
}

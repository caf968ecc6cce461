// Measures a real cluster of chapter 13, beside one of etcd if that is installed.

import type { ChildProcess } from 'node:child_process';
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Client } from '../../apps/database/client.ts';
import { ClusterProcesses } from '../../apps/database/processes.ts';
import { maxStoreBytes } from '../../apps/database/store.ts';
import { createClusterConfig } from '../../apps/cli/database/cluster.ts';

const nodes = ['A', 'B', 'C'];
const loadMs = 5000;

interface Target {
  /** The name of a key, and its value, as a request. */
  readonly put: (key: string, value: string) => { method: string; path: string; body: string };
  readonly port: number;
}

interface Measured {
  readonly writesPerSecond: number;
  readonly p99Ms: number;
}

/** Lets clients write. Each sends its next request as soon as the last one is answered. */
async function load({ put, port }: Target, clients: number): Promise<Measured> {
  const agent = new Agent({ keepAlive: true, maxSockets: clients });
  const latencies: number[] = [];
  const send = (number: number): Promise<void> => {
    const { method, path, body } = put(`key${number % 64}`, String(number));
    return new Promise((resolve, reject) => {
      const sent = request({
        port,
        method,
        path,
        agent,
        headers: { 'Content-Length': body.length },
      });
      sent.on('error', reject).on('response', (response) => {
        if (response.statusCode !== 200) {
          reject(new Error(`A write got status ${response.statusCode}. Was there an election?`));
        }
        response.resume().on('end', resolve);
      });
      sent.end(body);
    });
  };
  const begun = performance.now();
  let next = 0;
  const client = async () => {
    while (performance.now() < begun + loadMs) {
      const asked = performance.now();
      await send(next++);
      latencies.push(performance.now() - asked);
    }
  };
  await Promise.all(Array.from({ length: clients }, client));
  const seconds = (performance.now() - begun) / 1000;
  agent.destroy();
  latencies.sort((one, other) => one - other);
  const p99Ms = latencies[Math.floor(latencies.length * 0.99)] ?? NaN;
  return { writesPerSecond: latencies.length / seconds, p99Ms };
}

/** Runs our cluster, and gives the test the port of the leader. */
async function withOurs<T>(
  use: (target: Target, processes: ClusterProcesses) => Promise<T>,
): Promise<T> {
  const data = mkdtempSync(join(tmpdir(), 'bench-'));
  const cluster = createClusterConfig(3, 16_000);
  writeFileSync(join(data, 'cluster.json'), JSON.stringify(cluster));
  const program = [join(__dirname, '../../bin/raft-notebook.js'), 'node', '--data', data];
  const processes = new ClusterProcesses(cluster, program, () => undefined);
  try {
    for (const id of nodes) processes.start(id);
    const { id } = await processes.leader(60_000);
    const port = cluster.nodes[id]?.clients.port ?? 0;
    return await use(
      {
        port,
        put: (key, value) => ({ method: 'PUT', path: `/${key}`, body: value }),
      },
      processes,
    );
  } finally {
    await processes.stop();
    rmSync(data, { recursive: true });
  }
}

const base64 = (text: string) => Buffer.from(text).toString('base64');

/** Runs three processes of etcd, and gives the test the port of the leader. */
async function withEtcd<T>(use: (target: Target) => Promise<T>): Promise<T> {
  const data = mkdtempSync(join(tmpdir(), 'bench-'));
  const clients = 17_000;
  const peers = 17_100;
  const peerOf = (place: number) => `http://localhost:${peers + place}`;
  const all = nodes.map((id, place) => `${id}=${peerOf(place)}`).join();
  const running: ChildProcess[] = nodes.map((id, place) => {
    const client = `http://localhost:${clients + place}`;
    const flags = {
      name: id,
      'data-dir': join(data, id),
      'listen-client-urls': client,
      'advertise-client-urls': client,
      'listen-peer-urls': peerOf(place),
      'initial-advertise-peer-urls': peerOf(place),
      'initial-cluster': all,
      'log-level': 'error',
    };
    const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    return spawn('etcd', args, { stdio: 'ignore' });
  });
  try {
    const port = await leaderOfEtcd(clients);
    const put = (key: string, value: string) => ({
      method: 'POST',
      path: '/v3/kv/put',
      body: JSON.stringify({ key: base64(key), value: base64(value) }),
    });
    return await use({ port, put });
  } finally {
    for (const child of running) child.kill('SIGKILL');
    await setTimeout(200);
    rmSync(data, { recursive: true });
  }
}

async function leaderOfEtcd(firstPort: number): Promise<number> {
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

interface Status {
  readonly currentTerm: number;
  readonly commitIndex: number;
  readonly pid: number;
  readonly receivedBytes: number;
}

const statusOf = async (processes: ClusterProcesses, id: string) =>
  (await (await fetch(processes.urlOf(id))).json()) as Status;

/** The most memory that a process has had. Only Linux tells it. */
function peakMegabytesOf(pid: number): number {
  const path = `/proc/${pid}/status`;
  const [, kibibytes] =
    /VmHWM:\s*(\d+)/.exec(existsSync(path) ? readFileSync(path, 'utf8') : '') ?? [];
  return Math.round((Number(kibibytes) * 1024) / 1e6);
}

/** Fills the store to its limit. Then a node restarts, and a new one joins. Prints what each needs until it has everything. */
const benchFullStore = (valueBytes: number): Promise<void> =>
  withOurs(async ({ port }, processes) => {
    let next = 0;
    // These clients ask again, so only a full store ends their work.
    const fill = async (client: Client) => {
      for (;;) await client.set(`key${next++}`, 'v'.repeat(valueBytes));
    };
    const urls = () => [`http://localhost:${port}/`, ...processes.urls()];
    await Promise.allSettled(Array.from({ length: 16 }, () => fill(new Client(urls))));
    const leader = (await processes.leader()).id;
    const { commitIndex, currentTerm } = await statusOf(processes, leader);
    console.log(
      `\nA store of ${maxStoreBytes / 1e6} MB is full after about ${next} values of ${valueBytes} bytes, in term ${currentTerm}:`,
    );
    const measure = async (what: string, id: string, begin: () => unknown) => {
      const begun = performance.now();
      await begin();
      while (performance.now() < begun + 120_000) {
        const status = await statusOf(processes, id).catch(() => undefined);
        if (status && status.commitIndex >= commitIndex) {
          const seconds = ((performance.now() - begun) / 1000).toFixed(1);
          const received = (status.receivedBytes / 1e6).toFixed(1);
          return console.log(
            `  ${what.padEnd(24)} ${seconds} s, ${peakMegabytesOf(status.pid)} MB of memory, ${received} MB received, term ${status.currentTerm}`,
          );
        }
        await setTimeout(100);
      }
      throw new Error(`${id} has not caught up after two minutes.`);
    };
    const follower = leader === 'A' ? 'B' : 'A';
    await processes.crash(follower);
    await measure('a follower restarts', follower, () => processes.start(follower));
    // The leader stops waiting for an answer after a while, but the change goes on.
    await measure('a new node catches up', 'D', () => processes.add('D').catch(() => undefined));
  });

/** Prints how many writes per second a real cluster handles, and how many etcd does, if it is installed. */
async function benchThroughput(): Promise<void> {
  console.log(
    '\nWrites per second through HTTP, three processes, and the slowest 1% take longer than:',
  );
  const measure = async (target: Target) => {
    const run = (clients: number) => load(target, clients);
    // Node.js compiles what runs often, so a database that has just started is only half as fast.
    await run(64);
    return [await run(1), await run(64)] as const;
  };
  const say = (what: string, all: readonly Measured[]) => {
    const each = all.map(
      ({ writesPerSecond, p99Ms }) => `${Math.round(writesPerSecond)} (${p99Ms.toFixed(1)} ms)`,
    );
    console.log(`  ${what.padEnd(24)} 1 client: ${each[0]}, 64 clients: ${each[1]}`);
  };
  say('chapter 13', await withOurs(measure));
  const [version] = /\d+\.\d+\.\d+/.exec(String(spawnSync('etcd', ['--version']).stdout)) ?? [];
  if (version) say(`etcd ${version}`, await withEtcd(measure));
  else console.log('  Skipping the comparison with etcd, because it is not on the PATH.');
}

export async function benchCluster(): Promise<void> {
  await benchThroughput();
  await benchFullStore(10_000);
}

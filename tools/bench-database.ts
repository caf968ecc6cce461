// Measures chapter 13: the rules in memory, and a real cluster beside one of etcd, if that is installed.

import type { ChildProcess } from 'node:child_process';
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Processes } from '../host/processes.ts';
import type { Effect, NodeEvent, RaftNode } from '../lib/node/contract.ts';
import { newCluster } from '../cli/cluster.ts';

const nodes = ['A', 'B', 'C'];

/**
 * Commits per second of three nodes in memory. There is always the same number of requests without an answer, and every
 * message arrives at once.
 */
export function commitsPerSecond(node: RaftNode, outstanding: number, commits: number): number {
  const states = new Map(
    nodes.map((id) => [
      id,
      node.init(
        id,
        nodes.filter((other) => other !== id),
      ),
    ]),
  );
  let events: (readonly [string, NodeEvent])[] = [['A', { type: 'ElectionTimeout' }]];
  let answers = 0;
  const perform = (effect: Effect) => {
    if (effect.type === 'send') events.push([effect.message.to, effect.message]);
    if (effect.type === 'answer') answers += 1;
  };
  const handleAll = () => {
    const batch = events;
    events = [];
    for (const [id, event] of batch) {
      const before = states.get(id);
      if (!before) continue;
      const { state, effects } = node.step(before, event);
      states.set(id, state);
      effects.forEach(perform);
    }
  };
  while (events.length > 0) handleAll();
  const begun = performance.now();
  for (let sent = 0; answers < commits; handleAll()) {
    for (; sent < answers + outstanding; sent++) {
      events.push(['A', { type: 'ClientRequest', command: `x=${sent}` }]);
    }
  }
  return (answers * 1000) / (performance.now() - begun);
}

interface Target {
  /** The name of a key, and its value, as a request. */
  readonly put: (key: string, value: string) => { method: string; path: string; body: string };
  readonly port: number;
}

interface Measured {
  readonly writesPerSecond: number;
  readonly p99Ms: number;
}

/** Lets clients write for a while. Each sends its next request as soon as the last one is answered. */
async function load(
  { put, port }: Target,
  clients: number,
  milliseconds: number,
): Promise<Measured> {
  const agent = new Agent({ keepAlive: true, maxSockets: clients });
  const latencies: number[] = [];
  const write = (client: number, value: number): Promise<void> => {
    const { method, path, body } = put(`key${client}`, String(value));
    return new Promise((resolve, reject) => {
      const sent = request({
        port,
        method,
        path,
        agent,
        headers: { 'Content-Length': body.length },
      });
      sent.on('error', reject).on('response', (response) => {
        if (response.statusCode !== 200) reject(new Error(`status ${response.statusCode}`));
        response.resume().on('end', resolve);
      });
      sent.end(body);
    });
  };
  const begun = performance.now();
  const client = async (number: number) => {
    for (let value = 0; performance.now() < begun + milliseconds; value++) {
      const asked = performance.now();
      await write(number, value);
      latencies.push(performance.now() - asked);
    }
  };
  await Promise.all(Array.from({ length: clients }, (_, number) => client(number)));
  const seconds = (performance.now() - begun) / 1000;
  agent.destroy();
  latencies.sort((one, other) => one - other);
  const p99Ms = latencies[Math.floor(latencies.length * 0.99)] ?? NaN;
  return { writesPerSecond: latencies.length / seconds, p99Ms };
}

/** Runs our cluster, and gives the test the port of the leader. */
async function withOurs<T>(use: (target: Target) => Promise<T>): Promise<T> {
  const data = mkdtempSync(join(tmpdir(), 'bench-'));
  const cluster = newCluster(3, 16_000);
  writeFileSync(join(data, 'cluster.json'), JSON.stringify(cluster));
  const program = [join(__dirname, '../bin/raft-notebook.js'), 'node', '--data', data];
  const processes = new Processes(cluster, program, () => undefined);
  try {
    for (const id of nodes) processes.start(id);
    const { id } = await processes.leader(60_000);
    const port = cluster.nodes[id]?.clients.port ?? 0;
    return await use({
      port,
      put: (key, value) => ({ method: 'PUT', path: `/${key}`, body: value }),
    });
  } finally {
    await processes.stop();
    rmSync(data, { recursive: true });
  }
}

const base64 = (text: string) => Buffer.from(text).toString('base64');

/** Runs three processes of etcd, and gives the test the port of the leader. */
async function withEtcd<T>(use: (target: Target) => Promise<T>): Promise<T> {
  const data = mkdtempSync(join(tmpdir(), 'bench-'));
  const [clients, peers] = [17_000, 17_100];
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

/** Prints how many writes per second a real cluster handles, and how many etcd does, if it is installed. */
export async function benchCluster(seconds = 5): Promise<void> {
  const hasEtcd = spawnSync('etcd', ['--version']).status === 0;
  console.log(
    '\nWrites per second through HTTP, three processes, and the slowest 1% take longer than:',
  );
  const measure = async (target: Target) => {
    // Node.js compiles what runs often, so a database that has just started is only half as fast.
    await load(target, 64, seconds * 1000);
    return [await load(target, 1, seconds * 1000), await load(target, 64, seconds * 1000)] as const;
  };
  const say = (what: string, all: readonly Measured[]) => {
    const each = all.map(
      ({ writesPerSecond, p99Ms }) => `${Math.round(writesPerSecond)} (${p99Ms.toFixed(1)} ms)`,
    );
    console.log(`  ${what.padEnd(24)} 1 client: ${each[0]}, 64 clients: ${each[1]}`);
  };
  say('chapter 13', await withOurs(measure));
  if (hasEtcd) say('etcd', await withEtcd(measure));
  else console.log('  To compare it with etcd, install that first.');
}

// A real cluster under faults: what clients are told must be linearizable, and the rules must do the same when they are replayed.
// It takes a minute, or as many as FAULT_MINUTES says.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import test from 'tape';
import { Processes } from '../../host/processes.ts';
import type { Operation } from '../../lib/checks/linearizability/operation.ts';
import { explain } from '../../lib/checks/linearizability/order.ts';
import { randomFrom } from '../../lib/cluster/random.ts';
import { Client } from '../../host/client.ts';
import { newCluster } from '../../cli/cluster.ts';
import { replayRecords } from '../../cli/replay.ts';
import { root } from '../../lib/root.ts';

const durationMs = Number(process.env.FAULT_MINUTES ?? 1) * 60_000;
const seed = Number(process.env.FAULT_SEED ?? Date.now() % 1_000_000);
const random = randomFrom(seed);

const data = mkdtempSync(join(tmpdir(), 'faults-'));
const cluster = newCluster(3, 15_000);
writeFileSync(join(data, 'cluster.json'), JSON.stringify(cluster));
const processes = new Processes(
  cluster,
  [join(root, 'bin/raft-notebook.js'), 'node', '--data', data],
  () => undefined,
);
const nodes = ['A', 'B', 'C', 'D'];

/** What clients did, by key. Each key is used only for a while, so that each history stays short. */
const histories = new Map<string, Operation[]>();

/** Writes and reads until the time is over. */
async function useCluster(name: string, end: number): Promise<void> {
  const client = new Client(nodes.map((id) => processes.urlOf(id)));
  for (let sequence = 1; performance.now() < end; sequence++) {
    const key = `${random.pick(['x', 'y'])}${Math.floor(performance.now() / 3000)}`;
    const value = `${name}n${sequence}`;
    const invoked = performance.now();
    const isRead = random.chance(0.5);
    const result = isRead ? ((await client.get(key)) ?? null) : value;
    if (!isRead) await client.set(key, value);
    const command = isRead ? `${key}?` : `${key}=${value}`;
    const answered = performance.now();
    const operation = { client: name, sequence, command, invoked, answered, result };
    histories.set(key, [...(histories.get(key) ?? []), operation]);
  }
}

/** Breaks something, and repairs it after a while. */
async function breakSomething(): Promise<void> {
  const node = random.pick(nodes);
  const other = random.pick(nodes.filter((each) => each !== node));
  const pauseMs = random.between(300, 1500);
  const faults: (() => Promise<void>)[] = [
    async () => {
      await processes.crash(node);
      await setTimeout(pauseMs);
      processes.start(node);
    },
    async () => {
      await processes.fill(node);
      await setTimeout(pauseMs);
      // It has ended, unless there was nothing to write.
      await processes.crash(node).catch(() => undefined);
      processes.start(node);
    },
    async () => {
      processes.pause(node);
      await setTimeout(pauseMs);
      processes.resume(node);
    },
    async () => {
      await processes.cut(node);
      await setTimeout(pauseMs);
      await processes.heal();
    },
    async () => {
      await processes.cut(node, [other]);
      await setTimeout(pauseMs);
      await processes.heal();
    },
    async () => {
      await processes.remove(node);
      await processes.add(node);
    },
  ];
  // Right after another fault, some of them are impossible.
  await random
    .pick(faults)()
    .catch(() => undefined);
}

test(`clients do not notice faults (seed ${seed})`, async (t) => {
  for (const id of cluster.voters) processes.start(id);
  try {
    await processes.leader(60_000);
    await processes.add('D');
    const end = performance.now() + durationMs;
    const clients = Array.from({ length: 16 }, (_, number) => useCluster(`k${number}`, end));
    let faults = 0;
    for (; performance.now() < end; faults++) await breakSomething();
    await processes.heal();
    const healed = performance.now();
    await processes.leader();
    t.comment(`a leader ${Math.round(performance.now() - healed)} ms after the last fault`);
    await Promise.all(clients);
    const all = [...histories.values()];
    const count = all.reduce((sum, { length }) => sum + length, 0);
    t.deepEqual(
      [...histories].filter(([, operations]) => !explain(operations)).map(([key]) => key),
      [],
      `${count} operations during ${faults} faults are linearizable`,
    );
    await processes.stop();
    const { problem, steps } = replayRecords(data);
    t.equal(problem, undefined, `the rules do the same in all ${steps} steps`);
  } finally {
    await processes.stop();
    if (process.env.FAULT_KEEP) t.comment(data);
    else rmSync(data, { recursive: true });
  }
});

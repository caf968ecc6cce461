// A real cluster under faults: what clients are told must be linearizable, and the rules must do the same when they are replayed.
// FAULT_MINUTES says for how long.

import { execFile } from 'node:child_process';
import { mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import test from 'tape';
import type { Operation } from '../../../lib/checks/operation.ts';
import { findLinearization } from '../../../lib/checks/linearizability/search.ts';
import { randomFrom } from '../../../lib/cluster/random.ts';
import { Client } from '../../../apps/database/client.ts';
import { createClusterConfig } from '../../../apps/cli/database/cluster.ts';
import { replayRecords } from '../../../apps/cli/database/replay.ts';
import { isNightly } from '../../tiers.ts';
import { nodeProgram, prepareProcesses } from './clusters.ts';

const durationMs = Number(process.env.FAULT_MINUTES ?? (isNightly ? 1 : 0.2)) * 60_000;
const seed = Number(process.env.FAULT_SEED ?? Date.now() % 1_000_000);
const random = randomFrom(seed);

const data = mkdtempSync(join(tmpdir(), 'faults-'));
const cluster = createClusterConfig(3, 15_000);
const processes = prepareProcesses(cluster, data);
const nodes = ['A', 'B', 'C', 'D'];

/** What clients did, by key. Each key is used only for a while, so that each history stays short. */
const histories = new Map<string, Operation[]>();

let isOver = false;

/** Writes and reads until the time is over. */
async function useCluster(name: string): Promise<void> {
  const client = new Client(nodes.map((id) => processes.urlOf(id)));
  for (let sequence = 1; !isOver; sequence++) {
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

/** What a node says when it refuses to start. */
const refusalOf = (node: string): Promise<string> =>
  promisify(execFile)(process.execPath, [...nodeProgram(data), node], { timeout: 30_000 }).then(
    () => '',
    ({ stderr }) => stderr,
  );

/** Right after a fault, an order may find no leader, or one that is busy with another change. */
async function insist(order: () => Promise<void>): Promise<void> {
  for (let tries = 1; tries < 20; tries++) {
    try {
      return await order();
    } catch {
      await setTimeout(200);
    }
  }
  await order();
}

function swap(one: string, other: string): void {
  renameSync(join(data, one), join(data, 'aside'));
  renameSync(join(data, other), join(data, one));
  renameSync(join(data, 'aside'), join(data, other));
}

async function swapFolders(t: test.Test): Promise<void> {
  const one = random.pick(nodes);
  const other = random.pick(nodes.filter((each) => each !== one));
  for (const node of [one, other]) await processes.crash(node).catch(() => undefined);
  swap(one, other);
  t.match(await refusalOf(one), new RegExp(`belongs to node ${other}`), 'a swap is refused');
  swap(one, other);
  for (const node of [one, other]) processes.start(node);
}

/** Wipes a folder, and then does what the refusal says. */
async function wipeFolder(t: test.Test): Promise<void> {
  const node = random.pick(nodes);
  await processes.crash(node).catch(() => undefined);
  // Only the disk is lost for good, so that everything up to here can be replayed.
  renameSync(join(data, node), join(data, 'aside'));
  t.match(await refusalOf(node), /has run before/, 'a wiped folder is refused');
  rmSync(join(data, 'aside', 'disk.log'));
  renameSync(join(data, 'aside'), join(data, node));
  await insist(() => processes.remove(node));
  rmSync(join(data, `${node}.receipt`));
  await insist(() => processes.add(node));
}

test(`clients do not notice faults (seed ${seed})`, async (t) => {
  for (const id of cluster.voters) processes.start(id);
  try {
    await processes.leader(60_000);
    await processes.add('D');
    const end = performance.now() + durationMs;
    const clients = Array.from({ length: 16 }, (_, number) => useCluster(`k${number}`));
    let faults = 0;
    for (; performance.now() < end; faults++) await breakSomething();
    await processes.heal();
    // These come last, because a replay ends where a node gets a new disk.
    await swapFolders(t);
    for (const node of nodes) await insist(() => processes.add(node));
    await wipeFolder(t);
    await breakSomething();
    isOver = true;
    await processes.heal();
    const healed = performance.now();
    await processes.leader();
    t.comment(`a leader ${Math.round(performance.now() - healed)} ms after the last fault`);
    await Promise.all(clients);
    const all = [...histories.values()];
    const count = all.reduce((sum, { length }) => sum + length, 0);
    t.deepEqual(
      [...histories].filter(([, operations]) => !findLinearization(operations)).map(([key]) => key),
      [],
      `${count} operations during ${faults} faults are linearizable`,
    );
    await processes.stop();
    const { problem, gap, steps } = replayRecords(data);
    t.equal(problem, undefined, `the rules do the same in ${steps} steps`);
    t.match(gap ?? '', /new disk|reached its size limit/, `until ${gap}`);
  } finally {
    isOver = true;
    await processes.stop();
    if (process.env.FAULT_KEEP) t.comment(data);
    else rmSync(data, { recursive: true });
  }
});

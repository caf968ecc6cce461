// A real cluster runs under random faults. What its clients are told must be linearizable, and the
// simulator must get the same results when it replays the events that the nodes have recorded.
// Each kind of fault happens once, and then random ones follow for FAULT_MINUTES. FAULT_SEED sets
// the seed, and FAULT_KEEP keeps the data folder.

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
import { unlistStartedNode } from './folders.ts';

const durationMs = Number(process.env.FAULT_MINUTES ?? (isNightly ? 1 : 0)) * 60_000;
/** Only a long run has the clients work without a pause, because each step has to be replayed. */
const isLongRun = durationMs > 0;
const seed = Number(process.env.FAULT_SEED ?? Date.now() % 1_000_000);
const random = randomFrom(seed);

const data = mkdtempSync(join(tmpdir(), 'faults-'));
const cluster = createClusterConfig(3, 15_000);
const processes = prepareProcesses(cluster, data);
/** The cluster starts with three voters, and the test adds D. */
const nodes = ['A', 'B', 'C', 'D'];

/** What the clients did, by key. */
const histories = new Map<string, Operation[]>();

let isOver = false;

/** Writes and reads at random until `isOver`, and adds each operation to `histories`. */
async function runClient(name: string): Promise<void> {
  const client = new Client(nodes.map((id) => processes.urlOf(id)));
  for (let sequence = 1; !isOver; sequence++) {
    // The keys change every three seconds, so that each history stays short enough to check.
    const key = `${random.pick(['x', 'y'])}${Math.floor(performance.now() / 3000)}`;
    const uniqueValue = `${name}n${sequence}`;
    const isRead = random.chance(0.5);
    const command = isRead ? `${key}?` : `${key}=${uniqueValue}`;

    const invoked = performance.now();
    let result: string | null = uniqueValue;
    if (isRead) result = (await client.get(key)) ?? null;
    else await client.set(key, uniqueValue);
    const answered = performance.now();

    const operation = { client: name, sequence, command, invoked, answered, result };
    histories.set(key, [...(histories.get(key) ?? []), operation]);
    if (!isLongRun) await setTimeout(200);
  }
}

const crashIfRunning = (node: string) => processes.crash(node).catch(() => undefined);

/** Returns a function for each kind of fault, which hits a random node, and repairs it later. */
function drawFaults() {
  const node = random.pick(nodes);
  const other = random.pick(nodes.filter((each) => each !== node));
  const faultMs = random.between(300, isLongRun ? 1500 : 500);
  return {
    async crash() {
      await processes.crash(node);
      await setTimeout(faultMs);
      processes.start(node);
    },
    async fillDisk() {
      await processes.fill(node);
      await setTimeout(faultMs);
      // The node has ended, unless it had nothing to write.
      await crashIfRunning(node);
      processes.start(node);
    },
    async pause() {
      processes.pause(node);
      await setTimeout(faultMs);
      processes.resume(node);
    },
    async isolate() {
      await processes.cut(node);
      await setTimeout(faultMs);
      await processes.heal();
    },
    async cutOneDirection() {
      await processes.cut(node, [other]);
      await setTimeout(faultMs);
      await processes.heal();
    },
    async removeAndAddBack() {
      await processes.remove(node);
      await processes.add(node);
    },
  };
}

const faultKinds = Object.keys(drawFaults());

async function breakSomething(kind = random.pick(faultKinds)): Promise<void> {
  const causeFault = drawFaults()[kind];
  // Right after another fault, some faults are impossible.
  await causeFault().catch(() => undefined);
}

/** Starts a node that should refuse to run, and returns its error message. */
const startExpectingRefusal = (node: string): Promise<string> =>
  promisify(execFile)(process.execPath, [...nodeProgram(data), node], { timeout: 30_000 }).then(
    () => '',
    ({ stderr }) => stderr,
  );

/** Tries up to 20 times, since right after a fault, there may be no leader, or a busy one. */
async function retry(changeVoters: () => Promise<void>): Promise<void> {
  for (let tries = 1; tries < 20; tries++) {
    try {
      return await changeVoters();
    } catch (error) {
      // An earlier try may have removed the node, although it got no answer.
      if (/nothing to remove/.test(error.message)) return;
      await setTimeout(200);
    }
  }
  await changeVoters();
}

function swapFolders(one: string, other: string): void {
  renameSync(join(data, one), join(data, 'aside'));
  renameSync(join(data, other), join(data, one));
  renameSync(join(data, 'aside'), join(data, other));
}

/** Checks that a node refuses to start with another node's folder, and then undoes the swap. */
async function checkSwappedFolders(t: test.Test): Promise<void> {
  const one = random.pick(nodes);
  const other = random.pick(nodes.filter((each) => each !== one));
  for (const node of [one, other]) await crashIfRunning(node);
  swapFolders(one, other);

  const refusal = await startExpectingRefusal(one);

  t.match(refusal, new RegExp(`belongs to node ${other}`), 'a swap is refused');

  swapFolders(one, other);
  for (const node of [one, other]) processes.start(node);
}

/** Checks that a node refuses to start without its folder, and adds it back with a new disk. */
async function checkWipedFolder(t: test.Test): Promise<void> {
  const node = random.pick(nodes);
  await crashIfRunning(node);
  renameSync(join(data, node), join(data, 'aside'));

  const refusal = await startExpectingRefusal(node);

  t.match(refusal, /has run before/, 'a wiped folder is refused');

  // Only the disk file is lost for good. The node's record comes back, because the replay needs it.
  rmSync(join(data, 'aside', 'disk.log'));
  renameSync(join(data, 'aside'), join(data, node));
  await retry(() => processes.remove(node));
  // The receipt and started.txt, next to the node's folder, tell the node that it has run before.
  rmSync(join(data, `${node}.receipt`));
  unlistStartedNode(data, node);
  await retry(() => processes.add(node));
}

test(`under random faults, all operations are linearizable, and the replay agrees (seed ${seed})`, async (t) => {
  for (const id of cluster.voters) processes.start(id);
  try {
    await processes.leader(60_000);
    await processes.add('D');

    // Sixteen clients keep working while one fault follows another.
    const clients = Array.from({ length: 16 }, (_, number) => runClient(`k${number}`));
    for (const kind of faultKinds) await breakSomething(kind);
    let faultCount = faultKinds.length;
    const end = performance.now() + durationMs;
    while (performance.now() < end) {
      await breakSomething();
      faultCount += 1;
    }
    await processes.heal();

    // Folders are swapped and wiped late, because a replay ends where a node gets a new disk.
    // folder.test.ts has the swap without processes, which will do for a short run.
    if (isLongRun) await checkSwappedFolders(t);
    // An earlier fault may have removed a node, and then failed to add it back.
    for (const node of nodes) await retry(() => processes.add(node));
    await checkWipedFolder(t);
    await breakSomething();

    // The cluster recovers, and each client finishes its last operation.
    isOver = true;
    await processes.heal();
    const healedAt = performance.now();
    await processes.leader();
    t.comment(`a leader ${Math.round(performance.now() - healedAt)} ms after the last fault`);
    await Promise.all(clients);

    const operationCount = [...histories.values()].flat().length;
    const nonlinearizableKeys = [...histories.keys()].filter(
      (key) => !findLinearization(histories.get(key)),
    );
    t.deepEqual(
      nonlinearizableKeys,
      [],
      `${operationCount} operations during ${faultCount} faults are linearizable`,
    );

    // A replay's `problem` is a fault of the cluster. Its `gap` says why it could go no further.
    await processes.stop();
    const { problem, gap, steps } = replayRecords(data);
    t.equal(problem, undefined, `the rules do the same in ${steps} steps`);
    // "node C restarted with a new disk", or "node A's record reached its size limit"
    t.match(gap ?? '', /new disk|reached its size limit/, `until ${gap}`);
  } finally {
    isOver = true;
    await processes.stop();
    if (process.env.FAULT_KEEP) t.comment(data);
    else rmSync(data, { recursive: true });
  }
});

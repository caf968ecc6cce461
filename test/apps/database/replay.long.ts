// Each real node keeps a *record* of the events that it handles, and a replay repeats them in the
// simulator. It reports a `problem` if the cluster did something that the rules would not do, and a
// `gap` if the records can't be followed any further, which is nobody's fault.

import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { clients } from '../../../chapters/09-clients/clients.ts';
import { replayRecords } from '../../../apps/cli/database/replay.ts';
import { packageRoot } from '../../../lib/files/root.ts';
import { createClusterConfig } from '../../../apps/cli/database/cluster.ts';
import { runCliIn } from '../cli/command.ts';
import { port, prepareProcesses, withCluster, withProcesses } from './clusters.ts';
import { createEmptyFolder, copyReleasedFolder, unlistStartedNode } from './folders.ts';

const nodes = ['A', 'B', 'C'];
const slow = { timeout: 120_000 };

test(
  "an earlier release's cluster keeps its data, takes a new disk, and replays without a problem",
  slow,
  async (t) => {
    const data = copyReleasedFolder(t);
    // A node writes its receipt, which proves that it has run, when it opens its folder.
    const receiptOf = (node: string) => join(data, `${node}.receipt`);

    await withCluster(data, [], async (processes, client) => {
      const values = [await client.get('x'), await client.get('y'), await client.get('z')];
      t.deepEqual(values, ['2', 'two words', '3'], 'x, y, and z are as that release left them');

      const leader = await processes.leader();
      const follower = leader.id === 'A' ? 'B' : 'A';
      // Keep reading until all three nodes have opened their folders.
      while (!nodes.every((node) => fs.existsSync(receiptOf(node)))) await client.get('x');

      // The follower misses a write, is removed, and comes back without its disk.
      await processes.crash(follower);
      await client.set('x', '4');
      await processes.remove(follower);
      fs.rmSync(join(data, follower, 'disk.log'));
      fs.rmSync(receiptOf(follower));
      unlistStartedNode(data, follower);
      await processes.add(follower);

      t.equal(await client.get('x'), '4');
    });

    const { problem, gap, steps } = replayRecords(data);

    t.equal(problem, undefined, `no problem in ${steps} steps`);
    // "node B restarted with a new disk", or "the record was written by an earlier version of …"
    t.match(gap ?? '', /new disk|earlier version/);
  },
);

/** Edits the records so that they claim to come from the built-in node. */
function markAsBuiltIn(data: string) {
  for (const node of nodes) {
    const path = join(data, node, 'record.jsonl');
    const text = fs.readFileSync(path, 'utf8');
    fs.writeFileSync(path, text.replaceAll('"isOwn":true', '"isOwn":false'));
  }
}

test(
  "a cluster that ran a user's own node can be replayed only with that node",
  slow,
  async (t) => {
    // Chapter 9's node, `clients`, stands in for the user's.
    const data = createEmptyFolder(t);
    const flags = ['--node', join(packageRoot, 'chapters/09-clients/clients.ts')];
    await withCluster(data, flags, async (processes, client) => {
      await client.set('x', '1');
      const leader = await processes.leader();
      await processes.crash(leader.id);
      t.equal(await client.get('x'), '1');
    });

    const { problem, gap, steps } = replayRecords(data, undefined, clients);
    t.deepEqual([problem, gap], [undefined, undefined], `no problem or gap in ${steps} steps`);

    const withoutNode = replayRecords(data);
    t.equal(withoutNode.problem, undefined);
    t.match(withoutNode.gap ?? '', /pass the same program with `--node`/);

    markAsBuiltIn(data);
    const withWrongRules = replayRecords(data);
    // "After step 5: node A received {…}, but the message sent in the replay was {…}"
    t.match(withWrongRules.problem ?? '', /After step/, 'other rules are noticed');
  },
);

test('with large values, every step is checked, and the trace stops at 20 MB', async (t) => {
  const data = createEmptyFolder(t);
  // Each space is stored as %20, so the store grows to almost 12 MB. A snapshot doubles that.
  await withProcesses(prepareProcesses(createClusterConfig(1, port), data), async (_, client) => {
    for (let key = 0; key < 60; key++) await client.set(`k${key}`, ' '.repeat(64_000));
  });

  // Copies of the store after each write would take 700 MB.
  const command = [join(packageRoot, 'bin/raft-notebook.js'), 'replay', '--data', data, '--print'];
  const { status, stdout } = spawnSync(process.execPath, ['--max-old-space-size=400', ...command], {
    encoding: 'utf8',
  });

  t.equal(status, 0, 'the command gets by with 400 MB of memory');
  const [, steps] = /^The rules reproduce all (\d+) recorded steps/.exec(stdout);
  const trace = fs.readFileSync(join(data, 'run.trace.jsonl'), 'utf8');
  t.ok(
    trace.length > 10_000_000 && trace.length <= 20_000_000,
    `the trace has ${trace.length} bytes`,
  );
  // The header has one line, and so has each step.
  const tracedSteps = trace.trimEnd().split('\n').length - 1;
  // "The trace has only steps 1 to 14, because a trace is limited to 20 MB. …"
  t.match(stdout, new RegExp(`only steps 1 to ${tracedSteps},`));

  const lastPart = replayRecords(data, Number(steps) - 1);

  t.equal(lastPart.trace, undefined, 'at the end, the state alone is too large');
  t.match(lastPart.sizeNotice, /^No trace was written/);
});

test('the command replaces an earlier trace, but no other file', async (t) => {
  const data = copyReleasedFolder(t);
  const file = join(data, 'run.trace.jsonl');
  const replay = () => runCliIn(data, ['replay', '--data', data, '--print']).status;

  t.deepEqual([replay(), replay()], [0, 0]);

  fs.writeFileSync(file, 'My notes');

  t.equal(replay(), 2);
  t.equal(fs.readFileSync(file, 'utf8'), 'My notes');
});

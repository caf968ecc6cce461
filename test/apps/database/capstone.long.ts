// The capstone is a Raft that a student writes from scratch, with only the paper's Figure 2. These
// tests run such a node as the real database, with a process for each node: either from TypeScript
// (`--node`), or as a program in another language (`--exec`).

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import test from 'tape';
import { createClusterConfig } from '../../../apps/cli/database/cluster.ts';
import { packageRoot } from '../../../lib/files/root.ts';
import { isNightly } from '../../tiers.ts';
import { port, prepareProcesses, withCluster } from './clusters.ts';
import { createEmptyFolder } from './folders.ts';

const pythonCommand = `python3 "${join(packageRoot, 'test/plain/raft.py')}"`;
const needsPython = { skip: spawnSync('python3', ['--version']).status !== 0 };
const slow = { timeout: 240_000 };

function runCli(...args: string[]) {
  const program = [join(packageRoot, 'bin/raft-notebook.js'), ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, program, { encoding: 'utf8' });
  return { status, output: stdout + stderr };
}

const nodes = [
  { language: 'Python', flags: ['--exec', pythonCommand], options: { ...slow, ...needsPython } },
];

// In CI, test/apps/cli/database/student-raft.long.ts takes a node in TypeScript through such steps.
if (isNightly) {
  const flags = ['--node', join(packageRoot, 'test/plain/figure-2.ts')];
  nodes.push({ language: 'TypeScript', flags, options: slow });
}

for (const { language, flags, options } of nodes) {
  test(
    `a ${language} capstone keeps its writes, and refuses membership changes`,
    options,
    async (t) => {
      const data = createEmptyFolder(t);
      const keys = Array.from({ length: 20 }, (_, number) => `key ${number}`);
      const values = keys.map((key) => `value of ${key}`);
      const readAllKeys = (client) => Promise.all(keys.map((key) => client.get(key)));

      await withCluster(data, flags, async (processes, client) => {
        // The leader is killed once the tenth of the 20 writes is acknowledged.
        const writes = keys.map((key, index) => client.set(key, values[index]));
        await writes[9];
        const firstLeader = await processes.leader();
        await processes.crash(firstLeader.id);
        await Promise.all(writes);

        t.deepEqual(await readAllKeys(client), values, 'after kill -9');

        // Figure 2 has neither membership changes nor leadership transfer.
        const newLeader = await processes.leader();
        const url = processes.urlOf(newLeader.id);
        for (const body of ['{"voters":["A","B"]}', '{"leader":"A"}']) {
          const response = await fetch(url, { method: 'POST', body });
          const reason = await response.text();

          t.equal(response.status, 400, body);
          t.match(reason, /cannot change the cluster membership or transfer leadership/);
        }
      });

      // A new cluster starts from the same data folder.
      await withCluster(data, flags, async (_, client) => {
        t.deepEqual(await readAllKeys(client), values, 'after a restart');
      });

      t.ok(existsSync(join(data, 'A.prints.txt')), 'a node has a file for its prints');

      // The steps that the clusters have recorded can be replayed.
      const replay = runCli('replay', '--data', data, ...flags);
      t.match(replay.output, /^The rules reproduce all/);

      // A fourth node can't join, because that takes a membership change.
      const fourthNode = runCli('node', 'D', '--data', data, ...flags);
      t.match(
        fourthNode.output,
        /^Node D cannot start, because it is not one of the cluster's initial voters/,
      );
    },
  );
}

test('a program that crashes or prints nonsense gets a one-line refusal', slow, (t) => {
  const data = join(createEmptyFolder(t), 'data');
  const state = '"state":{"id":"A","role":"follower"}';
  const cases = [
    { command: 'read line; echo oops >&2; exit 1', message: /failed on init: oops\n$/ },
    {
      command: 'read line; echo hello; read line',
      // '… failed on init: expected {"state": …, "effects": […]}, but it printed: hello'
      message: /failed on init: expected .* printed: hello\n$/,
    },
    {
      // This program's `send` effect has no message.
      command: `while read line; do echo '{${state},"effects":[{"type":"send"}]}'; done`,
      message: /expected an effect that the protocol defines/,
    },
  ];

  for (const { command, message } of cases) {
    const { status, output } = runCli('cluster', '--data', data, '--exec', command);

    t.match(output, message);
    t.deepEqual(
      [status, output.split('\n').length, existsSync(data)],
      [2, 2, false],
      'the exit code is 2, the output is one line and its newline, and no data folder is made',
    );
  }
  t.end();
});

/**
 * Whether any of these comma-separated processes still runs. A zombie (state Z) doesn't count,
 * because a container may have no process that collects zombies.
 */
function isAnyRunning(pids: string) {
  const states = spawnSync('ps', ['-o', 'stat=', '-p', pids], { encoding: 'utf8' }).stdout;
  return /^\s*[^Z\s]/m.test(states);
}

test('a program and its children end with their node', { ...slow, ...needsPython }, async (t) => {
  const data = createEmptyFolder(t);
  const pidFile = join(data, 'pids');
  writeFileSync(pidFile, '');
  // The program starts a `sleep`, and records that child's ID and its own. Unlike Python, `sleep`
  // does not end when its input closes.
  const command = `sleep 300 & echo $! $$ >> "${pidFile}"; exec ${pythonCommand}`;

  const processes = prepareProcesses(createClusterConfig(1, port), data, ['--exec', command]);
  processes.start('A');
  await processes.waitUntilResponding('A');
  await processes.stop();

  // The processes get up to five seconds to end.
  const pids = readFileSync(pidFile, 'utf8').trim().split(/\s+/).join(',');
  for (let count = 0; count < 100 && isAnyRunning(pids); count++) await setTimeout(50);
  t.notOk(isAnyRunning(pids), pids);
});

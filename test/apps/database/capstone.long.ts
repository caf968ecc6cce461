// A node with only Figure 2 runs as the real database, in TypeScript or as a program.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import test from 'tape';
import { packageRoot } from '../../../lib/root.ts';
import { withCluster } from './clusters.ts';
import { createEmptyFolder } from './folders.ts';

const python = `python3 "${join(packageRoot, 'test/plain/raft.py')}"`;
const needsPython = { skip: spawnSync('python3', ['--version']).status !== 0 };
const slow = { timeout: 240_000 };

function run(...args: string[]) {
  const program = [join(packageRoot, 'bin/raft-notebook.js'), ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, program, { encoding: 'utf8' });
  return { status, output: stdout + stderr };
}

const nodes = [
  ['TypeScript', ['--node', join(packageRoot, 'test/plain/figure-2.ts')], slow],
  ['Python', ['--exec', python], { ...slow, ...needsPython }],
] as const;

for (const [language, flags, options] of nodes) {
  test(`a capstone node in ${language} keeps every acknowledged write`, options, async (t) => {
    const data = createEmptyFolder(t);
    const keys = Array.from({ length: 20 }, (_, number) => `key ${number}`);
    const values = keys.map((key) => `value of ${key}`);
    await withCluster(data, flags, async (processes, client) => {
      const writes = keys.map((key, place) => client.set(key, values[place]));
      await writes[9];
      const { id } = await processes.leader();
      await processes.crash(id);
      await Promise.all(writes);
      t.deepEqual(await Promise.all(keys.map((key) => client.get(key))), values, 'after kill -9');

      const url = processes.urlOf((await processes.leader()).id);
      for (const body of ['{"voters":["A","B"]}', '{"leader":"A"}']) {
        const response = await fetch(url, { method: 'POST', body });
        t.equal(response.status, 400, body);
        t.match(
          await response.text(),
          /cannot change the cluster membership or transfer leadership/,
        );
      }
    });
    await withCluster(data, flags, async (_, client) => {
      t.deepEqual(await Promise.all(keys.map((key) => client.get(key))), values, 'after a restart');
    });
    t.match(run('replay', '--data', data, ...flags).output, /^The rules reproduce all/);
    t.match(
      run('node', 'D', '--data', data, ...flags).output,
      /^Node D cannot start, because it is not one of the cluster's initial voters/,
    );
  });
}

test('a program that crashes or prints nonsense gets one message', slow, (t) => {
  const data = join(createEmptyFolder(t), 'data');
  const state = '"state":{"id":"A","role":"follower"}';
  for (const [command, message] of [
    ['read line; echo oops >&2; exit 1', /failed on init: oops\n$/],
    ['read line; echo hello; read line', /failed on init: expected .* printed: hello\n$/],
    [`while read line; do echo '{${state},"effects":[{"type":"send"}]}'; done`, /an effect/],
  ] as const) {
    const { status, output } = run('cluster', '--data', data, '--exec', command);
    t.match(output, message);
    t.deepEqual([status, output.split('\n').length, existsSync(data)], [2, 2, false]);
  }
  t.end();
});

test('a program ends when its node is killed', { ...slow, ...needsPython }, async (t) => {
  const data = createEmptyFolder(t);
  const file = join(data, 'pids');
  // Unlike Python, `sleep` does not end with its input.
  const command = `sleep 300 & echo $! $$ >> "${file}"; exec ${python}`;
  writeFileSync(file, '');
  await withCluster(data, ['--exec', command], (_, client) => client.set('x', '1'));
  const pids = readFileSync(file, 'utf8').trim().split(/\s+/).join(',');
  // In a container, nobody may collect a process that has ended.
  const isRunning = () =>
    /^\s*[^Z\s]/m.test(spawnSync('ps', ['-o', 'stat=', '-p', pids], { encoding: 'utf8' }).stdout);
  for (let count = 0; count < 100 && isRunning(); count++) await setTimeout(50);
  t.notOk(isRunning(), pids);
});

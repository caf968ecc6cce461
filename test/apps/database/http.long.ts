// What a real node tells its clients: exact keys and values, and a refusal for whatever is wrong.

import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:http';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import test from 'tape';
import { createClusterConfig } from '../../../apps/cli/database/cluster.ts';
import { replayRecords } from '../../../apps/cli/database/replay.ts';
import { Client } from '../../../apps/database/client.ts';
import { unescapeForDisplay } from '../../../apps/database/commands.ts';
import { port, prepareProcesses } from './clusters.ts';

const data = mkdtempSync(join(tmpdir(), 'http-'));
// With a single voter, a busy machine causes no elections.
const cluster = createClusterConfig(1, port);
const processes = prepareProcesses(cluster, data);
const client = new Client(() => processes.urls());

/** The status and the body. Unlike `fetch`, it sends the path and the headers as they are. */
async function ask(method: string, path: string, body = '', headers = {}) {
  const sent = request({ host: 'localhost', port: port + 1, method, path, headers, agent: false });
  const [response] = (await once(sent.end(body), 'response')) as [IncomingMessage];
  return [response.statusCode, await text(response)] as const;
}
const statusOf = async (...args: Parameters<typeof ask>) => (await ask(...args))[0];

test('a node starts and leads', async (t) => {
  processes.start('A');
  t.equal((await processes.leader(60_000)).id, 'A');
});

test('keys and values come back exactly', async (t) => {
  const keys = ['//users/z', '/z', '/a\\b', '/a/b', '/a/../b', '/b'];
  for (const key of keys) await ask('PUT', key, key);
  for (const key of keys) t.equal(await client.get(key.slice(1)), key);
  const texts = ['.', '..', ' a \n\n', '\uFEFFé', 'a+b=c? if %41', '<deleted>', 'no'];
  await Promise.all(texts.map((each) => client.set(each, each)));
  for (const each of texts) t.equal(await client.get(each), each);
  t.deepEqual(await ask('GET', '/b'), [200, '/b\n']);
  t.deepEqual(await ask('GET', '/b?exact'), [200, '/b']);
});

test('a deleted key has no value', async (t) => {
  await client.set('gone', '1');
  t.equal(await statusOf('DELETE', '/gone?if=2'), 412);
  await client.delete('gone');
  t.equal(await client.get('gone'), undefined);
  t.equal(await statusOf('PUT', '/gone?if=%3Cdeleted%3E', '2'), 412);
});

test('the size of a value is counted before escaping', async (t) => {
  t.equal(await statusOf('PUT', '/long', 'é'.repeat(32_000)), 200);
  t.equal(await statusOf('PUT', '/long', 'é'.repeat(32_001)), 413);
});

test('a wrong request is refused and changes nothing', async (t) => {
  t.equal(await statusOf('PUT', '/x?client=ann&sequence=2', '1'), 200);
  t.equal(await statusOf('PUT', '/x?client=ann&sequence=2', '2'), 409, 'another value');
  t.equal(await statusOf('PUT', '/z?client=ann&sequence=2', '1'), 409, 'another key');
  t.equal(await statusOf('GET', '/z?client=ann&sequence=2'), 409, 'a read');
  t.equal(await statusOf('PUT', '/x?client=ann&sequence=1', '2'), 409, 'an old number');
  const race = ['1', '2'].map((value) => statusOf('PUT', '/y?client=ben&sequence=1', value));
  t.deepEqual(new Set(await Promise.all(race)), new Set([200, 409]), 'at the same time');
  for (const query of ['If=0', 'if=1&if=0', 'sequence=1', 'if=%FF']) {
    t.equal(await statusOf('PUT', `/x?${query}`, '2'), 400, query);
  }
  for (const order of ['{"cut":true}', '{"voters":["A","A"]}', '{"isFull":true,"leader":"Z"}']) {
    t.equal(await statusOf('POST', '/', order), 400, order);
  }
  t.equal(await client.get('x'), '1');
});

test('other websites are refused', async (t) => {
  t.equal(await statusOf('GET', '/x', '', { origin: 'https://example.org' }), 403);
  t.equal(await statusOf('GET', '/?all', '', { host: 'example.org' }), 403);
  t.equal(await statusOf('GET', '/x', '', { host: '127.0.0.1' }), 200);
});

test('a connection without the secret gets little room and little time', async (t) => {
  const endsWithin = async (ms: number, sent: string) => {
    const socket = connect(port + 101, 'localhost').on('error', () => undefined);
    socket.resume().write(sent);
    const closed = new Promise((resolve) => socket.on('close', () => resolve(true)));
    const hasEnded = await Promise.race([closed, setTimeout(ms, false, { ref: false })]);
    socket.destroy();
    return hasEnded;
  };
  t.deepEqual(await Promise.all([endsWithin(1500, 'a'.repeat(5000)), endsWithin(60_000, '')]), [
    true,
    true,
  ]);
});

test('the key __proto__ and used numbers survive a snapshot', async (t) => {
  await client.set('__proto__', 'kept');
  for (let round = 0; round < 21; round++) {
    await Promise.all(Array.from({ length: 50 }, () => ask('PUT', '/filler', '1')));
  }
  t.equal(await statusOf('PUT', '/x?client=ann&sequence=2', '1'), 200, 'asked again');
  t.equal(await statusOf('PUT', '/x?client=ann&sequence=2', '2'), 409);
  t.equal(await statusOf('PUT', '/new?client=ann&sequence=2', '1'), 409);
  t.equal(await statusOf('PUT', '/filler?client=ann&sequence=2', '1'), 409, 'the same result');
  await processes.add('B');
  await processes.remove('A');
  t.equal(await client.get('__proto__'), 'kept', 'on a node that got the snapshot');
  t.equal(await client.get('..'), '..');
  await processes.stop();
  t.equal(replayRecords(data).problem, undefined);
});

test('the key __proto__ of an older folder keeps its value', async (t) => {
  await processes.stop();
  rmSync(data, { recursive: true });
  const folder = mkdtempSync(join(tmpdir(), 'http-'));
  // This node starts with the entry that an older host wrote.
  const entry = { term: 1, command: '__proto__=a%20b' };
  writeFileSync(
    join(folder, 'old.ts'),
    `import { database as node } from 'raft-notebook/chapters/13-database/database.ts';
     export const database = { ...node, init(...args) {
       const state = node.init(...args);
       return { ...state, currentTerm: 1, log: state.log.append([${JSON.stringify(entry)}]) };
     } };`,
  );
  const old = prepareProcesses(cluster, folder, ['--node', join(folder, 'old.ts')]);
  t.teardown(() => old.stop().then(() => rmSync(folder, { recursive: true })));
  old.start('A');
  await old.leader(60_000);
  t.deepEqual(await ask('GET', '/__proto__'), [200, 'a b\n']);
  t.equal(await statusOf('PUT', '/__proto__?if=a+b', 'c'), 200);
  t.deepEqual(await ask('GET', '/__proto__'), [200, 'c\n']);
});

test('text is shown as it was written, unless that would change a command', (t) => {
  t.equal(unescapeForDisplay('caf%C3%A9=a%20b%2Fc'), 'café=a b/c');
  t.equal(unescapeForDisplay('x=a%20if%20x%3D1'), 'x=a%20if x%3D1');
  t.equal(unescapeForDisplay('x=%1B%C2%9B%20a'), 'x=%1B%C2%9B a', 'a terminal would obey these');
  t.end();
});

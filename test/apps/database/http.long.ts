// What a real node tells its HTTP clients: exact keys and values, and a refusal for whatever is
// wrong. `?if=1` makes a write conditional, and `?client=ann&sequence=2` numbers it, so that a
// retry can be recognized. Starting a node is slow, so the tests share one, but not their keys.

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

// Node A listens on these two ports.
const clientPort = port + 1;
const peerPort = port + 101;

/** Starts the shared node A unless it is running. Returns its status once it leads. */
function useSharedNode() {
  if (processes.urls().length === 0) processes.start('A');
  return processes.leader(60_000);
}

test.onFinish(() => {
  void processes.stop();
  rmSync(data, { recursive: true });
});

/** Returns [status, body]. Unlike `fetch`, this sends the path and the headers as they are. */
async function ask(method: string, path: string, body = '', headers = {}) {
  const sent = request({
    host: 'localhost',
    port: clientPort,
    method,
    path,
    headers,
    agent: false,
  });
  const [response] = (await once(sent.end(body), 'response')) as [IncomingMessage];
  return [response.statusCode, await text(response)] as const;
}

async function askForStatus(method: string, path: string, body = '', headers = {}) {
  const [status] = await ask(method, path, body, headers);
  return status;
}

test('paths that a URL parser would merge are different keys', async (t) => {
  await useSharedNode();
  // A URL parser would turn the first path of each pair into the second.
  const paths = [
    ['//users/z', '/z'],
    ['/a\\b', '/a/b'],
    ['/a/../b', '/b'],
  ].flat();

  // The key is the path without its first slash, and the value is the whole path.
  for (const path of paths) await ask('PUT', path, path);

  for (const path of paths) t.equal(await client.get(path.slice(1)), path);
  t.deepEqual(await ask('GET', '/b'), [200, '/b\n'], 'a reply ends with a line feed');
  t.deepEqual(await ask('GET', '/b?exact'), [200, '/b'], 'with `exact`, it does not');
});

test('awkward texts come back exactly, as keys and as values', async (t) => {
  await useSharedNode();
  const texts = [
    '.', // In a path, this and the next would mean folders.
    '..',
    ' a \n\n',
    '\uFEFFé', // This begins with a byte order mark.
    'a+b=c? if %41', // This has the syntax of URLs and of the store's commands.
    '<deleted>', // The store marks a deleted key with this value.
    'no', // This is the result of a conditional write that fails.
  ];

  await Promise.all(texts.map((each) => client.set(each, each)));

  for (const each of texts) t.equal(await client.get(each), each);
});

test('a deleted key has no value, not even the marker that the store keeps for it', async (t) => {
  await useSharedNode();
  await client.set('gone', '1');

  const deleteIfOtherValue = await askForStatus('DELETE', '/gone?if=2');
  await client.delete('gone');
  const value = await client.get('gone');
  const writeIfMarker = await askForStatus('PUT', '/gone?if=%3Cdeleted%3E', '2');

  t.equal(deleteIfOtherValue, 412);
  t.equal(value, undefined);
  t.equal(writeIfMarker, 412, 'the value is not "<deleted>"');
});

test('a value may have 64,000 bytes, which are counted before escaping', async (t) => {
  await useSharedNode();

  // An é has two bytes, but the store escapes it as %C3%A9.
  const atLimit = await askForStatus('PUT', '/long', 'é'.repeat(32_000));
  const aboveLimit = await askForStatus('PUT', '/long', 'é'.repeat(32_001));

  t.equal(atLimit, 200);
  t.equal(aboveLimit, 413);
});

test('a reused sequence number or a malformed request is refused, and changes nothing', async (t) => {
  await useSharedNode();
  await client.set('w', '0');
  const firstWrite = await askForStatus('PUT', '/x?client=ann&sequence=2', '1');
  t.equal(firstWrite, 200);

  // Ann has used the number 2, so she may only repeat that very write.
  const otherValue = await askForStatus('PUT', '/x?client=ann&sequence=2', '2');
  const otherKey = await askForStatus('PUT', '/w?client=ann&sequence=2', '1');
  const read = await askForStatus('GET', '/w?client=ann&sequence=2');
  const olderNumber = await askForStatus('PUT', '/x?client=ann&sequence=1', '2');
  t.equal(otherValue, 409, 'another value');
  t.equal(otherKey, 409, 'another key');
  t.equal(read, 409, 'a read');
  t.equal(olderNumber, 409, 'an old number');

  const racingWrites = await Promise.all([
    askForStatus('PUT', '/y?client=ben&sequence=1', '1'),
    askForStatus('PUT', '/y?client=ben&sequence=1', '2'),
  ]);
  t.deepEqual(new Set(racingWrites), new Set([200, 409]), 'of two at the same time, one wins');

  const badQueries = {
    'a misspelled parameter': 'If=0',
    'a repeated parameter': 'if=1&if=0',
    'a number without a client': 'sequence=1',
    'invalid UTF-8': 'if=%FF',
  };
  for (const [mistake, query] of Object.entries(badQueries)) {
    const status = await askForStatus('PUT', `/x?${query}`, '2');
    t.equal(status, 400, mistake);
  }

  const badAdminRequests = {
    'a cut without a list of nodes': '{"cut":true}',
    'a repeated voter': '{"voters":["A","A"]}',
    'a valid field next to an unknown leader': '{"isFull":true,"leader":"Z"}',
  };
  for (const [mistake, body] of Object.entries(badAdminRequests)) {
    const status = await askForStatus('POST', '/', body);
    t.equal(status, 400, mistake);
  }

  t.equal(await client.get('x'), '1');
});

test('a request whose Origin or Host header names another website is refused', async (t) => {
  await useSharedNode();
  await client.set('page', '1');

  const foreignOrigin = await askForStatus('GET', '/page', '', { origin: 'https://example.org' });
  const foreignHost = await askForStatus('GET', '/?all', '', { host: 'example.org' });
  const localHost = await askForStatus('GET', '/page', '', { host: '127.0.0.1' });

  t.equal(foreignOrigin, 403);
  t.equal(foreignHost, 403);
  t.equal(localHost, 200);
});

/** Sends text to A's port for other nodes. Returns whether A hangs up within this time. */
async function hangsUpWithin(ms: number, sent: string) {
  const socket = connect(peerPort, 'localhost').on('error', () => undefined);
  socket.resume().write(sent);
  const closed = new Promise((resolve) => socket.on('close', () => resolve(true)));
  const hasHungUp = await Promise.race([closed, setTimeout(ms, false, { ref: false })]);
  socket.destroy();
  return hasHungUp;
}

test('a node hangs up on a peer that sends too much before the secret, or sends nothing', async (t) => {
  await useSharedNode();

  // A peer has 2 seconds and about 1,000 bytes for its first line. So if the node hangs up within
  // 1.5 seconds, the length is the reason.
  const [afterLongLine, afterSilence] = await Promise.all([
    hangsUpWithin(1500, 'a'.repeat(5000)),
    hangsUpWithin(60_000, ''),
  ]);

  t.deepEqual([afterLongLine, afterSilence], [true, true]);
});

// This test replaces the shared node by B, so it must be the last one that uses it.
test('awkward keys and sessions survive 1,100 other clients, a snapshot, and a restart', async (t) => {
  await useSharedNode();
  t.teardown(() => processes.stop());
  const cleosNumber = 'client=cleo&sequence=2';
  await ask('PUT', `/old?${cleosNumber}`, '1');
  await client.set('..', '..');
  await client.set('__proto__', 'kept');

  // Two clients write a value that is so long that a session keeps only its hash: one that names
  // itself, and one that has registered to get a name from the cluster.
  const longValue = 'long'.repeat(50);
  const [, registeredName] = await ask('POST', '/?session');
  const longWrites = ['dan', registeredName.trim()].map(
    (name) => `/v?client=${name}&sequence=1&exact`,
  );
  for (const path of longWrites) t.deepEqual(await ask('PUT', path, longValue), [200, longValue]);
  await client.set('v', 'newer');

  // The node takes a snapshot after 1,000 entries, and earlier releases kept only 1,000 sessions.
  for (let round = 0; round < 22; round++) {
    const write = (_, number) => ask('PUT', `/filler?client=c${round}n${number}&sequence=1`, '1');
    await Promise.all(Array.from({ length: 50 }, write));
  }

  // Cleo's write has left the log, but the node still tells it from other writes.
  const sameWrite = await askForStatus('PUT', `/old?${cleosNumber}`, '1');
  const otherValue = await askForStatus('PUT', `/old?${cleosNumber}`, '2');
  const newKey = await askForStatus('PUT', `/new?${cleosNumber}`, '1');
  const keyWithSameValue = await askForStatus('PUT', `/filler?${cleosNumber}`, '1');
  t.equal(sameWrite, 200, 'a retry');
  t.equal(otherValue, 409, 'another value');
  t.equal(newKey, 409, 'a new key');
  t.equal(keyWithSameValue, 409, 'another key that has the same value');

  await processes.stop();
  await useSharedNode();
  for (const path of longWrites) {
    t.deepEqual(
      await ask('PUT', path, longValue),
      [200, longValue],
      'a retry gets the first result',
    );
    t.equal(await askForStatus('PUT', path, `${longValue}!`), 409, 'another long value');
  }
  t.equal(await client.get('v'), 'newer', 'no retry is executed again');

  // B gets the keys from A's snapshot.
  await processes.add('B');
  await processes.remove('A');
  t.equal(await client.get('__proto__'), 'kept', 'on a node that got the snapshot');
  t.equal(await client.get('..'), '..');

  // This has the form of a registered name, but the cluster has never given it out.
  const unknownSession = `client=session-${'0'.repeat(32)}&sequence=1`;
  const refusal = await fetch(`${processes.urlOf('B')}v?${unknownSession}`, {
    method: 'PUT',
    body: '2',
  });
  t.equal(refusal.status, 410, 'a write in an unknown session');
  t.equal(await client.get('v'), 'newer');

  await processes.stop();
  const { problem, gap } = replayRecords(data);
  t.equal(problem, undefined, 'the simulator agrees with all that the nodes have recorded');
  t.match(gap, /this store has refused a write/, 'it stops at the refusal, which is no fault');
});

test('the key __proto__ can be read and changed if an earlier release wrote it', async (t) => {
  // This test runs its own node, on the ports of the shared one.
  await processes.stop();
  const folder = mkdtempSync(join(tmpdir(), 'http-'));
  // This is chapter 13's node, except that its log starts with an entry from an earlier release.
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

  const before = await ask('GET', '/__proto__');
  const conditionalWrite = await askForStatus('PUT', '/__proto__?if=a+b', 'c');
  const after = await ask('GET', '/__proto__');

  t.deepEqual(before, [200, 'a b\n']);
  t.equal(conditionalWrite, 200);
  t.deepEqual(after, [200, 'c\n']);
});

test('a stored command is unescaped for display, except for syntax and control characters', (t) => {
  t.equal(unescapeForDisplay('caf%C3%A9=a%20b%2Fc'), 'café=a b/c');
  // Fully unescaped, the value "a if x=1" would look like a condition.
  t.equal(unescapeForDisplay('x=a%20if%20x%3D1'), 'x=a%20if x%3D1');
  // %1B and %C2%9B begin escape sequences, which a terminal would obey.
  t.equal(unescapeForDisplay('x=%1B%C2%9B%20a'), 'x=%1B%C2%9B a');
  t.end();
});

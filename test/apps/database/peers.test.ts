// Connections between nodes don't wait forever for a computer that is gone, and carry messages only between nodes that agree.

import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { connect as connectTo, createServer, Socket } from 'node:net';
import { mock } from 'node:test';
import { setImmediate, setTimeout } from 'node:timers/promises';
import test from 'tape';
import { PeerConnections } from '../../../apps/database/peers.ts';
import { longTest } from '../../tiers.ts';

const message = { type: 'RequestVote', from: 'A', to: 'B', term: 1 };

const ours = { applyVersion: 1, isOwn: false };

function peersOf(id: string, port: number, version = ours, warn = () => {}) {
  const address = { host: '127.0.0.1', port };
  const node = { clients: address, peers: address };
  return new PeerConnections(
    id,
    { voters: ['A', 'B'], nodes: { A: node, B: node }, secret: 'ours' },
    1,
    version,
    warn,
  );
}

test('both ends of a connection turn on keep-alive', async (t) => {
  const keepAlive = mock.method(Socket.prototype, 'setKeepAlive');
  t.teardown(() => keepAlive.mock.restore());
  const server = peersOf('B', 0).listen(() => undefined);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  peersOf('A', (server.address() as AddressInfo).port).send(message);
  const [accepted] = await once(server, 'connection');
  const calls = keepAlive.mock.calls.filter((call) => call.arguments[0]);
  t.equal(new Set(calls.map((call) => call.this)).size, 2);
  accepted.destroy();
  server.close();
});

test('a connection that gets no answer is given up, and the next message tries again', async (t) => {
  const connect = mock.method(Socket.prototype, 'connect', function (this: Socket) {
    return Object.assign(this, { connecting: true });
  });
  t.teardown(() => connect.mock.restore());
  const peers = peersOf('A', 1);
  mock.timers.enable({ apis: ['setTimeout'] });
  peers.send(message);
  mock.timers.tick(1000);
  peers.send(message);
  t.equal(connect.mock.callCount(), 1);
  mock.timers.tick(1000);
  mock.timers.reset();
  await setImmediate();
  peers.send(message);
  t.equal(connect.mock.callCount(), 2);
});

async function until(isDone, meanwhile = () => {}) {
  for (const end = Date.now() + 20_000; !isDone(); await setTimeout(5)) {
    if (Date.now() > end) throw new Error(`Still not ${isDone}`);
    meanwhile();
  }
}

const sendUntil = (peers: PeerConnections, isDone) => until(isDone, () => peers.send(message));

async function listening(t, server, port = 0) {
  const sockets: Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket.on('error', () => {})));
  await once(server.listen(port, '127.0.0.1'), 'listening');
  const close = () => [server.close(), sockets.forEach((socket) => socket.destroy())];
  t.teardown(close);
  return { port: server.address().port, sockets, close };
}

/** Like the releases without a version, it never answers, and hangs up on a first line without `life`. */
const earlierRelease = (lines: string[]) =>
  createServer((socket) =>
    socket.on('data', (data) => {
      lines.push(...String(data).trim().split('\n'));
      if (JSON.parse(lines.at(-1)).life === undefined) socket.destroy();
    }),
  );

test('nodes of the same version get all messages in order, also those from before the answer', async (t) => {
  const got = [];
  const server = peersOf('B', 0).listen(({ term }, sent) => got.push([term, ...sent]));
  const a = peersOf('A', (await listening(t, server)).port, ours, t.fail);
  for (const term of [7, 8]) a.send({ ...message, term });
  await until(() => got.length === 2);
  a.send({ ...message, term: 9 });
  await until(() => got.length === 3);
  t.deepEqual(got.flat(), [7, 1, 1, 8, 1, 2, 9, 1, 3]);
});

for (const [what, version, advice] of [
  ['a later version', { ...ours, applyVersion: 2 }, /Upgrade raft-notebook on A/],
  ['a node of your own', { ...ours, isOwn: true }, /only B runs with `--node`/],
]) {
  longTest(`${what} and ours refuse each other, and both say once what to do`, async (t) => {
    const said = [];
    const b = peersOf('B', 0, version, (text) => said.push(text));
    const { port, sockets } = await listening(
      t,
      b.listen(() => t.fail('a message')),
    );
    const a = peersOf('A', port, ours, (text) => said.push(text));
    await sendUntil(a, () => sockets.length > 1);
    t.deepEqual(
      said.map((text) => text.slice(0, 35)),
      ['Node B refuses messages from node A', 'Node A refuses messages from node B'],
    );
    for (const text of said) t.match(text, advice);
  });
}

longTest('an earlier release gets no messages, until it is upgraded', async (t) => {
  const [lines, said, got] = [[], [], []];
  const { port, close } = await listening(t, earlierRelease(lines));
  const a = peersOf('A', port, ours, (text) => said.push(text));
  await sendUntil(a, () => lines.length > 2);
  t.ok(lines.every((line) => line.startsWith('{"secret"')));
  t.deepEqual([...a.refusals.values()], said);
  t.match(
    said.join('\n'),
    /^Node A refuses messages from node B, .* Upgrade raft-notebook on B, .*$/,
  );
  close();
  await until(() => a.refusals.size === 0);
  await listening(
    t,
    peersOf('B', 0).listen((each) => got.push(each)),
    port,
  );
  await sendUntil(a, () => got.length > 0);
  t.equal(said.length, 1);
});

test('the messages of an earlier release are ignored', async (t) => {
  const said = [];
  const b = peersOf('B', 0, ours, (text) => said.push(text));
  const { port } = await listening(
    t,
    b.listen(() => t.fail('a message')),
  );
  const lines = [{ secret: 'ours', from: 'A', to: 'B', life: 1 }, [1, message]];
  for (let count = 0; count < 3; count++) {
    const socket = connectTo(port, '127.0.0.1');
    await once(socket.end(lines.map((line) => `${JSON.stringify(line)}\n`).join('')), 'close');
  }
  t.match(said.join('\n'), /^Node B refuses messages from node A, because A did not report .*$/);
});

test('a node that crashes or pauses before it answers gets no messages, and no blame', async (t) => {
  let received = '';
  const server = createServer((socket) => socket.on('data', (data) => (received += data)));
  const { port, sockets } = await listening(t, server);
  const a = peersOf('A', port);
  await sendUntil(a, () => received !== '');
  sockets[0].destroy();
  await sendUntil(a, () => received.split('secret').length > 2);
  t.doesNotMatch(received, /RequestVote/);
  t.equal(a.refusals.size, 0);
});

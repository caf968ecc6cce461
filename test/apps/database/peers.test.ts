// The TCP connections between nodes. The sender opens with a *hello*, a line with the cluster's
// secret and its version, and holds its messages until the receiver replies with its own version.
// Nodes whose versions differ *refuse* each other: they exchange no messages, and print a warning.
// A node's `life` is the time when its process started.

import { once } from 'node:events';
import { connect, createServer, Socket } from 'node:net';
import { mock } from 'node:test';
import { setImmediate, setTimeout } from 'node:timers/promises';
import test from 'tape';
import { PeerConnections } from '../../../apps/database/peers.ts';
import { longTest } from '../../tiers.ts';

const message = { type: 'RequestVote', from: 'A', to: 'B', term: 1 };

/** `isOwn` is true if a node runs a user's own code. */
const usualVersion = { applyVersion: 1, isOwn: false };

const life = 1;

/** Creates the connections of node A or B, which looks for the other node at `peerPort`. */
function createPeers(id: string, { peerPort = 0, version = usualVersion, warn = () => {} } = {}) {
  const address = { host: '127.0.0.1', port: peerPort };
  const node = { clients: address, peers: address };
  const cluster = { voters: ['A', 'B'], nodes: { A: node, B: node }, secret: 'ours' };
  return new PeerConnections(id, cluster, life, version, warn);
}

/** Has the server listen until the test ends. `sockets` collects its connections. */
async function startServer(t, server, port = 0) {
  const sockets: Socket[] = [];
  server.on('connection', (socket) => {
    socket.on('error', () => {});
    sockets.push(socket);
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');

  const close = () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  t.teardown(close);
  return { port: server.address().port, sockets, close };
}

async function waitUntil(isDone, meanwhile = () => {}) {
  const end = Date.now() + 20_000;
  while (!isDone()) {
    if (Date.now() > end) throw new Error(`Still not ${isDone}`);
    meanwhile();
    await setTimeout(5);
  }
}

const sendUntil = (peers: PeerConnections, isDone) => waitUntil(isDone, () => peers.send(message));

/** Until the test ends, a node asks a peer that it refuses every 50 ms, and not once a second. */
function askAgainSooner(t) {
  const { setInterval } = globalThis;
  t.capture(globalThis, 'setInterval', (callback, ms) => setInterval(callback, ms / 20));
}

test('both ends of a connection turn on keep-alive', async (t) => {
  const setKeepAlive = mock.method(Socket.prototype, 'setKeepAlive');
  t.teardown(() => setKeepAlive.mock.restore());
  const serverOfB = createPeers('B').listen(() => undefined);
  const { port } = await startServer(t, serverOfB);

  createPeers('A', { peerPort: port }).send(message);
  await once(serverOfB, 'connection');

  const enablingCalls = setKeepAlive.mock.calls.filter((call) => call.arguments[0]);
  const socketsWithKeepAlive = new Set(enablingCalls.map((call) => call.this));
  t.equal(socketsWithKeepAlive.size, 2);
});

test('an attempt to connect is given up after 2 seconds, and the next message tries again', async (t) => {
  // Every socket stays in the state of connecting, as if the other computer were gone.
  const connectMock = mock.method(Socket.prototype, 'connect', function (this: Socket) {
    return Object.assign(this, { connecting: true });
  });
  t.teardown(() => connectMock.mock.restore());
  const a = createPeers('A', { peerPort: 1 });
  mock.timers.enable({ apis: ['setTimeout'] });

  a.send(message);
  mock.timers.tick(1000);
  a.send(message);

  t.equal(connectMock.mock.callCount(), 1, 'after 1 second, the first attempt goes on');

  mock.timers.tick(1000);
  mock.timers.reset();
  // Let the socket report that it has closed.
  await setImmediate();
  a.send(message);

  t.equal(connectMock.mock.callCount(), 2, 'after 2 seconds, there is a new attempt');
});

test('nodes of the same version get all messages in order, also those held during the hello', async (t) => {
  const received = [];
  const serverOfB = createPeers('B').listen(({ term }, [senderLife, messageNumber]) =>
    received.push([term, senderLife, messageNumber]),
  );
  const { port } = await startServer(t, serverOfB);
  const a = createPeers('A', { peerPort: port, warn: t.fail });

  // The first two messages have to wait for B's version. The third goes out at once.
  a.send({ ...message, term: 7 });
  a.send({ ...message, term: 8 });
  await waitUntil(() => received.length === 2);
  a.send({ ...message, term: 9 });
  await waitUntil(() => received.length === 3);

  t.deepEqual(received, [
    [7, life, 1],
    [8, life, 2],
    [9, life, 3],
  ]);
});

const mismatches = [
  {
    what: 'a later version',
    versionOfB: { ...usualVersion, applyVersion: 2 },
    advice: /Upgrade raft-notebook on A/,
  },
  {
    what: "a user's own code",
    versionOfB: { ...usualVersion, isOwn: true },
    advice: /only B runs with `--node`/,
  },
];

for (const { what, versionOfB, advice } of mismatches) {
  longTest(`if B runs ${what}, A and B refuse each other, and each warns once`, async (t) => {
    askAgainSooner(t);
    const warnings = [];
    const warn = (text) => warnings.push(text);
    const b = createPeers('B', { version: versionOfB, warn });
    const serverOfB = b.listen(() => t.fail('B got a message'));
    const { port, sockets } = await startServer(t, serverOfB);
    const a = createPeers('A', { peerPort: port, warn });

    // A connects a second time to see whether B has changed.
    await sendUntil(a, () => sockets.length > 1);

    const openingLength = 'Node B refuses messages from node A'.length;
    t.deepEqual(
      warnings.map((text) => text.slice(0, openingLength)),
      ['Node B refuses messages from node A', 'Node A refuses messages from node B'],
    );
    for (const text of warnings) t.match(text, advice);
  });
}

/**
 * Acts like a release from before versions: it never replies, and hangs up on a hello that has no
 * `life` at its top level, as today's hello doesn't. Adds what it receives to `lines`.
 */
const createEarlierReleaseServer = (lines: string[]) =>
  createServer((socket) =>
    socket.on('data', (data) => {
      lines.push(...String(data).trim().split('\n'));
      if (JSON.parse(lines.at(-1)).life === undefined) socket.destroy();
    }),
  );

longTest('an earlier release gets no messages, until it is upgraded', async (t) => {
  askAgainSooner(t);
  const linesAtOldB = [];
  const oldB = await startServer(t, createEarlierReleaseServer(linesAtOldB));
  const warnings = [];
  const a = createPeers('A', { peerPort: oldB.port, warn: (text) => warnings.push(text) });

  // A refuses B once it has hung up twice, so that has happened by the third hello.
  await sendUntil(a, () => linesAtOldB.length > 2);

  t.ok(
    linesAtOldB.every((line) => line.startsWith('{"secret"')),
    'B gets only hellos',
  );
  t.deepEqual([...a.refusals.values()], warnings);
  // "Node A refuses messages from node B, because B did not report how it applies log entries.
  // Upgrade raft-notebook on B, and restart B. …"
  t.match(
    warnings.join('\n'),
    /^Node A refuses messages from node B, .* Upgrade raft-notebook on B, .*$/,
  );

  // B stops, and comes back upgraded at the same port. A wait that times out fails the test.
  oldB.close();
  await waitUntil(() => a.refusals.size === 0);
  const received = [];
  const serverOfNewB = createPeers('B').listen((each) => received.push(each));
  await startServer(t, serverOfNewB, oldB.port);
  await sendUntil(a, () => received.length > 0);

  t.equal(warnings.length, 1, 'there is no further warning');
});

test('the messages of an earlier release are ignored, with one warning for all connections', async (t) => {
  const warnings = [];
  const b = createPeers('B', { warn: (text) => warnings.push(text) });
  const serverOfB = b.listen(() => t.fail('B got a message'));
  const { port } = await startServer(t, serverOfB);
  const helloWithoutVersion = JSON.stringify({ secret: 'ours', from: 'A', to: 'B', life });
  const firstMessage = JSON.stringify([1, message]);

  for (let count = 0; count < 3; count++) {
    const socket = connect(port, '127.0.0.1');
    socket.end(`${helloWithoutVersion}\n${firstMessage}\n`);
    await once(socket, 'close');
  }

  // "… because A did not report how it applies log entries. …" The pattern allows only one line.
  t.match(
    warnings.join('\n'),
    /^Node B refuses messages from node A, because A did not report .*$/,
  );
});

test('a node that crashes or pauses before it replies gets no messages, but is not refused', async (t) => {
  let received = '';
  const silentServer = createServer((socket) =>
    socket.on('data', (data) => {
      received += data;
    }),
  );
  const countHellos = () => received.split('secret').length - 1;
  const { port, sockets } = await startServer(t, silentServer);
  const a = createPeers('A', { peerPort: port });

  // B drops the first connection, as in a crash, and stays silent on the second, as in a pause.
  await sendUntil(a, () => received !== '');
  sockets[0].destroy();
  await sendUntil(a, () => countHellos() >= 2);

  t.doesNotMatch(received, /RequestVote/);
  t.equal(a.refusals.size, 0);
});

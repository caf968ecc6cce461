// A refusal reaches only the attempt that the node refused. Here, clients use real HTTP, and the
// test decides when the messages between the nodes arrive.

import { EventEmitter, once } from 'node:events';
import { createServer } from 'node:http';
import test from 'tape';
import { adaptToDatabase } from '../../../apps/database/adapter.ts';
import { Host } from '../../../apps/database/host.ts';
import { HttpApi } from '../../../apps/database/http.ts';
import { limitedDatabase } from '../../../apps/database/limits.ts';
import figure2 from '../../plain/figure-2.ts';

const ids = ['A', 'B', 'C'];
const othersThan = (id) => ids.filter((other) => other !== id);
const ann = 'client=ann&sequence=1';

/** Three nodes, of which A leads and serves HTTP. No timer runs, and messages wait for `settle`. */
async function clusterOf(t, node) {
  const states = Object.fromEntries(ids.map((id) => [id, node.init(id, othersThan(id))]));
  const inFlight = [];
  const batches = new EventEmitter();

  const timeless = {
    step(state, event) {
      const result = node.step(state, event);
      return { ...result, effects: result.effects.filter(({ type }) => type !== 'restartTimer') };
    },
  };
  const host = new Host(timeless, states.A, {
    disk: { lastLineNumber: 0, write() {} },
    recorder: { note() {}, write: () => batches.emit('handled') },
    changed() {},
    send: (message) => inFlight.push(message),
    answer: (...answered) => front.answer(...answered),
  });
  host.stopTimer('election');

  const server = createServer((...both) => front.listener(...both));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.teardown(() => server.close().closeAllConnections());
  const clients = { host: '127.0.0.1', port: server.address().port };
  const cluster = { voters: ids, nodes: Object.fromEntries(ids.map((id) => [id, { clients }])) };
  const peers = { life: 1, refusals: new Map() };
  const front = new HttpApi('A', cluster, host, peers, {}, node === limitedDatabase);

  async function step(id, event) {
    if (id === 'A') {
      host.handle(event);
      await once(batches, 'handled');
      return;
    }
    const { state, effects } = node.step(states[id], event);
    states[id] = state;
    inFlight.push(...effects.filter(({ type }) => type === 'send').map(({ message }) => message));
  }

  async function settle() {
    while (inFlight.length > 0) {
      const message = inFlight.shift();
      await step(message.to, message);
    }
  }

  /** Sends a request, and returns once it is answered or A has handled it. `reply` may wait on. */
  async function send(method, path, body) {
    const url = `http://127.0.0.1:${clients.port}${path}`;
    const reply = fetch(url, { method, body, redirect: 'manual' }).then(async (response) => ({
      status: response.status,
      text: await response.text(),
    }));
    await Promise.race([reply, once(batches, 'handled')]);
    return { reply };
  }

  await step('A', { type: 'ElectionTimeout' });
  await settle();
  return { step, settle, send };
}

const statusesOf = (...attempts) =>
  Promise.all(attempts.map(async ({ reply }) => (await reply).status));

test('a write gets its result although its retry is refused during a transfer', async (t) => {
  const { step, settle, send } = await clusterOf(t, limitedDatabase);

  const first = await send('PUT', `/x?${ann}`, '1');
  await step('A', { type: 'TransferLeadership', target: 'B' });
  const retry = await send('PUT', `/x?${ann}`, '1');
  await settle();

  t.deepEqual(await statusesOf(first, retry), [200, 503]);
  t.match((await retry.reply).text, /^This node is the leader, but/);
});

test('a change of members gets its result although its retry is refused', async (t) => {
  const { settle, send } = await clusterOf(t, limitedDatabase);

  const first = await send('POST', '/', '{"voters":["A","B"]}');
  const retry = await send('POST', '/', '{"voters":["A","B"]}');
  await settle();

  t.deepEqual(await statusesOf(first, retry), [200, 503]);
  t.match((await retry.reply).text, /This attempt did not change the voters, but an earlier/);
});

test('a read that waits is redirected when its leader is deposed', async (t) => {
  const { step, send } = await clusterOf(t, limitedDatabase);
  const heartbeat = { type: 'AppendEntries', from: 'B', to: 'A', term: 2, round: 1, entries: [] };

  const read = await send('GET', '/x');
  await step('A', { ...heartbeat, prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 });

  t.match(`${await statusesOf(read)}`, /^(307|503)$/);
});

test('a node that refuses a write after appending it is not believed', async (t) => {
  const givesUp = {
    init: limitedDatabase.init,
    step(state, event) {
      if (event.type !== 'HeartbeatTimeout') return limitedDatabase.step(state, event);
      const { term: _, ...write } = state.log.entryAt(state.log.lastIndex);
      return { state, effects: [{ type: 'answer', ...write, applied: false, leaderId: null }] };
    },
  };
  const { step, settle, send } = await clusterOf(t, givesUp);

  const write = await send('PUT', '/x', '1');
  await step('A', { type: 'HeartbeatTimeout' });
  await settle();

  t.deepEqual(await statusesOf(write), [200]);
});

test('without sessions, each attempt gets the result of its own entry', async (t) => {
  const { step, settle, send } = await clusterOf(t, adaptToDatabase(figure2));

  const first = await send('PUT', `/x?if=1&${ann}`, '2');
  const between = await send('PUT', '/x', '1');
  const retry = await send('PUT', `/x?if=1&${ann}`, '2');
  const rival = await send('PUT', `/y?${ann}`, '3');
  await step('A', { type: 'HeartbeatTimeout' });
  await settle();

  t.deepEqual(await statusesOf(first, between, retry, rival), [412, 200, 200, 409]);
});

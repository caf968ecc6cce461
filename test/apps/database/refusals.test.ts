// A client may send a request several times, and each time is an *attempt*. A node's refusal (503)
// must reach only the attempt that it refused, since an earlier one may still commit. Here, clients
// use real HTTP, and the test decides when the messages between the nodes arrive.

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

/** Writes with this query count as attempts at the same command. */
const annsNumber = 'client=ann&sequence=1';

/** Three nodes, of which A leads and serves HTTP. No timer runs, and messages wait for `settle`. */
async function startCluster(t, node) {
  const states = Object.fromEntries(ids.map((id) => [id, node.init(id, othersThan(id))]));
  const inFlight = [];
  // This emits 'handled' whenever A's host has handled a batch of events.
  const batches = new EventEmitter();

  const nodeWithoutTimers = {
    step(state, event) {
      const result = node.step(state, event);
      return { ...result, effects: result.effects.filter(({ type }) => type !== 'restartTimer') };
    },
  };
  // Only A runs in a host, whose disk and recorder store nothing.
  const host = new Host(nodeWithoutTimers, states.A, {
    disk: { lastLineNumber: 0, write() {} },
    recorder: { note() {}, write: () => batches.emit('handled') },
    changed() {},
    send: (message) => inFlight.push(message),
    answer: (...answered) => api.answer(...answered),
  });
  host.stopTimer('election');

  const server = createServer((request, response) => api.listener(request, response));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.teardown(() => server.close().closeAllConnections());
  const clients = { host: '127.0.0.1', port: server.address().port };
  const cluster = { voters: ids, nodes: Object.fromEntries(ids.map((id) => [id, { clients }])) };
  const peers = { life: 1, refusals: new Map() };
  const unusedDisk = {};
  const isBuiltIn = node === limitedDatabase;
  const api = new HttpApi('A', cluster, host, peers, unusedDisk, isBuiltIn);

  /** Gives a node an event. The messages that it sends stay in flight. */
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

  /** Delivers messages until none is in flight. */
  async function settle() {
    while (inFlight.length > 0) {
      const message = inFlight.shift();
      await step(message.to, message);
    }
  }

  /** Sends a request, and returns once it is answered or A has handled it. `reply` is a promise. */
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

/** Waits for the replies to these attempts, and returns their HTTP statuses. */
const statusesOf = (...attempts) =>
  Promise.all(attempts.map(async ({ reply }) => (await reply).status));

test('a write gets its result although its retry is refused during a leadership transfer', async (t) => {
  const { step, settle, send } = await startCluster(t, limitedDatabase);

  const first = await send('PUT', `/x?${annsNumber}`, '1');
  await step('A', { type: 'TransferLeadership', target: 'B' });
  const retry = await send('PUT', `/x?${annsNumber}`, '1');
  await settle();

  t.deepEqual(await statusesOf(first, retry), [200, 503]);
  t.match(
    (await retry.reply).text,
    /^This node is the leader, but it is still starting its term, or is busy/,
  );
});

test('a change of members gets its result although its retry is refused', async (t) => {
  const { settle, send } = await startCluster(t, limitedDatabase);

  // The leader refuses a change while another is in progress.
  const first = await send('POST', '/', '{"voters":["A","B"]}');
  const retry = await send('POST', '/', '{"voters":["A","B"]}');
  await settle();

  t.deepEqual(await statusesOf(first, retry), [200, 503]);
  t.match((await retry.reply).text, /This attempt did not change the voters, but an earlier/);
});

test('a waiting read is redirected or refused when its leader is deposed', async (t) => {
  const { step, send } = await startCluster(t, limitedDatabase);
  const heartbeatOfNewLeader = {
    type: 'AppendEntries',
    from: 'B',
    to: 'A',
    term: 2,
    round: 1,
    entries: [],
    prevLogIndex: 0,
    prevLogTerm: 0,
    leaderCommit: 0,
  };

  const read = await send('GET', '/x');
  await step('A', heartbeatOfNewLeader);

  // Either will do: a redirect (307), or a refusal (503) if A doesn't know the new leader yet.
  const { status } = await read.reply;
  t.match(String(status), /^(307|503)$/);
});

test('if a node refuses a write that it has appended, the client still gets the result', async (t) => {
  // In place of sending a heartbeat, this faulty node refuses the last write in its log.
  const givesUp = {
    init: limitedDatabase.init,
    step(state, event) {
      if (event.type !== 'HeartbeatTimeout') return limitedDatabase.step(state, event);
      const { term: _, ...write } = state.log.entryAt(state.log.lastIndex);
      return { state, effects: [{ type: 'answer', ...write, applied: false, leaderId: null }] };
    },
  };
  const { step, settle, send } = await startCluster(t, givesUp);

  const write = await send('PUT', '/x', '1');
  await step('A', { type: 'HeartbeatTimeout' });
  await settle();

  t.deepEqual(await statusesOf(write), [200]);
});

test('without sessions, each attempt gets the result of its own entry', async (t) => {
  // The node of the paper's Figure 2 doesn't remember clients, so it executes a retry again.
  const { step, settle, send } = await startCluster(t, adaptToDatabase(figure2));

  // Ann's write needs x to be 1, which it becomes only between her two attempts.
  const first = await send('PUT', `/x?if=1&${annsNumber}`, '2');
  const between = await send('PUT', '/x', '1');
  const retry = await send('PUT', `/x?if=1&${annsNumber}`, '2');
  const reusedNumber = await send('PUT', `/y?${annsNumber}`, '3');
  await step('A', { type: 'HeartbeatTimeout' });
  await settle();

  // 412 says that the condition failed, and 409 that the number belongs to another command.
  t.deepEqual(await statusesOf(first, between, retry, reusedNumber), [412, 200, 200, 409]);
});

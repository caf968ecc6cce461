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
import { buildLabel, hashCommand } from '../../../apps/database/adapter-sessions.ts';
import { applyCommand } from '../../../lib/node/key-value.ts';
import { Log, logOf } from '../../../lib/node/log.ts';
import { textbookNode } from '../../plain/family/textbook.ts';
import figure2 from '../../plain/figure-2.ts';

const ids = ['A', 'B', 'C'];
const othersThan = (id) => ids.filter((other) => other !== id);

/** Writes with this query count as attempts at the same command. */
const annsNumber = 'client=ann&sequence=1';

/** Three nodes, of which A leads and serves HTTP. No timer runs, and messages wait for `settle`. */
async function startCluster(t, node, saved = undefined) {
  const states = Object.fromEntries(ids.map((id) => [id, node.init(id, othersThan(id), saved)]));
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
  // D has an address, but is not a voter.
  const nodes = Object.fromEntries([...ids, 'D'].map((id) => [id, { clients }]));
  const cluster = { voters: ids, nodes };
  const peers = { life: 1, refusals: new Map() };
  const disk = { isFull: false };
  const isBuiltIn = node === limitedDatabase;
  const api = new HttpApi('A', cluster, host, peers, disk, isBuiltIn);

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

  /** Sends a request, lets A replicate what it has appended, and returns the reply. */
  async function ask(method, path, body = undefined) {
    const { reply } = await send(method, path, body);
    await step('A', { type: 'HeartbeatTimeout' });
    await settle();
    return reply;
  }

  return { step, settle, send, ask, host, disk, states, inFlight };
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

/** B and C vote only once they have stopped waiting for an earlier leader, even after a restart. */
async function electA({ step, settle }) {
  for (const id of othersThan('A')) await step(id, { type: 'ContactTimeout' });
  await step('A', { type: 'ElectionTimeout' });
  await settle();
}

/** Returns a function that ends the 5 seconds for which each later attempt waits for its answer. */
function holdAttemptTimers(t) {
  const { setTimeout } = globalThis;
  const callbacks = [];
  t.capture(globalThis, 'setTimeout', (callback, ms, ...rest) => {
    if (ms !== 5000) return setTimeout(callback, ms, ...rest);
    callbacks.push(callback);
  });
  return () => callbacks.forEach((callback) => callback());
}

test('the refusal of a retry does not answer the first attempt, which then commits', async (t) => {
  const { step, settle, send, ask, host, inFlight } = await startCluster(t, limitedDatabase);
  const timeOutAttempts = holdAttemptTimers(t);

  // A appends the write, but reaches no follower, and so steps down.
  const first = await send('PUT', `/x?${annsNumber}`, 'new');
  while (host.state.role === 'leader') await step('A', { type: 'ElectionTimeout' });
  const retry = await send('PUT', `/x?${annsNumber}`, 'new');
  // A is elected again, and commits the write of its earlier term.
  inFlight.length = 0;
  await electA({ step, settle });
  timeOutAttempts();

  // 504 says that the attempt timed out, and may still take effect.
  t.deepEqual(await statusesOf(first, retry), [504, 503]);
  t.match(
    (await retry.reply).text,
    /This attempt changed nothing, but an earlier attempt might have taken effect/,
  );
  t.equal((await ask('GET', '/x?exact')).text, 'new');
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

test('on a node without sessions, each attempt gets the result of the first', async (t) => {
  const { step, settle, send } = await startCluster(t, adaptToDatabase(figure2));

  // Ann's write needs x to be 1, which it becomes only between her two attempts.
  const first = await send('PUT', `/x?if=1&${annsNumber}`, '2');
  const between = await send('PUT', '/x', '1');
  const retry = await send('PUT', `/x?if=1&${annsNumber}`, '2');
  const reusedNumber = await send('PUT', `/y?${annsNumber}`, '3');
  await step('A', { type: 'HeartbeatTimeout' });
  await settle();

  // 412 says that the condition failed, and 409 that the number belongs to another command.
  t.deepEqual(await statusesOf(first, between, retry, reusedNumber), [412, 200, 412, 409]);
});

/** What a node finds on its disk if an earlier leader has appended these entries. */
const savedWith = (...entries) => ({
  currentTerm: 1,
  votedFor: null,
  log: Log.of(entries.map((entry) => ({ term: 1, ...entry }))),
});

test('on a node without sessions, a retry does not overwrite a newer write, even after a restart', async (t) => {
  const node = adaptToDatabase(figure2);
  const longValue = 'old'.repeat(50);
  const first = await startCluster(t, node);
  await first.ask('PUT', `/x?${annsNumber}`, longValue);
  await first.ask('PUT', '/x', 'new');
  const restarted = await startCluster(t, node, savedWith(...first.host.state.log));

  for (const { ask } of [first, restarted]) {
    const retry = await ask('PUT', `/x?${annsNumber}&exact`, longValue);

    t.deepEqual(retry, { status: 200, text: longValue });
    t.equal((await ask('GET', '/x?exact')).text, 'new');
  }
});

test("a label whose write was lost does not claim another client's equal write", async (t) => {
  const label = buildLabel({ client: 'ann', sequence: 1, command: 'x=2 if x=1' });
  const saved = savedWith({ command: 'x=1' }, { command: label });
  const { ask } = await startCluster(t, adaptToDatabase(figure2), saved);

  const other = await ask('PUT', '/x?if=1', '2');
  const retry = await ask('PUT', `/x?if=1&${annsNumber}`, '2');

  t.deepEqual([other.status, retry.status], [200, 412]);
});

test('a label that 0.15.0 has stored still identifies a retry', async (t) => {
  const commands = [`session:ann:1:${hashCommand('x=old')}?`, 'x=old', 'x=new'];
  const saved = savedWith(...commands.map((command) => ({ command })));
  const { ask } = await startCluster(t, adaptToDatabase(figure2), saved);

  const retry = await ask('PUT', `/x?${annsNumber}&exact`, 'old');

  t.deepEqual(retry, { status: 200, text: 'old' });
  t.equal((await ask('GET', '/x?exact')).text, 'new');
});

const nodeWithSnapshots = adaptToDatabase(textbookNode(['snapshots'], { entriesPerSnapshot: 3 }));

/** Asserts that Ann's retry of `x=old` is refused and leaves x alone, and that new writes work. */
async function expectOnlyNewWrites(t, ask, sequence: number) {
  const put = async (client, number, value) =>
    (await ask('PUT', `/x?client=${client}&sequence=${number}`, value)).status;

  t.equal(await put('ann', sequence, 'old'), 410);
  t.equal((await ask('GET', '/x?exact')).text, 'new');

  t.equal(await put('ann', sequence + 1, 'next'), 200, "Ann's next write is executed");
  t.equal(await put('ann', sequence + 1, 'next'), 200, 'and its retry gets the result');
  t.equal(await put('constructor', 1, 'other'), 200, "a new client's write is executed");
  t.equal((await ask('GET', '/x?exact')).text, 'other');
}

test("a retry gets its result after the leader's own snapshot, and is refused after a restart", async (t) => {
  const first = await startCluster(t, nodeWithSnapshots);
  await first.ask('PUT', `/x?${annsNumber}`, 'old');
  for (let count = 0; count < 3; count++) await first.ask('PUT', '/x', 'new');

  t.equal((await first.ask('PUT', `/x?${annsNumber}`, 'old')).status, 200);

  const { currentTerm, votedFor, log, snapshot } = first.host.state;
  const saved = { currentTerm, votedFor, log: logOf({ log }), snapshot };
  const restarted = await startCluster(t, nodeWithSnapshots, saved);

  await expectOnlyNewWrites(t, restarted.ask, 1);
});

test('a retry is refused if a snapshot ends between the label and its write', async (t) => {
  const label = buildLabel({ client: 'ann', sequence: 1, command: 'x=old' });
  const snapshot = { lastIncludedIndex: 1, lastIncludedTerm: 1, machine: applyCommand({}, label) };
  const whole = savedWith({ command: label }, { command: 'x=old' }, { command: 'x=new' });
  const saved = { ...whole, log: whole.log.compactedTo(1, 1), snapshot };

  const { ask } = await startCluster(t, nodeWithSnapshots, saved);

  await expectOnlyNewWrites(t, ask, 1);
});

test('a follower that has installed a snapshot refuses a retry once it leads, and all stores agree', async (t) => {
  const { ask, step, settle, host, states, inFlight } = await startCluster(t, nodeWithSnapshots);
  await ask('PUT', `/x?${annsNumber}`, 'first');

  async function stepWithoutA(id, event) {
    await step(id, event);
    while (inFlight.length > 0) {
      const message = inFlight.shift();
      if (message.to !== 'A') await step(message.to, message);
    }
  }

  // While A is cut off, B leads, executes Ann's write 2, and compacts its log.
  await stepWithoutA('B', { type: 'ElectionTimeout' });
  const label = buildLabel({ client: 'ann', sequence: 2, command: 'x=old' });
  for (const command of [label, 'x=old', 'x=new', 'y=1', 'y=2', 'y=3']) {
    await stepWithoutA('B', { type: 'ClientRequest', command });
  }

  // A catches up from B's snapshot, and then wins an election.
  for (let count = 0; count < 3; count++) {
    await step('B', { type: 'HeartbeatTimeout' });
    await settle();
  }
  await step('A', { type: 'ElectionTimeout' });
  await settle();

  await expectOnlyNewWrites(t, ask, 2);

  await step('A', { type: 'HeartbeatTimeout' });
  await settle();
  for (const { machine, adapter } of [host.state, states.B, states.C]) {
    t.deepEqual([{ ...machine }, { ...adapter.machine }], [host.state.machine, host.state.machine]);
  }
});

test('a retry gets its result after the store has dropped its deleted key', async (t) => {
  const writes = [
    { method: 'DELETE', query: '', result: '<deleted>' },
    { method: 'DELETE', query: '&if=1', result: 'yes' },
    { method: 'PUT', query: '', body: '1', result: '1' },
  ];
  for (const { method, query, body, result } of writes) {
    const sessions = { ann: { sequence: 1, result } };
    const snapshot = {
      lastIncludedIndex: 5,
      lastIncludedTerm: 1,
      configuration: [ids],
      machine: {},
      sessions,
    };
    const saved = { ...savedWith(), log: Log.empty.compactedTo(5, 1), snapshot };
    const { ask } = await startCluster(t, limitedDatabase, saved);

    const retry = await ask(method, `/x?${annsNumber}${query}`, body);

    t.equal(retry.status, 200, `${method} ${query}`);
  }
});

test('an old store above the size limit refuses to grow until a key is deleted', async (t) => {
  // Each of the 99 keys counts 1 MB, including 400 bytes extra. With `large`, that is over 100 MB.
  const value = 'v'.repeat(1_000_000 - 400 - 4);
  const machine = Object.fromEntries(
    Array.from({ length: 99 }, (_, key) => [`k${key + 100}`, value]),
  );
  machine.large = value + value;
  const snapshot = {
    lastIncludedIndex: 1,
    lastIncludedTerm: 1,
    configuration: [ids],
    machine,
    sessions: {},
  };
  const whole = savedWith({ command: 'no-op' }, { command: 'logged=1' });
  const saved = { ...whole, log: whole.log.compactedTo(1, 1), snapshot };
  const { ask, step, settle } = await startCluster(t, limitedDatabase, saved);
  await electA({ step, settle });

  const logged = await ask('GET', '/logged?exact');
  const whileFull = await ask('PUT', '/x', '1');
  await ask('DELETE', '/large');
  const withRoom = await ask('PUT', '/x', '1');

  t.equal(logged.text, '1', 'the entry in the old log is applied regardless');
  t.deepEqual([whileFull.status, withRoom.status], [507, 200]);
  t.match(whileFull.text, /The store is full/);
});

test('a retry gets its result although another command waits under its number', async (t) => {
  const { step, settle, send } = await startCluster(t, limitedDatabase);
  // This stands for an attempt that has timed out, and is still in the log.
  await step('A', { type: 'ClientRequest', command: 'x=1', client: 'ann', sequence: 1 });

  const other = await send('PUT', `/x?${annsNumber}`, '2');
  const retry = await send('PUT', `/x?${annsNumber}`, '1');
  await settle();

  t.deepEqual(await statusesOf(other, retry), [409, 200]);
});

test('a transfer is confirmed only once the target leads, and a follower redirects it', async (t) => {
  const { settle, send, host } = await startCluster(t, limitedDatabase);

  const transfer = await send('POST', '/', '{"leader":"B"}');
  const leaderAtReply = transfer.reply.then(() => host.state.leaderId);
  const duringTransfer = await send('POST', '/', '{"leader":"C"}');
  await duringTransfer.reply;
  await settle();
  t.equal(await leaderAtReply, 'B');
  const onFollower = await send('POST', '/', '{"leader":"A"}');

  t.deepEqual(await statusesOf(transfer, duringTransfer, onFollower), [200, 503, 307]);
});

test('a transfer to a node that does not answer is not confirmed', async (t) => {
  const { step, send } = await startCluster(t, limitedDatabase);
  const timeOutAttempts = holdAttemptTimers(t);

  const transfer = await send('POST', '/', '{"leader":"B"}');
  await step('A', { type: 'ElectionTimeout' });
  timeOutAttempts();

  t.deepEqual(await statusesOf(transfer), [504]);
});

test('an administrative request gets 200 only if all of it has happened', async (t) => {
  const { ask, disk } = await startCluster(t, limitedDatabase);
  const statusOf = async (order) => (await ask('POST', '/', JSON.stringify(order))).status;

  t.equal(await statusOf({ leader: 'A' }), 200, 'A leads already');
  t.equal(await statusOf({ leader: 'D' }), 400, 'D is not a voter');
  t.equal(await statusOf({ leader: 'B', cut: [] }), 400, 'a redirect would move the cut');

  await statusOf({ isFull: true });
  await statusOf({ isFull: false });
  t.false(disk.isFull);
});

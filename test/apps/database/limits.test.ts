// The real database runs the rules of chapter 13, but limits the size of its messages and log, and
// the number of sessions (each client's latest result). A snapshot travels in *chunks*, which are
// lists of *pieces*: one for each key of the store (`machine`), and one for each session.

import test from 'tape';
import { piecesOf } from '../../../chapters/10-snapshots/state.ts';
import { chapter } from '../../../chapters/13-database/teaching/chapter.ts';
import { limitedDatabase, maxMessageBytes } from '../../../apps/database/limits.ts';
import { legacyMaxSessions } from '../../../apps/database/store.ts';
import { Run } from '../../../lib/cluster/run.ts';
import type { Message, NodeEvent } from '../../../lib/node/contract.ts';
import { changesSince } from '../../../lib/node/table.ts';
import { listChapterProperties } from '../../../lib/chapter/scenario.ts';
import { longTest } from '../../tiers.ts';

const ids = ['A', 'B', 'C'];

/** Three nodes that A leads. Messages arrive at once, except those to a node in `unreachable`. */
function startCluster() {
  const othersThan = (id: string) => ids.filter((other) => other !== id);
  const states = new Map(ids.map((id) => [id, limitedDatabase.init(id, othersThan(id))]));
  const stateOf = (id: string) => states.get(id);
  const unreachable = new Set<string>();
  /** All messages, including the lost ones. */
  const sent: Message[] = [];

  /** Gives A an event, and delivers messages until there are no more. */
  function tellA(first: NodeEvent) {
    const queue: [string, NodeEvent][] = [['A', first]];
    for (const [id, event] of queue) {
      const { state, effects } = limitedDatabase.step(stateOf(id), event);
      states.set(id, state);
      for (const { message } of effects.filter((effect) => effect.type === 'send')) {
        sent.push(message);
        if (!unreachable.has(message.to)) queue.push([message.to, message]);
      }
    }
  }

  const write = (command: string, session = {}) =>
    tellA({ type: 'ClientRequest', command, ...session });
  const sendHeartbeats = (times: number) => {
    for (let count = 0; count < times; count++) tellA({ type: 'HeartbeatTimeout' });
  };
  const messageSizesTo = (id: string) =>
    sent.filter(({ to }) => to === id).map((message) => JSON.stringify(message).length);

  tellA({ type: 'ElectionTimeout' });
  return { stateOf, unreachable, sent, write, sendHeartbeats, messageSizesTo };
}

const largeValue = 'v'.repeat(100_000);

// While a follower is behind, the leader compacts its log at 10 MB, which is 100 large values.
const writesBeforeCompaction = 30;
const writesBeyondCompaction = 110;

const sum = (numbers: readonly number[]) => numbers.reduce((one, other) => one + other, 0);

for (const { writes, messageType } of [
  { writes: writesBeforeCompaction, messageType: 'AppendEntries' },
  { writes: writesBeyondCompaction, messageType: 'InstallSnapshot' },
]) {
  longTest(
    `a follower catches up by ${messageType} of limited size, with little sent twice`,
    (t) => {
      const { stateOf, unreachable, sent, write, sendHeartbeats, messageSizesTo } = startCluster();
      unreachable.add('C');
      for (let key = 0; key < writes; key++) write(`k${key}=${largeValue}`);
      unreachable.clear();
      sent.length = 0;

      sendHeartbeats(5);

      const sizes = messageSizesTo('C');
      const hasSentSnapshot = sent.some(({ type }) => type === 'InstallSnapshot');
      t.equal(Object.keys(stateOf('C').machine).length, writes, 'C has all keys');
      t.equal(hasSentSnapshot, messageType === 'InstallSnapshot');
      // The limit is for a message's entries or pieces. Its other fields get 1,000 bytes.
      t.ok(Math.max(...sizes) < maxMessageBytes + 1000, 'no message is too large');
      t.ok(sum(sizes) < 2 * writes * largeValue.length, 'less than twice the data is sent');
      t.end();
    },
  );
}

test('heartbeats repeat a large entry only once a reply shows that it was lost', (t) => {
  const { stateOf, unreachable, write, sendHeartbeats, messageSizesTo } = startCluster();
  unreachable.add('C');

  write(`x=${largeValue}`);
  sendHeartbeats(10);

  const largeMessages = messageSizesTo('C').filter((size) => size > largeValue.length);
  t.equal(largeMessages.length, 1, 'while C is silent, the entry is sent once');

  unreachable.clear();
  sendHeartbeats(1);

  t.equal(stateOf('C').machine.x?.length, largeValue.length, 'once C replies, it gets the entry');
  t.end();
});

test('a heartbeat repeats only the first piece of a large chunk', (t) => {
  const { unreachable, write, sendHeartbeats, messageSizesTo } = startCluster();
  unreachable.add('C');
  for (let key = 0; key < writesBeyondCompaction; key++) write(`k${key}=${largeValue}`);

  sendHeartbeats(1);

  // A whole chunk has room for two large values.
  const heartbeatSize = messageSizesTo('C').at(-1) ?? 0;
  const valuesInHeartbeat = Math.floor(heartbeatSize / largeValue.length);
  t.equal(valuesInHeartbeat, 1);
  t.end();
});

longTest(
  'with too many sessions, all nodes forget the same, least recently active clients',
  (t) => {
    // This log lacks the command that turns on the current limits, so `legacyMaxSessions` applies.
    const { stateOf, unreachable, write, sendHeartbeats } = startCluster();

    // Five clients too many write. The first, c0, writes again halfway, so c1 to c5 are the oldest.
    unreachable.add('C');
    for (let number = 0; number < legacyMaxSessions + 5; number++) {
      write('x=1', { client: `c${number}`, sequence: 1 });
      if (number === 500) write('x=2', { client: 'c0', sequence: 2 });
    }
    // A has applied the entries one at a time, and C now gets them in bulk.
    unreachable.clear();
    sendHeartbeats(2);

    const { sessions } = stateOf('A');
    t.equal(Object.keys(sessions).length, legacyMaxSessions);
    t.deepEqual(
      ['c0', 'c5', 'c6'].map((client) => client in sessions),
      [true, false, true],
      'c0 and c6 are remembered, but c5 is not',
    );
    t.equal(JSON.stringify(stateOf('C').sessions), JSON.stringify(sessions));
    t.end();
  },
);

test('a write does not copy the store', (t) => {
  const { stateOf, write } = startCluster();
  write('x=1');
  const storeBefore = stateOf('A').machine;

  write('y=2');

  // For a copy, `changesSince` would return undefined.
  t.deepEqual(changesSince(storeBefore, stateOf('A').machine), [['y', '2']]);
  t.end();
});

test("a snapshot's pieces are built only when read, and equal those of chapter 10", (t) => {
  let readsOfLast = 0;
  // The pieces are, in order: 7 (JavaScript puts numeric keys first), b, last, ben, and ann.
  const machine = {
    b: '1',
    7: '2',
    get last() {
      readsOfLast += 1;
      return String(readsOfLast);
    },
  };
  const sessions = { ben: { sequence: 1, result: '1' }, ann: { sequence: 2, result: null } };
  const snapshot = { lastIncludedIndex: 1, lastIncludedTerm: 1, machine, sessions };
  // Starting a node with this snapshot makes `piecesOf` return a lazy list for it.
  limitedDatabase.init('A', ['B'], { snapshot });
  readsOfLast = 0;

  const lazyPieces = piecesOf(snapshot);
  const count = lazyPieces.length;
  const beforeLast = lazyPieces.slice(0, 2);
  const afterLast = lazyPieces.slice(3, 1000);

  t.equal(readsOfLast, 0, 'the piece in between was not built');
  // For a copy of the snapshot, `piecesOf` builds the ordinary list of chapter 10.
  const ordinaryPieces = piecesOf({ ...snapshot });
  t.deepEqual(
    [count, beforeLast, afterLast],
    [5, ordinaryPieces.slice(0, 2), ordinaryPieces.slice(3)],
  );
  t.end();
});

longTest("chapter 13's properties hold with large values and lost or repeated messages", (t) => {
  const run = new Run(limitedDatabase, {
    nodes: ids,
    seed: 1,
    properties: listChapterProperties(chapter),
  });
  const padding = 'v'.repeat(40_000);

  for (let number = 0; number < 150; number++) {
    const leader = ids.find((id) => run.stateOf(id).role === 'leader');
    if (leader) run.request(leader, `k${number % 9}=${number}${padding}`);
    run.runFor(30, { drop: 0.1, duplicate: 0.05 });
  }
  run.runFor(2000);

  t.equal(run.violation?.property, undefined);
  // There are too few entries for a compaction by count, so their bytes must have caused it.
  const snapshotIndexes = ids.map((id) => run.stateOf(id).snapshot?.lastIncludedIndex ?? 0);
  t.ok(
    snapshotIndexes.every((index) => index > 50),
    'each node has compacted over 50 entries',
  );
  t.end();
});

// The real database keeps its messages, sessions, and logs within limits, and still keeps every property.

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

/** Three nodes that A leads. Messages arrive at once, except those to a node that is away. */
function cluster() {
  const init = (id: string) =>
    limitedDatabase.init(
      id,
      ids.filter((other) => other !== id),
    );
  const states = new Map(ids.map((id) => [id, init(id)]));
  const stateOf = (id: string) => states.get(id) ?? init(id);
  const [away, sent] = [new Set<string>(), [] as Message[]];
  const tell = (first: NodeEvent) => {
    const queue: [string, NodeEvent][] = [['A', first]];
    for (const [id, event] of queue) {
      const { state, effects } = limitedDatabase.step(stateOf(id), event);
      states.set(id, state);
      for (const { message } of effects.filter((effect) => effect.type === 'send')) {
        sent.push(message);
        if (!away.has(message.to)) queue.push([message.to, message]);
      }
    }
  };
  tell({ type: 'ElectionTimeout' });
  const write = (command: string, who = {}) => tell({ type: 'ClientRequest', command, ...who });
  const beat = (times: number) => {
    for (let count = 0; count < times; count++) tell({ type: 'HeartbeatTimeout' });
  };
  const sizesTo = (id: string) =>
    sent.filter(({ to }) => to === id).map((message) => JSON.stringify(message).length);
  return { stateOf, away, sent, write, beat, sizesTo };
}

const value = 'v'.repeat(100_000);
const sum = (numbers: readonly number[]) => numbers.reduce((one, other) => one + other, 0);

for (const [writes, type] of [
  [30, 'AppendEntries'],
  [110, 'InstallSnapshot'],
] as const) {
  longTest(`a follower catches up by ${type} of limited size, with little sent twice`, (t) => {
    const { stateOf, away, sent, write, beat, sizesTo } = cluster();
    away.add('C');
    for (let key = 0; key < writes; key++) write(`k${key}=${value}`);
    away.clear();
    sent.length = 0;
    beat(5);
    t.equal(Object.keys(stateOf('C').machine).length, writes);
    t.equal(
      sent.some((message) => message.type === 'InstallSnapshot'),
      type === 'InstallSnapshot',
    );
    t.ok(Math.max(...sizesTo('C')) < maxMessageBytes + 1000);
    t.ok(sum(sizesTo('C')) < 2 * writes * value.length);
    t.end();
  });
}

test('heartbeats repeat a large batch only once it is known to be lost', (t) => {
  const { stateOf, away, write, beat, sizesTo } = cluster();
  away.add('C');
  write(`x=${value}`);
  beat(10);
  t.equal(sizesTo('C').filter((size) => size > value.length).length, 1);
  away.clear();
  beat(1);
  t.equal(stateOf('C').machine.x?.length, value.length);
  t.end();
});

test('a heartbeat repeats only the beginning of a large chunk', (t) => {
  const { away, write, beat, sizesTo } = cluster();
  away.add('C');
  for (let key = 0; key < 110; key++) write(`k${key}=${value}`);
  beat(1);
  t.equal(Math.floor((sizesTo('C').at(-1) ?? 0) / value.length), 1);
  t.end();
});

longTest(
  'for entries from before the limits, all nodes forget the clients whose latest commands are the oldest',
  (t) => {
    const { stateOf, away, write, beat } = cluster();
    away.add('C');
    for (let number = 0; number < legacyMaxSessions + 5; number++) {
      write('x=1', { client: `c${number}`, sequence: 1 });
      if (number === 500) write('x=2', { client: 'c0', sequence: 2 });
    }
    away.clear();
    beat(2);
    const { sessions } = stateOf('A');
    t.equal(Object.keys(sessions).length, legacyMaxSessions);
    t.deepEqual(
      ['c0', 'c5', 'c6'].map((client) => client in sessions),
      [true, false, true],
    );
    t.equal(JSON.stringify(stateOf('C').sessions), JSON.stringify(sessions));
    t.end();
  },
);

test('a write does not copy the store', (t) => {
  const { stateOf, write } = cluster();
  write('x=1');
  const { machine } = stateOf('A');
  write('y=2');
  t.deepEqual(changesSince(machine, stateOf('A').machine), [['y', '2']]);
  t.end();
});

test('a snapshot has the pieces of the chapter, but a chunk reads only its own', (t) => {
  let reads = 0;
  const machine = {
    b: '1',
    7: '2',
    get last() {
      return String(++reads);
    },
  };
  const sessions = { ben: { sequence: 1, result: '1' }, ann: { sequence: 2, result: null } };
  const snapshot = { lastIncludedIndex: 1, lastIncludedTerm: 1, machine, sessions };
  limitedDatabase.init('A', ['B'], { snapshot });
  reads = 0;
  const pieces = piecesOf(snapshot);
  const some = [pieces.length, pieces.slice(0, 2), pieces.slice(3, 1000)];
  t.equal(reads, 0);
  const all = piecesOf({ ...snapshot });
  t.deepEqual(some, [5, all.slice(0, 2), all.slice(3)]);
  t.end();
});

longTest('every property holds with faults and large values', (t) => {
  const run = new Run(limitedDatabase, {
    nodes: ids,
    seed: 1,
    properties: listChapterProperties(chapter),
  });
  for (let number = 0; number < 150; number++) {
    const id = ids.find((each) => run.stateOf(each).role === 'leader');
    if (id) run.request(id, `k${number % 9}=${number}${value.slice(0, 40_000)}`);
    run.runFor(30, { drop: 0.1, duplicate: 0.05 });
  }
  run.runFor(2000);
  t.equal(run.violation?.property, undefined);
  t.ok(ids.every((id) => (run.stateOf(id).snapshot?.lastIncludedIndex ?? 0) > 50));
  t.end();
});

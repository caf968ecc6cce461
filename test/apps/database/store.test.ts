// The store and its sessions stay within their limits, and entries from before the limits give the state that they always gave.

import test from 'tape';
import {
  deletedMarker,
  storeFullResult,
  noSessionResult,
  buildRegisterCommand,
  useLimitsCommand,
} from '../../../apps/database/commands.ts';
import { SessionTable } from '../../../apps/database/session-table.ts';
import {
  legacyMaxSessions,
  maxSessions,
  maxStoreBytes,
  restoreHashedResult,
  LimitedStore,
} from '../../../apps/database/store.ts';
import { changesSince } from '../../../lib/node/table.ts';
import { longTest } from '../../tiers.ts';

function storeOf(machine = {}, isLimited = true) {
  const store = new LimitedStore({ machine, sessions: {} });
  if (isLimited) store.executeOnce({ command: useLimitsCommand });
  return store;
}

const write = (store, command, client, sequence = 1) =>
  store.executeOnce({ command, client, sequence })?.result;

function othersWrite(store, count, prefix = 'c') {
  for (let number = 0; number < count; number++) write(store, 'x=other', `${prefix}${number}`);
}

const restarted = ({ machine, sessions }) =>
  new LimitedStore(JSON.parse(JSON.stringify({ machine, sessions: sessions.asRecord() })));

/** A million bytes for each key, with what a key counts besides its text. */
const large = 'v'.repeat(1_000_000 - 404);
const megabytes = (count) =>
  Object.fromEntries(Array.from({ length: count }, (_, key) => [`k${key + 100}`, large]));

longTest(
  'a client that names itself is remembered until as many others have written as there are sessions',
  (t) => {
    const store = storeOf();
    write(store, 'x=ann', 'ann');
    write(store, 'x=ben', 'ben');
    othersWrite(store, maxSessions - 1);
    for (const each of [restarted(store), store]) {
      t.equal(write(each, 'x=ben', 'ben'), 'ben');
      t.equal(each.machine.x, 'other');
      write(each, 'x=ann', 'ann');
      t.equal(each.machine.x, 'ann');
    }
    t.end();
  },
);

longTest('a registered client is refused once its session is gone', (t) => {
  const [store, name] = [storeOf(), `session-${'0'.repeat(32)}`];
  t.equal(write(store, 'x=1', name), noSessionResult, 'or before it exists');
  write(store, buildRegisterCommand(name), 'front');
  t.equal(write(store, 'x=1', name), '1');
  othersWrite(store, maxSessions);
  t.deepEqual(
    [write(store, 'x=1', name), write(store, 'x=2', name, 2)],
    [noSessionResult, noSessionResult],
  );
  t.equal(store.machine.x, 'other');
  t.end();
});

test('entries from before the limits are executed as they were then', (t) => {
  const store = storeOf(megabytes(100), false);
  t.equal(write(store, 'x=ann', 'ann'), 'ann', 'beyond the size');
  othersWrite(store, legacyMaxSessions);
  write(store, 'x=ann', 'ann');
  t.equal(store.machine.x, 'ann', 'and twice');
  t.end();
});

test('a session does not keep a long value, and a retry still gets it', (t) => {
  const store = storeOf({}, false);
  write(store, `x=${large}`, 'ann');
  store.executeOnce({ command: useLimitsCommand });
  write(store, `y=${large}`, 'ben');
  t.ok(JSON.stringify(store.sessions.asRecord()).length < 300);
  t.ok(restoreHashedResult(write(store, `x=${large}`, 'ann'), `x=${large}`) === large);
  t.end();
});

test('a write beyond the size is refused, also when it is sent again after there is room', (t) => {
  const store = storeOf(megabytes(maxStoreBytes / 1e6 - 1));
  const { machine } = store;
  t.equal(write(store, `last=${large}v`, 'ann'), storeFullResult);
  t.notEqual(write(store, `fits=${large}`, 'ben'), storeFullResult);
  t.equal(write(store, 'x=', 'ben', 2), storeFullResult);
  t.equal(changesSince(machine, store.machine)?.length, 1, 'a refusal does not copy the store');
  write(store, `k100=${deletedMarker}`, 'ben', 3);
  t.equal(write(store, 'x=1', 'ben', 4), '1');
  write(store, `k101=${deletedMarker}`, 'ben', 5);
  t.equal(write(store, `last=${large}v`, 'ann'), storeFullResult);
  t.end();
});

test('a store above the size can only shrink', (t) => {
  const store = storeOf(megabytes(103));
  t.deepEqual(
    [
      'x=1',
      'k100=short',
      `k101=${deletedMarker}`,
      'x=1',
      `k102=${deletedMarker}`,
      `k103=${deletedMarker}`,
      'x=1',
    ].map((command, place) => write(store, command, 'ann', place + 1)),
    [storeFullResult, 'short', deletedMarker, storeFullResult, deletedMarker, deletedMarker, '1'],
  );
  t.end();
});

test('deleted keys do not pile up, and a restart does not change when they go', (t) => {
  const remove = (store, from, to) => {
    for (let key = from; key < to; key++)
      store.executeOnce({ command: `${key}${'k'.repeat(100_000)}=${deletedMarker}` });
    return Object.keys(store.machine).length;
  };
  const store = storeOf({ kept: '1' });
  remove(store, 0, 10);
  t.deepEqual([remove(restarted(store), 10, 105), remove(store, 10, 105)], [6, 6]);
  t.equal(store.machine.kept, '1');
  t.end();
});

longTest(
  'every table of sessions stays what a copied map would be, whichever is continued',
  (t) => {
    let seed = 1;
    const below = (limit) => (seed = (seed * 48_271) % 2_147_483_647) % limit;
    const versions = [[SessionTable.of({}), new Map()]];
    for (let sequence = 1; sequence < 3000; sequence++) {
      const [table, before] = versions.at(below(400) === 0 ? below(versions.length) : -1);
      const [client, session] = [`c${below(12)}`, { sequence, result: null }];
      const others = [...before].filter(([name]) => name !== client);
      versions.push([
        table.with(client, session).latest(8),
        new Map([...others, [client, session]].slice(-8)),
      ]);
    }
    const isRight = ([table, map]) =>
      table.size === map.size &&
      JSON.stringify(table.asRecord()) === JSON.stringify(Object.fromEntries(map));
    t.ok(versions.every(isRight));
    t.end();
  },
);

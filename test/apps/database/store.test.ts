// The database's state machine: a key-value store (`machine`), and for each client a *session* with
// its latest sequence number and result, so that a retry is not executed twice. Both are limited in
// size once `useLimitsCommand` is applied. Entries before that command must give the same state as
// in the releases that wrote them.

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

/** A store that has not applied `useLimitsCommand`. */
const createLegacyStore = (machine = {}) => new LimitedStore({ machine, sessions: {} });

function createStore(machine = {}) {
  const store = createLegacyStore(machine);
  store.executeOnce({ command: useLimitsCommand });
  return store;
}

/** Executes a command, and returns its result. For a write that succeeds, that is the new value. */
const write = (store, command, client, sequence = 1) =>
  store.executeOnce({ command, client, sequence })?.result;

/** Has this many new clients each set x to "other". */
function writeAsOtherClients(store, count) {
  for (let number = 0; number < count; number++) write(store, 'x=other', `c${number}`);
}

/** Copies a store through JSON, as a restart from a snapshot does. */
const restartedCopyOf = ({ machine, sessions }) =>
  new LimitedStore(JSON.parse(JSON.stringify({ machine, sessions: sessions.asRecord() })));

/** Under a key of 4 characters, this counts exactly 1 MB, since each key costs 400 bytes extra. */
const megabyteValue = 'v'.repeat(1_000_000 - 400 - 4);

/** Contents of this many megabytes, under the keys k100, k101, and so on. */
const megabytes = (count) =>
  Object.fromEntries(Array.from({ length: count }, (_, key) => [`k${key + 100}`, megabyteValue]));

const maxMegabytes = maxStoreBytes / 1e6;

longTest('a client that names itself is forgotten once `maxSessions` others have written', (t) => {
  // Ann is followed by `maxSessions` clients, and Ben by one fewer.
  const original = createStore();
  write(original, 'x=ann', 'ann');
  write(original, 'x=ben', 'ben');
  writeAsOtherClients(original, maxSessions - 1);

  for (const store of [restartedCopyOf(original), original]) {
    const bensRetry = write(store, 'x=ben', 'ben');
    t.equal(bensRetry, 'ben');
    t.equal(store.machine.x, 'other', "Ben's retry is not executed");

    write(store, 'x=ann', 'ann');
    t.equal(store.machine.x, 'ann', "Ann's retry is executed again");
  }
  t.end();
});

longTest(
  'a name from the cluster works only from its registration until its session is gone',
  (t) => {
    const store = createStore();
    const name = `session-${'0'.repeat(32)}`;

    const beforeRegistration = write(store, 'x=1', name);
    t.equal(beforeRegistration, noSessionResult);

    // A node sends the registration under a client name of its own.
    write(store, buildRegisterCommand(name), 'front');
    const afterRegistration = write(store, 'x=1', name);
    t.equal(afterRegistration, '1');

    writeAsOtherClients(store, maxSessions);
    const retry = write(store, 'x=1', name);
    const nextWrite = write(store, 'x=2', name, 2);
    t.deepEqual([retry, nextWrite], [noSessionResult, noSessionResult]);
    t.equal(store.machine.x, 'other');
    t.end();
  },
);

test('before `useLimitsCommand`, size is unlimited, and only `legacyMaxSessions` are kept', (t) => {
  const store = createLegacyStore(megabytes(maxMegabytes));

  const result = write(store, 'x=ann', 'ann');

  t.equal(result, 'ann', 'a write beyond the size limit succeeds');

  writeAsOtherClients(store, legacyMaxSessions);
  write(store, 'x=ann', 'ann');

  t.equal(store.machine.x, 'ann', 'Ann was forgotten, so her retry is executed again');
  t.end();
});

test('a session keeps only the hash of a long result, from which a retry gets the value', (t) => {
  // Ann writes before the limits are turned on, and Ben afterward.
  const store = createLegacyStore();
  const annsCommand = `x=${megabyteValue}`;
  write(store, annsCommand, 'ann');
  store.executeOnce({ command: useLimitsCommand });
  write(store, `y=${megabyteValue}`, 'ben');

  t.ok(JSON.stringify(store.sessions.asRecord()).length < 300, 'the sessions are small');

  const hashedResult = write(store, annsCommand, 'ann');

  // `t.equal` would print megabytes if it failed.
  t.ok(restoreHashedResult(hashedResult, annsCommand) === megabyteValue, 'the value is restored');
  t.end();
});

test('a write beyond the size limit is refused, and so is its retry after there is room', (t) => {
  // There is room for exactly 1 MB.
  const store = createStore(megabytes(maxMegabytes - 1));
  const machineAtStart = store.machine;
  const annsCommand = `last=${megabyteValue}v`;

  const oneByteTooMany = write(store, annsCommand, 'ann');
  const exactFit = write(store, `fits=${megabyteValue}`, 'ben');
  const emptyValue = write(store, 'x=', 'ben', 2);

  t.equal(oneByteTooMany, storeFullResult);
  t.notEqual(exactFit, storeFullResult);
  t.equal(emptyValue, storeFullResult);
  // Only the key `fits` is new. For a copy, `changesSince` would return undefined.
  t.equal(
    changesSince(machineAtStart, store.machine)?.length,
    1,
    'a refusal does not copy the store',
  );

  write(store, `k100=${deletedMarker}`, 'ben', 3);
  const afterDeletion = write(store, 'x=1', 'ben', 4);

  t.equal(afterDeletion, '1');

  // After this deletion, Ann's write would fit, but her session repeats the first result.
  write(store, `k101=${deletedMarker}`, 'ben', 5);
  const annsRetry = write(store, annsCommand, 'ann');

  t.equal(annsRetry, storeFullResult);
  t.end();
});

test('a store above the size limit of 100 MB can only shrink', (t) => {
  const store = createStore(megabytes(103));
  const steps = [
    { command: 'x=1', expected: storeFullResult },
    { command: 'k100=short', expected: 'short' }, // This leaves just over 102 MB.
    { command: `k101=${deletedMarker}`, expected: deletedMarker },
    { command: 'x=1', expected: storeFullResult },
    { command: `k102=${deletedMarker}`, expected: deletedMarker },
    { command: `k103=${deletedMarker}`, expected: deletedMarker }, // This leaves just over 99 MB.
    { command: 'x=1', expected: '1' },
  ];

  const results = steps.map(({ command }, index) => write(store, command, 'ann', index + 1));

  t.deepEqual(
    results,
    steps.map(({ expected }) => expected),
  );
  t.end();
});

/** Deletes the keys numbered `from` to `to - 1`. Each leaves a marker of just over 100 kB. */
function deleteLongKeys(store, from, to) {
  for (let number = from; number < to; number++) {
    store.executeOnce({ command: `${number}${'k'.repeat(100_000)}=${deletedMarker}` });
  }
}

test('the markers of deleted keys are dropped at 10 MB, with or without a restart', (t) => {
  const store = createStore({ kept: '1' });
  deleteLongKeys(store, 0, 10);
  const restarted = restartedCopyOf(store);

  deleteLongKeys(restarted, 10, 105);
  deleteLongKeys(store, 10, 105);

  // The 100th deletion drops all markers. What remains is the 5 later markers, and `kept`.
  const keyCounts = [restarted, store].map(({ machine }) => Object.keys(machine).length);
  t.deepEqual(keyCounts, [6, 6]);
  t.equal(store.machine.kept, '1');
  t.end();
});

longTest('each version of a SessionTable equals a copied Map, also after branching off', (t) => {
  // This is the Park-Miller random number generator.
  let seed = 1;
  const randomBelow = (limit) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed % limit;
  };
  const clientCount = 12;
  const capacity = 8;

  // Tables share their storage with their descendants. Each version pairs one with a plain Map.
  const versions = [{ table: SessionTable.of({}), map: new Map() }];
  for (let sequence = 1; sequence < 3000; sequence++) {
    // One update in 400 starts from a random earlier version instead of the latest.
    const branchesOff = randomBelow(400) === 0;
    const { table, map } = versions.at(branchesOff ? randomBelow(versions.length) : -1);
    const client = `c${randomBelow(clientCount)}`;
    const session = { sequence, result: null };

    const others = [...map].filter(([name]) => name !== client);
    versions.push({
      table: table.with(client, session).latest(capacity),
      map: new Map([...others, [client, session]].slice(-capacity)),
    });
  }

  const matchesItsMap = ({ table, map }) =>
    table.size === map.size &&
    JSON.stringify(table.asRecord()) === JSON.stringify(Object.fromEntries(map));
  t.ok(versions.every(matchesItsMap));
  t.end();
});

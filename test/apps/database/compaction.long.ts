// In the simulator, a follower must catch up from a snapshot while clients keep writing. For that,
// the leader postpones compacting its log, but only up to a limit, in case the follower never does.
// Chapter 13's node measures its log in entries, and the real database also in bytes.

import test from 'tape';
import { useLimitsCommand } from '../../../apps/database/commands.ts';
import { buildDatabaseAtRevision, limitedDatabase } from '../../../apps/database/limits.ts';
import { foundedBy } from '../../../chapters/11-membership/state.ts';
import { database } from '../../../chapters/13-database/database.ts';
import { createSeededTiming } from '../../../lib/cluster/random.ts';
import { Run } from '../../../lib/cluster/run.ts';
import { tableOf } from '../../../lib/node/table.ts';
import { nightlyTest } from '../../tiers.ts';

const roundTripMs = 60;

// Each load needs half of what one message per round trip can carry, which is 1,000 entries or
// 300,000 bytes. The writes cycle through `keys` different keys.
const smallWrites = { value: '1', perRoundTrip: 500, keys: 6000 };
const largeWrites = { value: 'v'.repeat(49_000), perRoundTrip: 3, keys: 300 };

/** The rules of chapter 13. A table in place of a plain store only makes the test faster. */
const withTable = (node) => ({
  init: node.init,
  step: (state, event) => node.step({ ...state, machine: tableOf(state.machine) }, event),
});

/**
 * A leads B. C is far away, and is down while the store is filled and the log is compacted.
 * `writeFor` keeps up the load for a number of round trips to C. `installed` collects the last
 * index of each snapshot that a follower installs from now on.
 */
function startWithoutC(node, load, voters = ['A', 'B', 'C']) {
  const nodes = ['A', 'B', 'C'];
  const timing = (random) => ({
    ...createSeededTiming(random),
    latency: ({ from, to }) => (from === 'C' || to === 'C' ? roundTripMs / 2 : 1),
  });
  const run = new Run(node, { nodes, seed: 1, timing, start: foundedBy(voters, nodes) });
  run.crash('C');
  run.timeout('A');
  run.settle();
  // A real host sends this command before the first write, to turn on the store's limits.
  run.request('A', useLimitsCommand);

  let writes = 0;
  const writeFor = (roundTrips) => {
    // The writes come in three bursts per round trip.
    for (let third = 0; third < 3 * roundTrips; third++) {
      for (let count = 1; count <= load.perRoundTrip / 3; count++) {
        run.request('A', `k${writes % load.keys}=${load.value}`);
        writes += 1;
      }
      run.runFor(roundTripMs / 3);
    }
  };
  while (writes < load.keys || run.stateOf('A').log.lastIncludedIndex === 0) writeFor(1);

  const installed = [];
  run.listen(({ event, before, after }) => {
    const isNew = event?.type === 'InstallSnapshot' && after.snapshot !== before.snapshot;
    if (isNew) installed.push(after.snapshot.lastIncludedIndex);
  });
  return { run, writeFor, installed };
}

const lagOfC = (run) => run.stateOf('A').commitIndex - run.stateOf('C').log.lastIndex;

// `impatientNode` lacks the two rules that keep entries for a follower that is catching up.
// `roundTrips` is how long the writes go on after C is back.
const implementations = [
  {
    name: 'chapter 13',
    node: withTable(database),
    impatientNode: withTable(database.without('trim-log').without('postpone-compaction')),
    load: smallWrites,
    roundTrips: 50,
  },
  {
    name: 'the real database',
    node: limitedDatabase,
    // Revision 8 added trim-log and postpone-compaction.
    impatientNode: buildDatabaseAtRevision(7),
    load: largeWrites,
    roundTrips: 400,
  },
];

for (const { name, node, impatientNode, load, roundTrips } of implementations) {
  test(`in ${name}, a follower catches up under steady writes, and stays caught up`, (t) => {
    const { run, writeFor, installed } = startWithoutC(node, load);
    run.restart('C');

    writeFor(roundTrips);

    // The leader first finishes the snapshot that it began to send while C was down.
    t.ok(installed.length <= 2, `C installs ${installed.length} snapshots`);
    // C counts as caught up if it lacks at most the writes of three round trips.
    t.ok(lagOfC(run) <= 3 * load.perRoundTrip, `C is ${lagOfC(run)} entries behind`);
    t.ok(run.stateOf('A').log.lastIncludedIndex > installed.at(-1), 'A has compacted since');
    t.end();
  });

  // This shows that the load is heavy enough for the other two tests to need those rules.
  nightlyTest(`in ${name}, a follower needs many snapshots without the rules`, (t) => {
    const { run, writeFor, installed } = startWithoutC(impatientNode, load);
    run.restart('C');

    writeFor(roundTrips);

    t.ok(installed.length > 2, `C installs ${installed.length} snapshots`);
    t.end();
  });

  test(`in ${name}, a new node becomes a voter under steady writes`, (t) => {
    const { run, writeFor } = startWithoutC(node, load, ['A', 'B']);
    run.restart('C');

    run.change('A', 'A', 'B', 'C');
    writeFor(roundTrips);

    t.deepEqual(run.stateOf('A').configuration, [['A', 'B', 'C']]);
    t.end();
  });
}

test('if a follower dies during a snapshot, the leader keeps a longer log up to a limit, and only once', (t) => {
  const { run, writeFor } = startWithoutC(limitedDatabase, largeWrites, ['A', 'B']);
  run.restart('C');
  run.change('A', 'A', 'B', 'C');
  // C crashes as soon as it has acknowledged a part of the snapshot.
  while (!run.stateOf('A').nextChunk.C) run.runFor(1);
  run.crash('C');

  const snapshotKeys = Object.keys(run.stateOf('A').snapshot.machine).length;
  const discardedMegabytes = [];
  run.listen(({ node, before, after }) => {
    if (node !== 'A') return;
    const entries = after.log.lastIncludedIndex - before.log.lastIncludedIndex;
    if (entries > 0) discardedMegabytes.push((entries * largeWrites.value.length) / 1e6);
  });

  writeFor(500);

  // The limit is 25 MB plus twice the store, which counts 400 bytes more for each key.
  const limit = 25 + (2 * snapshotKeys * (largeWrites.value.length + 400)) / 1e6;
  const [first, second] = discardedMegabytes;
  t.ok(Math.abs(first - limit) < 0.5, `it keeps ${first} MB, and the limit is ${limit} MB`);
  t.equal(Math.round(second), 10, 'then it keeps 10 MB, as for any follower that is down');
  t.end();
});

test('a follower that has caught up does not make the leader discard entries any sooner', (t) => {
  const { run, writeFor } = startWithoutC(limitedDatabase, { ...largeWrites, keys: 1 });
  run.restart('C');
  writeFor(100);

  const megabytesAtCompaction = [];
  run.listen(({ node, before, after }) => {
    if (node !== 'A' || after.snapshot === before.snapshot) return;
    megabytesAtCompaction.push(Math.round(before.appliedBytes / 1e6));
  });

  // 150 round trips of 3 writes are 22 MB.
  writeFor(150);

  // Under this load, C always lacks the latest entries, so the leader compacts only every 10 MB.
  t.deepEqual(megabytesAtCompaction, [10, 10]);
  t.end();
});

// A leader serves a read by index once a majority confirms that it still leads, and a read by lease
// without asking, while its lease lasts. Leases rely on clocks. If the clocks differ by more than
// assumed, only reads by lease go stale.

import test from 'tape';
import { lead } from '../../../chapters/08-persistence/scenarios/lead.ts';
import { chapter } from '../../../chapters/09-clients/teaching/chapter.ts';
import { leaseRounds } from '../../../chapters/09-clients/clients.ts';
import { linearizability, readsAreFresh } from '../../../lib/checks/properties/client.ts';
import { Run } from '../../../lib/cluster/run.ts';
import { electionTimeoutRangeMs, heartbeatInterval } from '../../../lib/cluster/random.ts';

const nodes = ['A', 'B', 'C'];

/**
 * A leads, with a clock of this rate, and is cut off at a random moment. The others elect a leader
 * when their timers run out, and it takes a write. All this time, Ann asks A for x. Tells whether
 * she gets a stale answer.
 */
function hasStaleRead(seed: number, clockRate: number, read: 'index' | 'lease'): boolean {
  const properties = [linearizability, readsAreFresh];
  const run = new Run(chapter.node, { nodes, seed, properties, clockRates: { A: clockRate } });
  lead(run, 'A', 'B');
  run.runFor(run.random.between(100, 300));
  run.partition(['A'], ['B', 'C']);

  // Ann reads every 5 ms, until A steps down, or two of the longest election timeouts have passed.
  const patienceMs = 2 * electionTimeoutRangeMs.high;
  const newLeaders = new Set<string>();
  let readCount = 0;
  for (let waited = 0; waited < patienceMs && run.stateOf('A').role === 'leader'; waited += 5) {
    run.runFor(5);

    // Ben sends each new leader one write.
    for (const id of ['B', 'C']) {
      if (run.stateOf(id).role !== 'leader' || newLeaders.has(id)) continue;
      newLeaders.add(id);
      run.request(id, { command: 'x=1', client: 'Ben', sequence: newLeaders.size });
    }

    readCount += 1;
    run.request('A', { command: 'x?', client: 'Ann', sequence: readCount, read });
  }
  return run.violation !== undefined;
}

const seeds = Array.from({ length: 20 }, (_, seed) => seed);

const countStaleRuns = (clockRate: number, read: 'index' | 'lease') =>
  seeds.filter((seed) => hasStaleRead(seed, clockRate, read)).length;

test('a leader whose clock is far too slow serves stale reads by lease, but not by index', (t) => {
  const clockRate = 0.3;

  const staleByLease = countStaleRuns(clockRate, 'lease');
  const staleByIndex = countStaleRuns(clockRate, 'index');

  t.ok(staleByLease > seeds.length / 2, `${staleByLease} of ${seeds.length} runs go wrong`);
  t.equal(staleByIndex, 0, 'none with reads by index');
  t.end();
});

test("no read by lease is stale unless the leader's clock is slower than assumed", (t) => {
  // A lease lasts 2 × 50 ms, and must end before the shortest election timeout, 150 ms.
  const toleratedRatio = electionTimeoutRangeMs.low / (leaseRounds * heartbeatInterval);
  t.equal(toleratedRatio, 1.5, 'clocks may differ by a half');

  const clockRates = { exact: 1, 'barely fast enough': 1.05 / toleratedRatio, fast: 2 };
  for (const [label, clockRate] of Object.entries(clockRates)) {
    t.equal(countStaleRuns(clockRate, 'lease'), 0, label);
  }
  t.end();
});

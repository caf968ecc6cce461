// Leases rely on clocks. If the clocks differ by more than assumed, only leases break.

import test from 'tape';
import { lead } from '../../../chapters/08-persistence/scenarios/lead.ts';
import { chapter } from '../../../chapters/09-clients/teaching/chapter.ts';
import { leaseRounds } from '../../../chapters/09-clients/clients.ts';
import { linearizability, readsAreFresh } from '../../../lib/checks/properties/client.ts';
import { Run } from '../../../lib/cluster/run.ts';
import { electionTimeoutRangeMs, heartbeatInterval } from '../../../lib/cluster/random.ts';

const nodes = ['A', 'B', 'C'];

/**
 * A leads, with a clock of this rate, and is cut off at some moment. The others elect a leader when their timers run out,
 * and it takes a command. All this time, clients ask A for x.
 */
function isBroken(seed: number, rate: number, read: 'index' | 'lease'): boolean {
  const properties = [linearizability, readsAreFresh];
  const run = new Run(chapter.node, { nodes, seed, properties, clockRates: { A: rate } });
  lead(run, 'A', 'B');
  run.runFor(run.random.between(100, 300));
  run.partition(['A'], ['B', 'C']);
  const asked = new Set<string>();
  let sequence = 0;
  for (let waited = 0; waited < 600 && run.stateOf('A').role === 'leader'; waited += 5) {
    run.runFor(5);
    for (const id of ['B', 'C']) {
      if (run.stateOf(id).role !== 'leader' || asked.has(id)) continue;
      asked.add(id);
      run.request(id, { command: 'x=1', client: 'Ben', sequence: asked.size });
    }
    run.request('A', { command: 'x?', client: 'Ann', sequence: ++sequence, read });
  }
  return run.violation !== undefined;
}

const broken = (rate: number, read: 'index' | 'lease') =>
  Array.from({ length: 20 }, (_, seed) => isBroken(seed, rate, read)).filter(Boolean).length;

test('a leader whose clock is too slow breaks its lease, but not its reads by index', (t) => {
  const count = broken(0.3, 'lease');
  t.ok(count > 10, `${count} of 20 runs go wrong`);
  t.equal(broken(0.3, 'index'), 0, 'none with reads by index');
  t.end();
});

test('as long as clocks differ by less than assumed, a lease holds', (t) => {
  const assumed = electionTimeoutRangeMs.low / (leaseRounds * heartbeatInterval);
  t.equal(assumed, 1.5, 'clocks may differ by a half');
  for (const rate of [1, 1.05 / assumed, 2]) t.equal(broken(rate, 'lease'), 0, `rate ${rate}`);
  t.end();
});

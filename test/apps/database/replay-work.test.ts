// A replay checks the store and the sessions after each write. Its time is linear in the writes only
// if those checks read just what has changed. They must notice a wrong store all the same.

import test from 'tape';
import { chooseProperties } from '../../../apps/cli/database/replay.ts';
import { limitedDatabase } from '../../../apps/database/limits.ts';
import { machineFollowsLog } from '../../../lib/checks/properties/client.ts';
import { Run } from '../../../lib/cluster/run.ts';
import { withValue } from '../../../lib/node/table.ts';

/** Lets a cluster of one node write to so many different keys. `clientOf` names each writer. */
function writeKeys(node, properties, count, clientOf = () => 'ann') {
  const run = new Run(node, { nodes: ['A'], properties });
  run.timeout('A');
  for (let sequence = 1; sequence <= count; sequence++) {
    const command = `k${sequence}=${'v'.repeat(100)}`;
    run.request('A', { command, client: clientOf(sequence), sequence });
  }
  return run;
}

/** Counts how often a key or a session is read during the writes. Their tables are proxies. */
function countReads(writes, clientOf = () => 'ann') {
  const RealProxy = Proxy;
  let reads = 0;
  globalThis.Proxy = class {
    constructor(target, handler) {
      const get = (...given) => {
        reads += 1;
        return (handler.get ?? Reflect.get)(...given);
      };
      return new RealProxy(target, { ...handler, get });
    }
  };

  try {
    const run = writeKeys(limitedDatabase, chooseProperties(limitedDatabase), writes, clientOf);
    return { reads, run };
  } finally {
    globalThis.Proxy = RealProxy;
  }
}

test('checking twice the writes reads at most twice as many keys', (t) => {
  const few = countReads(50);
  const many = countReads(100);

  t.equal(many.run.violation, undefined);
  t.equal(Object.keys(many.run.stateOf('A').machine).length, 100, 'all writes were applied');
  t.ok(few.reads > 50, 'the reads are counted');
  t.ok(many.reads <= 2 * few.reads, `${few.reads} reads, and then ${many.reads}`);
  t.end();
});

test('checking the writes of twice the clients reads at most twice as many sessions', (t) => {
  const few = countReads(50, (write) => `client${write}`);
  const many = countReads(100, (write) => `client${write}`);

  t.equal(many.run.violation, undefined);
  t.equal(Object.keys(many.run.stateOf('A').sessions).length, 100, 'each client has a session');
  t.ok(few.reads > 50, 'the reads are counted');
  t.ok(many.reads <= 2 * few.reads, `${few.reads} reads, and then ${many.reads}`);
  t.end();
});

test('a store that changes an old key, or misses a write, does not follow the log', (t) => {
  // `damage` gets the stores before and after the write of k5, and returns the one to keep.
  const findViolation = (damage) => {
    const faulty = {
      init: limitedDatabase.init,
      step(before, event) {
        const result = limitedDatabase.step(before, event);
        if (event.sequence !== 5) return result;
        const machine = damage(before.machine, result.state.machine);
        return { ...result, state: { ...result.state, machine } };
      },
    };
    return writeKeys(faulty, [machineFollowsLog], 5).violation?.later.says;
  };

  t.equal(
    findViolation((_, after) => after),
    undefined,
  );
  t.equal(
    findViolation((_, after) => withValue(after, 'k2', 'x')),
    'the state machine of A holds k2=x',
  );
  t.equal(
    findViolation((before) => before),
    'the state machine of A holds no k5',
  );
  t.end();
});

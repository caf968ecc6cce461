// A replay compares large stores by their hashes, and must still notice when two of them differ.

import test from 'tape';
import { withHashedClaims } from '../../../apps/database/hashed-claims.ts';
import { machinesAgree } from '../../../lib/checks/properties/state-machine.ts';
import { tableOf, withValue } from '../../../lib/node/table.ts';

/** Returns the violation, if any, when A and B have these values of x after the same entry. */
function compare(valueOfA: string, valueOfB: string) {
  const check = withHashedClaims(machinesAgree).watch();
  const stepOf = (node, x) => ({
    step: 1,
    node,
    state: { id: node, lastApplied: 1, log: [{ term: 1, command: 'c' }], machine: { x } },
  });
  check(stepOf('A', valueOfA));
  return check(stepOf('B', valueOfB));
}

test('large stores are compared exactly, and small ones are also shown', (t) => {
  const large = 'v'.repeat(2000);

  t.equal(compare(large, large), undefined);
  t.equal(compare(`${large}1`, `${large}2`)[1], 'B has lastApplied 1 and holds different data');
  t.match(compare('1', '2')[1], /holds x=.?2/);
  t.end();
});

test('a difference between large stores is found in the write that causes it', (t) => {
  const check = withHashedClaims(machinesAgree).watch();
  const stores = {
    A: tableOf({ large: 'v'.repeat(2000) }),
    B: tableOf({ large: 'v'.repeat(2000) }),
  };
  const write = (node, lastApplied, value) => {
    stores[node] = withValue(stores[node], 'x', value);
    return check({ step: 1, node, state: { id: node, lastApplied, machine: stores[node] } });
  };

  const whileEqual = [
    write('A', 1, '1'),
    write('A', 2, '2'),
    write('B', 2, '2'),
    write('A', 3, '3'),
  ];
  const violation = write('B', 3, 'wrong');

  t.deepEqual(whileEqual.filter(Boolean), []);
  t.equal(violation[1], 'B has lastApplied 3 and holds different data');
  t.end();
});

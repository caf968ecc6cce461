// A replay compares large stores by their hashes, and must still notice when two of them differ.

import test from 'tape';
import { withHashedClaims } from '../../../apps/database/hashed-claims.ts';
import { machinesAgree } from '../../../lib/checks/properties/state-machine.ts';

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

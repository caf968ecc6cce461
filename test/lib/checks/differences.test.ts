// An exhaustive search reports a violation if two claims about one subject differ in any field but
// their sentence. So a claim about a value must not say where the value was found.

import test from 'tape';
import { buildValueClaim } from '../../../lib/checks/differences.ts';

test('equal values in a state and in a snapshot make the same claim', (t) => {
  const shown = { about: 'machine after entry 1 of term 1', says: '', value: { x: '1' } };

  const inState = buildValueClaim({ ...shown, path: 'machine' });
  const inSnapshot = buildValueClaim({ ...shown, path: 'snapshot.machine' });

  t.deepEqual(inState, inSnapshot);
  t.end();
});

// An advisory check costs no points, but its note must still be true of the node.

import test from 'tape';
import { diskIsCompacted } from '../../../../lib/checks/properties/advisory.ts';
import { compactedLog, entries, isViolated, step, withDisk } from '../written-steps.ts';

test('discarding entries only in memory gets a note, except at a restart, which cannot write', (t) => {
  // The disk has a snapshot up to index 2, and still has the entries that it covers.
  const saved = compactedLog(2, 0, entries(2, 2));
  const before = withDisk(step('A', saved, undefined), saved);
  const discards = (event) => withDisk(step('A', compactedLog(2, 2, []), event), saved);

  t.ok(isViolated(diskIsCompacted, before, discards({ type: 'HeartbeatTimeout' })));
  t.notOk(isViolated(diskIsCompacted, before, { ...discards(undefined), restarted: true }));
  t.end();
});

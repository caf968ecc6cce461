// The goal short-logs asks for a snapshot, and not for speed.

import test from 'tape';
import { logCompaction } from '../../../../lib/trials/liveness/snapshots.ts';
import { missedIn, emptyRunOf } from '../../../../lib/trials/trial.ts';
import { hosts } from '../../../plain/family/hosts.ts';
import { nodeWith } from '../../../plain/family/node.ts';

test('a node that applies one entry per step gets the time to reach its first snapshot', (t) => {
  const missedWith = (entriesPerSnapshot: number) => {
    const node = nodeWith({ ...hosts['with-everything'], appliesPerStep: 1, entriesPerSnapshot });
    return missedIn(() => logCompaction.play(emptyRunOf(logCompaction, node, 0), 0, {}))?.message;
  };
  t.equal(missedWith(120), undefined);
  t.match(missedWith(121), /has lastApplied 120, and still keeps all of its entries/);
  t.end();
});

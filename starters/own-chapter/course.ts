// The hidden tests of this chapter. This file is never in the handout.

import test from 'tape';
import { underTest } from 'raft-notebook';

const { start } = underTest(20);

test('A late notice does not lower commitIndex', async (t) => {
  const run = start('A', 'B', 'C');
  run.timeout('A');
  run.settle();
  for (const command of ['x=1', 'x=2']) {
    run.request('A', command);
    run.deliver('AppendEntries', 'A', 'B');
    run.deliver('AppendEntriesReply', 'B', 'A');
  }

  // The second notice overtakes the first.
  run.deliver('CommitNotice', 'A', 'B', 2);
  run.deliver('CommitNotice', 'A', 'B');
  t.equal(run.stateOf('B').commitIndex, 3);
});

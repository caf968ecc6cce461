// The trace that `replay` writes of a real cluster.

import test from 'tape';
import { replayRecords } from '../../../../apps/cli/database/replay.ts';
import { limitedDatabase } from '../../../../apps/database/limits.ts';
import { copyReleasedFolder } from '../../database/folders.ts';

test("the steps of somebody's own node are not explained by our rules of the same name", (t) => {
  // These records don't say yet whose node ran.
  const data = copyReleasedFolder(t, 'cluster');
  const counting = {
    init: limitedDatabase.init,
    step(state, event) {
      const result = limitedDatabase.step(state, event);
      return { ...result, state: { ...result.state, events: (state.events ?? 0) + 1 } };
    },
  };
  const explainedIn = ({ trace }) => trace.steps.filter(({ fired }) => fired).length;
  const own = replayRecords(data, undefined, counting);
  t.ok(explainedIn(replayRecords(data)) > 10);
  t.ok(own.trace.steps.length > 10);
  t.equal(explainedIn(own), 0);
  t.end();
});

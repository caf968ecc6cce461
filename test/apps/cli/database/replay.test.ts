// `replay` turns the records of a real cluster into a trace (a recorded run). A step of the trace
// may say in `fired` which of our rules explain it.

import test from 'tape';
import { replayRecords } from '../../../../apps/cli/database/replay.ts';
import { limitedDatabase } from '../../../../apps/database/limits.ts';
import { copyReleasedFolder } from '../../database/folders.ts';

/** Somebody's own node. It acts as ours does, but also counts its events in its state. */
const ownNode = {
  init: limitedDatabase.init,
  step(state, event) {
    const result = limitedDatabase.step(state, event);
    return { ...result, state: { ...result.state, events: (state.events ?? 0) + 1 } };
  },
};

const countExplainedSteps = (trace) => trace.steps.filter(({ fired }) => fired).length;

test("our rules explain the steps of our node, but not those of somebody's own node", (t) => {
  // These records are from an early release, and don't say whose node ran.
  const dataFolder = copyReleasedFolder(t, 'cluster');

  const ownTrace = replayRecords(dataFolder, undefined, ownNode).trace;
  const ourTrace = replayRecords(dataFolder).trace;

  t.ok(countExplainedSteps(ourTrace) > 10, 'our node has explained steps');
  t.ok(ownTrace.steps.length > 10, 'the other node has steps, too');
  t.equal(countExplainedSteps(ownTrace), 0);
  t.end();
});

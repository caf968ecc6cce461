// The rule trim-log takes a snapshot, but keeps the entries that a follower still lacks. So the
// snapshot can end later than the log begins.

import test from 'tape';
import { elect } from '../../../chapters/08-persistence/scenarios/lead.ts';
import { keptForFollower } from '../../../chapters/13-database/scenarios/rare.ts';
import { chapter } from '../../../chapters/13-database/teaching/chapter.ts';
import { Run } from '../../../lib/cluster/run.ts';

/**
 * A has applied 1,005 entries, and has appended a configuration without B at index 1,006. Then C
 * acknowledges the entries up to 1,004, and A trims its log.
 */
function trimDuringChange() {
  const run = new Run(chapter.node, { ...keptForFollower, properties: chapter.properties });

  // A and B start with long logs. C starts with none, and gets A's old snapshot.
  elect(run, 'A', 'B');
  run.settle('A', 'B');
  run.roundTrip('AppendEntries', 'A', 'C');
  run.roundTrip('InstallSnapshot', 'A', 'C');

  // Entry 1,005 fills the log, but C has none of its entries yet.
  run.request('A', 'x=2');
  run.settle('A', 'B');

  // A begins to change the voters to A and C.
  run.change('A', 'A', 'C');
  run.roundTrip('AppendEntries', 'A', 'C');
  return run;
}

test('the snapshot has the applied entries, but no configuration that is not committed', (t) => {
  const { snapshot, log, configuration } = trimDuringChange().stateOf('A');

  t.equal(snapshot.lastIncludedIndex, 1005);
  t.equal(log.lastIncludedIndex, 1004, 'the log keeps the entry that C lacks');
  t.deepEqual(snapshot.configuration, [['A', 'B', 'C']]);
  t.deepEqual(configuration, [['A', 'C']]);
  t.end();
});

test('a node restarts from a trimmed log, and applies no entry of its snapshot again', (t) => {
  const run = trimDuringChange();
  const applied = [];
  run.listen(({ node, effects = [] }) => {
    if (node === 'A') applied.push(...effects.filter(({ type }) => type === 'apply'));
  });

  run.crash('A');
  run.restart('A');
  run.runFor(2000);

  t.equal(applied[0].index, 1006, 'A begins with the first entry after its snapshot');
  t.deepEqual(run.stateOf('A').machine, { x: '2' });
  t.equal(run.violation, undefined);
  t.end();
});

// In the diagram of a run, a title is on the row of the event that it names.

import test from 'tape';
import { buildDiagramOutline } from '../../lib/presentation/diagram/outline.ts';
import { runNamed } from '../support.ts';

const rows = [
  ['02-terms', 'late-heartbeat', 'B takes over in term 2', 7],
  ['03-voting', 'late-vote', 'B gives its vote in term 2 to C', 8],
  ['05-conflict-backoff', 'figure-7-one-by-one', 'All seven logs are the same', 66],
  ['05-conflict-backoff', 'figure-7', 'All seven logs are the same', 40],
  ['05-conflict-backoff', 'figure-8', 'No log has x=2 anymore', 31],
  ['06-partitions', 'healed', 'A steps down, and E sends its entries', 7],
  ['10-snapshots', 'begins-before', 'A sends entries that C has already discarded', 44],
  ['10-snapshots', 'begins-before', "A continues after C's snapshot", 48],
  ['10-snapshots', 'compaction-waits', 'C installs the snapshot and goes on with entries', 36],
  ['11-membership', 'too-slow', 'A quick second round makes C a voter', 26],
] as const;

test('a title stays on its event when other events follow in the same scene', (t) => {
  for (const [chapter, scenario, title, step] of rows) {
    const { points } = buildDiagramOutline(runNamed(chapter, scenario).trace, []);
    t.equal(points.find((point) => point.title === title)?.step, step, title);
  }
  t.end();
});

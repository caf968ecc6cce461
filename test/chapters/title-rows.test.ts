// The diagram of a run has a row for each step, and titles at its turning points (the moments that
// matter). A title must be on the row of the event that it names, not on a later one.

import test from 'tape';
import { buildDiagramOutline } from '../../lib/presentation/diagram/outline.ts';
import { runNamed } from '../support.ts';

/**
 * `step` is the number of the step in which the title comes true, as in the stored trace
 * traces/<chapter>/<scenario>.trace.jsonl. It changes if the script gains or loses earlier steps.
 */
const cases = [
  { chapter: '02-terms', scenario: 'late-heartbeat', title: 'B takes over in term 2', step: 7 },
  {
    chapter: '03-voting',
    scenario: 'late-vote',
    title: 'B gives its vote in term 2 to C',
    step: 8,
  },
  {
    chapter: '05-conflict-backoff',
    scenario: 'figure-7-one-by-one',
    title: 'All seven logs are the same',
    step: 66,
  },
  {
    chapter: '05-conflict-backoff',
    scenario: 'figure-7',
    title: 'All seven logs are the same',
    step: 40,
  },
  {
    chapter: '05-conflict-backoff',
    scenario: 'figure-8',
    title: 'No log has x=2 anymore',
    step: 31,
  },
  {
    chapter: '06-partitions',
    scenario: 'healed',
    title: 'A steps down, and E sends its entries',
    step: 7,
  },
  {
    chapter: '10-snapshots',
    scenario: 'begins-before',
    title: 'A sends entries that C has already discarded',
    step: 44,
  },
  {
    chapter: '10-snapshots',
    scenario: 'begins-before',
    title: "A continues after C's snapshot",
    step: 48,
  },
  {
    chapter: '10-snapshots',
    scenario: 'compaction-waits',
    title: 'C installs the snapshot and goes on with entries',
    step: 36,
  },
  {
    chapter: '11-membership',
    scenario: 'too-slow',
    title: 'A quick second round makes C a voter',
    step: 26,
  },
];

test('a title stays on the step that it names, even if other steps follow in the same scene', (t) => {
  for (const { chapter, scenario, title, step } of cases) {
    const { trace } = runNamed(chapter, scenario);

    const { points } = buildDiagramOutline(trace, []);

    const titledPoint = points.find((point) => point.title === title);
    t.equal(titledPoint?.step, step, title);
  }
  t.end();
});

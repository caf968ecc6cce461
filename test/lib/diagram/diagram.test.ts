// The diagrams of all recorded runs can be read.

import test from 'tape';
import { chapters } from '../../../chapters/chapters.ts';
import { arrowsOf } from '../../../lib/diagram/arrows.ts';
import { captionsOf, spotsOf } from '../../../lib/diagram/captions.ts';
import { sharedArea } from '../../../lib/diagram/geometry.ts';
import { layoutOf } from '../../../lib/diagram/layout.ts';
import { logsOf } from '../../../lib/diagram/logs.ts';
import { allMarkers, markersOf } from '../../../lib/diagram/markers.ts';
import { shownRuns } from '../../support.ts';
/** GitHub shrinks wider pictures, in pixels. */
const githubWidth = 830;

test('no caption in the diagram of any recorded run hides another or a mark, or is too small', (t) => {
  for (const { scenario, chapter, trace } of chapters.flatMap(shownRuns)) {
    const layout = layoutOf(trace);
    if (trace.header.nodes.length <= 5) t.ok(layout.width <= githubWidth, 'it keeps its size');
    const markers = markersOf(trace, layout);
    const arrows = arrowsOf(trace, layout, markers);
    const spots = spotsOf(trace, layout, arrows);
    const logs = logsOf(trace, layout);
    const captions = captionsOf(trace, layout, markers, arrows, spots, logs);
    const all = [
      ...captions.map(({ lines, place }) => ({ says: lines.join(' '), box: place.box })),
      ...[...allMarkers(markers), ...spots].map(({ step, box }) => ({ says: `step ${step}`, box })),
      ...logs.map(({ row, box }) => ({ says: `the log of ${row.node}`, box })),
    ];
    const hidden = all.flatMap((one, index) =>
      all
        .slice(0, index)
        .filter((other) => sharedArea(one.box, other.box) > 0)
        .map((other) => `${one.says} over ${other.says}`),
    );
    t.deepEqual(hidden, [], `${chapter.name}/${scenario.name}`);
  }
  t.end();
});

// This folder lets a reader repeat the experiment in Figure 16 of the Raft paper: how long is a
// cluster without a leader after a crash? Only the lesson with that chart loads this script, which
// replaces the still chart with the live one. Read experiment.tsx next, and then worker.ts, which
// runs the simulation, and range.tsx, which is the slider.

import { render } from 'preact';
import { openReaderState } from '../platform/reader-state.ts';
import { replaceStillPicture } from '../platform/still-picture.ts';
import { DowntimeExperiment } from './experiment.tsx';

const stillPicture = document.querySelector('main p:has(> img[src$="/downtime.chart.svg"])');
if (stillPicture) {
  render(
    <DowntimeExperiment state={openReaderState('downtime')} />,
    replaceStillPicture(stillPicture),
  );
}

// Replaces the still picture of the paper's experiment with the live one. Only the lesson that shows it loads this script.

import { render } from 'preact';
import { replaceStillPicture } from '../platform/still-picture.ts';
import { DowntimeExperiment } from './experiment.tsx';

const still = document.querySelector('main p:has(> img[src$="/downtime.chart.svg"])');
if (still) render(<DowntimeExperiment />, replaceStillPicture(still));

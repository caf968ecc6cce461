// Replaces the still picture of the paper's experiment with the live one. Only the lesson that shows it loads this script.

import { render } from 'preact';
import { Experiment } from './experiment.tsx';

const still = document.querySelector('main p:has(> img[src$="/downtime.chart.svg"])');
if (still) {
  const box = document.createElement('div');
  still.replaceWith(box);
  render(<Experiment />, box);
}

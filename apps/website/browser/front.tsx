// Starts the simulated cluster on the website's front page. This is a small script of its own, so
// that the cluster starts moving at once.

import { render } from 'preact';
import { persistence } from '../../../chapters/08-persistence/persistence.ts';
import { SimulationView } from './playground/simulation-view.tsx';

const box = document.querySelector('#simulation');
if (box) {
  render(<SimulationView node={persistence} rules={persistence.rules} size={5} isSimple />, box);
}

// Links from earlier releases may lead to a run on this page. Chapter 1 shows the same run.
if (location.hash.startsWith('#run=')) {
  location.replace(`chapters/01-roles/index.html${location.hash}`);
}

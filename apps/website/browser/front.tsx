// Starts the cluster of the first page. It has a small script of its own, so that it moves at once.

import { render } from 'preact';
import { persistence } from '../../../chapters/08-persistence/persistence.ts';
import { SimulationView } from './playground/simulation-view.tsx';

const box = document.querySelector('#simulation');
if (box) {
  render(<SimulationView node={persistence} rules={persistence.rules} size={5} isSimple />, box);
}

// Released links may lead to a figure that this page had. Chapter 1 has the same one.
if (location.hash.startsWith('#run=')) {
  location.replace(`chapters/01-roles/index.html${location.hash}`);
}

// The "workshop" is the editor in which a student solves an exercise in the browser, with a grader
// that checks the code as they type. This file starts it, in place of the page's code listing.
//
// Read the folder in this order:
// 1. workshop.tsx holds the page's state, and lays out the task, the editor, and the cluster.
// 2. use-check.ts decides when to check, and checker.ts runs the phases of a check.
// 3. types.ts (the compiler) and grading-worker.ts (the grader) are the two kinds of web worker.
// 4. workshop-verdict.ts and grading-state.ts define the result, and verdict.tsx shows it.
// 5. toolbar.tsx downloads and loads a student's work.
// 6. saved-exercise.ts keeps that work in the browser, where one tab at a time may write it.

import { render } from 'preact';
import { lookUpExercise } from './saved-results.ts';
import { Workshop } from './workshop.tsx';

const listing = document.querySelector('main pre');
// The search box names the page's exercise: a chapter, or `capstone`.
const name = document.querySelector<HTMLElement>('#search')?.dataset.chapter;

if (listing && name) {
  const container = document.createElement('div');
  const blankText = listing.textContent;
  listing.replaceWith(container);
  render(<Workshop name={name} {...lookUpExercise(name)} blankText={blankText} />, container);
}

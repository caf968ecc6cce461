// The "workshop" is the editor in which a student solves an exercise in the browser, with a grader
// that checks the code as they type. This file starts it, in place of the page's code listing.
//
// Read the folder in this order:
// 1. workshop.tsx holds the page's state, and lays out the task, the editor, and the cluster.
// 2. use-check.ts decides when to check, and checker.ts runs the phases of a check.
// 3. types.ts (the compiler) and grading-worker.ts (the grader) are the two kinds of web worker.
// 4. workshop-verdict.ts and grading-state.ts define the result, and verdict.tsx shows it.
// 5. toolbar.tsx downloads and loads a student's work.

import { render } from 'preact';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { gradedChapters as chapters } from '../../../../chapters/chapters.ts';
import { capstoneStarter, exerciseFile } from '../../../../lib/chapter/files.ts';
import { Workshop } from './workshop.tsx';

const listing = document.querySelector('main pre');
// The search box names the page's exercise: a chapter, or `capstone`.
const name = document.querySelector<HTMLElement>('#search')?.dataset.chapter;
const chapter = chapters.find((each) => each.name === name);
// The capstone is no chapter, and is graded against one milestone after another.
const [first, ...later] = chapter ? [chapter] : milestones;

if (listing && name && first) {
  const container = document.createElement('div');
  const blankText = listing.textContent;
  const file = chapter ? exerciseFile(chapter) : capstoneStarter;
  listing.replaceWith(container);
  render(
    <Workshop name={name} file={file} assignments={[first, ...later]} blankText={blankText} />,
    container,
  );
}

// Starts the workshop in the page of an exercise.

import { render } from 'preact';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { gradedChapters as chapters } from '../../../../chapters/chapters.ts';
import { capstoneStarter, exerciseFile } from '../../../../lib/chapter/files.ts';
import { Workshop } from './workshop.tsx';

const code = document.querySelector('main pre');
const { chapter: name } = document.querySelector<HTMLElement>('#search')?.dataset ?? {};
const chapter = chapters.find((each) => each.name === name);
const [first, ...later] = chapter ? [chapter] : milestones;
if (code && name && first) {
  const box = document.createElement('div');
  const text = code.textContent;
  const file = chapter ? exerciseFile(chapter) : capstoneStarter;
  code.replaceWith(box);
  render(<Workshop name={name} file={file} assignments={[first, ...later]} text={text} />, box);
}

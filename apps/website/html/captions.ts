// Moves the captions of a lesson's stills from their folds to paper. On the screen, the live figures have their own.

import type { Token } from './markdown.ts';
import { textOf } from './markdown.ts';

/** The fold at the end of a `picture` region. */
export const foldedCaptions = /^<details>\n.*\n\n.*\n\n<\/details>\n\n(?=<!-- \/picture -->$)/gm;

/** A paragraph that asks something, or sets a task, leaves the answer to the run below it. */
const openQuestion = /\?|\bTry\b/;

/** Repeats the alt text of each still below it, unless the lesson has just asked the reader a question. */
export function addPrintedCaptions(
  tokens: readonly Token[],
  parse: (line: string) => Token[],
): void {
  tokens.forEach(({ type, content }, index) => {
    if (type !== 'html_block' || !content.startsWith('<!-- picture:')) return;
    const leadIn = tokens.slice(0, index).findLast(({ children }) => children)?.children ?? [];
    const still = tokens[index + 2]?.children ?? [];
    const image = still.find((each) => each.type === 'image');
    if (image && !openQuestion.test(textOf(leadIn)))
      still.push(...parse(`<span class="print-only still-caption">${image.content}</span>`));
  });
}

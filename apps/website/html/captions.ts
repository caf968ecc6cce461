// Shows the captions of a lesson's stills only on paper. On the screen, the live figures have their own.

import type { MarkdownToken } from './markdown.ts';

/** The caption at the end of a `picture` region, folded or not. */
export const pictureCaptionPattern =
  /^(<details>\n.*\n\n.*\n\n<\/details>|\*\*.*)\n\n(?=<!-- \/picture -->$)/gm;

/** Repeats the alt text of each still below it, unless the Markdown of the page folds its caption, which then answers a question. */
export function addPrintedCaptions(
  tokens: readonly MarkdownToken[],
  page: string,
  parse: (line: string) => MarkdownToken[],
): void {
  let end = 0;
  tokens.forEach(({ type, content }, index) => {
    if (type !== 'html_block' || !content.startsWith('<!-- picture:')) return;
    const start = page.indexOf(content, end);
    end = page.indexOf('<!-- /picture -->', start);
    const still = tokens[index + 2]?.children ?? [];
    const image = still.find((each) => each.type === 'image');
    if (image && !page.slice(start, end).includes('<details>')) {
      still.push(...parse(`<span class="print-only still-caption">${image.content}</span>`));
    }
  });
}

// In a lesson's Markdown, a still picture and its caption stand between `<!-- picture: … -->` and
// `<!-- /picture -->`. On the screen, an interactive figure with its own caption replaces the
// picture. So the website removes the Markdown's caption, and adds one that shows only in print.

import type { MarkdownToken } from './markdown.ts';

/**
 * Matches the caption before the closing marker. It is either a `<details>` block with a summary
 * line and one paragraph, or a single line that begins in bold. site-markdown.ts removes it.
 */
export const pictureCaptionPattern =
  /^(<details>\n.*\n\n.*\n\n<\/details>|\*\*.*)\n\n(?=<!-- \/picture -->$)/gm;

/**
 * Repeats each picture's alt text below it, by changing `tokens`. `originalMarkdown` is the page
 * with its captions still in it, while `tokens` were parsed after their removal.
 */
export function addPrintedCaptions(
  tokens: readonly MarkdownToken[],
  originalMarkdown: string,
  parseInline: (line: string) => MarkdownToken[],
): void {
  // The tokens are in the order of the text, so each search goes on after the previous picture.
  let regionEnd = 0;
  for (const [position, { type, content }] of tokens.entries()) {
    if (type !== 'html_block' || !content.startsWith('<!-- picture:')) continue;
    const regionStart = originalMarkdown.indexOf(content, regionEnd);
    regionEnd = originalMarkdown.indexOf('<!-- /picture -->', regionStart);

    // A caption in `<details>` answers a question, which printing it would give away.
    if (originalMarkdown.slice(regionStart, regionEnd).includes('<details>')) continue;

    // After the marker come `paragraph_open`, and then the paragraph's content.
    const paragraph = tokens[position + 2]?.children ?? [];
    const image = paragraph.find((token) => token.type === 'image');
    if (image) {
      paragraph.push(
        ...parseInline(`<span class="print-only still-caption">${image.content}</span>`),
      );
    }
  }
}

// Estimates how wide a text is in a diagram, and breaks it into lines. SVG does not wrap text, and
// the reader's font is unknown when the file is written.

import { toPrintableLine } from './markup.ts';

export const diagramFontSize = 12;

/**
 * Returns a generous estimate in pixels, at 0.52 of the font size per character. Characters from
 * U+2E80 on, which include Chinese and most emoji, count twice.
 */
export const estimateDiagramTextWidth = (text: string, size = diagramFontSize) =>
  toPrintableLine(text).replace(/[\u2e80-\u{10ffff}]/gu, 'mm').length * size * 0.52;

/** Shortens a text, such as a client's command, with `…`. It never splits a surrogate pair. */
export function truncateToLength(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  const start = text.slice(0, maxLength - 1).replace(/[\ud800-\udbff]$/, '');
  return `${start}…`;
}

/** Breaks a text between words to fit a width in pixels. Overlong words are truncated. */
export function wrapToWidth(text: string, width: number): string[] {
  const lines: string[] = [];
  for (const word of text.split(' ').map((each) => truncateToLength(each, 40))) {
    const last = lines.at(-1);
    if (last !== undefined && estimateDiagramTextWidth(`${last} ${word}`) <= width) {
      lines[lines.length - 1] = `${last} ${word}`;
    } else lines.push(word);
  }
  return lines;
}

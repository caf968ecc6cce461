// Estimates how much room a text needs in a diagram, and breaks it into lines.

import { toPrintableLine } from './markup.ts';

export const diagramFontSize = 12;

/** About how wide a text is, on the generous side, since fonts differ. An emoji or a Chinese character counts twice. */
export const estimateDiagramTextWidth = (text: string, size = diagramFontSize) =>
  toPrintableLine(text).replace(/[\u2e80-\u{10ffff}]/gu, 'mm').length * size * 0.52;

/** A client's command may be of any length. */
export const truncateToLength = (text: string, most: number): string =>
  text.length > most ? `${text.slice(0, most - 1).replace(/[\ud800-\udbff]$/, '')}…` : text;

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

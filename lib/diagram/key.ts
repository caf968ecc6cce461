// Draws the key below a picture, which explains the lines and marks that occur in it.

import { element, textElement } from './svg.ts';
import { widthOf } from './words.ts';

/** One sign and what it means. */
export interface Sign {
  readonly says: string;
  readonly width: number;
  draw(x: number, y: number): string;
}

interface Drawn {
  readonly parts: readonly string[];
  readonly height: number;
}

const margin = 12;
const gap = 16;
const rowHeight = 22;

/** Draws a key of this width below a height: as many rows of signs as it takes. */
export function drawKey(signs: readonly Sign[], width: number, top: number): Drawn {
  const { length } = rowsWithin(width - 2 * margin, signs);
  // Rows of about the same width, so that no sign stands alone.
  let limit = widthOfRow(signs) / length;
  while (rowsWithin(limit, signs).length > length) limit += margin;
  const rows = rowsWithin(limit, signs);
  const drawn = rows.flatMap((row, index) => {
    let x = (width - widthOfRow(row)) / 2;
    const y = top + 6 + rowHeight * (index + 0.5);
    return row.flatMap((sign) => {
      const place = x;
      x += widthOfSign(sign) + gap;
      const text = { class: 'time', x: place + sign.width + 6, y: y + 4 };
      return [sign.draw(place, y), textElement('text', text, sign.says)];
    });
  });
  const line = element('path', { class: 'guide', d: `M1,${top} H${width - 1}` });
  return { parts: [line, ...drawn], height: rows.length * rowHeight + 12 };
}

function rowsWithin(width: number, signs: readonly Sign[]): Sign[][] {
  const rows: Sign[][] = [];
  for (const sign of signs) {
    const row = rows.at(-1);
    if (row && widthOfRow([...row, sign]) <= width) row.push(sign);
    else rows.push([sign]);
  }
  return rows;
}

const widthOfSign = ({ says, width }: Sign) => width + 6 + widthOf(says) * 0.9;

const widthOfRow = (row: readonly Sign[]) =>
  row.reduce((sum, sign) => sum + widthOfSign(sign) + gap, -gap);

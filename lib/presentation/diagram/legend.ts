// Draws the key below a picture, which explains the lines and marks that occur in it.

import { element, textElement } from './svg.ts';
import { wrapToWidth, estimateDiagramTextWidth } from './text-layout.ts';

/** One sign and what it means. */
export interface LegendItem {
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

/** Draws a key of this width below a height: as many rows of signs as it takes, and then the notes. */
export function drawDiagramLegend(
  signs: readonly LegendItem[],
  width: number,
  top: number,
  notes: readonly string[],
): Drawn {
  const rows = rowsWithin(width - 2 * margin, signs);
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
  const height = rows.length * rowHeight + 12;
  const texts = notes
    .flatMap((note) => wrapToWidth(note, width))
    .map((says, index) =>
      textElement(
        'text',
        { class: 'time middle', x: width / 2, y: top + height + 8 + 15 * index },
        says,
      ),
    );
  const line = element('path', { class: 'guide', d: `M1,${top} H${width - 1}` });
  return { parts: [line, ...drawn, ...texts], height: height + texts.length * 15 + 4 };
}

function rowsWithin(width: number, signs: readonly LegendItem[]): LegendItem[][] {
  const rows: LegendItem[][] = [];
  for (const sign of signs) {
    const row = rows.at(-1);
    if (row && widthOfRow([...row, sign]) <= width) row.push(sign);
    else rows.push([sign]);
  }
  return rows;
}

const widthOfSign = ({ says, width }: LegendItem) => width + 6 + estimateDiagramTextWidth(says, 11);

const widthOfRow = (row: readonly LegendItem[]) =>
  row.reduce((sum, sign) => sum + widthOfSign(sign) + gap, -gap);

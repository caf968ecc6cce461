// Draws the legend below a diagram: centered rows of symbols with their meanings, and then notes.
// All lengths are in pixels.

import { element, textElement } from './svg.ts';
import { wrapToWidth, estimateDiagramTextWidth } from './text-layout.ts';

/** A symbol and its meaning. */
export interface LegendItem {
  readonly says: string;
  /** The width of the symbol, without its text. */
  readonly width: number;
  /** Draws the symbol with its left edge at `x`, and its middle at `y`. */
  draw(x: number, y: number): string;
}

interface Legend {
  /** SVG elements. */
  readonly parts: readonly string[];
  readonly height: number;
}

const margin = 12;
const itemGap = 16;
const textGap = 6;
const rowHeight = 22;
const noteLineHeight = 15;

export function drawDiagramLegend(
  items: readonly LegendItem[],
  width: number,
  top: number,
  notes: readonly string[],
): Legend {
  const parts = [element('path', { class: 'guide', d: `M1,${top} H${width - 1}` })];

  const rows = wrapIntoRows(items, width - 2 * margin);
  for (const [rowNumber, row] of rows.entries()) {
    let x = (width - widthOfRow(row)) / 2;
    const y = top + 6 + rowHeight * (rowNumber + 0.5);
    for (const item of row) {
      const attributes = { class: 'time', x: x + item.width + textGap, y: y + 4 };
      parts.push(item.draw(x, y), textElement('text', attributes, item.says));
      x += widthOfItem(item) + itemGap;
    }
  }
  const rowsHeight = rows.length * rowHeight + 12;

  const noteLines = notes.flatMap((note) => wrapToWidth(note, width));
  for (const [lineNumber, line] of noteLines.entries()) {
    const y = top + rowsHeight + 8 + noteLineHeight * lineNumber;
    parts.push(textElement('text', { class: 'time middle', x: width / 2, y }, line));
  }
  return { parts, height: rowsHeight + noteLines.length * noteLineHeight + 4 };
}

function wrapIntoRows(items: readonly LegendItem[], width: number): LegendItem[][] {
  const rows: LegendItem[][] = [];
  for (const item of items) {
    const row = rows.at(-1);
    if (row && widthOfRow([...row, item]) <= width) row.push(item);
    else rows.push([item]);
  }
  return rows;
}

const widthOfItem = ({ says, width }: LegendItem) =>
  width + textGap + estimateDiagramTextWidth(says, 11);

const widthOfRow = (row: readonly LegendItem[]) =>
  row.reduce((sum, item) => sum + widthOfItem(item) + itemGap, -itemGap);

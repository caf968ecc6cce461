// Draws the log of one node as a row of boxes, each with the term of its entry and, if asked, the command.

import type { LogEntry, LogRow } from '../trace/trace.ts';
import type { Sign } from './key.ts';
import { element, short, textElement } from './svg.ts';

/** Where the boxes of a log go. */
export interface LogPlace {
  /** The left edge of the box for the entry with the index `first`. */
  readonly x: number;
  readonly y: number;
  readonly first: number;
  /** The size of a box. */
  readonly width: number;
  readonly height: number;
}

export const logStyle = `
svg{--committed:#d3e4f8}
@media (prefers-color-scheme:dark){svg{--committed:#1f3b5c}}
.entry{fill:var(--panel);stroke:var(--muted);stroke-linejoin:round}
.entry.committed{fill:var(--committed)}
.entry.appended{stroke:var(--append);stroke-width:2.5}
.entry.deleted{stroke:var(--lost);stroke-dasharray:2 2}
.entry.snapshot{fill:var(--faint)}
.gone{fill:var(--lost)}
.in-box{text-anchor:middle}
`.trimEnd();

/** The boxes of a log. The entries that a snapshot has replaced share one. */
export function drawLog(row: LogRow, place: LogPlace, withCommands = false): string[] {
  const { entries, lastIncludedIndex } = row;
  const replaced = lastIncludedIndex - place.first + 1;
  const snapshot = { ...place, width: replaced * place.width };
  const range = replaced > 1 ? `${place.first} to ${lastIncludedIndex}` : '…';
  const looks = new Map<string, Box[]>();
  for (const entry of entries) {
    const look = lookOf(entry);
    looks.set(look, [...(looks.get(look) ?? []), boxOf(entry, place)]);
  }
  return [
    ...(replaced > 0 ? [drawBoxes('snapshot', [snapshot]), label(range, snapshot, 0, 'time')] : []),
    ...[...looks].map(([look, boxes]) => drawBoxes(look, boxes)),
    ...entries.flatMap((entry) => {
      const box = boxOf(entry, place);
      const term = label(String(entry.term), box, withCommands ? -7 : 0, 'term');
      return withCommands ? [term, label(sayCommand(entry), box, 7)] : [term];
    }),
  ];
}

/** The deleted entries. */
export function drawDeleted({ deleted }: LogRow, place: LogPlace): string[] {
  if (deleted.length === 0) return [];
  const boxes = deleted.map((entry) => boxOf(entry, place));
  return [
    drawBoxes('deleted', boxes),
    ...deleted.map((entry) => label(String(entry.term), boxOf(entry, place), 0, 'gone')),
  ];
}

const lookOf = ({ committed, appended }: LogEntry) =>
  [committed && 'committed', appended && 'appended'].filter(Boolean).join(' ');

type Box = Omit<LogPlace, 'first'>;

const boxOf = ({ index }: LogEntry, { x, first, ...place }: LogPlace): Box => ({
  ...place,
  x: x + (index - first) * place.width,
});

/** Boxes of the same look, with a gap between them. */
export function drawBoxes(look: string, boxes: readonly Box[]): string {
  const outlines = boxes.map(({ x, y, width, height }) => {
    const inner = short(width - 2);
    return `M${short(x + 1)},${short(y)} h${inner} v${height} h-${inner} Z`;
  });
  return element('path', { class: `entry ${look}`.trim(), d: outlines.join(' ') });
}

/** A text in the middle of a box, or `below` it by some pixels. */
function label(text: string, { x, y, width, height }: Box, below: number, look = ''): string {
  const at = { x: x + width / 2, y: y + height / 2 + 4 + below };
  return textElement('text', { class: `in-box ${look}`.trim(), ...at }, text);
}

/** `x=1`, `voters ABC`. */
export const sayCommand = ({ command, configuration }: LogEntry): string =>
  configuration ? `voters ${configuration.map((group) => group.join('')).join(' ')}` : command;

/** What the boxes mean that occur in these logs. */
export function logSigns(rows: readonly LogRow[]): Sign[] {
  const entries = rows.flatMap((row) => row.entries);
  const signs: readonly (readonly [says: string, look: string, occurs: boolean])[] = [
    ['known to be committed', 'committed', entries.some(({ committed }) => committed)],
    ['new', 'appended', entries.some(({ appended }) => appended)],
    ['deleted', 'deleted', rows.some(({ deleted }) => deleted.length > 0)],
    ['snapshot', 'snapshot', rows.some(({ lastIncludedIndex }) => lastIncludedIndex > 0)],
  ];
  return signs
    .filter(([, , occurs]) => occurs)
    .map(([says, look]) => ({
      says,
      width: 14,
      draw: (x, y) => drawBoxes(look, [{ x: x - 1, y: y - 7, width: 16, height: 14 }]),
    }));
}

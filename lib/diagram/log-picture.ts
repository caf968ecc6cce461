// Draws the logs of a cluster as the paper does: a row of boxes for each node, below the numbers of the entries.

import type { LogRow } from '../trace/trace.ts';
import { drawDeleted, drawLog, logSigns, logStyle, sayCommand } from './log-boxes.ts';
import type { Sign } from './key.ts';
import { drawKey } from './key.ts';
import { styleOf } from './style.ts';
import { element, picture, textElement } from './svg.ts';
import { widthOf } from './words.ts';

/** The logs at one moment. */
export interface LogMoment {
  /** Stands above the logs. */
  readonly title?: string;
  readonly rows: readonly LogRow[];
}

export interface LogPicture {
  /** What the picture shows, for readers who cannot see it. */
  readonly title: string;
  readonly says: string;
  /** One moment, or several in the order of reading. */
  readonly moments: readonly LogMoment[];
  /** Whether to mark the nextIndex and the matchIndex that the leader has for each node. */
  readonly showsProgress?: boolean;
}

/** As wide as a page on a phone, so that nothing is made smaller there. */
const width = 358;
const margin = 12;
/** The smallest box that has room for a term. */
const smallest = 16;
const titleHeight = 20;
const progressHeight = 12;

const pictureStyle = `
.term{font-size:13px;font-weight:bold}
.match{stroke:var(--leader);stroke-width:3;fill:none}
.next{fill:var(--leader)}
`.trimEnd();

/** What the moments of a picture have in common. */
interface Scale {
  readonly first: number;
  readonly last: number;
  readonly nameWidth: number;
  /** The size of a box. */
  readonly width: number;
  readonly height: number;
  readonly showsCommands: boolean;
  readonly showsProgress: boolean;
}

interface Drawn {
  readonly parts: readonly string[];
  readonly bottom: number;
}

/** Draws the logs. The same logs give the same text. */
export function drawLogPicture({ title, says, moments, showsProgress = false }: LogPicture) {
  const scale = scaleOf(moments, showsProgress);
  const panel = scale.nameWidth + scale.width * (scale.last - scale.first + 1) + margin;
  const apart = Math.floor((width - margin) / moments.length);
  // Either all moments stand side by side, or each has a line of its own.
  const lines = panel <= apart ? [moments] : moments.map((moment) => [moment]);
  const parts: string[] = [];
  let y = margin;
  for (const line of lines) {
    const rows = line.flatMap((moment) => moment.rows);
    const drawn = line.map((moment, place) =>
      drawMoment(moment, margin + place * Math.min(panel + 2 * margin, apart), y, scale, rows),
    );
    parts.push(...drawn.flatMap((each) => each.parts));
    y = Math.max(...drawn.map(({ bottom }) => bottom)) + margin;
  }
  const rows = moments.flatMap((moment) => moment.rows);
  const key = drawKey(signsIn(rows, showsProgress), width, y);
  const style = styleOf(false) + logStyle + pictureStyle;
  const about = { title, says, width, height: y + key.height, style };
  return picture(about, [...parts, ...key.parts]);
}

/** One moment has room for the commands if the logs are short. */
function scaleOf(moments: readonly LogMoment[], showsProgress: boolean): Scale {
  const rows = moments.flatMap((moment) => moment.rows);
  const entries = rows.flatMap((row) => row.entries);
  const first = Math.max(1, Math.min(...rows.map((row) => row.lastIncludedIndex)));
  const ends = [...entries, ...rows.flatMap(({ deleted }) => deleted)].map(({ index }) => index);
  const next = showsProgress ? rows.map(({ nextIndex = 0 }) => nextIndex) : [];
  const last = Math.max(first, ...ends, ...next);
  const count = last - first + 1;
  const longest = Math.max(0, ...entries.map((entry) => widthOf(sayCommand(entry))));
  const wide = Math.max(32, Math.ceil(longest) + 8);
  const common = { first, last, showsProgress };
  if (moments.length === 1 && wide <= boxWidth(1, 46, count)) {
    return { ...common, nameWidth: 46, width: wide, height: 32, showsCommands: true };
  }
  const beside = boxWidth(moments.length, 30, count);
  const small = Math.min(24, beside >= smallest ? beside : boxWidth(1, 30, count));
  return { ...common, nameWidth: 30, width: small, height: 22, showsCommands: false };
}

/** How wide a box can be if that many moments stand side by side. */
const boxWidth = (moments: number, nameWidth: number, count: number): number =>
  Math.floor(((width - margin) / moments - margin - nameWidth) / count);

/** Leaves room for what the same nodes have in the other moments of the line, so that the rows are at the same height. */
function drawMoment(
  { title, rows }: LogMoment,
  left: number,
  top: number,
  scale: Scale,
  line: readonly LogRow[],
): Drawn {
  const { first, last, nameWidth, width, height, showsCommands, showsProgress } = scale;
  const x = left + nameWidth;
  const numbers = top + 11 + (title === undefined ? 0 : titleHeight);
  const parts = [
    ...(title === undefined
      ? []
      : [textElement('text', { class: 'strong', x: left, y: top + 11 }, title)]),
    ...Array.from({ length: last - first + 1 }, (_, place) => {
      const at = { x: x + (place + 0.5) * width, y: numbers, 'text-anchor': 'middle' };
      return textElement('text', { class: 'time', ...at }, String(first + place));
    }),
  ];
  let y = numbers + 6;
  for (const row of rows) {
    const place = { x, y, first, width, height };
    parts.push(...drawName(row, left, y, showsCommands), ...drawLog(row, place, showsCommands));
    y += height + (showsCommands ? 10 : 6);
    const same = line.filter(({ node }) => node === row.node);
    if (showsProgress && same.some(({ nextIndex }) => nextIndex !== undefined)) {
      if (row.nextIndex !== undefined) parts.push(...drawProgress(row, place, y - 1));
      y += progressHeight;
    }
    if (same.some(({ deleted }) => deleted.length > 0)) {
      parts.push(...drawDeleted(row, { ...place, y: y - 3, height: 18 }));
      y += 21;
    }
  }
  return { parts, bottom: y - 4 };
}

/** The name of a node, filled if it is the leader; below it the term if there is room, or that the node is down. */
function drawName(
  { node, role, currentTerm }: LogRow,
  x: number,
  y: number,
  showsTerm: boolean,
): string[] {
  const leads = role === 'leader';
  const below = role === 'down' ? role : currentTerm === undefined ? '' : `term ${currentTerm}`;
  const width = showsTerm ? 34 : 24;
  const [middle, top] = [x + width / 2, showsTerm ? y : y + 2];
  const name = { class: leads ? 'term on-leader' : 'term', x: middle, 'text-anchor': 'middle' };
  return [
    ...(leads ? [element('rect', { class: 'leader', x, y: top, width, height: 18, rx: 5 })] : []),
    textElement('text', { ...name, y: top + 13.5 }, node),
    ...(showsTerm && below !== ''
      ? [textElement('text', { ...name, class: 'time', y: y + 30 }, below)]
      : []),
  ];
}

/** A line below the entries up to matchIndex, and an arrow at nextIndex. */
function drawProgress(
  { matchIndex = 0, nextIndex = 1 }: LogRow,
  { x, first, width }: { readonly x: number; readonly first: number; readonly width: number },
  y: number,
): string[] {
  const matched = matchIndex - first + 1;
  return [
    ...(matched > 0 ? [drawMatch(x + 2, y + 1, matched * width - 4)] : []),
    drawNext(x + (nextIndex - first + 0.5) * width, y),
  ];
}

const drawMatch = (x: number, y: number, length: number): string =>
  element('path', { class: 'match', d: `M${x},${y} h${length}` });

const drawNext = (x: number, y: number): string =>
  element('path', { class: 'next', d: `M${x},${y - 3} l5,8 h-10 Z` });

/** What the marks mean that occur in the picture. */
const signsIn = (rows: readonly LogRow[], showsProgress: boolean): Sign[] => [
  ...(rows.some(({ role }) => role === 'leader') ? [leaderSign] : []),
  ...logSigns(rows),
  ...(showsProgress && rows.some(({ matchIndex = 0 }) => matchIndex > 0) ? [matchSign] : []),
  ...(showsProgress ? [nextSign] : []),
];

const leaderSign: Sign = {
  says: 'leader',
  width: 16,
  draw: (x, y) => element('rect', { class: 'leader', x, y: y - 6, width: 16, height: 12, rx: 4 }),
};

const matchSign: Sign = {
  says: 'matchIndex',
  width: 16,
  draw: (x, y) => drawMatch(x, y, 16),
};

const nextSign: Sign = { says: 'nextIndex', width: 10, draw: (x, y) => drawNext(x + 5, y - 1) };

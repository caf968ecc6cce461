// Draws the proof of Leader Completeness, for a lesson's `<!-- proof: 3 -->` marker. The proof
// assumes that an entry e is committed in term T, and that the winner of a later term U lacks it.
// The "voter" both stores e and votes for that winner. Each step of the proof adds to the figure.
//
// The upper half is a timeline, with a lane for each of five nodes. The lower half compares the
// logs of the voter and the winner. Coordinates are in pixels, and a cell is placed by its center.

import { pictureColor, termColor } from '../../../lib/presentation/picture/colors.ts';
import { renderShapesSvg } from '../../../lib/presentation/picture/svg-file.ts';
import { boxFrom } from '../../../lib/presentation/picture/geometry.ts';
import { arrowheadIcon, crownIcon } from '../../../lib/presentation/picture/icons.ts';
import type { Font, Shapes } from '../../../lib/presentation/picture/shapes.ts';
import {
  circle,
  fontFamily,
  group,
  path,
  rect,
  stroke,
  text,
  formatPolylinePath,
  tint,
} from '../../../lib/presentation/picture/shapes.ts';
import { pathBetween } from './links.ts';
import type { LessonPicture } from './pictures.ts';

const width = 400;

const colors = {
  termT: termColor(1),
  between: termColor(3),
  termU: termColor(4),
  text: pictureColor('text'),
  muted: pictureColor('muted'),
  grid: pictureColor('line'),
  paper: pictureColor('paper'),
  bad: pictureColor('bad'),
};

/** The columns of the timeline, in which time runs from left to right. */
const columnX = { termT: 120, between: 226, termU: 332 };
const laneY = (node: number) => 76 + 27 * node;
const voterY = laneY(2);
const winnerY = laneY(4);

/** The rows of the voter's log, and of the two cases for the last term of the winner's log. */
const logY = { voter: 262, sameTerm: 324, laterTerm: 374 };

const label = (content: string, x: number, y: number, fill: string, font?: Partial<Font>) =>
  text(content, { x, y }, { size: 13, fill, ...font });
const boldLabel = (content: string, x: number, y: number, fill: string) =>
  label(content, x, y, fill, { isBold: true });
const rowLabel = (content: string, y: number) =>
  label(content, 10, y, colors.text, { anchor: 'start', isBold: true });
const logCaption = (content: string, rowY: number) =>
  label(content, 77, rowY - 22, colors.muted, { anchor: 'start' });

const horizontalLine = (y: number, fromX: number, toX: number, color: string, widthPx = 1) =>
  path(formatPolylinePath({ x: fromX, y }, { x: toX, y }), stroke(color, widthPx));
const verticalLine = (x: number, fromY: number, toY: number, color: string) =>
  path(formatPolylinePath({ x, y: fromY }, { x, y: toY }), stroke(color, 2));

/** A small labeled box, which stands for log entries or for a vote. */
interface Cell {
  readonly content: string;
  readonly color: string;
  readonly dashes?: string;
}

const entryE: Cell = { content: 'e', color: colors.termT };
const entryOfTermV: Cell = { content: 'term V', color: colors.text };
const anyEntries: Cell = { content: '…', color: colors.muted };
const unknownEntry: Cell = { content: '?', color: colors.muted, dashes: '4 3' };
const vote: Cell = { content: 'vote', color: colors.termU };

const drawCell = ({ content, color, dashes }: Cell, x: number, y: number, widthPx = 40): Shapes => [
  rect({ x, y, width: widthPx, height: 21 }, 5, {
    fill: colors.paper,
    ...stroke(color, 1.5, dashes),
  }),
  boldLabel(content, x, y, color),
];

/** All logs start at the same x, so that their cells line up. */
const drawLog = (y: number, cells: readonly Cell[]): Shapes =>
  cells.map((cell, position) => drawCell(cell, 104 + 58 * position, y, 56));

/** Frames three adjacent lanes. */
const drawMajority = (x: number, middleY: number, color: string) =>
  rect({ x, y: middleY, width: 62, height: 86 }, 12, { ...tint(color, 0.12), ...stroke(color) });

const drawTwoMajorities = (): Shapes => [
  boldLabel('term T', columnX.termT, 18, colors.termT),
  label('terms in between', columnX.between, 18, colors.muted),
  boldLabel('term U', columnX.termU, 18, colors.termU),
  [0, 1, 2, 3, 4].map((node) => horizontalLine(laneY(node), 72, width - 12, colors.grid)),

  drawMajority(columnX.termT, laneY(1), colors.termT),
  drawMajority(columnX.termU, laneY(3), colors.termU),
  label('a majority stores', columnX.termT, 36, colors.termT),
  label('the entry, e', columnX.termT, 50, colors.termT),
  label('a majority votes', columnX.termU - 4, winnerY + 29, colors.termU),
  [0, 1, 2].map((node) => drawCell(entryE, columnX.termT, laneY(node))),
  [2, 3].map((node) => drawCell(vote, columnX.termU, laneY(node))),

  circle({ x: columnX.termU, y: winnerY }, 11, { fill: colors.paper, ...stroke(colors.termU) }),
  crownIcon({ x: columnX.termU, y: winnerY + 1 }, 0.6),
  rowLabel('voter', voterY),
  rowLabel('winner', winnerY),
];

const arrowDegrees = { right: 0, down: 90 };

const drawStoreThenVote = (): Shapes => [
  horizontalLine(voterY, columnX.termT + 22, columnX.termU - 28, colors.termT, 3),
  arrowheadIcon({ x: columnX.termU - 27, y: voterY }, arrowDegrees.right, colors.termT),
  label('stores, then votes', columnX.between, voterY + 14, colors.termT),
];

/** Nodes 0 and 1 each lead a term between T and U, and have an arrow to the voter's lane. */
const drawLeadersBetween = (): Shapes => [
  label('each leader has e', columnX.between + 4, 50, colors.between),
  [columnX.between - 30, columnX.between + 30].map((x, node) => [
    verticalLine(x, laneY(node) + 10, voterY - 8, colors.between),
    arrowheadIcon({ x, y: voterY - 9 }, arrowDegrees.down, colors.between),
    drawCell({ ...entryE, color: colors.between }, x, laneY(node)),
  ]),
];

const votersLog = [anyEntries, entryE, anyEntries, entryOfTermV];

const drawVotersLog = (): Shapes => [
  horizontalLine(226, 10, width - 10, colors.grid),
  logCaption('the log at the vote: it still has e', logY.voter),
  rowLabel('voter', logY.voter),
  drawLog(logY.voter, votersLog),
];

const winnerLabel = rowLabel('winner', (logY.sameTerm + logY.laterTerm) / 2);

/** Draws the two cases for the winner's log while only its last entry is known. */
const drawUnknownWinnersLogs = (): Shapes => [
  winnerLabel,
  logCaption('either the same last term, and no shorter', logY.sameTerm),
  drawLog(logY.sameTerm, [unknownEntry, unknownEntry, unknownEntry, unknownEntry, entryOfTermV]),
  logCaption('or a later last term', logY.laterTerm),
  drawLog(logY.laterTerm, [unknownEntry, unknownEntry, { content: 'term W', color: colors.text }]),
];

/** Draws the same two cases with the entries that the proof has deduced. */
const drawDeducedWinnersLogs = (): Shapes => [
  winnerLabel,
  logCaption('either it contains the voter’s log', logY.sameTerm),
  drawLog(logY.sameTerm, [...votersLog, entryOfTermV]),
  logCaption('or the leader of W had e, and appended after it', logY.laterTerm),
  drawLog(logY.laterTerm, [anyEntries, entryE, { content: 'term W', color: colors.between }]),
];

/** Frames e in both cases of the winner's log. */
const drawContradiction = (): Shapes => [
  [logY.sameTerm, logY.laterTerm].map((y) =>
    rect(boxFrom(132, y - 12.5, 60, 25), 6, stroke(colors.bad, 2.5)),
  ),
  boldLabel('So the winner has e. But we assumed that it doesn’t.', width / 2, 406, colors.bad),
];

interface ProofStep {
  /** The height of the whole figure up to this step. */
  readonly height: number;
  /** Draws what this step adds to the figure. */
  readonly draw: () => Shapes;
  /** Set if the next step redraws these shapes, so that later figures leave them out. */
  readonly isTemporary?: true;
  /** The alternative text of the figure. */
  readonly says: string;
}

const steps: readonly ProofStep[] = [
  {
    height: 226,
    draw: drawTwoMajorities,
    says: 'Of five nodes, three store the entry e in term T, and three vote for the winner in term U. The voter is in both majorities.',
  },
  { height: 226, draw: drawStoreThenVote, says: 'The voter stores e first, and votes later.' },
  {
    height: 284,
    draw: () => [drawLeadersBetween(), drawVotersLog()],
    says: 'Each leader between T and U has e, so the voter’s log still has e at the vote. It ends in term V.',
  },
  {
    height: 396,
    draw: drawUnknownWinnersLogs,
    isTemporary: true,
    says: 'The winner’s log either ends in term V, too, and is no shorter, or it ends in a later term, W.',
  },
  {
    height: 424,
    draw: () => [drawDeducedWinnersLogs(), drawContradiction()],
    says: 'In both cases, the winner’s log has e, although we assumed that it doesn’t.',
  },
];

/** `step` counts from 1. */
export function drawProofFigure(page: string, step: number): LessonPicture {
  const current = steps[step - 1];
  if (!current) throw new Error(`expected a step from 1 to ${steps.length}`);

  const earlierSteps = steps.slice(0, step - 1).filter(({ isTemporary }) => !isTemporary);
  const shapes = [...earlierSteps, current].map(({ draw }) => draw());
  const figure = group(
    { fill: 'none', 'font-family': fontFamily, 'text-anchor': 'middle' },
    shapes,
  );

  const { height, says } = current;
  const file = `traces/06-partitions/proof-${step}.chart.svg`;
  return {
    file,
    svg: renderShapesSvg({ title: `The proof, up to step ${step}`, says, width, height }, [figure]),
    line: `![${says}](${pathBetween(page, file)})`,
  };
}

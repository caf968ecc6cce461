// Places the labels of the message arrows in a space-time diagram so that they hide as little as
// possible. There are two greedy passes: `placeArrowLabels` gives each label a rough position, and
// `refineLabelPositions` improves it once all labels are known. Both rate candidate positions with
// penalties, which matter only relative to each other. "Quiet" arrows are the faint ones, and
// "marks" are boxes that labels should not cover, such as the dots on the nodes' lifelines.

import { isNo } from '../../node-readers/messages.ts';
import { isReply } from '../../node/contract.ts';
import { isRoutine } from '../narrator/messages.ts';
import { pictureColor } from '../picture/colors.ts';
import type { Box, Point } from '../picture/geometry.ts';
import { pointOnCurve } from '../picture/geometry.ts';
import type { MessageArrow } from './arrows.ts';
import {
  pickCheapest,
  distance,
  distanceToNearest,
  overlapsBoxOrPoint,
  sampleCurve,
  pointToward,
} from './geometry.ts';
import type { DiagramLayout } from './layout.ts';
import { element, textElement } from './svg.ts';
import { estimateDiagramTextWidth } from './text-layout.ts';

export interface ArrowLabel extends Box {
  readonly says: string;
  readonly lines: readonly string[];
  readonly color: string;
  /** The arrows that share this label. */
  readonly group: readonly MessageArrow[];
}

type LabelShape = Pick<ArrowLabel, 'lines' | 'width' | 'height'>;

/** An arrow with points along its curve, for collision tests. */
interface SampledArrow {
  readonly arrow: MessageArrow;
  readonly points: readonly Point[];
}

const lineHeightPx = 11;

/** Where along an arrow the first pass tries a label, from the middle outward. */
const roughFractions = [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78, 0.15, 0.85];

/** The same for the second pass: 18/36, 17/36, 19/36, 16/36, and so on, up to 34/36. */
const fineFractions = Array.from(
  { length: 33 },
  (_, position) => 0.5 + ((-1) ** position * Math.ceil(position / 2)) / 36,
);

/** How far a label may move right and down, in halves of its size, and still touch its arrow. */
const sideShifts = [0, -0.9, 0.9].flatMap((right) =>
  [0, -0.5, 0.5, -1, 1].map((down) => [right, down] as const),
);

/** The second pass's penalty for covering a quiet arrow that has a different label. */
const quietArrowPenalty = 14;

export function placeArrowLabels(
  arrows: readonly MessageArrow[],
  layout: DiagramLayout,
  marks: readonly Box[],
): ArrowLabel[] {
  const sampled = sampleArrows(arrows);
  const tips = arrows.map(({ curve }) => ({ ...curve.to, width: 18, height: 10 }));
  // Prominent arrows go first, so that they get the best positions.
  const unlabeled = new Set([
    ...arrows.filter(({ isQuiet }) => !isQuiet),
    ...arrows.filter((arrow) => arrow.isQuiet && needsLabelWhenQuiet(arrow)),
  ]);

  const labels: ArrowLabel[] = [];
  // A Set's iterator skips items that are deleted, so each group is visited once.
  for (const first of unlabeled) {
    const group = findLabelGroup(first, [...unlabeled], layout);
    for (const arrow of group) unlabeled.delete(arrow);

    const { top, bottom, otherArrows } = findNeighborhood(group, sampled);
    const occupied = [...marks, ...tips, ...labels].filter(({ y }) => y > top && y < bottom);
    const box = chooseRoughBox(first, group, occupied, otherArrows, layout);
    // A quiet arrow goes without a label rather than cover something.
    if (first.isQuiet && countOverlaps(box, occupied) > 0) continue;

    const color = first.isQuiet ? pictureColor('muted') : first.color;
    labels.push({ ...box, says: first.says, lines: [first.says], color, group });
  }
  return labels;
}

/** A reply's open arrowhead says enough, unless it refuses, or the run is still waiting for it. */
function needsLabelWhenQuiet({ sent: { message, endsAt, isLost } }: MessageArrow): boolean {
  if (!isReply(message) || isNo(message)) return true;
  const neverArrives = isLost || !endsAt;
  return neverArrives && !isRoutine(message);
}

/** Arrows with the same text share a label if they leave together, or else arrive together. */
function findLabelGroup(
  first: MessageArrow,
  arrows: readonly MessageArrow[],
  layout: DiagramLayout,
): MessageArrow[] {
  const withSameText = arrows.filter(({ says }) => says === first.says);
  const leavingTogether = withSameText.filter(({ sent }) => sent.sentAt === first.sent.sentAt);
  if (leavingTogether.length > 1) return leavingTogether;

  // `layout.y(0)` is the top of the diagram, so messages that never end count as ending together.
  const arrivalKey = ({ sent }: MessageArrow) =>
    [sent.message.to, layout.y(sent.endsAt ?? 0)].join();
  return withSameText.filter((arrow) => arrivalKey(arrow) === arrivalKey(first));
}

function chooseRoughBox(
  first: MessageArrow,
  group: readonly MessageArrow[],
  occupied: readonly Box[],
  otherArrows: readonly SampledArrow[],
  layout: DiagramLayout,
): Box {
  const size = {
    width: 2 * Math.ceil(estimateDiagramTextWidth(first.says, 11) / 2) + 6,
    height: 14,
  };
  const listPointsOn = (arrows: readonly MessageArrow[]) =>
    roughFractions.flatMap((fraction) => arrows.map(({ curve }) => pointOnCurve(curve, fraction)));

  // `first` is prominent if any arrow of its group is, and the label then goes on a prominent one.
  // A reader follows the arrows that aren't lost. They come first, as earlier candidates win ties.
  const strongest = group.filter(({ isQuiet }) => isQuiet === first.isQuiet);
  const onArrow = [
    ...listPointsOn(strongest.filter(({ sent }) => !sent.isLost)),
    ...listPointsOn(strongest.filter(({ sent }) => sent.isLost)),
  ].map(({ x, y }) => ({ x: Math.round(x), y: Math.round(y), ...size }));
  const besideArrow = [-11, 11, -18, 18, -26, 26].flatMap((down) =>
    onArrow.map((box) => ({ ...box, y: box.y + down })),
  );

  return pickCheapest({ ...first.curve.control, ...size }, [...onArrow, ...besideArrow], (box) => {
    let cost = 100 * countOverlaps(box, occupied) + 3 * listCoveredLifelines(box, layout).length;
    if (sticksOut(box, layout)) cost += 50;
    if (!onArrow.includes(box)) cost += 15;
    for (const { arrow } of listCoveredArrows(box, otherArrows)) cost += arrow.isQuiet ? 3 : 10;
    return cost;
  });
}

/**
 * Slides each label along its arrows, away from other arrows and from `bars`: the wide parts of
 * lifelines, the partition lines, and the arrows of clients.
 */
export function refineLabelPositions(
  placed: readonly ArrowLabel[],
  arrows: readonly MessageArrow[],
  layout: DiagramLayout,
  marks: readonly Box[],
  bars: readonly Box[],
): ArrowLabel[] {
  const sampled = sampleArrows(arrows);
  const heads = arrows.map(({ sent, curve }) => ({
    ...pointToward(curve.to, curve.control, sent.isLost ? 0 : 4),
    width: 12,
    height: 10,
  }));

  // Each label is taken out in turn, and put back where it best avoids the others.
  const labels = new Set(placed);
  for (const label of placed) {
    labels.delete(label);
    const obstacles = { occupied: [...marks, ...labels], heads, bars };
    const costs = createLabelCosts(label, sampled, obstacles, layout);
    const best = findBestPosition(label, costs);

    // The legend explains faint routine messages, so their label is dropped if it would hide as
    // much as one quiet arrow.
    const isOptional = label.group.every(({ isQuiet, sent }) => isQuiet && isRoutine(sent.message));
    const hidesLittle = () => costs.ofHiding(best) < quietArrowPenalty;
    if (!isOptional || hidesLittle()) labels.add(best);
  }
  return [...labels];
}

interface LabelCosts {
  /** The penalty for everything that the label would cover. */
  readonly ofHiding: (box: Box) => number;
  /** The penalty if a reader could take the label to belong to another arrow. */
  readonly ofConfusion: (center: Point) => number;
}

function createLabelCosts(
  { group, says }: ArrowLabel,
  sampled: readonly SampledArrow[],
  obstacles: Record<'occupied' | 'heads' | 'bars', readonly Box[]>,
  layout: DiagramLayout,
): LabelCosts {
  const { top, bottom, otherArrows } = findNeighborhood(group, sampled);
  const isNear = ({ y }: Point) => y > top && y < bottom;
  const occupied = obstacles.occupied.filter(isNear);
  const heads = obstacles.heads.filter(isNear);
  const bars = obstacles.bars.filter(
    ({ y, height }) => y + height / 2 > top && y - height / 2 < bottom,
  );
  const endNodes = group.flatMap(({ sent: { message } }) => [message.from, message.to]);

  const ofHiding = (box: Box) => {
    let cost =
      500 * countOverlaps(box, occupied) +
      60 * countOverlaps(box, heads) +
      35 * countOverlaps(box, bars);
    if (sticksOut(box, layout)) cost += 100;

    const padded = { x: box.x, y: box.y, width: box.width + 2, height: box.height + 2 };
    // On the lifeline of a node that its arrow merely passes, a label seems to be that node's.
    for (const node of listCoveredLifelines(padded, layout)) {
      cost += endNodes.includes(node) ? 4 : 18;
    }
    for (const { arrow } of listCoveredArrows(padded, otherArrows)) {
      if (arrow.says === says) cost += 6;
      else cost += arrow.isQuiet ? quietArrowPenalty : 30;
    }
    return cost;
  };

  // A reader assumes that a label belongs to the arrow that is nearest to its center.
  const groupPoints = sampled
    .filter(({ arrow }) => group.includes(arrow))
    .flatMap(({ points }) => points);
  const foreignPoints = otherArrows
    .filter(({ arrow }) => arrow.says !== says)
    .flatMap(({ points }) => points);
  const ofConfusion = (center: Point) =>
    distanceToNearest(center, foreignPoints) < distanceToNearest(center, groupPoints) + 4 ? 40 : 0;

  return { ofHiding, ofConfusion };
}

function findBestPosition(label: ArrowLabel, costs: LabelCosts): ArrowLabel {
  // The rough position gets a handicap, so that a good position from this pass replaces it.
  let best = { label, cost: costs.ofHiding(label) + costs.ofConfusion(label) + 40 };

  const tryAlongArrow = (shape: LabelShape, { curve, sent, isQuiet }: MessageArrow) => {
    const { width, height } = shape;
    const isShort = distance(curve.to, curve.from) < width + 24;
    // One line is better than two, and an arrow that is lost or quiet is a worse place for a label.
    const baseCost = 9 * (shape.lines.length - 1) + (sent.isLost ? 5 : 0) + (isQuiet ? 8 : 0);

    for (const [right, down] of sideShifts) {
      const shift = Math.abs(right) + Math.abs(down);
      // A label would hide most of a short arrow, so it is better off at the side.
      const coverPenalty = isShort && shift < 1 ? 8 : 0;
      for (const fraction of fineFractions) {
        const minCost = baseCost + 6 * Math.abs(fraction - 0.5) + 5 * shift + coverPenalty;
        // The remaining fractions are no closer to the middle, so none of them can win either.
        if (minCost >= best.cost) break;

        const anchor = pointOnCurve(curve, fraction);
        const x = Math.round(anchor.x + (right * width) / 2);
        const y = Math.round(anchor.y + down * (height / 2 + 2));
        let cost = minCost + costs.ofHiding({ x, y, width, height });
        // Measuring confusion is slow, so it is skipped for a position that has already lost.
        if (cost < best.cost) cost += costs.ofConfusion({ x, y });
        if (cost < best.cost) best = { label: { ...label, ...shape, x, y }, cost };
      }
    }
  };

  for (const shape of listLabelShapes(label.says)) {
    for (const arrow of label.group) tryAlongArrow(shape, arrow);
  }
  return best.label;
}

/** Returns a tight box for the text on one line, and another for two lines if it can be split. */
export function listLabelShapes(text: string): [LabelShape, ...LabelShape[]] {
  const buildShape = (lines: readonly string[]) => ({
    lines,
    width: 2 * Math.ceil(Math.max(...lines.map(estimateHelveticaWidth)) / 2) + 2,
    height: lineHeightPx * lines.length + 1,
  });
  // Split before a parenthesis ("ok" / "(term 2)"), or else before the last word, along with any
  // words that belong to it ("ok" / "up to 3").
  const halves = /^(.+) (\(.+)$/.exec(text) ?? /^(.+?) ((?:up to |for |snapshot )?\S+)$/.exec(text);
  return halves ? [buildShape([text]), buildShape(halves.slice(1))] : [buildShape([text])];
}

function estimateHelveticaWidth(line: string): number {
  const narrowCharacters = line.match(/[ fijlrt(),-]/g)?.length ?? 0;
  const wideCharacters = line.match(/[mwA-Z]/g)?.length ?? 0;
  return estimateDiagramTextWidth(line, 12) - 3 * narrowCharacters + 2 * wideCharacters;
}

const sampleArrows = (arrows: readonly MessageArrow[]): SampledArrow[] =>
  arrows.map((arrow) => ({ arrow, points: sampleCurve(arrow.curve) }));

/** Returns the vertical range in which a group's label can collide, and the other arrows in it. */
function findNeighborhood(group: readonly MessageArrow[], sampled: readonly SampledArrow[]) {
  const top = Math.min(...group.map(({ curve }) => curve.from.y)) - 45;
  const bottom = Math.max(...group.map(({ curve }) => curve.to.y)) + 45;
  const otherArrows = sampled.filter(
    ({ arrow }) => !group.includes(arrow) && arrow.curve.to.y > top && arrow.curve.from.y < bottom,
  );
  return { top, bottom, otherArrows };
}

const countOverlaps = (box: Box, others: readonly Box[]) =>
  others.filter((other) => overlapsBoxOrPoint(box, other)).length;

const listCoveredArrows = (box: Box, arrows: readonly SampledArrow[]) =>
  arrows.filter(({ points }) => points.some((point) => overlapsBoxOrPoint(box, point)));

const listCoveredLifelines = (box: Box, layout: DiagramLayout) =>
  layout.nodes.filter((node) => overlapsBoxOrPoint(box, { x: layout.x(node), y: box.y }));

const sticksOut = ({ x, width }: Box, { left, right }: DiagramLayout) =>
  x - width / 2 < left || x + width / 2 > right;

export const drawLabel = ({
  x,
  y,
  width,
  height,
  lines,
  color,
}: Omit<ArrowLabel, 'says' | 'group'>): string =>
  element('rect', { class: 'open', x: x - width / 2, y: y - height / 2, width, height, rx: 7 }) +
  lines
    .map((line, position) => {
      const down = 4 + lineHeightPx * (position - (lines.length - 1) / 2);
      return textElement('text', { class: 'middle gist', fill: color, x, y: y + down }, line);
    })
    .join('');

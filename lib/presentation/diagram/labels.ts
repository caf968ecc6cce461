// Puts a label on each message, where it hides the least.

import { isNo } from '../../meaning/messages.ts';
import { isReply } from '../../node/contract.ts';
import { isRoutine } from '../narrator/messages.ts';
import { pictureColor as colorNamed } from '../picture/colors.ts';
import type { Box, Point } from '../picture/geometry.ts';
import { pointOnCurve } from '../picture/geometry.ts';
import type { MessageArrow } from './arrows.ts';
import {
  pickCheapest,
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
  /** The arrows that it stands for. */
  readonly group: readonly MessageArrow[];
}

const parts = [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78, 0.15, 0.85];

/** Messages that say the same and leave or arrive together share a label. It lies on one of them, where it hides the least. */
export function placeArrowLabels(
  arrows: readonly MessageArrow[],
  layout: DiagramLayout,
  marks: readonly Box[],
): ArrowLabel[] {
  const lines = arrows.map((arrow) => ({ arrow, points: sampleCurve(arrow.curve) }));
  const tips = arrows.map(({ curve }) => ({ ...curve.to, width: 18, height: 10 }));
  const labels: ArrowLabel[] = [];
  // The open head says enough about a quiet reply, unless it refuses or the run still waits for it.
  const quiet = arrows.filter(
    ({ isQuiet, sent: { message, endsAt, isLost } }) =>
      isQuiet &&
      (!isReply(message) || isNo(message) || ((isLost || !endsAt) && !isRoutine(message))),
  );
  const left = new Set([...arrows.filter(({ isQuiet }) => !isQuiet), ...quiet]);
  for (const first of left) {
    const { says } = first;
    const alike = [...left].filter((each) => each.says === says);
    const leaving = alike.filter(({ sent }) => sent.sentAt === first.sent.sentAt);
    const endOf = ({ sent }: MessageArrow) => [sent.message.to, layout.y(sent.endsAt ?? 0)].join();
    const group =
      leaving.length > 1 ? leaving : alike.filter((each) => endOf(each) === endOf(first));
    for (const arrow of group) left.delete(arrow);
    const top = Math.min(...group.map(({ curve }) => curve.from.y)) - 45;
    const bottom = Math.max(...group.map(({ curve }) => curve.to.y)) + 45;
    const taken = [...marks, ...tips, ...labels].filter(({ y }) => y > top && y < bottom);
    const others = lines.filter(
      ({ arrow }) =>
        !group.includes(arrow) && arrow.curve.to.y > top && arrow.curve.from.y < bottom,
    );
    const size = { width: 2 * Math.ceil(estimateDiagramTextWidth(says, 11) / 2) + 6, height: 14 };
    // The first of equally good places wins, and a reader follows the strong arrows that arrive.
    const strongest = group.filter(({ isQuiet }) => isQuiet === first.isQuiet);
    const places = [
      strongest.filter(({ sent }) => !sent.isLost),
      strongest.filter(({ sent }) => sent.isLost),
    ]
      .flatMap((some) =>
        parts.flatMap((part) => some.map(({ curve }) => pointOnCurve(curve, part))),
      )
      .map(({ x, y }) => ({ x: Math.round(x), y: Math.round(y), ...size }));
    const beside = [-11, 11, -18, 18, -26, 26].flatMap((by) =>
      places.map((box) => ({ ...box, y: box.y + by })),
    );
    const { x, y } = pickCheapest(
      { ...first.curve.control, ...size },
      [...places, ...beside],
      (box) =>
        100 * taken.filter((other) => overlapsBoxOrPoint(box, other)).length +
        (box.x - size.width / 2 < layout.left || box.x + size.width / 2 > layout.right ? 50 : 0) +
        others
          .filter(({ points }) => points.some((point) => overlapsBoxOrPoint(box, point)))
          .reduce((cost, { arrow }) => cost + (arrow.isQuiet ? 3 : 10), 0) +
        3 *
          layout.nodes.filter((node) => overlapsBoxOrPoint(box, { x: layout.x(node), y: box.y }))
            .length +
        (places.includes(box) ? 0 : 15),
    );
    const color = first.isQuiet ? colorNamed('muted') : first.color;
    const label = { x, y, ...size, says, lines: [says], color, group };
    if (!first.isQuiet || !taken.some((other) => overlapsBoxOrPoint(label, other))) {
      labels.push(label);
    }
  }
  return labels;
}

const linePx = 11;

type Shape = Pick<ArrowLabel, 'lines' | 'width' | 'height'>;

/** A close fit in Helvetica, on one line, and on two if the text has a space. */
export function listLabelShapes(says: string): [Shape, ...Shape[]] {
  const fitted = (line: string) =>
    estimateDiagramTextWidth(line, 12) -
    3 * (line.match(/[ fijlrt(),-]/g)?.length ?? 0) +
    2 * (line.match(/[mwA-Z]/g)?.length ?? 0);
  const halves = /^(.+) (\(.+)$/.exec(says) ?? /^(.+?) ((?:up to |for |snapshot )?\S+)$/.exec(says);
  const shapeOf = (lines: readonly string[]) => ({
    lines,
    width: 2 * Math.ceil(Math.max(...lines.map(fitted)) / 2) + 2,
    height: linePx * lines.length + 1,
  });
  return halves ? [shapeOf([says]), shapeOf(halves.slice(1))] : [shapeOf([says])];
}

/** Once all labels have a place, each slides along its arrows, off the other arrows and off `bars`: role bars, partition lines, and the arrows of clients. */
export function refineLabelPositions(
  placed: readonly ArrowLabel[],
  arrows: readonly MessageArrow[],
  layout: DiagramLayout,
  marks: readonly Box[],
  bars: readonly Box[],
): ArrowLabel[] {
  const lines = arrows.map((arrow) => ({ arrow, points: sampleCurve(arrow.curve) }));
  const heads = arrows.map(({ sent, curve }) => ({
    ...pointToward(curve.to, curve.control, sent.isLost ? 0 : 4),
    width: 12,
    height: 10,
  }));
  const labels = new Set(placed);
  for (const label of placed) {
    labels.delete(label);
    const { group, says } = label;
    const top = Math.min(...group.map(({ curve }) => curve.from.y)) - 45;
    const bottom = Math.max(...group.map(({ curve }) => curve.to.y)) + 45;
    const isNear = ({ y }: { y: number }) => y > top && y < bottom;
    const taken = [...marks, ...labels].filter(isNear);
    const tips = heads.filter(isNear);
    const near = bars.filter(({ y, height }) => y + height / 2 > top && y - height / 2 < bottom);
    const others = lines.filter(
      ({ arrow }) =>
        !group.includes(arrow) && arrow.curve.to.y > top && arrow.curve.from.y < bottom,
    );
    const ends = group.flatMap(({ sent: { message } }) => [message.from, message.to]);
    const costOf = (box: Box) => {
      const count = (all: readonly Box[]) =>
        all.filter((other) => overlapsBoxOrPoint(box, other)).length;
      const around = { x: box.x, y: box.y, width: box.width + 2, height: box.height + 2 };
      return others
        .filter(({ points }) => points.some((point) => overlapsBoxOrPoint(around, point)))
        .reduce(
          (cost, { arrow }) => cost + (arrow.says === says ? 6 : arrow.isQuiet ? 14 : 30),
          500 * count(taken) +
            60 * count(tips) +
            35 * count(near) +
            (box.x - box.width / 2 < layout.left || box.x + box.width / 2 > layout.right
              ? 100
              : 0) +
            // On the lifeline of a node that its arrow only passes, a label seems to be that node's.
            layout.nodes
              .filter((node) => overlapsBoxOrPoint(around, { x: layout.x(node), y: box.y }))
              .reduce((cost, node) => cost + (ends.includes(node) ? 4 : 18), 0),
        );
    };
    const own = lines.flatMap(({ arrow, points }) => (group.includes(arrow) ? points : []));
    const foreign = others.flatMap(({ arrow, points }) => (arrow.says === says ? [] : points));
    // A reader takes a label to be about the arrow that is nearest to its middle.
    const confusionOf = (middle: Point) =>
      distanceToNearest(middle, foreign) < distanceToNearest(middle, own) + 4 ? 40 : 0;
    let best = { label, cost: costOf(label) + confusionOf(label) + 40 };
    for (const shape of listLabelShapes(says)) {
      for (const { curve, sent, isQuiet } of group) {
        const { from, to } = curve;
        const { width, height } = shape;
        const isShort = Math.hypot(to.x - from.x, to.y - from.y) < width + 24;
        const weakness = 9 * (shape.lines.length - 1) + (sent.isLost ? 5 : 0) + (isQuiet ? 8 : 0);
        for (const [right, down] of sides) {
          for (const part of fineParts) {
            // A label would hide most of a short arrow, so there it is better off at the side.
            const aside = Math.abs(right) + Math.abs(down);
            const least =
              weakness + 6 * Math.abs(part - 0.5) + 5 * aside + (isShort && aside < 1 ? 8 : 0);
            if (least >= best.cost) break;
            const on = pointOnCurve(curve, part);
            const x = Math.round(on.x + (right * width) / 2);
            const y = Math.round(on.y + down * (height / 2 + 2));
            const hiding = least + costOf({ x, y, width, height });
            const cost = hiding < best.cost ? hiding + confusionOf({ x, y }) : hiding;
            if (cost < best.cost) best = { label: { ...label, ...shape, x, y }, cost };
          }
        }
      }
    }
    // The key explains a faint heartbeat, so its label is not worth hiding anything.
    const isNeedless = group.every(({ isQuiet, sent }) => isQuiet && isRoutine(sent.message));
    if (!isNeedless || costOf(best.label) < 14) labels.add(best.label);
  }
  return [...labels];
}

/** From the middle of an arrow outward. */
const fineParts = Array.from(
  { length: 33 },
  (_, place) => 0.5 + ((-1) ** place * Math.ceil(place / 2)) / 36,
);

/** How far a label is moved to the right and down, in halves of its size. It still touches its arrow. */
const sides = [0, -0.9, 0.9].flatMap((right) =>
  [0, -0.5, 0.5, -1, 1].map((down) => [right, down] as const),
);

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
    .map((line, place) => {
      const down = 4 + linePx * (place - (lines.length - 1) / 2);
      return textElement('text', { class: 'middle gist', fill: color, x, y: y + down }, line);
    })
    .join('');

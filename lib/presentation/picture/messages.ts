// Draws the messages of a picture, once message-placement.ts has positioned them. A message group
// is one or more messages on a link, drawn as a pill with a label, or else as a bare arrow or
// cross. Its route is the curve from sender to receiver, and its progress goes from 0 to 1 along
// the route.

import { fieldOf } from '../moment/step-summary.ts';
import { isReply } from '../../node/contract.ts';
import { pictureColor, termColor } from './colors.ts';
import type { Box, PixelSize } from './geometry.ts';
import {
  boxFrom,
  degreesOnCurve,
  leftOf,
  boxesOverlap,
  sliceCurve,
  pointOnCurve,
  topOf,
} from './geometry.ts';
import { arrowheadIcon, cameraIcon, crossIcon, hourglassIcon } from './icons.ts';
import type { MessageGroup } from './message-groups.ts';
import type { PlacedMessageGroup } from './message-placement.ts';
import { hasMessageIcon, isLostOrHeld, messageFont, stopsShort } from './message-placement.ts';
import { drawRouteArrowhead } from './routes.ts';
import type { Scene } from './scene.ts';
import type { Shape, Shapes } from './shapes.ts';
import {
  formatBezierPath,
  origin,
  keyedGroup,
  path,
  rect,
  stroke,
  text,
  estimatePictureTextWidth,
} from './shapes.ts';

const legendFont = { size: 11, fill: pictureColor('muted'), anchor: 'start' } as const;
const legendRowHeightPx = 15;

/** A request is outlined, and a reply in flight is filled. Only a lost message has a cross. */
export function drawMessageGroup(group: PlacedMessageGroup): Shape {
  const { key, id, deliveryStatus, label, box } = group;
  const shapes = label ? drawPill(group) : drawBareIcon(group);
  return keyedGroup(`message ${deliveryStatus}`, String(id ?? key), box, shapes);
}

function drawBareIcon(group: PlacedMessageGroup): Shape {
  if (group.deliveryStatus === 'lost') return crossIcon(origin, 5);
  const degrees = degreesOnCurve(group.route, group.progress);
  return arrowheadIcon(origin, degrees, chooseColor(group), isReply(group.shown) ? 0.9 : 1.2);
}

function drawPill(group: PlacedMessageGroup): Shapes {
  const { shown, deliveryStatus, label, box } = group;
  const paint = chooseColor(group);
  const isFilled = deliveryStatus === 'flying' && isReply(shown);
  const ink = isFilled ? pictureColor('paper') : paint;
  const hasIcon = hasMessageIcon(group);

  return [
    rect({ ...origin, width: box.width - 2, height: 21 }, 10.5, {
      fill: isFilled ? paint : pictureColor('paper'),
      ...stroke(paint, 1.5, isLostOrHeld(group) ? '3 3' : undefined),
    }),
    hasIcon && drawPillIcon(group, ink),
    text(label, { x: hasIcon ? 7.5 : 0, y: 0 }, { ...messageFont, fill: ink }),
  ];
}

function drawPillIcon({ deliveryStatus, box }: PlacedMessageGroup, ink: string): Shape {
  const at = { x: 15 - box.width / 2, y: 0 };
  if (deliveryStatus === 'held') return hourglassIcon(at);
  if (deliveryStatus === 'lost') return crossIcon(at, 3.5);
  return cameraIcon(at, ink);
}

function chooseColor({ deliveryStatus, shown }: MessageGroup): string {
  if (deliveryStatus === 'held') return pictureColor('slow');
  if (deliveryStatus === 'lost' || deliveryStatus === 'ignored') return pictureColor('muted');

  // A pre-vote names only the term after its sender's.
  const nextTerm = fieldOf(shown, 'nextTerm');
  const senderTerm = typeof nextTerm === 'number' ? nextTerm - 1 : undefined;
  return termColor(fieldOf(shown, 'term') ?? senderTerm);
}

/** Draws the line under a still message. Only a labeled message that gets through has all of it. */
export function drawMessagePath(group: PlacedMessageGroup, scene: Scene): Shapes {
  const { label, route, progress } = group;
  const paint = chooseColor(group);
  const traveled = formatBezierPath(sliceCurve(route, 0, progress));

  if (stopsShort(group, scene)) return [path(traveled, stroke(paint, 1.3, '3 4'))];
  if (!label) return [path(traveled, { ...stroke(paint, 1.3), opacity: '0.4' })];
  return [path(formatBezierPath(route), stroke(paint, 1.3)), drawRouteArrowhead(route, paint)];
}

/** Explains the unlabeled icons. The legend is left out if it would cover anything. */
export function drawMessageLegend(
  groups: readonly PlacedMessageGroup[],
  obstacles: readonly Box[],
  bounds: Box,
  hasOneWayLink: boolean,
): Shapes {
  const items = listLegendItems(groups, hasOneWayLink);
  if (items.length === 0) return [];

  const width =
    Math.max(...items.map(({ label }) => estimatePictureTextWidth(label, legendFont))) + 21;
  const height = items.length * legendRowHeightPx;
  const covered = [
    ...obstacles,
    ...groups.flatMap(coverRouteWithBoxes),
    ...groups.map(({ box }) => box),
  ];
  const area = findLowestFreeBox({ width, height }, covered, bounds);
  if (!area) return [];

  return items.map(({ label, icon }, row) => {
    const at = { x: leftOf(area) + 8, y: topOf(area) + 8 + row * legendRowHeightPx };
    return keyedGroup('key', label, at, icon, text(label, { x: 11, y: 0 }, legendFont));
  });
}

function listLegendItems(groups: readonly MessageGroup[], hasOneWayLink: boolean) {
  const statuses = groups.filter(({ label }) => !label).map((group) => group.deliveryStatus);
  const arrow = (paint: string) => arrowheadIcon({ x: 2, y: 0 }, 0, paint);

  const items: { label: string; icon: Shape }[] = [];
  if (statuses.includes('flying') || statuses.includes('held')) {
    items.push({ label: 'message in flight', icon: arrow(pictureColor('muted')) });
  }
  if (statuses.includes('lost')) items.push({ label: 'lost message', icon: crossIcon(origin, 4) });
  if (hasOneWayLink) {
    items.push({ label: 'link works this way', icon: arrow(pictureColor('good')) });
  }
  return items;
}

const coverRouteWithBoxes = ({ route }: PlacedMessageGroup): Box[] =>
  Array.from({ length: 21 }, (_, sample) => ({
    ...pointOnCurve(route, sample / 20),
    width: 8,
    height: 8,
  }));

/**
 * Searches from the bottom up. At each height it tries the edges, near the edges, and the middle.
 */
function findLowestFreeBox(
  { width, height }: PixelSize,
  obstacles: readonly Box[],
  bounds: Box,
): Box | undefined {
  const steps = 40;
  for (let step = 0; step <= steps; step++) {
    const top = topOf(bounds) + (1 - step / steps) * (bounds.height - height);
    for (const across of [0, 1, 0.03, 0.97, 0.5]) {
      const box = boxFrom(leftOf(bounds) + across * (bounds.width - width), top, width, height);
      if (obstacles.every((obstacle) => !boxesOverlap(box, obstacle))) return box;
    }
  }
  return undefined;
}

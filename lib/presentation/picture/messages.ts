// Draws the messages in flight, and those that were just lost or ignored.

import { linkKey } from '../../cluster/network.ts';
import { fieldOf } from '../moment/step-summary.ts';
import { formatShortLabel, isRoutine } from '../narrator/messages.ts';
import type { Message } from '../../node/contract.ts';
import { isReply } from '../../node/contract.ts';
import { pictureColor, termColor } from './colors.ts';
import type { Box, Curve, Point, PixelSize } from './geometry.ts';
import {
  boxFrom,
  boxContains,
  degreesOnCurve,
  leftOf,
  boxesOverlap,
  sliceCurve,
  pointOnCurve,
  sum,
  topOf,
} from './geometry.ts';
import { partitionLineBox } from './groups.ts';
import { arrowheadIcon, cameraIcon, crossIcon, hourglassIcon } from './icons.ts';
import type { PlacedNode } from './node.ts';
import type { MessageGroup } from './message-groups.ts';
import { listStillMessageGroups } from './message-groups.ts';
import { findBlockedProgress, drawRouteArrowhead, listRoutes } from './routes.ts';
import type { Scene } from './scene.ts';
import type { Shape, Shapes } from './shapes.ts';
import {
  formatBezierPath,
  truncateToPixels,
  origin,
  keyedGroup,
  path,
  rect,
  stroke,
  text,
  estimatePictureTextWidth,
} from './shapes.ts';

export interface PlacedMessageGroup extends MessageGroup {
  readonly box: Box;
  readonly route: Curve;
  /** How far along its route it is. */
  readonly progress: number;
}

const font = { size: 12, isBold: true };
const widestLabelPx = 200;
const arrow = { width: 24, height: 24 };
/** With more messages in motion, nobody could read their labels. */
const mostMoving = 8;

const isSound = ({ deliveryStatus: fate }: MessageGroup) => fate === 'flying' || fate === 'arrived';

const isStopped = ({ deliveryStatus: fate }: MessageGroup) => fate === 'lost' || fate === 'held';

const hasIcon = (parcel: MessageGroup) =>
  isStopped(parcel) || parcel.shown.type === 'InstallSnapshot';

const sizeOf = (parcel: MessageGroup): PixelSize =>
  parcel.label
    ? {
        width: estimatePictureTextWidth(parcel.label, font) + (hasIcon(parcel) ? 33 : 18),
        height: 24,
      }
    : arrow;

/** Where on its way a message may stand, the best place first. */
const waysOf = ({ deliveryStatus: fate, label }: MessageGroup): number[] =>
  fate === 'held' || fate === 'lost'
    ? label
      ? [0.35, 0.2, 0.5, 0.65]
      : [0.12, 0.2, 0.3]
    : label
      ? [0.5, 0.62, 0.38, 0.75, 0.25, 0.85, 0.15]
      : [0.8, 0.65, 0.5, 0.35, 0.2, 0.95];

const isBlocked = ({ from, to }: Message, { moment }: Scene) =>
  moment.world.cut.has(linkKey(from, to));

/** `taken` is what else covers the room. */
export function placeMessageGroups(
  scene: Scene,
  nodes: readonly PlacedNode[],
  taken: readonly Box[],
  room: Box,
  cracks: readonly (readonly [Point, Point])[],
): PlacedMessageGroup[] {
  const { moment, progressOf: wayOf, isQuiet } = scene;
  const routesFor = ({ from, to }: Message) => {
    const [one, other] = [from, to].map((id) => nodes.find((node) => node.id === id));
    return one && other && one !== other ? listRoutes(one, other, nodes, room) : [];
  };
  // A label may lie on the crack, if there is no other room.
  const reachOn = (route: Curve, { shown, label }: MessageGroup) =>
    isBlocked(shown, scene) ? findBlockedProgress(route, cracks, label ? -8 : 12) : 1;
  const { inFlight } = moment.world;
  if (wayOf) {
    const known = new Map<string, Curve | undefined>();
    const covered = scene.isCalm ? [...taken] : [];
    const isCrowded = !scene.isCalm && inFlight.length > mostMoving;
    const moving = inFlight.flatMap((flying) => {
      const { message: shown, id } = flying;
      const key = linkKey(shown.from, shown.to);
      const route = known.get(key) ?? routesFor(shown)[0];
      known.set(key, route);
      if (!route) return [];
      const isRoomy = Math.hypot(route.to.x - route.from.x, route.to.y - route.from.y) > 40;
      const words = scene.labelFor?.(shown) ?? (isRoutine(shown) ? '' : formatShortLabel(shown));
      const label = isCrowded || !isRoomy ? '' : truncateToPixels(words, font, widestLabelPx);
      const parcel: MessageGroup = {
        key: String(id),
        messages: [flying],
        shown,
        id,
        deliveryStatus: 'flying',
        label,
      };
      const way = Math.min(wayOf(flying), reachOn(route, { ...parcel, label: '' }));
      const box = { ...pointOnCurve(route, way), ...sizeOf(parcel) };
      // Of two labels that would cover each other, the older one stays.
      if (!label || covered.some((other) => boxesOverlap(box, other))) {
        return { ...parcel, label: '', route, progress: way, box: { ...box, ...arrow } };
      }
      covered.push(box);
      return { ...parcel, route, progress: way, box };
    });
    // Arrows pass under labels.
    return moving.sort((a, b) => Number(a.label !== '') - Number(b.label !== ''));
  }
  const crackBoxes = cracks.map(partitionLineBox);
  const place = (
    wanted: MessageGroup,
    others: readonly PlacedMessageGroup[],
  ): PlacedMessageGroup | undefined => {
    const boxes = [...taken, ...others.map(({ box }) => box)];
    const isFree = (box: Box) =>
      boxContains(
        { ...room, width: room.width - box.width, height: room.height - box.height },
        box,
      ) && boxes.every((other) => !boxesOverlap(box, other));
    // On a wide bend, a loss would seem to be on another link. But one that shares its way, or ends at a crack, needs the room.
    const isAtCrack = cracks.length > 0 && isBlocked(wanted.shown, scene);
    const isStraight = wanted.deliveryStatus === 'lost' && !wanted.needsLabel && !isAtCrack;
    const routes = routesFor(wanted.shown).slice(0, isStraight ? 3 : undefined);
    const placesOn = (route: Curve, label: string) => {
      const parcel = { ...wanted, label };
      const [reach, size] = [reachOn(route, parcel), sizeOf(parcel)];
      return [...waysOf(parcel), ...(reach < 1 ? [reach, 0] : [])]
        .map((way) => Math.min(way, reach))
        .map((way) => ({
          ...parcel,
          route,
          progress: way,
          box: { ...pointOnCurve(route, way), ...size },
        }));
    };
    const lines = wanted.label ? others.map((each) => lineOf(each, scene)) : [];
    let best: PlacedMessageGroup | undefined;
    let least = Infinity;
    const { longLabel = '' } = wanted;
    const isWhole = estimatePictureTextWidth(longLabel, font) <= widestLabelPx;
    for (const [brevity, words] of [isWhole ? longLabel : '', wanted.label].entries()) {
      for (const [bend, route] of routes.entries()) {
        const base = brevity * costs.fewerWords + bend * costs.bend;
        if (!words || base >= least) break;
        for (const [rank, parcel] of placesOn(
          route,
          truncateToPixels(words, font, widestLabelPx),
        ).entries()) {
          const free = shiftsOf(parcel).filter(
            // Beyond the crack, a message would seem to have got through.
            (box) =>
              isFree(box) &&
              !(isAtCrack && (box.x - parcel.box.x) * (route.to.x - route.from.x) > 0),
          );
          if (free.length === 0 || base + rank >= least) continue;
          const line = lineOf(parcel, scene);
          const hidden = sum(boxes.map((box) => costOfCovering(box, line)));
          for (const box of free) {
            const cost =
              base +
              rank +
              hidden +
              (box === parcel.box ? 0 : costs.shift) +
              (line.head && boxesOverlap(box, line.head) ? costs.head : 0) +
              (crackBoxes.some((crack) => boxesOverlap(box, crack)) ? costs.crack : 0) +
              sum(lines.map((other) => costOfCovering(box, other)));
            if (cost < least) [best, least] = [{ ...parcel, box }, cost];
          }
        }
      }
    }
    if (best || wanted.needsLabel) return best;
    // Without room for its words, a message is only an arrow.
    const bare = routes.flatMap((route) => placesOn(route, ''));
    return (
      bare.find(({ box }) => isFree(box)) ??
      (wanted.messages.length > 0 && bare[0] ? nearby(bare[0], isFree) : undefined)
    );
  };
  const all = listStillMessageGroups(scene).filter(
    ({ label, deliveryStatus: fate }) => !isQuiet || label || fate !== 'flying',
  );
  const placed = new Map<MessageGroup, PlacedMessageGroup>();
  const labeled = all.filter(({ label }) => label);
  // The first labels were placed before the later arrows were known, so each gets a second turn.
  const again = labeled.length > 1 && labeled.length <= mostMoving ? labeled : [];
  for (const wanted of [...all, ...again]) {
    const found = place(
      wanted,
      [...placed].flatMap(([each, other]) => (each === wanted ? [] : other)),
    );
    if (found) placed.set(wanted, found);
  }
  return [...placed.values()];
}

/** How much a reader minds each flaw in the place of a label. */
const costs = { bend: 4, shift: 6, line: 20, crack: 30, head: 50, fewerWords: 60 };

const endsEarly = (parcel: MessageGroup, scene: Scene) =>
  isStopped(parcel) || isBlocked(parcel.shown, scene);

/** What `drawMessagePath` covers. */
function lineOf(parcel: PlacedMessageGroup, scene: Scene) {
  const { route, progress: way, label } = parcel;
  const isWhole = label !== '' && !endsEarly(parcel, scene);
  return {
    points: Array.from({ length: 13 }, (_, bit) =>
      pointOnCurve(route, ((isWhole ? 1 : way) * bit) / 12),
    ),
    head: isWhole ? { ...route.to, width: 20, height: 20 } : undefined,
  };
}

const costOfCovering = (box: Box, { points, head }: ReturnType<typeof lineOf>): number =>
  points.some((point) => boxContains(box, point))
    ? head && boxesOverlap(box, head)
      ? costs.head
      : costs.line
    : 0;

/** A label is centered on its line, or hangs on it by one end, or lies along it. */
function shiftsOf({ box }: PlacedMessageGroup): Box[] {
  const { x, y, width } = box;
  return [
    box,
    ...[-1, 1].flatMap((side) => [
      { ...box, x: x + side * (width / 2 - 8) },
      { ...box, y: y + side * 11 },
    ]),
  ];
}

/** A reader must be able to click every message, even if its way is full. */
function nearby(parcel: PlacedMessageGroup, isFree: (box: Box) => boolean): PlacedMessageGroup {
  const { x, y } = parcel.box;
  for (let far = 8; far < 300; far += 8) {
    for (let arc = 0; arc < 2 * Math.PI * far; arc += 8) {
      const box = {
        ...parcel.box,
        x: x + far * Math.cos(arc / far),
        y: y + far * Math.sin(arc / far),
      };
      if (isFree(box)) return { ...parcel, box };
    }
  }
  return parcel;
}

function paintOf(parcel: MessageGroup): string {
  if (!isSound(parcel)) return pictureColor(parcel.deliveryStatus === 'held' ? 'slow' : 'muted');
  // A pre-vote names only the term after its sender's.
  const next = fieldOf(parcel.shown, 'nextTerm');
  return termColor(
    fieldOf(parcel.shown, 'term') ?? (typeof next === 'number' ? next - 1 : undefined),
  );
}

/** The line under a message that stands still. It ends where the message does. */
export function drawMessagePath(parcel: PlacedMessageGroup, scene: Scene): Shapes {
  const { label, route, progress: way } = parcel;
  const paint = paintOf(parcel);
  if (endsEarly(parcel, scene)) {
    return [path(formatBezierPath(sliceCurve(route, 0, way)), stroke(paint, 1.3, '3 4'))];
  }
  if (!label) {
    return [
      path(formatBezierPath(sliceCurve(route, 0, way)), {
        ...stroke(paint, 1.3),
        opacity: '0.4',
      }),
    ];
  }
  return [path(formatBezierPath(route), stroke(paint, 1.3)), drawRouteArrowhead(route, paint)];
}

/** Says what the signs without words are, in the lowest place where it covers nothing. */
export function drawMessageLegend(
  parcels: readonly PlacedMessageGroup[],
  taken: readonly Box[],
  room: Box,
  hasOneWay: boolean,
): Shapes {
  const fates = parcels.flatMap(({ label, deliveryStatus: fate }) => (label ? [] : fate));
  const quiet = { size: 11, fill: pictureColor('muted'), anchor: 'start' } as const;
  const signs = [
    fates.some((fate) => fate === 'flying' || fate === 'held') && {
      says: 'message in flight',
      sign: arrowheadIcon({ x: 2, y: 0 }, 0, pictureColor('muted')),
    },
    fates.includes('lost') && { says: 'lost message', sign: crossIcon(origin, 4) },
    hasOneWay && {
      says: 'link works this way',
      sign: arrowheadIcon({ x: 2, y: 0 }, 0, pictureColor('good')),
    },
  ].filter((each) => each !== false);
  if (signs.length === 0) return [];
  const width = Math.max(...signs.map(({ says }) => estimatePictureTextWidth(says, quiet))) + 21;
  const height = signs.length * 15;
  const lines = parcels.flatMap(({ route }) =>
    Array.from({ length: 21 }, (_, bit) => ({
      ...pointOnCurve(route, bit / 20),
      width: 8,
      height: 8,
    })),
  );
  const boxes = [...taken, ...lines, ...parcels.map(({ box }) => box)];
  const place = Array.from({ length: 41 }, (_, up) => 1 - up / 40)
    .flatMap((down) =>
      [0, 1, 0.03, 0.97, 0.5].map((across) =>
        boxFrom(
          leftOf(room) + across * (room.width - width),
          topOf(room) + down * (room.height - height),
          width,
          height,
        ),
      ),
    )
    .find((box) => boxes.every((other) => !boxesOverlap(box, other)));
  if (!place) return [];
  return signs.map(({ says, sign }, row) =>
    keyedGroup(
      'key',
      says,
      { x: leftOf(place) + 8, y: topOf(place) + 8 + row * 15 },
      sign,
      text(says, { x: 11, y: 0 }, quiet),
    ),
  );
}

/** A request is outlined, and a reply in flight is filled. Only a lost message has a cross. */
export function drawMessageGroup(parcel: PlacedMessageGroup): Shape {
  const { key, id, shown, deliveryStatus: fate, label, box, route, progress: way } = parcel;
  const paint = paintOf(parcel);
  const kind = `message ${fate}`;
  const name = String(id ?? key);
  if (!label) {
    const sign =
      fate === 'lost'
        ? crossIcon(origin, 5)
        : arrowheadIcon(origin, degreesOnCurve(route, way), paint, isReply(shown) ? 0.9 : 1.2);
    return keyedGroup(kind, name, box, sign);
  }
  const isFilled = fate === 'flying' && isReply(shown);
  const ink = isFilled ? pictureColor('paper') : paint;
  const iconAt = { x: 15 - box.width / 2, y: 0 };
  return keyedGroup(
    kind,
    name,
    box,
    rect({ ...origin, width: box.width - 2, height: 21 }, 10.5, {
      fill: isFilled ? paint : pictureColor('paper'),
      ...stroke(paint, 1.5, isStopped(parcel) ? '3 3' : undefined),
    }),
    hasIcon(parcel) &&
      (fate === 'held'
        ? hourglassIcon(iconAt)
        : fate === 'lost'
          ? crossIcon(iconAt, 3.5)
          : cameraIcon(iconAt, ink)),
    text(label, { x: hasIcon(parcel) ? 7.5 : 0, y: 0 }, { ...font, fill: ink }),
  );
}

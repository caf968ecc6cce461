// Draws a node: its name and term, its role above it, a few words below it, and its disk beside it.

import { fieldOf, listFieldEntries } from '../moment/step-summary.ts';
import { electionTimerFraction } from '../moment/moment.ts';
import type { Tally } from '../moment/tallies.ts';
import type { NodeId } from '../../node/contract.ts';
import { leadersIn } from '../moment/reach.ts';
import { pictureColor, termColor } from './colors.ts';
import { diskSize, drawDisk } from './disk.ts';
import type { Box, Point, PixelSize } from './geometry.ts';
import { clamp } from './geometry.ts';
import { crossIcon, crownIcon, exclamationIcon } from './icons.ts';
import type { NodeNote } from './notes.ts';
import { showsLease, listNodeNotes } from './notes.ts';
import type { Scene } from './scene.ts';
import { isNodeMarked } from './scene.ts';
import type { Shape, Shapes } from './shapes.ts';
import {
  circle,
  truncateToPixels,
  translatedGroup,
  origin,
  keyedGroup,
  path,
  smallestFontPx,
  stroke,
  text,
  tint,
  estimatePictureTextWidth,
} from './shapes.ts';

export interface PlacedNode {
  readonly id: NodeId;
  readonly at: Point;
  readonly radius: number;
  /** What it covers, with all that stands around it. */
  readonly boxes: readonly Box[];
  readonly shape: Shape;
}

const radius = 25;
/** Around the circle, for the timer. */
const rim = radius + 6;
const abovePx = 19;
const notePx = 14;
const noteFont = { size: 11.5, isBold: true };
const roleFont = { size: 11.5, isBold: true };
const iconPx = 14;

/** Most runs have one thing to say about a node. */
function noteLinesOf({ features: topics, moment, clockRates }: Scene): number {
  const hasValues = Object.values(moment.world.states).some(
    (state) => fieldOf(state, 'chosen') !== undefined,
  );
  const { members, leases, contact, rounds, retrier } = topics;
  const usual = members || leases || contact || rounds || hasValues || clockRates ? 2 : 1;
  return retrier ? usual + 2 : usual;
}

/** The room for a node. */
export const measureNodeCell = (scene: Scene): PixelSize => ({
  width: scene.features.disks ? 2 * rim + diskSize.width + 6 : noteLinesOf(scene) > 1 ? 98 : 84,
  height: abovePx + 2 * rim + notePx * noteLinesOf(scene) + 4,
});

/** `middleX` is that of its zone: the disk is on the outside, where no messages pass. */
export function placeNode(
  id: NodeId,
  cell: Point,
  middleX: number,
  scene: Scene,
  tallies: readonly Tally[],
): PlacedNode {
  const { world } = scene.moment;
  const state = world.states[id];
  const size = measureNodeCell(scene);
  const side = cell.x < middleX - 1 ? -1 : 1;
  const shiftPx = scene.features.disks ? (side * (diskSize.width + 2)) / 2 : 0;
  const at = { x: cell.x - shiftPx, y: cell.y - size.height / 2 + 2 + abovePx + rim };
  const disk = { x: side * (rim + 2 + diskSize.width / 2), y: 0, ...diskSize };
  const notes = (state ? listNodeNotes(state, scene, tallies) : [])
    .slice(0, noteLinesOf(scene))
    .map((note, line) =>
      placeNote(note, { x: shiftPx, y: rim + notePx * (line + 0.5) }, size.width + 6),
    );
  const above = aboveOf(id, scene);
  const boxes = [
    { ...origin, width: 2 * rim, height: 2 * rim },
    ...(above ? [{ x: 0, y: -rim - abovePx / 2, width: above.width, height: abovePx }] : []),
    ...(scene.features.disks ? [disk] : []),
    ...notes.map(({ box }) => box),
  ];
  const shape = keyedGroup(
    'node',
    id,
    at,
    drawRings(id, scene),
    drawFace(id, scene),
    above?.shape,
    scene.features.disks && translatedGroup(disk, drawDisk(id, scene)),
    notes.map(({ shapes }) => shapes),
    isNodeMarked(scene, id) && exclamationIcon({ x: -side * 22, y: -22 }),
  );
  return {
    id,
    at,
    radius,
    shape,
    boxes: boxes.map((box) => ({ ...box, x: box.x + at.x, y: box.y + at.y })),
  };
}

function placeNote({ says, paint, icon }: NodeNote, at: Point, roomPx: number) {
  const before = icon ? iconPx : 0;
  const font = { ...noteFont, fill: paint, isBold: paint !== pictureColor('muted') };
  const shown = truncateToPixels(says, font, roomPx - before);
  const width = estimatePictureTextWidth(shown, font) + before;
  const shapes = [
    icon?.({ x: at.x - width / 2 + 5, y: at.y }, paint),
    text(shown, { x: at.x + before / 2, y: at.y }, font),
  ];
  return { box: { ...at, width, height: notePx }, shapes };
}

/** A crown, or a role that is neither leader nor follower. */
function aboveOf(id: NodeId, { moment: { world } }: Scene) {
  const { role = 'follower', currentTerm } = world.states[id] ?? {};
  if (world.down.has(id)) return undefined;
  const isNext = leadersIn(world).some((leader) =>
    listFieldEntries(leader, 'transfer').some(([, to]) => to === id),
  );
  if (role === 'leader' || (role === 'follower' && isNext)) {
    return { width: 30, shape: crownIcon({ x: 0, y: -rim + 1 }, 1, role !== 'leader') };
  }
  if (role === 'follower') return undefined;
  const font = { ...roleFont, fill: termColor(currentTerm) };
  const says = truncateToPixels(role, font, 90);
  return {
    width: estimatePictureTextWidth(says, font),
    shape: text(says, { x: 0, y: -rim - 8 }, font),
  };
}

function drawFace(id: NodeId, { moment: { world } }: Scene): Shapes {
  const state = world.states[id];
  const isDown = world.down.has(id);
  const paint = isDown || !state ? pictureColor('muted') : termColor(state.currentTerm);
  const leads = !isDown && state?.role === 'leader';
  const below = isDown
    ? 'crashed'
    : state?.currentTerm === undefined
      ? undefined
      : `${state.currentTerm < 100 ? 'term ' : 't'}${state.currentTerm}`;
  const ink = leads ? pictureColor('paper') : paint;
  const name = {
    size: id.length > 2 ? 12 : 19,
    isBold: true,
    fill: leads || isDown ? ink : pictureColor('text'),
  };
  const small = { size: smallestFontPx, fill: ink };
  return [
    circle(origin, radius, {
      fill: isDown ? pictureColor('faint') : leads ? paint : pictureColor('paper'),
      ...(isDown ? stroke(paint, 1.5, '3 4') : stroke(paint, 2.5)),
    }),
    text(truncateToPixels(id, name, 44), { x: 0, y: below ? -7 : 0 }, name),
    below !== undefined && text(below, { x: 0, y: 9 }, small),
    isDown && crossIcon({ x: 19, y: -19 }, 6),
  ];
}

/** What lies around the circle: that the node has just acted, its lease, its election timer, and that it is marked. */
function drawRings(id: NodeId, scene: Scene): Shapes {
  const { world, lastStep: happened } = scene.moment;
  const state = world.states[id];
  const due = world.due[id]?.election;
  const isTimed =
    scene.features.timers && due !== undefined && state?.role !== 'leader' && !world.down.has(id);
  const left = clamp(electionTimerFraction(scene.moment, id), 0.04, 0.99);
  const reach = radius + 4.5;
  const angle = 2 * Math.PI * left;
  const end = [reach * Math.sin(angle), -reach * Math.cos(angle)].map((each) => each.toFixed(1));
  const acts = happened?.node === id && !scene.progressOf && !world.down.has(id);
  if (isNodeMarked(scene, id)) {
    return [
      circle(origin, reach, {
        ...tint(pictureColor('bad'), 0.15),
        ...stroke(pictureColor('bad'), 3),
      }),
    ];
  }
  return [
    acts && circle(origin, rim, { class: 'acts', ...tint(termColor(state?.currentTerm), 0.16) }),
    state && showsLease(state, scene) && circle(origin, reach, stroke(pictureColor('good'), 3)),
    isTimed && circle(origin, reach, stroke(pictureColor('faint'), 3)),
    isTimed &&
      path(`M0 ${-reach}A${reach} ${reach} 0 ${left > 0.5 ? 1 : 0} 1 ${end.join(' ')}`, {
        class: 'timer',
        ...stroke(pictureColor(left < 0.12 ? 'bad' : 'muted'), 3),
      }),
  ];
}

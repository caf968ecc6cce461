// Draws one node: a circle with its name and term, its role above it, short notes below it, and its
// disk beside it. Rings around the circle show its election timer and its lease. A node's cell is
// the rectangle that all of this needs. The parts are positioned relative to the circle's center.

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
  /**
   * The areas that the node covers with its role, notes, and disk, in the picture's coordinates.
   */
  readonly boxes: readonly Box[];
  readonly shape: Shape;
}

const radius = 25;
const ringRadius = radius + 4.5;
/** The radius including the rings. */
const outerRadius = radius + 6;
const roleHeightPx = 19;
const noteHeightPx = 14;
const noteIconWidthPx = 14;
const crashNoteWidthPx = 104;
const labelFont = { size: 11.5, isBold: true };

export function measureNodeCell(scene: Scene): PixelSize {
  const noteLines = countNoteLines(scene);
  const widthWithoutDisk = noteLines > 1 ? 98 : 84;
  return {
    width: scene.features.disks ? 2 * outerRadius + diskSize.width + 6 : widthWithoutDisk,
    height: roleHeightPx + 2 * outerRadius + noteHeightPx * noteLines + 4,
  };
}

/** Most runs need one line of notes. Some features need a second, and a session takes two more. */
function countNoteLines({ features, moment, clockRates }: Scene): number {
  const { members, leases, contact, rounds, retrier } = features;
  const isPaxos = Object.values(moment.world.states).some(
    (state) => fieldOf(state, 'chosen') !== undefined,
  );
  const needsSecondLine = members || leases || contact || rounds || isPaxos || clockRates;
  const lines = needsSecondLine ? 2 : 1;
  // `retrier` is a client that retries a command, whose session each node shows.
  return retrier ? lines + 2 : lines;
}

/** The disk goes on the side that faces away from `middleX`, where no messages pass. */
export function placeNode(
  id: NodeId,
  cellCenter: Point,
  middleX: number,
  scene: Scene,
  tallies: readonly Tally[],
): PlacedNode {
  const hasDisk = scene.features.disks;
  const cell = measureNodeCell(scene);
  const outward = cellCenter.x < middleX - 1 ? -1 : 1;

  // The circle moves inward to make space for the disk, but the notes stay centered in the cell.
  const shiftPx = hasDisk ? (outward * (diskSize.width + 2)) / 2 : 0;
  const at = {
    x: cellCenter.x - shiftPx,
    y: cellCenter.y - cell.height / 2 + 2 + roleHeightPx + outerRadius,
  };
  const diskBox = { x: outward * (outerRadius + 2 + diskSize.width / 2), y: 0, ...diskSize };

  const state = scene.moment.world.states[id];
  // A crashed node has only one note, such as "committed x+=a", which may be wider than its cell.
  const isDown = scene.moment.world.down.has(id);
  const noteWidthPx = Math.max(cell.width + 6, isDown ? crashNoteWidthPx : 0);
  const notes = (state ? listNodeNotes(state, scene, tallies) : [])
    .slice(0, countNoteLines(scene))
    .map((note, line) =>
      placeNote(note, { x: shiftPx, y: outerRadius + noteHeightPx * (line + 0.5) }, noteWidthPx),
    );
  const role = drawRole(id, scene);

  const boxes: Box[] = [{ ...origin, width: 2 * outerRadius, height: 2 * outerRadius }];
  if (role) {
    boxes.push({
      x: 0,
      y: -outerRadius - roleHeightPx / 2,
      width: role.width,
      height: roleHeightPx,
    });
  }
  if (hasDisk) boxes.push(diskBox);
  boxes.push(...notes.map(({ box }) => box));

  const shape = keyedGroup(
    'node',
    id,
    at,
    drawRings(id, scene),
    drawFace(id, scene),
    role?.shape,
    hasDisk && translatedGroup(diskBox, drawDisk(id, scene)),
    notes.map(({ shapes }) => shapes),
    isNodeMarked(scene, id) && exclamationIcon({ x: -outward * 22, y: -22 }),
  );
  const absoluteBoxes = boxes.map((box) => ({ ...box, x: box.x + at.x, y: box.y + at.y }));
  return { id, at, radius, shape, boxes: absoluteBoxes };
}

function placeNote({ says, paint, icon }: NodeNote, at: Point, maxWidthPx: number) {
  const indentPx = icon ? noteIconWidthPx : 0;
  const font = { ...labelFont, fill: paint, isBold: paint !== pictureColor('muted') };
  const label = truncateToPixels(says, font, maxWidthPx - indentPx);
  const width = estimatePictureTextWidth(label, font) + indentPx;
  const shapes = [
    icon?.({ x: at.x - width / 2 + 5, y: at.y }, paint),
    text(label, { x: at.x + indentPx / 2, y: at.y }, font),
  ];
  return { box: { ...at, width, height: noteHeightPx }, shapes };
}

/**
 * A leader gets a crown, and a follower that is being handed the leadership gets a hollow crown.
 * Other followers get nothing, and any other role is spelled out.
 */
function drawRole(id: NodeId, { moment: { world } }: Scene) {
  if (world.down.has(id)) return undefined;

  const { role = 'follower', currentTerm } = world.states[id] ?? {};
  const isTransferTarget = leadersIn(world).some((leader) =>
    listFieldEntries(leader, 'transfer').some(([, target]) => target === id),
  );
  const isPromisedCrown = role === 'follower' && isTransferTarget;
  if (role === 'leader' || isPromisedCrown) {
    const scale = 1;
    return { width: 30, shape: crownIcon({ x: 0, y: -outerRadius + 1 }, scale, isPromisedCrown) };
  }
  if (role === 'follower') return undefined;

  const font = { ...labelFont, fill: termColor(currentTerm) };
  const label = truncateToPixels(role, font, 90);
  return {
    width: estimatePictureTextWidth(label, font),
    shape: text(label, { x: 0, y: -outerRadius - 8 }, font),
  };
}

/** Draws the circle with the node's name and term. A leader's circle is filled. */
function drawFace(id: NodeId, { moment: { world } }: Scene): Shapes {
  if (world.down.has(id)) {
    const gray = pictureColor('muted');
    return [
      circle(origin, radius, { fill: pictureColor('faint'), ...stroke(gray, 1.5, '3 4') }),
      drawFaceText(id, gray, 'crashed', gray),
      crossIcon({ x: 19, y: -19 }, 6),
    ];
  }

  const state = world.states[id];
  const paint = state ? termColor(state.currentTerm) : pictureColor('muted');
  const paper = pictureColor('paper');
  const isLeader = state?.role === 'leader';
  const term = formatTerm(state?.currentTerm);
  return [
    circle(origin, radius, { fill: isLeader ? paint : paper, ...stroke(paint, 2.5) }),
    isLeader
      ? drawFaceText(id, paper, term, paper)
      : drawFaceText(id, pictureColor('text'), term, paint),
  ];
}

function formatTerm(term: number | undefined): string | undefined {
  if (term === undefined) return undefined;
  return term < 100 ? `term ${term}` : `t${term}`;
}

function drawFaceText(
  id: NodeId,
  idColor: string,
  caption: string | undefined,
  captionColor: string,
): Shapes {
  const font = { size: id.length > 2 ? 12 : 19, isBold: true, fill: idColor };
  return [
    text(truncateToPixels(id, font, 44), { x: 0, y: caption ? -7 : 0 }, font),
    caption !== undefined &&
      text(caption, { x: 0, y: 9 }, { size: smallestFontPx, fill: captionColor }),
  ];
}

/**
 * A marked node, which is part of a problem, gets only a red ring. Any other running node gets a
 * glow if it has just acted, and rings for its lease and its election timer.
 */
function drawRings(id: NodeId, scene: Scene): Shapes {
  const { world, lastStep } = scene.moment;
  if (isNodeMarked(scene, id)) {
    const red = pictureColor('bad');
    return [circle(origin, ringRadius, { ...tint(red, 0.15), ...stroke(red, 3) })];
  }
  if (world.down.has(id)) return [];

  const state = world.states[id];
  const isAnimated = Boolean(scene.progressOf);
  const hasJustActed = lastStep?.node === id && !isAnimated;
  const hasTimer = world.due[id]?.election !== undefined && state?.role !== 'leader';
  return [
    hasJustActed &&
      circle(origin, outerRadius, { class: 'acts', ...tint(termColor(state?.currentTerm), 0.16) }),
    state &&
      showsLease(state, scene) &&
      circle(origin, ringRadius, stroke(pictureColor('good'), 3)),
    scene.features.timers && hasTimer && drawTimer(electionTimerFraction(scene.moment, id)),
  ];
}

/** Draws the time left as an arc that runs clockwise from the top, and turns red near the end. */
function drawTimer(fractionLeft: number): Shapes {
  // An SVG arc whose ends coincide is not drawn, so the arc is never quite empty or full.
  const fraction = clamp(fractionLeft, 0.04, 0.99);
  const angle = 2 * Math.PI * fraction;
  const endX = (ringRadius * Math.sin(angle)).toFixed(1);
  const endY = (-ringRadius * Math.cos(angle)).toFixed(1);
  const largeArcFlag = fraction > 0.5 ? 1 : 0;
  const arc = `M0 ${-ringRadius}A${ringRadius} ${ringRadius} 0 ${largeArcFlag} 1 ${endX} ${endY}`;

  return [
    circle(origin, ringRadius, stroke(pictureColor('faint'), 3)),
    path(arc, { class: 'timer', ...stroke(pictureColor(fraction < 0.12 ? 'bad' : 'muted'), 3) }),
  ];
}

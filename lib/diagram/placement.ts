// Finds a place for each caption where it hides as little as possible.

import type { Box, Line } from './geometry.ts';
import { boxAroundAll, grown, lengthInside, sharedArea, touch } from './geometry.ts';

/** Which end of its box a text begins from. */
export type Anchor = 'start' | 'end';

/** A place where a caption could go; a higher cost makes it less welcome. */
export interface Place {
  readonly box: Box;
  readonly anchor: Anchor;
  readonly cost: number;
}

/** What captions should keep clear of. */
export interface Surroundings {
  readonly canvas: Box;
  readonly boxes: readonly Box[];
  readonly lines: readonly Line[];
  /** How far to the right each lifeline is. A word across one is hard to read. */
  readonly lifelines: readonly number[];
}

/** After this many rounds, hardly any caption finds a better place. Often, none does after the first. */
const rounds = 3;

/** Chooses a place for each caption in turn. In later rounds, each one makes way for those that came after it. */
export function placeAll<T>(
  captions: readonly { readonly of: T; readonly places: readonly Place[] }[],
  { canvas, boxes, lines, lifelines }: Surroundings,
): readonly { readonly of: T; readonly place: Place }[] {
  const near = captions.map(({ of, places }) => {
    const around = grown(boxAroundAll(places.map(({ box }) => box)), 1);
    const nearBoxes = boxes.filter((box) => touch(box, around));
    return { of, places, nearBoxes, nearLines: lines.filter((line) => touch(line.box, around)) };
  });
  const placed = new Map<T, Place>();
  let moved = true;
  for (let round = 0; round < rounds && moved; round++) {
    moved = false;
    for (const { of, places, nearBoxes, nearLines } of near) {
      const before = placed.get(of);
      placed.delete(of);
      const taken = [...nearBoxes, ...[...placed.values()].map(({ box }) => box)];
      const costOf = ({ box, cost }: Place) => {
        const area = (box.right - box.left) * (box.bottom - box.top);
        const outside = area - sharedArea(box, canvas);
        const margin = grown(box, 1);
        const hidden = taken.reduce((sum, other) => sum + sharedArea(margin, other), 0);
        const crossed = nearLines.reduce((sum, line) => sum + lengthInside(line, box), 0);
        const under = lifelines.filter((x) => box.left <= x && x <= box.right);
        const lifeline = under.length * (box.bottom - box.top);
        return cost + 100 * outside + 40 * hidden + 2 * crossed + 5 * lifeline;
      };
      let lowest = Infinity;
      for (const place of places) {
        // Whatever is in the way only adds to the cost.
        const cost = place.cost < lowest ? costOf(place) : Infinity;
        if (cost >= lowest) continue;
        lowest = cost;
        placed.set(of, place);
      }
      moved ||= placed.get(of) !== before;
    }
  }
  return [...placed].map(([of, place]) => ({ of, place }));
}

/** The places around a box for a text of this size; `side` is the welcome one, 1 the right. */
export function placesAround(box: Box, width: number, height: number, side: 1 | -1): Place[] {
  const gap = 5;
  const middle = (box.top + box.bottom) / 2;
  const beside = (direction: 1 | -1, shift: number, away = 0): Place => {
    const left = direction > 0 ? box.right + gap + away : box.left - gap - away - width;
    const top = middle + shift - height / 2;
    return {
      box: { left, top, right: left + width, bottom: top + height },
      anchor: direction > 0 ? 'start' : 'end',
      cost: (direction === side ? 0 : 8) + Math.abs(shift) / 2 + 4 * away,
    };
  };
  const shifts = [0, -8, 8, -15, 15, -24, 24, -33, 33, -42, 42];
  const center = (box.left + box.right) / 2;
  /** Above or below the box, but still to one side of its middle. */
  const corner = (direction: 1 | -1, top: number, away: number): Place => {
    const left = direction > 0 ? center + away : center - away - width;
    return {
      box: { left, top, right: left + width, bottom: top + height },
      anchor: direction > 0 ? 'start' : 'end',
      cost: (direction === side ? 8 : 12) + away / 5,
    };
  };
  const other = side > 0 ? -1 : 1;
  return [
    ...shifts.map((shift) => beside(side, shift)),
    ...shifts.map((shift) => beside(other, shift)),
    ...[22, 60].flatMap((away) =>
      shifts.flatMap((shift) => [beside(side, shift, away), beside(other, shift, away)]),
    ),
    ...[box.bottom + 1, box.top - 1 - height].flatMap((top) =>
      [2 * gap, 4 * gap].flatMap((away) => [corner(side, top, away), corner(other, top, away)]),
    ),
  ];
}

// Draws a majority of each of two configurations, one above the other, with a frame around a node that is in both.

import type { Majority, Overlap } from '../moment/overlap.ts';
import { overlapIn } from '../moment/overlap.ts';
import { color } from './colors.ts';
import type { Box } from './geometry.ts';
import { looks } from './groups.ts';
import type { Scene } from './scene.ts';
import type { Shape } from './shapes.ts';
import { fitted, origin, part, rect, stroke, text, widthOf } from './shapes.ts';
import { drawVoter } from './tallies.ts';

export const overlapPx = 90;

const placePx = 25;
const font = { size: 12 };
const question = 'Can two majorities avoid each other?';

/** It gives nothing away: neither the answer to a question, nor that something is about to go wrong. */
export function overlapShown({ topics, moment, isAsking, onlyLogs }: Scene): Overlap | undefined {
  if (!topics.overlap || !topics.logs || isAsking || onlyLogs) return undefined;
  const overlap = overlapIn(moment);
  return overlap?.shared.length || moment.contradiction ? overlap : undefined;
}

const sayMajority = ({ voters, chosen }: Majority) => `${chosen.length} of ${voters.join('')}`;

function sayAnswer({ majorities, nodes, shared }: Overlap): string {
  const both = majorities.map(({ chosen }) => chosen.length).join(' + ');
  return shared.length > 0
    ? `No: ${both} > ${nodes.length} nodes, so one is in both`
    : `Yes: ${both} fit into ${nodes.length} nodes`;
}

export const sayOverlap = (overlap: Overlap): string =>
  `${question} Take ${overlap.majorities.map(sayMajority).join(' and ')}. ${sayAnswer(overlap)}.`;

export function drawOverlap(overlap: Overlap, room: Box): Shape {
  const { majorities, nodes, shared } = overlap;
  const width = Math.min(room.width, 290);
  const placesPx = nodes.length * placePx;
  const labelPx = Math.min(
    width - placesPx - 12,
    Math.max(...majorities.map((each) => widthOf(sayMajority(each), font))),
  );
  const left = (labelPx - placesPx) / 2;
  const xOf = (id: string) => left + 4 + (nodes.indexOf(id) + 0.5) * placePx;
  const fill = color(shared.length > 0 ? 'text' : 'bad');
  return part(
    'overlap',
    '',
    room,
    rect({ ...origin, width, height: overlapPx - 2 }, 9, {
      fill: color('paper'),
      ...stroke(color('line'), 1),
    }),
    text(question, { x: 0, y: -33 }, font),
    shared.map((id) =>
      rect({ x: xOf(id), y: 0, width: placePx, height: 46 }, 12, stroke(color('text'), 2)),
    ),
    majorities.map((majority, row) => {
      const y = (row - 0.5) * 21;
      const { paint } = row === 0 ? looks.old : looks.new;
      const label = fitted(sayMajority(majority), font, labelPx);
      return [
        text(label, { x: left - 4, y }, { ...font, fill: paint, anchor: 'end' }),
        majority.voters.map((id) =>
          drawVoter(id, { x: xOf(id), y }, majority.chosen.includes(id), paint),
        ),
      ];
    }),
    text(sayAnswer(overlap), { x: 0, y: 34 }, { ...font, isBold: true, fill }),
  );
}

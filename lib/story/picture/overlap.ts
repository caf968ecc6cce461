// Draws two majorities, one above the other, with a frame around a node that is in both.

import { overlapIn } from '../moment/overlap.ts';
import { color } from './colors.ts';
import type { Box } from './geometry.ts';
import { looks } from './groups.ts';
import type { Scene, TwoMajorities } from './scene.ts';
import type { Shape } from './shapes.ts';
import { fitted, origin, part, rect, stroke, text, widthOf } from './shapes.ts';
import { drawVoter } from './tallies.ts';

export const overlapPx = 90;

const placePx = 25;
const font = { size: 12 };

/** Unless the scene names two, they are of two configurations. They give nothing away: neither the answer to a question, nor that something is about to go wrong. */
export function overlapShown(scene: Scene): TwoMajorities | undefined {
  const { topics, moment, isAsking, onlyLogs, twoMajorities } = scene;
  if (twoMajorities || !topics.overlap || !topics.logs || isAsking || onlyLogs)
    return twoMajorities;
  const overlap = overlapIn(moment);
  if (!overlap || (overlap.shared.length === 0 && !moment.contradiction)) return undefined;
  const { majorities, nodes, shared } = overlap;
  const both = majorities.map(({ chosen }) => chosen.length).join(' + ');
  return {
    ...{ nodes, shared },
    question: 'Can two majorities avoid each other?',
    majorities: majorities.map((each) => ({
      ...each,
      label: `${each.chosen.length} of ${each.voters.join('')}`,
    })),
    answer:
      shared.length > 0
        ? `No: ${both} > ${nodes.length} nodes, so one is in both`
        : `Yes: ${both} fit into ${nodes.length} nodes`,
  };
}

export const sayOverlap = ({ question, majorities, answer }: TwoMajorities): string =>
  `${question} Take ${majorities.map(({ label }) => label).join(' and ')}. ${answer}.`;

export function drawOverlap(overlap: TwoMajorities, room: Box): Shape {
  const { question, majorities, nodes, shared, answer } = overlap;
  const width = Math.min(room.width, 290);
  const placesPx = nodes.length * placePx;
  const labelPx = Math.min(
    width - placesPx - 12,
    Math.max(...majorities.map((each) => widthOf(each.label, font))),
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
      const label = fitted(majority.label, font, labelPx);
      return [
        text(label, { x: left - 4, y }, { ...font, fill: paint, anchor: 'end' }),
        majority.voters.map((id) =>
          drawVoter(id, { x: xOf(id), y }, majority.chosen.includes(id), paint),
        ),
      ];
    }),
    text(answer, { x: 0, y: 34 }, { ...font, isBold: true, fill }),
  );
}

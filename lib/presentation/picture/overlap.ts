// Draws two majorities, one above the other, with a frame around a node that is in both.

import { findMajorityOverlap } from '../moment/overlap.ts';
import { pictureColor } from './colors.ts';
import type { Box } from './geometry.ts';
import { outlineStyles } from './groups.ts';
import type { Scene, TwoMajorities } from './scene.ts';
import type { Shape } from './shapes.ts';
import {
  truncateToPixels,
  origin,
  keyedGroup,
  rect,
  stroke,
  text,
  estimatePictureTextWidth,
} from './shapes.ts';
import { drawVoter } from './tallies.ts';

export const overlapPanelHeightPx = 90;

const placePx = 25;
const font = { size: 12 };

/** Unless the scene names two, they are of two configurations. They give nothing away: neither the answer to a question, nor that something is about to go wrong. */
export function selectShownOverlap(scene: Scene): TwoMajorities | undefined {
  const { features: topics, moment, isAsking, onlyLogs, twoMajorities } = scene;
  if (twoMajorities || !topics.overlap || !topics.logs || isAsking || onlyLogs) {
    return twoMajorities;
  }
  const overlap = findMajorityOverlap(moment);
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

export const describeMajorityOverlap = ({ question, majorities, answer }: TwoMajorities): string =>
  `${question} Take ${majorities.map(({ label }) => label).join(' and ')}. ${answer}.`;

export function drawOverlap(overlap: TwoMajorities, room: Box): Shape {
  const { question, majorities, nodes, shared, answer } = overlap;
  const width = Math.min(room.width, 290);
  const placesPx = nodes.length * placePx;
  const labelPx = Math.min(
    width - placesPx - 12,
    Math.max(...majorities.map((each) => estimatePictureTextWidth(each.label, font))),
  );
  const left = (labelPx - placesPx) / 2;
  const xOf = (id: string) => left + 4 + (nodes.indexOf(id) + 0.5) * placePx;
  const fill = pictureColor(shared.length > 0 ? 'text' : 'bad');
  return keyedGroup(
    'overlap',
    '',
    room,
    rect({ ...origin, width, height: overlapPanelHeightPx - 2 }, 9, {
      fill: pictureColor('paper'),
      ...stroke(pictureColor('line'), 1),
    }),
    text(question, { x: 0, y: -33 }, font),
    shared.map((id) =>
      rect({ x: xOf(id), y: 0, width: placePx, height: 46 }, 12, stroke(pictureColor('text'), 2)),
    ),
    majorities.map((majority, row) => {
      const y = (row - 0.5) * 21;
      const { paint } = row === 0 ? outlineStyles.old : outlineStyles.new;
      const label = truncateToPixels(majority.label, font, labelPx);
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

// Draws the panel that shows whether two majorities must share a node, which is what makes adding
// or removing a single voter safe (dissertation §4.1). Each majority is a row of voters, and a node
// that is in both rows gets a frame.

import { findMajorityOverlap } from '../moment/overlap.ts';
import { pictureColor } from './colors.ts';
import type { Box } from './geometry.ts';
import { outlineStyles } from './groups.ts';
import type { Scene, TwoMajorities } from './scene.ts';
import { showsBareCounts } from './scene.ts';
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

const voterWidthPx = 25;
const font = { size: 12 };

/**
 * Returns the majorities that the scene (the input of a picture) supplies, or else those of two
 * configurations that are both in use. Returns undefined if the picture should have no such panel.
 */
export function selectShownOverlap(scene: Scene): TwoMajorities | undefined {
  const { features, moment, onlyLogs, twoMajorities } = scene;
  if (twoMajorities) return twoMajorities;
  if (!features.overlap || !features.logs || onlyLogs) return undefined;
  if (showsBareCounts(scene)) return undefined;

  const overlap = findMajorityOverlap(moment);
  if (!overlap) return undefined;

  // Until a guarantee is visibly broken, disjoint majorities would give away what is coming.
  const { majorities, nodes, shared } = overlap;
  if (shared.length === 0 && !moment.contradiction) return undefined;

  const sizes = majorities.map(({ chosen }) => chosen.length).join(' + ');
  return {
    nodes,
    shared,
    question: 'Can two majorities avoid each other?',
    majorities: majorities.map((majority) => ({
      ...majority,
      label: `${majority.chosen.length} of ${majority.voters.join('')}`,
    })),
    answer:
      shared.length > 0
        ? `No: ${sizes} > ${nodes.length} nodes, so one is in both`
        : `Yes: ${sizes} fit into ${nodes.length} nodes`,
  };
}

export const describeMajorityOverlap = ({ question, majorities, answer }: TwoMajorities): string =>
  `${question} Take ${majorities.map(({ label }) => label).join(' and ')}. ${answer}.`;

export function drawOverlap(overlap: TwoMajorities, area: Box): Shape {
  const { question, majorities, nodes, shared, answer } = overlap;
  const width = Math.min(area.width, 290);
  const votersPx = nodes.length * voterWidthPx;
  const labelPx = Math.min(
    width - votersPx - 12,
    Math.max(...majorities.map((each) => estimatePictureTextWidth(each.label, font))),
  );

  // The labels and the voters are centered together. The labels end where the voters begin.
  const votersLeft = (labelPx - votersPx) / 2;
  const xOf = (id: string) => votersLeft + 4 + (nodes.indexOf(id) + 0.5) * voterWidthPx;
  const sharedFrames = shared.map((id) =>
    rect(
      { x: xOf(id), y: 0, width: voterWidthPx, height: 46 },
      12,
      stroke(pictureColor('text'), 2),
    ),
  );
  const rows = majorities.map(({ label, voters, chosen }, row) => {
    const y = (row - 0.5) * 21;
    const { paint } = row === 0 ? outlineStyles.old : outlineStyles.new;
    const shownLabel = truncateToPixels(label, font, labelPx);
    return [
      text(shownLabel, { x: votersLeft - 4, y }, { ...font, fill: paint, anchor: 'end' }),
      voters.map((id) => drawVoter(id, { x: xOf(id), y }, chosen.includes(id), paint)),
    ];
  });

  const answerColor = pictureColor(shared.length > 0 ? 'text' : 'bad');
  return keyedGroup(
    'overlap',
    '',
    area,
    rect({ ...origin, width, height: overlapPanelHeightPx - 2 }, 9, {
      fill: pictureColor('paper'),
      ...stroke(pictureColor('line'), 1),
    }),
    text(question, { x: 0, y: -33 }, font),
    sharedFrames,
    rows,
    text(answer, { x: 0, y: 34 }, { ...font, isBold: true, fill: answerColor }),
  );
}

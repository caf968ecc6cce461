// Draws the picture that explains linearizability, for a lesson's `<!-- instants -->` marker. A
// history is a set of client operations, each of which must seem to take effect at one instant
// between its request and its answer. On the website, the reader drags those instants. This still
// picture shows the best placement for each example history.

import { element, renderPanelSvg, textElement } from '../../../lib/presentation/diagram/svg.ts';
import { escapeMarkdown } from '../../../lib/presentation/walkthrough/markdown.ts';
import {
  drawExampleHistory,
  computeHistoryHeight,
  historyStyle,
} from '../../website/browser/instants/drawing.ts';
import {
  exampleHistories,
  describeInstantOrder,
  describePlacementVerdict,
} from '../../website/browser/instants/histories.ts';
import { instantsFile, pathBetween } from './links.ts';
import type { LessonPicture } from './pictures.ts';
import { siteColors, siteStyle } from './site-style.ts';

const width = 440;
const margin = 24;

/** The height of a history's heading and verdict together. All lengths are in pixels. */
const textHeight = 80;

export function drawInstantsPicture(lesson: string): LessonPicture {
  const elements: string[] = [];
  let height = 0;
  for (const { title, operations } of exampleHistories) {
    const top = height;
    const bottom = top + computeHistoryHeight(operations) + textHeight;
    const box = { x: margin, y: top + 44, width: width - 2 * margin, overflow: 'visible' };
    elements.push(
      textElement('text', { class: 'heading', x: margin, y: top + 32 }, title),
      element('svg', box, drawExampleHistory(operations)),
      textElement('text', { x: margin, y: bottom - 20 }, describePlacementVerdict(operations)),
    );
    height = bottom;
  }

  const title = 'Each operation is a bar from its request to its answer, with a dot at its instant';
  const says = exampleHistories
    .map((each) => `${each.title}. ${describeInstantOrder(each.operations)} ${each.conclusion}`)
    .join(' ');
  const style = `${siteStyle}\n${historyStyle}`;
  const altText = escapeMarkdown(`${title}. ${says}`);
  return {
    file: instantsFile,
    svg: renderPanelSvg({ title, says, width, height, style, colors: siteColors }, elements),
    line: `![${altText}](${pathBetween(lesson, instantsFile)})`,
  };
}

// Makes the still picture of linearizability, for the marker `instants` of a lesson.

import { element, renderPanelSvg, textElement } from '../../../lib/presentation/diagram/svg.ts';
import { escapeMarkdown } from '../../../lib/presentation/walkthrough/markdown.ts';
import {
  drawExampleHistory,
  computeHistoryHeight,
  historyStyle,
} from '../browser/instants/drawing.ts';
import {
  exampleHistories,
  describeInstantOrder,
  describePlacementVerdict,
} from '../browser/instants/histories.ts';
import { instantsFile, pathBetween } from './links.ts';
import type { LessonPicture } from './pictures.ts';
import { siteColors, siteStyle } from './site-style.ts';

const width = 440;
const margin = 24;

/** Nobody can drag a picture, so it shows the best placement for each history. */
export function drawInstantsPicture(lesson: string): LessonPicture {
  let height = 0;
  const parts = exampleHistories.flatMap(({ title, operations }) => {
    const top = height;
    height += computeHistoryHeight(operations) + 80;
    const box = { x: margin, y: top + 44, width: width - 2 * margin, overflow: 'visible' };
    return [
      textElement('text', { class: 'heading', x: margin, y: top + 32 }, title),
      element('svg', box, drawExampleHistory(operations)),
      textElement('text', { x: margin, y: height - 20 }, describePlacementVerdict(operations)),
    ];
  });
  const title = 'Each operation is a bar from its request to its answer, with a dot at its instant';
  const says = exampleHistories
    .map((each) => `${each.title}. ${describeInstantOrder(each.operations)} ${each.conclusion}`)
    .join(' ');
  const style = `${siteStyle}\n${historyStyle}`;
  return {
    file: instantsFile,
    svg: renderPanelSvg({ title, says, width, height, style, colors: siteColors }, parts),
    line: `![${escapeMarkdown(`${title}. ${says}`)}](${pathBetween(lesson, instantsFile)})`,
  };
}

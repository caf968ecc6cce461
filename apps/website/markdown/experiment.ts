// Makes the still picture of the paper's experiment, for the marker `experiment` of a lesson.

import { chartHeight, chartStyle, drawChart } from '../../../chapters/experiment/chart.ts';
import { downtimes } from '../../../chapters/experiment/downtime.ts';
import { growingRandomness } from '../../../chapters/experiment/paper.ts';
import { sayPaper, sayRange, sayResult } from '../../../chapters/experiment/result.ts';
import { element, renderPanelSvg, textElement } from '../../../lib/presentation/diagram/svg.ts';
import { experimentFile, pathBetween } from './links.ts';
import { siteColors, siteStyle } from './site-style.ts';
import { escapeMarkdown } from '../../../lib/presentation/walkthrough/markdown.ts';

const width = 680;
const margin = 24;
const headHeight = 88;
const rowHeight = headHeight + chartHeight - 12;

const style = `${siteStyle}\n${chartStyle}`.trim();

/** Nobody can drag a picture, so it has three charts, with more and more randomness. */
export function drawExperimentPicture(lesson: string) {
  const rows = growingRandomness.map((timeout) => {
    const result = { timeout, downtimesMs: [...downtimes(timeout)] };
    const heading = `${timeout.name}: timeouts of ${sayRange(timeout)}`;
    return { result, heading, sentences: [sayResult(result), sayPaper(result)] };
  });
  const parts = rows.map(({ result, heading, sentences }, place) =>
    element(
      'g',
      { transform: `translate(${margin},${place * rowHeight})` },
      textElement('text', { class: 'heading', y: 34 }, heading),
      ...sentences.map((text, line) => textElement('text', { y: 56 + 18 * line }, text)),
      element(
        'g',
        { transform: `translate(0,${headHeight})` },
        drawChart(result, width - 2 * margin),
      ),
    ),
  );
  const title = 'How long a cluster is without a leader after a crash';
  const says = rows.map(({ heading, sentences }) => `${heading}. ${sentences.join(' ')}`).join(' ');
  const height = rows.length * rowHeight + 12;
  return {
    svg: renderPanelSvg({ title, says, width, height, style, colors: siteColors }, parts),
    line: `![${escapeMarkdown(`${title}. ${says}`)}](${pathBetween(lesson, experimentFile)})`,
  };
}

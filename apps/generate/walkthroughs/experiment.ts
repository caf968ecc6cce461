// Draws the Raft paper's experiment on how long a cluster has no leader after a crash, for a
// lesson's `<!-- experiment -->` marker. The website's figure is interactive. This still picture
// can't be, so it stacks three charts, with more and more randomness in the election timeouts.

import { chartHeight, chartStyle, drawChart } from '../../../chapters/experiment/chart.ts';
import { downtimes } from '../../../chapters/experiment/downtime.ts';
import { growingRandomness } from '../../../chapters/experiment/paper.ts';
import { sayPaper, sayRange, sayResult } from '../../../chapters/experiment/result.ts';
import { element, renderPanelSvg, textElement } from '../../../lib/presentation/diagram/svg.ts';
import { experimentFile, pathBetween } from './links.ts';
import type { LessonPicture } from './pictures.ts';
import { siteColors, siteStyle } from './site-style.ts';
import { escapeMarkdown } from '../../../lib/presentation/walkthrough/markdown.ts';

// Lengths are in pixels. Each row has a heading, two sentences, and then a chart.
const width = 680;
const margin = 24;
const textHeight = 88;
const rowHeight = textHeight + chartHeight - 12;

const style = `${siteStyle}\n${chartStyle}`.trim();

export function drawExperimentPicture(lesson: string): LessonPicture {
  const rows = growingRandomness.map((timeout) => {
    const result = { timeout, downtimesMs: [...downtimes(timeout)] };
    const heading = `${timeout.name}: timeouts of ${sayRange(timeout)}`;
    return { result, heading, sentences: [sayResult(result), sayPaper(result)] };
  });

  const rowElements = rows.map(({ result, heading, sentences }, position) =>
    element(
      'g',
      { transform: `translate(${margin},${position * rowHeight})` },
      textElement('text', { class: 'heading', y: 34 }, heading),
      ...sentences.map((text, line) => textElement('text', { y: 56 + 18 * line }, text)),
      element(
        'g',
        { transform: `translate(0,${textHeight})` },
        drawChart(result, width - 2 * margin),
      ),
    ),
  );

  const title = 'How long a cluster is without a leader after a crash';
  const says = rows.map(({ heading, sentences }) => `${heading}. ${sentences.join(' ')}`).join(' ');
  const height = rows.length * rowHeight + 12;
  const altText = escapeMarkdown(`${title}. ${says}`);
  return {
    file: experimentFile,
    svg: renderPanelSvg({ title, says, width, height, style, colors: siteColors }, rowElements),
    line: `![${altText}](${pathBetween(lesson, experimentFile)})`,
  };
}

// Writes a moment as a page of its own. It needs no other file, no script, and no network.

import { escapeMarkup } from '../../../lib/presentation/diagram/markup.ts';
import { renderStandalonePage } from '../../../lib/presentation/diagram/standalone-page.ts';
import type { SummarySection } from '../../../lib/terminal/section.ts';
import type { RecordingExcerpt } from './excerpt.ts';
import { renderExcerptDiagram } from './page-diagram.ts';
import { renderExcerptLogs } from './page-logs.ts';
import { excerptCss } from './page-style.ts';

const style = `
:root { color-scheme: light dark; }
body { max-width: 90rem; margin: 1rem auto; padding: 0 1rem; font: 16px/1.5 system-ui, sans-serif; }
${excerptCss}`;

/** `more` follows the summary. */
export function renderExcerptPage(
  moment: RecordingExcerpt,
  more: readonly SummarySection[] = [],
): string {
  const title = moment.summary[0]?.heading ?? moment.program;
  const content = [
    renderExcerptVerdict(moment),
    renderExcerptLogs(moment),
    renderExcerptDiagram(moment),
    renderRemainingSections(moment, more),
  ].join('\n');
  return renderStandalonePage(title, style, `<main>\n${content}\n</main>`, 'moment');
}

/** The rule, the sentence, the paper, and the lesson. */
export function renderExcerptVerdict({ program, summary: [verdict] }: RecordingExcerpt): string {
  const { heading = '', isBad, lines = [] } = verdict ?? {};
  const sentences = lines
    .filter(([label]) => label === '')
    .map(([, text]) => {
      // The lines after the first are a program's own.
      const [first = '', ...quoted] = text.split('\n').map(escapeMarkup);
      return `<p class="sentence">${first}</p>${quoted.map((each) => `<samp>${each}</samp>`).join('')}`;
    });
  const others = lines.filter(([label, , onPage]) => label !== '' && !onPage?.isDrawn);
  return `<p class="quiet">${escapeMarkup(program)}</p>
<h1${isBad ? ' class="bad"' : ''}>${escapeMarkup(heading)}</h1>
${sentences.join('\n')}${listOf(others)}`;
}

export const renderRemainingSections = (
  { summary }: RecordingExcerpt,
  more: readonly SummarySection[] = [],
): string =>
  [...summary.slice(1), ...more]
    .map(({ heading, lines }) => `<h2>${escapeMarkup(heading)}</h2>${listOf(lines)}`)
    .join('\n');

function listOf(lines: SummarySection['lines']): string {
  const items = lines.map(([label, text, { linkText } = {}]) => {
    const content = linkText
      ? `<a href="${escapeMarkup(text)}">${escapeMarkup(linkText)}</a>`
      : text.split('\n').map(escapeMarkup).join('<br>');
    return `<dt>${escapeMarkup(label)}</dt><dd>${content}</dd>`;
  });
  return items.length === 0 ? '' : `\n<dl>\n${items.join('\n')}\n</dl>`;
}

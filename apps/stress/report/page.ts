// An excerpt is the short part of a recorded stress run that is shown to the user. This file
// renders it as a standalone HTML page, which needs no other file, no script, and no network. The
// website reuses the parts.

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

/** The extra sections follow those of the summary, at the end of the page. */
export function renderExcerptPage(
  excerpt: RecordingExcerpt,
  extraSections: readonly SummarySection[] = [],
): string {
  const title = excerpt.summary[0]?.heading ?? excerpt.program;
  const content = [
    renderExcerptVerdict(excerpt),
    renderExcerptLogs(excerpt),
    renderExcerptDiagram(excerpt),
    renderRemainingSections(excerpt, extraSections),
  ].join('\n');
  return renderStandalonePage(title, style, `<main>\n${content}\n</main>`, 'moment');
}

/** Renders the summary's first section. Lines without a label become its opening paragraphs. */
export function renderExcerptVerdict({ program, summary: [verdict] }: RecordingExcerpt): string {
  const { heading = '', isBad, lines = [] } = verdict ?? {};
  const sentences = lines.filter(([label]) => label === '').map(([, text]) => renderSentence(text));

  // The messages of a proof are left out, because the diagram shows them.
  const labeled = lines.filter(([label, , onPage]) => label !== '' && !onPage?.isDrawn);
  return `<p class="quiet">${escapeMarkup(program)}</p>
<h1${isBad ? ' class="bad"' : ''}>${escapeMarkup(heading)}</h1>
${sentences.join('\n')}${renderLabeledLines(labeled)}`;
}

/** A summary puts commands and flags between backticks, which become `<code>` in a page. */
const renderProse = (text: string): string =>
  escapeMarkup(text).replace(/`([^`]+)`/g, '<code>$1</code>');

/** Any lines after the first are quoted from the program's output. */
function renderSentence(text: string): string {
  const [first = '', ...quoted] = text.split('\n');
  const quote = quoted.map((line) => `<samp>${escapeMarkup(line)}</samp>`).join('');
  return `<p class="sentence">${renderProse(first)}</p>${quote}`;
}

export const renderRemainingSections = (
  { summary }: RecordingExcerpt,
  extraSections: readonly SummarySection[] = [],
): string =>
  [...summary.slice(1), ...extraSections]
    .map(({ heading, lines }) => `<h2>${renderProse(heading)}</h2>${renderLabeledLines(lines)}`)
    .join('\n');

function renderLabeledLines(lines: SummarySection['lines']): string {
  const items = lines.map(([label, text, { linkText } = {}]) => {
    const content = linkText
      ? `<a href="${escapeMarkup(text)}">${escapeMarkup(linkText)}</a>`
      : text.split('\n').map(renderProse).join('<br>');
    return `<dt>${escapeMarkup(label)}</dt><dd>${content}</dd>`;
  });
  return items.length === 0 ? '' : `\n<dl>\n${items.join('\n')}\n</dl>`;
}

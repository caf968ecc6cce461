// Writes a moment as a page of its own. It needs no other file, no script, and no network.

import { markup } from '../../../lib/story/diagram/markup.ts';
import { wholePage } from '../../../lib/story/diagram/whole-page.ts';
import type { Section } from '../../../lib/terminal/section.ts';
import type { StressMoment } from './moment.ts';
import { diagramOf } from './page-diagram.ts';
import { logsOf } from './page-logs.ts';
import { momentStyle } from './page-style.ts';

const style = `
:root { color-scheme: light dark; }
body { max-width: 90rem; margin: 1rem auto; padding: 0 1rem; font: 16px/1.5 system-ui, sans-serif; }
${momentStyle}`;

/** `more` follows the summary. */
export function momentPage(moment: StressMoment, more: readonly Section[] = []): string {
  const title = moment.summary[0]?.heading ?? moment.program;
  const content = [verdictOf(moment), logsOf(moment), diagramOf(moment), restOf(moment, more)].join(
    '\n',
  );
  return wholePage(title, style, `<main>\n${content}\n</main>`, 'moment');
}

/** The rule, the sentence, the paper, and the lesson. */
export function verdictOf({ program, summary: [verdict] }: StressMoment): string {
  const { heading = '', isBad, lines = [] } = verdict ?? {};
  const sentences = lines
    .filter(([label]) => label === '')
    .map(([, text]) => {
      // The lines after the first are a program's own.
      const [first = '', ...quoted] = text.split('\n').map(markup);
      return `<p class="sentence">${first}</p>${quoted.map((each) => `<samp>${each}</samp>`).join('')}`;
    });
  const others = lines.filter(([label, , onPage]) => label !== '' && !onPage?.isDrawn);
  return `<p class="quiet">${markup(program)}</p>
<h1${isBad ? ' class="bad"' : ''}>${markup(heading)}</h1>
${sentences.join('\n')}${listOf(others)}`;
}

export const restOf = ({ summary }: StressMoment, more: readonly Section[] = []): string =>
  [...summary.slice(1), ...more]
    .map(({ heading, lines }) => `<h2>${markup(heading)}</h2>${listOf(lines)}`)
    .join('\n');

function listOf(lines: Section['lines']): string {
  const items = lines.map(([label, text, { linkText } = {}]) => {
    const content = linkText
      ? `<a href="${markup(text)}">${markup(linkText)}</a>`
      : text.split('\n').map(markup).join('<br>');
    return `<dt>${markup(label)}</dt><dd>${content}</dd>`;
  });
  return items.length === 0 ? '' : `\n<dl>\n${items.join('\n')}\n</dl>`;
}

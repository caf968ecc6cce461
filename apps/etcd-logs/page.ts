// Renders the result of `check-log` as a standalone HTML page, which needs no other file and no
// network. The page has the summary and, if the input was an event trace, a diagram and a list of
// steps. In such a trace, a step's `time` is a line number of the input.

import { renderDiagramSvg } from '../../lib/presentation/diagram/diagram.ts';
import { escapeMarkup } from '../../lib/presentation/diagram/markup.ts';
import { renderStandalonePage } from '../../lib/presentation/diagram/standalone-page.ts';
import { listFieldChanges, formatFieldChange } from '../../lib/trace/describe.ts';
import type { Trace, TraceStep } from '../../lib/trace/trace.ts';
import { computeStatesByStep } from '../../lib/trace/trace.ts';
import { describeActBriefly } from '../../lib/trace/format-values.ts';
import type { LabeledLine, SummarySection } from '../../lib/terminal/section.ts';

const style = `
:root { color-scheme: light dark; }
body { max-width: 56rem; margin: 2rem auto; padding: 0 1rem; font: 16px/1.5 system-ui, sans-serif; }
h2.bad { color: #c0362c; }
dl { display: grid; grid-template-columns: max-content 1fr; gap: 0.2rem 1.5rem; }
dt, .quiet { opacity: 0.7; }
dd { margin: 0; }
svg { max-width: 100%; height: auto; }
li { margin: 0.6rem 0; }
`;

export function renderLogReportPage(
  title: string,
  summary: readonly SummarySection[],
  trace?: Trace,
  formatLocation = (line: number) => `line ${line}`,
): string {
  const blocks = [`<h1>${escapeMarkup(title)}</h1>`, ...summary.map(renderSection)];
  if (trace) {
    const steps = trace.steps.map((step) => renderStep(step, trace, formatLocation(step.time)));
    blocks.push(
      '<h2>What happened</h2>',
      `<p>${escapeMarkup(trace.header.about)}</p>`,
      renderDiagramSvg(trace),
      `<ol>\n${steps.join('\n')}\n</ol>`,
    );
  }
  return renderStandalonePage(title, style, blocks.join('\n'));
}

function renderSection({ heading, isBad, lines }: SummarySection): string {
  const classAttribute = isBad ? ' class="bad"' : '';
  const items = lines.map(renderLine).join('\n');
  return `<h2${classAttribute}>${escapeMarkup(heading)}</h2>\n<dl>\n${items}\n</dl>`;
}

function renderLine([label, text, options]: LabeledLine): string {
  const content = options?.linkText
    ? `<a href="${escapeMarkup(options.address ?? text)}">${escapeMarkup(options.linkText)}</a>`
    : escapeMarkup(text);
  return `<dt>${escapeMarkup(label)}</dt><dd>${content}</dd>`;
}

/** Lists what a step changed: first on the node that acted, and then on the others. */
function renderStep(step: TraceStep, trace: Trace, location: string): string {
  let html = `<li id="step-${step.step}"><b>${escapeMarkup(describeActBriefly(step))}</b> <span class="quiet">${escapeMarkup(location)}</span>`;
  if (step.note !== undefined) html += `<br>${escapeMarkup(step.note)}`;

  // Steps count from 1, and position 0 holds the states before the first step.
  const statesBefore = computeStatesByStep(trace)[step.step - 1];
  const actorChanges = step.node === undefined ? {} : { [step.node]: step.changed };
  for (const [node, changed] of Object.entries({ ...actorChanges, ...step.others })) {
    const changes = listFieldChanges(statesBefore?.[node], changed)
      .map(formatFieldChange)
      .join(', ');
    if (changes === '') continue;
    const text = `${node}: ${changes}`;
    html += `<br><span class="quiet">${escapeMarkup(text)}</span>`;
  }
  return `${html}</li>`;
}

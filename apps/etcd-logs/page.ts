// Writes what a log shows as a page of its own: the summary, a diagram, and every step. It needs no other file and no network.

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

/** The page as HTML. Without a trace, it has only the summary. */
export function renderLogReportPage(
  title: string,
  summary: readonly SummarySection[],
  trace?: Trace,
  placeOf = (line: number) => `line ${line}`,
): string {
  const parts = [
    `<h1>${escapeMarkup(title)}</h1>`,
    ...summary.map(
      ({ heading, isBad, lines }) =>
        `<h2${isBad ? ' class="bad"' : ''}>${escapeMarkup(heading)}</h2>\n<dl>\n${lines
          .map(lineItem)
          .join('\n')}\n</dl>`,
    ),
    ...(trace
      ? [
          '<h2>What happened</h2>',
          `<p>${escapeMarkup(trace.header.about)}</p>`,
          renderDiagramSvg(trace),
          `<ol>\n${trace.steps.map((step) => stepItem(step, trace, placeOf(step.time))).join('\n')}\n</ol>`,
        ]
      : []),
  ];
  return renderStandalonePage(title, style, parts.join('\n'));
}

function lineItem([label, text, { linkText, address = text } = {}]: LabeledLine): string {
  const content = linkText
    ? `<a href="${escapeMarkup(address)}">${escapeMarkup(linkText)}</a>`
    : escapeMarkup(text);
  return `<dt>${escapeMarkup(label)}</dt><dd>${content}</dd>`;
}

/** What a step did: on the node that acted, and on those that followed. */
function stepItem(step: TraceStep, trace: Trace, place: string): string {
  const before = computeStatesByStep(trace)[step.step - 1];
  const all = { ...(step.node !== undefined && { [step.node]: step.changed }), ...step.others };
  const changes = Object.entries(all).flatMap(([node, changed]) => {
    const says = listFieldChanges(before?.[node], changed).map(formatFieldChange).join(', ');
    return says === '' ? [] : [`${node}: ${says}`];
  });
  return [
    `<li id="step-${step.step}"><b>${escapeMarkup(describeActBriefly(step))}</b> <span class="quiet">${escapeMarkup(place)}</span>`,
    ...(step.note === undefined ? [] : [`<br>${escapeMarkup(step.note)}`]),
    ...changes.map((each) => `<br><span class="quiet">${escapeMarkup(each)}</span>`),
    '</li>',
  ].join('');
}

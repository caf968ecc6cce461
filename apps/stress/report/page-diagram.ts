// An excerpt is the short part of a recorded stress run that is shown to the user. This file draws
// it as a space-time diagram in HTML, with a vertical lane for each node, and a row for each event.
// Each arrow is an SVG that spans rows of a CSS grid, so text can wrap and open without a script.
// An exhibit is a message that the proof of a broken rule cites. page-style.ts has the CSS.

import { escapeMarkup } from '../../../lib/presentation/diagram/markup.ts';
import type { RecordingExcerpt } from './excerpt.ts';
import type { StderrExcerpt, ExcerptRow, DrawnMessage } from './excerpt-rows.ts';
import { leadingStderrLines } from './excerpt-rows.ts';
import { formatLabServerName } from './servers.ts';
import { formatGroupedCount, formatMsAsSeconds } from './format.ts';

/** All clients share one lane, the last. */
const clientLane = 'client';

/** The style has this many shades for the sides of a partition. */
const sideShades = 3;

/** Standard error beyond either limit is collapsed. */
const maxOpenStderr = { lines: 4, lineLength: 80 };
const stderrPreviewLength = 100;

/** Horizontal positions, in percent of the width of all lanes. */
interface LaneLayout {
  readonly laneWidth: number;
  readonly centerOf: (name: string) => number;
}

export function renderExcerptDiagram(excerpt: RecordingExcerpt): string {
  const { nodes, rows } = excerpt;
  const hasClients = rows.some(
    ({ message }) => message && !(nodes.includes(message.from) && nodes.includes(message.to)),
  );
  const hasStderr = rows.some(({ stderr }) => stderr.length > 0);

  const lanes = hasClients ? [...nodes, clientLane] : nodes;
  const layout: LaneLayout = {
    laneWidth: 100 / lanes.length,
    centerOf: (name) => {
      const lane = nodes.includes(name) ? nodes.indexOf(name) : nodes.length;
      return (100 * (lane + 0.5)) / lanes.length;
    },
  };
  const names = lanes.map((lane) => renderLaneName(excerpt, lane)).join('');

  const proofNote = rows.some(({ message }) => message?.exhibit)
    ? 'The numbered rows are the proof. '
    : '';
  // `isHanded` marks a step inside a node, such as applying an entry.
  const dotNote = rows.some(({ message }) => message?.isHanded)
    ? 'A dot without an arrow is a step inside a node. '
    : '';
  return `<div class="diagram${hasStderr ? '' : ' silent'}" style="--count:${lanes.length}">
<div class="row names" aria-hidden="true"><span class="time"></span><span class="lanes">${names}</span><b class="what">What happens</b>${hasStderr ? '<b class="stderr">Standard error</b>' : ''}</div>
<div class="rows" role="list">
<svg aria-hidden="true" width="0" height="0">${renderArrowhead('proof')}${renderArrowhead('context')}</svg>
${rows.map((row, position) => renderRow(row, position, lanes)).join('\n')}
${rows.flatMap((_, position) => renderArrows(rows, position, layout)).join('\n')}
</div>
</div>
<p class="quiet key">Time runs down, but not to scale. ${proofNote}${dotNote}A folded row counts the messages left out since the previous one.
A lane is thick while the node's latest messages show it acting as a leader, dashed while the node is paused, and dotted while it is down. Shades mark the sides of a partition.
× is a lost message, and a dashed arrow is a message that is still on its way. ${hasStderr ? 'Standard error is read separately, so its lines might appear slightly early or late.' : 'No node wrote to standard error.'}</p>`;
}

function renderLaneName(excerpt: RecordingExcerpt, lane: string): string {
  const server = formatLabServerName(excerpt, lane);
  const subtitle = server ? `<small>${server}</small>` : '';
  return `<span><b>${escapeMarkup(lane)}</b>${subtitle}</span>`;
}

function renderArrowhead(style: 'proof' | 'context'): string {
  const width = style === 'proof' ? 12 : 8;
  return `<marker id="head-${style}" class="${style}" viewBox="0 0 10 10" refX="10" refY="5" markerUnits="userSpaceOnUse" markerWidth="${width}" markerHeight="12" orient="auto"><path d="M0 0L10 5L0 10z"/></marker>`;
}

function renderRow(row: ExcerptRow, position: number, lanes: readonly string[]): string {
  const { kind, ms, says, message, stderr } = row;
  const time = kind === 'fold' ? '' : formatMsAsSeconds(ms);
  const lifelines = lanes.map((lane) => renderLifeline(row, lane)).join('');

  const badge = message?.exhibit ? `<b class="number">${message.exhibit.number}</b> ` : '';
  const proofClass = message?.exhibit ? ' proof' : '';
  const description =
    kind === 'send' && message
      ? renderSentMessage(says, message, badge)
      : badge + escapeMarkup(says);

  let output = stderr.map(renderStderr).join('');
  if (kind === 'start' && output) {
    output = `<details><summary class="quiet">Earlier lines</summary>${output}</details>`;
  }

  return `<div class="row is-${kind}${proofClass}" role="listitem" style="grid-row:${position + 1}"><span class="time">${time}</span><span class="lanes">${lifelines}</span><div class="what">${description}</div><div class="stderr">${output}</div></div>`;
}

/**
 * Draws one row's piece of a lane. A node that is on several sides of a partition gets no shade.
 */
function renderLifeline({ faults, seen }: ExcerptRow, lane: string): string {
  let stateClass = '';
  if (faults.down.includes(lane)) stateClass = 'down';
  else if (faults.paused.includes(lane)) stateClass = 'paused';
  else if (seen[lane]?.role === 'leader') stateClass = 'leads';

  const isOnOneSide = faults.groups.filter((group) => group.includes(lane)).length === 1;
  const side = faults.groups.findIndex((group) => group.includes(lane));
  const sideClass = isOnOneSide ? ` side-${side % sideShades}` : '';
  return `<i class="${stateClass}${sideClass}"></i>`;
}

function renderSentMessage(
  label: string,
  { fields, json, code, line, exhibit }: DrawnMessage,
  badge: string,
): string {
  const caption = exhibit ? `<p>${badge}<b>${escapeMarkup(exhibit.shows)}</b></p>` : '';
  const fieldsSuffix = fields ? `: ${escapeMarkup(fields)}` : '';

  // Only an exhibit's source lines are visible at once, or the others would bury them.
  const sourceLines = code ? `<samp>${escapeMarkup(code)}</samp>` : '';
  const collapsed = exhibit ? '' : sourceLines;
  const visible = exhibit ? sourceLines : '';
  return `${caption}<details><summary>${escapeMarkup(label)}${fieldsSuffix}</summary>${collapsed}<code>${escapeMarkup(json)}</code><span class="quiet">Line ${line} of the recording</span></details>${visible}`;
}

/** Lists a node's lines, with a note in place of those that were left out. */
export function listStderrLines({
  lines,
  leftOut,
}: StderrExcerpt): { time: string; text: string }[] {
  const listed = lines.map(({ ms, text }) => ({ time: formatMsAsSeconds(ms), text }));
  if (leftOut > 0 && lines.length > leadingStderrLines) {
    const text = `… ${leftOut.toLocaleString('en-US')} more in the recording …`;
    listed.splice(leadingStderrLines, 0, { time: '', text });
  }
  return listed;
}

function renderStderr(output: StderrExcerpt): string {
  const { node, lines, leftOut } = output;
  const name = `<b>${escapeMarkup(node)}</b>`;
  const html = listStderrLines(output)
    .map(({ time, text }) => {
      // `escapeMarkup` collapses whitespace, so escaping word by word keeps the spaces.
      const escaped = text.split(' ').map(escapeMarkup).join(' ');
      return `<samp>${name} <span class="quiet">${time}</span> ${escaped}</samp>`;
    })
    .join('');

  const isShort =
    lines.length <= maxOpenStderr.lines &&
    lines.every(({ text }) => text.length <= maxOpenStderr.lineLength);
  if (isShort) return html;

  const count = formatGroupedCount(lines.length + leftOut, 'line');
  const preview = escapeMarkup(lines[0]?.text.slice(0, stderrPreviewLength) ?? '');
  return `<details><summary>${name} <span class="quiet">${count}</span> ${preview}</summary>${html}</details>`;
}

/** Draws an arrow for each copy of the message that the row at `start` sends, if it sends one. */
function renderArrows(
  rows: readonly ExcerptRow[],
  start: number,
  { laneWidth, centerOf }: LaneLayout,
): string[] {
  const { kind, message } = rows[start] ?? {};
  if (kind !== 'send' || !message) return [];

  // `progress` is 0 at the sender's lane, and 1 at the receiver's.
  const fromX = centerOf(message.from);
  const toX = centerOf(message.to);
  const xAt = (progress: number) => `${(fromX + progress * (toX - fromX)).toFixed(1)}%`;
  const renderLine = (progress: number, endY: string, attributes = '') =>
    `<circle cx="${xAt(0)}" r="3"/><line x1="${xAt(0)}" x2="${xAt(progress)}" y2="${endY}" ${attributes}/>`;

  // The SVG reaches from row `start` down to row `end`. CSS counts grid lines from 1.
  const style = message.exhibit ? 'proof' : 'context';
  const renderSvg = (end: number, content: string) =>
    `<svg class="arrow ${style}" aria-hidden="true" style="grid-row:${start + 1}/${end + 1}">${content}</svg>`;

  // A step inside a node is just a dot.
  if (message.isHanded) return [renderSvg(start + 1, `<circle cx="${xAt(0)}" r="5"/>`)];

  // A copy that has not arrived ends 0.4 lanes before its receiver, so that it never seems to reach
  // another node.
  const almostThere = 1 - (0.4 * laneWidth) / Math.max(laneWidth, Math.abs(toX - fromX));
  const head = `marker-end="url(#head-${style})"`;

  const arrows: string[] = [];
  let copies = 0;
  for (const [position, row] of rows.entries()) {
    if (row.message?.line !== message.line) continue;

    if (row.kind === 'deliver') {
      arrows.push(renderSvg(position, renderLine(1, '100%', head)));
    } else if (row.kind === 'drop') {
      const cross = `<text x="${xAt(almostThere)}" y="100%">×</text>`;
      arrows.push(renderSvg(position, renderLine(almostThere, '100%') + cross));
    } else {
      // The row sends or duplicates the message.
      copies++;
    }
  }

  const isInFlight = copies > arrows.length;
  if (isInFlight) {
    const stubHeightPx = '14';
    arrows.push(
      renderSvg(start + 1, renderLine(almostThere, stubHeightPx, `${head} stroke-dasharray="5 3"`)),
    );
  }
  return arrows;
}

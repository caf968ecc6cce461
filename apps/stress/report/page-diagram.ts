// Draws a moment as a space-time diagram in HTML. Arrows span rows of a grid, so text can wrap and open without a script.

import { escapeMarkup } from '../../../lib/presentation/diagram/markup.ts';
import type { RecordingExcerpt } from './excerpt.ts';
import type { StderrExcerpt, ExcerptRow, DrawnMessage } from './excerpt-rows.ts';
import { leadingStderrLines } from './excerpt-rows.ts';
import { formatLabServerName } from './servers.ts';
import { formatGroupedCount, formatMsAsSeconds } from './format.ts';

/** All clients share one lane, the last. */
const clients = 'client';

export function renderExcerptDiagram(moment: RecordingExcerpt): string {
  const { nodes, rows } = moment;
  const hasClients = rows.some(
    ({ message }) => message && !(nodes.includes(message.from) && nodes.includes(message.to)),
  );
  const lanes = [...nodes, ...(hasClients ? [clients] : [])];
  const xOf = (name: string) =>
    (100 * ((nodes.includes(name) ? nodes.indexOf(name) : nodes.length) + 0.5)) / lanes.length;
  const hasStderr = rows.some(({ stderr }) => stderr.length > 0);
  const names = lanes
    .map((lane) => {
      const server = formatLabServerName(moment, lane);
      return `<span><b>${escapeMarkup(lane)}</b>${server ? `<small>${server}</small>` : ''}</span>`;
    })
    .join('');
  const head = (kind: string) =>
    `<marker id="head-${kind}" class="${kind}" viewBox="0 0 10 10" refX="10" refY="5" markerUnits="userSpaceOnUse" markerWidth="${kind === 'proof' ? 12 : 8}" markerHeight="12" orient="auto"><path d="M0 0L10 5L0 10z"/></marker>`;
  return `<div class="diagram${hasStderr ? '' : ' silent'}" style="--count:${lanes.length}">
<div class="row names" aria-hidden="true"><span class="time"></span><span class="lanes">${names}</span><b class="what">What happens</b>${hasStderr ? '<b class="stderr">Standard error</b>' : ''}</div>
<div class="rows" role="list">
<svg aria-hidden="true" width="0" height="0">${head('proof')}${head('context')}</svg>
${rows.map((row, place) => rowOf(row, place, lanes)).join('\n')}
${rows.flatMap((_, place) => arrowsFrom(rows, place, xOf, 100 / lanes.length)).join('\n')}
</div>
</div>
<p class="quiet key">Time runs down, but not to scale. ${rows.some(({ message }) => message?.exhibit) ? 'The numbered rows are the proof. ' : ''}${rows.some(({ message }) => message?.isHanded) ? 'A dot without an arrow is a step inside a node. ' : ''}A folded row counts the messages left out since the previous one.
A lane is thick while the node's latest messages are a leader's, dashed while it is paused, and dotted while it is down. Shades mark the sides of a partition.
× is a lost message, and a dashed arrow is still on its way. ${hasStderr ? 'Standard error has its own pipe, so a line may be a little early or late.' : 'No node wrote to standard error.'}</p>`;
}

function rowOf(row: ExcerptRow, place: number, lanes: readonly string[]): string {
  const { kind, ms, says, message, faults, seen, stderr } = row;
  const lifelines = lanes.map((lane) => {
    const state = faults.down.includes(lane)
      ? 'down'
      : faults.paused.includes(lane)
        ? 'paused'
        : seen[lane]?.role === 'leader'
          ? 'leads'
          : '';
    const sides = faults.groups.flatMap((group, side) => (group.includes(lane) ? side % 3 : []));
    return `<i class="${state}${sides.length === 1 ? ` side-${sides[0]}` : ''}"></i>`;
  });
  const number = message?.exhibit ? `<b class="number">${message.exhibit.number}</b> ` : '';
  const what =
    kind === 'send' && message ? sending(says, message, number) : number + escapeMarkup(says);
  const outputs = stderr.map(outputOf).join('');
  const written =
    kind === 'start' && outputs
      ? `<details><summary class="quiet">Earlier lines</summary>${outputs}</details>`
      : outputs;
  return `<div class="row is-${kind}${number && ' proof'}" role="listitem" style="grid-row:${place + 1}"><span class="time">${kind === 'fold' ? '' : formatMsAsSeconds(ms)}</span><span class="lanes">${lifelines.join('')}</span><div class="what">${what}</div><div class="stderr">${written}</div></div>`;
}

function sending(
  says: string,
  { fields, json, code, line, exhibit }: DrawnMessage,
  number: string,
): string {
  const shows = exhibit ? `<p>${number}<b>${escapeMarkup(exhibit.shows)}</b></p>` : '';
  const places = code ? `<samp>${escapeMarkup(code)}</samp>` : '';
  // The lines of the context would bury those of the proof.
  const [folded, open] = exhibit ? ['', places] : [places, ''];
  return `${shows}<details><summary>${escapeMarkup(says)}${fields && `: ${escapeMarkup(fields)}`}</summary>${folded}<code>${escapeMarkup(json)}</code><span class="quiet">Line ${line} of the recording</span></details>${open}`;
}

/** A node's lines, with the place where some are left out. */
export const listStderrLines = ({
  lines,
  leftOut,
}: StderrExcerpt): { time: string; text: string }[] =>
  lines.flatMap(({ ms, text }, place) => [
    ...(place === leadingStderrLines && leftOut > 0
      ? [{ time: '', text: `… ${leftOut.toLocaleString('en-US')} more in the recording …` }]
      : []),
    { time: formatMsAsSeconds(ms), text },
  ]);

function outputOf(output: StderrExcerpt): string {
  const { node, lines, leftOut } = output;
  const name = `<b>${escapeMarkup(node)}</b>`;
  const all = listStderrLines(output).map(
    ({ time, text }) =>
      `<samp>${name} <span class="quiet">${time}</span> ${text.split(' ').map(escapeMarkup).join(' ')}</samp>`,
  );
  if (lines.length <= 4 && lines.every(({ text }) => text.length <= 80)) return all.join('');
  return `<details><summary>${name} <span class="quiet">${formatGroupedCount(lines.length + leftOut, 'line')}</span> ${escapeMarkup(lines[0]?.text.slice(0, 100) ?? '')}</summary>${all.join('')}</details>`;
}

/** An arrow for each copy of the message that a row sends. */
function arrowsFrom(
  rows: readonly ExcerptRow[],
  place: number,
  xOf: (name: string) => number,
  laneWidth: number,
): string[] {
  const { kind, message } = rows[place] ?? {};
  if (kind !== 'send' || !message) return [];
  const from = xOf(message.from);
  const to = xOf(message.to);
  const look = message.exhibit ? 'proof' : 'context';
  const x = (way: number) => `${(from + way * (to - from)).toFixed(1)}%`;
  const line = (way: number, y: string, more = '') =>
    `<circle cx="${x(0)}" r="3"/><line x1="${x(0)}" x2="${x(way)}" y2="${y}" ${more}/>`;
  // What has not arrived ends just before its receiver, so that it never seems to reach another node.
  const short = 1 - (0.4 * laneWidth) / Math.max(laneWidth, Math.abs(to - from));
  const head = `marker-end="url(#head-${look})"`;
  const svg = (end: number, content: string) =>
    `<svg class="arrow ${look}" aria-hidden="true" style="grid-row:${place + 1}/${end + 1}">${content}</svg>`;
  if (message.isHanded) return [svg(place + 1, `<circle cx="${x(0)}" r="5"/>`)];
  const fates = rows.flatMap((row, at) => (row.message?.line === message.line ? { row, at } : []));
  const arrows = fates.flatMap(({ row, at }) => {
    if (row.kind === 'deliver') return svg(at, line(1, '100%', head));
    if (row.kind !== 'drop') return [];
    return svg(at, `${line(short, '100%')}<text x="${x(short)}" y="100%">×</text>`);
  });
  const isFlying = fates.length - arrows.length > arrows.length;
  return isFlying
    ? [...arrows, svg(place + 1, line(short, '14', `${head} stroke-dasharray="5 3"`))]
    : arrows;
}

// Draws the nodes' logs as an HTML table, to illustrate a rule that a stress run has broken. Each
// row is a log, as far as messages have shown it (see excerpt-logs.ts). Each column is a log index,
// and the marked indexes are those that the proof is about.

import { escapeMarkup } from '../../../lib/presentation/diagram/markup.ts';
import type { KnownLogCell, KnownLog, KnownLogTable } from './excerpt-logs.ts';
import type { RecordingExcerpt } from './excerpt.ts';
import { formatLabServerName } from './servers.ts';
import { formatMsAsSeconds } from './format.ts';

/** The style has this many colors for terms. */
const termColors = 4;

export function renderExcerptLogs(excerpt: RecordingExcerpt): string {
  const table = excerpt.logs;
  if (!table) return '';

  const { indexes, marked, logs } = table;
  const headings = renderColumns(table, 'th', (column) => String(indexes[column]));
  const rows = logs.map((log, position) => {
    const name = renderLogName(excerpt, log.node, describeVersion(logs, position));
    const cells = renderColumns(
      table,
      'td',
      (column) =>
        renderCell(log.cells[column] ?? { kind: 'unknown' }) + renderCommand(table, log, column),
    );
    return `<tr><th scope="row">${name}</th>${cells}<td class="source quiet">${renderSource(log, excerpt)}</td></tr>`;
  });

  return `<h2>What the messages reveal about the logs</h2>
<div class="known-logs" role="region" aria-label="The logs" tabindex="0"><table>
<tr><th>index</th>${headings}<th class="source">last shown</th></tr>
${rows.join('\n')}
</table></div>
<p class="quiet key log-key">${renderLegend(logs)}</p>
<p class="quiet key">The proof is about the framed ${marked.length === 1 ? 'index' : 'indexes'}. Each row shows the entries that a node sent as a leader, acknowledged as a follower, or reported as its last entry as a candidate. The node's log might have changed since then, and an acknowledgment might not have reached the leader.</p>`;
}

/** Renders a cell for each index, and an ellipsis where the table skips indexes. */
function renderColumns(
  { indexes, marked }: KnownLogTable,
  tag: 'th' | 'td',
  renderContent: (column: number) => string,
): string {
  const cells = indexes.map((index, column) => {
    const previous = indexes[column - 1];
    const isAfterGap = previous !== undefined && index > previous + 1;
    const gap = isAfterGap ? '<td class="quiet">…</td>' : '';
    const attributes = marked.includes(index) ? ' class="marked"' : '';
    return `${gap}<${tag}${attributes}>${renderContent(column)}</${tag}>`;
  });
  return cells.join('');
}

/** A node whose log has changed has two rows, one right after the other. */
function describeVersion(logs: readonly KnownLog[], position: number): string {
  const node = logs[position]?.node;
  if (logs[position + 1]?.node === node) return ' before';
  if (logs[position - 1]?.node === node) return ' after';
  return '';
}

function renderLogName(excerpt: RecordingExcerpt, node: string, version: string): string {
  const server = formatLabServerName(excerpt, node);
  const subtitle = server ? ` <small class="quiet">${server}</small>` : '';
  return `<b>${escapeMarkup(node)}</b>${version}${subtitle}`;
}

function renderCell(cell: KnownLogCell): string {
  const color = cell.kind === 'entry' ? ` term-${Math.abs(cell.term) % termColors}` : '';
  const sign = { entry: '', lacks: '≠', 'past-end': '–', unknown: '?' }[cell.kind];
  const term = 'term' in cell ? cell.term : '';
  return `<span class="log-cell is-${cell.kind}${color}" title="${describeCell(cell)}">${sign}${term}</span>`;
}

function describeCell(cell: KnownLogCell): string {
  if (cell.kind === 'entry') return `an entry of term ${cell.term}`;
  if (cell.kind === 'lacks') return `no entry of term ${cell.term}, but maybe another one`;
  return cell.kind === 'past-end'
    ? 'no entry: the log ends before this index'
    : 'unknown: there may or may not be an entry';
}

/** A command takes space, so it is shown only where terms don't tell two marked entries apart. */
function renderCommand(
  { indexes, marked, logs }: KnownLogTable,
  log: KnownLog,
  column: number,
): string {
  const cell = log.cells[column];
  const isMarked = marked.some((index) => index === indexes[column]);
  if (!isMarked || cell?.kind !== 'entry' || !cell.command) return '';

  const hasRival = logs.some(({ cells }) => {
    const other = cells[column];
    if (other?.kind !== 'entry' || other.term !== cell.term) return false;
    return other.command !== undefined && other.command !== cell.command;
  });
  return hasRival ? `<small>${escapeMarkup(cell.command)}</small>` : '';
}

/** Explains each kind of cell that the table has, with one of its own cells as the example. */
function renderLegend(logs: readonly KnownLog[]): string {
  const cells = logs.flatMap((log) => log.cells);
  return (['entry', 'lacks', 'past-end', 'unknown'] as const)
    .map((kind) => cells.findLast((cell) => cell.kind === kind))
    .filter((cell) => cell !== undefined)
    .map((cell) => `<span>${renderCell(cell)} ${describeCell(cell)}</span>`)
    .join(' ');
}

/** Says which message last showed a log, with its number if the proof cites that message. */
function renderSource({ source }: KnownLog, { rows }: RecordingExcerpt): string {
  if (!source) return '';
  const exhibit = rows.find(({ message }) => message?.line === source.line)?.message?.exhibit;
  const number = exhibit ? ` <b class="number">${exhibit.number}</b>` : '';
  return `${formatMsAsSeconds(source.ms)}, as ${source.as} in term ${source.term}${number}`;
}

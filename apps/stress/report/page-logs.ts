// Draws the logs of a moment as a table in HTML, with a legend for the kinds of cell that it has.

import { escapeMarkup } from '../../../lib/presentation/diagram/markup.ts';
import type { KnownLogCell, KnownLog } from './excerpt-logs.ts';
import type { RecordingExcerpt } from './excerpt.ts';
import { formatLabServerName } from './servers.ts';
import { formatMsAsSeconds } from './format.ts';

/** The style has this many colors for terms. */
const colors = 4;

function cellOf(cell: KnownLogCell): string {
  const color = cell.kind === 'entry' ? ` term-${Math.abs(cell.term) % colors}` : '';
  const sign = { entry: '', lacks: '≠', 'past-end': '–', unknown: '?' }[cell.kind];
  return `<span class="log-cell is-${cell.kind}${color}" title="${meaningOf(cell)}">${sign}${'term' in cell ? cell.term : ''}</span>`;
}

function meaningOf(cell: KnownLogCell): string {
  if (cell.kind === 'entry') return `an entry of term ${cell.term}`;
  if (cell.kind === 'lacks') return `no entry of term ${cell.term}, but maybe another one`;
  return cell.kind === 'past-end'
    ? 'no entry: the log ends before this index'
    : 'unknown: there may or may not be an entry';
}

export function renderExcerptLogs(moment: RecordingExcerpt): string {
  if (!moment.logs) return '';
  const { indexes, marked, logs } = moment.logs;
  const columns = (tag: string, contentAt: (place: number) => string) =>
    indexes
      .map((index, place) => {
        const isAfterGap = index > (indexes[place - 1] ?? index) + 1;
        const gap = isAfterGap ? '<td class="quiet">…</td>' : '';
        return `${gap}<${tag}${marked.includes(index) ? ' class="marked"' : ''}>${contentAt(place)}</${tag}>`;
      })
      .join('');
  // Commands are only worth their room where the terms don't tell two entries apart.
  const commandIn = ({ cells }: KnownLog, place: number) => {
    const cell = cells[place];
    if (cell?.kind !== 'entry' || !cell.command || !marked.includes(indexes[place] ?? NaN)) {
      return '';
    }
    const differs = logs.some(({ cells: { [place]: other } }) => {
      const isRival = other?.kind === 'entry' && other.term === cell.term;
      return isRival && (other.command ?? cell.command) !== cell.command;
    });
    return differs ? `<small>${escapeMarkup(cell.command)}</small>` : '';
  };
  const rows = logs.map((log, place) => {
    const { node, cells } = log;
    const when =
      logs[place + 1]?.node === node ? ' before' : logs[place - 1]?.node === node ? ' after' : '';
    const server = formatLabServerName(moment, node);
    const name = `<b>${escapeMarkup(node)}</b>${when}${server ? ` <small class="quiet">${server}</small>` : ''}`;
    const drawn = columns(
      'td',
      (at) => cellOf(cells[at] ?? { kind: 'unknown' }) + commandIn(log, at),
    );
    return `<tr><th scope="row">${name}</th>${drawn}<td class="source quiet">${sourceOf(log, moment)}</td></tr>`;
  });
  const examples = new Map(logs.flatMap(({ cells }) => cells.map((cell) => [cell.kind, cell])));
  const legend = (['entry', 'lacks', 'past-end', 'unknown'] as const).flatMap((kind) => {
    const cell = examples.get(kind);
    return cell ? `<span>${cellOf(cell)} ${meaningOf(cell)}</span>` : [];
  });
  return `<h2>The logs, as far as messages have shown them</h2>
<div class="known-logs" role="region" aria-label="The logs" tabindex="0"><table>
<tr><th>index</th>${columns('th', (place) => String(indexes[place]))}<th class="source">last shown</th></tr>
${rows.join('\n')}
</table></div>
<p class="quiet key log-key">${legend.join(' ')}</p>
<p class="quiet key">The proof is about the framed ${marked.length === 1 ? 'index' : 'indexes'}. A row has what a node sent as a leader, acknowledged as a follower, or called its last entry as a candidate. Its log may have changed since, and an acknowledgment may not have reached the leader.</p>`;
}

function sourceOf({ source }: KnownLog, { rows }: RecordingExcerpt): string {
  if (!source) return '';
  const exhibit = rows.find(({ message }) => message?.line === source.line)?.message?.exhibit;
  const number = exhibit ? ` <b class="number">${exhibit.number}</b>` : '';
  return `${formatMsAsSeconds(source.ms)}, as ${source.as} in term ${source.term}${number}`;
}

// Logs as a table, with a row for each node and a column for each index.

import type { ComponentChildren } from 'preact';
import type { Logs } from '../../../../lib/logs/logs.ts';
import { nameOf } from '../../../../lib/logs/logs.ts';
import { termColor } from '../../../../lib/story/picture/colors.ts';

interface Props {
  readonly logs: Logs;
  readonly columns?: number;
  /** What a cell shows instead of its entry. Indexes start at 1. */
  readonly cell?: (node: number, index: number) => ComponentChildren;
}

export const Entry = ({ term }: { readonly term: number | undefined }) =>
  term === undefined ? null : (
    <span class="term" style={{ background: termColor(term) }}>
      {term}
    </span>
  );

export const longestIn = (logs: Logs): number => Math.max(...logs.map((log) => log.length));

export function Grid({ logs, columns = longestIn(logs), cell }: Props) {
  const indexes = Array.from({ length: columns }, (_, at) => at + 1);
  return (
    <table class="log-grid" aria-label="The term of each entry" style={{ '--columns': columns }}>
      <thead>
        <tr>
          <th scope="row">index</th>
          {indexes.map((index) => (
            <th scope="col">{index}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {logs.map((log, node) => (
          <tr>
            <th scope="row">{nameOf(node)}</th>
            {indexes.map((index) => (
              <td>{cell ? cell(node, index) : <Entry term={log[index - 1]} />}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

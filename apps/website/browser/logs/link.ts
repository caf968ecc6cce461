// Writes and reads links to a grid of Raft logs, and to a practice problem (`#problem=7`).
//
// In `#logs=1.2.4_1.2_-&nodes=3`, underscores separate the logs, dots separate the terms of their
// entries, and `-` is an empty log. `#logs=3_3.4&names=S1.S2&first=10&nodes=2` also names the
// nodes, and says that the first entry shown has index 10.

import type { Grid } from '../../../../lib/log-puzzles/grid.ts';
import { hasOwnNames, listShownLogs } from '../../../../lib/log-puzzles/grid.ts';
import { nodeLetter } from '../../../../lib/log-puzzles/logs.ts';
import { UnclearLogsError } from '../../../../lib/log-puzzles/limits.ts';
import { parseLogs } from '../../../../lib/log-puzzles/parse.ts';

export const damagedLogsLinkWarning =
  'This link is incomplete or damaged. Ask the sender for the full link.';

export function formatLogsAddress(grid: Grid): string {
  const logs = listShownLogs(grid).map((log) => log.join('.') || '-');
  const fields = [`logs=${logs.join('_')}`];
  if (hasOwnNames(grid)) fields.push(`names=${grid.names.join('.')}`);
  if (grid.skipped > 0) fields.push(`first=${grid.skipped + 1}`);

  // The number of nodes comes last. Without it, a link that was cut off would pass for other logs.
  fields.push(`nodes=${grid.logs.length}`);
  return fields.join('&');
}

/** Undefined if the link is damaged. */
export function parseLogsAddress(fields: URLSearchParams): Grid | undefined {
  const logs = (fields.get('logs') ?? '').replaceAll('.', ' ').split('_');
  const names = fields.get('names')?.split('.') ?? logs.map((_, node) => nodeLetter(node));
  if (names.length !== logs.length) return undefined;
  // Even an empty log has a text, `-`.
  if (logs.includes('')) return undefined;

  // We rebuild the text that a reader could have typed, so that its parser validates the link.
  const rows = logs.map((log, node) => `${names[node]}: ${log}`);
  try {
    const grid = parseLogs([`index ${fields.get('first') ?? 1}`, ...rows].join('\n'));
    const isComplete = String(grid.logs.length) === fields.get('nodes');
    return isComplete ? grid : undefined;
  } catch (error) {
    if (error instanceof UnclearLogsError) return undefined;
    throw error;
  }
}

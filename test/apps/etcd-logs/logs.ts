// Helpers for the tests of apps/etcd-logs, which reads two kinds of log. A trace has a line of JSON
// for each event in etcd's Raft library. An ordinary log is what an etcd server prints by default.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { createEtcdTraceReader } from '../../../apps/etcd-logs/trace-reader.ts';
import type { LogCheckReport } from '../../../apps/etcd-logs/check-trace.ts';
import { checkEventLog } from '../../../apps/etcd-logs/check-trace.ts';
import { readServerLogs } from '../../../apps/etcd-logs/server-logs/facts.ts';
import { summarizeServerLogs } from '../../../apps/etcd-logs/server-logs/summary.ts';
import type { LineSource } from '../../../lib/files/lines.ts';
import type { KeyEventCollector } from '../../../apps/etcd-logs/key-events.ts';
import type { SummarySection } from '../../../lib/terminal/section.ts';
import { packageRoot } from '../../../lib/files/root.ts';

/** Reads one of the traces that were recorded in docs/etcd-logs, such as 'killed' or 'split'. */
export const readLogLines = (name: string): readonly string[] =>
  gunzipSync(readFileSync(join(packageRoot, `docs/etcd-logs/${name}.ndjson.gz`)))
    .toString()
    .trimEnd()
    .split('\n');

/** The code under test reads lines in batches. */
async function* asOneBatch(lines: readonly string[]) {
  yield lines;
}

/** Checks the lines of a trace. A `collector` gathers the events that are worth showing. */
export const judgeLogLines = (
  lines: readonly string[],
  collector?: KeyEventCollector,
): Promise<LogCheckReport> => checkEventLog(asOneBatch(lines), createEtcdTraceReader(), collector);

/** Stands in for a file with this name and these lines. */
export const toLineSource = (name: string, lines: readonly string[]): LineSource => ({
  name,
  lines: () => asOneBatch(lines),
});

/** Formats a summary as plain text, without wrapping. A space separates a line from its label. */
export const summaryToText = (summary: readonly SummarySection[]): string =>
  summary
    .flatMap(({ heading, lines }) => [heading, ...lines.map((each) => each.join(' ').trim())])
    .join('\n');

/**
 * Summarizes ordinary logs as plain text. Each argument has the lines of one file, and the files
 * are named m0, m1, and so on. A link to a lesson becomes a line such as "lesson slow disk".
 */
export async function describeServerLogs(...files: (readonly string[])[]): Promise<string> {
  const logs = await readServerLogs(files.map((lines, index) => toLineSource(`m${index}`, lines)));
  return summaryToText(summarizeServerLogs(logs, (topic) => ['lesson', topic]));
}

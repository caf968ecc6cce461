// The recorded logs that the tests read.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { createEtcdTraceReader } from '../../../apps/etcd-logs/trace-reader.ts';
import type { LogCheckReport } from '../../../apps/etcd-logs/check-trace.ts';
import { checkEventLog } from '../../../apps/etcd-logs/check-trace.ts';
import { readServerLogs } from '../../../apps/etcd-logs/server-logs/facts.ts';
import { summarizeServerLogs } from '../../../apps/etcd-logs/server-logs/summary.ts';
import type { LineSource } from '../../../lib/lines.ts';
import type { KeyEventCollector } from '../../../apps/etcd-logs/key-events.ts';
import type { SummarySection } from '../../../lib/terminal/section.ts';
import { packageRoot } from '../../../lib/root.ts';

export const readLogLines = (name: string): readonly string[] =>
  gunzipSync(readFileSync(join(packageRoot, `docs/etcd-logs/${name}.ndjson.gz`)))
    .toString()
    .trimEnd()
    .split('\n');

async function* atOnce(lines: readonly string[]) {
  yield lines;
}

/** What a log shows that has these lines. */
export const judgeLogLines = (
  lines: readonly string[],
  story?: KeyEventCollector,
): Promise<LogCheckReport> => checkEventLog(atOnce(lines), createEtcdTraceReader(), story);

/** A file that has these lines. */
export const toLineSource = (name: string, lines: readonly string[]): LineSource => ({
  name,
  lines: () => atOnce(lines),
});

/** A summary as plain text, a line for each of its lines. */
export const summaryToText = (summary: readonly SummarySection[]): string =>
  summary
    .flatMap(({ heading, lines }) => [heading, ...lines.map((each) => each.join(' ').trim())])
    .join('\n');

/** The summary of ordinary logs with these lines. In place of a link, it names the topic. */
export async function describeServerLogs(...files: (readonly string[])[]): Promise<string> {
  const logs = await readServerLogs(files.map((lines, index) => toLineSource(`m${index}`, lines)));
  return summaryToText(summarizeServerLogs(logs, (topic) => ['lesson', topic]));
}

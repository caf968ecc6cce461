// The recorded logs that the tests read.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { etcdReader } from '../../../apps/etcd-logs/etcd.ts';
import type { Report } from '../../../apps/etcd-logs/check-trace.ts';
import { judge } from '../../../apps/etcd-logs/check-trace.ts';
import { factsIn } from '../../../apps/etcd-logs/ordinary/facts.ts';
import { ordinarySummaryOf } from '../../../apps/etcd-logs/ordinary/summary.ts';
import type { Source } from '../../../lib/lines.ts';
import type { Story } from '../../../apps/etcd-logs/story.ts';
import type { Section } from '../../../lib/terminal/section.ts';
import { root } from '../../../lib/root.ts';

export const linesIn = (name: string): readonly string[] =>
  gunzipSync(readFileSync(join(root, `docs/etcd-logs/${name}.ndjson.gz`)))
    .toString()
    .trimEnd()
    .split('\n');

async function* atOnce(lines: readonly string[]) {
  yield lines;
}

/** What a log shows that has these lines. */
export const judged = (lines: readonly string[], story?: Story): Promise<Report> =>
  judge(atOnce(lines), etcdReader(), story);

/** A file that has these lines. */
export const sourceOf = (name: string, lines: readonly string[]): Source => ({
  name,
  lines: () => atOnce(lines),
});

/** A summary as plain text, a line for each of its lines. */
export const textOf = (summary: readonly Section[]): string =>
  summary
    .flatMap(({ heading, lines }) => [heading, ...lines.map((each) => each.join(' ').trim())])
    .join('\n');

/** The summary of ordinary logs with these lines. In place of a link, it names the topic. */
export async function toldOf(...files: (readonly string[])[]): Promise<string> {
  const logs = await factsIn(files.map((lines, index) => sourceOf(`m${index}`, lines)));
  return textOf(ordinarySummaryOf(logs, (topic) => ['lesson', topic]));
}

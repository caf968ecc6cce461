// The recorded logs that the tests read.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { etcdReader } from '../../../lib/logs/etcd.ts';
import type { Report } from '../../../lib/logs/judge.ts';
import { judge } from '../../../lib/logs/judge.ts';
import type { Story } from '../../../lib/logs/story.ts';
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

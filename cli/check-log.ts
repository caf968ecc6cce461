// `raft-notebook check-log FILE`: reads what a real cluster has recorded, and says who led when and whether Raft's properties hold.

import { createReadStream, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { basename } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { constants, createGunzip } from 'node:zlib';
import { etcdReader } from '../lib/logs/etcd.ts';
import type { Report } from '../lib/logs/judge.ts';
import { judge } from '../lib/logs/judge.ts';
import { isGzipped, linesOf } from '../lib/logs/lines.ts';
import { logPage } from '../lib/logs/page.ts';
import { Story } from '../lib/logs/story.ts';
import { summaryOf } from '../lib/logs/summary.ts';
import { logChapter, traceOf } from '../lib/logs/trace.ts';
import { subcommand, UsageError } from '../lib/terminal/flags.ts';
import { openTrace } from '../lib/stepper/open.ts';
import { beside, padded, styled } from '../lib/terminal/text.ts';

/** Reads a file, gzipped or not. If it was cut off, what is there is read. */
async function read(file: string): Promise<AsyncIterable<Uint8Array>> {
  const handle = await open(file);
  if ((await handle.stat()).isDirectory()) throw new UsageError(`${file} is a folder, not a log.`);
  const { buffer } = await handle.read(new Uint8Array(2), 0, 2, 0);
  await handle.close();
  const bytes = createReadStream(file);
  if (!isGzipped(buffer)) return bytes;
  const unpacked = createGunzip({ finishFlush: constants.Z_SYNC_FLUSH, chunkSize: 1 << 16 });
  return bytes.pipe(unpacked);
}

/** Checks a log file of etcd's Raft library. */
export async function checkLog(file: string, story?: Story): Promise<Report> {
  const report = await judge(linesOf(await read(file)), etcdReader(), story);
  if (report.events > 0) return report;
  const [first] = report.unreadable;
  const found = first ? `; line ${first.line}: ${first.expected}` : '';
  throw new UsageError(
    `${file}: expected events of etcd's Raft library, one line of JSON each${found}. See docs/etcd-logs.md.`,
  );
}

const labelWidth = 10;

const titleOf = (file: string, { events, nodes }: Report): string =>
  `${basename(file)}: ${events} events of ${nodes.length} nodes (${nodes.join(' ')})`;

/** The summary of a log for a terminal. */
export function print(file: string, report: Report, width: number): string {
  const sections = summaryOf(report).map(({ heading, isBad, lines }) => [
    styled(isBad ? 'bad' : 'strong', heading),
    ...lines.flatMap(([label, text]) => beside(`  ${padded(label, labelWidth)}`, text, width)),
  ]);
  return [[styled('strong', titleOf(file, report))], ...sections]
    .map((lines) => `${lines.join('\n')}\n`)
    .join('\n');
}

interface Flags {
  readonly steps?: true;
  readonly page?: string;
}

export const command = subcommand(
  'check-log',
  "Checks a log of etcd's Raft library: who led when, and whether the properties of Raft hold. Exit code 1 if one is broken.",
)
  .argument('<file>', 'the log, plain or gzipped')
  .option('--steps', 'step through what happened')
  .option('--page <file>', 'write a page with a diagram of what happened')
  .action(async (file: string, { steps, page }: Flags) => {
    // To tell the story of a long log takes as long as to check it.
    const story = steps || page !== undefined ? new Story() : undefined;
    const report = await checkLog(file, story);
    if (report.violations.size > 0) process.exitCode = 1;
    const trace = story && traceOf(story, report, basename(file));
    if (trace && page !== undefined)
      writeFileSync(page, logPage(titleOf(file, report), summaryOf(report), trace));
    if (trace && steps) return openTrace(logChapter, trace);
    const { columns, isTTY } = process.stdout;
    const text = print(file, report, Math.min(columns || 100, 120));
    const isColored = isTTY && process.env.NO_COLOR === undefined;
    process.stdout.write(isColored ? text : stripVTControlCharacters(text));
  });

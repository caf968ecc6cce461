// `raft-notebook check-log FILE…`: reads what a real cluster has recorded, and says who led when and whether Raft's properties hold.

import { existsSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { withFlatJson } from '../etcd-logs/flat-json.ts';
import { detectLogFileKind } from '../etcd-logs/kinds.ts';
import { packageRoot } from '../../lib/root.ts';
import type { LineSource } from '../../lib/lines.ts';
import { checkEtcdTraces } from '../etcd-logs/merge.ts';
import { readServerLogs } from '../etcd-logs/server-logs/facts.ts';
import type { LessonLineBuilder, LogLessonTopic } from '../etcd-logs/server-logs/summary.ts';
import { summarizeServerLogs } from '../etcd-logs/server-logs/summary.ts';
import { renderLogReportPage } from '../etcd-logs/page.ts';
import type { SummarySection } from '../../lib/terminal/section.ts';
import { summarizeEtcdTraces } from '../etcd-logs/summary.ts';
import { logChapter, buildTraceFromKeyEvents } from '../etcd-logs/trace.ts';
import { createSubcommand, UsageError } from '../../lib/terminal/flags.ts';
import { assertReplaceable } from '../../lib/terminal/overwrite-guard.ts';
import { openTrace } from '../../lib/stepper/open.ts';
import type { Trace } from '../../lib/trace/trace.ts';
import { buildLessonFileUrl, formatLessonCommand } from './common/lesson-links.ts';
import type { PrintableSummary } from './common/log-files.ts';
import { expandFilePattern, printSummary, openLogSource } from './common/log-files.ts';

/** What logs show. */
export interface LogCheckResult extends Required<PrintableSummary> {
  /** What happened, step by step. Only traces show that. */
  readonly trace?: Trace | undefined;
  readonly placeOf?: (line: number) => string;
}

const chapter = '14-operations';

/** The heading of that chapter's lesson that explains each topic. */
export const logTopicHeadings: Readonly<Record<LogLessonTopic, string>> = {
  'slow disk': 'A slow disk',
  'lost disk': 'A node loses its disk',
  'lost majority': 'A majority is gone',
  'broken link': 'One broken link',
  'reading logs': 'Read a real log',
};

const anchorOf = (topic: LogLessonTopic) =>
  logTopicHeadings[topic].toLowerCase().replaceAll(' ', '-');

const lessonLine: LessonLineBuilder = (topic) => [
  'lesson',
  formatLessonCommand(chapter, anchorOf(topic)),
  { linkText: logTopicHeadings[topic], address: buildLessonFileUrl(chapter, anchorOf(topic)) },
];

/** The lesson names its logs by their path in a checkout. In a project, only the package has them. */
const orInPackage = (pattern: string) =>
  dirname(pattern) === `chapters/${chapter}/logs` && !existsSync(dirname(pattern))
    ? join(packageRoot, pattern)
    : pattern;

/** Checks logs of one cluster: traces of etcd's library, or etcd's ordinary logs. */
export async function checkLogs(
  patterns: readonly string[],
  wantsSteps = false,
): Promise<LogCheckResult> {
  const given = patterns.map(orInPackage).flatMap(expandFilePattern);
  const files = [...new Map(given.map((file) => [resolve(file), file])).values()];
  const isShort = new Set(files.map((file) => basename(file))).size === files.length;
  const traces: LineSource[] = [];
  const ordinary: LineSource[] = [];
  const quiet: string[] = [];
  for (const file of files) {
    const name = file === '-' ? 'standard input' : isShort ? basename(file) : file;
    const source = withFlatJson(await openLogSource(file, name));
    const kind = await detectLogFileKind(source);
    if (kind.is === 'other') {
      throw new UsageError(
        `${file === '-' ? name : file}: ${kind.says} See: npx raft-notebook notebook etcd-logs`,
      );
    }
    if (kind.is === 'quiet') quiet.push(`${name}: ${kind.says}`);
    else (kind.is === 'trace' ? traces : ordinary).push(source);
  }
  if (traces.length + ordinary.length === 0) throw new UsageError(quiet[0]);
  if (traces[0] && ordinary[0]) {
    throw new UsageError(
      `${traces[0].name} is a trace of etcd's library, and ${ordinary[0].name} is an ordinary log. Check each kind by itself.`,
    );
  }
  const result = await (traces[0] ? checkTraces(traces, wantsSteps) : checkOrdinary(ordinary));
  if (quiet.length === 0) return result;
  const unused: SummarySection = { heading: 'Not used', lines: quiet.map((says) => ['', says]) };
  return { ...result, summary: [...result.summary, unused] };
}

const namesOf = (sources: readonly LineSource[]) => sources.map(({ name }) => name).join(', ');

async function checkTraces(
  sources: readonly LineSource[],
  wantsSteps: boolean,
): Promise<LogCheckResult> {
  const { report, story } = await checkEtcdTraces(sources, wantsSteps);
  const { events, nodes, timeline } = report;
  const count = `${nodes.length} ${nodes.length === 1 ? 'node' : 'nodes'}`;
  return {
    title: `${namesOf(sources)}: ${events} events of ${count} (${nodes.join(' ')})`,
    summary: summarizeEtcdTraces(report),
    trace: story && buildTraceFromKeyEvents(story, report, namesOf(sources)),
    placeOf: timeline.formatLocation,
  };
}

const checkOrdinary = async (sources: readonly LineSource[]): Promise<LogCheckResult> => ({
  title: `${namesOf(sources)}: ${sources.length === 1 ? 'an ordinary log' : 'ordinary logs'} of etcd`,
  summary: summarizeServerLogs(await readServerLogs(sources), lessonLine),
});

interface Flags {
  readonly steps?: true;
  readonly page?: string;
}

export const command = createSubcommand(
  'check-log',
  "Checks etcd's logs or traces of its Raft library: who led when, and whether the properties of Raft hold. Exit code 1 if one is broken.",
)
  .argument('[files...]', 'the logs of one cluster, plain or gzipped; - or none reads a pipe')
  .option('--steps', 'step through what happened')
  .option('--page <file>', 'write a page with a diagram of what happened')
  .action(async (given: readonly string[], { steps, page }: Flags) => {
    if (given.length === 0 && process.stdin.isTTY) {
      throw new UsageError(
        'Name a log, or send one through a pipe. See: npx raft-notebook notebook etcd-logs',
      );
    }
    const files = given.length > 0 ? given : ['-'];
    if (steps && files.includes('-')) {
      throw new UsageError('--steps needs the keyboard, so it cannot read a pipe. Name a file.');
    }
    if (page !== undefined && !existsSync(dirname(page))) {
      throw new UsageError(`--page can't write ${page}: there is no folder ${dirname(page)}.`);
    }
    if (page !== undefined) assertReplaceable(page, 'page', files);
    // To tell the story of a long log takes as long as to check it.
    const result = await checkLogs(files, steps === true || page !== undefined);
    const { title, summary, trace, placeOf } = result;
    if (steps && !trace) {
      throw new UsageError(
        "--steps needs a trace of etcd's library. Ordinary logs show too little for it.",
      );
    }
    if (page !== undefined) {
      writeFileSync(page, renderLogReportPage(title, summary, trace, placeOf));
    }
    if (summary.some(({ isBad }) => isBad)) process.exitCode = 1;
    if (trace && steps) return openTrace(logChapter, trace);
    printSummary(result);
  });

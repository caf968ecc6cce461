// `raft-notebook check-log FILE…` reads what a real etcd cluster has recorded, and reports who led
// when and whether Raft's properties hold. There are two kinds of input: traces of etcd's Raft
// library, which record its events, and the ordinary logs of etcd servers, which show much less.
// The analysis itself is in apps/etcd-logs.

import { existsSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { withFlatJson } from '../etcd-logs/flat-json.ts';
import { detectLogFileKind } from '../etcd-logs/kinds.ts';
import { packageRoot } from '../../lib/files/root.ts';
import type { LineSource } from '../../lib/files/lines.ts';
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

export interface LogCheckResult extends Required<PrintableSummary> {
  /**
   * What happened, in the format of our own recorded runs. Ordinary logs show too little for it.
   */
  readonly trace?: Trace | undefined;
  /** Formats the location in the input files of a line that the report cites. */
  readonly formatLocation?: (line: number) => string;
}

interface Flags {
  readonly steps?: true;
  readonly page?: string;
}

/** The chapter whose lesson the reports link to. */
const lessonChapter = '14-operations';

/** The heading in that lesson that explains each topic. */
export const logTopicHeadings: Readonly<Record<LogLessonTopic, string>> = {
  'slow disk': 'A slow disk',
  'lost disk': 'A node loses its disk',
  'lost majority': 'A majority is gone',
  'broken link': 'One broken link',
  'reading logs': 'Read a real log',
};

export const command = createSubcommand(
  'check-log',
  "Checks etcd's server logs, or traces from its Raft library. Reports which node was the leader when, and whether Raft's properties hold. The exit code is 1 if a property is violated.",
)
  .argument(
    '[files...]',
    'the log files of one cluster, plain or gzipped; pass `-` or no files to read standard input',
  )
  .option('--steps', 'step through what happened in the cluster')
  .option('--page <file>', 'write an HTML page with a diagram of what happened')
  .action(async (args: readonly string[], flags: Flags) => {
    if (args.length === 0 && process.stdin.isTTY) {
      throw new UsageError(
        'There is no log to check. Pass a log file as an argument, or pipe a log into this command. For instructions, run:\n  npx raft-notebook notebook etcd-logs',
      );
    }
    const files = args.length > 0 ? args : ['-'];
    checkFlags(flags, files);

    // Building a trace from a long log takes as long as checking it, so it is done only on demand.
    const { steps, page } = flags;
    const wantsSteps = steps === true || page !== undefined;
    const result = await checkLogs(files, wantsSteps);
    const { title, summary, trace, formatLocation } = result;
    if (steps && !trace) {
      throw new UsageError(
        "`--steps` needs a trace from etcd's Raft library, because ordinary server logs don't have enough detail to step through.",
      );
    }

    if (page !== undefined) {
      writeFileSync(page, renderLogReportPage(title, summary, trace, formatLocation));
    }
    if (summary.some(({ isBad }) => isBad)) process.exitCode = 1;

    if (trace && steps) return openTrace(logChapter, trace);
    printSummary(result);
  });

function checkFlags({ steps, page }: Flags, files: readonly string[]): void {
  if (steps && files.includes('-')) {
    throw new UsageError(
      '`--steps` needs standard input for the keyboard, so it cannot read the log from a pipe. Pass the log file as an argument.',
    );
  }

  if (page === undefined) return;
  if (!existsSync(dirname(page))) {
    throw new UsageError(
      `The folder ${dirname(page)} does not exist, so \`--page\` cannot write ${page}.`,
    );
  }
  assertReplaceable(page, 'page', files);
}

/**
 * Checks the logs of one cluster, which must all be of one kind. `-` is the standard input. With
 * `wantsSteps`, the result includes a `trace` if the logs allow it.
 */
export async function checkLogs(
  patterns: readonly string[],
  wantsSteps = false,
): Promise<LogCheckResult> {
  const { traces, serverLogs, unusedNotes } = await openLogsByKind(listFiles(patterns));
  // If no file is usable, each has a note that says why.
  if (traces.length + serverLogs.length === 0) throw new UsageError(unusedNotes[0]);
  if (traces[0] && serverLogs[0]) {
    throw new UsageError(
      `Traces and server logs cannot be checked together: ${traces[0].name} is a trace from etcd's Raft library, but ${serverLogs[0].name} is an ordinary server log. Run this command once for each kind.`,
    );
  }

  const result =
    traces.length > 0 ? await checkTraces(traces, wantsSteps) : await checkServerLogs(serverLogs);
  if (unusedNotes.length === 0) return result;

  const unused: SummarySection = {
    heading: 'Not used',
    lines: unusedNotes.map((note) => ['', note]),
  };
  return { ...result, summary: [...result.summary, unused] };
}

/** Expands wildcards, and lists each file once, even if it was named in several ways. */
function listFiles(patterns: readonly string[]): string[] {
  const files = patterns.map(resolveLessonLogs).flatMap(expandFilePattern);
  const filesByAbsolutePath = new Map(files.map((file) => [resolve(file), file]));
  return [...filesByAbsolutePath.values()];
}

/**
 * The lesson names its sample logs by their paths in a checkout. A student's project doesn't have
 * that folder, so there the logs are read from the installed package.
 */
function resolveLessonLogs(pattern: string): string {
  const folder = dirname(pattern);
  const isLessonFolder = folder === `chapters/${lessonChapter}/logs`;
  return isLessonFolder && !existsSync(folder) ? join(packageRoot, pattern) : pattern;
}

async function openLogsByKind(files: readonly string[]) {
  const hasUniqueBasenames = new Set(files.map((file) => basename(file))).size === files.length;
  const traces: LineSource[] = [];
  const serverLogs: LineSource[] = [];
  const unusedNotes: string[] = [];

  for (const file of files) {
    const fullName = file === '-' ? 'standard input' : file;
    const name = hasUniqueBasenames ? basename(fullName) : fullName;
    const source = withFlatJson(await openLogSource(file, name));

    const kind = await detectLogFileKind(source);
    switch (kind.is) {
      case 'trace':
        traces.push(source);
        break;
      case 'ordinary':
        serverLogs.push(source);
        break;
      case 'quiet':
        // This is an ordinary log without any line about elections. `says` explains that.
        unusedNotes.push(`${name}: ${kind.says}`);
        break;
      case 'other':
        throw new UsageError(
          `${fullName}: ${kind.says} For instructions, run:\n  npx raft-notebook notebook etcd-logs`,
        );
    }
  }
  return { traces, serverLogs, unusedNotes };
}

async function checkTraces(
  sources: readonly LineSource[],
  wantsSteps: boolean,
): Promise<LogCheckResult> {
  const { report, story: keyEvents } = await checkEtcdTraces(sources, wantsSteps);
  const { events, nodes, timeline } = report;
  const nodeCount = `${nodes.length} ${nodes.length === 1 ? 'node' : 'nodes'}`;
  return {
    title: `${joinNames(sources)}: ${events} events from ${nodeCount} (${nodes.join(' ')})`,
    summary: summarizeEtcdTraces(report),
    trace: keyEvents && buildTraceFromKeyEvents(keyEvents, report, joinNames(sources)),
    formatLocation: timeline.formatLocation,
  };
}

async function checkServerLogs(sources: readonly LineSource[]): Promise<LogCheckResult> {
  const kind = sources.length === 1 ? 'an ordinary log' : 'ordinary logs';
  return {
    title: `${joinNames(sources)}: ${kind} from etcd`,
    summary: summarizeServerLogs(await readServerLogs(sources), buildLessonLine),
  };
}

const joinNames = (sources: readonly LineSource[]) => sources.map(({ name }) => name).join(', ');

/** Returns a line of the summary: its label, its text in a terminal, and its link in a page. */
const buildLessonLine: LessonLineBuilder = (topic) => {
  const heading = logTopicHeadings[topic];
  const anchor = heading.toLowerCase().replaceAll(' ', '-');
  return [
    'lesson',
    formatLessonCommand(lessonChapter, anchor),
    { linkText: heading, address: buildLessonFileUrl(lessonChapter, anchor) },
  ];
};

// The output that the modes of `stress` share: where the recording of a run goes, the exit code,
// and the report. A report ends with a section "Look closer", which names a page with a diagram of
// the run and the commands that open its recording. The "judge" holds what was concluded from the
// run's messages, and a "names file" tells it what a program calls the fields of Figure 2.

import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { findLessonHeading } from '../../stress/report/lessons.ts';
import type { SummarySection } from '../../../lib/terminal/section.ts';
import type { StressJudge } from '../../stress/judge/judge.ts';
import { readRecordingExcerpt } from '../../stress/report/excerpt.ts';
import { lacksOnlyEntries } from '../../stress/report/elections-only.ts';
import { draftNamesFile } from '../../stress/report/names-draft.ts';
import { parseNameMapping } from '../../stress/judge/names.ts';
import { renderExcerptPage } from '../../stress/report/page.ts';
import type { LessonLinker } from '../../stress/report/lessons.ts';
import type { StressVerdict } from '../../stress/report/summary.ts';
import { summarizeStressRun, computeStressVerdict } from '../../stress/report/summary.ts';
import { readLenientJson } from '../../../lib/terminal/json-file.ts';
import { quoteForShell, formatCommand } from '../../../lib/terminal/format-command.ts';
import { assertReplaceable } from '../../../lib/terminal/overwrite-guard.ts';
import { buildLessonFileUrl, formatLessonCommand } from '../common/lesson-links.ts';
import { printSummary, openLogSource } from '../common/log-files.ts';

export const stressExitCodes = { holds: 0, broken: 1, undecided: 2 };

const lookCloserHeading = 'Look closer';

interface Flags {
  readonly out?: string;
  readonly names?: string;
}

type Lines = SummarySection['lines'];

/** A judged run, with what is needed to write files about it. */
interface JudgedRun {
  readonly judge: StressJudge;
  /** The path of the recording, which may be a pipe. */
  readonly recording: string;
  readonly out: string | undefined;
  /** The JSON of the `--names` file, or else the names that are stored in the recording. */
  readonly names: unknown;
}

/** Returns the exit code for the worst verdict. An interrupted search is at best undecided. */
export function computeExitCode(
  verdicts: readonly (StressVerdict | undefined)[],
  { isInterrupted }: { readonly isInterrupted: boolean },
): number {
  if (verdicts.includes('broken')) return stressExitCodes.broken;
  if (verdicts.includes('undecided') || isInterrupted) return stressExitCodes.undecided;
  return stressExitCodes.holds;
}

/** In a terminal, a report points to a lesson with a command. In a page, it uses a URL. */
export const formatStressLessonCommand: LessonLinker = (topic) =>
  formatLessonCommand(...findLessonHeading(topic));

const buildLessonUrl: LessonLinker = (topic) => buildLessonFileUrl(...findLessonHeading(topic));

/**
 * Makes the folder for a run's results, and returns the path for the recording in it. Without
 * `--out`, the results of a lab (a student's Go code for MIT 6.5840) go to a temporary folder,
 * because the current folder may be the student's.
 */
export function prepareRecordingPath(
  out: string | undefined,
  { isLab }: { readonly isLab: boolean },
): string {
  const fileName = 'recording.jsonl.gz';
  if (out !== undefined) {
    mkdirSync(out, { recursive: true });
    return join(out, fileName);
  }

  // The Swedish locale gives the local time in ISO order, so this is like `2025-03-14-09-26-53`.
  const time = new Date().toLocaleString('sv').replace(/[ :]/g, '-');
  const parent = isLab ? tmpdir() : 'raft-stress';
  const prefix = isLab ? `raft-stress-${time}-` : `${time}-`;
  mkdirSync(parent, { recursive: true });
  return join(mkdtempSync(join(parent, prefix)), fileName);
}

/** Prints the result of a single run, and sets the exit code. */
export async function reportStressRun(
  judge: StressJudge,
  recording: string,
  flags: Flags,
): Promise<void> {
  // The verdict comes first, because the page of a long run takes a while.
  printSummary({
    title: judge.header.program,
    summary: summarizeStressRun(judge, formatStressLessonCommand),
  });
  process.exitCode = stressExitCodes[computeStressVerdict(judge)];
  printSummary({ summary: [await prepareLookCloserSection(judge, recording, flags)] });
}

/**
 * Writes the diagram page and perhaps a draft of a names file, and returns the section that points
 * to them. A file that cannot be written is reported there, so that it doesn't cost the verdict.
 */
export async function prepareLookCloserSection(
  judge: StressJudge,
  recording: string,
  flags: Flags,
  extraLines: Lines = [],
): Promise<SummarySection> {
  const givenNames = flags.names === undefined ? undefined : readLenientJson(flags.names);
  const names = givenNames ?? judge.header.names;

  // The commands need --names only if the recording doesn't already store the same names.
  const areNamesRecorded = JSON.stringify(names) === JSON.stringify(judge.header.names);
  const namesFlag = areNamesRecorded ? '' : ` --names ${quoteForShell(flags.names ?? '')}`;
  const args = `${quoteForShell(recording)}${namesFlag}`;
  const commands: Lines = [
    ...extraLines,
    ['notebook', `${formatCommand('notebook')} ${args}`],
    ['recording', `${formatCommand('stress')} ${args}`],
  ];

  const run = { judge, recording, out: flags.out, names };
  const pathOrError = await writeDiagramPage(run, commands).catch(describeWriteError);
  const draftLines = offerNamesDraft(run);
  return {
    heading: lookCloserHeading,
    lines: [['diagram', pathOrError], ...commands, ...draftLines],
  };
}

/** Returns the path of the page. */
async function writeDiagramPage(run: JudgedRun, commands: Lines): Promise<string> {
  const { judge, recording, names } = run;
  if (!statSync(recording).isFile()) {
    throw new Error('the recording came from a pipe, which can be read only once');
  }

  const source = await openLogSource(recording, basename(recording));
  const excerpt = await readRecordingExcerpt(
    source,
    judge,
    buildLessonUrl,
    parseNameMapping(names),
  );

  const page = join(makeOutputFolder(run), 'moment.html');
  assertReplaceable(page, 'page');
  writeFileSync(
    page,
    renderExcerptPage(excerpt, [{ heading: lookCloserHeading, lines: commands }]),
  );
  return page;
}

/** Writes a draft of a names file if that could help, and returns the lines that explain it. */
function offerNamesDraft(run: JudgedRun): Lines {
  const { judge, recording, names } = run;
  // The judge has understood enough to find a bug.
  if (judge.finding) return [];
  // The lab has sent no log entries, and its votes are understood, so names would add no checks.
  if (lacksOnlyEntries(judge)) return [];

  const draft = draftNamesFile(judge, parseNameMapping(names));
  if (draft === undefined) return [];
  // A recording from a pipe can't be judged again.
  if (!statSync(recording).isFile()) return [];

  try {
    const file = writeDraft(makeOutputFolder(run), draft);
    return [
      [
        'names',
        `A draft of the file for \`--names\` is in ${file}. Lines with a question mark are ignored. Check each of those lines against your code, and either remove the question mark or enter the correct name. Then run:`,
      ],
      ['', `${formatCommand('stress')} ${quoteForShell(recording)} --names ${quoteForShell(file)}`],
    ];
  } catch (error) {
    return [['names', describeWriteError(error)]];
  }
}

function makeOutputFolder({ out, recording }: JudgedRun): string {
  const folder = out ?? dirname(realpathSync(recording));
  mkdirSync(folder, { recursive: true });
  return folder;
}

const describeWriteError = (error: unknown) =>
  `not written: ${error instanceof Error ? error.message : String(error)}`;

/**
 * The user may have edited an earlier draft, so no file is replaced. This returns the first of
 * `names-draft.json`, `names-draft-2.json`, and so on that is new or has the same text.
 */
function writeDraft(folder: string, text: string): string {
  for (let number = 1; ; number++) {
    const suffix = number === 1 ? '' : `-${number}`;
    const file = join(folder, `names-draft${suffix}.json`);
    if (!existsSync(file)) writeFileSync(file, text, { flag: 'wx' });
    // A file that was just written passes this test, too.
    if (statSync(file).isFile() && readFileSync(file, 'utf8') === text) return file;
  }
}

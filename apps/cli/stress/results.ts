// Prints the result of a stress run, and how to look closer: its moment as a page, and in the notebook.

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
import { summarizeStressRun, computeStressVerdict } from '../../stress/report/summary.ts';
import { readLenientJson } from '../../../lib/terminal/json-file.ts';
import { quoteForShell, formatCommand } from '../../../lib/terminal/format-command.ts';
import { assertReplaceable } from '../../../lib/terminal/overwrite-guard.ts';
import { buildLessonFileUrl, formatLessonCommand } from '../common/lesson-links.ts';
import { printSummary, openLogSource } from '../common/log-files.ts';

export const stressExitCodes = { holds: 0, broken: 1, undecided: 2 };

/** For a terminal. */
export const formatStressLessonCommand: LessonLinker = (topic) =>
  formatLessonCommand(...findLessonHeading(topic));

const lessonOf: LessonLinker = (topic) => buildLessonFileUrl(...findLessonHeading(topic));

interface Flags {
  readonly out?: string;
  readonly names?: string;
}

/** Makes the folder for the results. For a lab, it is a temporary one, because the current folder may be the student's. */
export function prepareRecordingPath(out: string | undefined, isLab: boolean): string {
  mkdirSync(out ?? (isLab ? tmpdir() : 'raft-stress'), { recursive: true });
  const time = new Date().toLocaleString('sv').replace(/[ :]/g, '-');
  const start = isLab ? join(tmpdir(), `raft-stress-${time}-`) : join('raft-stress', `${time}-`);
  return join(out ?? mkdtempSync(start), 'recording.jsonl.gz');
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

/** Writes the page, and says where everything is, with `more` commands. A page that cannot be written must not cost the verdict. */
export async function prepareLookCloserSection(
  judge: StressJudge,
  recording: string,
  flags: Flags,
  more: SummarySection['lines'] = [],
): Promise<SummarySection> {
  const names = flags.names === undefined ? undefined : readLenientJson(flags.names);
  const isRecorded =
    JSON.stringify(names ?? judge.header.names) === JSON.stringify(judge.header.names);
  const given = `${quoteForShell(recording)}${isRecorded ? '' : ` --names ${quoteForShell(flags.names ?? '')}`}`;
  const heading = 'Look closer';
  const commands = [
    ...more,
    ['notebook', `${formatCommand('notebook')} ${given}`],
    ['recording', `${formatCommand('stress')} ${given}`],
  ] as const;
  const madeFolder = () => {
    const folder = flags.out ?? dirname(realpathSync(recording));
    mkdirSync(folder, { recursive: true });
    return folder;
  };
  const draftLines = (): SummarySection['lines'] => {
    const draft =
      judge.finding || lacksOnlyEntries(judge)
        ? undefined
        : draftNamesFile(judge, parseNameMapping(names ?? judge.header.names));
    if (draft === undefined || !statSync(recording).isFile()) return [];
    try {
      const file = writeDraft(madeFolder(), draft);
      return [
        [
          'names',
          `${file} is a draft. A line with a question mark is not used: check it against your code, and remove the mark or put in the right name. Then run:`,
        ],
        [
          '',
          `${formatCommand('stress')} ${quoteForShell(recording)} --names ${quoteForShell(file)}`,
        ],
      ];
    } catch (error) {
      return [['names', notWritten(error)]];
    }
  };
  const write = async () => {
    if (!statSync(recording).isFile()) throw new Error('a pipe can be read only once');
    const source = await openLogSource(recording, basename(recording));
    const moment = await readRecordingExcerpt(
      source,
      judge,
      lessonOf,
      parseNameMapping(names ?? judge.header.names),
    );
    const page = join(madeFolder(), 'moment.html');
    assertReplaceable(page, 'page');
    writeFileSync(page, renderExcerptPage(moment, [{ heading, lines: commands }]));
    return page;
  };
  const diagram = await write().catch(notWritten);
  return { heading, lines: [['diagram', diagram], ...commands, ...draftLines()] };
}

const notWritten = (error: unknown) =>
  `not written: ${error instanceof Error ? error.message : String(error)}`;

/** The user may have edited an earlier draft, so no file is replaced. */
function writeDraft(folder: string, text: string): string {
  for (let number = 1; ; number++) {
    const file = join(folder, `names-draft${number === 1 ? '' : `-${number}`}.json`);
    if (!existsSync(file)) writeFileSync(file, text, { flag: 'wx' });
    if (statSync(file).isFile() && readFileSync(file, 'utf8') === text) return file;
  }
}

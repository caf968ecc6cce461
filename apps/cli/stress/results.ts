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
import { placeOf } from '../../stress/report/lessons.ts';
import type { Section } from '../../../lib/terminal/section.ts';
import type { Judge } from '../../stress/judge/judge.ts';
import { momentIn } from '../../stress/report/moment.ts';
import { lacksOnlyEntries } from '../../stress/report/elections-only.ts';
import { namesDraft } from '../../stress/report/names-draft.ts';
import { namesIn } from '../../stress/judge/names.ts';
import { momentPage } from '../../stress/report/page.ts';
import type { LessonOf } from '../../stress/report/lessons.ts';
import { summarizeStressRun, verdictOf } from '../../stress/report/summary.ts';
import { readJson } from '../../../lib/terminal/json-file.ts';
import { quoted, typed } from '../../../lib/terminal/typed.ts';
import { mustBeReplaceable } from '../../../lib/terminal/output.ts';
import { addressOf, commandFor } from '../common/lesson-links.ts';
import { printSummary, sourceOf } from '../common/log-files.ts';

export const exitCodes = { holds: 0, broken: 1, undecided: 2 };

/** For a terminal. */
export const lessonCommand: LessonOf = (topic) => commandFor(...placeOf(topic));

const lessonOf: LessonOf = (topic) => addressOf(...placeOf(topic));

interface Flags {
  readonly out?: string;
  readonly names?: string;
}

/** Makes the folder for the results. For a lab, it is a temporary one, because the current folder may be the student's. */
export function newRecording(out: string | undefined, isLab: boolean): string {
  mkdirSync(out ?? (isLab ? tmpdir() : 'raft-stress'), { recursive: true });
  const time = new Date().toLocaleString('sv').replace(/[ :]/g, '-');
  const start = isLab ? join(tmpdir(), `raft-stress-${time}-`) : join('raft-stress', `${time}-`);
  return join(out ?? mkdtempSync(start), 'recording.jsonl.gz');
}

/** Prints the result of a single run, and sets the exit code. */
export async function report(judge: Judge, recording: string, flags: Flags): Promise<void> {
  // The verdict comes first, because the page of a long run takes a while.
  printSummary({ title: judge.header.program, summary: summarizeStressRun(judge, lessonCommand) });
  process.exitCode = exitCodes[verdictOf(judge)];
  printSummary({ summary: [await lookCloser(judge, recording, flags)] });
}

/** Writes the page, and says where everything is, with `more` commands. A page that cannot be written must not cost the verdict. */
export async function lookCloser(
  judge: Judge,
  recording: string,
  flags: Flags,
  more: Section['lines'] = [],
): Promise<Section> {
  const names = flags.names === undefined ? undefined : readJson(flags.names);
  const isRecorded =
    JSON.stringify(names ?? judge.header.names) === JSON.stringify(judge.header.names);
  const given = `${quoted(recording)}${isRecorded ? '' : ` --names ${quoted(flags.names ?? '')}`}`;
  const heading = 'Look closer';
  const commands = [
    ...more,
    ['notebook', `${typed('notebook')} ${given}`],
    ['recording', `${typed('stress')} ${given}`],
  ] as const;
  const madeFolder = () => {
    const folder = flags.out ?? dirname(realpathSync(recording));
    mkdirSync(folder, { recursive: true });
    return folder;
  };
  const draftLines = (): Section['lines'] => {
    const draft =
      judge.finding || lacksOnlyEntries(judge)
        ? undefined
        : namesDraft(judge, namesIn(names ?? judge.header.names));
    if (draft === undefined || !statSync(recording).isFile()) return [];
    try {
      const file = writeDraft(madeFolder(), draft);
      return [
        [
          'names',
          `${file} is a draft. A line with a question mark is not used: check it against your code, and remove the mark or put in the right name. Then run:`,
        ],
        ['', `${typed('stress')} ${quoted(recording)} --names ${quoted(file)}`],
      ];
    } catch (error) {
      return [['names', notWritten(error)]];
    }
  };
  const write = async () => {
    if (!statSync(recording).isFile()) throw new Error('a pipe can be read only once');
    const source = await sourceOf(recording, basename(recording));
    const moment = await momentIn(source, judge, lessonOf, namesIn(names ?? judge.header.names));
    const page = join(madeFolder(), 'moment.html');
    mustBeReplaceable(page, 'page');
    writeFileSync(page, momentPage(moment, [{ heading, lines: commands }]));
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

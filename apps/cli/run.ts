// `raft-notebook run 3`: opens a chapter in the stepper, one of its challenges, or a recorded run.

import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../lib/root.ts';
import type { StepperFlags } from '../../lib/stepper/open.ts';
import { openStepper, withStepperFlags } from '../../lib/stepper/open.ts';
import { createSubcommand, UsageError } from '../../lib/terminal/flags.ts';
import { loadChapterByName, parseChapterName } from './common/chapter-names.ts';
import type { ChapterFlags } from './common/open-chapter.ts';
import {
  openChapterWithFlags,
  refuseChallengeAndLogs,
  withChapterFlags,
} from './common/open-chapter.ts';

const stepper = withStepperFlags(
  createSubcommand(
    'run',
    'Steps through the scenarios of a chapter, or through a recorded run, or plays a challenge. Press ? to see the keys.',
  ).argument(
    '<what>',
    'a chapter, such as 3 or voting; a trace file; or the name of a myth, or of a run that a verdict names',
  ),
);

export const command = withChapterFlags(stepper).action(
  async (what: string, flags: ChapterFlags) => {
    const trace = traceAt(what);
    if (trace === undefined) {
      return openChapterWithFlags(await loadChapterByName(parseChapterName(what)), flags);
    }
    const asked = (['own', 'exercise'] as const).find((flag) => flags[flag]);
    if (asked) throw new UsageError(`--${asked} needs a chapter, not a recorded run.`);
    refuseChallengeAndLogs(flags, 'a recorded run');
    return openFile(trace, flags);
  },
);

/** The file that is meant, if it is not a chapter. */
function traceAt(what: string): string | undefined {
  if (statSync(what, { throwIfNoEntry: false })?.isFile()) return what;
  if (/\.jsonl?(\.gz)?$/i.test(what)) throw new UsageError(`There is no file ${what}.`);
  const name = `${what}.trace.jsonl`;
  const folders = ['myths', 'harm', 'etcd'].map((folder) => join(packageRoot, 'traces', folder));
  const folder = folders.find((each) => existsSync(each) && readdirSync(each).includes(name));
  return folder && join(folder, name);
}

async function openFile(file: string, flags: StepperFlags): Promise<void> {
  const { readTrace } = await import('../../lib/trace/files.ts');
  const { header } = readTrace(file);
  const { chapterOf, variantMyths } =
    header.myth === undefined ? {} : await import('../../myths/myths.ts');
  const myth = variantMyths?.find(({ name }) => name === header.myth);
  const chapter =
    myth && chapterOf ? chapterOf(myth) : await loadChapterByName(parseChapterName(header.chapter));
  return openStepper(chapter, { ...flags, trace: file });
}

// Opens a trace as a live run.

import { findMismatchStep } from '../../../../lib/chapter/replay.ts';
import type { Chapter, Scenario } from '../../../../lib/chapter/scenario.ts';
import { resolveChapterNode } from '../../../../lib/chapter/scenario.ts';
import { describeFileTooLarge } from '../../../../lib/saved-text.ts';
import { maxTraceBytes, parseTrace } from '../../../../lib/trace/format.ts';
import { normalizeTrace } from '../../../../lib/trace/readable.ts';
import { openFileAsSource } from '../platform/file-source.ts';
import type { LiveRun } from './live-run.ts';
import { createLiveRun } from './live-run.ts';
import { RecordedNode } from './recorded-node.ts';

/** The run in a reader's file, gzipped or not. Throws if it is no trace. */
export async function readLiveRunFromFile(
  file: File,
  chapters: readonly Chapter[],
): Promise<LiveRun> {
  if (file.size > maxTraceBytes) {
    throw new Error(`${file.name}: ${describeFileTooLarge(maxTraceBytes, file.size)}`);
  }
  const batches = [];
  try {
    for await (const lines of (await openFileAsSource(file)).lines()) batches.push(lines);
  } catch (error) {
    throw new Error(`${file.name} is damaged, or too large for a trace.`, { cause: error });
  }
  return parseLiveRun(batches.flat().join('\n'), file.name, chapters);
}

/** The run of a trace, with the acts that it records. Throws TraceError if the text is no trace. */
export function parseLiveRun(text: string, name: string, chapters: readonly Chapter[]): LiveRun {
  const trace = normalizeTrace(parseTrace(text, name));
  const { header, steps } = trace;
  const chapter = chapters.find((each) => each.name === header.chapter);
  if (!chapter) throw new Error(`${name}: there is no chapter ${header.chapter}`);
  const { scenario, title, about, nodes, variant, clockRates, seed, outcome, given } = header;
  const { story, sites, shows, turningPoints = [] } = header;
  const recorded: Scenario = {
    ...{ name: scenario, title, about, nodes, outcome },
    ...(variant !== undefined && { variant }),
    ...(clockRates && { clockRates }),
    ...(seed !== undefined && { seed }),
    ...(given && { start: header.initial }),
    ...(story && { story }),
    ...(sites && { sites }),
    ...(shows && { shows }),
    script(run) {
      const name = () =>
        run.turningPoints.push(...turningPoints.filter(({ step }) => step === run.steps));
      name();
      for (const { act, note, question, prologue, disk } of steps) {
        const perform = () =>
          disk === 'destroyed' && act.type === 'crash' ? run.destroy(act.node) : run.act(act);
        if (disk === 'stalls') run.stallDisk();
        if (note !== undefined) run.note(note);
        if (question) run.ask(question.asks, question.answer);
        if (prologue) run.prologue(perform);
        else perform();
        name();
      }
    },
  };
  // A run that was graded shows what a student's nodes did, and not ours.
  const isOwn = findMismatchStep(trace, resolveChapterNode(chapter, header)) !== undefined;
  return {
    ...createLiveRun(chapter, recorded),
    without: header.without ? [header.without] : [],
    ...(isOwn && { own: new RecordedNode(trace) }),
  };
}

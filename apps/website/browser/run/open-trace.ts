// Turns a trace, which is a recorded run, into a live run that the reader can step through and take
// over. It does so by building a scenario whose script repeats the recorded acts.

import { UndecodableFile } from '../../../../lib/files/decode.ts';
import { findMismatchStep } from '../../../../lib/chapter/replay.ts';
import type { Chapter, Scenario } from '../../../../lib/chapter/scenario.ts';
import { listChapterProperties, resolveChapterNode } from '../../../../lib/chapter/scenario.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import { describeFileTooLarge } from '../../../../lib/files/saved-text.ts';
import { maxTraceBytes, parseTrace } from '../../../../lib/trace/format.ts';
import { normalizeTrace } from '../../../../lib/trace/readable.ts';
import type { Trace } from '../../../../lib/trace/trace.ts';
import { openFileAsSource } from '../platform/file-source.ts';
import type { LiveRun } from './live-run.ts';
import { createLiveRun } from './live-run.ts';
import { RecordedNode } from './recorded-node.ts';
import { withRubric } from './rubrics.ts';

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
    if (error instanceof UndecodableFile) throw error;
    throw new Error(`The file ${file.name} is damaged or is too large to open as a trace.`, {
      cause: error,
    });
  }
  return parseLiveRun(batches.flat().join('\n'), file.name, chapters);
}

/** The run of a trace, with the acts that it records. Throws TraceError if the text is no trace. */
export function parseLiveRun(text: string, name: string, chapters: readonly Chapter[]): LiveRun {
  const trace = normalizeTrace(parseTrace(text, name));
  const { header } = trace;
  const chaptersWithRubrics = chapters.map(withRubric);
  const chapter = chaptersWithRubrics.find((each) => each.name === header.chapter);
  if (!chapter) {
    throw new Error(`The trace ${name} refers to chapter ${header.chapter}, which does not exist.`);
  }

  // A run may violate a property of another chapter, so we prefer its own, but look in all.
  const violatedProperty = [chapter, ...chaptersWithRubrics]
    .flatMap(listChapterProperties)
    .find((property) => property.name === header.outcome.violates);
  const scenario = { ...buildScenario(trace), ...(violatedProperty && { violatedProperty }) };

  const live = {
    ...createLiveRun(chapter, scenario),
    without: header.without ? [header.without] : [],
  };
  // A trace from the grader shows what a student's node did, which our node may not reproduce.
  // Such a run gets its `own` node, which repeats the recorded answers.
  const differsFromOurNode =
    findMismatchStep(trace, resolveChapterNode(chapter, header)) !== undefined;
  return differsFromOurNode ? { ...live, own: new RecordedNode(trace) } : live;
}

function buildScenario(trace: Trace): Scenario {
  const { header } = trace;
  const { title, about, nodes, outcome, variant, clockRates, seed, story, sites, shows } = header;
  return {
    name: header.scenario,
    title,
    about,
    nodes,
    outcome,
    // A setting that the trace lacks must be absent, and not undefined.
    ...(variant !== undefined && { variant }),
    ...(clockRates && { clockRates }),
    ...(seed !== undefined && { seed }),
    ...(header.given && { start: header.initial }),
    ...(story && { story }),
    ...(sites && { sites }),
    ...(shows && { shows }),
    script: (run) => repeatSteps(run, trace),
  };
}

/** Repeats each act, along with the notes, questions, and turning points that the author added. */
function repeatSteps(run: Run, { header, steps }: Trace): void {
  const turningPoints = header.turningPoints ?? [];
  const addTurningPoints = () =>
    run.turningPoints.push(...turningPoints.filter(({ step }) => step === run.steps));

  addTurningPoints();
  for (const { act, note, question, prologue, disk } of steps) {
    if (disk === 'stalls') run.stallDisk();
    if (note !== undefined) run.note(note);
    if (question) run.ask(question.asks, question.answer);

    const perform = () =>
      disk === 'destroyed' && act.type === 'crash' ? run.destroy(act.node) : run.act(act);
    if (prologue) run.prologue(perform);
    else perform();
    addTurningPoints();
  }
}

// Lets the stepper, our viewer for runs, show a student's node in place of ours. A scenario is a
// scripted run of a chapter. We record it with our node, and then repeat its timeouts, requests,
// and faults with the student's. The result is an "opening": the options with which the stepper is
// opened.

import { Printout, rememberPrints } from '../../lib/grader/diagnose/printed-output.ts';
import { ThrownError } from '../../lib/student-code/errors.ts';
import { Sandbox } from '../../lib/grader/sandbox/sandbox.ts';
import { isRecord } from '../../lib/node/canonical.ts';
import type { RaftNode } from '../../lib/node/contract.ts';
import { bundleWithSourceMap } from '../../lib/grader/sandbox/bundle.ts';
import { withStandIns } from '../../lib/grader/judge/stand-ins.ts';
import { describeStandIns } from '../../lib/grader/judge/reference.ts';
import { dropFiredRulesIfDifferent } from '../../lib/grader/render/trace.ts';
import { listUnwrittenRules } from '../../lib/exercise/unfinished.ts';
import { describeAuthorship } from '../../lib/exercise/authorship.ts';
import { linkSubmittedSource } from '../../lib/student-code/submitted.ts';
import type { StepperOptions } from '../../lib/stepper/open.ts';
import type { OwnNode } from '../../lib/stepper/own-node.ts';
import { replayLesson } from '../../lib/stepper/own-node.ts';
import type { Chapter, Scenario } from '../../lib/chapter/scenario.ts';
import { recordScenario } from '../../lib/chapter/scenario.ts';
import { listEditedRuleFiles } from '../../lib/chapter/edited-rules.ts';
import { guardChapter } from '../../lib/stepper/edits/guarded-node.ts';
import type { RerunResult } from '../../lib/stepper/edits/rerun.ts';
import {
  rerunLesson,
  describeChangedRuns,
  readStoredTrace,
} from '../../lib/stepper/edits/rerun.ts';
import { UsageError } from '../../lib/terminal/flags.ts';
import { list } from '../../lib/trace/format-values.ts';
import type { Trace } from '../../lib/trace/trace.ts';
import { buildOnEarlierExercises } from './submission/build-on-own-exercises.ts';
import type { OpenedNode, OpenNodeOptions } from './submission/open-node.ts';
import { openNode, startNode } from './submission/open-node.ts';
import type { Submission } from './submission/types.ts';

type StudentView = OwnNode['exercise'];

interface Opening extends Pick<StepperOptions, 'describeChanges'> {
  readonly record: (scenario: Scenario) => Trace;
  readonly exercise: StudentView;
}

interface ExerciseOptions extends Omit<OpenNodeOptions, 'path' | 'assignment' | 'adapt'> {
  /** Builds the exercise on the student's own earlier exercises, instead of on ours. */
  readonly own?: boolean;
}

/** Opens a chapter's exercise, or any other node, for that chapter. Close `opened` afterward. */
export async function loadOpeningFromFile(
  chapter: Chapter,
  path: string,
  { own = false, ...options }: ExerciseOptions = {},
): Promise<Opening & { readonly opened: OpenedNode }> {
  let notes: readonly string[] = [];

  const adapt = async (found: Submission) => {
    const isScript = found.exercises.get(chapter)?.submitted?.kind === 'script';
    if (own && !isScript) {
      throw new UsageError(`\`--own\` needs an exercise in TypeScript, which ${path} is not.`);
    }

    if (!own) return found;

    const built = await buildOnEarlierExercises(found, chapter, path);
    notes = describeAuthorship(built.authorship);
    return built.submission;
  };
  const opened = await openNode({ ...options, path, assignment: chapter, adapt });

  try {
    return { ...(await buildOpening(chapter, opened, notes)), opened };
  } catch (error) {
    await opened.close();
    throw error;
  }
}

/** Builds the opening for a submission that has already been found. */
export async function buildSubmissionOpening(
  chapter: Chapter,
  submission: Submission,
): Promise<Opening> {
  return buildOpening(chapter, await startNode(submission, chapter), []);
}

/** Prepares a node that shares nothing with ours but the contract, such as a capstone. */
export async function loadWholeNodeView(opened: OpenedNode): Promise<StudentView> {
  const printout = new Printout();
  const printing = await opened.openPrinting(printout.print);
  const { node: remembering, ...capture } = rememberPrints(printing, printout);

  const located = withErrorLocations(remembering, await loadTracedCopy(opened));
  const node: RaftNode = {
    init: (...args) => located.init(...args),
    step(before, event) {
      // Without `fired`, no step is explained with one of our rules.
      const { state, effects } = located.step(before, event);
      return { state, effects };
    },
  };
  return { module: undefined, hidden: [], student: { node, byRule: undefined, ...capture } };
}

/** A script's traced copy is slower, but its errors have line numbers. */
async function loadTracedCopy(opened: OpenedNode): Promise<RaftNode | undefined> {
  if (opened.kind !== 'script') return undefined;

  const { program, map } = await bundleWithSourceMap(opened.submitted);
  return Sandbox.loadTraced(program, map).catch(() => undefined);
}

/** Whether the node works on the chapter's state, so that its steps can be compared with ours. */
function followsChapter(chapter: Chapter, { node }: OpenedNode): boolean {
  if (node.byRule()) return true;

  const state: unknown = withErrorLocations(node, undefined).init('A', ['B', 'C']);
  const fields = Object.entries(chapter.node.init('A', ['B', 'C']));
  return isRecord(state) && fields.every(([name, value]) => value === undefined || name in state);
}

/** Returns our recording of a scenario. */
export function readLesson(chapter: Chapter, scenario: Scenario): Trace {
  // In a checkout, the student may have edited our rules, which could change the scenario.
  const edited = listEditedRuleFiles();
  const stored =
    chapter.recorded?.(scenario) ??
    (edited.length > 0 ? readStoredTrace(chapter, scenario) : undefined);
  return stored ?? recordScenario(guardIfEdited(chapter), scenario).trace;
}

/** Rules that the student has edited may throw. */
function guardIfEdited(chapter: Chapter): Chapter {
  const edited = listEditedRuleFiles();
  return edited.length > 0 ? guardChapter(chapter, edited) : chapter;
}

/**
 * The `notes` are put before each scenario's description. A message of the scenario that the
 * student's node does not send is not delivered.
 */
async function buildOpening(
  chapter: Chapter,
  opened: OpenedNode,
  notes: readonly string[],
): Promise<Opening> {
  if (opened.kind !== 'script' || !followsChapter(chapter, opened)) {
    const exercise = await loadWholeNodeView(opened);
    const own = { assignment: chapter, exercise };
    return { exercise, record: (scenario) => replayLesson(own, readLesson(chapter, scenario)) };
  }

  const reference = guardIfEdited(chapter);
  const texts = [...opened.submitted.files.values()].map(({ text }) => text);
  const unwritten = [...new Set(texts.flatMap(listUnwrittenRules))];
  const complete = (node: RaftNode) =>
    withStandIns(chapter.node, { node, rules: opened.node.byRule() });

  const completed = complete(withErrorLocations(opened.node, await loadTracedCopy(opened)));
  // The stepper explains a step with our rules. So a step lists the rules that fired only if our
  // node takes the same step.
  const node = dropFiredRulesIfDifferent(completed.node, reference.node);

  const play = (scenario: Scenario): RerunResult => {
    const {
      header: { variant, ...header },
      steps,
    } = readLesson(chapter, scenario);
    // The "lesson" is our recording of the scenario, which `rerunLesson` repeats with another node.
    const lesson = { header, steps };
    // A scenario may use a variant, an altered node. A correct exercise behaves like the chapter's
    // node instead, so that is what it is compared with.
    const expected =
      variant === undefined ? lesson : rerunLesson(chapter, lesson, reference.node).trace;
    return rerunLesson(chapter, lesson, node, { expected });
  };

  const standInNote = describeStandIns(chapter, unwritten) ?? describeOurStandIns(unwritten);
  const reruns = new Map<Scenario, RerunResult>();
  const playOnce = (scenario: Scenario) => {
    const played = reruns.get(scenario) ?? play(scenario);
    reruns.set(scenario, played);
    return played;
  };
  const recordWithStudentNode = (scenario: Scenario): Trace => {
    const { header, steps } = playOnce(scenario).trace;
    const title = `${header.title}, with your node`;
    const sentences = [...notes, standInNote, header.about];
    return { header: { ...header, title, about: sentences.filter(Boolean).join(' ') }, steps };
  };
  const describeChanges = () => describeChangedRuns(chapter.scenarios.map(playOnce));

  const module = linkSubmittedSource(opened.submitted);
  const printout = new Printout();
  const printing = complete(await opened.openPrinting(printout.print));
  const { printsIn, printsInInit } = rememberPrints(printing.node, printout);
  const student = { node, byRule: completed.rules, printsIn, printsInInit };
  return {
    record: recordWithStudentNode,
    describeChanges,
    exercise: { module, hidden: unwritten, student },
  };
}

function describeOurStandIns(unwritten: readonly string[]): string | undefined {
  if (unwritten.length === 0) return undefined;
  return `A rule that reaches a todo is replaced by ours, as a whole: ${list(unwritten)}.`;
}

/**
 * Adds the file and the line to an error, which a script's `traced` copy knows.
 * Also refuses a faulty `init`.
 */
function withErrorLocations(node: RaftNode, traced: RaftNode | undefined): RaftNode {
  const callWithLocation = <T>(
    call: (each: RaftNode) => T,
    toError: (says: string) => Error,
  ): T => {
    try {
      return call(node);
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      if (!(error instanceof ThrownError)) throw toError(error.message);

      const [known] = error.locations;
      if (known) throw toError(`${error.message} (${known.file}:${known.line})`);

      // Repeat the call on the traced copy, which should throw the same error with its location.
      try {
        if (traced) call(traced);
      } catch (tracedError) {
        const [location] = tracedError instanceof ThrownError ? tracedError.locations : [];
        if (location) throw toError(`${error.message} (${location.file}:${location.line})`);
      }
      throw toError(error.message);
    }
  };
  return {
    init(id, ...more) {
      const state = callWithLocation(
        (each) => each.init(id, ...more),
        (says) => new UsageError(`Your \`init\` function threw an error: ${says}.`),
      );
      // Any other faulty state can be shown, but the narration needs `id` to name the node, and
      // `peers` to count a majority.
      if (isRecord(state) && state.id === id && Array.isArray(state.peers)) return state;
      throw new UsageError(
        'Your `init` function must return a state that includes the `id` it was given and a `peers` array.',
      );
    },
    step: (...args) =>
      callWithLocation(
        (each) => each.step(...args),
        (says) => new Error(says),
      ),
  };
}

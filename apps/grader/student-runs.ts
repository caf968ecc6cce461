// Plays the scenarios of a chapter with a student's own node, for the stepper.

import { readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { loadPrintCapturer } from '../../lib/grader/diagnose/printed-output.ts';
import { ThrownError } from '../../lib/grader/sandbox/errors.ts';
import { Sandbox } from '../../lib/grader/sandbox/sandbox.ts';
import { isRecord } from '../../lib/node/canonical.ts';
import type { RaftNode } from '../../lib/node/contract.ts';
import { bundleWithSourceMap } from '../../lib/grader/sandbox/bundle.ts';
import { dropFiredRulesIfDifferent } from '../../lib/grader/render/trace.ts';
import { findTodoLines } from '../../lib/exercise/gaps.ts';
import { describeAuthorship } from '../../lib/exercise/authorship.ts';
import { linkSubmittedSource, withExerciseText } from '../../lib/grader/sandbox/submitted.ts';
import type { StepperOptions } from '../../lib/stepper/open.ts';
import type { Chapter, Scenario } from '../../lib/chapter/scenario.ts';
import { recordScenario } from '../../lib/chapter/scenario.ts';
import { listEditedRuleFiles } from '../../lib/edited-rules.ts';
import { guardChapter } from '../../lib/stepper/edits/guarded-node.ts';
import type { RerunResult } from '../../lib/stepper/edits/rerun.ts';
import {
  rerunLesson,
  describeChangedRuns,
  readStoredTrace,
} from '../../lib/stepper/edits/rerun.ts';
import { UsageError } from '../../lib/terminal/flags.ts';
import { quoteForShell, formatCommand } from '../../lib/terminal/format-command.ts';
import type { Trace } from '../../lib/trace/trace.ts';
import { buildOnEarlierExercises } from './submission/earlier-exercises.ts';
import { isJunkFile, SubmissionRefusedError } from './intake/items.ts';
import { requireSubmittedNode } from './submission/load.ts';
import type { Submission } from './submission/submissions.ts';
import { openSubmissionAtPath, exerciseTextOf } from './submission/submissions.ts';

/** With `own`, the exercise in the file builds on the student's earlier ones. */
export async function loadOpeningFromFile(chapter: Chapter, file: string, { own = false } = {}) {
  const submission = await openSubmissionAtPath(file, { chapters: [chapter] }).catch(
    async (error: unknown) => {
      throw (
        (error instanceof SubmissionRefusedError && (await adviceOnProgram(file, chapter))) || error
      );
    },
  );
  if (!own) return buildSubmissionOpening(chapter, { ...submission, title: file });
  const built = await buildOnEarlierExercises(submission, chapter, file);
  return buildSubmissionOpening(chapter, built.submission, describeAuthorship(built.authorship));
}

/** The node gets the same timeouts, requests, and faults as ours. A message that it does not send is not delivered. */
export async function buildSubmissionOpening(
  chapter: Chapter,
  submission: Submission,
  notes: readonly string[] = [],
): Promise<Required<Omit<StepperOptions, 'write'>>> {
  const { sandbox, unwritten, loaded } = await sandboxOf(chapter, submission);
  const edited = listEditedRuleFiles();
  const ours = edited.length > 0 ? guardChapter(chapter, edited) : chapter;
  const bundle =
    loaded && 'files' in loaded
      ? await bundleWithSourceMap(loaded, exerciseTextOf(submission, chapter))
      : undefined;
  const traced =
    bundle && (await Sandbox.loadTraced(bundle.program, bundle.map).catch(() => undefined));
  const node = dropFiredRulesIfDifferent(withErrorPlaces(sandbox, traced), ours.node);
  const play = (scenario: Scenario): RerunResult => {
    const stored = edited.length > 0 ? readStoredTrace(chapter, scenario) : undefined;
    const {
      header: { variant, ...header },
      steps,
    } = stored ?? recordScenario(ours, scenario).trace;
    const lesson = { header, steps };
    // A correct exercise behaves like the chapter's node, not like a variant.
    const expected = variant === undefined ? lesson : rerunLesson(chapter, lesson, ours.node).trace;
    return rerunLesson(chapter, lesson, node, { expected });
  };
  const reruns = new Map<Scenario, RerunResult>();
  const rerunOf = (scenario: Scenario) => {
    const played = reruns.get(scenario) ?? play(scenario);
    reruns.set(scenario, played);
    return played;
  };
  const recordOwn = (scenario: Scenario): Trace => {
    const { header, steps } = rerunOf(scenario).trace;
    const title = `${header.title}, with your node`;
    return { header: { ...header, title, about: [...notes, header.about].join(' ') }, steps };
  };
  const describeChanges = () => describeChangedRuns(chapter.scenarios.map(rerunOf));
  const submitted = submission.exercises.get(chapter)?.submitted;
  const module = submitted && 'files' in submitted ? linkSubmittedSource(submitted) : undefined;
  const printer = bundle && (await loadPrintCapturer(bundle.program));
  const student = { node, byRule: sandbox.byRule(), printsIn: printer?.inStep };
  return { record: recordOwn, describeChanges, exercise: { module, hidden: unwritten, student } };
}

/** Adds the file and the line to an error, which only the slower, `traced` copy of the node knows. Also refuses a faulty `init`. */
function withErrorPlaces(node: RaftNode, traced: RaftNode | undefined): RaftNode {
  const placed = <T>(call: (each: RaftNode) => T, toError: (says: string) => Error): T => {
    try {
      return call(node);
    } catch (error) {
      if (!(error instanceof ThrownError)) throw error;
      try {
        if (traced) call(traced);
      } catch (again) {
        const [place] = again instanceof ThrownError ? again.locations : [];
        if (place) throw toError(`${error.message} (${place.file}:${place.line})`);
      }
      throw toError(error.message);
    }
  };
  return {
    init(id, ...more) {
      const state = placed(
        (each) => each.init(id, ...more),
        (says) => new UsageError(`Your init throws an error: ${says}.`),
      );
      // Any other faulty state can be shown, but the story needs `id` to name the node, and `peers` to count a majority.
      if (isRecord(state) && state.id === id && Array.isArray(state.peers)) return state;
      throw new UsageError('Your init must return a state with its id and peers.');
    },
    step: (...given) =>
      placed(
        (each) => each.step(...given),
        (says) => new Error(says),
      ),
  };
}

/** What to do instead, if the path is a program in Python or Go, or a folder with one. */
async function adviceOnProgram(path: string, { name }: Chapter): Promise<UsageError | undefined> {
  const found = statSync(path, { throwIfNoEntry: false });
  const files = found?.isDirectory()
    ? readdirSync(path)
        .filter((name) => !isJunkFile({ name }))
        .map((each) => join(path, each))
    : [path];
  const file = found && files.find((each) => /(\.py|(?<!_test)\.go)$/.test(each));
  if (file === undefined) return undefined;
  const { build, exec = '' } = (await import('./capstone.ts')).inferProgramFlags(file);
  const flags = `${build === undefined ? '' : `--build ${quoteForShell(build)} `}--exec ${quoteForShell(exec)}`;
  return new UsageError(
    `--exercise takes only TypeScript or JavaScript. Grade ${file} instead. If it fails, the result has a command that opens that run:\n` +
      `  ${formatCommand('grade')} ${quoteForShell(dirname(file))} ${flags} --chapter ${name}`,
  );
}

async function sandboxOf(chapter: Chapter, submission: Submission) {
  const submitted = submission.exercises.get(chapter)?.submitted;
  const written = exerciseTextOf(submission, chapter);
  if (!submitted || 'command' in submitted || findTodoLines(written).size === 0) {
    return {
      sandbox: await requireSubmittedNode(submitted, submission.title),
      unwritten: [],
      loaded: submitted,
    };
  }
  const { fillInExercise: filledInExercise } = await import('./exercises/exercises.ts');
  const { text, unwritten } = filledInExercise(chapter, written);
  const loaded = withExerciseText(submitted, text);
  return { sandbox: await requireSubmittedNode(loaded, submission.title), unwritten, loaded };
}

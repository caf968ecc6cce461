// Lets the stepper, our viewer for runs, show a chapter's scenarios with a student's node in
// place of ours. A scenario is a scripted run. We record it with our node, and then repeat its
// timeouts, requests, and faults with the student's. The result is an "opening": the options with
// which the stepper is opened.

import { readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { loadPrintCapturer } from '../../lib/grader/diagnose/printed-output.ts';
import { ThrownError } from '../../lib/student-code/errors.ts';
import { Sandbox } from '../../lib/grader/sandbox/sandbox.ts';
import { isRecord } from '../../lib/node/canonical.ts';
import type { RaftNode } from '../../lib/node/contract.ts';
import { bundleWithSourceMap } from '../../lib/grader/sandbox/bundle.ts';
import { withStandIns } from '../../lib/grader/judge/isolated-rule.ts';
import { describeStandIns } from '../../lib/grader/judge/reference.ts';
import { dropFiredRulesIfDifferent } from '../../lib/grader/render/trace.ts';
import { findTodoLines } from '../../lib/exercise/gaps.ts';
import { describeAuthorship } from '../../lib/exercise/authorship.ts';
import { linkSubmittedSource, withExerciseText } from '../../lib/student-code/submitted.ts';
import type { StepperOptions } from '../../lib/stepper/open.ts';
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
import { quoteForShell, formatCommand } from '../../lib/terminal/format-command.ts';
import type { Trace } from '../../lib/trace/trace.ts';
import { buildOnEarlierExercises } from './submission/build-on-own-exercises.ts';
import { isJunkFile, SubmissionRefusedError } from './intake/items.ts';
import { requireSubmittedNode } from './submission/load.ts';
import type { Submission } from './submission/types.ts';
import { openSubmissionAtPath, exerciseTextOf } from './submission/submissions.ts';

/** With `own`, the exercise builds on the student's own earlier exercises, instead of on ours. */
export async function loadOpeningFromFile(chapter: Chapter, file: string, { own = false } = {}) {
  const submission = await openSubmissionAtPath(file, { chapters: [chapter] }).catch(
    async (error: unknown) => {
      if (!(error instanceof SubmissionRefusedError)) throw error;
      throw (await adviseOnExternalProgram(file, chapter)) ?? error;
    },
  );
  if (!own) return buildSubmissionOpening(chapter, { ...submission, title: file });
  const built = await buildOnEarlierExercises(submission, chapter, file);
  return buildSubmissionOpening(chapter, built.submission, describeAuthorship(built.authorship));
}

/**
 * Builds the opening for a submission. The `notes` are put before each scenario's description. A
 * message of the scenario that the student's node does not send is not delivered.
 */
export async function buildSubmissionOpening(
  chapter: Chapter,
  submission: Submission,
  notes: readonly string[] = [],
): Promise<Required<Omit<StepperOptions, 'write'>>> {
  const { sandbox, unwritten, loaded } = await loadSandbox(chapter, submission);

  // In a checkout, the student may have edited our rules, too, so those may throw.
  const edited = listEditedRuleFiles();
  const reference = edited.length > 0 ? guardChapter(chapter, edited) : chapter;

  // A script's `traced` copy is slower, but its errors have line numbers.
  const bundle =
    loaded?.kind === 'script'
      ? await bundleWithSourceMap(loaded, exerciseTextOf(submission, chapter))
      : undefined;
  const traced =
    bundle && (await Sandbox.loadTraced(bundle.program, bundle.map).catch(() => undefined));
  const written = { node: sandbox, rules: sandbox.byRule() };
  const completed = chapter.own ? withStandIns(chapter.node, written) : written;
  // The stepper explains a step with our rules. So a step lists the rules that fired only if our
  // node takes the same step.
  const node = dropFiredRulesIfDifferent(
    withErrorLocations(completed.node, traced),
    reference.node,
  );

  const play = (scenario: Scenario): RerunResult => {
    // Edited rules could change the scenario, so then we prefer its stored trace.
    const stored =
      chapter.own?.recorded?.(scenario) ??
      (edited.length > 0 ? readStoredTrace(chapter, scenario) : undefined);
    const {
      header: { variant, ...header },
      steps,
    } = stored ?? recordScenario(reference, scenario).trace;
    // The "lesson" is our recording of the scenario, which `rerunLesson` repeats with another node.
    const lesson = { header, steps };
    // A scenario may use a variant, an altered node. A correct exercise behaves like the chapter's
    // node instead, so that is what it is compared with.
    const expected =
      variant === undefined ? lesson : rerunLesson(chapter, lesson, reference.node).trace;
    return rerunLesson(chapter, lesson, node, { expected });
  };

  const reruns = new Map<Scenario, RerunResult>();
  const playOnce = (scenario: Scenario) => {
    const played = reruns.get(scenario) ?? play(scenario);
    reruns.set(scenario, played);
    return played;
  };
  const recordWithStudentNode = (scenario: Scenario): Trace => {
    const { header, steps } = playOnce(scenario).trace;
    const title = `${header.title}, with your node`;
    const sentences = [...notes, describeStandIns(chapter, unwritten), header.about];
    return { header: { ...header, title, about: sentences.filter(Boolean).join(' ') }, steps };
  };
  const describeChanges = () => describeChangedRuns(chapter.scenarios.map(playOnce));

  const submitted = submission.exercises.get(chapter)?.submitted;
  const module = submitted?.kind === 'script' ? linkSubmittedSource(submitted) : undefined;
  const printer = bundle && (await loadPrintCapturer(bundle.program));
  const student = { node, byRule: completed.rules, printsIn: printer?.inStep };
  return {
    record: recordWithStudentNode,
    describeChanges,
    exercise: { module, hidden: unwritten, student },
  };
}

/**
 * Adds the file and the line to an error, which only the slower, `traced` copy of the node knows.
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
      if (!(error instanceof ThrownError)) throw error;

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

/**
 * If the path is a Python or Go program, or a folder with one, returns an error that says how to
 * grade it instead.
 */
async function adviseOnExternalProgram(
  path: string,
  { name }: Chapter,
): Promise<UsageError | undefined> {
  const stats = statSync(path, { throwIfNoEntry: false });
  const files = stats?.isDirectory()
    ? readdirSync(path)
        .filter((name) => !isJunkFile({ name }))
        .map((each) => join(path, each))
    : [path];
  // A Go file such as raft_test.go is not the program.
  const file = stats && files.find((each) => /(\.py|(?<!_test)\.go)$/.test(each));
  if (file === undefined) return undefined;

  const { build, exec = '' } = (await import('./capstone.ts')).inferProgramFlags(file);
  const buildFlag = build === undefined ? '' : `--build ${quoteForShell(build)} `;
  const flags = `${buildFlag}--exec ${quoteForShell(exec)}`;
  return new UsageError(
    `\`--exercise\` accepts only TypeScript or JavaScript, so it can't run ${file}. To see a run of this program, grade it with the command below. If a run fails, the report will show how to open that run.\n` +
      `  ${formatCommand('grade')} ${quoteForShell(dirname(file))} ${flags} --chapter ${name}`,
  );
}

/**
 * Loads the student's node. Our rules replace those that are still `unwritten`, and `loaded` is the
 * program after that replacement. In an instructor's own chapter, the todos stay in the program.
 */
async function loadSandbox(chapter: Chapter, submission: Submission) {
  const submitted = submission.exercises.get(chapter)?.submitted;
  const written = exerciseTextOf(submission, chapter);
  const todos = [...findTodoLines(written).keys()];
  if (submitted?.kind !== 'script' || todos.length === 0 || chapter.own) {
    return {
      sandbox: await requireSubmittedNode(submitted, submission.title),
      unwritten: todos,
      loaded: submitted,
    };
  }
  const { fillInExercise } = await import('../generate/exercises/exercises.ts');
  const { text, unwritten } = fillInExercise(chapter, written);
  const loaded = withExerciseText(submitted, text);
  return { sandbox: await requireSubmittedNode(loaded, submission.title), unwritten, loaded };
}

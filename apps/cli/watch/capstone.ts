// What `watch` says about the capstone, the Raft that a student writes from scratch. It is graded
// in "stages": the milestones, and then any extensions that were chosen. A stage is "reached" if
// its safety test passes, which lets `watch` go on, and "flawless" if all of our tests pass.
// `nextOf` gives the stage to work on: the first that is not reached, or else the first that is not
// flawless. The "answer" to a save (answer.ts) shows the progress, and the failure in that stage.
// Until that is known, a preliminary answer shows the last failure, if its run still fails.

import { randomInt } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { milestoneHints } from '../../../chapters/capstone/teaching/hints.ts';
import { isFlawless, isReached, nextOf } from '../../../chapters/capstone/teaching/reached.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import type { KnownFailure } from '../../../lib/grader/diagnose/known-failure.ts';
import type { Report, TestResult } from '../../../lib/grader/report/report.ts';
import {
  formatScore,
  findMainFailure,
  isPassed,
  redactHiddenTests,
} from '../../../lib/grader/report/report.ts';
import { formatTextReport } from '../../../lib/grader/report/text.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { applyStyle } from '../../../lib/terminal/text.ts';
import { list } from '../../../lib/trace/format-values.ts';
import { gradeCapstoneStages } from '../../grader/capstone.ts';
import { formatNodeArguments } from '../../grader/debug/node-arguments.ts';
import type { GradingOptions } from '../../grader/grade.ts';
import { findBegunCapstoneFile } from '../../grader/submission/begun-capstone.ts';
import type { OpenNodeOptions } from '../../grader/submission/open-node.ts';
import type { Workers } from '../../grader/jobs/workers.ts';
import type { ProgramFlags } from '../../grader/submission/programs.ts';
import {
  requireCapstoneFolder,
  buildLocalCapstoneGrading,
  describeAllStagesPassed,
  formatCapstoneLessonLine,
  describeReachedStage,
  selectCapstoneStages,
  describeStageTask,
  listStageTests,
  formatStageTitle,
  isInProjectCapstone,
  rememberMilestone,
} from '../grade/capstone.ts';
import type {
  WatchAnswer,
  WatchAnswerBody,
  CheckedSave,
  WatchListener,
  WatchTarget,
} from './answer.ts';
import {
  buildFailureAnswer,
  findBlockingCompilerError,
  buildTestProblem,
  formatProgressDots,
  buildPlainProblem,
  gradeWithDiagnostics,
  withPrintedSample,
  withTypeNotes,
} from './answer.ts';
import { createCourseReloader } from './inputs.ts';
import { LastFailures } from './last-failures.ts';
import { attachProgramSources } from './source.ts';

export async function createCapstoneWatchTarget(
  {
    milestone,
    node,
  }: { readonly milestone: string | undefined; readonly node: string | undefined },
  { features, ...flags }: ProgramFlags & { readonly features?: Assignment },
  workers: Workers,
): Promise<WatchTarget> {
  const path = node ?? requireCapstoneFolder();
  if (!existsSync(path)) throw new UsageError(`The file ${path} does not exist.`);
  const folder = statSync(path).isDirectory() ? path : dirname(path);

  const stages = selectCapstoneStages(milestone === undefined ? [] : [milestone], features);
  const loadCurrentCourse = await createCourseReloader(stages);
  // All saves share one seed, so that an unchanged program keeps its verdict.
  const seed = randomInt(1_000_000);

  /** `--exec` needs a folder. In any other folder, the file that was saved last counts. */
  function locateNode(): string {
    if (flags.exec !== undefined) return folder;
    return folder === path ? (findBegunCapstoneFile(folder) ?? folder) : path;
  }

  // `watch` has already run the node as its user's own work, wherever it is.
  const describeOwnNode = (): OwnNode => ({ path: locateNode(), ...flags, project: folder });

  async function grade(
    chosenStages: readonly Assignment[],
    moreOptions: Partial<GradingOptions> & Pick<WatchListener, 'onMilestone'>,
  ): Promise<Report> {
    const grading = await buildLocalCapstoneGrading(stages, workers, await loadCurrentCourse());
    const program = { path, ...flags, offersDebugger: true };
    const runs = { ...grading.runs, nodeArguments: formatNodeArguments(locateNode(), flags) };
    const options = { ...grading, runs, seed, skipTypes: false, ...moreOptions };
    const onReached = ({ title }: Assignment) => moreOptions.onMilestone?.(title);
    const report = await gradeCapstoneStages(program, chosenStages, options, onReached);
    return attachProgramSources(report, folder);
  }

  const lastFailures = new LastFailures(stages);

  /** Shows the last failure if its run still fails in the same way, and says whether it did. */
  async function showLastFailure({ signal, onEarlyAnswer }: WatchListener): Promise<boolean> {
    if (!onEarlyAnswer) return false;

    for (const [stage, retries] of lastFailures.list()) {
      const report = await grade([stage], { retries, skipTypes: true, signal });
      const test = listStageTests(stage, report).find(({ isMain }) => isMain);
      if (!test) continue;

      onEarlyAnswer(buildPreliminaryAnswer(stage, test, describeOwnNode()));
      return true;
    }
    return false;
  }

  async function gradeAllStages(listener: WatchListener): Promise<CheckedSave> {
    const failures = new Map<Assignment, KnownFailure>();
    const onKnownFailure = (stage: Assignment, failure: KnownFailure) => {
      failures.set(stage, failure);
    };
    const checked = await gradeWithDiagnostics(listener, (observers) =>
      grade(stages, { ...observers, onKnownFailure }),
    );
    if (!listener.signal?.aborted) lastFailures.update(checked.report, failures);
    return checked;
  }

  // The most stages that any save has passed. It is undefined until the first check has ended.
  let bestCount: number | undefined;

  async function check(listener: WatchListener): Promise<WatchAnswer> {
    // A failure that the student may be reading gives way only to a type error, or to the answer.
    const showsFailure = await showLastFailure(listener);
    const { signal, onTypeErrors } = listener;
    const checked = await gradeAllStages(
      showsFailure ? { signal, ...(onTypeErrors && { onTypeErrors }) } : listener,
    );

    const answer = buildCapstoneAnswer(stages, checked, describeOwnNode());
    if (listener.signal?.aborted) return answer;
    if (isInProjectCapstone(path)) rememberMilestone(stages, checked.report);

    const passedCount = countPassedStages(stages, checked.report);
    const isRecord = bestCount !== undefined && passedCount > bestCount;

    // A record is announced only if the stage to work on directly follows the passed stages.
    // Otherwise, a stage in between has a failing test. If all stages are passed, both sides of the
    // comparison are undefined.
    const next = nextOf(stages, checked.report.tests);
    const hasFlawBeforeNext = next !== stages[passedCount];
    const newlyPassed = isRecord && !hasFlawBeforeNext ? stages[passedCount - 1] : undefined;

    // A compiler error postpones the announcement to a later save, so the record stays as it is.
    const failureInPassedStage = undefined;
    if (newlyPassed && findBlockingCompilerError(checked, failureInPassedStage)) return answer;

    bestCount = Math.max(bestCount ?? 0, passedCount);
    // After the last stage, there is no `next`, and the ordinary answer has the good news.
    if (!newlyPassed || !next) return answer;

    // Right after a stage is passed, it is no surprise that the next one fails. So that failure
    // waits for a key or for another save.
    const announcement: WatchAnswer = {
      progress: `${applyStyle('strong', 'Capstone')} · ${formatProgressDots(passedCount, stages.length)} reached`,
      ...announcePassedStage(newlyPassed, next, checked.report),
      commands: ['Save again to see what the next milestone still needs.'],
      nextMilestone: answer,
    };
    return withTypeNotes(announcement, checked);
  }

  const script = folder === path ? resolve(path, 'raft.ts') : resolve(path);
  return { name: path, folder, scripts: [script], check };
}

/** Counts the flawless stages before the first stage with a failure. */
function countPassedStages(stages: readonly Assignment[], { tests }: Report): number {
  if (!nextOf(stages, tests)) return stages.length;
  return stages.findIndex((stage) => !isFlawless(stage, tests));
}

function announcePassedStage(
  passed: Assignment,
  next: Assignment,
  report: Report,
): WatchAnswerBody {
  const problem = buildPlainProblem(
    `Your node passes ${passed.title}.`,
    `Next is ${next.title}. ${next.adds}`,
  );
  return withPrintedSample({ kind: 'solved', problem }, report);
}

type OwnNode = Omit<OpenNodeOptions, 'assignment'>;

/** One run can't tell the progress or the points, so this answer has neither. */
const buildPreliminaryAnswer = (
  stage: Assignment,
  test: TestResult,
  ownNode: OwnNode,
): WatchAnswer => ({
  ...explainStageFailure(stage, test, ownNode),
  progress: `${applyStyle('strong', 'Preliminary')}: ${stage.title} still fails as before`,
});

function buildCapstoneAnswer(
  stages: readonly Assignment[],
  checked: CheckedSave,
  ownNode: OwnNode,
): WatchAnswer {
  const { report } = checked;
  const next = nextOf(stages, report.tests);
  const reached = stages.filter((stage) => isReached(stage, report.tests));
  const title = applyStyle('strong', 'Capstone');
  const tests = formatTestList(reached, next, report);

  const body = explainStage(next, stages, checked, ownNode);
  const error = findBlockingCompilerError(checked, next ? body.problem : undefined);
  if (error) return { ...error, progress: title, tests };

  const answer = {
    ...withTypeNotes(body, checked),
    progress: [title, ...describeProgress(stages, reached, next, report)].join(' · '),
    tests,
  };
  const otherFlawedStages = reached
    .filter((stage) => stage !== next && !isFlawless(stage, report.tests))
    .map((stage) => `${stage.title} (${formatScore(listStageTests(stage, report))})`);
  if (otherFlawedStages.length === 0) return answer;
  return { note: `A test still fails in ${list(otherFlawedStages)}.`, ...answer };
}

/** Explains the failure in the stage to work on, or says that all stages are passed. */
function explainStage(
  next: Assignment | undefined,
  stages: readonly Assignment[],
  checked: CheckedSave,
  ownNode: OwnNode,
): WatchAnswerBody {
  const { report, typeCheckerCrash } = checked;
  const tests = next ? listStageTests(next, report) : [];
  const test = findMainFailure(tests) ?? tests.find((each) => !isPassed(each));
  if (!next || !test) {
    if (typeCheckerCrash) return { kind: 'wrong', problem: typeCheckerCrash };

    const problem = buildPlainProblem(
      describeAllStagesPassed(stages, report),
      formatCapstoneLessonLine(),
    );
    return withPrintedSample({ kind: 'solved', problem }, report);
  }

  const failure = explainStageFailure(next, test, ownNode);
  // `isMain` marks the failure that the grader wants the student to look at first.
  const hasFailingRunOrLine = test.isMain || test.line !== undefined;
  if (hasFailingRunOrLine) return failure;

  // Otherwise, the node has hardly begun this stage, so its author needs to see the task.
  return {
    ...failure,
    problem: { ...buildTestProblem(test), background: describeStageTask(next) },
  };
}

function explainStageFailure(stage: Assignment, test: TestResult, ownNode: OwnNode) {
  const failure = buildFailureAnswer(test, { ownNode: { ...ownNode, assignment: stage } });
  return withMilestoneHints(failure, stage);
}

/** Adds the hints of the `hint` command after the failure's own. An extension has none. */
function withMilestoneHints(failure: WatchAnswerBody, stage: Assignment): WatchAnswerBody {
  const texts = milestoneHints[stage.name];
  if (!texts || failure.problem?.isStopped) return failure;

  const general = texts.map((text, position) => ({
    heading: `General hint ${position + 1} of ${texts.length} for ${stage.title}.`,
    text,
    answer: [],
  }));
  const hints = [...(failure.hints ?? []), ...general];
  return { ...failure, hints, milestoneHintCount: general.length };
}

/** Returns the parts of the line of progress. */
function describeProgress(
  stages: readonly Assignment[],
  reached: readonly Assignment[],
  next: Assignment | undefined,
  report: Report,
): string[] {
  const bar = `${formatProgressDots(reached.length, stages.length)} reached`;
  if (!next) return [bar];

  const score = formatScore(listStageTests(next, report));
  if (!reached.includes(next)) return [bar, `${formatStageTitle(next)}: ${score}`];

  // All stages are reached, but a test fails. A full bar would look like success.
  const warning = applyStyle('bad', `${next.title} fails a test`);
  return [`${warning}: ${score}`, `${reached.length} of ${stages.length} reached`];
}

function formatTestList(
  reached: readonly Assignment[],
  next: Assignment | undefined,
  report: Report,
): string {
  const reachedLines = reached.map((stage) => describeReachedStage(stage, report)).join('');
  const options = { color: true, isList: true, ...(next && { only: next.name }) };
  if (!next || reached.includes(next)) {
    return reachedLines + formatTextReport(redactHiddenTests(report), options);
  }

  // The check has stopped at this stage, but `grade` may give points for later ones.
  const stageList = formatTextReport({ ...report, tests: listStageTests(next, report) }, options);
  return `${reachedLines}${stageList}These points are for ${next.title} alone. To see your total, use \`grade\`.\n`;
}

// What `watch` says about the capstone: the milestones that are reached, and the failure in the one to work on.

import { randomInt } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { isFlawless, isReached, nextOf } from '../../../chapters/capstone/teaching/reached.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import {
  formatScore,
  findMainFailure,
  redactHiddenTests,
} from '../../../lib/grader/report/report.ts';
import { formatTextReport } from '../../../lib/grader/report/text.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { applyStyle } from '../../../lib/terminal/text.ts';
import { list } from '../../../lib/trace/format-values.ts';
import { gradeCapstoneStages } from '../../grader/capstone.ts';
import type { Workers } from '../../grader/jobs/workers.ts';
import type { ProgramFlags } from '../../grader/submission/programs.ts';
import { parsePathOrMilestone } from '../common/choose-milestone.ts';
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
} from '../grade/capstone.ts';
import type { WatchAnswer, WatchAnswerBody, CheckedSave, WatchTarget } from './answer.ts';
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
import { attachProgramSources } from './source.ts';

/** The failure in the stage to work on. */
function findingIn(stages: readonly Assignment[], checked: CheckedSave): WatchAnswerBody {
  const { report, typeCheckerCrash } = checked;
  const next = nextOf(stages, report.tests);
  const test = next && findMainFailure(listStageTests(next, report));
  if (!test && typeCheckerCrash) return { kind: 'wrong', problem: typeCheckerCrash };
  if (!test) {
    return withPrintedSample(
      {
        kind: 'solved',
        problem: buildPlainProblem(
          describeAllStagesPassed(stages, report),
          formatCapstoneLessonLine(),
        ),
      },
      report,
    );
  }
  const failure = buildFailureAnswer(test);
  // A node without a failing run or a faulty line has hardly begun this stage, so its author needs the task.
  return test.isMain || test.line !== undefined
    ? failure
    : { ...failure, problem: { ...buildTestProblem(test), background: describeStageTask(next) } };
}

function answerTo(stages: readonly Assignment[], checked: CheckedSave): WatchAnswer {
  const { report } = checked;
  const next = nextOf(stages, report.tests);
  const finding = findingIn(stages, checked);
  const error = findBlockingCompilerError(checked, next && finding.problem);
  const reached = stages.filter((stage) => isReached(stage, report.tests));
  const bar = `${formatProgressDots(reached.length, stages.length)} reached`;
  const score = next && formatScore(listStageTests(next, report));
  // A full bar would look like success.
  const progress =
    next && reached.includes(next)
      ? [
          `${applyStyle('bad', `${next.title} fails a test`)}: ${score}`,
          `${reached.length} of ${stages.length} reached`,
        ]
      : [bar, ...(next ? [`${formatStageTitle(next)}: ${score}`] : [])];
  const losses = reached
    .filter((stage) => stage !== next && !isFlawless(stage, report.tests))
    .map((stage) => `${stage.title} (${formatScore(listStageTests(stage, report))})`);
  return {
    ...(!error && losses.length > 0 && { note: `A test still fails in ${list(losses)}.` }),
    ...(error ?? withTypeNotes(finding, checked)),
    progress: [applyStyle('strong', 'Capstone'), ...(error ? [] : progress)].join(' · '),
    tests:
      reached.map((stage) => describeReachedStage(stage, report)).join('') +
      formatTextReport(redactHiddenTests(report), {
        color: true,
        isList: true,
        ...(next && { only: next.name }),
      }),
    passes: next === undefined,
  };
}

export async function createCapstoneWatchTarget(
  given: string | undefined,
  { features, ...flags }: ProgramFlags & { readonly features?: Assignment },
  workers: Workers,
): Promise<WatchTarget> {
  const { path = requireCapstoneFolder(), milestone } = parsePathOrMilestone(given);
  if (!existsSync(path)) throw new UsageError(`There is no file ${path}.`);
  const folder = statSync(path).isDirectory() ? path : dirname(path);
  const stages = selectCapstoneStages(milestone ? [milestone] : [], features);
  const currentCourse = await createCourseReloader(stages);
  const seed = randomInt(1_000_000);
  /** The most stages that a save has passed. */
  let best: number | undefined;
  const check: WatchTarget['check'] = async (listener) => {
    const grading = await buildLocalCapstoneGrading(stages, workers, await currentCourse());
    const options = { ...grading, seed, skipTypes: false };
    const work = { path, ...flags, offersDebugger: true };
    const checked = await gradeWithDiagnostics(listener, (told) =>
      gradeCapstoneStages(work, stages, { ...options, ...told }, ({ title }) =>
        told.onMilestone?.(title),
      ).then((graded) => attachProgramSources(graded, folder)),
    );
    const { report } = checked;
    // The stage that this save has passed has no failing run.
    const error = findBlockingCompilerError(checked, undefined);
    const next = nextOf(stages, report.tests);
    const count = next
      ? stages.findIndex((stage) => !isFlawless(stage, report.tests))
      : stages.length;
    const passed =
      count > (best ?? count) && next === stages[count] ? stages[count - 1] : undefined;
    const answer = answerTo(stages, checked);
    if (listener.signal?.aborted || (passed && error)) return answer;
    best = Math.max(best ?? 0, count);
    if (!passed || !next) return answer;
    // For the save that passes a stage, it is no news that the next one fails.
    const news: WatchAnswer = {
      progress: `${applyStyle('strong', 'Capstone')} · ${formatProgressDots(count, stages.length)} reached`,
      ...withPrintedSample(
        {
          kind: 'solved',
          problem: buildPlainProblem(
            `Your node passes ${passed.title}.`,
            `Next is ${next.title}. ${next.adds}`,
          ),
        },
        report,
      ),
      commands: ['Save again to see what is still missing.'],
      nextMilestone: answer,
    };
    return withTypeNotes(news, checked);
  };
  const scripts = [folder === path ? resolve(path, 'raft.ts') : resolve(path)];
  return { name: path, folder, scripts, check };
}

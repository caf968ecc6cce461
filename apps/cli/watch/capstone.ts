// What `watch` says about the capstone: the milestones that are reached, and the failure in the one to work on.

import { randomInt } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { isFlawless, isReached, nextOf } from '../../../chapters/capstone/teaching/reached.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import {
  formatScore,
  mainFailureOf,
  redactHiddenTests,
} from '../../../lib/grader/report/report.ts';
import { writeText } from '../../../lib/grader/report/text.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { styled } from '../../../lib/terminal/text.ts';
import { list } from '../../../lib/trace/words.ts';
import { gradeStages } from '../../grader/capstone.ts';
import type { Workers } from '../../grader/jobs/workers.ts';
import type { ProgramFlags } from '../../grader/submission/programs.ts';
import { afterCapstone } from '../common/choose-milestone.ts';
import {
  capstoneFolder,
  ownGrading,
  sayDone,
  sayLesson,
  sayStage,
  stagesFor,
  taskOf,
  testsIn,
  titleOf,
} from '../grade/capstone.ts';
import type { Answer, AnswerBody, Checked, Watched } from './answer.ts';
import {
  aboutFailure,
  compilerErrorIn,
  problemOf,
  progressBar,
  saying,
  withCompilerError,
  withSample,
  withTypeNotes,
} from './answer.ts';
import { followCourse } from './inputs.ts';
import { withSources } from './source.ts';

/** The failure in the stage to work on. */
function findingIn(stages: readonly Assignment[], checked: Checked): AnswerBody {
  const { report, typeCheckerCrash } = checked;
  const next = nextOf(stages, report.tests);
  const test = next && mainFailureOf(testsIn(next, report));
  if (!test && typeCheckerCrash) return { kind: 'wrong', problem: typeCheckerCrash };
  if (!test)
    return withSample(
      { kind: 'solved', problem: saying(sayDone(stages, report), sayLesson()) },
      report,
    );
  const failure = aboutFailure(test);
  // A node without a failing run or a faulty line has hardly begun this stage, so its author needs the task.
  return test.isMain || test.line !== undefined
    ? failure
    : { ...failure, problem: { ...problemOf(test), background: taskOf(next) } };
}

function answerTo(stages: readonly Assignment[], checked: Checked): Answer {
  const { report } = checked;
  const next = nextOf(stages, report.tests);
  const finding = findingIn(stages, checked);
  const error = compilerErrorIn(checked, next && finding.problem);
  const reached = stages.filter((stage) => isReached(stage, report.tests));
  const bar = `${progressBar(reached.length, stages.length)} reached`;
  const score = next && formatScore(testsIn(next, report));
  // A full bar would look like success.
  const progress =
    next && reached.includes(next)
      ? [
          `${styled('bad', `${next.title} fails a test`)}: ${score}`,
          `${reached.length} of ${stages.length} reached`,
        ]
      : [bar, ...(next ? [`${titleOf(next)}: ${score}`] : [])];
  const losses = reached
    .filter((stage) => stage !== next && !isFlawless(stage, report.tests))
    .map((stage) => `${stage.title} (${formatScore(testsIn(stage, report))})`);
  return {
    ...(!error && losses.length > 0 && { note: `A test still fails in ${list(losses)}.` }),
    ...(error ?? withTypeNotes(finding, checked)),
    progress: [styled('strong', 'Capstone'), ...(error ? [] : progress)].join(' · '),
    tests:
      reached.map((stage) => sayStage(stage, report)).join('') +
      writeText(redactHiddenTests(report), {
        color: true,
        isList: true,
        ...(next && { only: next.name }),
      }),
    passes: next === undefined,
  };
}

export async function watchedCapstone(
  given: string | undefined,
  { features, ...flags }: ProgramFlags & { readonly features?: Assignment },
  workers: Workers,
): Promise<Watched> {
  const { path = capstoneFolder(), milestone } = afterCapstone(given);
  if (!existsSync(path)) throw new UsageError(`There is no file ${path}.`);
  const folder = statSync(path).isDirectory() ? path : dirname(path);
  const stages = stagesFor(milestone ? [milestone] : [], features);
  const currentCourse = await followCourse(stages);
  const seed = randomInt(1_000_000);
  /** The most stages that a save has passed. */
  let best: number | undefined;
  const check: Watched['check'] = async (listener) => {
    const grading = await ownGrading(stages, workers, await currentCourse());
    const options = { ...grading, seed, skipTypes: false };
    const work = { path, ...flags, offersDebugger: true };
    const checked = await withCompilerError(listener, (told) =>
      gradeStages(work, stages, { ...options, ...told }, ({ title }) =>
        told.onMilestone?.(title),
      ).then((graded) => withSources(graded, folder)),
    );
    const { report } = checked;
    // The stage that this save has passed has no failing run.
    const error = compilerErrorIn(checked, undefined);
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
    const news: Answer = {
      progress: `${styled('strong', 'Capstone')} · ${progressBar(count, stages.length)} reached`,
      ...withSample(
        {
          kind: 'solved',
          problem: saying(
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

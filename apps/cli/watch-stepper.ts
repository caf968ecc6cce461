// Opens the run that `watch` complains about in the stepper.

import type { Chapter } from '../../lib/chapter/scenario.ts';
import { recordRun } from '../../lib/chapter/scenario.ts';
import type { TriedStep } from '../../lib/exercise/steps.ts';
import { sayRun, sayStep } from '../../lib/exercise/steps.ts';
import type { Exercise } from '../../lib/stepper/exercise.ts';
import { forExercise, unsolved } from '../../lib/stepper/exercise.ts';
import { viewOf } from '../../lib/stepper/keys.ts';
import type { Scene } from '../../lib/stepper/scene.ts';
import { momentOfStep, sceneOf } from '../../lib/stepper/scene.ts';
import { stageOf } from '../../lib/stepper/stage.ts';
import { stepThrough } from '../../lib/stepper/terminal.ts';
import { parseTrace } from '../../lib/trace/format.ts';
import { chapterNamed, chapterNameFrom } from './chapter-names.ts';

/** Without a step, it opens at the last one. */
export async function openFailure(text: string, step = Infinity, own?: Exercise): Promise<void> {
  const trace = parseTrace(text, 'the failing run');
  const chapter = await chapterNamed(chapterNameFrom(trace.header.chapter));
  const scene = forExercise(sceneOf(chapter, trace), own ?? unsolved(chapter));
  await show(scene, momentOfStep(scene.moments, Math.min(step, trace.header.steps)));
}

/** The run of a step of the exercise, as far as the student's node gets. */
export async function openStep(
  chapter: Chapter,
  tried: TriedStep,
  exercise: Exercise,
): Promise<void> {
  if (!exercise.own) return;
  const about = {
    chapter: chapter.name,
    scenario: `step-${tried.number}`,
    title: sayStep(tried),
    about: sayRun(tried).join(' '),
    ...(tried.step.shows && { shows: tried.step.shows }),
    outcome: { says: tried.wrong ?? tried.step.about, nodes: {} },
  };
  const { trace } = recordRun(about, exercise.own.node, tried.step, (run) => {
    for (const act of tried.acts) run.attempt(act);
  });
  await show(forExercise(sceneOf(chapter, trace), exercise));
}

function show(scene: Scene, moment?: number): Promise<void> {
  const at = () => stageOf(scene);
  return stepThrough({ count: 1, at }, { stage: at(), view: viewOf(0, moment), hints: 0 });
}

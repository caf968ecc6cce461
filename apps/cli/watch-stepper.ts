// Opens the run that `watch` complains about in the stepper.

import type { Chapter } from '../../lib/chapter/scenario.ts';
import { recordRun } from '../../lib/chapter/scenario.ts';
import type { Problem } from '../../lib/exercise/problem.ts';
import type { TriedStep } from '../../lib/exercise/steps.ts';
import { sayRun, sayStep } from '../../lib/exercise/steps.ts';
import { asSentence } from '../../lib/grader/describe/sentences.ts';
import type { RaftNode } from '../../lib/node/contract.ts';
import type { Exercise } from '../../lib/stepper/exercise.ts';
import { forExercise, unsolved } from '../../lib/stepper/exercise.ts';
import { viewOf } from '../../lib/stepper/keys.ts';
import type { Scene } from '../../lib/stepper/scene.ts';
import { momentOfStep, sceneOf } from '../../lib/stepper/scene.ts';
import { stageOf } from '../../lib/stepper/stage.ts';
import { stepThrough } from '../../lib/stepper/terminal.ts';
import { parseTrace } from '../../lib/trace/format.ts';
import type { Trace } from '../../lib/trace/trace.ts';
import { chapterNamed, chapterNameFrom } from './chapter-names.ts';

/** Without a step, it opens at the last one. */
export async function openFailure(
  text: string,
  problem: Problem,
  step = Infinity,
  own?: Exercise,
): Promise<void> {
  const trace = tellingOnly(problem, parseTrace(text, 'the failing run'), step);
  const chapter = await chapterNamed(chapterNameFrom(trace.header.chapter));
  const scene = forExercise(sceneOf(chapter, trace), own ?? unsolved(chapter));
  await show(scene, momentOfStep(scene.moments, Math.min(step, trace.header.steps)));
}

/** A trace has the full verdict. This puts in its place what the screen of `watch` has said. */
export function tellingOnly({ says, facts, answer }: Problem, trace: Trace, step: number): Trace {
  if (!answer) return trace;
  const { story, steps } = trace.header;
  const told = [says, ...facts.map((fact) => asSentence(fact.replace(/\.$/, '')))].join(' ');
  const findings = [
    { step: Math.min(step, steps), title: 'What the grader has found', says: told },
  ];
  return {
    ...trace,
    header: { ...trace.header, findings, ...(story && { story: { ...story, teaches: '' } }) },
  };
}

/** The run of a step of the exercise, at its end, where a value is wrong. */
export async function openStep(
  chapter: Chapter,
  tried: TriedStep,
  exercise: Exercise,
): Promise<void> {
  if (!exercise.own) return;
  const scene = forExercise(sceneOfStep(chapter, tried, exercise.own.node), exercise);
  await show(scene, momentOfStep(scene.moments, tried.acts.length));
}

export function sceneOfStep(chapter: Chapter, tried: TriedStep, node: RaftNode): Scene {
  const about = {
    chapter: chapter.name,
    scenario: `step-${tried.number}`,
    title: sayStep(tried),
    about: sayRun(tried).join(' '),
    ...(tried.step.shows && { shows: tried.step.shows }),
    outcome: {
      says: tried.works ? tried.step.about : `What should happen: ${tried.step.about}`,
      nodes: {},
    },
  };
  const { trace } = recordRun(about, node, tried.step, (run) => {
    for (const act of tried.acts) run.attempt(act);
    if (tried.wrong !== undefined) run.turningPoint('The run goes wrong', tried.wrong);
  });
  return sceneOf(chapter, trace);
}

function show(scene: Scene, moment: number): Promise<void> {
  const at = () => stageOf(scene);
  return stepThrough({ count: 1, at }, { stage: at(), view: viewOf(0, moment), hints: 0 });
}

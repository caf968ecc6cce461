// How far an exercise has come: which of its steps are written, and whether their runs work with the student's rules.

import { sayViolation } from '../checks/property.ts';
import { Run } from '../cluster/run.ts';
import type { Act } from '../cluster/step.ts';
import type { RaftNode } from '../node/contract.ts';
import type { Chapter, ExerciseStep } from '../chapter/scenario.ts';
import { miss, Missed } from '../trials/trial.ts';
import { listsRules, findTodoLines } from './gaps.ts';

export interface TriedStep {
  readonly step: ExerciseStep;
  /** From 1. */
  readonly number: number;
  /** Undefined while one of its rules has a todo, because then the run would show our rules. */
  readonly works: boolean | undefined;
  /** If it does not work: the value that is wrong at the end of its run, as a sentence. */
  readonly wrong?: string;
  /** The run, as far as it went. */
  readonly acts: readonly Act[];
}

/** Several times the longest run of our own nodes. */
const maxSteps = 500;

export function playStep(step: ExerciseStep, node: RaftNode): Omit<TriedStep, 'step' | 'number'> {
  let acts: readonly Act[] = [];
  try {
    const run = new Run(node, step);
    acts = run.acts;
    run.listen(() => {
      if (run.violation) miss(sayViolation(run.violation).slice(0, -1));
      if (run.steps > maxSteps) miss(`After ${maxSteps} steps, the nodes still send messages`);
    });
    step.play(run);
    return { works: true, acts };
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    // Otherwise, a message or a timer is missing.
    const wrong = error instanceof Missed ? `${why}.` : `The run cannot go on. ${why}.`;
    return { works: false, wrong, acts };
  }
}

/** The steps that this file has. A node that is not a list of rules has none. */
const stepsOf = ({ steps = [] }: Chapter, text: string): readonly ExerciseStep[] =>
  listsRules(text) ? steps : [];

/** The steps without a todo. A student may write them in any order. */
export function writtenSteps(chapter: Chapter, text: string): readonly ExerciseStep[] {
  const todos = findTodoLines(text);
  return stepsOf(chapter, text).filter(({ rules }) => !rules.some((rule) => todos.has(rule)));
}

/** `node` runs the exercise, with our rules wherever a todo is left. Without it, no step is tried. */
export function triedSteps(chapter: Chapter, text: string, node?: RaftNode): TriedStep[] {
  const written = writtenSteps(chapter, text);
  return stepsOf(chapter, text).map((step, place) => ({
    step,
    number: place + 1,
    ...(node && written.includes(step) ? playStep(step, node) : { works: undefined, acts: [] }),
  }));
}

/** The first step that is written and does not work. */
export const brokenIn = (steps: readonly TriedStep[]): TriedStep | undefined =>
  steps.find(({ works }) => works === false);

/** `Step 1 works: A write reaches the followers` */
export const sayStep = ({ step, number, works }: TriedStep): string =>
  `Step ${number}${works === undefined ? '' : works ? ' works' : ' does not work yet'}: ${step.goal}`;

/** What is wrong in the run of a step, if anything, and what should happen in it. */
export const sayRun = ({ step, wrong }: TriedStep): string[] => [
  ...(wrong === undefined ? [] : [wrong]),
  `The run to get working: ${step.about}`,
];

/** The step to speak of: the first whose run fails, or else the last that works, until a rule of the next one is written. */
export function newsIn(steps: readonly TriedStep[], text: string): TriedStep | undefined {
  const todos = findTodoLines(text);
  const last = steps.findLast(({ works }) => works);
  const isFresh = steps[last?.number ?? 0]?.step.rules.every((rule) => todos.has(rule)) ?? true;
  return brokenIn(steps) ?? (isFresh ? last : undefined);
}

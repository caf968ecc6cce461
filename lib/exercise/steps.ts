// How far an exercise has come: which of its steps are written, and whether their runs work with the student's rules.

import { lacksStep } from '../../compat/revisions.ts';
import { Run } from '../cluster/run.ts';
import type { Act } from '../cluster/step.ts';
import type { RaftNode } from '../node/contract.ts';
import type { Chapter, ExerciseStep } from '../chapter/scenario.ts';
import { importsFinished, listsRules, todosIn } from './gaps.ts';

export interface TriedStep {
  readonly step: ExerciseStep;
  /** From 1. */
  readonly number: number;
  /** Undefined while one of its rules has a todo, because then the run would show our rules. */
  readonly works: boolean | undefined;
  /** The run, as far as it went. */
  readonly acts: readonly Act[];
}

/** Several times the longest run of our own nodes. */
const maxSteps = 500;

export function playStep(
  step: ExerciseStep,
  node: RaftNode,
): { readonly works: boolean; readonly acts: readonly Act[] } {
  let acts: readonly Act[] = [];
  try {
    const run = new Run(node, step);
    acts = run.acts;
    run.listen(() => {
      if (run.violation || run.steps > maxSteps) throw new Error('the run cannot go on');
    });
    return { works: step.works(run), acts };
  } catch {
    // A message or a timer is missing, or a rule throws. The grader's verdict explains that.
    return { works: false, acts };
  }
}

/** The steps that this file has. A node that is not a list of rules has none. */
function stepsOf(chapter: Chapter, text: string): readonly ExerciseStep[] {
  const { steps = [] } = chapter;
  const isAsked = ({ rules }: ExerciseStep) =>
    importsFinished(text) || !lacksStep(chapter, rules, text);
  return listsRules(text) ? steps.filter(isAsked) : [];
}

/** The steps without a todo. A student may write them in any order. */
export function writtenSteps(chapter: Chapter, text: string): readonly ExerciseStep[] {
  const todos = todosIn(text);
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

/** The step to speak of: the first whose run fails, or else the last that works, until a rule of the next one is written. */
export function newsIn(steps: readonly TriedStep[], text: string): TriedStep | undefined {
  const todos = todosIn(text);
  const last = steps.findLast(({ works }) => works);
  const isFresh = steps[last?.number ?? 0]?.step.rules.every((rule) => todos.has(rule)) ?? true;
  return brokenIn(steps) ?? (isFresh ? last : undefined);
}

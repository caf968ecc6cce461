// Takes what a student has written to the two workers, and makes a verdict of their answers.

import { gapsOf, todosIn } from '../../../../lib/exercise/gaps.ts';
import type { Texts } from '../../../../lib/exercise/rule-code.ts';
import type { TriedStep } from '../../../../lib/exercise/steps.ts';
import { brokenIn, triedSteps } from '../../../../lib/exercise/steps.ts';
import type { Mistake } from '../../../../lib/grader/compiler-errors/mistakes.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import { Sandbox } from '../../../../lib/grader/sandbox/sandbox.ts';
import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import { inSite } from '../in-site.ts';
import { Asked } from './ask.ts';
import type { Completion } from './completions.ts';
import type { ExerciseData } from './exercise-data.ts';
import type { Exercise, Judged } from './grading-worker.ts';
import type { Checked, TypeQuestion } from './types.ts';

/** A student's rules, ready to run, and what the grader says about them. */
export interface Tried extends Judged {
  readonly text: string;
  readonly node: RaftNode;
  readonly steps: readonly TriedStep[];
  /** What they were judged against. */
  readonly assignment: Assignment;
  /** Whether only the shortest runs were played, and the rest goes on. */
  readonly isFirstLook: boolean;
}

export type Verdict = { readonly mistakes: readonly Mistake[] } & (
  | { readonly kind: 'loading' }
  /** Every rule is still to be written, so there is nothing to judge. */
  | { readonly kind: 'untouched' }
  /** The text has a syntax error. */
  | { readonly kind: 'unreadable' }
  | { readonly kind: 'error'; readonly message: string }
  /** It is being judged, and nothing is known yet but its type errors. */
  | { readonly kind: 'checking' }
  | {
      readonly kind: 'judged';
      /** What the verdict is about. */
      readonly tried: Tried;
      /** Each milestone that was judged, in order. A chapter has one. */
      readonly stages: readonly Tried[];
      readonly isSolved: boolean;
    }
);

export class Checker {
  readonly data: Promise<ExerciseData>;
  /** Each asks for all that those before it do, so those that have once passed every test are left out. */
  private ahead: readonly [Assignment, ...Assignment[]];
  private readonly types: Asked<TypeQuestion>;
  private readonly startRuns: () => Asked<Exercise>;
  private runs: Asked<Exercise>;
  private readonly ready: Promise<unknown>;

  /** `file` is the exercise. */
  constructor(assignments: readonly [Assignment, ...Assignment[]], file: string) {
    const start = (name: string) => new Worker(inSite(`workshop/${name}.js`), { type: 'module' });
    const load = async <Content>(file: string) => {
      const response = await fetch(inSite(file)).catch(() => undefined);
      if (!response?.ok) throw new Error('The checker could not be loaded. Reload the page.');
      return (await response.json()) as Content;
    };
    this.ahead = assignments;
    this.types = new Asked(start('types'));
    this.startRuns = () => new Asked(start('grading-worker'));
    this.runs = this.startRuns();
    this.data = load<ExerciseData>(file.replace(/ts$/, 'json'));
    this.ready = Promise.all([this.data, load<Texts>('workshop/language.json')]).then(
      ([open, language]) => this.types.ask({ open, language }),
    );
  }

  async complete(text: string, at: number): Promise<readonly Completion[]> {
    await this.ready;
    return this.types.ask({ complete: text, at });
  }

  async check(text: string): Promise<Checked> {
    await this.ready;
    return this.types.ask({ check: text });
  }

  /** `tell` hears what is known before the end. The signal cancels the work, and then this throws. */
  async judge(
    text: string,
    checked: Checked,
    signal: AbortSignal,
    tell: (verdict: Verdict) => void,
  ): Promise<Verdict> {
    const { mistakes, program } = checked;
    const todos = todosIn(text).size;
    if (program === '') return { kind: 'unreadable', mistakes };
    const [assignment] = this.ahead;
    if (todos > 0 && todos >= gapsOf(assignment, text).length)
      return { kind: 'untouched', mistakes };
    tell({ kind: 'checking', mistakes });
    const stages: Tried[] = [];
    const verdictOn = (last: Tried): Verdict => {
      // What holds back the later milestones comes before what only costs points.
      const tried =
        (last.isReached || !last.failed ? stages.find(({ failed }) => failed) : undefined) ?? last;
      const isSolved = todos === 0 && !tried.failed && !brokenIn(tried.steps) && !last.isFirstLook;
      return { kind: 'judged', mistakes, tried, stages: [...stages, last], isSolved };
    };
    const from = async (
      stage: Assignment,
      [next, ...later]: readonly Assignment[],
    ): Promise<Verdict> => {
      const last = await this.tried(stage, text, checked, signal, (first) =>
        tell(verdictOn(first)),
      );
      if (!next || !last.isReached) return verdictOn(last);
      stages.push(last);
      if (!stages.some(({ failed }) => failed)) this.ahead = [next, ...later];
      return from(next, later);
    };
    return from(assignment, this.ahead.slice(1));
  }

  private async tried(
    assignment: Assignment,
    text: string,
    { program, map }: Checked,
    signal: AbortSignal,
    onFirstLook: (first: Tried) => void,
  ): Promise<Tried> {
    const exercise = { chapter: assignment.name, program, map, text, seed: 1 };
    const look = await this.played<Judged | undefined>({ ...exercise, isFirstLook: true }, signal);
    const node = await Sandbox.load(program);
    const own = { assignment, text, node, steps: triedSteps(assignment, text, node) };
    if (look) onFirstLook({ ...look, ...own, isFirstLook: true });
    const judged = await this.played<Judged>({ ...exercise, isFirstLook: false }, signal);
    // A student who is stepping through the first failure keeps their place, if the verdict is about the same one.
    const isSame = JSON.stringify(look?.failed) === JSON.stringify(judged.failed);
    return {
      ...judged,
      ...own,
      isFirstLook: false,
      ...(isSame && { failed: look?.failed }),
    };
  }

  private async played<Answer>(exercise: Exercise, signal: AbortSignal): Promise<Answer> {
    signal.throwIfAborted();
    // A busy worker reads no message, so it has to be replaced.
    const cancel = () => {
      this.runs.stop();
      this.runs = this.startRuns();
    };
    signal.addEventListener('abort', cancel);
    try {
      return await this.runs.ask<Answer>(exercise);
    } finally {
      signal.removeEventListener('abort', cancel);
    }
  }
}

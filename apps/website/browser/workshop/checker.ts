// Takes what a student has written to the two workers, and makes a verdict of their answers.

import type { NextChapterCheck } from '../../../../chapters/teaching/exercises/next-chapter.ts';
import {
  isCarriedWhole,
  nextChapterCheckFor,
} from '../../../../chapters/teaching/exercises/next-chapter.ts';
import { parseChapterNumber, exerciseFile } from '../../../../lib/chapter/files.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { Authorship } from '../../../../lib/exercise/authorship.ts';
import {
  selectCompatibleExercises,
  isBlankExercise,
} from '../../../../lib/exercise/earlier-exercises.ts';
import {
  blameExercise,
  findChapterAtFault,
  findFaultyExercise,
} from '../../../../lib/exercise/faulty-exercise.ts';
import { measureAuthorship } from '../../../../lib/exercise/authorship.ts';
import type { EarlierExerciseSource } from '../../../../lib/exercise/imports.ts';
import type { Problem } from '../../../../lib/exercise/problem.ts';
import { listGaps, findTodoLines } from '../../../../lib/exercise/gaps.ts';
import type { TextsByPath } from '../../../../lib/exercise/merge-sources.ts';
import type { AttackResult } from '../../../../lib/exercise/attack-progress.ts';
import {
  diffAttackResults,
  chooseLossToShow,
  mergeSettledAttacks,
} from '../../../../lib/exercise/attack-progress.ts';
import type { ExplainedCompilerError } from '../../../../lib/grader/compiler-errors/mistakes.ts';
import type { CheckingStage } from '../../../../lib/grader/exercise-status.ts';
import {
  pickNextCheckingStage,
  pickRunFailure,
  computeExerciseStatus,
  triageTypeErrors,
} from '../../../../lib/grader/exercise-status.ts';
import { LimitError, ProgramError } from '../../../../lib/grader/sandbox/errors.ts';
import { Sandbox } from '../../../../lib/grader/sandbox/sandbox.ts';
import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import { siteUrl } from '../platform/site-url.ts';
import { readStorage } from '../platform/storage.ts';
import { WorkerClient } from './worker-client.ts';
import type { Completion } from './completions.ts';
import type { EarlierExerciseFiles } from './earlier-exercises.ts';
import {
  listEarlierChapters,
  attributeToEditorFile,
  buildSourceWithEarlierExercises,
} from './earlier-exercises.ts';
import type { ExerciseData } from './exercise-data.ts';
import { GradingWorkerPool } from './grading-worker-pool.ts';
import type { GradingFailure, GradingRequest, GradingResponse } from './grading-worker.ts';
import type { BrowserBundle } from './bundler.ts';
import type { LostAttack } from './lost-attack.ts';
import { replayFirstLostAttack } from './lost-attack.ts';
import type { NextChapterFailure } from './next-chapter.ts';
import { buildNextChapterFailure } from './next-chapter.ts';
import { preferShorterFailure } from './shorter-run.ts';
import type { GradingState } from './grading-state.ts';
import { buildGradingFacts } from './grading-state.ts';
import type { CompiledExercise, TypeWorkerRequest } from './types.ts';
import { exerciseStorageKey } from './exercise-files.ts';

/** A solved chapter, built on the student's earlier exercises. */
export type EarlierExercisesResult =
  | { readonly kind: 'checking' }
  | { readonly kind: 'error'; readonly message: string }
  | {
      readonly kind: 'judged';
      readonly share: Authorship;
      /** Whether any earlier exercise is part of it. */
      readonly isCarried: boolean;
      readonly problem: Problem | undefined;
      /** The earlier chapter that has the mistake. */
      readonly faulty?: Chapter | undefined;
    };

export type WorkshopVerdict = { readonly mistakes: readonly ExplainedCompilerError[] } & (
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
      readonly tried: GradingState;
      /** Each milestone that was judged, in order, if it is reached or begun. A chapter has one. */
      readonly stages: readonly GradingState[];
      /** The milestone to begin, once all of those are reached. */
      readonly offered: Assignment | undefined;
      readonly isSolved: boolean;
      readonly own?: EarlierExercisesResult;
    }
);

export type JudgedVerdict = Extract<WorkshopVerdict, { kind: 'judged' }>;

async function load<Content>(file: string): Promise<Content> {
  const response = await fetch(siteUrl(file)).catch(() => undefined);
  if (!response?.ok) throw new Error('The checker could not be loaded. Reload the page.');
  return (await response.json()) as Content;
}

const dataOf = (exercise: string) => load<ExerciseData>(exercise.replace(/ts$/, 'json'));

/** False only if the program itself is to blame. A crash of ours is thrown. */
const loads = (program: string) =>
  Sandbox.load(program).then(
    () => true,
    (error: unknown) => {
      if (error instanceof ProgramError || error instanceof LimitError) return false;
      throw error;
    },
  );

export class ExerciseChecker {
  readonly data: Promise<ExerciseData>;
  /** Each asks for all that those before it do, so those that have once passed every test are left out when the student moves on. */
  private ahead: readonly [Assignment, ...Assignment[]];
  /** The milestone that the student has chosen to work on. That a later one fails is no news. */
  private begun: Assignment | undefined;
  /** The milestone that has most recently passed every test, as have all before it. */
  private passed: Assignment | undefined;
  /** How the attacks stood after the last change. */
  private attacksSeen: readonly AttackResult[] = [];
  private readonly types: WorkerClient<TypeWorkerRequest>;
  private readonly graders: GradingWorkerPool;
  private readonly ready: Promise<unknown>;

  /** `file` is the exercise. */
  constructor(assignments: readonly [Assignment, ...Assignment[]], file: string) {
    const start = (name: string) => new Worker(siteUrl(`workshop/${name}.js`), { type: 'module' });
    this.ahead = assignments;
    this.types = new WorkerClient(start('types'));
    this.graders = new GradingWorkerPool(() => start('grading-worker'));
    this.data = dataOf(file);
    this.ready = Promise.all([this.data, load<TextsByPath>('workshop/language.json')]).then(
      ([open, language]) => this.types.ask({ open, language }),
    );
  }

  async complete(text: string, at: number): Promise<readonly Completion[]> {
    await this.ready;
    return this.types.ask({ complete: text, at });
  }

  async check(text: string): Promise<CompiledExercise> {
    if (findTodoLines(text).size === 0) this.graders.prepare(this.ahead[0].name);
    await this.ready;
    return this.types.ask({ check: text });
  }

  /** From now on, a verdict also tells what fails in this milestone. */
  begin(milestone: Assignment): void {
    this.begun = milestone;
    const [first, next, ...later] = this.ahead;
    if (first === this.passed && next === milestone) this.ahead = [next, ...later];
  }

  /** `tell` hears what is known before the end. The signal cancels the work, and then this throws. */
  async judge(
    text: string,
    checked: CompiledExercise,
    signal: AbortSignal,
    tell: (verdict: WorkshopVerdict) => void,
  ): Promise<WorkshopVerdict> {
    const { mistakes, program } = checked;
    const todos = findTodoLines(text).size;
    if (program === '') return { kind: 'unreadable', mistakes };
    const { ahead, begun } = this;
    const [assignment] = ahead;
    if (todos > 0 && todos >= listGaps(assignment, text).length) {
      this.attacksSeen = (assignment.attacks ?? []).map(({ name, rule }) => ({
        name,
        rule,
        status: 'unwritten',
      }));
      return { kind: 'untouched', mistakes };
    }
    // Attacks answer so soon that the verdict would only flicker.
    if (
      !assignment.attacks ||
      triageTypeErrors(attributeToEditorFile(mistakes)).blocking.length > 0
    ) {
      tell({ kind: 'checking', mistakes });
    }
    const isBegun = (stage: Assignment) =>
      stage === assignment || ahead.indexOf(stage) <= ahead.indexOf(begun ?? assignment);
    const reached: GradingState[] = [];
    const verdictOn = (latest: GradingState): JudgedVerdict => {
      const stages =
        latest.isReached || isBegun(latest.assignment) ? [...reached, latest] : [...reached];
      const last = stages.at(-1) ?? latest;
      // What holds back the later milestones comes before what only costs points.
      const tried =
        (last.isReached || !last.failed ? stages.find(({ failed }) => failed) : undefined) ?? last;
      const offered = last.isReached ? ahead[stages.length] : undefined;
      const isSolved =
        computeExerciseStatus(buildGradingFacts(tried)).kind === 'solved' && !offered;
      return { kind: 'judged', mistakes, tried, stages, offered, isSolved };
    };
    const check = nextChapterCheckFor(assignment);
    const grading = new AbortController();
    const untilEnd = AbortSignal.any([signal, grading.signal]);
    let nextChapter: Promise<NextChapterFailure | undefined> | undefined;
    const inNextChapter = async () =>
      (nextChapter ??= check && this.tryInNextChapter(check, text, untilEnd));
    const from = async (
      stage: Assignment,
      later: readonly Assignment[],
    ): Promise<JudgedVerdict> => {
      const shared = {
        later: later.map(({ name }) => name),
        passed: reached.flatMap(({ passed = [] }) => passed),
      };
      const last = await this.tried(stage, { ...checked, ...shared, text }, signal, (first) => {
        tell(verdictOn(first));
        // That check takes as long as all others, so a second worker begins it early. If it throws, it does so again below.
        if (pickNextCheckingStage({ ...buildGradingFacts(first), remaining: ['nextChapter'] })) {
          inNextChapter().catch(() => undefined);
        }
      });
      const verdict = verdictOn(last);
      if (!last.isReached) return verdict;
      reached.push(last);
      if (!reached.some(({ failed }) => failed)) {
        this.passed = stage;
        this.ahead = [stage, ...later];
      }
      const [next, ...rest] = later;
      if (!next) return verdict;
      if (!isBegun(next)) tell(verdict);
      // A student may have worked ahead.
      return from(next, rest);
    };
    let verdict: JudgedVerdict;
    try {
      verdict = await from(assignment, ahead.slice(1));
      if (pickNextCheckingStage(buildGradingFacts(verdict.tried)) === 'nextChapter') {
        tell(verdict);
        const nextChapterFailure = await inNextChapter();
        signal.throwIfAborted();
        const remaining = verdict.tried.remaining.filter((stage) => stage !== 'nextChapter');
        const tried = { ...verdict.tried, remaining, nextChapterFailure };
        verdict = {
          ...verdict,
          tried,
          isSolved: computeExerciseStatus(buildGradingFacts(tried)).kind === 'solved',
        };
      }
    } finally {
      // After a failure, nobody waits for the check that has begun early.
      grading.abort();
    }
    if (pickNextCheckingStage(buildGradingFacts(verdict.tried)) !== 'ownRules') return verdict;
    tell({ ...verdict, own: { kind: 'checking' } });
    const own = await this.ownRaft(assignment, text, signal).catch(
      (error: unknown): EarlierExercisesResult => {
        signal.throwIfAborted();
        return { kind: 'error', message: error instanceof Error ? error.message : String(error) };
      },
    );
    return { ...verdict, own };
  }

  private async tryInNextChapter(
    check: NextChapterCheck,
    written: string,
    signal: AbortSignal,
  ): Promise<NextChapterFailure | undefined> {
    const { chapter, next, text } = check;
    const name = exerciseFile(chapter);
    const exercise = { chapter: chapter.name, name, written, text: written };
    const files = { ...(await this.data).files, ...(await dataOf(exerciseFile(next))).files };
    const earlier = { carried: [exercise], files };
    if (!isCarriedWhole(check, exercise, buildSourceWithEarlierExercises(earlier, next, text))) {
      return undefined;
    }
    const failed = await this.failureOn(earlier, next, text, signal);
    return failed && buildNextChapterFailure(check, failed, await Sandbox.load(failed.program));
  }

  private async failureOn(
    earlier: EarlierExerciseFiles,
    chapter: Chapter,
    text: string,
    signal: AbortSignal,
  ): Promise<(GradingFailure & Pick<BrowserBundle, 'program'>) | undefined> {
    const linked = await this.types.ask<BrowserBundle>({
      link: text,
      earlier,
      path: exerciseFile(chapter),
    });
    // An exercise that doesn't load in another chapter is not held back.
    if (!(await loads(linked.program))) return undefined;
    const exercise = { ...linked, chapter: chapter.name, text, earlier, seed: 1 };
    const { failed } = await this.graders.judge({ ...exercise, plays: 'all' }, signal);
    return failed && { ...failed, program: linked.program };
  }

  private async ownRaft(
    chapter: Chapter,
    text: string,
    signal: AbortSignal,
  ): Promise<EarlierExercisesResult> {
    const below = listEarlierChapters(chapter);
    const files = { ...(await this.data).files };
    const workOn = async (earlier: Chapter): Promise<EarlierExerciseSource[]> => {
      const written = readStorage(exerciseStorageKey(earlier.name));
      if (written === undefined || isBlankExercise(earlier, written)) return [];
      const name = exerciseFile(earlier);
      const { filling, files: imported } = await dataOf(name);
      Object.assign(files, imported);
      const filled = await this.types.ask<string>({ fill: written, filling });
      return [{ chapter: earlier.name, name, written, text: filled }];
    };
    const link = (carried: readonly EarlierExerciseSource[]) =>
      this.types.ask<BrowserBundle>({ link: text, earlier: { carried, files } });
    const candidates = (await Promise.all(below.map(workOn))).flat();
    const carried = await selectCompatibleExercises(candidates, async (some) =>
      loads((await link(some)).program),
    );
    const source = buildSourceWithEarlierExercises({ carried, files }, chapter, text);
    const share = measureAuthorship(chapter, source, { below, candidates, carried });
    if (carried.length === 0) {
      return { kind: 'judged', share, isCarried: false, problem: undefined };
    }
    // On our chapters, it has just passed.
    const problemWith = async (some: readonly EarlierExerciseSource[]) =>
      some.length > 0
        ? (await this.failureOn({ carried: some, files }, chapter, text, signal))?.problem
        : undefined;
    const withAll = await problemWith(carried);
    const fault = withAll && (await findFaultyExercise(carried, withAll, problemWith));
    const problem = fault?.exercise && blameExercise(fault.exercise, fault.problem, source);
    const faulty = problem && findChapterAtFault({ ...fault, problem }, source, below);
    return { kind: 'judged', share, isCarried: true, problem, faulty };
  }

  private async tried(
    assignment: Assignment,
    {
      mistakes,
      later,
      passed,
      ...linked
    }: CompiledExercise & Required<Pick<GradingRequest, 'text' | 'later' | 'passed'>>,
    signal: AbortSignal,
    onSmokeTest: (first: GradingState) => void,
  ): Promise<GradingState> {
    const { text, program, asWritten } = linked;
    const exercise = { ...linked, chapter: assignment.name, seed: 1 };
    const attacked = await this.graders.judge({ ...exercise, plays: 'attacks' }, signal);
    const { attacks } = attacked;
    const before = this.attacksSeen;
    const node = await Sandbox.load(program);
    const replayed = new Map<AttackResult, LostAttack | undefined>();
    // An attack is replayed only once, so that the student keeps their place in its run.
    const replay = async (result: AttackResult | undefined) => {
      if (result && !replayed.has(result)) {
        replayed.set(result, await replayFirstLostAttack(assignment, [result], asWritten));
      }
      return result && replayed.get(result);
    };
    const lossesIn = async (all: readonly AttackResult[]) => {
      const losses = [];
      for (const rule of new Set(all.map((each) => each.rule))) {
        const result = chooseLossToShow(all.filter((each) => each.rule === rule));
        if (result?.problem ?? result?.error) losses.push({ result, lost: await replay(result) });
      }
      return losses;
    };
    let lost = await replay(chooseLossToShow(attacks));
    let losses = await lossesIn(attacks);
    const check = nextChapterCheckFor(assignment);
    const nextChapter = check && parseChapterNumber(check.next.name);
    const afterTests: CheckingStage[] = check ? ['nextChapter'] : [];
    if (listEarlierChapters(assignment).length > 0) afterTests.push('ownRules');
    const known = {
      assignment,
      text,
      node,
      nextChapter,
      typeErrors: attributeToEditorFile(mistakes),
    };
    const toTried = (judged: GradingResponse, ...running: CheckingStage[]): GradingState => {
      signal.throwIfAborted();
      this.attacksSeen = judged.attacks;
      const news = diffAttackResults(before, judged.attacks);
      return {
        ...judged,
        ...known,
        lost,
        losses,
        attackChanges: news,
        remaining: [...running, ...afterTests],
      };
    };
    if (attacks.length > 0) onSmokeTest(toTried(attacked, 'tests'));
    const smokeTest = lost
      ? undefined
      : await this.graders.judge<GradingResponse | undefined>(
          { ...exercise, plays: 'smoke test', later: [assignment.name, ...later], passed },
          signal,
        );
    if (smokeTest) onSmokeTest(toTried({ ...smokeTest, attacks }, 'tests'));
    const inSmokeTest = smokeTest?.passed ?? [];
    const all = { ...exercise, later, passed: [...passed, ...inSmokeTest] };
    const judged = await this.graders.judge({ ...all, plays: 'all' }, signal);
    const settled =
      judged.attacks.length > 0 ? mergeSettledAttacks(judged.attacks, attacks) : attacks;
    // Once safety is known, another attack may be the first that is lost.
    lost = await replay(chooseLossToShow(settled));
    losses = await lossesIn(settled);
    const tried = toTried({
      ...preferShorterFailure(judged, smokeTest),
      attacks: settled,
      passed: [...inSmokeTest, ...(judged.passed ?? [])],
    });
    // The figure must show the run that the verdict tells.
    return pickRunFailure(buildGradingFacts(tried))?.kind === 'lostAttack'
      ? tried
      : { ...tried, lost: undefined };
  }
}

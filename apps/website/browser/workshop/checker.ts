// Takes what a student has written to the two workers, and makes a verdict of their answers.

import type { NextChapterCheck } from '../../../../chapters/teaching/exercises/next-chapter.ts';
import {
  describeNextChapterFailure,
  isCarriedWhole,
  nextChapterCheckFor,
} from '../../../../chapters/teaching/exercises/next-chapter.ts';
import { chapterNumber, exerciseFile } from '../../../../lib/chapter/files.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { StudentShare } from '../../../../lib/exercise/share.ts';
import { compatibleExercises, isBlank } from '../../../../lib/exercise/carry.ts';
import { blameExercise, findFaultyExercise } from '../../../../lib/exercise/faulty-exercise.ts';
import { measureStudentShare } from '../../../../lib/exercise/share.ts';
import type { CarriedExercise } from '../../../../lib/exercise/imports.ts';
import type { Problem } from '../../../../lib/exercise/problem.ts';
import { gapsOf, findTodoLines } from '../../../../lib/exercise/gaps.ts';
import type { TextsByPath } from '../../../../lib/exercise/rule-code.ts';
import type { AttackResult } from '../../../../lib/exercise/attack-progress.ts';
import { compareSaves, firstLost } from '../../../../lib/exercise/attack-progress.ts';
import type { ExplainedCompilerError } from '../../../../lib/grader/compiler-errors/mistakes.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import { Sandbox } from '../../../../lib/grader/sandbox/sandbox.ts';
import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import { inSite } from '../platform/in-site.ts';
import { stored } from '../platform/storage.ts';
import { Asked } from './ask.ts';
import type { Completion } from './completions.ts';
import type { EarlierWork } from './earlier-work.ts';
import { chaptersBefore, openFile, sourceOn } from './earlier-work.ts';
import type { ExerciseData } from './exercise-data.ts';
import { Graders } from './graders.ts';
import type { GradingRequest, Judged } from './grading-worker.ts';
import type { Linked } from './link.ts';
import type { LostAttack } from './lost-attack.ts';
import { replayFirstLost } from './lost-attack.ts';
import { withShorterRun } from './shorter-run.ts';
import type { Checked, TypeQuestion } from './types.ts';
import { storageKey } from './work.ts';

/** A student's rules, ready to run, and what the grader says about them. */
export interface Tried extends Judged {
  readonly text: string;
  readonly node: RaftNode;
  /** It is told in place of any other failure. */
  readonly lost: LostAttack | undefined;
  readonly news: ReturnType<typeof compareSaves>;
  /** What they were judged against. */
  readonly assignment: Assignment;
  /** Whether only the attacks or the shortest runs were played, and the rest goes on. */
  readonly isSmokeTest: boolean;
  /** The verdict of the whole grading, if the failure that is shown is another one. */
  readonly worst?: string;
  /** The number of our next chapter, while the rules are tried inside it. */
  readonly tryingInChapter?: number;
  /** What has failed there. */
  readonly exposed?: Problem;
}

/** A solved chapter, built on the student's earlier exercises. */
export type OwnRaft =
  | { readonly kind: 'checking' }
  | { readonly kind: 'error'; readonly message: string }
  | {
      readonly kind: 'judged';
      readonly share: StudentShare;
      /** Whether any earlier exercise is part of it. */
      readonly isCarried: boolean;
      readonly problem: Problem | undefined;
    };

export type Verdict = { readonly mistakes: readonly ExplainedCompilerError[] } & (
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
      /** Each milestone that was judged, in order, if it is reached or begun. A chapter has one. */
      readonly stages: readonly Tried[];
      /** The milestone to begin, once all of those are reached. */
      readonly offered: Assignment | undefined;
      readonly isSolved: boolean;
      readonly own?: OwnRaft;
    }
);

async function load<Content>(file: string): Promise<Content> {
  const response = await fetch(inSite(file)).catch(() => undefined);
  if (!response?.ok) throw new Error('The checker could not be loaded. Reload the page.');
  return (await response.json()) as Content;
}

const dataOf = (exercise: string) => load<ExerciseData>(exercise.replace(/ts$/, 'json'));

export class Checker {
  readonly data: Promise<ExerciseData>;
  /** Each asks for all that those before it do, so those that have once passed every test are left out when the student moves on. */
  private ahead: readonly [Assignment, ...Assignment[]];
  /** The milestone that the student has chosen to work on. That a later one fails is no news. */
  private begun: Assignment | undefined;
  /** The milestone that has most recently passed every test, as have all before it. */
  private passed: Assignment | undefined;
  /** How the attacks stood when the student last saw them. */
  private attacksSeen: readonly AttackResult[] = [];
  private readonly types: Asked<TypeQuestion>;
  private readonly graders: Graders;
  private readonly ready: Promise<unknown>;

  /** `file` is the exercise. */
  constructor(assignments: readonly [Assignment, ...Assignment[]], file: string) {
    const start = (name: string) => new Worker(inSite(`workshop/${name}.js`), { type: 'module' });
    this.ahead = assignments;
    this.types = new Asked(start('types'));
    this.graders = new Graders(() => start('grading-worker'));
    this.data = dataOf(file);
    this.ready = Promise.all([this.data, load<TextsByPath>('workshop/language.json')]).then(
      ([open, language]) => this.types.ask({ open, language }),
    );
  }

  async complete(text: string, at: number): Promise<readonly Completion[]> {
    await this.ready;
    return this.types.ask({ complete: text, at });
  }

  async check(text: string): Promise<Checked> {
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
    checked: Checked,
    signal: AbortSignal,
    tell: (verdict: Verdict) => void,
  ): Promise<Verdict> {
    const { mistakes, program } = checked;
    const todos = findTodoLines(text).size;
    if (program === '') return { kind: 'unreadable', mistakes };
    const { ahead, begun } = this;
    const [assignment] = ahead;
    if (todos > 0 && todos >= gapsOf(assignment, text).length) {
      this.attacksSeen = (assignment.attacks ?? []).map(({ name, rule }) => ({
        name,
        rule,
        status: 'unwritten',
      }));
      return { kind: 'untouched', mistakes };
    }
    // Attacks answer so soon that the verdict would only flicker.
    if (!assignment.attacks || mistakes.length > 0) tell({ kind: 'checking', mistakes });
    const isBegun = (stage: Assignment) =>
      stage === assignment || ahead.indexOf(stage) <= ahead.indexOf(begun ?? assignment);
    const reached: Tried[] = [];
    const verdictOn = (latest: Tried): Verdict => {
      const stages =
        latest.isReached || isBegun(latest.assignment) ? [...reached, latest] : [...reached];
      const last = stages.at(-1) ?? latest;
      // What holds back the later milestones comes before what only costs points.
      const tried =
        (last.isReached || !last.failed ? stages.find(({ failed }) => failed) : undefined) ?? last;
      const offered = last.isReached ? ahead[stages.length] : undefined;
      const isSolved =
        todos === 0 && !tried.failed && !firstLost(tried.attacks) && !last.isSmokeTest && !offered;
      return { kind: 'judged', mistakes, tried, stages, offered, isSolved };
    };
    const check = nextChapterCheckFor(assignment);
    let nextChapter: Promise<Problem | undefined> | undefined;
    // An exercise that doesn't load there is not held back.
    const inNextChapter = () =>
      (nextChapter ??= check && this.tryInNextChapter(check, text, signal).catch(() => undefined));
    const from = async (stage: Assignment, later: readonly Assignment[]): Promise<Verdict> => {
      const shared = {
        later: later.map(({ name }) => name),
        passed: reached.flatMap(({ passed = [] }) => passed),
      };
      const last = await this.tried(stage, { ...checked, ...shared, text }, signal, (first) => {
        tell(verdictOn(first));
        // The last check takes as long as all others, so a second worker begins it once the attacks are survived.
        if (todos === 0 && mistakes.length === 0 && !firstLost(first.attacks)) void inNextChapter();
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
    const verdict = await from(assignment, ahead.slice(1));
    if (verdict.kind !== 'judged' || !verdict.isSolved || chaptersBefore(assignment).length === 0)
      return verdict;
    if (check) {
      const unsolved = (more: Partial<Tried>): Verdict => ({
        ...verdict,
        tried: { ...verdict.tried, ...more },
        isSolved: false,
      });
      tell(unsolved({ tryingInChapter: chapterNumber(check.next.name) }));
      const exposed = await inNextChapter();
      signal.throwIfAborted();
      if (exposed) return unsolved({ exposed });
    }
    tell({ ...verdict, own: { kind: 'checking' } });
    const own = await this.ownRaft(assignment, text, signal).catch((error: unknown): OwnRaft => {
      signal.throwIfAborted();
      return { kind: 'error', message: error instanceof Error ? error.message : String(error) };
    });
    return { ...verdict, own };
  }

  private async tryInNextChapter(
    check: NextChapterCheck,
    written: string,
    signal: AbortSignal,
  ): Promise<Problem | undefined> {
    const { chapter, next, text } = check;
    const name = exerciseFile(chapter);
    const exercise = { chapter: chapter.name, name, written, text: written };
    const files = { ...(await this.data).files, ...(await dataOf(exerciseFile(next))).files };
    const earlier = { carried: [exercise], files };
    if (!isCarriedWhole(check, exercise, sourceOn(earlier, next, text))) return undefined;
    const found = await this.problemOn(earlier, next, text, signal);
    const problem = found && describeNextChapterFailure(check, name, found);
    return (
      problem && { ...problem, code: problem.code.map((each) => ({ ...each, file: openFile })) }
    );
  }

  private async problemOn(
    earlier: EarlierWork,
    chapter: Chapter,
    text: string,
    signal: AbortSignal,
  ): Promise<Problem | undefined> {
    const linked = await this.types.ask<Linked>({
      link: text,
      earlier,
      path: exerciseFile(chapter),
    });
    const exercise = { ...linked, chapter: chapter.name, text, earlier, seed: 1 };
    return (await this.graders.judge({ ...exercise, plays: 'all' }, signal)).failed?.problem;
  }

  private async ownRaft(chapter: Chapter, text: string, signal: AbortSignal): Promise<OwnRaft> {
    const below = chaptersBefore(chapter);
    const files = { ...(await this.data).files };
    const workOn = async (earlier: Chapter): Promise<CarriedExercise[]> => {
      const written = stored(storageKey(earlier.name));
      if (written === undefined || isBlank(earlier, written)) return [];
      const name = exerciseFile(earlier);
      const { filling, files: imported } = await dataOf(name);
      Object.assign(files, imported);
      const filled = await this.types.ask<string>({ fill: written, filling });
      return [{ chapter: earlier.name, name, written, text: filled }];
    };
    const link = (carried: readonly CarriedExercise[]) =>
      this.types.ask<Linked>({ link: text, earlier: { carried, files } });
    const candidates = (await Promise.all(below.map(workOn))).flat();
    const carried = await compatibleExercises(candidates, async (some) =>
      Sandbox.load((await link(some)).program).then(
        () => true,
        () => false,
      ),
    );
    const source = sourceOn({ carried, files }, chapter, text);
    const share = measureStudentShare(chapter, source, { below, candidates, carried });
    if (carried.length === 0)
      return { kind: 'judged', share, isCarried: false, problem: undefined };
    // On our chapters, it has just passed.
    const problemWith = async (some: readonly CarriedExercise[]) =>
      some.length > 0 ? this.problemOn({ carried: some, files }, chapter, text, signal) : undefined;
    const withAll = await problemWith(carried);
    const fault = withAll && (await findFaultyExercise(carried, withAll, problemWith));
    const problem = fault?.exercise && blameExercise(fault.exercise, fault.problem, source);
    return { kind: 'judged', share, isCarried: true, problem };
  }

  private async tried(
    assignment: Assignment,
    {
      mistakes,
      later,
      passed,
      ...linked
    }: Checked & Required<Pick<GradingRequest, 'text' | 'later' | 'passed'>>,
    signal: AbortSignal,
    onSmokeTest: (first: Tried) => void,
  ): Promise<Tried> {
    const { text, program, asWritten } = linked;
    const exercise = { ...linked, chapter: assignment.name, seed: 1 };
    const attacked = await this.graders.judge({ ...exercise, plays: 'attacks' }, signal);
    const { attacks } = attacked;
    const before = this.attacksSeen;
    const node = await Sandbox.load(program);
    let lost = await replayFirstLost(assignment, attacks, asWritten);
    const toTried = (judged: Judged, isSmokeTest: boolean): Tried => {
      signal.throwIfAborted();
      if (mistakes.length === 0) this.attacksSeen = judged.attacks;
      const news = compareSaves(before, judged.attacks);
      return { ...judged, assignment, text, node, lost, news, isSmokeTest };
    };
    if (attacks.length > 0) onSmokeTest(toTried(attacked, true));
    const smokeTest = lost
      ? undefined
      : await this.graders.judge<Judged | undefined>(
          { ...exercise, plays: 'smoke test', later: [assignment.name, ...later], passed },
          signal,
        );
    if (smokeTest) onSmokeTest(toTried({ ...smokeTest, attacks }, true));
    const inSmokeTest = smokeTest?.passed ?? [];
    const all = { ...exercise, later, passed: [...passed, ...inSmokeTest] };
    const judged = await this.graders.judge({ ...all, plays: 'all' }, signal);
    const settled = judged.attacks.length > 0 ? judged.attacks : attacks;
    // Once safety is known, another attack may be the first that is lost. Otherwise, the student keeps their place in the run.
    const name = firstLost(settled)?.name;
    if (name !== firstLost(attacks)?.name) {
      const next = [...attacks, ...settled].filter((each) => each.name === name);
      lost = await replayFirstLost(assignment, next, asWritten);
    }
    return toTried(
      {
        ...withShorterRun(judged, smokeTest),
        attacks: settled,
        passed: [...inSmokeTest, ...(judged.passed ?? [])],
      },
      false,
    );
  }
}

// Checks the code in the editor, and reports a verdict whenever a phase has a result. The phases
// are: compile the code, grade it against its assignments, try it inside our next chapter, and try
// it on the student's earlier exercises. "Our" code is the reference solution. An "assignment" is a
// chapter or a milestone of the capstone.

import { nextChapterCheckFor } from '../../../../chapters/teaching/exercises/next-chapter.ts';
import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import { listGaps, findTodoLines } from '../../../../lib/exercise/gaps.ts';
import type { TextsByPath } from '../../../../lib/exercise/merge-sources.ts';
import { pickNextCheckingStage, triageTypeErrors } from '../../../../lib/grader/exercise-status.ts';
import { siteUrl } from '../platform/site-url.ts';
import { AssignmentGrader } from './assignment-grader.ts';
import type { Completion } from './completions.ts';
import { CrossChapterGrader } from './cross-chapter-grader.ts';
import { attributeToEditorFile } from './chapters-to-build-on.ts';
import type { ExerciseData } from './exercise-data.ts';
import { fetchExerciseData, fetchJson } from './fetch-data.ts';
import type { GradingState } from './grading-state.ts';
import { buildGradingFacts } from './grading-state.ts';
import { GradingWorkerPool } from './grading-worker-pool.ts';
import type { NextChapterFailure } from './next-chapter.ts';
import type { CompiledExercise, TypeWorkerRequest } from './types.ts';
import { WorkerClient } from './worker-client.ts';
import type {
  EarlierExercisesResult,
  JudgedVerdict,
  Progress,
  WorkshopVerdict,
} from './workshop-verdict.ts';
import { buildJudgedVerdict, isBegun, isSolved } from './workshop-verdict.ts';

/** The check of one version of the student's text. */
interface Check {
  readonly text: string;
  readonly compiled: CompiledExercise;
  /** Cancels the check, which then throws. */
  readonly signal: AbortSignal;
  /** Receives the preliminary verdicts. */
  readonly report: (verdict: WorkshopVerdict) => void;
}

/** The phase that tries the code inside our next chapter. It may run beside the tests. */
interface NextChapterJob {
  /** Starts the job, unless it has started already, and waits for its result. */
  readonly run: () => Promise<NextChapterFailure | undefined>;
  readonly cancel: () => void;
}

export class EditorChecker {
  readonly data: Promise<ExerciseData>;
  private readonly assignments: readonly Assignment[];
  private progress: Progress;
  /** The milestone that has most recently passed every test, as have all before it. */
  private lastFlawless: Assignment | undefined;
  private readonly compiler: WorkerClient<TypeWorkerRequest>;
  private readonly compilerReady: Promise<unknown>;
  private readonly pool: GradingWorkerPool;
  private readonly assignmentGrader: AssignmentGrader;
  private readonly crossChapterGrader: CrossChapterGrader;

  constructor(assignments: readonly [Assignment, ...Assignment[]], exercisePath: string) {
    this.assignments = assignments;
    this.progress = { pending: assignments, begun: undefined };
    this.compiler = new WorkerClient(startWorker('types'));
    this.pool = new GradingWorkerPool(() => startWorker('grading-worker'));

    this.data = fetchExerciseData(exercisePath);
    const standardLibrary = fetchJson<TextsByPath>('workshop/language.json');
    this.compilerReady = Promise.all([this.data, standardLibrary]).then(([open, language]) =>
      this.compiler.ask({ open, language }),
    );

    this.assignmentGrader = new AssignmentGrader(this.pool);
    this.crossChapterGrader = new CrossChapterGrader(this.compiler, this.pool, this.data);
  }

  async complete(text: string, offset: number): Promise<readonly Completion[]> {
    await this.compilerReady;
    return this.compiler.ask({ complete: text, offset });
  }

  /** The first phase. The caller can underline the compiler's errors before it calls `judge`. */
  async compile(text: string): Promise<CompiledExercise> {
    // A grading worker can prepare for a finished exercise while the compiler is busy.
    if (findTodoLines(text).size === 0) this.pool.prepare(this.progress.pending[0].name);

    await this.compilerReady;
    return this.compiler.ask({ check: text });
  }

  /** Runs the other phases, and returns the final verdict. */
  async judge(check: Check): Promise<WorkshopVerdict> {
    const { compilerErrors, program } = check.compiled;
    const [assignment] = this.progress.pending;

    const hasSyntaxError = program === '';
    if (hasSyntaxError) return { kind: 'unreadable', compilerErrors };
    if (isUntouched(assignment, check.text)) {
      this.assignmentGrader.markAttacksUnwritten(assignment);
      return { kind: 'untouched', compilerErrors };
    }
    if (shouldAnnounceCheck(assignment, check.compiled)) {
      check.report({ kind: 'checking', compilerErrors });
    }

    const nextChapterJob = this.createNextChapterJob(assignment, check);
    let verdict: JudgedVerdict;
    try {
      verdict = await this.gradeAssignments(check, nextChapterJob);
      verdict = await this.addDroppedMilestones(verdict, check);
      verdict = await this.addNextChapterResult(verdict, check, nextChapterJob);
    } finally {
      // If a test has failed, nobody waits for a job that has started early.
      nextChapterJob.cancel();
    }
    return this.addEarlierExercisesResult(verdict, assignment, check);
  }

  /** Ends the workers. Call this only while no check is running. */
  stop(): void {
    this.compiler.stop();
    this.pool.stop();
  }

  /** Makes later verdicts report the failures of this milestone, too. */
  beginMilestone(milestone: Assignment): void {
    const { pending } = this.progress;
    const [first, second, ...rest] = pending;

    // A milestone demands all that its predecessor does, so a flawless predecessor can be dropped.
    const followsFlawless = first === this.lastFlawless && second === milestone;
    this.progress = { pending: followsFlawless ? [second, ...rest] : pending, begun: milestone };
  }

  /**
   * Grades the pending assignments in order, until one is not "reached", which means that it fails
   * its safety test. This goes beyond the begun milestone, because a student may have worked ahead.
   */
  private async gradeAssignments(
    check: Check,
    nextChapterJob: NextChapterJob,
  ): Promise<JudgedVerdict> {
    const { text, compiled, signal, report } = check;
    const progressAtStart = this.progress;
    const reached: GradingState[] = [];
    const buildVerdict = (latest: GradingState) =>
      buildJudgedVerdict(latest, reached, progressAtStart, compiled.compilerErrors);
    const onPartialResult = (partial: GradingState) => {
      report(buildVerdict(partial));
      startEarlyIfFaultless(nextChapterJob, partial);
    };

    let [assignment, ...later] = progressAtStart.pending;
    while (true) {
      const passedRuns = reached.flatMap(({ passed = [] }) => passed);
      const grading = await this.assignmentGrader.grade(assignment, {
        text,
        compiled,
        later,
        passedRuns,
        signal,
        onPartialResult,
      });
      const verdict = buildVerdict(grading);
      if (!grading.isReached) return verdict;

      reached.push(grading);
      const isFlawlessSoFar = !reached.some(({ failed }) => failed);
      if (isFlawlessSoFar) {
        // The next check starts at this assignment.
        this.lastFlawless = assignment;
        this.progress = { ...this.progress, pending: [assignment, ...later] };
      }

      const [next, ...rest] = later;
      if (!next) return verdict;
      // If the student has not begun the next milestone, they need not wait for its result.
      if (!isBegun(next, progressAtStart)) report(verdict);
      assignment = next;
      later = rest;
    }
  }

  /**
   * A check starts at the milestone that the student works on. If the code does not reach that one,
   * it may have lost earlier ones, too. So this goes back until it finds one that is reached.
   */
  private async addDroppedMilestones(verdict: JudgedVerdict, check: Check): Promise<JudgedVerdict> {
    const { text, compiled, signal, report } = check;
    let [unreached] = verdict.stages;
    if (!unreached || unreached.isReached) return verdict;

    const dropped = this.assignments.slice(0, this.assignments.indexOf(unreached.assignment));
    if (dropped.length === 0) return verdict;
    report(verdict);

    const options = { text, compiled, signal, later: [], passedRuns: [] };
    for (const milestone of dropped.toReversed()) {
      const grading = await this.assignmentGrader.grade(milestone, {
        ...options,
        onPartialResult: () => undefined,
      });
      if (grading.isReached) {
        return { ...verdict, grading: unreached, stages: [grading, unreached] };
      }

      // The next check starts at the milestone that is lost.
      unreached = grading;
      this.progress = { ...this.progress, pending: [milestone, ...this.progress.pending] };
    }
    return { ...verdict, grading: unreached, stages: [unreached] };
  }

  private createNextChapterJob(assignment: Assignment, { text, signal }: Check): NextChapterJob {
    const nextChapterCheck = nextChapterCheckFor(assignment);
    const controller = new AbortController();
    const jobSignal = AbortSignal.any([signal, controller.signal]);

    let result: Promise<NextChapterFailure | undefined> | undefined;
    return {
      run: async () => {
        if (!nextChapterCheck) return undefined;
        result ??= this.crossChapterGrader.tryInNextChapter(nextChapterCheck, text, jobSignal);
        return result;
      },
      cancel: () => controller.abort(),
    };
  }

  private async addNextChapterResult(
    verdict: JudgedVerdict,
    { signal, report }: Check,
    job: NextChapterJob,
  ): Promise<JudgedVerdict> {
    if (pickNextCheckingStage(buildGradingFacts(verdict.grading)) !== 'nextChapter') return verdict;

    report(verdict);
    const nextChapterFailure = await job.run();
    signal.throwIfAborted();

    const remaining = verdict.grading.remaining.filter((stage) => stage !== 'nextChapter');
    const grading = { ...verdict.grading, remaining, nextChapterFailure };
    return { ...verdict, grading, isSolved: isSolved(grading) };
  }

  /** This phase, the stage 'ownRules', is a bonus: the chapter stays solved even if it throws. */
  private async addEarlierExercisesResult(
    verdict: JudgedVerdict,
    assignment: Assignment,
    { text, signal, report }: Check,
  ): Promise<JudgedVerdict> {
    if (pickNextCheckingStage(buildGradingFacts(verdict.grading)) !== 'ownRules') return verdict;

    report({ ...verdict, withEarlierExercises: { kind: 'checking' } });
    let result: EarlierExercisesResult;
    try {
      result = await this.crossChapterGrader.tryOnEarlierExercises(assignment, text, signal);
    } catch (error) {
      signal.throwIfAborted();
      result = { kind: 'error', message: error instanceof Error ? error.message : String(error) };
    }
    return { ...verdict, withEarlierExercises: result };
  }
}

const startWorker = (name: string) =>
  new Worker(siteUrl(`workshop/${name}.js`), { type: 'module' });

/** Whether every rule that the student has to write (every "gap") still has a todo. */
function isUntouched(assignment: Assignment, text: string): boolean {
  const unwrittenCount = findTodoLines(text).size;
  return unwrittenCount > 0 && unwrittenCount >= listGaps(assignment, text).length;
}

/** Attacks answer so soon that "Checking…" would only flicker, unless it brings a type error. */
function shouldAnnounceCheck(
  assignment: Assignment,
  { compilerErrors }: CompiledExercise,
): boolean {
  if (!assignment.attacks) return true;
  return triageTypeErrors(attributeToEditorFile(compilerErrors)).blocking.length > 0;
}

/** The job takes as long as all the tests, so a second worker starts it before they have ended. */
function startEarlyIfFaultless(job: NextChapterJob, partial: GradingState): void {
  // Pretend that the tests have ended. The stage is picked only for complete, faultless code.
  const stageIfTestsPass = pickNextCheckingStage({
    ...buildGradingFacts(partial),
    remaining: ['nextChapter'],
  });
  // An error can be ignored here, because `addNextChapterResult` gets it again.
  if (stageIfTestsPass === 'nextChapter') job.run().catch(() => undefined);
}

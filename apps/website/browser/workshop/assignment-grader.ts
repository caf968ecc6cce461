// Grades the editor's code against one assignment (a chapter, or a milestone of the capstone). So
// that the student hears of a mistake soon, a worker is asked three times, quickest first: for the
// attacks, for a smoke test of the shortest runs, and for all runs.

import { nextChapterCheckFor } from '../../../../chapters/teaching/exercises/next-chapter.ts';
import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import { parseChapterNumber } from '../../../../lib/chapter/files.ts';
import type { AttackResult } from '../../../../lib/exercise/attack-progress.ts';
import {
  diffAttackResults,
  chooseLossToShow,
  mergeSettledAttacks,
} from '../../../../lib/exercise/attack-progress.ts';
import type { CheckingStage } from '../../../../lib/grader/exercise-status.ts';
import { pickRunFailure } from '../../../../lib/grader/exercise-status.ts';
import type { PassedRuns } from '../../../../lib/grader/judge/lookahead.ts';
import { withStandIns } from '../../../../lib/grader/judge/stand-ins.ts';
import { Sandbox } from '../../../../lib/grader/sandbox/sandbox.ts';
import { listEarlierChapters, attributeToEditorFile } from './chapters-to-build-on.ts';
import type { GradingState } from './grading-state.ts';
import { buildGradingFacts } from './grading-state.ts';
import type { GradingWorkerPool } from './grading-worker-pool.ts';
import type { GradingRequest, GradingResponse } from './grading-worker.ts';
import type { LostAttack } from './lost-attack.ts';
import { replayFirstLostAttack } from './lost-attack.ts';
import { preferShorterFailure } from './shorter-run.ts';
import type { CompiledExercise } from './types.ts';

interface GradeOptions {
  readonly text: string;
  readonly compiled: CompiledExercise;
  /** The milestones that will grade this code next. */
  readonly later: readonly Assignment[];
  /** The runs that the code has passed while earlier milestones graded it. */
  readonly passedRuns: readonly PassedRuns[];
  /** Cancels the grading, which then throws. */
  readonly signal: AbortSignal;
  /** Receives the results of the attacks and of the smoke test. */
  readonly onPartialResult: (grading: GradingState) => void;
}

type Losses = Pick<GradingState, 'lost' | 'losses'>;

export class AssignmentGrader {
  private readonly pool: GradingWorkerPool;
  /** The latest results of the attacks, from which the next grading tells what has changed. */
  private latestAttacks: readonly AttackResult[] = [];

  constructor(pool: GradingWorkerPool) {
    this.pool = pool;
  }

  async grade(assignment: Assignment, options: GradeOptions): Promise<GradingState> {
    const { text, compiled, signal, onPartialResult } = options;
    const { compilerErrors, ...bundle } = compiled;
    const request = { ...bundle, text, chapter: assignment.name, seed: 1 };

    // 1. Play the attacks.
    const attackResponse = await this.pool.judge({ ...request, plays: 'attacks' }, signal);
    const { attacks } = attackResponse;
    const attacksBeforeEdit = this.latestAttacks;
    const written = await Sandbox.load(bundle.program);
    const { node } = withStandIns(assignment.node, { node: written, rules: undefined });
    const replayer = new LossReplayer(assignment, bundle.program);
    const earlyLosses = await replayer.replayLosses(attacks);

    const { nextChapter, stagesAfterTests } = planLaterStages(assignment);
    const common = {
      assignment,
      text,
      node,
      nextChapter,
      typeErrors: attributeToEditorFile(compilerErrors),
    };
    const recordResult = (
      response: GradingResponse,
      losses: Losses,
      remaining: readonly CheckingStage[],
    ): GradingState => {
      signal.throwIfAborted();
      this.latestAttacks = response.attacks;
      const attackChanges = diffAttackResults(attacksBeforeEdit, response.attacks);
      return { ...response, ...common, ...losses, attackChanges, remaining };
    };
    const reportPartial = (response: GradingResponse) =>
      onPartialResult(recordResult(response, earlyLosses, ['tests', ...stagesAfterTests]));
    if (attacks.length > 0) reportPartial(attackResponse);

    // 2. Play the smoke test, unless a lost attack already gives the student something to read.
    const smokeTest = earlyLosses.lost ? undefined : await this.playSmokeTest(request, options);
    if (smokeTest) reportPartial({ ...smokeTest, attacks });

    // 3. Play all runs. Once they show whether the node is safe, more attacks may count as lost.
    const response = await this.playAllRuns(request, options, smokeTest, attacks);
    const finalLosses = await replayer.replayLosses(response.attacks);
    const grading = recordResult(response, finalLosses, stagesAfterTests);

    // The page draws `lost`, the replay of a lost attack, whenever it is set. So clear it if the
    // verdict's text is about another failure.
    const explainsLostAttack = pickRunFailure(buildGradingFacts(grading))?.kind === 'lostAttack';
    return explainsLostAttack ? grading : { ...grading, lost: undefined };
  }

  /** Call this for a blank exercise. The next grading then reports survived attacks as just won. */
  markAttacksUnwritten({ attacks = [] }: Assignment): void {
    this.latestAttacks = attacks.map(({ name, rule }) => ({ name, rule, status: 'unwritten' }));
  }

  /** Returns undefined if the smoke test is inconclusive. */
  private playSmokeTest(
    request: Omit<GradingRequest, 'plays'>,
    { later, passedRuns, signal }: GradeOptions,
  ) {
    // The full grading of this same assignment comes later, too, and may skip the runs that pass.
    const laterNames = [request.chapter, ...later.map(({ name }) => name)];
    return this.pool.judge<GradingResponse | undefined>(
      { ...request, plays: 'smoke test', later: laterNames, passed: passedRuns },
      signal,
    );
  }

  /** Plays all runs, and merges their result with what the student has been shown already. */
  private async playAllRuns(
    request: Omit<GradingRequest, 'plays'>,
    { later, passedRuns, signal }: GradeOptions,
    smokeTest: GradingResponse | undefined,
    earlyAttacks: readonly AttackResult[],
  ): Promise<GradingResponse> {
    const passedInSmokeTest = smokeTest?.passed ?? [];
    const passed = [...passedRuns, ...passedInSmokeTest];
    const laterNames = later.map(({ name }) => name);
    const full = await this.pool.judge(
      { ...request, plays: 'all', later: laterNames, passed },
      signal,
    );

    const hasPlayedAttacks = full.attacks.length > 0;
    return {
      ...preferShorterFailure(full, smokeTest),
      attacks: hasPlayedAttacks ? mergeSettledAttacks(full.attacks, earlyAttacks) : earlyAttacks,
      passed: [...passedInSmokeTest, ...(full.passed ?? [])],
    };
  }
}

/** Lists the checks that combine an assignment with other chapters (cross-chapter-grader.ts). */
function planLaterStages(assignment: Assignment) {
  const check = nextChapterCheckFor(assignment);
  const stagesAfterTests: CheckingStage[] = [];
  if (check) stagesAfterTests.push('nextChapter');
  // The stage 'ownRules' grades the code on top of the student's earlier exercises.
  if (listEarlierChapters(assignment).length > 0) stagesAfterTests.push('ownRules');
  return { nextChapter: check && parseChapterNumber(check.next.name), stagesAfterTests };
}

/** Replays each lost attack only once, so that a student who steps through it keeps their place. */
class LossReplayer {
  private readonly assignment: Assignment;
  private readonly program: string;
  private readonly replays = new Map<AttackResult, LostAttack | undefined>();

  constructor(assignment: Assignment, program: string) {
    this.assignment = assignment;
    this.program = program;
  }

  /** Replays the loss to show first (`lost`), and one explained loss of each rule (`losses`). */
  async replayLosses(attacks: readonly AttackResult[]): Promise<Losses> {
    const mainLoss = chooseLossToShow(attacks);
    const lost = mainLoss && (await this.replay(mainLoss));

    const losses = [];
    for (const rule of new Set(attacks.map((attack) => attack.rule))) {
      const result = chooseLossToShow(attacks.filter((attack) => attack.rule === rule));
      // A loss is explained by a `problem`, or by an `error` if the attack broke off.
      if (result?.problem || result?.error) {
        losses.push({ result, lost: await this.replay(result) });
      }
    }
    return { lost, losses };
  }

  private async replay(result: AttackResult): Promise<LostAttack | undefined> {
    if (!this.replays.has(result)) {
      this.replays.set(
        result,
        await replayFirstLostAttack(this.assignment, [result], this.program),
      );
    }
    return this.replays.get(result);
  }
}

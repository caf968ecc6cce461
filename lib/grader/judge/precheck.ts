// Speeds up grading by telling the judge which runs it may skip, because they are known to be
// clean: nothing went wrong in them. That knowledge comes from an earlier stage of the grading
// (lookahead.ts), or from a second thread, which plays the same list of runs from the end until it
// meets the judge. The verdict must be the same however many runs are skipped.

import type { RaftNode } from '../../node/contract.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import { ValidatingNode } from '../contract/contract.ts';
import type { Lookahead, PassedRuns } from './lookahead.ts';
import { planRuns } from './plans.ts';
import { hasEndedCleanly, selectChecksForNode } from './play.ts';
import type { Verdict } from './verdict.ts';

/** An upper bound on a rubric's runs, which sets the size of the shared memory. */
const maxPlans = 1000;

/**
 * A skipped run uses none of a node's limits on time and memory, so a node that is near a limit has
 * to play every run. The margin is wide, because each thread caches different answers of the node.
 */
const maxShareUsed = 0.5;

/** The layout of the shared memory, as indexes into an array of 32-bit integers. */
const cell = {
  /** 1 once the judge has finished. */
  isOver: 0,
  /** The position of the run that the judge has reached. */
  judgePosition: 1,
  /** The percentage of its limits that the second thread's node has used. */
  percentUsed: 2,
  /** From here on, there is a cell for each run, which is 1 if the run is clean. */
  firstRun: 3,
};

const memoryBytes = Int32Array.BYTES_PER_ELEMENT * (cell.firstRun + maxPlans);

/** Creates the memory to pass to the `Precheck` of each of the two threads. */
export const createPrecheckMemory = (): SharedArrayBuffer => new SharedArrayBuffer(memoryBytes);

interface PrecheckOptions {
  /** The shared memory, if two threads take part. */
  readonly memory?: SharedArrayBuffer | undefined;
  /** How much of its limits the node of this thread has used, from 0 to 1. */
  readonly shareUsed?: () => number;
  /** What earlier stages have found out about the same program, assignment, and seed. */
  readonly passed?: readonly PassedRuns[];
}

export class Precheck {
  private readonly shareUsedEarlier: number;
  private readonly cells: Int32Array;
  private readonly shareUsed: () => number;
  private hasAllowedSkip = false;

  constructor({ memory, shareUsed = () => 0, passed = [] }: PrecheckOptions) {
    this.shareUsed = shareUsed;
    this.shareUsedEarlier = passed.reduce((sum, each) => sum + each.shareUsed, 0);
    this.cells = new Int32Array(memory ?? new ArrayBuffer(memoryBytes));
    for (const position of passed.flatMap(({ places }) => places)) {
      this.markClean(position);
    }
  }

  /**
   * Records that the judge has reached the run at this position, and returns whether it may skip
   * the run.
   */
  advanceAndMaySkip(position: number): boolean {
    Atomics.store(this.cells, cell.judgePosition, position);
    const maySkip = this.isClean(position) && !this.isNearLimit;
    this.hasAllowedSkip ||= maySkip;
    return maySkip;
  }

  /**
   * Whether the node must be judged again without skipping, for one of two reasons. If it is near a
   * limit, the skipped runs might have pushed it over. And if the verdict says that it breaks the
   * `contract`, for example by never sending some field, a skipped run might have had that field.
   */
  mayHaveChangedVerdict({ contract }: Verdict): boolean {
    return this.hasAllowedSkip && (this.isNearLimit || contract !== undefined);
  }

  private markClean(position: number): void {
    Atomics.store(this.cells, cell.firstRun + position, 1);
  }

  private isClean(position: number): boolean {
    return Atomics.load(this.cells, cell.firstRun + position) === 1;
  }

  private get isNearLimit(): boolean {
    const secondThreadShare = Atomics.load(this.cells, cell.percentUsed) / 100;
    return this.shareUsed() + this.shareUsedEarlier + secondThreadShare > maxShareUsed;
  }

  /** Tells the second thread to stop. */
  end(): void {
    Atomics.store(this.cells, cell.isOver, 1);
  }

  get isOver(): boolean {
    return Atomics.load(this.cells, cell.isOver) === 1;
  }

  /**
   * The second thread's job: plays the runs from the end of the list, and marks the clean runs,
   * until it reaches the run that the judge is playing.
   */
  playRunsBackward(
    assignment: Assignment,
    submitted: RaftNode,
    seed: number,
    lookahead: Lookahead,
  ): void {
    const { rubric } = assignment;
    const node = new ValidatingNode(submitted, assignment);
    const checks = selectChecksForNode(node, rubric);

    for (const [position, plan] of [...planRuns(assignment, seed).entries()].reverse()) {
      if (this.isOver || position <= Atomics.load(this.cells, cell.judgePosition)) return;
      if (this.isClean(position)) continue;

      const outcome = lookahead.play(plan, node, rubric, { checks, maxThrows: 1 });
      // Leave the rest to the judge once the node has broken the contract, or reached a todo or a
      // limit. That can also happen while a check probes the node, which the outcome doesn't show.
      const hasNodeFailed = node.broken !== undefined || node.gap !== undefined || node.limit;
      if (hasNodeFailed) return;

      Atomics.store(this.cells, cell.percentUsed, Math.ceil(100 * this.shareUsed()));
      const hasPassedChecks = outcome.broken.size === 0;
      if (hasPassedChecks && node.isFaultless && hasEndedCleanly(plan, outcome)) {
        this.markClean(position);
      }
    }
  }
}

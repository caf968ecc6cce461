// Tells the judge which runs it may skip, because nothing went wrong in them: in an earlier stage of the grading, or in a second thread,
// which plays the runs from the last one backward. The verdict is the same however many runs are skipped.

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
 * A skipped run uses nothing of a node's limits, so a node near one of them has to play every run. The margin is wide, because
 * each thread remembers other answers.
 */
const maxShareUsed = 0.5;

const isOver = 0;
const judged = 1;
/** The percentage of its limits that the second thread's node has used. */
const percentUsed = 2;
const firstClean = 3;

const memoryBytes = Int32Array.BYTES_PER_ELEMENT * (firstClean + maxPlans);

/** What two threads share to know of each other. */
export const createPrecheckMemory = (): SharedArrayBuffer => new SharedArrayBuffer(memoryBytes);

interface PrecheckOptions {
  /** Given if two threads take part. */
  readonly memory?: SharedArrayBuffer | undefined;
  /** How much of its limits the node of this thread has used, from 0 to 1. */
  readonly shareUsed?: () => number;
  /** What earlier stages have found out about the same program, assignment, and seed. */
  readonly passed?: readonly PassedRuns[];
}

export class Precheck {
  private readonly sharePassed: number;
  private readonly cells: Int32Array;
  private readonly shareUsed: () => number;
  private hasSpared = false;

  constructor({ memory, shareUsed = () => 0, passed = [] }: PrecheckOptions) {
    this.shareUsed = shareUsed;
    this.sharePassed = passed.reduce((sum, each) => sum + each.shareUsed, 0);
    this.cells = new Int32Array(memory ?? new ArrayBuffer(memoryBytes));
    for (const place of passed.flatMap(({ places }) => places)) {
      Atomics.store(this.cells, firstClean + place, 1);
    }
  }

  /** The judge has come to the run at this place. Returns whether it may skip it. */
  advanceAndMaySkip(place: number): boolean {
    Atomics.store(this.cells, judged, place);
    const maySkip = this.isClean(place) && !this.isNearLimit;
    this.hasSpared ||= maySkip;
    return maySkip;
  }

  /** Whether the node must be judged again without help. A skipped run may have used up a limit, or shown a field that seems to be lacking. */
  mayHaveChangedVerdict({ contract }: Verdict): boolean {
    return this.hasSpared && (this.isNearLimit || contract !== undefined);
  }

  private isClean(place: number): boolean {
    return Atomics.load(this.cells, firstClean + place) === 1;
  }

  private get isNearLimit(): boolean {
    const ofSecondThread = Atomics.load(this.cells, percentUsed) / 100;
    return this.shareUsed() + this.sharePassed + ofSecondThread > maxShareUsed;
  }

  end(): void {
    Atomics.store(this.cells, isOver, 1);
  }

  get isOver(): boolean {
    return Atomics.load(this.cells, isOver) === 1;
  }

  /** Plays the runs from the last one backward, until it reaches the one that the judge is playing. */
  playRunsBackward(
    assignment: Assignment,
    submitted: RaftNode,
    seed: number,
    lookahead: Lookahead,
  ): void {
    const { rubric } = assignment;
    const node = new ValidatingNode(submitted, assignment);
    const checks = selectChecksForNode(node, rubric);
    for (const [place, plan] of [...planRuns(assignment, seed).entries()].reverse()) {
      if (this.isOver || place <= Atomics.load(this.cells, judged)) return;
      if (this.isClean(place)) continue;
      const played = lookahead.play(plan, node, rubric, { checks, maxThrows: 1 });
      // A node can also fail while a check probes it, which the run's outcome doesn't show.
      if (node.broken !== undefined || node.gap !== undefined || node.limit) return;
      Atomics.store(this.cells, percentUsed, Math.ceil(100 * this.shareUsed()));
      if (played.broken.size === 0 && node.isFaultless && hasEndedCleanly(plan, played)) {
        Atomics.store(this.cells, firstClean + place, 1);
      }
    }
  }
}

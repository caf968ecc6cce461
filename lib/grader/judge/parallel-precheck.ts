// Lets a second thread play the runs of a submission from the last one backward. The judge then skips those in which nothing went
// wrong, so its verdict is the same however far that thread gets.

import type { RaftNode } from '../../node/contract.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import { ValidatingNode } from '../contract/contract.ts';
import { planRuns } from './plans.ts';
import { selectChecksForNode, play } from './play.ts';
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

/** What the two threads know of each other. Its memory can be sent to another thread. */
export class ParallelPrecheck {
  readonly memory: SharedArrayBuffer;
  private readonly cells: Int32Array;
  private readonly shareUsed: () => number;
  private hasSpared = false;

  /** `shareUsed` tells how much of its limits the node of this thread has used, from 0 to 1. */
  constructor(memory = new SharedArrayBuffer(4 * (firstClean + maxPlans)), shareUsed = () => 0) {
    this.shareUsed = shareUsed;
    this.memory = memory;
    this.cells = new Int32Array(memory);
  }

  /** The judge has come to the run at this place. Returns whether it may skip it. */
  reaches(place: number): boolean {
    Atomics.store(this.cells, judged, place);
    const maySkip = Atomics.load(this.cells, firstClean + place) === 1 && !this.isNearLimit;
    this.hasSpared ||= maySkip;
    return maySkip;
  }

  /** Whether the node must be judged again without help. A skipped run may have used up a limit, or shown a field that seems to be lacking. */
  mayHaveChanged({ contract }: Verdict): boolean {
    return this.hasSpared && (this.isNearLimit || contract !== undefined);
  }

  private get isNearLimit(): boolean {
    return this.shareUsed() + Atomics.load(this.cells, percentUsed) / 100 > maxShareUsed;
  }

  end(): void {
    Atomics.store(this.cells, isOver, 1);
  }

  get isOver(): boolean {
    return Atomics.load(this.cells, isOver) === 1;
  }

  /** Plays the runs from the last one backward, until it reaches the one that the judge is playing. */
  screen(assignment: Assignment, submitted: RaftNode, seed: number): void {
    const { rubric } = assignment;
    const node = new ValidatingNode(submitted, assignment);
    const checks = selectChecksForNode(node, rubric);
    for (const [place, plan] of [...planRuns(assignment, seed).entries()].reverse()) {
      if (this.isOver || place <= Atomics.load(this.cells, judged)) return;
      const { broken, threw, stopped, unread } = play(plan, node, rubric, { checks, maxThrows: 1 });
      // A node can also fail while a check probes it, which the run's outcome doesn't show.
      if (node.broken !== undefined || node.gap !== undefined || node.limit) return;
      Atomics.store(this.cells, percentUsed, Math.ceil(100 * this.shareUsed()));
      if (broken.size === 0 && !node.lacksField && !threw && !stopped && !unread)
        Atomics.store(this.cells, firstClean + place, 1);
    }
  }
}

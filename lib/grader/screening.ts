// Lets a second thread play the runs of a submission from the last one backward. The judge then skips those in which nothing went
// wrong, so its verdict is the same however far that thread gets.

import type { RaftNode } from '../node/contract.ts';
import type { Assignment } from '../chapter/assignment.ts';
import { ContractKeeper } from './contract.ts';
import { plansOf } from './plans.ts';
import { checksFor, play } from './play.ts';

/** No rubric has more runs. */
const maxPlans = 1000;

const isOver = 0;
const judged = 1;
const firstClean = 2;

/** What the two threads know of each other. Its memory can be sent to another thread. */
export class Screening {
  readonly memory: SharedArrayBuffer;
  private readonly cells: Int32Array;

  constructor(memory = new SharedArrayBuffer(4 * (firstClean + maxPlans))) {
    this.memory = memory;
    this.cells = new Int32Array(memory);
  }

  /** The judge has come to the run at this place. Returns whether it is known to be clean. */
  reaches(place: number): boolean {
    Atomics.store(this.cells, judged, place);
    return Atomics.load(this.cells, firstClean + place) === 1;
  }

  end(): void {
    Atomics.store(this.cells, isOver, 1);
  }

  get isOver(): boolean {
    return Atomics.load(this.cells, isOver) === 1;
  }

  /** Plays runs until it meets the judge. */
  screen(assignment: Assignment, submitted: RaftNode, seed: number): void {
    const { rubric } = assignment;
    const node = new ContractKeeper(submitted, assignment);
    const checks = checksFor(node, rubric);
    for (const [place, plan] of [...plansOf(assignment, seed).entries()].reverse()) {
      if (this.isOver || place <= Atomics.load(this.cells, judged)) return;
      const { broken, threw, stopped, unread } = play(plan, node, rubric, { checks, maxThrows: 1 });
      // What a check only asks a node may fail without a trace in the run.
      if (node.broken !== undefined || node.gap !== undefined || node.limit) return;
      if (broken.size === 0 && !threw && !stopped && !unread)
        Atomics.store(this.cells, firstClean + place, 1);
    }
  }
}

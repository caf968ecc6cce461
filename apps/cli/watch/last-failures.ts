// Remembers the failure that a student is working on in the capstone, so that `watch` can try its
// run first after a save. There may be more than one: a typo can make the first stage fail, and
// once it is corrected, the student is back at the mistake in a later stage.

import { isReached, nextOf } from '../../../chapters/capstone/teaching/reached.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import type { KnownFailure } from '../../../lib/grader/diagnose/known-failure.ts';
import type { Report } from '../../../lib/grader/report/report.ts';

export class LastFailures {
  private readonly stages: readonly Assignment[];
  private readonly byStage = new Map<Assignment, KnownFailure>();

  constructor(stages: readonly Assignment[]) {
    this.stages = stages;
  }

  /** Lists the failures in the order of their stages. */
  list(): [Assignment, KnownFailure][] {
    const positionOf = (stage: Assignment) => this.stages.indexOf(stage);
    return [...this.byStage].toSorted(([one], [other]) => positionOf(one) - positionOf(other));
  }

  /**
   * Takes in a full check, which has `found` these failures. A stage keeps its old failure until it
   * is reached or has a new one, because a syntax error says nothing about the old mistake.
   */
  update({ tests }: Report, found: ReadonlyMap<Assignment, KnownFailure>): void {
    for (const stage of this.stages) {
      if (isReached(stage, tests)) this.byStage.delete(stage);
    }

    // The screen explains only the failure in the stage to work on.
    const next = nextOf(this.stages, tests);
    const failure = next && found.get(next);
    if (failure) this.byStage.set(next, failure);
  }
}

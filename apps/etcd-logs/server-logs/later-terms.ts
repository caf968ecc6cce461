// Finds where the logs show a member beyond a term, even if they don't show how it got there.

import { binarySearchFirst } from '../binary-search.ts';
import { msBetween } from '../times.ts';
import type { LogTimestamp } from '../times.ts';
import type { ServerLogFact } from './facts.ts';

/** A fact, and the earliest one among it and all those of the same or later terms. */
interface Step {
  readonly fact: ServerLogFact;
  earliest: ServerLogFact;
}

export class LaterTermLookup {
  /** By member, in the order of the terms. */
  private readonly own = new Map<string, Step[]>();
  /** What others have received from it. A message has the term of its sender. */
  private readonly sent = new Map<string, Step[]>();
  private readonly all: readonly ServerLogFact[];

  constructor(facts: readonly ServerLogFact[]) {
    this.all = facts.toSorted((a, b) => a.term - b.term);
    const add = (lists: Map<string, Step[]>, node: string, fact: ServerLogFact) => {
      const steps = lists.get(node) ?? [];
      lists.set(node, steps);
      steps.push({ fact, earliest: fact });
    };
    for (const fact of this.all) {
      add(this.own, fact.node, fact);
      const { kind, other, detail } = fact;
      // Only Pre-Vote names a term that nobody has to be in.
      if (kind === 'newer term' && other !== undefined && !detail?.startsWith('MsgPreVote')) {
        add(this.sent, other, fact);
      }
    }
    for (const steps of this.own.values()) {
      steps.reduceRight((later, step) => {
        if (!step.fact.time || msBetween(later.earliest.time, step.fact.time) > 0) {
          step.earliest = later.earliest;
        }
        return step;
      });
    }
  }

  /** The first fact that shows this member in a later term. */
  findForMember(node: string, term: number): ServerLogFact | undefined {
    return (after(this.own.get(node), term) ?? after(this.sent.get(node), term))?.fact;
  }

  /** The first fact of any member in a later term. */
  findForAnyMember(term: number): ServerLogFact | undefined {
    return this.all[binarySearchFirst(this.all, (each) => each.term > term)];
  }

  /** True if the member's own log shows it in a later term before a time. */
  wasAhead(node: string, term: number, time: LogTimestamp | undefined): boolean {
    return msBetween(after(this.own.get(node), term)?.earliest.time, time) > 0;
  }
}

const after = (steps: readonly Step[] | undefined, term: number): Step | undefined =>
  steps?.[binarySearchFirst(steps, ({ fact }) => fact.term > term)];

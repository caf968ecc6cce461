// The requests of a leader to one follower, each sent after the answer to the one before, and how often they come back to the same place.

import type { Sent } from '../message.ts';

/** The prevLogIndex of an AppendEntries, or a text that stands for one snapshot. */
export type ProbePoint = number | string;

export interface Step {
  readonly place: ProbePoint;
  readonly request: Sent;
  readonly reply: Sent;
  /** With `nothing-new`, the follower accepts, but no more than it had accepted before. */
  readonly answer: 'refusal' | 'snapshot' | 'nothing-new';
  /** Where and when the reply reached the leader. */
  readonly heard: { readonly line: number; readonly ms: number };
}

export interface Circle {
  /** The latest turn. */
  readonly steps: readonly [Step, ...Step[]];
  /** The request that begins the next turn. */
  readonly again: Sent;
  readonly turns: number;
  readonly firstMs: number;
  readonly lastMs: number;
  /** The time between those two, without long silences. */
  readonly busyMs: number;
}

/** A longer turn takes this long for the count of time, so that a partition adds nothing. */
const maxTurnMs = 500;
/** Of steps in a turn, and of places. A leader that needs more is slow, and there is other advice for that. */
const maxSteps = 500;

/** `circle` with one more turn, which `next` ends. */
const turned = (circle: Circle | undefined, steps: Circle['steps'], next: Step): Circle => ({
  steps,
  again: next.request,
  turns: (circle?.turns ?? 0) + 1,
  firstMs: circle?.firstMs ?? steps[0].request.ms,
  lastMs: next.request.ms,
  busyMs: (circle?.busyMs ?? 0) + Math.min(maxTurnMs, next.request.ms - steps[0].request.ms),
});

export class Trail {
  /** The latest ones. Of several in a row at one place, only the first is kept. */
  private readonly steps: Step[] = [];
  private last: Step | undefined;
  /** By the refused place with which they begin. */
  private readonly circles = new Map<ProbePoint, Circle>();
  private latest: Circle | undefined;
  /** One place, again and again. */
  private repeated: Circle | undefined;

  /** The one that has turned last. */
  get circle(): Circle | undefined {
    const { latest, repeated } = this;
    return (repeated?.turns ?? 0) > (latest?.turns ?? 0) ? repeated : latest;
  }

  /** Returns the circle of which this step completes a turn, if it does. */
  add(step: Step): Circle | undefined {
    const { steps, circles, last } = this;
    const { place, answer } = step;
    if (last && step.request.line < last.heard.line) return undefined;
    this.last = step;
    if (last?.place === place && last.answer === answer) {
      if (answer !== 'nothing-new') this.repeated = turned(this.repeated, [last], step);
      return this.repeated;
    }
    this.repeated = undefined;
    const start = steps.findLastIndex((each) => each.place === place && each.answer === answer);
    const [first, ...rest] = start < 0 ? [] : steps.slice(start);
    if (steps.push(step) > maxSteps) steps.shift();
    if (!first || answer !== 'refusal') return undefined;
    // Each refusal in a turn comes back. The turn begins with the highest, as a repair does.
    if (rest.some((each) => Number(each.place) > Number(place) && circles.has(each.place)))
      return undefined;
    if (circles.size >= maxSteps) circles.clear();
    this.latest = turned(circles.get(place), [first, ...rest], step);
    circles.set(place, this.latest);
    return this.latest;
  }
}

// The requests of a leader to one follower, each sent after the answer to the one before, and how often they come back to the same place.

import type { RecordedMessage } from '../message.ts';

/** The prevLogIndex of an AppendEntries, or a text that stands for one snapshot. */
export type ProbePoint = number | string;

export interface RepairStep {
  readonly probePoint: ProbePoint;
  readonly request: RecordedMessage;
  readonly reply: RecordedMessage;
  /** With `nothing-new`, the follower accepts, but no more than it had accepted before. */
  readonly answer: 'refusal' | 'snapshot' | 'nothing-new';
  /** Where and when the reply reached the leader. */
  readonly heard: { readonly line: number; readonly ms: number };
}

export interface Livelock {
  /** The latest turn. */
  readonly steps: readonly [RepairStep, ...RepairStep[]];
  /** The request that begins the next turn. */
  readonly again: RecordedMessage;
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
const turned = (
  circle: Livelock | undefined,
  steps: Livelock['steps'],
  next: RepairStep,
): Livelock => ({
  steps,
  again: next.request,
  turns: (circle?.turns ?? 0) + 1,
  firstMs: circle?.firstMs ?? steps[0].request.ms,
  lastMs: next.request.ms,
  busyMs: (circle?.busyMs ?? 0) + Math.min(maxTurnMs, next.request.ms - steps[0].request.ms),
});

export class RepairTrail {
  /** The latest ones. Of several in a row at one place, only the first is kept. */
  private readonly steps: RepairStep[] = [];
  private last: RepairStep | undefined;
  /** By the refused place with which they begin. */
  private readonly circles = new Map<ProbePoint, Livelock>();
  private latest: Livelock | undefined;
  /** One place, again and again. */
  private repeated: Livelock | undefined;

  /** The one that has turned last. */
  get livelock(): Livelock | undefined {
    const { latest, repeated } = this;
    return (repeated?.turns ?? 0) > (latest?.turns ?? 0) ? repeated : latest;
  }

  /** Returns the circle of which this step completes a turn, if it does. */
  add(step: RepairStep): Livelock | undefined {
    const { steps, circles, last } = this;
    const { probePoint: place, answer } = step;
    if (last && step.request.line < last.heard.line) return undefined;
    this.last = step;
    if (last?.probePoint === place && last.answer === answer) {
      if (answer !== 'nothing-new') this.repeated = turned(this.repeated, [last], step);
      return this.repeated;
    }
    this.repeated = undefined;
    const start = steps.findLastIndex(
      (each) => each.probePoint === place && each.answer === answer,
    );
    const [first, ...rest] = start < 0 ? [] : steps.slice(start);
    if (steps.push(step) > maxSteps) steps.shift();
    if (!first || answer !== 'refusal') return undefined;
    // Each refusal in a turn comes back. The turn begins with the highest, as a repair does.
    if (
      rest.some((each) => Number(each.probePoint) > Number(place) && circles.has(each.probePoint))
    ) {
      return undefined;
    }
    if (circles.size >= maxSteps) circles.clear();
    this.latest = turned(circles.get(place), [first, ...rest], step);
    circles.set(place, this.latest);
    return this.latest;
  }
}

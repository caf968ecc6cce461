// Finds repetition in a leader's attempts to repair one follower's log. A step is a request with
// its reply, and the trail is the sequence of steps. If the leader comes back to a prevLogIndex
// that was refused before, the steps in between are one turn of a livelock. For example, refusals
// at 8, 5, 8, 5, 8 are two turns. livelock.ts decides whether a livelock is worth reporting.

import type { RecordedMessage } from '../message.ts';

/** The prevLogIndex of an AppendEntries, or a text that stands for one snapshot. */
export type ProbePoint = number | string;

export interface RepairStep {
  readonly probePoint: ProbePoint;
  readonly request: RecordedMessage;
  readonly reply: RecordedMessage;
  /** With `nothing-new`, the follower accepts, but no more than it had accepted before. */
  readonly answer: 'refusal' | 'snapshot' | 'nothing-new';
  /** The line of the recording and the time at which the reply reached the leader. */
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
  /** The time from `firstMs` to `lastMs`, without long silences. */
  readonly busyMs: number;
}

/** A turn adds at most this much to `busyMs`, so that a partition does not count as busy time. */
const maxTurnMs = 500;
/**
 * This limits both the remembered steps and the remembered livelocks. A leader that needs more is
 * slow, and catch-ups.ts has advice for that.
 */
const maxSteps = 500;

/**
 * Returns the livelock with one more turn, or a new livelock. `next` is the step after the turn.
 */
const addTurn = (
  livelock: Livelock | undefined,
  steps: Livelock['steps'],
  next: RepairStep,
): Livelock => ({
  steps,
  again: next.request,
  turns: (livelock?.turns ?? 0) + 1,
  firstMs: livelock?.firstMs ?? steps[0].request.ms,
  lastMs: next.request.ms,
  busyMs: (livelock?.busyMs ?? 0) + Math.min(maxTurnMs, next.request.ms - steps[0].request.ms),
});

export class RepairTrail {
  /** The latest steps. Of several equal steps in a row, only the first is kept. */
  private readonly steps: RepairStep[] = [];
  private lastStep: RepairStep | undefined;
  /** Livelocks of several steps, keyed by the refused point with which their turns begin. */
  private readonly livelocks = new Map<ProbePoint, Livelock>();
  /** The member of `livelocks` that completed a turn most recently. */
  private latest: Livelock | undefined;
  /** A livelock of a single step, for as long as the leader keeps repeating that step. */
  private repeated: Livelock | undefined;

  /** The latest livelock of several steps, unless a single step has been repeated more often. */
  get livelock(): Livelock | undefined {
    const { latest, repeated } = this;
    return (repeated?.turns ?? 0) > (latest?.turns ?? 0) ? repeated : latest;
  }

  /** Adds a step. If that completes a turn of a livelock, it returns the livelock. */
  add(step: RepairStep): Livelock | undefined {
    const { steps, lastStep } = this;

    // A request that left before the previous reply arrived is not the leader's reaction to it.
    if (lastStep && step.request.line < lastStep.heard.line) return undefined;
    this.lastStep = step;

    if (lastStep && isSameStep(lastStep, step)) {
      // Accepted heartbeats repeat, too, and are no livelock.
      if (step.answer !== 'nothing-new') this.repeated = addTurn(this.repeated, [lastStep], step);
      return this.repeated;
    }
    this.repeated = undefined;

    const turnStart = steps.findLastIndex((each) => isSameStep(each, step));
    const [first, ...rest] = turnStart < 0 ? [] : steps.slice(turnStart);
    steps.push(step);
    if (steps.length > maxSteps) steps.shift();

    // A turn is complete only if this step has occurred before, and is a refusal.
    if (!first || step.answer !== 'refusal') return undefined;
    return this.countTurn([first, ...rest], step);
  }

  private countTurn(turn: Livelock['steps'], next: RepairStep): Livelock | undefined {
    const { livelocks } = this;
    const { probePoint } = next;

    // Every refusal in a turn comes back, so each could start the same livelock. We count it from
    // the highest, where a repair begins. A snapshot's point becomes NaN, which is never higher.
    const isCountedFromHigher = turn.some(
      (step) => Number(step.probePoint) > Number(probePoint) && livelocks.has(step.probePoint),
    );
    if (isCountedFromHigher) return undefined;

    if (livelocks.size >= maxSteps) livelocks.clear();
    this.latest = addTurn(livelocks.get(probePoint), turn, next);
    livelocks.set(probePoint, this.latest);
    return this.latest;
  }
}

const isSameStep = (a: RepairStep, b: RepairStep) =>
  a.probePoint === b.probePoint && a.answer === b.answer;

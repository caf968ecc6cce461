// A Raft can be correct, and still be so slow that tests time out. The detectors in this folder
// then give advice, which unlike a proof does not change the verdict. This file defines a piece of
// advice, and the helpers for times that the detectors share.

import type { EvidenceItem, LivelockLesson } from '../checks.ts';

/**
 * There is one topic for each detector that gives advice. A 'circle' is a livelock in log repair.
 */
export type SlownessTopic = 'circle' | 'catch-up' | 'elections' | 'timer' | 'commands';

export interface SlownessAdvice {
  readonly topic: SlownessTopic;
  /** Describes what the messages show, without guessing at a cause. */
  readonly says: string;
  /** Example messages, each with a caption. */
  readonly exhibits: readonly EvidenceItem[];
  /** What usually helps, unless the messages point to nothing in the program. */
  readonly remedy: string | undefined;
  /** The topic whose lesson teaches the remedy, if it is another one. */
  readonly lesson?: SlownessTopic | LivelockLesson;
}

export const formatRoundedMs = (ms: number): string =>
  `${Math.round(ms).toLocaleString('en-US')} ms`;

/** This many give a steady median, and keep memory bounded. */
const maxSamples = 1000;

/** Keeps the latest measurements of a duration in a ring buffer. */
export class DurationSamples {
  /** Counts all samples ever added, including those that have been overwritten. */
  count = 0;
  private readonly samplesMs: number[] = [];

  add(ms: number): void {
    this.samplesMs[this.count % maxSamples] = ms;
    this.count++;
  }

  /**
   * Returns the duration that `share` of the samples don't exceed (0.5 is the median), or 0 if
   * empty.
   */
  quantileMs(share: number): number {
    const sorted = this.samplesMs.toSorted((a, b) => a - b);
    return sorted[Math.ceil(share * sorted.length) - 1] ?? 0;
  }
}

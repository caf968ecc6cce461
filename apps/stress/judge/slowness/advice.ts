// What the judge says about a slow program. It is no proof, and doesn't change the verdict.

import type { EvidenceItem, LivelockLesson } from '../checks.ts';

export type SlownessTopic = 'circle' | 'catch-up' | 'elections' | 'timer' | 'commands';

export interface SlownessAdvice {
  readonly topic: SlownessTopic;
  /** Only what the messages show. */
  readonly says: string;
  readonly exhibits: readonly EvidenceItem[];
  /** What usually helps, unless the messages point to nothing in the program. */
  readonly remedy: string | undefined;
  /** The topic whose lesson teaches the remedy, if it is another one. */
  readonly lesson?: SlownessTopic | LivelockLesson;
}

export const formatRoundedMs = (ms: number): string =>
  `${Math.round(ms).toLocaleString('en-US')} ms`;

/** Enough for a steady median, and memory stays bounded. */
const maxSamples = 1000;

/** The latest measurements of a time. */
export class DurationSamples {
  count = 0;
  private readonly samplesMs: number[] = [];

  add(ms: number): void {
    this.samplesMs[this.count++ % maxSamples] = ms;
  }

  /** The time that this share of them doesn't exceed. */
  quantileMs(share: number): number {
    const sorted = this.samplesMs.toSorted((a, b) => a - b);
    return sorted[Math.ceil(share * sorted.length) - 1] ?? 0;
  }
}

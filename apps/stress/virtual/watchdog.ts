// Notices when a lab's program computes while its clock hardly moves, or needs too much memory. It never looks at the wall clock.

import type { ProcessUsage } from './usage.ts';

/** The clock moves if it advances by this much. */
export const watchdogStepMs = 200;
/** A lab that needs this for one step would keep 15 cores busy in real time. */
export const maxCpuPerStepMs = 3000;
/** Five times what labs need for 30 s. Two runs at a time and our own process then stay under 500 MB. */
export const maxResidentBytes = 140_000_000;
/** A loop that allocates reaches the limit of memory before that of CPU time. */
const maxGrowthPerStepBytes = maxResidentBytes / 2;

export interface WatchdogAlarm {
  readonly cause: 'cpu' | 'allocation' | 'memory';
  /** The virtual time since which the clock has not advanced by a step. */
  readonly sinceMs: number;
}

export class LabWatchdog {
  private step = { ms: 0, cpuMs: 0, residentBytes: 0 };

  /** `ms` is the virtual time of the latest event. */
  see(usage: ProcessUsage, ms: number): WatchdogAlarm | undefined {
    if (ms >= this.step.ms + watchdogStepMs) this.step = { ms, ...usage };
    const { ms: sinceMs, cpuMs, residentBytes } = this.step;
    if (usage.cpuMs - cpuMs > maxCpuPerStepMs) return { cause: 'cpu', sinceMs };
    if (usage.residentBytes <= maxResidentBytes) return undefined;
    const isSudden = usage.residentBytes - residentBytes > maxGrowthPerStepBytes;
    return { cause: isSudden ? 'allocation' : 'memory', sinceMs };
  }
}

// Virtual time advances only when a goroutine blocks or yields, so an endless loop in a student's
// program can stop the clock forever. The watchdog notices when a program computes while its clock
// hardly moves, or needs too much memory. It ignores the wall clock, so a busy machine causes no
// false alarm.

import type { ProcessUsage } from './usage.ts';

/**
 * The limits below apply to each "step": the time until the virtual clock advances by this much.
 */
export const watchdogStepMs = 200;
/** A lab that needs this for one step would keep 15 cores busy in real time. */
export const maxCpuPerStepMs = 3000;
/**
 * This is five times what labs need for a run of 30 s. Two runs at a time and our own process then
 * stay under 500 MB.
 */
export const maxResidentBytes = 140_000_000;
/** A loop that allocates reaches the limit of memory before that of CPU time. */
const maxGrowthPerStepBytes = maxResidentBytes / 2;

export interface WatchdogAlarm {
  /** `allocation` is memory that grew suddenly, within one step, and `memory` grew gradually. */
  readonly cause: 'cpu' | 'allocation' | 'memory';
  /** The virtual time since which the clock has not advanced by a step. */
  readonly sinceMs: number;
}

export class LabWatchdog {
  /** The virtual time and the usage at the start of the current step. */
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

// Sums up the downtimes of an experiment, and puts them and the paper's into words.

import type { Range } from './downtime.ts';
import { broadcastTimeMs, patienceMs } from './durations.ts';
import { inPaper } from './paper.ts';

export interface Result {
  readonly timeout: Range;
  /** One for each crash so far. */
  readonly downtimesMs: readonly number[];
}

export const statistics = ['median', 'average', 'worst'] as const;

/** A crash that ended without a leader counts as infinitely long. */
export function summarizeDowntimes(downtimesMs: readonly number[]) {
  const sorted = Float64Array.from(downtimesMs).sort();
  return {
    median: sorted[Math.floor(sorted.length / 2)] ?? NaN,
    average: sorted.reduce((sum, ms) => sum + ms, 0) / sorted.length,
    worst: sorted.at(-1) ?? NaN,
    withoutLeader: sorted.filter((ms) => ms === Infinity).length,
  };
}

/** `287 ms`, `1.3 s`, `over 10 s`. No line ends before the unit. */
export function sayDuration(ms: number): string {
  if (ms === Infinity) return `over ${sayDuration(patienceMs)}`;
  return Math.round(ms) < 1000
    ? `${Math.round(ms)}\u00a0ms`
    : `${Math.round(ms / 100) / 10}\u00a0s`;
}

export const sayRange = ({ lowMs, highMs }: Range) => `${lowMs}–${highMs}\u00a0ms`;

export const sayCrashes = (count: number) =>
  `${count.toLocaleString('en-US')} ${count === 1 ? 'crash' : 'crashes'}`;

export function sayResult({ downtimesMs }: Result): string {
  const { median, worst, withoutLeader } = summarizeDowntimes(downtimesMs);
  const crashes = sayCrashes(downtimesMs.length);
  if (withoutLeader > 0)
    return `In ${withoutLeader} of ${crashes}, there was still no leader after ${sayDuration(patienceMs)}.`;
  return `In ${crashes}, the cluster was typically without a leader for ${sayDuration(median)}, and at worst for ${sayDuration(worst)}.`;
}

/** What the paper has found for these timeouts, beside our number of the same kind. */
export function sayPaper({ timeout, downtimesMs }: Result): string {
  const { measuredMs = {}, remark } = inPaper(timeout) ?? {};
  const ours = summarizeDowntimes(downtimesMs);
  const compared = statistics.flatMap((name) => {
    const ms = measuredMs[name];
    if (ms === undefined) return [];
    return `the ${name} was ${sayDuration(ms)} (here: ${sayDuration(ours[name])})`;
  });
  if (compared.length > 0) return `On the paper’s servers, ${compared.join(', and ')}.`;
  return remark ?? 'The paper’s text gives no number for this range.';
}

/** What the chart does not tell about timeouts that fall short of the timing requirement (§5.6). */
export function cautionAbout({ lowMs, highMs }: Range): string | undefined {
  if (highMs <= broadcastTimeMs)
    return `A vote takes about ${sayDuration(broadcastTimeMs)} to come back, so most candidates time out before their votes arrive.`;
  if (lowMs < 10 * broadcastTimeMs)
    return 'Short timeouts have a price that this experiment doesn’t measure: one late heartbeat can make followers depose a healthy leader.';
  return undefined;
}

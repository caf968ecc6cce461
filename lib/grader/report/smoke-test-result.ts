// What a smoke test reports to a live screen: at most one failure, and no points.

import type { UnscoredResult } from './manifest.ts';
import type { BlamedRule } from './report.ts';
import type { Problem } from '../../exercise/problem.ts';

export interface SmokeTestResult {
  /** Nothing if all went well so far. */
  readonly failure: Problem | undefined;
  /** The run that the failure speaks of, as the text of a trace, and its cause. */
  readonly run?: { readonly trace: string; readonly finding: BlamedRule };
}

/** Only the explained failure is kept: the other results would take runs that were not played for passed. */
export const toSmokeTestResult = (results: readonly UnscoredResult[]): SmokeTestResult => ({
  failure: results.find(({ isMain }) => isMain)?.problem,
});

// A smoke test plays only some of the grader's runs, to give quick feedback while a student edits.
// This file defines what it reports: at most one failure, and no points.

import type { BlamedRule, UnscoredResult } from './report.ts';
import type { Problem } from '../../exercise/problem.ts';

export interface SmokeTestResult {
  /** Undefined if no run has failed so far. */
  readonly failure: Problem | undefined;
  /** The failing run, as the text of a trace, and the rule to blame. */
  readonly run?: { readonly trace: string; readonly finding: BlamedRule };
}

/** Keeps only the main failure. The other results would count unplayed runs as passed. */
export const toSmokeTestResult = (results: readonly UnscoredResult[]): SmokeTestResult => ({
  failure: results.find(({ isMain }) => isMain)?.problem,
});

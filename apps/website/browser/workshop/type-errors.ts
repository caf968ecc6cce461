// Sorts the type errors of a verdict into those that block, and those that are only notes.

import { triageTypeErrors } from '../../../../lib/grader/exercise-status.ts';
import type { Verdict } from './checker.ts';
import { inOpenFile } from './earlier-work.ts';
import { problemOf } from './standing.ts';

/** Each list is in the order of the lines. Code that doesn't load counts as a failing run. */
export function typeErrorsOf(verdict: Verdict) {
  const failure = verdict.kind === 'judged' ? problemOf(verdict.tried) : undefined;
  const all = inOpenFile(verdict.mistakes);
  const { blocking, notes } = triageTypeErrors(
    all,
    verdict.kind === 'error' ? { code: [] } : failure,
  );
  return {
    blocking: all.filter((each) => blocking.includes(each)),
    notes: all.filter((each) => notes.includes(each)),
    warnings: all.filter((each) => !blocking.includes(each)),
  };
}

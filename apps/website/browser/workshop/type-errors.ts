// Sorts the type errors of a verdict into those that block, and those that are only notes.

import { triageTypeErrors } from '../../../../lib/grader/exercise-status.ts';
import type { WorkshopVerdict } from './checker.ts';
import { attributeToEditorFile } from './earlier-exercises.ts';
import { findShownProblem } from './rule-status.ts';

/** Each list is in the order of the lines. Code that doesn't load counts as a failing run. */
export function groupVerdictTypeErrors(verdict: WorkshopVerdict) {
  const failure = verdict.kind === 'judged' ? findShownProblem(verdict.tried) : undefined;
  const all = attributeToEditorFile(verdict.mistakes);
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

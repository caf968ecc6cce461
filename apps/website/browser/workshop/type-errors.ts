// Groups the compiler's errors in a verdict by how the page shows them. A "blocking" error is shown
// instead of any failing run. All others are "warnings", which the editor underlines, and some of
// those are also listed as "notes". `triageTypeErrors` decides, depending on whether a run fails.

import { triageTypeErrors } from '../../../../lib/grader/exercise-status.ts';
import type { WorkshopVerdict } from './workshop-verdict.ts';
import { attributeToEditorFile } from './chapters-to-build-on.ts';
import { findShownProblem } from './rule-status.ts';

/** Each list is in the order of the lines. */
export function groupVerdictTypeErrors(verdict: WorkshopVerdict) {
  const all = attributeToEditorFile(verdict.compilerErrors);
  const { blocking, notes } = triageTypeErrors(all, findFailure(verdict));
  return {
    blocking: all.filter((each) => blocking.includes(each)),
    notes: all.filter((each) => notes.includes(each)),
    warnings: all.filter((each) => !blocking.includes(each)),
  };
}

function findFailure(verdict: WorkshopVerdict) {
  // Code that doesn't load counts as a failing run that blames no lines.
  if (verdict.kind === 'error') return { code: [] };
  return verdict.kind === 'judged' ? findShownProblem(verdict.grading) : undefined;
}

// Chooses between the failure of the first look and that of the whole grading. A mistake is easier to find in a short run, and a
// student who is already stepping through it keeps their place.

import type { Judged } from './grading-worker.ts';

/** The first failure stays, unless the whole grading has a shorter run, or only it names a cause. `worst` is the harm of the failure that gives way. */
export function withShorterRun(
  whole: Judged,
  look: Judged | undefined,
): Judged & { readonly worst?: string } {
  if (!look?.failed?.run || !whole.failed?.run) return whole;
  const { run } = whole.failed;
  const first = look.failed.run;
  if (run.acts.length < first.acts.length || (run.cause && !first.cause)) return whole;
  const { failed, printed } = look;
  return { ...whole, failed, printed, ...(run.title !== first.title && { worst: run.title }) };
}

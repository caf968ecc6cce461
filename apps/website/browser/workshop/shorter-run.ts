// Chooses between the failure of the smoke test and that of the whole grading. A mistake is easier to find in a short run, and a
// student who is already stepping through it keeps their place.

import type { GradingResponse } from './grading-worker.ts';

/** The first failure stays, if it names a cause. Otherwise, it gives way to a shorter run, or to one that does. `worst` is the harm of the failure that gives way. */
export function preferShorterFailure(
  whole: GradingResponse,
  smokeTest: GradingResponse | undefined,
): GradingResponse & { readonly worst?: string } {
  if (!smokeTest?.failed?.run || !whole.failed?.run) return whole;
  const { run } = whole.failed;
  const first = smokeTest.failed.run;
  if (!first.cause && (run.cause || run.acts.length < first.acts.length)) return whole;
  const { failed, printed } = smokeTest;
  return { ...whole, failed, printed, ...(run.title !== first.title && { worst: run.title }) };
}

// Chooses between the failure of the smoke test, which the student sees first, and the failure of
// the full grading. A mistake is easier to find in a short run, and a student who is already
// stepping through that run should keep their place.

import type { GradingResponse } from './grading-worker.ts';

/**
 * The smoke test's failure stays if it names a cause (the step to blame). Otherwise, it gives way
 * to a run that is shorter or has a cause. If it stays, `worst` is the other failure's title.
 */
export function preferShorterFailure(
  full: GradingResponse,
  smokeTest: GradingResponse | undefined,
): GradingResponse & { readonly worst?: string } {
  if (!smokeTest?.failed?.run || !full.failed?.run) return full;

  const fullRun = full.failed.run;
  const smokeRun = smokeTest.failed.run;
  const isFullRunClearer =
    fullRun.cause !== undefined || fullRun.acts.length < smokeRun.acts.length;
  const replacesSmokeRun = !smokeRun.cause && isFullRunClearer;
  if (replacesSmokeRun) return full;

  const merged = { ...full, failed: smokeTest.failed, printed: smokeTest.printed };
  return fullRun.title === smokeRun.title ? merged : { ...merged, worst: fullRun.title };
}

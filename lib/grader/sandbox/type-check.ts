// Type-checks a submission. The compiler is slow to load, so that waits until there are types to check.

import type { SubmittedProgram } from './submitted.ts';
import { requireSubmissionFile, isJavaScript } from './submitted.ts';
import type { TypeMistake } from './type-mistakes.ts';

export type { TypeMistake };

/** The mistakes in the files of a submission; none when it type-checks. JavaScript has no types to check. */
export async function typeCheck(submitted: SubmittedProgram): Promise<TypeMistake[]> {
  if (isJavaScript(requireSubmissionFile(submitted, submitted.place))) return [];
  return (await import('./type-mistakes.ts')).findTypeMistakes(submitted);
}

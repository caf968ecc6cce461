// Type-checks a submission. The TypeScript compiler is slow to load, so this file imports it
// (through type-mistakes.ts) only once there are types to check.

import type { SubmittedProgram } from '../student-code/submitted.ts';
import { requireSubmissionFile, isJavaScript } from '../student-code/submitted.ts';
import type { TypeMistake } from './type-mistakes.ts';

export type { TypeMistake };

/** Returns the type errors in a submission's files. A JavaScript submission has none. */
export async function typeCheck(submitted: SubmittedProgram): Promise<TypeMistake[]> {
  if (isJavaScript(requireSubmissionFile(submitted, submitted.place))) return [];

  const { findTypeMistakes } = await import('./type-mistakes.ts');
  return findTypeMistakes(submitted);
}

// Type-checks a submission. The native compiler tells quickly that there is no mistake. In every other case TypeScript 6 decides:
// the two word some messages differently, and a result must not depend on which of them a computer can run.

import { hasSuspect } from '../compiler-errors/suspects.ts';
import { passesNatively } from './native-types.ts';
import type { Submitted } from './submitted.ts';
import { fileAt, isJavaScript } from './submitted.ts';
import type { TypeMistake } from './type-mistakes.ts';

export type { TypeMistake };

/** The mistakes in the files of a submission; none when it type-checks. JavaScript has no types to check. */
export async function typeCheck(submitted: Submitted): Promise<TypeMistake[]> {
  if (isJavaScript(fileAt(submitted, submitted.place))) return [];
  const mayMislead = [...submitted.files.values()].some(({ text }) => hasSuspect(text));
  if (!mayMislead && (await passesNatively(submitted))) return [];
  return (await import('./type-mistakes.ts')).typeMistakes(submitted);
}

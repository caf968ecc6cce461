// Tells why a check has broken off. Code that doesn't load has earned a result: it is not solved. A
// failed download or a crashed worker says nothing about the code.

import {
  ContractError,
  LimitError,
  ProgramError,
  ThrownError,
} from '../../../../lib/student-code/errors.ts';

export function isCausedByCode(error: unknown): boolean {
  // The same code may load when the computer is less busy.
  if (error instanceof LimitError) return !error.wasTooSlow;
  return [ProgramError, ContractError, ThrownError].some((kind) => error instanceof kind);
}

export function describeCheckError(error: unknown): string {
  if (error instanceof LimitError && error.mayBeLoop) {
    return `The grader stops your code because ${error.message}. Is there an endless loop?`;
  }
  return error instanceof Error ? error.message : String(error);
}

// Whoever enforces a program's budgets of memory, processes, and disk explains in a file why it has
// stopped the program. Without that file, the stop would look like a kill from outside.

import { existsSync, readFileSync } from 'node:fs';

/** Returns the sentence for the student, or undefined if no budget was exceeded. */
export function readExceededBudget(budgetFile: string | undefined): string | undefined {
  if (budgetFile === undefined || !existsSync(budgetFile)) return undefined;

  // If the program has filled the disk, there may have been no room for the sentence.
  const sentence = readFileSync(budgetFile, 'utf8').trim();
  return sentence || 'the program exceeded its budget of memory, processes, or disk';
}

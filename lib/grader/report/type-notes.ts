// Formats a submission's type errors as one-line notes, for output that doesn't show the code.
// Each note therefore quotes the faulty expression, unless the compiler's message does so already.

import type { TypeMistake } from '../../type-check/type-check.ts';

/** Returns a note for each of the first `maxShown` errors, and a note that counts the rest. */
export function formatTypeNotes(mistakes: readonly TypeMistake[], maxShown: number): string[] {
  const notes = mistakes.slice(0, maxShown).map(({ file, line, expression, message }) => {
    const quoted = `\`${expression}\``;
    const needsQuote = expression !== '' && !message.includes(quoted);
    const atExpression = needsQuote ? `, at ${quoted}` : '';
    return `Type error in ${file}:${line}${atExpression}: ${message}`;
  });

  const omittedCount = mistakes.length - maxShown;
  if (omittedCount > 0) notes.push(`Additional type errors not shown: ${omittedCount}.`);
  return notes;
}

// Words type errors as notes, for where the code is not shown with them.

import type { TypeMistake } from '../sandbox/type-check.ts';

/** A note for each of the first few, and one that counts the rest. */
export function formatTypeNotes(mistakes: readonly TypeMistake[], maxShown: number): string[] {
  const more = mistakes.length - maxShown;
  return [
    ...mistakes.slice(0, maxShown).map(({ file, line, expression, message }) => {
      const quoted = `\`${expression}\``;
      const place = message.includes(quoted) ? '' : `, at ${quoted}`;
      return `Type error in ${file}:${line}${place}: ${message}`;
    }),
    ...(more > 0 ? [`Further type errors: ${more}.`] : []),
  ];
}

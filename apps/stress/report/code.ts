// Says which lines of a lab are behind a message.

import type { Place } from '../judge/recording.ts';

/** Undefined for a program that is no lab, and in a search. */
export function sayCode(code: readonly Place[] = []): string | undefined {
  const [first] = code;
  if (!first) return undefined;
  const at = `${first.file}:${first.line}`;
  if (first.does === 'return') return `${first.name} left by the return at ${at}`;
  if (first.does === 'end') return `${first.name} ran to its end at ${at}`;
  const calls = code.map(({ name, file, line }) => `${file}:${line} in ${name}`);
  return `${first.does === 'call' ? 'sent ' : ''}at ${calls.join(', from ')}`;
}

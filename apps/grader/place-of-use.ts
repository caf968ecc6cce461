// Finds the line in which a script uses something that a node must not, such as `Date`.

import type { Place } from '../../lib/grader/sandbox/errors.ts';
import { unavailable } from '../../lib/grader/sandbox/script.ts';
import type { Job } from './job.ts';

/** The first line that has the name outside of a comment. */
export function placeOfUse(refused: string | undefined, { submitted }: Job): Place | undefined {
  // The name comes out of the sandbox, so it could be anything.
  if (refused === undefined || !unavailable.has(refused) || 'command' in submitted)
    return undefined;
  const use = new RegExp(`\\b${refused}\\b`);
  const earlier = (submitted.carried ?? []).map(({ name, written }) => ({ name, text: written }));
  for (const { name: file, text } of [...submitted.files.values(), ...earlier]) {
    const line =
      1 + text.split('\n').findIndex((each) => use.test(each.replace(/(\/\/|^\s*\/?\*).*/, '')));
    if (line > 0) return { file, line };
  }
  return undefined;
}

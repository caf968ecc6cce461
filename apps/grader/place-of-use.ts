// Finds the line in which a script uses something that a node must not, such as `Date`.

import { allIn, lineAt, referenceIn, treeOf } from '../../lib/exercise/tree.ts';
import type { Place } from '../../lib/grader/sandbox/errors.ts';
import { unavailable } from '../../lib/grader/sandbox/script.ts';
import type { Job } from './job.ts';

/** The first line whose code has the name. */
export function placeOfUse(refused: string | undefined, { submitted }: Job): Place | undefined {
  // The name comes out of the sandbox, so it could be anything.
  if (refused === undefined || !unavailable.has(refused) || 'command' in submitted)
    return undefined;
  const earlier = (submitted.carried ?? []).map(({ name, written }) => ({ name, text: written }));
  for (const { name: file, text } of [...submitted.files.values(), ...earlier]) {
    const use = allIn(treeOf(text)).find((each) => {
      const names = referenceIn(each).filter((name) => name !== 'globalThis');
      return each.kind !== 'PropertyDefinition' && names.join('.') === refused;
    });
    if (use) return { file, line: lineAt(use.start, text) };
  }
  return undefined;
}

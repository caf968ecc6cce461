// Finds the line in which a script uses something that a node must not, such as `Date`.

import { flattenTree, lineAt, splitDottedName, parseTree } from '../../../lib/exercise/tree.ts';
import type { SourceLocation } from '../../../lib/grader/sandbox/errors.ts';
import { forbiddenGlobals } from '../../../lib/grader/sandbox/script.ts';
import type { Job } from './job.ts';

/** The first line whose code has the name. */
export function placeOfUse(
  refused: string | undefined,
  { submitted }: Job,
): SourceLocation | undefined {
  // The name comes out of the sandbox, so it could be anything.
  if (refused === undefined || !forbiddenGlobals.has(refused) || 'command' in submitted)
    return undefined;
  const earlier = (submitted.carried ?? []).map(({ name, written }) => ({ name, text: written }));
  for (const { name: file, text } of [...submitted.files.values(), ...earlier]) {
    const use = flattenTree(parseTree(text)).find((each) => {
      const names = splitDottedName(each).filter((name) => name !== 'globalThis');
      return each.kind !== 'PropertyDefinition' && names.join('.') === refused;
    });
    if (use) return { file, line: lineAt(use.start, text) };
  }
  return undefined;
}

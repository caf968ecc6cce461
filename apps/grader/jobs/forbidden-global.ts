// Finds the line in which a script uses something that a node must not, such as `Date`.

import {
  flattenTree,
  lineAtOffset,
  splitDottedName,
  parseSyntaxTree,
} from '../../../lib/exercise/lezer-tree.ts';
import type { SourceLocation } from '../../../lib/grader/sandbox/errors.ts';
import { forbiddenGlobals } from '../../../lib/grader/sandbox/script.ts';
import type { GradingJob } from './job.ts';

/** The first line whose code has the name. */
export function locateForbiddenGlobal(
  refused: string | undefined,
  { submitted }: GradingJob,
): SourceLocation | undefined {
  // The name comes out of the sandbox, so it could be anything.
  if (refused === undefined || !forbiddenGlobals.has(refused) || 'command' in submitted) {
    return undefined;
  }
  const earlier = (submitted.carried ?? []).map(({ name, written }) => ({ name, text: written }));
  for (const { name: file, text } of [...submitted.files.values(), ...earlier]) {
    const use = flattenTree(parseSyntaxTree(text)).find((each) => {
      const names = splitDottedName(each).filter((name) => name !== 'globalThis');
      return each.kind !== 'PropertyDefinition' && names.join('.') === refused;
    });
    if (use) return { file, line: lineAtOffset(use.start, text) };
  }
  return undefined;
}

// A node must be deterministic, so the sandbox refuses globals such as `Date`. It reports only the
// name that it refused, so this file searches the student's source for the line to show.

import {
  flattenTree,
  lineAtOffset,
  splitDottedName,
  parseSyntaxTree,
} from '../../../lib/exercise/lezer-tree.ts';
import type { SourceLocation } from '../../../lib/student-code/errors.ts';
import { forbiddenGlobals } from '../../../lib/grader/sandbox/script.ts';
import type { GradingJob } from './job.ts';

/** Finds the first use of `refused`, in the submission or in the earlier exercises it builds on. */
export function locateForbiddenGlobal(
  refused: string | undefined,
  { submitted }: GradingJob,
): SourceLocation | undefined {
  // The name comes out of the sandbox, so it could be anything.
  if (refused === undefined || !forbiddenGlobals.has(refused) || submitted.kind === 'program') {
    return undefined;
  }

  const { files, carried = [] } = submitted;
  for (const { name: file, text } of [...files.values(), ...carried]) {
    const use = flattenTree(parseSyntaxTree(text)).find((syntaxNode) => {
      // `globalThis.Date` is a use of `Date`, but the key in `{ Date: 1 }` is not.
      const names = splitDottedName(syntaxNode).filter((name) => name !== 'globalThis');
      return syntaxNode.kind !== 'PropertyDefinition' && names.join('.') === refused;
    });
    if (use) return { file, line: lineAtOffset(use.start, text) };
  }
  return undefined;
}

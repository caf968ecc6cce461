// The package has an example of an own chapter, from which an instructor starts. Students install
// that package, so they can read the example's solution and its hidden tests.

import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { createIsolatedModule, findPartialRule } from '../../../lib/exercise/rule-source.ts';
import { readPackageFile } from '../../../lib/files/root.ts';

export const exampleFolder = 'starters/own-chapter';

/** Lists the chapter's assigned rules that the example's solution has, too. */
export function listRulesOfExample({ hints }: Chapter): string[] {
  const file = `${exampleFolder}/commit-notice.ts`;
  const solution = createIsolatedModule({ file, text: readPackageFile(file) });
  return Object.keys(hints).filter((rule) => findPartialRule(rule, solution));
}

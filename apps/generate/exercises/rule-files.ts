// Reads the source of a chapter's solution. This file needs no compiler, so it loads quickly.

import { posix } from 'node:path';
import { chapterRulesFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { SourceText } from '../../../lib/exercise/merge-sources.ts';
import { readPackageFile } from '../../../lib/files/root.ts';

/**
 * Reads the files of a chapter's solution. The main file comes last, after the files that it
 * re-exports with a line such as `export * from './transfer.ts';`.
 */
export function readChapterRuleFiles({ name }: Chapter): SourceText[] {
  const mainFile = chapterRulesFile(name);
  const reExports = [...readPackageFile(mainFile).matchAll(/^export \* from '(.+)';/gm)];
  const otherFiles = reExports.map(([, path = '']) => posix.join(posix.dirname(mainFile), path));
  return [...otherFiles, mainFile].map((file) => ({ file, text: readPackageFile(file) }));
}

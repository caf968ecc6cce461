// Compiles a file with a course's tests. Each call of `load` evaluates the file anew, so that its
// variables start afresh for each submission. Globals and the packages that it imports do not.

import { realpathSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import type { SuiteFile } from '../../../lib/grader/suite.ts';
import { compileTrusted } from '../../../lib/grader/in-process/trusted.ts';

export async function compileSuiteFile(file: string): Promise<SuiteFile> {
  const path = realpathSync(file);
  const run = await compileTrusted(path);
  return {
    path,
    shown: `${basename(dirname(path))}/${basename(path)}`,
    load: (tape) => run({ tape }),
  };
}

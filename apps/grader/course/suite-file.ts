// Compiles a file with a course's tests. Each submission gets a fresh copy of it, so that no test can carry anything over.

import { realpathSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import type { SuiteFile } from '../../../lib/grader/suite.ts';
import { compileTrusted } from '../../../lib/grader/sandbox/trusted.ts';

export async function compileSuiteFile(given: string): Promise<SuiteFile> {
  const path = realpathSync(given);
  const run = await compileTrusted(path);
  return {
    path,
    shown: `${basename(dirname(path))}/${basename(path)}`,
    load: (tape) => run({ tape }),
  };
}

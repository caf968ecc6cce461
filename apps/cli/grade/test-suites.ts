// Reads what `raft-notebook test` needs to know around a suite: its course's seed, and whether a glob has named more suites.

import { existsSync } from 'node:fs';
import { isSuiteArgument } from '../../api/ignored-submission.ts';
import { fileIn, settingsFile } from '../../grader/course/course.ts';
import { isRecord } from '../../../lib/node/canonical.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { readJson } from '../../../lib/terminal/json-file.ts';
import { quoted, typed } from '../../../lib/terminal/typed.ts';

/** The seed of the first folder that is a course. The rest of the course may still be unfinished. */
export function courseSeedIn(folders: readonly string[]): number | undefined {
  const file = folders.map((folder) => fileIn(folder, settingsFile)).find(existsSync);
  if (file === undefined) return undefined;
  const settings = readJson(file);
  const seed = isRecord(settings) ? settings.seed : undefined;
  if (seed === undefined || (typeof seed === 'number' && Number.isSafeInteger(seed))) return seed;
  throw new UsageError(`${file}: expected a whole number for seed.`);
}

/** `paths` are the arguments without the flags, and `words` is all that was typed after `test`. */
export function refuseSeveralSuites(paths: readonly string[], words: readonly string[]): void {
  const suites = paths.filter((path, place) => place === 0 || isSuiteArgument(path));
  if (suites.length < 2) return;
  const rest = [...words];
  for (const suite of suites) rest.splice(rest.indexOf(suite), 1);
  // Unlike `&&`, xargs goes on after a failure, and unlike a loop, it fails in the end. tape would not take our flags.
  const each = [typed('test'), '{}', ...rest.map(quoted)].join(' ');
  throw new UsageError(
    `This command runs one suite, but got ${suites.length}. To run them all:\n` +
      `  printf '%s\\0' ${suites.map(quoted).join(' ')} | xargs -0 -I {} ${each}`,
  );
}

// Refuses a `raft-notebook test` for which a glob has named several suites.

import { isSuiteArgument } from '../../api/ignored-submission.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { quoteForShell, formatCommand } from '../../../lib/terminal/format-command.ts';

/** `paths` are the arguments without the flags, and `words` is all that was typed after `test`. */
export function refuseSeveralSuites(paths: readonly string[], words: readonly string[]): void {
  const suites = paths.filter((path, place) => place === 0 || isSuiteArgument(path));
  if (suites.length < 2) return;
  const rest = [...words];
  for (const suite of suites) rest.splice(rest.indexOf(suite), 1);
  // Unlike `&&`, xargs goes on after a failure, and unlike a loop, it fails in the end. tape would not take our flags.
  const each = [formatCommand('test'), '{}', ...rest.map(quoteForShell)].join(' ');
  throw new UsageError(
    `This command runs one suite, but got ${suites.length}. To run them all:\n` +
      `  printf '%s\\0' ${suites.map(quoteForShell).join(' ')} | xargs -0 -I {} ${each}`,
  );
}

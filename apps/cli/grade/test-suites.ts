// `raft-notebook test` runs one suite, but a glob such as `*/course.ts` can name several. This
// refuses such a command line, and offers a command that runs the suites one after the other.

import { isSuiteArgument } from '../../api/ignored-submission.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { quoteForShell, formatCommand } from '../../../lib/terminal/format-command.ts';

/** `paths` are the positional arguments, and `allArgs` is everything after `test`, with flags. */
export function refuseSeveralSuites(paths: readonly string[], allArgs: readonly string[]): void {
  const suites = paths.filter((path, position) => position === 0 || isSuiteArgument(path));
  if (suites.length < 2) return;

  const otherArgs = [...allArgs];
  for (const suite of suites) otherArgs.splice(otherArgs.indexOf(suite), 1);

  // We offer xargs because, unlike `&&`, it goes on after a failure, and unlike a loop, it fails in
  // the end. tape's own command would not accept our flags.
  const quotedSuites = suites.map(quoteForShell).join(' ');
  const commandForEach = [formatCommand('test'), '{}', ...otherArgs.map(quoteForShell)].join(' ');
  throw new UsageError(
    `This command runs one suite, but got ${suites.length}. To run them all:\n` +
      `  printf '%s\\0' ${quotedSuites} | xargs -0 -I {} ${commandForEach}`,
  );
}

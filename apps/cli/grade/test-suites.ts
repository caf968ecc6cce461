// `raft-notebook test` runs one suite, but a glob such as `*/course.ts` can name several. This
// refuses such a command line, and offers a command that runs the suites one after the other. It
// also refuses a suite where `test capstone` expects a node.

import { isSuiteArgument } from '../../api/ignored-submission.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { quoteForShell, formatCommand } from '../../../lib/terminal/format-command.ts';
import { resolveInProject } from '../common/project.ts';
import { capstoneName } from '../common/target.ts';

/** `paths` are the positional arguments, and `allArgs` is everything after `test`, with flags. */
export function refuseSeveralSuites(paths: readonly string[], allArgs: readonly string[]): void {
  // The first argument is always a suite. A later one may be a submission or another suite.
  const suites = paths.filter((path, position) => position === 0 || isSuiteArgument(path));
  if (suites.length < 2) return;

  const otherArgs = [...allArgs];
  for (const suite of suites) otherArgs.splice(otherArgs.indexOf(suite), 1);

  // We offer xargs because it runs every suite, and then fails if any of them has failed. `&&`
  // would stop early, a loop would lose the failure, and tape's command would reject our flags.
  const quotedSuites = suites.map(quoteForShell).join(' ');
  const commandForEach = [formatCommand('test'), '{}', ...otherArgs.map(quoteForShell)].join(' ');
  throw new UsageError(
    `This command runs only one suite at a time, but you passed ${suites.length}. To run them all:\n` +
      `  printf '%s\\0' ${quotedSuites} | xargs -0 -I {} ${commandForEach}`,
  );
}

/** `test capstone` finds its suite by itself. `paths` are the arguments that follow `capstone`. */
export function refuseSuiteAsCapstone(paths: readonly string[]): void {
  const suite = paths.find(isSuiteArgument);
  if (suite === undefined) return;

  throw new UsageError(
    `The file ${suite} has tests, not a node. To run them on your capstone:\n  ${formatCommand('test')} ${quoteForShell(suite)} ${quoteForShell(resolveInProject(capstoneName) || '.')}`,
  );
}

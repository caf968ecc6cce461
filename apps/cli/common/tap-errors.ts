// Some commands print TAP (the Test Anything Protocol), and a reporter that reads it takes empty
// output for a pass. So if such a command fails before it has a result, we print one failed test.

import { parseArgs } from 'node:util';

/**
 * Whether a command will print TAP to the standard output. It parses the flags leniently, because
 * the command's parser stops at the first mistake, which may come before `--format`.
 */
export function printsTap(commandName: string, args: readonly string[]): boolean {
  // `raft-notebook test` prints TAP without being asked.
  if (commandName === 'test') return true;

  const options = { format: { type: 'string' }, out: { type: 'string' } } as const;
  const { format, out, all } = parseArgs({ args: [...args], options, strict: false }).values;
  const writesToFile = typeof out === 'string' && !['/dev/stdout', '/dev/fd/1'].includes(out);
  // With `--all`, the command grades a whole class, so its output is not one submission's TAP.
  return format === 'tap' && !writesToFile && !all;
}

/**
 * Calls `run`, which can print a failed test with `reportFailure`. If the process exits before
 * `run` has finished, as in a crash, a failed test is printed, too.
 */
export async function withErrorsAsTap(
  run: (reportFailure: (reason: string) => void) => Promise<void>,
): Promise<void> {
  const { formatStartupFailure } = await import('../../../lib/grader/report/tap.ts');
  const reportFailure = (reason: string) => {
    // On a terminal, no reporter is listening.
    if (!process.stdout.isTTY) console.log(formatStartupFailure(reason));
  };

  let exitReason = 'The command exited before it produced a result.';
  const onCrash = (error: unknown) => {
    exitReason = `raft-notebook crashed with an internal error: ${String(error)}`;
  };
  const onExit = () => {
    reportFailure(exitReason);
    // A test suite may call `process.exit(0)` while it loads, which must not count as success.
    process.exitCode ||= 1;
  };

  process.on('uncaughtExceptionMonitor', onCrash).on('exit', onExit);
  await run(reportFailure);
  process.off('uncaughtExceptionMonitor', onCrash).off('exit', onExit);
}

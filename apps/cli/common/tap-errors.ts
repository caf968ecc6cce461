// Turns any error of a command that prints TAP into one failed test, because a reporter takes silence for a pass.

import { parseArgs } from 'node:util';

/** Reads the flags leniently, because the command's own parser stops at the first mistake, which may come before `--format`. */
export function printsTap(name: string, args: readonly string[]): boolean {
  if (name === 'test') return true;
  const options = { format: { type: 'string' }, out: { type: 'string' } } as const;
  const { format, out, all } = parseArgs({ args: [...args], options, strict: false }).values;
  const isToFile = typeof out === 'string' && !['/dev/stdout', '/dev/fd/1'].includes(out);
  return format === 'tap' && !isToFile && !all;
}

/** `run` reports a mistake through `fail`. If the process ends before `run` does, as in a crash, that fails the test, too. */
export async function withErrorsAsTap(
  run: (fail: (why: string) => void) => Promise<void>,
): Promise<void> {
  const { formatStartupFailure } = await import('../../../lib/grader/report/tap.ts');
  const fail = (why: string) => {
    // On a terminal, no reporter is listening.
    if (!process.stdout.isTTY) console.log(formatStartupFailure(why));
  };
  let why = 'The command ended before it had a result.';
  const onCrash = (error: unknown) => (why = `raft-notebook itself has failed: ${String(error)}`);
  const onExit = () => {
    fail(why);
    // A suite may call `process.exit(0)` while it loads.
    process.exitCode ||= 1;
  };
  process.on('uncaughtExceptionMonitor', onCrash).on('exit', onExit);
  await run(fail);
  process.off('uncaughtExceptionMonitor', onCrash).off('exit', onExit);
}

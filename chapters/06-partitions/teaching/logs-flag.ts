// Chapter 6 adds the flag `--logs` to the stepper, which shows a run in the terminal. The flag
// takes a cluster's logs, and answers an exam's questions about them. This file only declares and
// dispatches it. The work is in logs-command.ts, which is loaded only if the flag is given.

import type { Command } from 'commander';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { Book } from '../../../lib/stepper/guide.ts';
import type { StepperFlags } from '../../../lib/stepper/open.ts';
import { openStepper } from '../../../lib/stepper/open.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';

export interface LogsFlags extends StepperFlags {
  readonly logs?: string;
}

export const splitLogsError = (): UsageError =>
  new UsageError(
    'There are too many arguments. Put all the logs in one pair of quotes, as in `--logs "1 2, 1, -"`.',
  );

/** Adds `--logs` to a command, with a clear error for logs that the shell has split at spaces. */
export const withLogsFlag = (command: Command): Command =>
  command
    .option(
      '--logs <logs>',
      'in chapter 6, say whether logs such as "1 2, 1, -" can occur, who can win, and what is safe; with `--out FILE.md`, write the answers as a worksheet',
    )
    .exitOverride((error) => {
      const hasLogs = command.opts<LogsFlags>().logs !== undefined;
      throw error.code === 'commander.excessArguments' && hasLogs ? splitLogsError() : error;
    });

/**
 * Handles `--logs` if it is given, and otherwise opens the chapter in the stepper. `book` lets the
 * stepper go on to the next chapter.
 */
export async function openWithLogs(
  chapter: Chapter,
  { logs, ...flags }: LogsFlags,
  book: Book,
): Promise<void> {
  if (logs === undefined) return openStepper(chapter, flags, { book });
  if (chapter.name !== '06-partitions') {
    throw new UsageError(`\`--logs\` works only in chapter 6, not in ${chapter.name}.`);
  }

  const { openLogs } = await import('./logs-command.ts');
  return openLogs(logs, flags);
}

// The flag `--logs`, which chapter 6 adds to those of the stepper. What it needs is loaded only when it is given.

import type { Command } from 'commander';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { Book } from '../../../lib/stepper/guide.ts';
import type { StepperFlags } from '../../../lib/stepper/open.ts';
import { openStepper } from '../../../lib/stepper/open.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';

export interface LogsFlags extends StepperFlags {
  readonly logs?: string;
}

export const withLogsFlag = (command: Command): Command =>
  command
    .option(
      '--logs <logs>',
      'in chapter 6, say whether logs such as "1 2, 1, -" can occur, who can win, and what is safe; with --out FILE.md, write that as a worksheet',
    )
    .exitOverride((error) => {
      if (
        error.code === 'commander.excessArguments' &&
        command.opts<LogsFlags>().logs !== undefined
      ) {
        throw new UsageError('Put all the logs in quotes, as in --logs "1 2, 1, -".');
      }
      throw error;
    });

export async function openWithLogs(
  chapter: Chapter,
  { logs, ...flags }: LogsFlags,
  book: Book,
): Promise<void> {
  if (logs === undefined) return openStepper(chapter, flags, { book });
  if (chapter.name !== '06-partitions') {
    throw new UsageError(`--logs belongs to chapter 6, not to ${chapter.name}.`);
  }
  const { openLogs } = await import('./logs-command.ts');
  return openLogs(logs, flags);
}

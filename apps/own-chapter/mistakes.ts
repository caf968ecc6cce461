// Reports a mistake in an own chapter with its place, as in `21-witness/chapter.ts:12: …`.

import { basename, join, relative } from 'node:path';
import { UsageError } from '../../lib/terminal/flags.ts';

export function mistakeAt(file: string, line: number | undefined, problem: string): UsageError {
  const place = line === undefined ? relative('', file) : `${relative('', file)}:${line}`;
  return new UsageError(`${place}: ${problem}`);
}

/**
 * Calls `action`, which runs the code in an own chapter's folder. If that throws, this throws a
 * UsageError with the innermost place in the folder. `during` names what was running, as in
 * `The scenario 'x'`.
 */
export function blameChapter<T>(folder: string, during: string | undefined, action: () => T): T {
  // The default of 10 frames may end before the stack leaves our simulator.
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 100;
  try {
    return action();
  } catch (error) {
    if (error instanceof UsageError) throw error;

    const message = error instanceof Error ? error.message : String(error);
    const problem = during === undefined ? message : `${during} throws: ${message}`;
    const frame = findFrameIn(folder, error);
    throw mistakeAt(frame?.file ?? folder, frame?.line, problem);
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}

/** Finds the first line of a stack such as `    at play (/course/21-witness/chapter.ts:12:5)`. */
function findFrameIn(folder: string, error: unknown) {
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  const frames = stack.matchAll(/^\s+at .*[\\/]([^\\/]+)[\\/]([^\\/]+\.ts):(\d+):\d+\)?$/gm);
  const [, , name, line] = [...frames].find(([, parent]) => parent === basename(folder)) ?? [];
  return name === undefined ? undefined : { file: join(folder, name), line: Number(line) };
}

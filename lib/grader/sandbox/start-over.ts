// Commands that start a program over after a crash. A typo crashes hundreds of steps, and a new process for each would cost far more than the grading.
//
// Such a command prints the mark where the program's output would end. It then skips its input up to a line with the mark, and starts over.

import { join } from 'node:path';
import { packageRoot } from '../../root.ts';
import { quoteForShell } from '../../terminal/format-command.ts';

/** ASCII's record separator, which JSON never contains. */
export const restartLoopMarker = '\x1e';

/** Python takes long to start, so it forks instead. Both arguments are words of a command. */
export const buildPythonRestartLoop = (python: string, file: string): string =>
  `${python} ${quoteForShell(join(packageRoot, 'lib/grader/sandbox/start-over.py'))} ${file}`;

/** For a compiled program. A shell starts it much faster than Node.js can. */
export const buildShellRestartLoop = (command: string): string => `while :; do
  (${command}
  )
  printf '${restartLoopMarker}'
  while read -r line || exit; [ "$line" != '${restartLoopMarker}' ]; do :; done
done`;

// Builds restart loops: commands that run a student's program again after it crashes. One typo can
// crash hundreds of steps, and a new process for each would cost far more than the grading.
//
// When the program ends, the loop prints a marker to standard output. It then skips its input up to
// a line with the same marker, which process.ts sends, and runs the program again.
//
// Python's loop also serves each restart of a node, because starting Python costs more than all the
// steps of most runs. It forks a new process each time, and can be told to end the running one.

import { join } from 'node:path';
import { packageRoot } from '../../files/root.ts';
import { quoteForShell } from '../../terminal/format-command.ts';

/** ASCII's record separator, which JSON never contains. */
export const restartLoopMarker = '\x1e';

/**
 * This variable tells Python's loop which folders a new process would find empty, separated by
 * spaces. Once the program has left a file there, the loop ends instead of running it again.
 */
export const privateFoldersVariable = 'RAFT_PRIVATE_FOLDERS';

export const pythonRestartScript = join(packageRoot, 'lib/grader/child-process/start-over.py');

/** Python is slow to start, so its loop forks instead. Both arguments go to the shell as is. */
export const buildPythonRestartLoop = (python: string, file: string): string =>
  `${python} ${quoteForShell(pythonRestartScript)} ${file}`;

/**
 * The loop for a compiled program, which a shell starts much faster than Node.js can. The inner
 * `while` skips lines up to the marker, and exits if the input ends first. After a signal, the
 * loop ends with the program's status, so that the grader learns which signal it was.
 */
export const buildShellRestartLoop = (command: string): string => `while :; do
  (${command}
  )
  ended=$?; [ $ended -gt 128 ] && exit $ended
  printf '${restartLoopMarker}'
  while read -r line || exit; [ "$line" != '${restartLoopMarker}' ]; do :; done
done`;

// Reads the process IDs of programs that may hang from standard input. That input ends when the grader exits or dies, and then the
// watchdog kills the program that was named last. An ID of 0 means that there is none to kill.

import { text } from 'node:stream/consumers';
import { killProcessTree } from './command.ts';

void text(process.stdin).then((lines) => {
  const pid = Number(lines.trim().split('\n').at(-1));
  if (pid > 0) killProcessTree(pid);
});

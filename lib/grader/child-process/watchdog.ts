// A small process that kills a hanging student's program if the grader dies first. relay.ts starts
// it, and writes one process ID per line to its standard input. When the grader exits or dies, that
// input ends, and the watchdog kills the process that was named last. An ID of 0 means none.

import { text } from 'node:stream/consumers';
import { killProcessTree } from './command.ts';

void text(process.stdin).then((lines) => {
  const pid = Number(lines.trim().split('\n').at(-1));
  if (pid > 0) killProcessTree(pid);
});

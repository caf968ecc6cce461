// A process that is told which program may hang, or 0 if none does. If its input ends, nobody else is left to kill that program.

import { text } from 'node:stream/consumers';
import { killTree } from './command.ts';

void text(process.stdin).then((lines) => {
  const pid = Number(lines.trim().split('\n').at(-1));
  if (pid > 0) killTree(pid);
});

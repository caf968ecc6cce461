// Whoever starts the grader may leave a file open, as a script does with `exec 200>lock`. Node.js
// keeps only the lowest of such descriptors from its children, and bubblewrap closes none. So a
// sandboxed program could read or write that file, although it can't see its path.

import { readdirSync } from 'node:fs';
import { readSavedTextOrEmpty } from '../../../../lib/files/read-text.ts';
import { findExecutable } from './toolchain-files.ts';

const standardStreams = ['0', '1', '2'];

/** O_CLOEXEC, with which Node.js opens all of its own files. */
const closeOnExec = 0o2000000;

function isPassedToChildren(descriptor: string): boolean {
  // A line such as "flags:\t02100000", in octal. It is missing if the file was just closed.
  const info = readSavedTextOrEmpty(`/proc/self/fdinfo/${descriptor}`);
  const flags = /^flags:\s+(\d+)$/m.exec(info)?.[1];
  return flags !== undefined && (Number.parseInt(flags, 8) & closeOnExec) === 0;
}

/** Returns the words to put before a command, so that it gets none of those files. */
export function listWordsToCloseInheritedFiles(): string[] {
  const inherited = readdirSync('/proc/self/fd').filter(
    (descriptor) => !standardStreams.includes(descriptor) && isPassedToChildren(descriptor),
  );
  if (inherited.length === 0) return [];

  // A POSIX shell can name no descriptor above 9. Bash would read .bashrc if stdin is a socket.
  const closings = inherited.map((descriptor) => `${descriptor}>&-`).join(' ');
  return [findExecutable('bash') ?? 'bash', '--norc', '-c', `exec "$@" ${closings}`, 'bash'];
}

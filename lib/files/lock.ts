// Lets only one process use a folder. The kernel holds the lock, so it lasts while its process is
// paused, and ends with that process. Node.js has no `flock`, so each system needs a substitute.

import fs from 'node:fs';
import { once } from 'node:events';
import { createServer } from 'node:net';

/** Gives up a lock before the process ends. */
export type Unlock = () => void;

/** Makes `open` take an exclusive `flock` on macOS and the BSDs. Node.js has no name for it. */
const O_EXLOCK = 0x20;

/**
 * The longest name of a socket on Linux. Some versions of Node.js pad a shorter name and others
 * don't, so their locks on the same folder would not collide.
 */
const socketNameBytes = 108;

const codeOf = (error: unknown) => (error as NodeJS.ErrnoException).code;

/** Locks a folder that exists, and writes nothing. Undefined if it is locked already. */
export async function tryLock(folder: string): Promise<Unlock | undefined> {
  return /darwin|bsd/.test(process.platform) ? lockByOpening(folder) : lockByListening(folder);
}

function lockByOpening(folder: string): Unlock | undefined {
  try {
    const file = fs.openSync(folder, fs.constants.O_RDONLY | fs.constants.O_NONBLOCK | O_EXLOCK);
    return () => fs.closeSync(file);
  } catch (error) {
    if (codeOf(error) === 'EAGAIN') return undefined;
    // Some network file systems have no locks.
    if (codeOf(error) === 'ENOTSUP') return () => undefined;
    throw error;
  }
}

/**
 * Only one process can listen on an abstract socket of Linux (whose name begins with a zero byte),
 * or on a named pipe of Windows. Neither is a file that could stay behind after a crash.
 */
async function lockByListening(folder: string): Promise<Unlock | undefined> {
  // The device and inode numbers are the same by every path to the folder. While it is open, no
  // other folder gets them, even if it is deleted.
  const file = fs.openSync(folder, 'r');
  const { dev, ino } = fs.fstatSync(file, { bigint: true });
  const name = `raft-notebook-${dev}-${ino}`;
  const address =
    process.platform === 'win32'
      ? `\\\\.\\pipe\\${name}`
      : `\0${name}`.padEnd(socketNameBytes, '.');

  const server = createServer((socket) => socket.destroy()).unref();
  try {
    await once(server.listen(address), 'listening');
  } catch (error) {
    fs.closeSync(file);
    if (codeOf(error) === 'EADDRINUSE') return undefined;
    throw error;
  }
  return () => {
    server.close();
    fs.closeSync(file);
  };
}

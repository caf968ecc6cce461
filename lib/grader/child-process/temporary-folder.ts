// Makes the temporary folder for a student's program. The folder is removed, and on Linux the
// program's processes are ended, even if the grader is killed.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, realpathSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, sep } from 'node:path';

/**
 * This variable holds the temporary folder in each process, so that even a process that has
 * detached can be found.
 */
export const markerVariable = 'RAFT_CONFINED_IN';

/**
 * This script waits until its input is closed, which also happens if the grader is killed. Then
 * it kills all processes that have the marker variable, repeats that in case they have started
 * more, and removes the folder `$1`. Only Linux has /proc, so elsewhere it finds no processes.
 */
const cleanupScript = `read -r line
for round in 1 2 3 4 5 6 7 8 9 10; do
  left=$(grep -lsF "${markerVariable}=$1" /proc/[0-9]*/environ | cut -d/ -f3)
  [ -z "$left" ] && break
  kill -9 $left
done
chmod -R u+rwx "$1"; rm -rf "$1"`;

const namePrefix = 'raft-confined-';

export const isInTemporaryFolder = (path: string): boolean => path.includes(sep + namePrefix);

export interface TemporaryFolder {
  readonly root: string;
  /** Removes the folder. On Linux, it first kills any of its processes that are left. */
  readonly close: () => Promise<void>;
}

export function createTemporaryFolder(parent = tmpdir()): TemporaryFolder {
  const root = mkdtempSync(join(realpathSync(parent), namePrefix));
  if (process.platform !== 'win32') return { root, close: startCleanupScript(root) };

  // Windows can't remove a folder until the programs in it have ended. A folder that stays behind
  // must not cost a grade.
  const options = { recursive: true, force: true, maxRetries: 6 };
  return { root, close: () => rm(root, options).catch(() => undefined) };
}

/** Makes a temporary folder for `fill`, and removes it again if that fails. */
export async function fillTemporaryFolder<T>(fill: (root: string) => Promise<T>) {
  const { root, close } = createTemporaryFolder();
  try {
    return { filled: await fill(root), close };
  } catch (error) {
    await close();
    throw error;
  }
}

/** Returns a function that tells the waiting script to clean up, and waits until it is done. */
function startCleanupScript(root: string): TemporaryFolder['close'] {
  const child = spawn('sh', ['-c', cleanupScript, 'sh', root], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  const exited = once(child, 'exit');
  child.unref();

  return async () => {
    child.ref();
    child.stdin.destroy();
    await exited;
  };
}

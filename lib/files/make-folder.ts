// Creates a folder for a command's output, and reports the true cause if that fails.

import { accessSync, constants, existsSync, mkdirSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

/** Also creates the missing folders above it. Throws a system error. */
export function makeFolder(folder: string): void {
  try {
    mkdirSync(folder, { recursive: true });
  } catch (error) {
    // On a read-only disk, a recursive `mkdirSync` says only that the folder doesn't exist.
    // Asking for write access to the nearest folder that does exist throws the real error.
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') {
      accessSync(findExistingAncestor(resolve(folder)), constants.W_OK);
    }
    throw error;
  }
}

function findExistingAncestor(path: string): string {
  const parent = dirname(path);
  return parent === path || existsSync(parent) ? parent : findExistingAncestor(parent);
}

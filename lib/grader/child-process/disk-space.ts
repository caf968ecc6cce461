// A correct program fails if the disk is full, and that must not become a grade. Any program can
// print "No space left on device", so after a failure, the grader measures the free space itself.

import { accessSync, constants, statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { UsageError } from '../../terminal/flags.ts';

/** Stops the grading. As in the errors of Node.js, the message begins with the code. */
export class DiskFullError extends UsageError {
  readonly code = 'ENOSPC';
}

/**
 * A disk with less space than this counts as full. A compiler that fails deletes its temporary
 * files, so by the time that we look, the disk has that much room again.
 */
const minFreeMegabytes = { build: 100, run: 10 };

/** A disk can also run out of inodes, of which each file needs one. */
const minFreeFiles = 100;

/**
 * Checks the disks of these folders, and of the system's temporary folder, which holds a program's
 * standard error. Call it before the program's files are removed.
 */
export function findFullDisk(
  during: keyof typeof minFreeMegabytes,
  folders: readonly string[],
): DiskFullError | undefined {
  for (const folder of [tmpdir(), ...folders]) {
    const shortage = describeShortage(folder, minFreeMegabytes[during]);
    if (shortage === undefined) continue;

    return new DiskFullError(
      `ENOSPC: the disk that holds ${folder} is too full to grade a program: ${shortage}`,
    );
  }
  return undefined;
}

function describeShortage(folder: string, neededMegabytes: number): string | undefined {
  const stats = readStatsIfWritable(folder);
  if (!stats) return undefined;

  // Only root may use the reserved blocks. A file system without limits reports totals of 0.
  const freeBlocks = process.getuid?.() === 0 ? stats.bfree : stats.bavail;
  const freeMegabytes = Math.floor((freeBlocks * stats.bsize) / 2 ** 20);
  if (stats.blocks > 0 && freeMegabytes < neededMegabytes) {
    return `it has ${freeMegabytes} MB free, and needs at least ${neededMegabytes} MB`;
  }
  if (stats.files > 0 && stats.ffree < minFreeFiles) {
    return `it has room for only ${stats.ffree} more files`;
  }
  return undefined;
}

/** A read-only disk has no free space, but freeing some would not help the program. */
function readStatsIfWritable(folder: string) {
  try {
    accessSync(folder, constants.W_OK);
    return statfsSync(folder);
  } catch {
    return undefined;
  }
}

// Options for tape that skip a test if this system can't do what the test needs, as on Windows:
// `test('…', needsSymlinks, (t) => …)`. With NO_SKIPS set, as in CI, the test runs anyway, and fails.

import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** `attempt` gets an empty folder, and throws if the system lacks the capability. */
export function skipUnlessPossible(attempt: (folder: string) => void): { skip: boolean } {
  if (process.env.NO_SKIPS) return { skip: false };

  using folder = fs.mkdtempDisposableSync(join(tmpdir(), 'raft-capability-'));
  try {
    attempt(folder.path);
    return { skip: false };
  } catch {
    return { skip: true };
  }
}

function assertRuns(program: string, ...args: string[]): void {
  if (spawnSync(program, args).status !== 0) throw new Error(`${program} does not run`);
}

/** Windows asks for a privilege, except for a junction, which can lead only to a folder. */
export const needsSymlinks = skipUnlessPossible((folder) => {
  fs.symlinkSync('target', join(folder, 'link'));
});

/** For a test that runs a shell script, or expects the quotes of such a shell. */
export const needsPosixShell = skipUnlessPossible(() => assertRuns('/bin/sh', '-c', ':'));

export const needsPython3 = skipUnlessPossible(() => assertRuns('python3', '--version'));

export const needsDeviceFiles = skipUnlessPossible(() => {
  for (const path of ['/dev/zero', '/dev/fd']) fs.statSync(path);
});

export const needsFolderSync = skipUnlessPossible((folder) => {
  const descriptor = fs.openSync(folder, 'r');
  try {
    fs.fsyncSync(descriptor);
  } finally {
    fs.closeSync(descriptor);
  }
});

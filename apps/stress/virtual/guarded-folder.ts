// A run's temporary folder and processes must disappear even if we get SIGKILL, which no handler
// can catch. So a separate shell, the guard, waits for its input to end, which happens however we
// exit, and then cleans up.

import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** A temporary folder, and the process group that works in it. Neither outlives this thread. */
export interface GuardedFolder {
  readonly path: string;
  /** Takes the pid of a process that was started with `detached`. */
  guardGroup(pid: number): void;
  /** Removes the folder. The process must have ended. */
  remove(): void;
}

/**
 * The guard remembers the last pid that it reads, kills that group, and removes the folder `$1`. A
 * process that is being killed may still create a file, so it tries twice.
 */
const script = `
while read -r line; do group=$line; done
[ -n "$group" ] && kill -9 "-$group"
rm -rf "$1" || { sleep 1; rm -rf "$1"; }`;

export function createGuardedFolder(prefix: string): GuardedFolder {
  const path = mkdtempSync(join(tmpdir(), prefix));
  // In a process group of its own, the guard survives Ctrl-C.
  const guard = spawn('sh', ['-c', script, 'sh', path], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  // Without the guard, an orderly end still cleans up.
  for (const part of [guard, guard.stdin]) part.on('error', () => undefined);
  return {
    path,
    guardGroup: (pid) => guard.stdin.write(`${pid}\n`),
    remove() {
      try {
        rmSync(path, { recursive: true, force: true, maxRetries: 3 });
      } finally {
        guard.kill('SIGKILL');
        guard.stdin.destroy();
      }
    },
  };
}

// Starts and kills commands where there may be no sh. Windows gets by without its shell if it can: cmd.exe can't start ./raft.exe,
// and a program that it has started doesn't end with it.

import type { SpawnSyncOptionsWithStringEncoding, SpawnSyncReturns } from 'node:child_process';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

/** The program and its arguments. Empty if the command needs a shell. */
export function splitCommand(command: string): string[] {
  const words = command.match(/(?:"[^"]*"|[^\s])+/g) ?? [];
  if (!words.every((word) => /^("[^"]+"|[^"'&|<>^%()$;]+)$/.test(word))) return [];
  const bare = words.map((word) => word.replaceAll('"', ''));
  return /\.(bat|cmd)$/i.test(bare[0] ?? '') ? [] : bare;
}

export function runCommandSync(
  command: string,
  options: SpawnSyncOptionsWithStringEncoding,
): SpawnSyncReturns<string> {
  const [file, ...args] = process.platform === 'win32' ? splitCommand(command) : [];
  const result = file === undefined ? undefined : spawnSync(file, args, options);
  return result?.pid ? result : spawnSync(command, { ...options, shell: true });
}

/** Kills a process and those that it has started. Except on Windows, it must lead a group. */
export function killProcessTree(pid: number): void {
  const isWindows = process.platform === 'win32';
  if (isWindows) {
    // By its whole path, because Windows would first look in the current folder.
    const taskkill = join(process.env.SystemRoot ?? 'C:\\Windows', 'System32/taskkill.exe');
    const args = ['/pid', String(pid), '/t', '/f'];
    if (spawnSync(taskkill, args, { stdio: 'ignore', windowsHide: true }).status === 0) return;
  }
  try {
    process.kill(isWindows ? pid : -pid, 'SIGKILL');
  } catch {
    // It has just ended.
  }
}

// Starts and kills shell commands on every system. On Windows, we avoid the shell where we can:
// cmd.exe can't start `./raft.exe`, and a program that it has started doesn't end with it.

import type { SpawnSyncOptionsWithStringEncoding, SpawnSyncReturns } from 'node:child_process';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

/**
 * Splits a command into the program and its arguments: `python "my raft.py"` becomes `['python',
 * 'my raft.py']`. Returns an empty list if the command needs a shell.
 */
export function splitCommand(command: string): string[] {
  const words = command.match(/(?:"[^"]*"|[^\s])+/g) ?? [];
  // A word must be quoted as a whole, or have no character that is special to a shell.
  const isPlainWord = (word: string) => /^("[^"]+"|[^"'&|<>^%()$;]+)$/.test(word);
  if (!words.every(isPlainWord)) return [];

  const unquoted = words.map((word) => word.replaceAll('"', ''));
  const isBatchFile = /\.(bat|cmd)$/i.test(unquoted[0] ?? '');
  return isBatchFile ? [] : unquoted;
}

export function runCommandSync(
  command: string,
  options: SpawnSyncOptionsWithStringEncoding,
): SpawnSyncReturns<string> {
  const [file, ...args] = process.platform === 'win32' ? splitCommand(command) : [];
  if (file !== undefined) {
    const result = spawnSync(file, args, options);
    // Without a process ID, nothing has started. The command may be a built-in of the shell.
    if (result.pid) return result;
  }
  return spawnSync(command, { ...options, shell: true });
}

/** Kills a process and its descendants. Except on Windows, it must lead a process group. */
export function killProcessTree(pid: number): void {
  const isWindows = process.platform === 'win32';
  if (isWindows) {
    // We give the full path, because Windows would first look in the current folder.
    const taskkill = join(process.env.SystemRoot ?? 'C:\\Windows', 'System32/taskkill.exe');
    const args = ['/pid', String(pid), '/t', '/f'];
    if (spawnSync(taskkill, args, { stdio: 'ignore', windowsHide: true }).status === 0) return;
  }

  try {
    // A negative ID names the whole process group. On Windows, this is a fallback for one process.
    process.kill(isWindows ? pid : -pid, 'SIGKILL');
  } catch {
    // The process has already ended.
  }
}

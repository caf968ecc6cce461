// Finds Python, Go, and other programs on this computer.

import { spawnSync } from 'node:child_process';
import { existsSync, lstatSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';

export const executableName = (name: string): string =>
  process.platform === 'win32' ? `${name}.exe` : name;

const linesOf = (command: string, ...args: string[]): string[] => {
  const env = { ...process.env, PYTHONIOENCODING: 'utf-8' };
  const { status, stdout } = spawnSync(command, args, { encoding: 'utf8', env });
  return status === 0 ? stdout.trim().split(/\r?\n/) : [];
};

/** The usual name comes first. On Windows, a virtual environment has only `python`, and the installer may add only `py`. */
export const pythonCommandNames = (platform = process.platform): string[] =>
  platform === 'win32' ? ['python', 'py', 'python3'] : ['python3'];

/**
 * Python 3 itself, as a word of a command. A grading starts hundreds of processes, and a wrapper such as pyenv's takes as long as
 * Python. Each name is tried out, because Windows comes with a `python` and a `python3` that only point to its store.
 */
export function findPythonCommand(names = pythonCommandNames()): string | undefined {
  for (const name of names) {
    const [file] = linesOf(
      name,
      '-c',
      'import sys; assert sys.version_info[0] > 2; print(sys.executable)',
    );
    if (file) return quoteForShell(file);
  }
  return undefined;
}

/** The compiler, as a word of a command, and its cache and GOROOT, which it may not find without our variables. Empty if there is none. */
export function findGoToolchain(): string[] {
  const [home, cache = ''] = linesOf('go', 'env', 'GOROOT', 'GOCACHE');
  if (home === undefined) return [];
  // On Windows, conda keeps the compiler outside of GOROOT.
  const file = join(home, 'bin', executableName('go'));
  return [existsSync(file) ? quoteForShell(file) : 'go', cache, home];
}

/** Such as `Go 1.19.8` or `Python 3.10.12`, if a command begins with one of these programs. */
export function readToolVersion(command: string): string | undefined {
  const [, , inQuotes, bare] = /^\s*(?:(['"])(.+?)\1|(\S+))/.exec(command) ?? [];
  const file = inQuotes ?? bare ?? '';
  const [, name] = /(?:^|[\\/])(go|py)(?:thon[\d.]*)?(?:\.exe)?$/i.exec(file) ?? [];
  if (name === undefined) return undefined;
  const isGo = name.toLowerCase() === 'go';
  const [number] = /\d+(\.\d+)+/.exec(linesOf(file, isGo ? 'version' : '--version').join()) ?? [];
  return number && `${isGo ? 'Go' : 'Python'} ${number}`;
}

const commandsOfCmd =
  /^(call|cd|chdir|copy|del|echo|exit|for|if|md|mkdir|move|pushd|rem|set|type)$/i;

/** Whether the shell knows a command by this name. */
export function isCommandInstalled(name: string, platform = process.platform): boolean {
  if (platform !== 'win32') return spawnSync('sh', ['-c', `command -v ${name}`]).status === 0;
  if (pythonCommandNames(platform).includes(name)) return findPythonCommand([name]) !== undefined;
  // A name such as raft.exe may be a file of the submission.
  if (commandsOfCmd.test(name) || /\.(exe|bat|cmd)$/i.test(name)) return true;
  const { PATH = '', PATHEXT = '.com;.exe;.bat;.cmd' } = process.env;
  const files = PATHEXT.split(';').map((ending) => name + ending.toLowerCase());
  return PATH.split(delimiter).some((folder) =>
    files.some((file) => isThere(join(folder.replaceAll('"', ''), file))),
  );
}

/** The alias of an app from the store is a link that can't be followed. */
function isThere(path: string): boolean {
  try {
    return !lstatSync(path).isDirectory();
  } catch {
    return false;
  }
}

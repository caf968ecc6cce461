// Finds Python, Go, and other programs on this computer, so that we can run a student's program,
// or say what is missing before a whole class fails.

import { spawnSync } from 'node:child_process';
import { existsSync, lstatSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';

export const executableName = (name: string): string =>
  process.platform === 'win32' ? `${name}.exe` : name;

/** Runs a command, and returns the lines of its output, or none if it fails. */
export const readOutputLines = (command: string, ...args: string[]): string[] => {
  const env = { ...process.env, PYTHONIOENCODING: 'utf-8' };
  const { status, stdout } = spawnSync(command, args, { encoding: 'utf8', env });
  return status === 0 ? stdout.trim().split(/\r?\n/) : [];
};

/**
 * Lists Python's names, the most common first. On Windows, a virtual environment has only
 * `python`, and the installer may add only `py`.
 */
export const pythonCommandNames = (platform = process.platform): string[] =>
  platform === 'win32' ? ['python', 'py', 'python3'] : ['python3'];

/**
 * Finds the path of Python 3 itself, quoted for a shell. A grading starts hundreds of processes,
 * and a wrapper such as pyenv's takes as long to start as Python. We run each name, because
 * Windows comes with a `python` and a `python3` that only point to its store.
 */
export function findPythonCommand(names = pythonCommandNames()): string | undefined {
  for (const name of names) {
    const [file] = readOutputLines(
      name,
      '-c',
      'import sys; assert sys.version_info[0] > 2; print(sys.executable)',
    );
    if (file) return quoteForShell(file);
  }
  return undefined;
}

/**
 * Returns `[compiler, GOCACHE, GOROOT]`, or an empty list without Go. The compiler is quoted for
 * a shell. It may not find the two folders by itself if it runs without our environment
 * variables.
 */
export function findGoToolchain(): string[] {
  const [goRoot, cache = ''] = readOutputLines('go', 'env', 'GOROOT', 'GOCACHE');
  if (goRoot === undefined) return [];

  // On Windows, conda keeps the compiler outside of GOROOT.
  const file = join(goRoot, 'bin', executableName('go'));
  return [existsSync(file) ? quoteForShell(file) : 'go', cache, goRoot];
}

/** The first word may be in quotes, as in `'/my bin/python' raft.py`. They are removed. */
export function findFirstWord(command: string): string | undefined {
  const [, , quotedWord, bareWord] = /^\s*(?:(['"])(.+?)\1|(\S+))/.exec(command) ?? [];
  return quotedWord ?? bareWord;
}

/** Returns text such as `Go 1.19.8` or `Python 3.10.12`, if a command begins with either tool. */
export function readToolVersion(command: string): string | undefined {
  const firstWord = findFirstWord(command);
  if (firstWord === undefined) return undefined;

  // This finds `go` in `/usr/bin/go`, and `py` in `python3.12` or `py.exe`.
  const tool = /(?:^|[\\/])(go|py)(?:thon[\d.]*)?(?:\.exe)?$/i.exec(firstWord)?.[1];
  if (tool === undefined) return undefined;

  const isGo = tool.toLowerCase() === 'go';
  const output = readOutputLines(firstWord, isGo ? 'version' : '--version').join();
  const version = /\d+(\.\d+)+/.exec(output)?.[0];
  if (version === undefined) return undefined;
  return isGo ? `Go ${version}` : `Python ${version}`;
}

const windowsShellBuiltIns =
  /^(call|cd|chdir|copy|del|echo|exit|for|if|md|mkdir|move|pushd|rem|set|type)$/i;

/** Whether the shell knows a command by this name. */
export function isCommandInstalled(name: string, platform = process.platform): boolean {
  if (platform !== 'win32') return spawnSync('sh', ['-c', `command -v ${name}`]).status === 0;

  if (pythonCommandNames(platform).includes(name)) return findPythonCommand([name]) !== undefined;
  if (windowsShellBuiltIns.test(name)) return true;
  // A name such as raft.exe may be a file of the submission.
  if (/\.(exe|bat|cmd)$/i.test(name)) return true;

  const { PATH = '', PATHEXT = '.com;.exe;.bat;.cmd' } = process.env;
  const files = PATHEXT.split(';').map((extension) => name + extension.toLowerCase());
  return PATH.split(delimiter).some((folder) =>
    files.some((file) => isFileOrLink(join(folder.replaceAll('"', ''), file))),
  );
}

/**
 * The alias of an app from the Windows store is a link that can't be followed, so we don't try.
 */
function isFileOrLink(path: string): boolean {
  try {
    return !lstatSync(path).isDirectory();
  } catch {
    return false;
  }
}

// Finds the files that a tool needs in a sandbox. A tool at PREFIX/bin/tool gets the folders of
// PREFIX in which software is installed, but never all of PREFIX. Python and Go are asked where
// they really are, because PATH may lead to a wrapper, such as pyenv's.

import { accessSync, constants, existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, delimiter, dirname, isAbsolute, join } from 'node:path';
import { packageRoot } from '../../../../lib/files/root.ts';
import { readOutputLines } from '../toolchains.ts';
import { isWithin, listLinksOnTheWay, toRealPath } from './mounts.ts';

export interface Toolchain {
  /** The files and folders to show. */
  readonly paths: readonly string[];
  /** A value for PATH that leads to the tools themselves, instead of their wrappers. */
  readonly searchPath: string;
}

const installedFolders = ['bin', 'lib', 'lib64', 'libexec', 'include', 'conf'];

/** A relative entry of PATH would be looked up among the student's files. */
const listSearchFolders = () => (process.env.PATH ?? '').split(delimiter).filter(isAbsolute);

/** Finds the file that a bare name or an absolute path starts. */
export function findExecutable(name: string): string | undefined {
  if (name.includes('/')) return isAbsolute(name) && isExecutable(name) ? name : undefined;
  return listSearchFolders()
    .map((folder) => join(folder, name))
    .find(isExecutable);
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/** A wrapper is slow to answer, so we ask it only once for a whole class. */
const ownPathsByTool = new Map<string, string[]>();

/** Any of the `names` that is no program on this computer is ignored. */
export function findToolchain(names: readonly string[], hiddenPaths: readonly string[]): Toolchain {
  const privatePaths = [homedir(), join(homedir(), '.local'), packageRoot, ...hiddenPaths].map(
    toRealPath,
  );
  const searchFolders = listSearchFolders();
  const paths: string[] = [];

  for (const name of new Set(names)) {
    const found = findExecutable(name);
    if (found === undefined) continue;

    const ownPaths = ownPathsByTool.get(found) ?? askForOwnPaths(found);
    ownPathsByTool.set(found, ownPaths);
    const [file = found, ...others] = ownPaths;
    const executables = [file, ...others].filter(isExecutable);
    const aliases = executables.flatMap((each) => [...listLinksOnTheWay(each), realpathSync(each)]);
    paths.push(file, ...others);
    for (const each of new Set([...executables, ...aliases.filter(isExecutable)])) {
      paths.push(...listInstalledPaths(each, privatePaths));
    }

    const isWrapper = name !== found && file !== found;
    const position = searchFolders.findIndex((folder) => join(folder, name) === found);
    if (isWrapper) searchFolders.splice(position, 0, dirname(file));
  }
  return { paths, searchPath: searchFolders.join(delimiter) };
}

/**
 * A virtual environment may have a copy of the interpreter, whose library stays with the original.
 */
const pythonQuestion =
  'import sys; print(sys.executable); print(getattr(sys, "_base_executable", sys.executable)); ' +
  'print(sys.base_prefix + "/bin/python%d.%d" % sys.version_info[:2])';

/** Returns the real tool, followed by other paths that it needs, or nothing if it can't tell. */
function askForOwnPaths(file: string): string[] {
  const name = basename(file);
  if (/^(python|pypy)[\d.]*$/.test(name)) return readOutputLines(file, '-I', '-c', pythonQuestion);
  if (name === 'node') return readOutputLines(file, '-p', 'process.execPath');
  if (name !== 'go') return [];

  const [goRoot] = readOutputLines(file, 'env', 'GOROOT');
  if (goRoot === undefined) return [];
  const compiler = join(goRoot, 'bin/go');
  // Debian's GOROOT has links to folders outside of it.
  const parts = readdirSync(goRoot).map((part) => join(goRoot, part));
  return [existsSync(compiler) ? compiler : file, goRoot, ...parts];
}

function listInstalledPaths(executable: string, privatePaths: readonly string[]): string[] {
  if (basename(dirname(executable)) !== 'bin') return [];
  const prefix = dirname(dirname(executable));
  const venvSettings = join(prefix, 'pyvenv.cfg');

  const realPrefix = realpathSync(prefix);
  const isShared = privatePaths.some((path) => isWithin(path, realPrefix));
  if (!isShared) return [venvSettings, ...installedFolders.map((name) => join(prefix, name))];

  // A prefix such as the home folder also holds other things. So `python3` gets only what is named
  // after it, such as lib/python3.12 and lib/libpython3.so.
  const stem = basename(executable).replace(/(?<=.)[\d.]+$/, '');
  const isOwn = (name: string) => name.startsWith(stem) || name.startsWith(`lib${stem}`);
  const ownPaths = installedFolders
    .map((name) => join(prefix, name))
    .filter((folder) => existsSync(folder) && statSync(folder).isDirectory())
    .flatMap((folder) =>
      readdirSync(folder)
        .filter(isOwn)
        .map((name) => join(folder, name)),
    );
  return [venvSettings, ...ownPaths];
}

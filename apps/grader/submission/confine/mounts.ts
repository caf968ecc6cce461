// Decides which of this computer's files a sandbox shows, as options for bubblewrap. A sandbox
// starts out empty. Each "shown" path appears in it read-only, at the same place. A "hidden" path
// is covered if a shown folder contains it. Where the two are nested, the innermost one decides.

import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  statSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';

const systemFolders = ['/usr', '/bin', '/sbin', '/lib', '/lib32', '/lib64', '/nix/store'];

/**
 * What programs need of /etc in order to start, such as `ld.so.cache` or `java-17-openjdk`. The
 * rest may hold secrets.
 */
const neededSettings = /^(alternatives|ld\.so\.cache|ld-musl-.*|localtime|java(-.*)?)$/;

export function listSystemPaths(): string[] {
  const settings = readdirSync('/etc').filter((name) => neededSettings.test(name));
  return [...systemFolders, ...settings.map((name) => join('/etc', name))];
}

/** Whether a path is the folder, or lies below it. Both must be absolute. */
export const isWithin = (path: string, folder: string): boolean =>
  path === folder || path.startsWith(join(folder, '/'));

/** Resolves the symbolic links in a path whose last parts may not exist yet. */
export function toRealPath(path: string): string {
  const absolute = resolve(path);
  if (existsSync(absolute)) return realpathSync(absolute);
  const parent = dirname(absolute);
  return join(toRealPath(parent), absolute.slice(parent.length));
}

/** Lists the symbolic links that the system follows to open an existing path. */
export function listLinksOnTheWay(path: string): string[] {
  const links: string[] = [];
  let folder = '/';
  for (const name of path.split('/')) {
    const next = join(folder, name);
    if (lstatSync(next).isSymbolicLink()) {
      const target = readlinkSync(next);
      links.push(
        next,
        ...listLinksOnTheWay(target.startsWith('/') ? target : `${folder}/${target}`),
      );
    }
    folder = realpathSync(next);
  }
  return links;
}

/**
 * `options` set up the mounts. The `covers` are the empty folders that they put over hidden ones.
 * They are left writable, because the caller may have to mount something inside them.
 */
export function planMounts(shownPaths: readonly string[], hiddenPaths: readonly string[]) {
  const existing = shownPaths.filter((path) => existsSync(path));
  const kinds = new Map<string, 'link' | 'shown' | 'hidden'>();
  for (const link of existing.flatMap(listLinksOnTheWay)) kinds.set(link, 'link');
  for (const path of existing) kinds.set(realpathSync(path), 'shown');
  for (const path of hiddenPaths) kinds.set(toRealPath(path), 'hidden');

  // A folder's path is shorter than the paths in it, and so it is mounted before them.
  const paths = [...kinds.keys()].sort((one, other) => one.length - other.length);
  const options: string[] = [];
  const covers: string[] = [];
  for (const path of paths) {
    const parent = paths.findLast((other) => other !== path && isWithin(path, other));
    const isVisible = parent !== undefined && kinds.get(parent) === 'shown';
    const kind = kinds.get(path);

    if (kind === 'link' && !isVisible) options.push('--symlink', readlinkSync(path), path);
    if (kind === 'shown' && !isVisible) options.push('--ro-bind', path, path);
    if (kind !== 'hidden' || !isVisible) continue;

    // Only what exists can be covered, and a folder for results may be made while a program runs.
    if (!existsSync(path) && !tryToCreateFolder(path)) continue;
    if (statSync(path).isDirectory()) {
      options.push('--tmpfs', path);
      covers.push(path);
    } else {
      options.push('--ro-bind', '/dev/null', path);
    }
  }
  return { options, covers };
}

/** If this fails, the grader can't put anything there later, either. */
function tryToCreateFolder(path: string): boolean {
  try {
    mkdirSync(path, { recursive: true });
    return true;
  } catch {
    return false;
  }
}

// Where a project from `init` gets raft-notebook, and what npm must be told to get it from there.

import {
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { root } from '../../lib/root.ts';

/** What the project asks npm for: what it asks for already, `--from`, or where this copy is from. */
export function sourceFor(folder: string, from?: string): string {
  const own = dependencyIn(folder);
  if (own !== undefined) return own;
  if (from === undefined) return sourceOfThisCopy(folder);
  // A path is typed from the current folder, but npm reads it from the project.
  const path = pathIn(from);
  const isFromHere = path !== undefined && !isAbsolute(path) && existsSync(path);
  return isFromHere ? fileSource(folder, path) : from;
}

/** What the project that has installed this copy asks npm for, or else this copy itself. */
function sourceOfThisCopy(folder: string): string {
  const above = join(root, '../..');
  const asked = basename(dirname(root)) === 'node_modules' ? dependencyIn(above) : undefined;
  if (asked === undefined) return fileSource(folder, root);
  if (!asked.startsWith('file:')) return asked;
  const path = resolve(above, asked.slice('file:'.length));
  return fileSource(folder, existsSync(path) ? path : root);
}

const fileSource = (folder: string, path: string) =>
  `file:${relative(withoutLinks(folder), path).replaceAll(sep, '/')}`;

/** npm follows `..` from where a folder really is: on macOS, /tmp is /private/tmp. The folder need not exist yet. */
function withoutLinks(folder: string): string {
  if (existsSync(folder)) return realpathSync(folder);
  const above = dirname(folder);
  return above === folder ? folder : join(withoutLinks(above), basename(folder));
}

/** npm's record of what a node_modules holds, which it trusts while no folder there is newer. */
const hiddenLockfile = 'node_modules/.package-lock.json';

interface Lockfile {
  readonly packages: Readonly<Record<string, { readonly resolved?: string }>>;
}

/**
 * npm builds a package from git for each project that installs it. So a new project that asks for the source of this copy starts
 * with this copy, and `npm install` adds only its dependencies. If npm doesn't accept that, it builds the package again.
 */
export function handOverBuild(folder: string, source: string): void {
  const above = join(root, '../..');
  const isSame = dependencyIn(above) === source && existsSync(join(above, hiddenLockfile));
  if (!isSame || existsSync(join(folder, 'node_modules'))) return;
  const lockfile = JSON.parse(readFileSync(join(above, hiddenLockfile), 'utf8')) as Lockfile;
  const own = 'node_modules/raft-notebook';
  if (!lockfile.packages[own]?.resolved?.startsWith('git+')) return;
  const bin = 'node_modules/.bin';
  const commands = readdirSync(join(above, bin)).filter((name) => name.startsWith('raft-notebook'));
  for (const path of [own, ...commands.map((name) => join(bin, name))])
    cpSync(join(above, path), join(folder, path), { recursive: true, verbatimSymlinks: true });
  const packages = Object.entries(lockfile.packages).filter(([path]) =>
    `${path}/`.startsWith(`${own}/`),
  );
  writeFileSync(
    join(folder, hiddenLockfile),
    JSON.stringify({ ...lockfile, packages: Object.fromEntries(packages) }),
  );
}

function dependencyIn(folder: string): string | undefined {
  type Manifest = Partial<Record<'dependencies' | 'devDependencies', Record<string, string>>>;
  try {
    const { dependencies, devDependencies } = JSON.parse(
      readFileSync(join(folder, 'package.json'), 'utf8').trimStart(),
    ) as Manifest;
    return { ...devDependencies, ...dependencies }['raft-notebook'];
  } catch {
    // There is none, or npm will say what is wrong with it.
    return undefined;
  }
}

/** The path, if npm takes this source for one. */
function pathIn(source: string): string | undefined {
  if (source.startsWith('file:')) return source.slice('file:'.length);
  return /^(\.|~?[/\\]|[a-z]:[/\\]|[^:]+\.(tgz|tar|tar\.gz)$)/i.test(source) ? source : undefined;
}

/** The project's `.npmrc`, if a plain `npm install` needs one for this source. */
export function npmSettings(folder: string, source: string): Record<string, string> {
  const lines = settingFor(folder, source);
  return lines === undefined ? {} : { '.npmrc': `${lines}\n` };
}

/** Those of these settings that the project's own `.npmrc` doesn't mention. */
export function missingSettings(folder: string, source: string): string[] {
  const file = join(folder, '.npmrc');
  const own = statSync(file, { throwIfNoEntry: false })?.isFile() ? readFileSync(file, 'utf8') : '';
  const nameOf = (line: string) => line.split('=')[0]?.trim();
  const names = new Set(own.split('\n').map(nameOf));
  const needed = settingFor(folder, source)?.match(/^[^#\n].*/gm) ?? [];
  return needed.filter((line) => !names.has(nameOf(line)));
}

function settingFor(folder: string, source: string): string | undefined {
  const path = pathIn(source);
  if (path !== undefined) {
    return mustBeCopied(resolve(withoutLinks(folder), path))
      ? '# Copy raft-notebook. To link to it, npm would have to change its files.\ninstall-links=true'
      : undefined;
  }
  // npm takes an https URL for a repository if it knows the host, and otherwise for a tarball.
  if (/^https?:/.test(source))
    return '# Since version 12, npm installs from a URL only if the project allows it.\nallow-remote=root\nallow-git=root';
  return !source.startsWith('npm:') && /[:/]/.test(source)
    ? '# Since version 12, npm installs from git only if the project allows it.\nallow-git=root'
    : undefined;
}

/** Only your own checkout is linked, so that the project follows its changes. */
function mustBeCopied(path: string): boolean {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats?.isDirectory()) return false;
  const isOwn = stats.uid === (process.getuid?.() ?? stats.uid);
  return !(isOwn && existsSync(join(path, 'tools')));
}

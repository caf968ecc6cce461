// Where a project from `init` gets raft-notebook, and what npm and pnpm must be told to get it from there.

import { spawnSync } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, extname, isAbsolute, join, relative, resolve } from 'node:path';
import { create } from 'tar';
import { packageRoot } from '../../../lib/root.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';

/** A project's folder for its tarball. The grader skips hidden folders, so it never takes our exercises for the student's. */
export const vendorFolder = '.vendor';

/**
 * What the project asks npm for: what it asks for already, or else `from`. A path on this computer would lead nowhere in a clone,
 * so for a path, this puts a tarball into the project.
 */
export function preparePackageSource(folder: string, from = packageRoot): string {
  if (existsSync(join(folder, 'package.json'))) return readDependencySpec(folder) ?? from;
  const path = pathIn(from);
  if (path === undefined || !existsSync(path)) return from;
  const isPacked = statSync(path).isFile();
  const name = isPacked ? basename(path) : `raft-notebook-${versionIn(path)}.tgz`;
  const vendor = resolve(folder, vendorFolder);
  const tarball = join(vendor, name);
  if (!existsSync(tarball)) {
    mkdirSync(vendor, { recursive: true });
    // Many people have Git ignore tarballs everywhere, and so does a checkout around the project.
    writeFileSync(join(vendor, '.gitignore'), '!*.tgz\n');
    if (isPacked) copyFileSync(path, tarball);
    else if (existsSync(join(path, 'tools'))) packCheckout(path, vendor);
    else packInstallation(path, tarball);
  }
  return `file:${vendorFolder}/${name}`;
}

function packCheckout(checkout: string, destination: string): void {
  console.log('Building the package for your project. This can take a few minutes.');
  const line = `npm pack --ignore-scripts=false --loglevel=error --pack-destination ${quoteForShell(destination)}`;
  const { status } = spawnSync(line, {
    cwd: checkout,
    shell: true,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  if (status !== 0) {
    throw new UsageError(`npm pack failed in ${checkout}. Run npm ci there, and try again.`);
  }
}

function packInstallation(installed: string, tarball: string): void {
  const file = `${tarball}.part`;
  // pnpm makes equal files hard links to each other, and npm leaves out the links in a tarball.
  const linkCache = Object.assign(new Map<`${number}:${number}`, string>(), {
    get: () => undefined,
  });
  // Similar files compress better next to each other, and some platforms limit the size of a course's folder.
  const kindOf = (path: string) => `${extname(path)} ${basename(path)}`;
  const files = readdirSync(installed, { recursive: true, encoding: 'utf8' })
    .filter((path) => !path.startsWith('node_modules') && statSync(join(installed, path)).isFile())
    .sort((one, other) => kindOf(one).localeCompare(kindOf(other), 'en'));
  const format = { prefix: 'package', gzip: { level: 9 }, portable: true, mtime: new Date(1e12) };
  create({ ...format, file, cwd: installed, sync: true, linkCache }, files);
  renameSync(file, tarball);
}

type Manifest = Partial<
  Record<'dependencies' | 'devDependencies' | 'exports', Record<string, string>> &
    Record<'name' | 'version', string>
>;

function manifestIn(folder: string): Manifest {
  try {
    return {
      ...(JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8').trimStart()) as Manifest),
    };
  } catch {
    // There is none, or npm will say what is wrong with it.
    return {};
  }
}

function versionIn(folder: string): string {
  const { name, version } = manifestIn(folder);
  if (name === 'raft-notebook' && version !== undefined) return version;
  throw new UsageError(`${folder} is not a copy of raft-notebook.`);
}

export function readDependencySpec(folder: string, name = 'raft-notebook'): string | undefined {
  const { dependencies, devDependencies } = manifestIn(folder);
  return { ...devDependencies, ...dependencies }[name];
}

/** The version that we test with. It shares our esbuild, so a project doesn't install a second one. */
export const readTsxVersion = (): string => readDependencySpec(packageRoot, 'tsx') ?? '^4';

/** Whether the project has installed a release from before its run.ts files could work. */
export function lacksRunExport(folder: string): boolean {
  const { version, exports } = manifestIn(join(folder, 'node_modules/raft-notebook'));
  return version !== undefined && exports?.['./run'] === undefined;
}

/** The path, if npm takes this source for one. */
function pathIn(source: string): string | undefined {
  if (source.startsWith('file:')) return source.slice('file:'.length);
  return /^(\.|~?[/\\]|[a-z]:[/\\]|[^:]+\.(tgz|tar|tar\.gz)$)/i.test(source) ? source : undefined;
}

/** The path outside of the project that it gets the package from, if it names one. */
export function findExternalPackagePath(folder: string): string | undefined {
  const path = pathIn(readDependencySpec(folder) ?? '');
  if (path === undefined) return undefined;
  const way = relative(folder, resolve(folder, path));
  return /^(\.\.|~)([/\\]|$)/.test(way) || isAbsolute(way) || isAbsolute(path) ? path : undefined;
}

export const pnpmSettingsFiles = {
  'pnpm-workspace.yaml': `# pnpm fails unless it is told whether to run each install script. esbuild works without its script.
packages: []
allowBuilds:
  esbuild: false
`,
};

/** The project's `.npmrc`, if a plain `npm install` needs one for this source. */
export function buildNpmrcFiles(source: string): Record<string, string> {
  const lines = settingFor(source);
  return lines === undefined ? {} : { '.npmrc': `${lines}\n` };
}

/** Those of these settings that the project's own `.npmrc` doesn't mention. */
export function listMissingNpmSettings(folder: string, source: string): string[] {
  const file = join(folder, '.npmrc');
  const own = statSync(file, { throwIfNoEntry: false })?.isFile() ? readFileSync(file, 'utf8') : '';
  const nameOf = (line: string) => line.split('=')[0]?.trim();
  const names = new Set(own.split('\n').map(nameOf));
  const needed = settingFor(source)?.match(/^[^#\n].*/gm) ?? [];
  return needed.filter((line) => !names.has(nameOf(line)));
}

function settingFor(source: string): string | undefined {
  if (pathIn(source) !== undefined) return undefined;
  // npm takes an https URL for a repository if it knows the host, and otherwise for a tarball.
  if (/^https?:/.test(source)) {
    return '# Since version 12, npm installs from a URL only if the project allows it.\nallow-remote=root\nallow-git=root';
  }
  return !source.startsWith('npm:') && /[:/]/.test(source)
    ? '# Since version 12, npm installs from git only if the project allows it.\nallow-git=root'
    : undefined;
}

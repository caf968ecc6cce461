// The package, installed once for all tests as a new user would install it. `init` in a checkout
// packs it, and npm installs that tarball globally. The global command makes a student's project,
// and a clone of that project is installed with `npm ci`. Each source is gone before the next step,
// so that nothing works only because of it.

import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../lib/files/root.ts';
import { resolveDependency } from './dependencies.ts';
import { builtOnce, isNightly } from './tiers.ts';

/**
 * As in a terminal: without what `npm run` sets, except for where npm gets its packages. Don't add
 * `--prefer-offline`: with it, npm rejects a version that came out after it cached the package.
 */
export const env = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) => !/^(npm_(?!config_(registry|cache|userconfig))|INIT_CWD)/i.test(name),
  ),
);

/** This path is relative, because a test and its runner must share one copy of tape. */
export const tape = 'node_modules/tape/bin/tape';
export const tsx = resolveDependency('tsx/cli');
export const tsNode = resolveDependency('ts-node/dist/bin.js');

/** A project gets `typescript` with the package. The native compiler is several times as fast. */
const compiler = isNightly ? 'typescript' : 'typescript-native';
export const tsc = join(packageRoot, 'node_modules', compiler, 'bin/tsc');

export const runNode = (cwd: string, ...args: string[]) =>
  spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8' });

/** Runs npm, and returns its output. Throws if it fails. */
export function runNpm(cwd: string, ...args: string[]): string {
  // npm is a batch file on Windows, which only a shell can start.
  const shell = process.platform === 'win32';
  const words = shell ? args.map((each) => `"${each}"`) : args;
  return String(execFileSync('npm', words, { cwd, env, stdio: 'pipe', shell }));
}

/** The package in a folder that has installed it. */
export const packageIn = (folder: string) => join(folder, 'node_modules/raft-notebook');

/** Runs the command of a checkout, or of an installed package. */
export const runCommandOf = (root: string, cwd: string, ...args: string[]) =>
  runNode(cwd, join(root, 'bin/raft-notebook.js'), ...args);

/** Returns the path of the tarball that `init` has put into a project. */
export function findTarballIn(project: string): string {
  const { dependencies } = JSON.parse(readFileSync(join(project, 'package.json'), 'utf8'));
  return join(project, dependencies['raft-notebook'].replace('file:', ''));
}

export function listModificationTimes(folder: string): string[] {
  // A checkout's node_modules is a link to ours, in which `init` keeps its tarball.
  return globSync('**', { cwd: folder, exclude: ['node_modules'] }).map(
    (file) => `${file} ${statSync(join(folder, file)).mtimeMs}`,
  );
}

/** Copies the files of this checkout that a clone would have. */
export function copyAsClone(copy: string): void {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const files = execFileSync('git', args, { cwd: packageRoot, encoding: 'utf8' })
    .split('\0')
    .filter((file) => file !== '' && existsSync(join(packageRoot, file)));

  for (const file of files) cpSync(join(packageRoot, file), join(copy, file));
}

/** Makes the folder a git repository with one commit. */
export function commitAll(cwd: string): void {
  const git = (...args: string[]) => execFileSync('git', args, { cwd, stdio: 'pipe' });
  git('init');
  git('add', '.');
  git('-c', 'user.name=Test', '-c', 'user.email=test@example.com', 'commit', '-m', 'Test');
}

/** Clones the project. Then removes it and the sources of its package, and installs the clone. */
export function installClone(project: string, clone: string, removeSources: () => void) {
  runNpm(project, 'install', '--no-audit', '--package-lock-only');
  commitAll(project);
  execFileSync('git', ['clone', project, clone], { stdio: 'pipe' });
  rmSync(project, { recursive: true });
  removeSources();

  const options = { cwd: clone, env, shell: true, encoding: 'utf8' } as const;
  const { status, stderr } = spawnSync('npm ci --no-audit', options);
  return { status, stderr };
}

/** Uses a checkout as a newcomer does, and moves the tarball that `init` has packed out of it. */
function packCheckout(home: string, tarball: string) {
  const checkout = join(home, 'checkout');
  copyAsClone(checkout);
  symlinkSync(join(packageRoot, 'node_modules'), join(checkout, 'node_modules'), 'junction');
  const timesBefore = new Set(listModificationTimes(checkout));

  // With an empty cache and no network, npx can't get a package of that name from anywhere else.
  const npx = ['exec', '--offline', '--cache', join(home, 'cache'), '--', 'raft-notebook'];
  const runsOfChapter3 = runNpm(checkout, ...npx, 'run', '3', '--list');
  const init = runCommandOf(checkout, checkout, 'init', 'first').stdout;

  const written = listModificationTimes(checkout).filter((each) => !timesBefore.has(each));
  const { dependencies } = JSON.parse(readFileSync(join(checkout, 'first/package.json'), 'utf8'));
  renameSync(findTarballIn(join(checkout, 'first')), tarball);
  rmSync(checkout, { recursive: true });
  return { runsOfChapter3, init, written, source: dependencies['raft-notebook'] };
}

function install(home: string) {
  const tarball = join(home, 'raft-notebook.tgz');
  const inCheckout = packCheckout(home, tarball);

  const firstPrefix = join(home, 'prefix');
  runNpm(home, 'install', '--global', '--prefix', firstPrefix, '--no-audit', tarball);
  rmSync(tarball);
  const modules = runNpm(home, 'root', '--global', '--prefix', firstPrefix).trim();
  const firstPackage = join(modules, 'raft-notebook');
  const globalTimes = listModificationTimes(firstPackage);
  const globalInit = runCommandOf(firstPackage, home, 'init', 'first').stdout;

  // These names have spaces on purpose. Tests still need the global package, so it only moves.
  const prefix = join(home, 'global prefix');
  const project = join(home, 'far away/a clone');
  const npmCi = installClone(join(home, 'first'), project, () => renameSync(firstPrefix, prefix));

  const globalPackage = firstPackage.replace(firstPrefix, prefix);
  const times = [globalTimes, listModificationTimes(packageIn(project))];
  return { prefix, globalPackage, project, inCheckout, globalInit, npmCi, times };
}

/**
 * Resolves to the global installation, the installed project, and what the steps have printed and
 * written. All tests share those folders, so none may change them.
 */
export async function installPackage(): Promise<ReturnType<typeof install>> {
  const home = await builtOnce('package', async (folder) => {
    mkdirSync(folder);
    const installation = install(realpathSync.native(folder));
    writeFileSync(join(folder, 'installation.json'), JSON.stringify(installation));
  });
  return JSON.parse(readFileSync(join(home, 'installation.json'), 'utf8'));
}

// Runs commands in a sandbox that the system's bubblewrap (`bwrap`) makes. Inside, there are the
// system's and the toolchain's files, read-only, and the folders that the caller names. There is no
// network, no capability, and no process from outside. We need no option that version 0.4 lacks.

import { spawnSync } from 'node:child_process';
import { homedir, tmpdir } from 'node:os';
import { isAbsolute } from 'node:path';
import { packageRoot } from '../../../lib/files/root.ts';
import {
  privateFoldersVariable,
  pythonRestartScript,
} from '../../../lib/grader/child-process/start-over.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import type { Budgets } from './confine/budget.ts';
import { listWordsToCloseInheritedFiles } from './confine/inherited-files.ts';
import { listSystemPaths, planMounts } from './confine/mounts.ts';
import type { Toolchain } from './confine/toolchain-files.ts';
import { findExecutable, findToolchain } from './confine/toolchain-files.ts';
import { readOutputLines } from './toolchains.ts';

export interface Sandbox {
  /** What a program must not see, even if it lies inside a mounted folder. */
  readonly hiddenPaths: readonly string[];
  /** Whether other students' programs need the same disk. */
  readonly hasClassmates?: boolean;
  /** Replaces the default budgets. Tests pass small ones. */
  readonly budgets?: Budgets;
}

export interface SandboxContents {
  readonly toolchain: Toolchain;
  /** The program must be unable to replace these, so none may lie inside another. */
  readonly writableFolders?: readonly string[];
  readonly workingFolder?: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** These are in memory, and each sandbox has its own. */
const memoryFolders = ['/tmp', '/dev/shm'];

/** The size of each of them. */
const memoryFolderBytes = 100 * 2 ** 20;

let sizeOptions: string[] | undefined;

/** Bubblewrap can limit the size of a folder since version 0.7, unless it is setuid. */
function findSizeOptions(bwrap: string): string[] {
  const options = ['--size', String(memoryFolderBytes)];
  const args = ['--ro-bind', '/', '/', ...options, '--tmpfs', '/tmp', '--', '/bin/sh', '-c', ':'];
  sizeOptions ??= spawnSync(bwrap, args).status === 0 ? options : [];
  return sizeOptions;
}

let goCaches: string[] | undefined;

/** Go's own cache has the compiled work of every student who was graded outside the sandbox. */
function listGoCaches(): string[] {
  goCaches ??= readOutputLines('go', 'env', 'GOCACHE').filter(isAbsolute);
  return goCaches;
}

/**
 * Returns the words that start `bwrap`, to be followed by `--` and a command. Bubblewrap passes on
 * the variables that it was started with, so start it without the grader's.
 */
export function listSandboxWords(contents: SandboxContents, { hiddenPaths }: Sandbox): string[] {
  const { toolchain, writableFolders = [], workingFolder = '/', env } = contents;
  const bwrap = findExecutable('bwrap') ?? 'bwrap';
  const { options, covers } = planMounts(
    [...listSystemPaths(), ...toolchain.paths, pythonRestartScript],
    [...hiddenPaths, homedir(), tmpdir(), packageRoot, ...listGoCaches()],
  );
  const { LD_LIBRARY_PATH = '' } = process.env;
  const variables = Object.entries({
    PATH: toolchain.searchPath,
    LD_LIBRARY_PATH,
    [privateFoldersVariable]: memoryFolders.join(' '),
    ...env,
  });

  return [
    listWordsToCloseInheritedFiles(),
    bwrap,
    // Root keeps its capabilities unless they are dropped, and could then undo any mount.
    ['--unshare-all', '--cap-drop', 'ALL', '--die-with-parent'],
    ['--proc', '/proc', '--dev', '/dev'],
    memoryFolders.flatMap((folder) => [...findSizeOptions(bwrap), '--tmpfs', folder]),
    options,
    writableFolders.flatMap((folder) => ['--bind', folder, folder]),
    [...covers, '/proc', '/dev', '/'].flatMap((folder) => ['--remount-ro', folder]),
    variables.flatMap(([name, value]) => ['--setenv', name, value]),
    ['--chdir', workingFolder],
  ].flat();
}

/** Runs a shell script in a sandbox. If that fails, returns the first line of the error. */
export function tryInSandbox(
  script: string,
  toolchain: Toolchain,
  sandbox: Sandbox,
): string | undefined {
  const [file = '', ...options] = listSandboxWords({ toolchain }, sandbox);
  const { status, stderr, error } = spawnSync(file, [...options, '--', '/bin/sh', '-c', script], {
    env: {},
    encoding: 'utf8',
  });
  if (status === 0) return undefined;
  return error?.message ?? (stderr.trim().split('\n')[0] || `exit code ${status}`);
}

/** Bash calls the option -u, and dash calls it -p. Threads count as processes. */
const formatProcessLimit = (count: number) =>
  `{ ulimit -u ${count} || ulimit -p ${count}; } 2>/dev/null`;

let countsProcessesPerSandbox: boolean | undefined;

/**
 * Returns a line for a script in a sandbox, which has the system refuse processes beyond this
 * count. The line is empty where the user's processes outside would count, too, as before Linux
 * 5.14. The limit never binds root.
 */
export function limitProcessesIfSafe(count: number): string {
  // Node.js alone has more than 5 threads, so if ours count, the shell can't start its subshell.
  const script = `${formatProcessLimit(5)} && (:) && :`;
  const noTools = findToolchain([], []);
  countsProcessesPerSandbox ??= tryInSandbox(script, noTools, { hiddenPaths: [] }) === undefined;
  return countsProcessesPerSandbox ? `${formatProcessLimit(count)}\n` : '';
}

const errorsByExecutable = new Map<string, string | undefined>();

/** Returns sentences that say why this computer has no sandbox, and what to do about it. */
export function findSandboxProblem(): string | undefined {
  if (process.platform !== 'linux') {
    return 'The sandbox needs bubblewrap, which runs only on Linux. Grade on Linux, or in a virtual machine with Linux. On Windows, WSL 2 is reported to work, but we have not tried it.';
  }
  const bwrap = findExecutable('bwrap');
  if (bwrap === undefined) {
    return 'The sandbox needs bubblewrap, which is not installed. Install it, as with `sudo apt install bubblewrap`.';
  }

  const error = errorsByExecutable.getOrInsertComputed(bwrap, () =>
    tryInSandbox('true', findToolchain([], []), { hiddenPaths: [] }),
  );
  if (error === undefined) return undefined;
  return `The sandbox needs bubblewrap, which this system or container does not let run (${error}). Allow it to create user namespaces, or grade on another computer. On Ubuntu 24.04, the AppArmor profile \`bwrap-userns-restrict\` is reported to allow that, but we have not tried it. For the steps, see "Without a sandbox" in docs/course-reference.md.`;
}

/** Whether a shell in the sandbox knows a command by this name. */
export function isCommandAvailableInSandbox(name: string, sandbox: Sandbox): boolean {
  const toolchain = findToolchain([name], sandbox.hiddenPaths);
  return tryInSandbox(`command -v ${quoteForShell(name)}`, toolchain, sandbox) === undefined;
}

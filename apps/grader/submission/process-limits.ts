// Prepares a student's program to run "confined": in a temporary folder, with a cleanup afterward,
// and, if the grader has found it, under limits on CPU time, memory, and file size. That stops
// accidents. Unless it also gets a sandbox (bubblewrap.ts), the program has the rights of the user
// who grades it, and no budgets (confine/budget.ts). On Windows, the build has a timeout, but the
// limits don't apply.

import { cpSync, lstatSync, readdirSync, realpathSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { ExternalProgram } from '../../../lib/grader/child-process/process-node.ts';
import {
  buildPythonRestartLoop,
  buildShellRestartLoop,
} from '../../../lib/grader/child-process/start-over.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import { languageOf } from '../intake/choose-program.ts';
import type { LocatedFile } from '../intake/contents.ts';
import type { IntakeFile } from '../intake/items.ts';
import { NotRunError } from '../intake/items.ts';
import type { Sandbox } from './bubblewrap.ts';
import { planCopy, writeCopy } from './confine/copy-folder.ts';
import { toRealPath } from './confine/mounts.ts';
import { nameOnDisk } from './confine/read-sources.ts';
import { listWords, wrapInSandbox } from './confine/sandboxed-commands.ts';
import {
  fillTemporaryFolder,
  markerVariable,
} from '../../../lib/grader/child-process/temporary-folder.ts';
import { listGoBuildsToTry, offlineGoEnv } from './go-files.ts';
import {
  findGoToolchain,
  findPythonCommand,
  pythonCommandNames,
  readToolVersion,
} from './toolchains.ts';

/**
 * The limits for each process of a Raft node. A node needs about 10 MB, and all its answers in
 * one stage of the capstone may take 120 s together. A file may be larger than the disk budget,
 * so that in a sandbox, it is the budget that stops a program, and says why.
 */
const nodeLimits = { cpuSeconds: 150, memoryMegabytes: 250, fileMegabytes: 1000 };

/**
 * The limits for each process of Go's compiler. With an empty cache, it has to compile the
 * standard library first.
 */
const buildLimits = { cpuSeconds: 120, memoryMegabytes: 2000, fileMegabytes: 200 };

/** A `--build` that never ends must not hold up the class. */
const maxCustomBuildSeconds = 600;

export interface ConfinedProgram {
  readonly program: ExternalProgram;
  /** Removes its folder. On Linux, it first kills any of its processes that are left. */
  readonly close: () => Promise<void>;
}

/** What the commands for a program are made of. `tool` and `mainFile` are quoted for a shell. */
interface Setup {
  readonly isGo: boolean;
  /** The Go compiler or the Python interpreter. */
  readonly tool: string;
  readonly goEnv: Record<string, string>;
  /** The temporary folder. The commands run in its subfolder `program`, among the sources. */
  readonly home: string;
  readonly mainFile: string;
  /** For Go, the sets of files to try to compile, in order. */
  readonly goBuilds: readonly string[][];
}

/**
 * `name` is for messages. The copy lacks the `privatePaths` that lie inside the program's folder.
 * Throws NotRunError if this computer lacks the program's language.
 */
export async function confineProgram(
  found: LocatedFile,
  name: string,
  sandbox: Sandbox | undefined,
  privatePaths: readonly string[] = [],
): Promise<ConfinedProgram> {
  const isGo = languageOf(found.file.name) === 'Go';
  // Python has no folders to report, so `goCache` and `goRoot` stay empty for it.
  const [tool, goCache = '', goRoot = ''] = isGo ? findGoToolchain() : [findPythonCommand()];
  if (tool === undefined) {
    const missingTool = isGo ? 'go' : pythonCommandNames()[0];
    throw new NotRunError(
      `The program ${name} needs \`${missingTool}\`, which was not found on this computer. Install \`${missingTool}\`, and then try again.`,
    );
  }

  const contents = await planCopy(found, isGo, privatePaths);
  const companions = contents.goCompanions;

  const { filled, close } = await fillTemporaryFolder(async (home) => {
    const folder = join(home, 'program');
    await writeCopy(contents, folder);

    const pathOf = (file: IntakeFile) => join(folder, nameOnDisk(file));
    const common = { folder, file: name, version: readToolVersion(tool) };
    const setup: Setup = {
      isGo,
      tool,
      goEnv: { GOROOT: goRoot, GOCACHE: goCache, ...offlineGoEnv },
      home,
      mainFile: toShellWord(pathOf(found.file)),
      goBuilds: isGo ? listGoBuildsToTry(pathOf(found.file), companions.map(pathOf)) : [],
    };
    if (isWindows()) {
      return { ...buildWindowsCommands(setup), ...common, env: buildWindowsEnv(setup) };
    }

    const commands = sandbox
      ? await buildSandboxedCommands(setup, sandbox)
      : buildUnixCommands(setup);
    return { ...commands, ...common, isLoopInterruptible: !isGo, limits: nodeLimits, buildLimits };
  });
  return { program: { kind: 'program', ...filled }, close };
}

/**
 * Prepares the commands of `--exec` and `--build` to run in a sandbox, in a fresh copy of `folder`.
 * They get the sandbox's budgets, but no limits on a process's memory or CPU time, because we don't
 * know what their language needs.
 */
export async function confineCommands(
  folder: string,
  commands: Omit<ExternalProgram, 'kind' | 'folder'>,
  sandbox: Sandbox,
): Promise<ConfinedProgram> {
  const { filled, close } = await fillTemporaryFolder(async (root) => {
    const copy = join(root, 'program');
    copySubmission(realpathSync(folder), copy, sandbox);

    // A script or a Makefile may start a tool that the commands don't name.
    const hasGoFiles = readdirSync(copy).some((name) => /^go\.mod$|\.go$/.test(name));
    const named = [commands.build ?? '', commands.command].flatMap(listWords);
    const tools = [...named, 'python3', 'node', ...(hasGoFiles ? ['go'] : [])];
    const { command, loop, build, ...rest } = await wrapInSandbox(
      commands,
      { root, tools },
      sandbox,
    );
    const limits = setFileLimits(nodeLimits);
    return {
      ...commands,
      ...rest,
      command: limits + command,
      ...(loop !== undefined && { loop: limits + loop }),
      ...(build !== undefined && {
        build: limits + build,
        maxBuildSeconds: commands.maxBuildSeconds ?? maxCustomBuildSeconds,
      }),
      folder: copy,
    };
  });
  return { program: { kind: 'program', ...filled }, close };
}

/** A link is copied as a link, so in the sandbox, it leads only to what is visible anyway. */
function copySubmission(folder: string, copy: string, { hiddenPaths }: Sandbox): void {
  const hidden = new Set(hiddenPaths.map(toRealPath));
  const isWanted = (path: string) => {
    if (path !== folder && hidden.has(path)) return false;
    const stats = lstatSync(path);
    return stats.isFile() || stats.isDirectory() || stats.isSymbolicLink();
  };
  cpSync(folder, copy, {
    recursive: true,
    verbatimSymlinks: true,
    preserveTimestamps: true,
    filter: isWanted,
  });
}

async function buildSandboxedCommands(setup: Setup, sandbox: Sandbox) {
  const { isGo, tool, home: root, mainFile, goBuilds } = setup;
  const binary = '../home/raft';
  const scripts = isGo
    ? {
        build: chainGoBuilds(goBuilds, (files) => `${tool} build -o ${binary} ${files}`),
        command: `exec ${binary}`,
        loop: buildShellRestartLoop(`exec ${binary}`),
      }
    : {
        command: `exec ${tool} ${mainFile}`,
        loop: `exec ${buildPythonRestartLoop(tool, mainFile)}`,
      };

  const toolCheck = isGo ? `${tool} tool compile -V` : `${tool} -c pass`;
  const tools = [isGo ? 'go' : 'python3'];
  const { command, loop, build, env, budgetFile } = await wrapInSandbox(
    scripts,
    { root, tools, toolCheck },
    sandbox,
  );
  return {
    command: setLimits(nodeLimits) + command,
    loop: setLimits(nodeLimits) + (loop ?? command),
    ...(build !== undefined && {
      build: setLimits(buildLimits) + build,
      maxBuildSeconds: buildLimits.cpuSeconds,
    }),
    env,
    budgetFile,
  };
}

const isWindows = () => process.platform === 'win32';

/** `loop` is a variant of `command` that restarts the program cheaply. */
function buildUnixCommands({ isGo, tool, goEnv, home, mainFile, goBuilds }: Setup) {
  // We pass on no other variables of the grader, because they may hold secrets.
  const { PATH = '', LD_LIBRARY_PATH = '' } = process.env;
  const env = { PATH, LD_LIBRARY_PATH, HOME: home, TMPDIR: home, [markerVariable]: home };

  if (!isGo) {
    const pythonEnv = { ...env, PYTHONUTF8: '1' };
    return {
      command: withLimits(nodeLimits, pythonEnv, `${tool} ${mainFile}`),
      loop: withLimits(nodeLimits, pythonEnv, buildPythonRestartLoop(tool, mainFile)),
    };
  }

  const command = withLimits(nodeLimits, env, '../raft');
  return {
    build: chainGoBuilds(goBuilds, (files) =>
      withLimits(buildLimits, { ...env, ...goEnv }, `${tool} build -o ../raft ${files}`),
    ),
    maxBuildSeconds: buildLimits.cpuSeconds,
    command,
    loop: buildShellRestartLoop(command),
  };
}

function buildWindowsCommands({ isGo, tool, mainFile, goBuilds }: Setup) {
  if (!isGo) return { command: `${tool} ${mainFile}` };
  return {
    build: chainGoBuilds(goBuilds, (files) => `${tool} build -o ../raft.exe ${files}`),
    maxBuildSeconds: buildLimits.cpuSeconds,
    command: '../raft.exe',
  };
}

/** As on Unix, we leave out the grader's other variables, because they may hold secrets. */
function buildWindowsEnv({ isGo, goEnv, home }: Setup) {
  const env = { PATH: process.env.PATH ?? '', USERPROFILE: home, TEMP: home, TMP: home };
  return isGo ? { ...env, ...goEnv } : env;
}

/** Returns `(first) 2>/dev/null || (second)`, so that only the last attempt's errors are shown. */
function chainGoBuilds(builds: Setup['goBuilds'], toCommand: (files: string) => string): string {
  const nullDevice = isWindows() ? 'NUL' : '/dev/null';
  return builds
    .map((files) => toCommand(files.map(toShellWord).join(' ')))
    .map((command) => (builds.length > 1 ? `(${command})` : command))
    .join(` 2>${nullDevice} || `);
}

/** Wraps a command so that it runs under these limits, and with no variables but `env`. */
function withLimits(
  limits: typeof nodeLimits,
  env: Record<string, string>,
  command: string,
): string {
  const variables = Object.entries(env).map(([name, value]) => `${name}=${quoteForShell(value)}`);
  return `${setLimits(limits)}exec env -i ${variables.join(' ')} ${command}`;
}

/** Returns the lines that put the rest of a shell script under these limits. */
function setLimits({ cpuSeconds, memoryMegabytes, fileMegabytes }: typeof nodeLimits): string {
  // A shell counts memory in KiB.
  return [
    `ulimit -t ${cpuSeconds}`,
    // Go reserves far more addresses than it uses, so -v would not let it start. macOS may refuse
    // -d, and its complaint must not be taken for the program's.
    `ulimit -d ${1024 * memoryMegabytes} 2>/dev/null`,
    setFileLimits({ fileMegabytes }),
  ].join('\n');
}

/** Forbids core dumps, and limits the size of files, which a shell counts in 512-byte blocks. */
const setFileLimits = ({ fileMegabytes }: { fileMegabytes: number }) =>
  `ulimit -c 0\nulimit -f ${2048 * fileMegabytes}\n`;

const toShellWord = (path: string) => quoteForShell(`./${basename(path)}`);

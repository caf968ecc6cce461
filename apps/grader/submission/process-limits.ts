// Prepares a student's Python or Go program to run "confined": in a temporary folder, under limits
// on CPU time, memory, and file size, and with a cleanup afterward. That stops accidents. It is not
// a sandbox, because the program has the rights of the user who grades it. On Windows, the build
// has a timeout, but the limits don't apply, and the cleanup only removes the folder.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { stripMarkdownFence } from '../../../lib/files/saved-text.ts';
import type { ExternalProgram } from '../../../lib/grader/child-process/process-node.ts';
import {
  buildPythonRestartLoop,
  buildShellRestartLoop,
} from '../../../lib/grader/child-process/start-over.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import { listGoBuildsToTry, offlineGoEnv } from './go-files.ts';
import {
  findGoToolchain,
  findPythonCommand,
  pythonCommandNames,
  readToolVersion,
} from './toolchains.ts';
import { mapNamesToUploads, parseSingleStudentAttachments } from '../intake/canvas.ts';
import { maxCandidateFiles } from '../intake/choose-file.ts';
import type { LocatedFile } from '../intake/contents.ts';
import type { GoSource } from '../intake/go-companion-files.ts';
import { selectGoCompanionFiles } from '../intake/go-companion-files.ts';
import type { IntakeFile, IntakeFolder } from '../intake/items.ts';
import { SubmissionRefusedError, NotRunError } from '../intake/items.ts';
import { languageOf } from '../intake/choose-program.ts';
import { decodeSubmittedText, peekAtSubmittedFile } from '../intake/sources.ts';
import { isUtf16, mayImportPythonFile } from './program-sources.ts';

/**
 * The limits for each process of a Raft node. A node needs about 10 MB, and all its answers in
 * one stage of the capstone may take 120 s together.
 */
const nodeLimits = { cpuSeconds: 150, memoryMegabytes: 250, fileMegabytes: 20 };

/**
 * The limits for each process of Go's compiler. With an empty cache, it has to compile the
 * standard library first.
 */
const buildLimits = { cpuSeconds: 120, memoryMegabytes: 2000, fileMegabytes: 200 };

/** A full Raft has about 10,000 bytes. */
const maxSourceBytes = 5_000_000;

/**
 * This variable holds the temporary folder in each process, so that even a process that has
 * detached can be found.
 */
const markerVariable = 'RAFT_CONFINED_IN';

/**
 * This script waits until its input is closed, which also happens if the grader is killed. Then
 * it kills all processes that have the marker variable, repeats that in case they have started
 * more, and removes the folder `$1`. Only Linux has /proc, so elsewhere it finds no processes.
 */
const cleanupScript = `read -r line
for round in 1 2 3 4 5 6 7 8 9 10; do
  left=$(grep -lsF "${markerVariable}=$1" /proc/[0-9]*/environ | cut -d/ -f3)
  [ -z "$left" ] && break
  kill -9 $left
done
chmod -R u+rwx "$1"; rm -rf "$1"`;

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

/** `name` is for messages. Throws NotRunError if this computer lacks the program's language. */
export async function confineProgram(found: LocatedFile, name: string): Promise<ConfinedProgram> {
  const isGo = languageOf(found.file.name) === 'Go';
  // Python has no folders to report, so `goCache` and `goRoot` stay empty for it.
  const [tool, goCache = '', goRoot = ''] = isGo ? findGoToolchain() : [findPythonCommand()];
  if (tool === undefined) {
    const missingTool = isGo ? 'go' : pythonCommandNames()[0];
    throw new NotRunError(
      `The program ${name} needs \`${missingTool}\`, which was not found on this computer. Install \`${missingTool}\`, and then grade again.`,
    );
  }

  const companions = isGo ? await findGoCompanions(found) : [];
  const sources = await readSources(found, companions);
  const { home, folder, close } = await writeToTemporaryFolder(sources);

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
    return {
      program: { ...buildWindowsCommands(setup), ...common, env: buildWindowsEnv(setup) },
      close,
    };
  }
  return {
    program: { ...buildUnixCommands(setup), ...common, limits: nodeLimits, buildLimits },
    close,
  };
}

const isWindows = () => process.platform === 'win32';

/** `loop` is a variant of `command` that restarts the program cheaply after a crash. */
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
  const { cpuSeconds, memoryMegabytes, fileMegabytes } = limits;
  const variables = Object.entries(env).map(([name, value]) => `${name}=${quoteForShell(value)}`);

  // A shell counts memory in KiB, and files in blocks of 512 bytes.
  return [
    'ulimit -c 0',
    `ulimit -t ${cpuSeconds}`,
    // Go reserves far more addresses than it uses, so -v would not let it start. macOS may refuse
    // -d, and its complaint must not be taken for the program's.
    `ulimit -d ${1024 * memoryMegabytes} 2>/dev/null`,
    `ulimit -f ${2048 * fileMegabytes}`,
    `exec env -i ${variables.join(' ')} ${command}`,
  ].join('\n');
}

async function writeToTemporaryFolder(sources: ReadonlyMap<string, Buffer>) {
  const home = mkdtempSync(join(tmpdir(), 'raft-confined-'));
  // Windows can't remove a folder until the programs in it have ended. A folder that stays behind
  // must not cost a grade.
  const close = isWindows()
    ? () => rm(home, { recursive: true, force: true, maxRetries: 6 }).catch(() => undefined)
    : startCleanupScript(home);

  const folder = join(home, 'program');
  try {
    for (const [path, bytes] of sources) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), bytes);
    }
  } catch (error) {
    await close();
    throw error;
  }
  return { home, folder, close };
}

/** Returns a function that tells the waiting script to clean up, and waits until it is done. */
function startCleanupScript(home: string): ConfinedProgram['close'] {
  const child = spawn('sh', ['-c', cleanupScript, 'sh', home], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  const exited = once(child, 'exit');
  child.unref();

  return async () => {
    child.ref();
    child.stdin.destroy();
    await exited;
  };
}

/** Turns `raft.GO.txt` into `raft.go`, because Go accepts no other extension. */
const nameOnDisk = (file: IntakeFile) =>
  file.name.replace(/\.(py|go)(\.txt)?$/i, (_, extension: string) => `.${extension.toLowerCase()}`);

const toShellWord = (path: string) => quoteForShell(`./${basename(path)}`);

/** Finds the other Go files in the program's folder that may be parts of it. */
async function findGoCompanions(found: LocatedFile): Promise<IntakeFile[]> {
  const hasPlainName = (name: string) => /^[\p{L}\d][\p{L}\w .()-]*$/u.test(name);
  const goFiles = (found.enclosingFolders.at(-1)?.items() ?? [])
    .filter((item) => item.kind === 'file')
    .filter(({ name }) => languageOf(name) === 'Go' && hasPlainName(name));

  // Canvas's attachment IDs tell which upload is later. If a file carries no ID, its name may have
  // one. Otherwise, we assume that it was uploaded together with the program.
  const attachmentByName = parseSingleStudentAttachments(goFiles.map(({ name }) => name));
  const read = async (file: IntakeFile) => ({
    name: nameOnDisk(file),
    text: (await peekAtSubmittedFile(file)).text,
    attachment: file.attachment ?? attachmentByName.get(file.name) ?? found.file.attachment,
    file,
  });

  const sources: (GoSource & { file: IntakeFile })[] = [];
  for (const file of goFiles.slice(0, maxCandidateFiles)) sources.push(await read(file));
  return selectGoCompanionFiles(await read(found.file), sources).map(({ file }) => file);
}

/**
 * Reads the program, the files of its language beside it, and such files in the subfolders that
 * the code mentions. The keys are paths from the program's folder.
 */
async function readSources(
  found: LocatedFile,
  companions: readonly IntakeFile[],
): Promise<Map<string, Buffer>> {
  const language = languageOf(found.file.name);
  const sources = new Map<string, Buffer>();
  let totalBytes = 0;
  let codeSoFar = '';
  const undecodable = new Map<string, NotRunError>();

  async function addFile(path: string, file: IntakeFile): Promise<void> {
    totalBytes += file.bytes;
    if (totalBytes > maxSourceBytes) {
      throw new SubmissionRefusedError(
        `The submission exceeds a limit: its source files total more than ${maxSourceBytes} bytes.`,
      );
    }

    const content = await file.read();
    try {
      const bytes = toRunnableBytes(content, path);
      sources.set(path, bytes);
      codeSoFar += `${bytes.toString()}\n`;
    } catch (error) {
      if (!(error instanceof NotRunError)) throw error;
      undecodable.set(path, error);
    }
  }

  async function addFolder(folder: IntakeFolder | undefined, prefix: string): Promise<void> {
    const hasPlainName = (name: string) => /^\w[\w.-]*$/.test(name);
    for (const [name, file] of mapNamesToUploads(folder)) {
      const isWanted = hasPlainName(name) && (languageOf(name) === language || name === 'go.mod');
      // Go code never names a file, and Go would compile a file once under each of its names.
      if (languageOf(name) === 'Go' && name !== file.name) continue;
      if (isWanted && !sources.has(prefix + name)) await addFile(prefix + name, file);
    }

    // The files come first, because their code decides which subfolders may be imported.
    for (const item of folder?.items() ?? []) {
      if (item.kind === 'folder' && hasPlainName(item.name) && codeSoFar.includes(item.name)) {
        await addFolder(item, `${prefix}${item.name}/`);
      }
    }
  }

  for (const file of [found.file, ...companions]) await addFile(nameOnDisk(file), file);
  await addFolder(found.enclosingFolders.at(-1), '');

  // A file that can't be decoded stops the grading only if the program may need it.
  const mainPaths = [found.file, ...companions].map(nameOnDisk);
  for (const [path, error] of undecodable) {
    const mayBeNeeded =
      language === 'Go' ? path.includes('/') : mayImportPythonFile(codeSoFar, path);
    if (mayBeNeeded || mainPaths.includes(path)) throw error;
  }
  return sources;
}

/** Python and Go read neither UTF-16 nor Markdown. Throws NotRunError if we can't, either. */
function toRunnableBytes(content: Buffer, path: string): Buffer {
  const text = decodeSubmittedText(content, path);
  const code = stripMarkdownFence(text) ?? text;
  // Any other file keeps its bytes, because Python lets it declare its encoding.
  return code === text && !isUtf16(content) ? content : Buffer.from(code);
}

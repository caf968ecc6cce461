// Prepares a Python or Go program that was found in a submission: in a folder of its own, under limits, and with nothing left
// afterward. That stops accidents. It is no sandbox: the program has the rights of the user who grades it.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { decodeSavedText, stripMarkdownFence } from '../../../lib/saved-text.ts';
import type { ExternalProgram } from '../../../lib/grader/sandbox/process-node.ts';
import {
  buildPythonRestartLoop,
  buildShellRestartLoop,
} from '../../../lib/grader/sandbox/start-over.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import { listGoBuildsToTry, offlineGoEnv } from './go-files.ts';
import {
  findGoToolchain,
  findPythonCommand,
  pythonCommandNames,
  readToolVersion,
} from './toolchains.ts';
import { parseSingleStudentAttachments } from '../intake/canvas.ts';
import { maxCandidateFiles } from '../intake/choose-exercise.ts';
import type { LocatedFile } from '../intake/contents.ts';
import type { GoSource } from '../intake/go-companion-files.ts';
import { selectGoCompanionFiles } from '../intake/go-companion-files.ts';
import type { IntakeFile, IntakeFolder } from '../intake/items.ts';
import { SubmissionRefusedError } from '../intake/items.ts';
import { languageOf } from '../intake/choose-program.ts';
import { readSubmittedFile } from '../intake/sources.ts';

/** For each process of a node. One needs about 10 MB, and all answers of a milestone may take 120 s together. */
const nodeLimits = { cpuSeconds: 150, memoryMegabytes: 250, fileMegabytes: 20 };

/** For each process of Go's compiler. With an empty cache, it has to compile the standard library first. */
const buildLimits = { cpuSeconds: 120, memoryMegabytes: 2000, fileMegabytes: 200 };

/** A whole Raft has about 10,000. */
const maxSourceBytes = 5_000_000;

/** Each process has its temporary folder in this variable, so that one which has detached can be found. */
const mark = 'RAFT_CONFINED_IN';

/**
 * Waits until its input is closed, which also happens if the grader is killed. Then it kills all processes with the mark, again
 * if they have started more, and removes the folder. Only Linux has /proc.
 */
const cleaner = `read -r line
for round in 1 2 3 4 5 6 7 8 9 10; do
  left=$(grep -lsF "${mark}=$1" /proc/[0-9]*/environ | cut -d/ -f3)
  [ -z "$left" ] && break
  kill -9 $left
done
chmod -R u+rwx "$1"; rm -rf "$1"`;

/** It was not run, and that is no mistake of its student. So it gets no result at all, which any format would show as 0. */
export class NotRunError extends SubmissionRefusedError {}

export interface ConfinedProgram {
  readonly program: ExternalProgram;
  /** Ends its processes, and removes its folder. */
  readonly close: () => Promise<void>;
}

/** `shown` is its name for messages. Throws NotRunError if it cannot run on this computer. */
export async function confineProgram(found: LocatedFile, shown: string): Promise<ConfinedProgram> {
  const isGo = languageOf(found.file.name) === 'Go';
  const [tool, cache = '', goRoot = ''] = isGo ? findGoToolchain() : [findPythonCommand()];
  if (tool === undefined) {
    const needs = isGo ? 'go' : pythonCommandNames()[0];
    throw new NotRunError(`${shown} needs ${needs}. Install that, and grade again.`);
  }
  const parts = isGo ? await goPartsOf(found) : [];
  const sources = await sourcesOf(found, parts);
  const home = mkdtempSync(join(tmpdir(), 'raft-confined-'));
  const isWindows = process.platform === 'win32';
  // Windows can't remove a folder until the programs in it have ended. One that stays must not cost a grade.
  const close = isWindows
    ? () => rm(home, { recursive: true, force: true, maxRetries: 6 }).catch(() => undefined)
    : cleanerOf(home);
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
  // The grader's own variables may hold secrets.
  const { PATH = '', LD_LIBRARY_PATH = '' } = process.env;
  const usual = { PATH, LD_LIBRARY_PATH, HOME: home, TMPDIR: home, [mark]: home };
  const pathOf = (each: IntakeFile) => join(folder, nameOf(each));
  const file = asWord(pathOf(found.file));
  const about = { folder, file: shown, version: readToolVersion(tool) };
  const offline = { GOROOT: goRoot, GOCACHE: cache, ...offlineGoEnv };
  const building = (command: (files: string) => string) => {
    const builds = listGoBuildsToTry(pathOf(found.file), parts.map(pathOf));
    return builds
      .map((files) => command(files.map(asWord).join(' ')))
      .map((line) => (builds.length > 1 ? `(${line})` : line))
      .join(` 2>${isWindows ? 'NUL' : '/dev/null'} || `);
  };
  if (isWindows) {
    const env = { PATH, USERPROFILE: home, TEMP: home, TMP: home, ...(isGo && offline) };
    const commands = isGo
      ? {
          build: building((files) => `${tool} build -o ../raft.exe ${files}`),
          maxBuildSeconds: buildLimits.cpuSeconds,
          command: '../raft.exe',
        }
      : { command: `${tool} ${file}` };
    return { program: { ...commands, ...about, env }, close };
  }
  const forPython = { ...usual, PYTHONUTF8: '1' };
  const commands = isGo
    ? {
        build: building((files) =>
          limited(buildLimits, { ...usual, ...offline }, `${tool} build -o ../raft ${files}`),
        ),
        maxBuildSeconds: buildLimits.cpuSeconds,
        command: limited(nodeLimits, usual, '../raft'),
        loop: buildShellRestartLoop(limited(nodeLimits, usual, '../raft')),
      }
    : {
        command: limited(nodeLimits, forPython, `${tool} ${file}`),
        loop: limited(nodeLimits, forPython, buildPythonRestartLoop(tool, file)),
      };
  return { program: { ...commands, ...about, limits: nodeLimits, buildLimits }, close };
}

/** Starts the cleaner. The result sets it off. */
function cleanerOf(home: string): ConfinedProgram['close'] {
  const child = spawn('sh', ['-c', cleaner, 'sh', home], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  const ended = once(child, 'exit');
  child.unref();
  return async () => {
    child.ref();
    child.stdin.destroy();
    await ended;
  };
}

/** The command with these limits and only these variables. A shell counts memory in KiB, and files in blocks of 512 bytes. */
function limited(limits: typeof nodeLimits, env: Record<string, string>, command: string): string {
  const { cpuSeconds, memoryMegabytes, fileMegabytes } = limits;
  const variables = Object.entries(env).map(([name, value]) => `${name}=${quoteForShell(value)}`);
  return [
    'ulimit -c 0',
    `ulimit -t ${cpuSeconds}`,
    // Go reserves far more addresses than it uses, so -v would not let it start. macOS may refuse -d, and its complaint
    // must not be taken for the program's.
    `ulimit -d ${1024 * memoryMegabytes} 2>/dev/null`,
    `ulimit -f ${2048 * fileMegabytes}`,
    `exec env -i ${variables.join(' ')} ${command}`,
  ].join('\n');
}

/** Go takes only a name that ends with .go. */
const nameOf = (file: IntakeFile) =>
  file.name.replace(/\.(py|go)(\.txt)?$/i, (_, ending: string) => `.${ending.toLowerCase()}`);

const asWord = (path: string) => quoteForShell(`./${basename(path)}`);

async function goPartsOf(found: LocatedFile): Promise<IntakeFile[]> {
  const beside = (found.enclosingFolders.at(-1)?.items() ?? [])
    .filter((item) => item.kind === 'file')
    .filter(({ name }) => languageOf(name) === 'Go' && /^[\p{L}\d][\p{L}\w .()-]*$/u.test(name));
  const attachments = parseSingleStudentAttachments(beside.map(({ name }) => name));
  const read = async (file: IntakeFile) => ({
    ...(await readSubmittedFile(file, nameOf(file))),
    attachment: file.attachment ?? attachments.get(file.name) ?? found.file.attachment,
    file,
  });
  const sources: (GoSource & { file: IntakeFile })[] = [];
  for (const file of beside.slice(0, maxCandidateFiles)) sources.push(await read(file));
  return selectGoCompanionFiles(await read(found.file), sources).map(({ file }) => file);
}

/** The program, the files of its language beside it, and those in folders that they name. By their paths from there. */
async function sourcesOf(
  found: LocatedFile,
  parts: readonly IntakeFile[],
): Promise<Map<string, Buffer>> {
  const language = languageOf(found.file.name);
  const sources = new Map<string, Buffer>();
  let bytes = 0;
  let texts = '';
  const add = async (path: string, file: LocatedFile['file']) => {
    if ((bytes += file.bytes) > maxSourceBytes) {
      throw new SubmissionRefusedError(
        `It is past a limit: its sources have more than ${maxSourceBytes} bytes.`,
      );
    }
    const content = await file.read();
    const text = decodeSavedText(content);
    const code = stripMarkdownFence(text) ?? text;
    // Other files keep their bytes, because Python lets a file declare its encoding.
    sources.set(path, code === text ? content : Buffer.from(code));
    texts += content.toString();
  };
  const visit = async (folder: IntakeFolder | undefined, path: string): Promise<void> => {
    const items = (folder?.items() ?? []).filter(({ name }) => /^\w[\w.-]*$/.test(name));
    for (const item of items) {
      const isWanted = languageOf(item.name) === language || item.name === 'go.mod';
      if (item.kind === 'file' && isWanted && !sources.has(path + item.name)) {
        await add(path + item.name, item);
      }
    }
    for (const item of items) {
      if (item.kind === 'folder' && texts.includes(item.name)) {
        await visit(item, `${path}${item.name}/`);
      }
    }
  };
  for (const file of [found.file, ...parts]) await add(nameOf(file), file);
  await visit(found.enclosingFolders.at(-1), '');
  return sources;
}

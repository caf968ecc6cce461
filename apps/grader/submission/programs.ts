// Makes a submission of a program in any language, which the user starts with `--exec`, and may
// compile with `--build`. These commands need a folder on disk to run in, so an archive is first
// unpacked into a scratch folder. In the sandbox, they run in a copy of the folder.

import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { assertSourcesDecodable, removePythonCaches } from './program-sources.ts';
import type { ExternalProgram } from '../../../lib/grader/child-process/process-node.ts';
import {
  buildPythonRestartLoop,
  buildShellRestartLoop,
} from '../../../lib/grader/child-process/start-over.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { createSubfolders } from './confine/copy-folder.ts';
import { confineCommands } from './process-limits.ts';
import { buildSandbox } from './sandbox-policy.ts';
import { isCommandInstalled, readToolVersion } from './toolchains.ts';
import { restoreUploadName } from '../intake/canvas.ts';
import type { LocatedFile, SubmissionContents } from '../intake/contents.ts';
import { listSubmissionContents, submissionLimits } from '../intake/contents.ts';
import type { IntakeFolder } from '../intake/items.ts';
import {
  byLatestUpload,
  createVirtualFolder,
  isJunkFile,
  isSupportedArchive,
  openIntakeItem,
  NoWorkError,
  SubmissionRefusedError,
} from '../intake/items.ts';
import { peekAtSubmittedFile } from '../intake/sources.ts';
import type { GradingScope } from './submissions.ts';
import type { FoundProgram, Submission } from './types.ts';
import { formatSubmissionPath } from './submissions.ts';

/** What a command line says about a program in another language. */
export interface ProgramFlags {
  readonly exec?: string;
  readonly build?: string;
}

export type ProgramCommands = Omit<ExternalProgram, 'kind' | 'folder'>;

/**
 * Returns undefined without `--exec`. Throws UsageError if the commands can't work for anybody.
 */
export function parseProgramCommands(
  { exec, build }: ProgramFlags,
  scope: GradingScope,
): ProgramCommands | undefined {
  if (exec === undefined) {
    if (build !== undefined) throw new UsageError('`--build` can only be used with `--exec`.');
    return undefined;
  }
  if (scope.chapters.length === 0) {
    throw new UsageError(
      'The grader needs to know what to test the program against. Add `--chapter N` or `--features`.',
    );
  }
  requireInstalled(exec);
  if (build !== undefined) requireInstalled(build);

  // The language's tool begins the build command, or, if nothing is built, the start command.
  const version = readToolVersion(build ?? exec);
  return {
    command: exec,
    ...buildRestartLoop(exec, version),
    ...(build !== undefined && { build }),
    ...(version && { version }),
  };
}

/** Finds a first word without a slash. A path such as ./node is a file of the submission. */
export const findCommandName = (command: string): string | undefined =>
  /^[\w+-][\w.+-]*(?= |$)/.exec(command.trim())?.[0];

function requireInstalled(command: string): void {
  const name = findCommandName(command);
  if (name !== undefined && !isCommandInstalled(name)) {
    throw new UsageError(
      `The program \`${name}\` was not found on this computer, so the command \`${command}\` cannot run.`,
    );
  }
}

/** Matches `python3 -u raft.py` or `'/my bin/python' 'my raft.py'`, and captures both halves. */
const pythonCommandPattern =
  /^('[^']*python[\d.]*'|[\w./@+-]*python[\d.]*(?: -u)?) ('[^']+\.py'|[\w./-]+\.py)$/;

/**
 * Builds a command that restarts the program cheaply. We can do so only if `exec` is known to
 * start Go, or a single file of Python without arguments.
 */
function buildRestartLoop(exec: string, version: string | undefined): Partial<ProgramCommands> {
  if (process.platform === 'win32' || version === undefined) return {};
  if (version.startsWith('Go ')) return { loop: buildShellRestartLoop(exec) };
  if (!version.startsWith('Python 3')) return {};

  const [, python, file] = pythonCommandPattern.exec(exec) ?? [];
  if (!python || !file) return {};
  return { loop: buildPythonRestartLoop(python, file), isLoopInterruptible: true };
}

/** Opens the program in the folder or the archive at a path. */
export async function openProgramAtPath(
  path: string,
  scope: GradingScope,
  commands: ProgramCommands,
  scratch: string,
): Promise<Submission> {
  const title = formatSubmissionPath(path);
  const item = existsSync(path) ? openIntakeItem(path) : undefined;
  if (item?.kind === 'folder') {
    // The sandbox runs a copy, which has no caches.
    if (!scope.sandboxesCommands) removePythonCaches(path);
    return buildSubmission(title, path, scope, commands);
  }
  if (!item || !isSupportedArchive(item)) {
    throw new UsageError(`No folder or supported archive was found at ${title}.`);
  }
  return openProgramInFolder(title, createVirtualFolder('', [item]), scope, commands, scratch);
}

/**
 * Opens the program that a student has handed in. A folder on disk is used where it is, unless it
 * only wraps an archive or another folder. Anything else replaces the contents of `scratch`.
 */
export async function openProgramInFolder(
  title: string,
  folder: IntakeFolder,
  scope: GradingScope,
  commands: ProgramCommands,
  scratch: string,
): Promise<Submission> {
  const items = folder.items().filter((item) => !isJunkFile(item));
  const hasPlainFile = items.some((item) => item.kind === 'file' && !isSupportedArchive(item));
  // A lone archive or subfolder is only a wrapper. A folder inside an archive has no `path`.
  const isUsableInPlace = hasPlainFile || items.length > 1;
  if (folder.path !== undefined && isUsableInPlace) {
    return buildSubmission(title, folder.path, scope, commands);
  }

  const contents = await listSubmissionContents(folder);
  const files = await restoreUploadNames(listFilesToUnpack(contents), commands);
  await unpackFiles(files, scratch);
  await unpackFolders(contents, files, scratch);
  return buildSubmission(title, scratch, scope, commands);
}

function listFilesToUnpack({ files, problems }: SubmissionContents): LocatedFile[] {
  if (files.length === 0) {
    throw problems[0] === undefined
      ? new NoWorkError('The submission is empty.')
      : new SubmissionRefusedError(problems[0]);
  }

  const totalBytes = files.reduce((sum, { file }) => sum + file.bytes, 0);
  if (totalBytes > submissionLimits.unpackedBytes) {
    throw new SubmissionRefusedError(
      `The submission exceeds the size limit of ${submissionLimits.unpackedBytes / 1_000_000} MB.`,
    );
  }

  // The course platform Blackboard puts a receipt beside the student's zip file.
  return files.filter(({ file }) => !/_attempt_[\d-]+\.txt$/.test(file.name));
}

/**
 * Turns Canvas's `raft-1.py` back into `raft.py`. A file can't have both names here, because a
 * build may compile all files. So it keeps a name that a command or another upload mentions.
 */
async function restoreUploadNames(
  files: readonly LocatedFile[],
  { command, build = '' }: ProgramCommands,
): Promise<LocatedFile[]> {
  const uploads = files.filter(({ file, path }) => path.length === 1 && file.attachment);
  const texts = [command, build];
  for (const { file } of uploads) texts.push((await peekAtSubmittedFile(file)).text);

  return files.map((found) => {
    if (!uploads.includes(found)) return found;

    const [stem = ''] = found.file.name.split('.');
    const isMentioned = texts.some((text) => text.includes(stem));
    return isMentioned ? found : { ...found, path: [restoreUploadName(found.file.name)] };
  });
}

/** Writes the files without the folders that they all share, so that the commands find them. */
async function unpackFiles(files: readonly LocatedFile[], scratch: string): Promise<void> {
  const sharedDepth = countSharedFolders(files);
  rmSync(scratch, { recursive: true, force: true });
  mkdirSync(scratch, { recursive: true });

  // Of two uploads with one name, the later overwrites the earlier.
  const oldestFirst = files.toSorted((one, other) => byLatestUpload(other.file, one.file));
  for (const { file, path } of oldestFirst) {
    const target = join(scratch, ...path.slice(sharedDepth));
    const bytes = await file.read();
    try {
      mkdirSync(dirname(target), { recursive: true });
      writeFileSync(target, bytes, { mode: 0o755 });
    } catch (error) {
      const isBadName = /EEXIST|EISDIR|ENOTDIR|ENAMETOOLONG|null bytes/.test(String(error));
      if (!isBadName) throw error;
      throw new SubmissionRefusedError(
        `The file ${file.name} cannot be unpacked, because its path is invalid, is too long, or conflicts with another path.`,
      );
    }
  }
}

/** A program may log into a folder that it hands in empty. */
async function unpackFolders(
  { folders = [] }: SubmissionContents,
  files: readonly LocatedFile[],
  scratch: string,
): Promise<void> {
  const shared = files[0]?.path.slice(0, countSharedFolders(files)) ?? [];
  const inside = folders.filter((path) => shared.every((name, depth) => path[depth] === name));
  const subfolders = inside.map((path) => join(...path.slice(shared.length)));
  await createSubfolders(subfolders, scratch);
}

/** For `work.zip/raft/main.c` and `work.zip/raft/lib/log.c`, this is 2. */
function countSharedFolders(files: readonly LocatedFile[]): number {
  const isSharedFolder = (depth: number) =>
    files.every(({ path }) => depth < path.length - 1 && path[depth] === files[0]?.path[depth]);

  let depth = 0;
  while (depth < submissionLimits.folderDepth && isSharedFolder(depth)) depth++;
  return depth;
}

async function buildSubmission(
  title: string,
  folder: string,
  scope: GradingScope,
  commands: ProgramCommands,
): Promise<Submission> {
  assertSourcesDecodable(folder, commands.command);

  const { chapters } = scope;
  const toSubmission = (found: FoundProgram): Submission => ({
    title,
    chapters,
    exercises: new Map(chapters.map((chapter) => [chapter, found])),
  });
  if (!scope.sandboxesCommands) {
    const submitted = { kind: 'program', ...commands, folder: resolve(folder) } as const;
    return toSubmission({ submitted, notes: [] });
  }

  const sandbox = buildSandbox(scope);
  const openCopy = () => confineCommands(resolve(folder), commands, sandbox);
  const { program, close } = await openCopy();
  const sandboxing = { sandbox, commands, openCopy };
  return { ...toSubmission({ submitted: program, notes: [], sandboxing }), close };
}

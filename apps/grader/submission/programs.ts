// Makes a submission of a program in any language, which needs a folder on disk to run in.

import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { ExternalProgram } from '../../../lib/grader/sandbox/process-node.ts';
import {
  buildPythonRestartLoop,
  buildShellRestartLoop,
} from '../../../lib/grader/sandbox/start-over.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { isCommandInstalled, readToolVersion } from './toolchains.ts';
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
import type { GradingScope, Submission } from './submissions.ts';
import { formatSubmissionPath } from './submissions.ts';

/** What a command line says about a program in another language. */
export interface ProgramFlags {
  readonly exec?: string;
  readonly build?: string;
}

export type ProgramCommands = Omit<ExternalProgram, 'folder'>;

/** Undefined without `--exec`. Throws UsageError if the commands cannot work for anybody. */
export function parseProgramCommands(
  { exec, build }: ProgramFlags,
  asked: GradingScope,
): ProgramCommands | undefined {
  if (exec === undefined) {
    if (build !== undefined) throw new UsageError('--build can only be used with --exec.');
    return undefined;
  }
  if (asked.chapters.length === 0) {
    throw new UsageError('Say which chapter it is with --chapter N, or use --features.');
  }
  for (const line of [exec, build ?? '']) {
    // A path such as ./node is a file of the submission.
    const [name] = /^[\w+-][\w.+-]*(?= |$)/.exec(line.trim()) ?? [];
    if (name !== undefined && !isCommandInstalled(name)) {
      throw new UsageError(
        `There is no program ${name} on this computer, so '${line}' cannot run.`,
      );
    }
  }
  const version = readToolVersion(build ?? exec);
  const loop = loopFor(exec, version);
  return {
    command: exec,
    ...(loop && { loop }),
    ...(build !== undefined && { build }),
    ...(version && { version }),
  };
}

/** Undefined unless the command is known to start Go, or nothing but one file of Python. */
function loopFor(exec: string, version = ''): string | undefined {
  if (process.platform === 'win32') return undefined;
  if (version.startsWith('Go ')) return buildShellRestartLoop(exec);
  const [, python, file] =
    /^('[^']*python[\d.]*'|[\w./@+-]*python[\d.]*(?: -u)?) ('[^']+\.py'|[\w./-]+\.py)$/.exec(
      exec,
    ) ?? [];
  return python && file && version.startsWith('Python 3')
    ? buildPythonRestartLoop(python, file)
    : undefined;
}

/** The program in the folder or the zip file at a path. */
export async function openProgramAtPath(
  path: string,
  asked: GradingScope,
  commands: ProgramCommands,
  scratch: string,
): Promise<Submission> {
  const title = formatSubmissionPath(path);
  const item = existsSync(path) ? openIntakeItem(path) : undefined;
  if (item?.kind === 'folder') return submissionOf(title, path, asked, commands);
  if (!item || !isSupportedArchive(item)) throw new UsageError(`There is no folder ${title}.`);
  return openProgramInFolder(title, createVirtualFolder('', [item]), asked, commands, scratch);
}

/** The program that a student has handed in. Unless it is a folder on disk, it is unpacked into `scratch`. */
export async function openProgramInFolder(
  title: string,
  folder: IntakeFolder,
  asked: GradingScope,
  commands: ProgramCommands,
  scratch: string,
): Promise<Submission> {
  const items = folder.items().filter((item) => !isJunkFile(item));
  const isPlain =
    items.some((item) => item.kind === 'file' && !isSupportedArchive(item)) || items.length > 1;
  if (folder.path !== undefined && isPlain) {
    return submissionOf(title, folder.path, asked, commands);
  }
  const { files, problems } = await listSubmissionContents(folder);
  if (files.length === 0) {
    throw problems[0] === undefined
      ? new NoWorkError('It is empty.')
      : new SubmissionRefusedError(problems[0]);
  }
  if (files.reduce((sum, { file }) => sum + file.bytes, 0) > submissionLimits.unpackedBytes) {
    throw new SubmissionRefusedError(
      `It has more than ${submissionLimits.unpackedBytes / 1_000_000} MB.`,
    );
  }
  // Blackboard's receipt is beside the student's zip file.
  const wanted = files.filter(({ file }) => !/_attempt_[\d-]+\.txt$/.test(file.name));
  let top = 0;
  while (
    wanted.every(({ path }) => path.length > top + 1 && path[top] === wanted[0]?.path[top]) &&
    top < submissionLimits.folderDepth
  ) {
    top++;
  }
  rmSync(scratch, { recursive: true, force: true });
  mkdirSync(scratch, { recursive: true });
  // Of two uploads with one name, the later overwrites the earlier.
  for (const { file, path } of wanted.toSorted((one, other) =>
    byLatestUpload(other.file, one.file),
  )) {
    const target = join(scratch, ...path.slice(top));
    const bytes = await file.read();
    try {
      mkdirSync(dirname(target), { recursive: true });
      writeFileSync(target, bytes, { mode: 0o755 });
    } catch (error) {
      if (!/EEXIST|EISDIR|ENOTDIR|ENAMETOOLONG|null bytes/.test(String(error))) throw error;
      throw new SubmissionRefusedError(`${file.name} cannot be unpacked under that name.`);
    }
  }
  return submissionOf(title, scratch, asked, commands);
}

function submissionOf(
  title: string,
  folder: string,
  { chapters }: GradingScope,
  commands: ProgramCommands,
): Submission {
  const exercise = { submitted: { ...commands, folder: resolve(folder) }, notes: [] };
  return { title, chapters, exercises: new Map(chapters.map((chapter) => [chapter, exercise])) };
}

// A debugger has to open the student's program as a file on disk. But a grading may begin with a
// folder, an archive, or a shell command. This file finds the one source file behind it, if any.

import { existsSync, statSync } from 'node:fs';
import { basename, join, resolve, sep } from 'node:path';
import type { ProgramFlags } from './programs.ts';
import type { Submission } from './types.ts';
import { formatSubmissionPath } from './submissions.ts';

const isFile = (path: string) => statSync(path, { throwIfNoEntry: false })?.isFile() === true;

/**
 * Finds the file that `--exec` and `--build` start in a folder, if they do nothing else. Any other
 * argument may change what the program does.
 */
export function findFileStartedBy(flags: ProgramFlags, folder: string): string | undefined {
  const name = parseStartedFileName(flags);
  if (name === undefined) return undefined;
  // The "folder" may be an archive, whose files a debugger can't open.
  if (isFile(folder)) return undefined;

  const path = resolve(folder, name);
  return isFile(path) ? path : undefined;
}

function parseStartedFileName({ exec = '', build }: ProgramFlags): string | undefined {
  if (build === undefined) {
    // This matches `python3 -u raft.py` or `go run raft.go`.
    return /^(?:python3?|py|go run)(?: -u)? (\S+\.(?:py|go))$/.exec(exec)?.[1];
  }
  // The two commands are matched as two lines: a build such as `go build -o raft raft.go`, and a
  // start command of one word, such as `./raft`.
  return /^go build (?:-o \S+ )?(\S+\.go)\n\S+$/.exec(`${build}\n${exec}`)?.[1];
}

/** Returns undefined if the submission at `path` has several programs, or is in an archive. */
export function findDebuggableFile(
  path: string,
  { exercises }: Submission,
  flags: ProgramFlags,
): string | undefined {
  if (flags.exec !== undefined) return findFileStartedBy(flags, path);

  // A submission only knows the names that messages show, as `formatSubmissionPath` made them.
  const shownNames = [...exercises.values()].map(({ submitted }) =>
    submitted.kind === 'program' ? submitted.file : submitted.files.get(submitted.place)?.name,
  );
  const [name] = shownNames;
  if (name === undefined || new Set(shownNames).size > 1) return undefined;
  // A file's extension chooses its debugger, so `raft.py.txt` won't do.
  if (/\.(py|go)\.txt$/i.test(name)) return undefined;
  if (isFile(path)) return basename(path) === basename(name) ? path : undefined;

  // Inside the current folder, the shown name is the file's path. Outside, it is just the file's
  // name, so we also look in the submission's chapter folders, and at its top.
  const inChapterFolders = [...exercises.keys()].map((chapter) => join(path, chapter.name, name));
  const isInsideSubmission = (file: string) => resolve(file).startsWith(join(resolve(path), sep));
  return [name, ...inChapterFolders, join(path, name)].find(
    (file) => existsSync(file) && formatSubmissionPath(file) === name && isInsideSubmission(file),
  );
}

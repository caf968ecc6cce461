// Finds the one file on disk that a grading is about, so that a debugger can open it.

import { existsSync, statSync } from 'node:fs';
import { basename, join, resolve, sep } from 'node:path';
import type { ProgramFlags } from './programs.ts';
import type { Submission } from './submissions.ts';
import { formatSubmissionPath } from './submissions.ts';

const isFile = (path: string) => statSync(path, { throwIfNoEntry: false })?.isFile() === true;

/** Only if the commands do nothing but start that file. Any other argument may change what the program does. */
export function findFileStartedBy(
  { exec = '', build }: ProgramFlags,
  folder: string,
): string | undefined {
  const [, name] =
    (build === undefined
      ? /^(?:python3?|py|go run)(?: -u)? (\S+\.(?:py|go))$/.exec(exec)
      : /^go build (?:-o \S+ )?(\S+\.go)\n\S+$/.exec(`${build}\n${exec}`)) ?? [];
  if (name === undefined || isFile(folder)) return undefined;
  return [resolve(folder, name)].find(isFile);
}

/** Undefined if several programs were found at the path, or one in an archive. */
export function findDebuggableFile(
  path: string,
  { exercises }: Submission,
  flags: ProgramFlags,
): string | undefined {
  if (flags.exec !== undefined) return findFileStartedBy(flags, path);
  const [name, ...others] = new Set(
    [...exercises.values()].map(({ submitted }) =>
      'command' in submitted ? submitted.file : submitted.files.get(submitted.place)?.name,
    ),
  );
  // The ending of a file chooses its debugger.
  if (name === undefined || others.length > 0 || /\.(py|go)\.txt$/i.test(name)) return undefined;
  if (isFile(path)) return basename(path) === basename(name) ? path : undefined;
  // Of a file outside the current folder, the name has only the last part.
  const usual = [...exercises.keys()].map((chapter) => join(path, chapter.name, name));
  return [name, ...usual, join(path, name)].find(
    (file) =>
      existsSync(file) &&
      formatSubmissionPath(file) === name &&
      resolve(file).startsWith(join(resolve(path), sep)),
  );
}

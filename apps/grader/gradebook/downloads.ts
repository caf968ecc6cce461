// Opens the downloads of a class, in the order that the teacher has stated.

import { readdirSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { quoteForShell, formatCommand } from '../../../lib/terminal/format-command.ts';
import type { ClassDownload } from '../intake/class-download.ts';
import { openClassDownload } from '../intake/class-download.ts';
import { ignoreProgramWrites } from './program-writes.ts';
import { listOriginalNames } from './work-history.ts';

export interface Download extends ClassDownload {
  readonly path: string;
}

/** Closes them after `use`. `out` and `classmates` are those of `openClassDownload`. */
export async function withDownloads<Result>(
  paths: readonly string[],
  out: string,
  classmates: readonly string[],
  use: (downloads: readonly Download[]) => Promise<Result>,
): Promise<Result> {
  refuseNested(paths);
  // A file name can often be read only in view of the others, and a late download may have just one.
  const names = new Set(classmates);
  for (const path of paths.length > 1 ? paths : []) {
    const download = await openClassDownload(path, out);
    download.close();
    for (const name of listOriginalNames(download.handedIn)) names.add(name);
  }
  const downloads: Download[] = [];
  try {
    for (const path of paths) {
      downloads.push({
        ...ignoreProgramWrites(await openClassDownload(path, out, [...names]), out),
        path,
      });
    }
    refuseProjects(downloads, classmates);
    return await use(downloads);
  } finally {
    for (const download of downloads) download.close();
  }
}

function refuseProjects(downloads: readonly Download[], classmates: readonly string[]): void {
  // In a class, even a plain `exercise.ts` is somebody's, and they may hand it in again.
  const known = new Set([
    ...(classmates.length > 1 ? classmates : []),
    ...downloads.flatMap(({ projectWork, handedIn }) =>
      projectWork ? [] : listOriginalNames(handedIn),
    ),
  ]);
  const projects = downloads.filter(
    ({ projectWork: work }) => work && !(work.kind === 'file' && known.has(work.name)),
  );
  const [first] = projects;
  if (!first) return;
  const parent = dirname(first.path);
  const named = new Set(projects.map(({ path }) => resolve(path)));
  const isWholeFolder = readdirSync(parent).every(
    (name) => name.startsWith('.') || named.has(resolve(parent, name)),
  );
  const paths = new Set(downloads.map(({ path }) => (dirname(path) === parent ? parent : path)));
  const advice = isWholeFolder
    ? `Name the folder around it, and keep your other flags:\n  ${formatCommand('grade')} ${[...paths].map(quoteForShell).join(' ')} --all`
    : "Put it into a folder that has only submissions, each under its student's name, and name that folder instead. To grade it alone, leave out --all.";
  throw new UsageError(
    `${first.path} looks like one student's project, so --all would take its ${first.projectWork?.name} for a student. ${advice}`,
  );
}

function refuseNested(paths: readonly string[]): void {
  for (const outer of paths) {
    const inner = paths.find((path) => resolve(path).startsWith(join(resolve(outer), sep)));
    if (inner !== undefined) {
      throw new UsageError(
        `${inner} is inside ${outer}, where it would be graded as one student's work. Move it out of that folder.`,
      );
    }
  }
}

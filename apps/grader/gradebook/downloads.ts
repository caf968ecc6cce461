// Opens the downloads of a class, in the order that the teacher has stated.

import { join, resolve, sep } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';
import type { Class } from '../intake/class.ts';
import { classAt } from '../intake/class.ts';
import { originalsOf } from './work-history.ts';

export interface Download extends Class {
  readonly path: string;
}

/** Closes them after `use`. `out` and `classmates` are those of `classAt`. */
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
    const download = await classAt(path, out);
    download.close();
    for (const name of originalsOf(download.handedIn)) names.add(name);
  }
  const downloads: Download[] = [];
  try {
    for (const path of paths) downloads.push({ ...(await classAt(path, out, [...names])), path });
    return await use(downloads);
  } finally {
    for (const download of downloads) download.close();
  }
}

function refuseNested(paths: readonly string[]): void {
  for (const outer of paths) {
    const inner = paths.find((path) => resolve(path).startsWith(join(resolve(outer), sep)));
    if (inner !== undefined)
      throw new UsageError(
        `${inner} is inside ${outer}, where it would be graded as one student's work. Move it out of that folder.`,
      );
  }
}

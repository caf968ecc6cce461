// Finds the one program that a suite tests. A grade can warn of a doubtful choice, but a suite can only pass or fail, so it refuses.

import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import type { ChosenFile } from '../intake/choose-exercise.ts';
import { listStudentUploads } from '../intake/class-download.ts';
import { findClassmatePaths, pathSegmentOfUpload } from '../intake/classmates.ts';
import type { LocatedFile } from '../intake/contents.ts';
import { listSubmissionContents } from '../intake/contents.ts';
import type { IntakeFolder, IntakeItem } from '../intake/items.ts';
import { createVirtualFolder, isSupportedArchive, openIntakeItem } from '../intake/items.ts';
import type { GradingScope, Submission } from './submissions.ts';
import {
  formatSubmissionPath,
  openSubmissionAtPath,
  openSubmissionInFolder,
  buildSubmissionFromContents,
} from './submissions.ts';

export interface TestedSubmission extends Submission {
  /** The file that was chosen in a folder or an archive. */
  readonly chosenPath?: string;
  /** Says which other files could have been meant. */
  readonly rivalsNote?: string | undefined;
}

/**
 * The submission at a path, with the chosen file as its title. The path may lead into an archive, or to one student's files in a
 * download. Throws UsageError if several are there, with what `commandFor` says about each.
 */
export async function openTestedSubmission(
  path: string,
  asked: GradingScope,
  commandFor: (path: string) => string,
): Promise<TestedSubmission> {
  const place = await placeAt(path);
  // The paths of files begin with the name of an archive, but not with that of a folder.
  const below = (inside: LocatedFile['path']) =>
    inside.slice(place?.item.kind === 'folder' ? 0 : 1);
  let title = formatSubmissionPath(path);
  let chosenPath = path;
  let rivalsNote: string | undefined;

  function refuse(what: string, paths: readonly LocatedFile['path'][]): never {
    const commands = paths.map((each) => commandFor(join(path, ...below(each))));
    const says = `${sanitizeLine(title)} holds ${what}, but a suite tests only one. To test each:`;
    // Students chose these names.
    throw new UsageError(
      [says, ...commands].map((line) => line.replace(/\p{Cc}/gu, '?')).join('\n  '),
    );
  }

  async function checkChoice(
    { found, note, tied = [] }: ChosenFile,
    files: readonly LocatedFile[],
  ) {
    const students = await findClassmatePaths(found, files, asked.chapters);
    if (students.length > 0) refuse(`${students.length} submissions`, students);
    const paths = [found, ...tied].map((each) => each.path);
    if (tied.length > 0) refuse(`${paths.length} files that could be meant`, paths);
    title = join(title, ...below(found.path));
    chosenPath = join(path, ...below(found.path));
    rivalsNote = note;
  }

  const checked = { ...asked, checkChoice };
  const submission = await (place && !existsSync(path)
    ? submissionInside(title, place, checked)
    : openSubmissionAtPath(path, checked));
  return { ...submission, title, chosenPath, rivalsNote };
}

interface Place {
  readonly item: IntakeItem;
  /** The folders around it, the innermost last. */
  readonly around: readonly IntakeFolder[];
}

async function placeAt(path: string): Promise<Place | undefined> {
  if (existsSync(path)) return { item: openIntakeItem(path), around: [] };
  const outer = dirname(path) === path ? undefined : await placeAt(dirname(path));
  const folder = outer && (await openAsFolder(outer.item));
  if (!folder) return undefined;
  const name = basename(path);
  const item =
    folder.items().find((each) => each.name === name) ??
    (await listStudentUploads(folder)).find((each) => pathSegmentOfUpload(each) === name)?.folder;
  return item && { item, around: [...outer.around, folder] };
}

async function openAsFolder(item: IntakeItem): Promise<IntakeFolder | undefined> {
  if (item.kind === 'folder') return item;
  return isSupportedArchive(item)
    ? (await listSubmissionContents(createVirtualFolder('', [item]))).files[0]?.enclosingFolders[1]
    : undefined;
}

function submissionInside(title: string, { item, around }: Place, asked: GradingScope) {
  if (item.kind === 'folder') return openSubmissionInFolder(title, item, asked);
  if (item.kind === 'link' || isSupportedArchive(item)) {
    return openSubmissionInFolder(title, createVirtualFolder('', [item]), asked);
  }
  // A file that is named needs no choice, but may import those beside it.
  const { checkChoice: _, ...unchecked } = asked;
  const files = [{ file: item, enclosingFolders: around, path: [item.name] }];
  return buildSubmissionFromContents(title, { files, problems: [] }, unchecked, (path) =>
    path.join('/'),
  );
}

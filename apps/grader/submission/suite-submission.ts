// Finds the one program that a command or a test suite runs. If a path holds several students, or
// equally good files, we refuse, and list a command for each of them.

import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import type { ChosenFile } from '../intake/choose-file.ts';
import { formatFileList } from '../intake/choose-file.ts';
import { listStudentUploads } from '../intake/class-download.ts';
import { findClassmatePaths, pathSegmentOfUpload } from '../intake/classmates.ts';
import type { LocatedFile } from '../intake/contents.ts';
import { listSubmissionContents } from '../intake/contents.ts';
import type { IntakeFolder, IntakeItem } from '../intake/items.ts';
import { createVirtualFolder, isSupportedArchive, openIntakeItem } from '../intake/items.ts';
import type { GradingScope } from './submissions.ts';
import type { Submission } from './types.ts';
import {
  formatSubmissionPath,
  openSubmissionAtPath,
  openSubmissionInFolder,
  buildSubmissionFromContents,
} from './submissions.ts';

export interface TestedSubmission extends Submission {
  /** The path of the file that was chosen in a folder or an archive. */
  readonly chosenPath?: string | undefined;
  /** A message that names the other files that could have been meant. */
  readonly rivalsNote?: string | undefined;
}

/**
 * Opens a submission, with the chosen file as its title. The path need not exist on disk; see
 * `findItemAtPath`. If it is ambiguous, this throws a UsageError with `commandFor` each choice.
 */
export async function openTestedSubmission(
  path: string,
  scope: GradingScope,
  commandFor: (path: string) => string,
): Promise<TestedSubmission> {
  const target = await findItemAtPath(path);
  // In a folder, the files' paths are already relative to it. In an archive, they begin with the
  // archive's name, which is dropped because `path` ends with it.
  const relativeToTarget = (filePath: LocatedFile['path']) =>
    target?.item.kind === 'folder' ? filePath : filePath.slice(1);

  // `checkChoice` updates these while the submission is opened.
  let title = formatSubmissionPath(path);
  let chosenPath = path;
  let rivalsNote: string | undefined;

  function refuse(contents: string, choices: readonly LocatedFile['path'][]): never {
    const commands = choices.map((each) => commandFor(join(path, ...relativeToTarget(each))));
    const heading = `${sanitizeLine(title)} contains ${contents}, but only one can run at a time. Choose one of them:`;
    // Students chose these names, so they may have control characters.
    const lines = [heading, ...commands].map((line) => line.replace(/\p{Cc}/gu, '?'));
    throw new UsageError(lines.join('\n  '));
  }

  async function checkChoice({ found, rivals, tied }: ChosenFile, files: readonly LocatedFile[]) {
    const studentPaths = await findClassmatePaths(found, files, scope.chapters);
    if (studentPaths.length > 0) refuse(`${studentPaths.length} submissions`, studentPaths);

    // `tied` are the files that rank exactly as well as the chosen file, `found`.
    const tiedPaths = [found, ...tied].map((each) => each.path);
    if (tied.length > 0) {
      refuse(`${tiedPaths.length} files that could be the submission`, tiedPaths);
    }

    title = join(title, ...relativeToTarget(found.path));
    chosenPath = join(path, ...relativeToTarget(found.path));
    if (rivals.length > 0) {
      rivalsNote = `Other versions of the work were not tested: ${formatFileList(rivals)}.`;
    }
  }

  const checkedScope = { ...scope, checkChoice, takesOneProgram: true };
  const submission =
    target && !existsSync(path)
      ? await openVirtualSubmission(title, target, checkedScope)
      : await openSubmissionAtPath(path, checkedScope);
  return { ...submission, title, chosenPath, rivalsNote };
}

interface LocatedItem {
  readonly item: IntakeItem;
  /** The folders around it, the innermost last. */
  readonly enclosingFolders: readonly IntakeFolder[];
}

/**
 * Besides a path on disk, this follows a path into an archive (`class.zip/ann/exercise.ts`), or to
 * the name of a student who has several files in a class's download.
 */
async function findItemAtPath(path: string): Promise<LocatedItem | undefined> {
  if (existsSync(path)) return { item: openIntakeItem(path), enclosingFolders: [] };
  const isRoot = dirname(path) === path;
  if (isRoot) return undefined;

  const parent = await findItemAtPath(dirname(path));
  if (!parent) return undefined;
  const folder = await openAsFolder(parent.item);
  if (!folder) return undefined;

  const item = await findItemOrUpload(folder, basename(path));
  return item && { item, enclosingFolders: [...parent.enclosingFolders, folder] };
}

async function findItemOrUpload(
  folder: IntakeFolder,
  name: string,
): Promise<IntakeItem | undefined> {
  const item = folder.items().find((each) => each.name === name);
  if (item) return item;

  const uploads = await listStudentUploads(folder);
  return uploads.find((upload) => pathSegmentOfUpload(upload) === name)?.folder;
}

async function openAsFolder(item: IntakeItem): Promise<IntakeFolder | undefined> {
  if (item.kind === 'folder') return item;
  if (!isSupportedArchive(item)) return undefined;

  // Around any of these files, the outermost folder is our wrapper, and the next is the archive.
  const { files } = await listSubmissionContents(createVirtualFolder('', [item]));
  return files[0]?.enclosingFolders[1];
}

/** Opens an item that has no path of its own on disk. */
function openVirtualSubmission(
  title: string,
  { item, enclosingFolders }: LocatedItem,
  scope: GradingScope,
) {
  if (item.kind === 'folder') return openSubmissionInFolder(title, item, scope);
  if (item.kind === 'link' || isSupportedArchive(item)) {
    return openSubmissionInFolder(title, createVirtualFolder('', [item]), scope);
  }

  // The user has named the file, so there is no choice to check. It may import the files beside it.
  const { checkChoice: _, ...uncheckedScope } = scope;
  const files = [{ file: item, enclosingFolders, path: [item.name] }];
  return buildSubmissionFromContents(title, { files, problems: [] }, uncheckedScope, (path) =>
    path.join('/'),
  );
}

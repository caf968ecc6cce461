// Flattens one student's submission into a list of files, including the files in its archives.
// A submission is untrusted, and may be a zip bomb, so everything is counted against limits.

import { createSideFolderMatcher } from '../../../lib/student-code/side-folders.ts';
import { parseSingleStudentAttachments } from './canvas.ts';
import type { IntakeFile, IntakeFolder, IntakeItem } from './items.ts';
import { isJunkFile, isTar, isSupportedArchive, SubmissionRefusedError } from './items.ts';

/**
 * These limits leave room for a project that was zipped with its node_modules. Tar files count as
 * zip files.
 */
export const submissionLimits = {
  zipBytes: 100_000_000,
  unpackedBytes: 500_000_000,
  files: 30_000,
  folderDepth: 30,
  zipDepth: 3,
};

/** A file, and where it is in its submission. */
export interface LocatedFile {
  readonly file: IntakeFile;
  /** The folders around it that it may import from, the innermost last. */
  readonly enclosingFolders: readonly IntakeFolder[];
  /** Its path from the top of the submission, such as `['work.zip', 'src', 'raft.ts']`. */
  readonly path: readonly string[];
  /** Whether the user named this very file, so that its folder need not be one student's. */
  readonly isPassedAlone?: boolean;
}

export interface SubmissionContents {
  readonly files: readonly LocatedFile[];
  /** The path of each folder and each opened archive, even if it holds none of the `files`. */
  readonly folders?: readonly LocatedFile['path'][];
  /** A message for each link or archive that could not be opened. */
  readonly problems: readonly string[];
}

/** Archives for which we have no library. */
export const unsupportedArchivePattern = /\.(rar|7z|zipx|gz|bz2|tbz2?|xz|txz|zst)$/i;

/** Where an item is in the submission. */
interface ItemLocation extends Omit<LocatedFile, 'file'> {
  /** The number of archives around the item. */
  readonly archiveDepth: number;
  /** Canvas's ID of the upload that the item is part of, or 0 if that is unknown. */
  readonly attachment: number;
}

/**
 * `outerFolders` are folders around `top` that its files may import from; they are not listed.
 * Throws SubmissionRefusedError if the submission exceeds a limit.
 */
export async function listSubmissionContents(
  top: IntakeFolder,
  outerFolders: readonly IntakeFolder[] = [],
): Promise<SubmissionContents> {
  const walker = new SubmissionWalker();
  await walker.visit(top, {
    enclosingFolders: outerFolders,
    path: [],
    archiveDepth: 0,
    attachment: 0,
  });

  // An archive that came with our repository can't hold the student's work.
  const isInOurFolder = createOurFolderMatcher(walker.files);
  const problems = walker.problems.filter(({ path }) => !isInOurFolder(path));
  const { files, folders } = walker;
  return { files, folders, problems: problems.map(({ message }) => message) };
}

/** Whether the student has handed in a clone of our repository, which has a chapters.ts. */
export const isClone = (files: readonly LocatedFile[]): boolean =>
  files.some(({ file }) => file.name === 'chapters.ts');

/** Returns a test for the paths in a clone that only we write to, such as lib/stepper/. */
export function createOurFolderMatcher(
  files: readonly LocatedFile[],
): (path: LocatedFile['path']) => boolean {
  if (!isClone(files)) return () => false;
  return createSideFolderMatcher(
    files.map(({ path }) => path),
    /^(apps|compat|dist|docs|lib|starters|teaching|test|tools|traces)$/,
  );
}

class SubmissionWalker {
  readonly files: LocatedFile[] = [];
  readonly folders: LocatedFile['path'][] = [];
  readonly problems: { path: LocatedFile['path']; message: string }[] = [];
  private readonly used = { zipBytes: 0, unpackedBytes: 0, files: 0 };

  async visit(item: IntakeItem, location: ItemLocation): Promise<void> {
    this.used.files++;
    if (this.used.files > submissionLimits.files) {
      throw limitError(`it has more than ${submissionLimits.files.toLocaleString('en')} files`);
    }
    if (location.path.length > submissionLimits.folderDepth) {
      throw limitError(
        `its folders are nested more than ${submissionLimits.folderDepth} levels deep`,
      );
    }

    if (item.kind === 'link') {
      const { path } = location;
      this.problems.push({ path, message: `${path.join('/')} is a link, not a file.` });
    } else if (item.kind === 'folder') {
      await this.visitFolder(item, location);
    } else {
      await this.visitFile(item, location);
    }
  }

  private async visitFolder(folder: IntakeFolder, location: ItemLocation): Promise<void> {
    this.folders.push(location.path);
    const items = folder.items();
    const names = items.slice(0, submissionLimits.files).map(({ name }) => name);
    const attachmentByName = parseSingleStudentAttachments(names);

    for (const item of [...items, ...(folder.emptyFolders?.() ?? [])]) {
      if (isJunkFile(item) || item.name.startsWith('.')) continue;
      await this.visit(item, {
        enclosingFolders: [...location.enclosingFolders, folder],
        path: [...location.path, item.name],
        archiveDepth: location.archiveDepth,
        // The outermost ID wins: everything in an uploaded archive has the archive's ID.
        attachment: location.attachment || (attachmentByName.get(item.name) ?? 0),
      });
    }
  }

  private async visitFile(file: IntakeFile, location: ItemLocation): Promise<void> {
    const { enclosingFolders, path, archiveDepth } = location;
    // The ID from a name on the file's path comes first. If that is 0 (unknown), the file may
    // carry an ID itself, as it does when it was split off from a class's download.
    const attachment = location.attachment || (file.attachment ?? 0);

    if (isSupportedArchive(file)) {
      const folder = await this.openArchive(file, location);
      const inArchive = { ...location, archiveDepth: archiveDepth + 1, attachment };
      if (folder) await this.visitFolder(folder, inArchive);
      return;
    }

    if (unsupportedArchivePattern.test(file.name)) {
      this.problems.push({
        path,
        message: `The archive ${path.join('/')} cannot be opened, because the grader doesn't support its format. Archives must be zip or tar.gz files. Replace the archive with a zip file of the same contents. Keep the name, but use the extension .zip.`,
      });
    }
    if (archiveDepth > 0) this.used.unpackedBytes += file.bytes;
    if (this.used.unpackedBytes > submissionLimits.unpackedBytes) {
      throw limitError(
        `it unpacks to more than ${formatMegabytes(submissionLimits.unpackedBytes)}`,
      );
    }
    this.files.push({ file: { ...file, attachment }, enclosingFolders, path });
  }

  /** If the archive can't be opened, this records the problem, and returns undefined. */
  private async openArchive(
    archive: IntakeFile,
    { path, archiveDepth: depth }: ItemLocation,
  ): Promise<IntakeFolder | undefined> {
    if (depth === submissionLimits.zipDepth) {
      throw limitError(`its zip files are nested more than ${depth} levels deep`);
    }
    this.used.zipBytes += archive.bytes;
    if (this.used.zipBytes > submissionLimits.zipBytes) {
      throw limitError(
        `its zip files total more than ${formatMegabytes(submissionLimits.zipBytes)}`,
      );
    }

    try {
      const bytes = await archive.read();
      if (holdsTar(archive, bytes)) {
        const { untar } = await import('./tar.ts');
        return await untar(archive.name, bytes, submissionLimits);
      }
      const { unzip } = await import('./zip.ts');
      return (await unzip(archive.name, bytes, submissionLimits.files)).folder;
    } catch (error) {
      if (!(error instanceof SubmissionRefusedError)) throw error;
      this.problems.push({
        path,
        message: `${error.message} Resubmit the work as a new zip file.`,
      });
      return undefined;
    }
  }
}

/** `tar -czf work.zip` doesn't make a zip file, so a format's signature counts before the name. */
function holdsTar(archive: IntakeFile, bytes: Buffer): boolean {
  const hasSignature = (signature: string, offset = 0) =>
    bytes.toString('latin1', offset, offset + signature.length) === signature;
  const isZip = hasSignature('PK\x03\x04');
  const isGzip = hasSignature('\x1f\x8b');
  const isPlainTar = hasSignature('ustar', 257);
  return !isZip && (isGzip || isPlainTar || isTar(archive));
}

const limitError = (reason: string) =>
  new SubmissionRefusedError(`The submission exceeds a limit: ${reason}.`);

const formatMegabytes = (bytes: number) => `${bytes / 1_000_000} MB`;

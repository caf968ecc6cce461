// Lists all files of one submission, also those in zip files, within its limits.

import { parseSingleStudentAttachments } from './canvas.ts';
import type { IntakeFile, IntakeFolder, IntakeItem } from './items.ts';
import { isJunkFile, isTar, isSupportedArchive, SubmissionRefusedError } from './items.ts';

/** For one submission. They leave room for a project that was zipped with its node_modules. */
export const submissionLimits = {
  zipBytes: 100_000_000,
  unpackedBytes: 500_000_000,
  files: 30_000,
  folderDepth: 30,
  zipDepth: 3,
};

/** A file, and the way to it. */
export interface LocatedFile {
  readonly file: IntakeFile;
  /** The folders around it that it may import from, the innermost last. */
  readonly enclosingFolders: readonly IntakeFolder[];
  /** Its name, after those of the folders inside the submission. */
  readonly path: readonly string[];
}

export interface SubmissionContents {
  readonly files: readonly LocatedFile[];
  /** What could not be looked into, and why. */
  readonly problems: readonly string[];
}

const askAgain = 'Hand it in again, as a new zip file.';

/** Archives for which we have no library. */
export const unsupportedArchivePattern = /\.(rar|7z|zipx|gz|bz2|tbz2?|xz|txz|zst)$/i;

const megabytes = (bytes: number) => `${bytes / 1_000_000} MB`;

/** `tar -czf work.zip` makes no zip file, so the first bytes count before the name. */
function holdsTar(archive: IntakeFile, bytes: Buffer): boolean {
  const has = (magic: string, at = 0) => bytes.toString('latin1', at, at + magic.length) === magic;
  return !has('PK\x03\x04') && (has('\x1f\x8b') || has('ustar', 257) || isTar(archive));
}

/** Throws Refused if the submission is past a limit. */
export async function listSubmissionContents(
  top: IntakeFolder,
  outside: readonly IntakeFolder[] = [],
): Promise<SubmissionContents> {
  const files: LocatedFile[] = [];
  const problems: string[] = [];
  const used = { zipBytes: 0, unpackedBytes: 0, files: 0 };
  const refuse = (what: string) => new SubmissionRefusedError(`It is past a limit: ${what}.`);

  const opened = async (zip: IntakeFile, zips: number): Promise<IntakeFolder | undefined> => {
    if (zips === submissionLimits.zipDepth) {
      throw refuse(`zip files are nested more than ${zips} deep`);
    }
    if ((used.zipBytes += zip.bytes) > submissionLimits.zipBytes) {
      throw refuse(`its zip files have more than ${megabytes(submissionLimits.zipBytes)}`);
    }
    try {
      const bytes = await zip.read();
      if (holdsTar(zip, bytes)) {
        const { untar } = await import('./tar.ts');
        return await untar(zip.name, bytes, submissionLimits);
      }
      const { unzip } = await import('./zip.ts');
      return (await unzip(zip.name, bytes, submissionLimits.files)).folder;
    } catch (error) {
      if (!(error instanceof SubmissionRefusedError)) throw error;
      return void problems.push(`${error.message} ${askAgain}`);
    }
  };

  const visit = async (
    item: IntakeItem,
    around: LocatedFile['enclosingFolders'],
    path: string[],
    zips: number,
    outerAttachment = 0,
  ) => {
    const attachment = outerAttachment || (item.kind === 'file' && item.attachment) || 0;
    if (++used.files > submissionLimits.files) {
      throw refuse(`it has more than ${submissionLimits.files.toLocaleString('en')} files`);
    }
    if (path.length > submissionLimits.folderDepth) {
      throw refuse(`folders are nested more than ${submissionLimits.folderDepth} deep`);
    }
    if (item.kind === 'link') return void problems.push(`${path.join('/')} is a link, not a file.`);
    if (item.kind === 'file' && !isSupportedArchive(item)) {
      if (unsupportedArchivePattern.test(item.name)) {
        problems.push(
          `${path.join('/')} cannot be opened: an archive must be zip or tar.gz. Pack its files as zip, under the same name with .zip, and put that in its place.`,
        );
      }
      if (zips > 0 && (used.unpackedBytes += item.bytes) > submissionLimits.unpackedBytes) {
        throw refuse(`it unpacks to more than ${megabytes(submissionLimits.unpackedBytes)}`);
      }
      return void files.push({ file: { ...item, attachment }, enclosingFolders: around, path });
    }
    const folder = item.kind === 'folder' ? item : await opened(item, zips);
    const items = folder?.items() ?? [];
    const attachments = parseSingleStudentAttachments(
      items.slice(0, submissionLimits.files).map(({ name }) => name),
    );
    for (const each of items) {
      if (!folder || isJunkFile(each) || each.name.startsWith('.')) continue;
      await visit(
        each,
        [...around, folder],
        [...path, each.name],
        zips + Number(isSupportedArchive(item)),
        attachment || attachments.get(each.name),
      );
    }
  };

  await visit(top, outside, [], 0);
  return { files, problems };
}

// Decides what the copy of a Python or Go program holds. A program may read a file of settings, or
// log into a folder beside it, so it gets its whole folder. That folder comes from ../../intake/,
// which has already separated one student's loose files from their classmates'.

import { mkdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { packageRoot } from '../../../../lib/files/root.ts';
import { mapNamesToUploads } from '../../intake/canvas.ts';
import type { LocatedFile } from '../../intake/contents.ts';
import { submissionLimits } from '../../intake/contents.ts';
import type { IntakeFile, IntakeFolder, IntakeItem } from '../../intake/items.ts';
import { isJunkFile, SubmissionRefusedError } from '../../intake/items.ts';
import { toRealPath } from './mounts.ts';
import { findGoCompanions, readSources } from './read-sources.ts';

/**
 * Beyond this total, the largest files other than sources are left out. They are usually old logs,
 * which are no reason to refuse a program.
 */
const maxOtherBytes = 100 * 2 ** 20;

/** All paths are relative to the program's folder. */
export interface FolderContents {
  /** The code, in a form that can run. */
  readonly sources: ReadonlyMap<string, Buffer>;
  readonly goCompanions: readonly IntakeFile[];
  readonly subfolders: readonly string[];
  readonly otherFiles: readonly { readonly path: string; readonly file: IntakeFile }[];
}

/** Of the `privatePaths`, those that lie inside the program's folder are left out. */
export async function planCopy(
  found: LocatedFile,
  isGo: boolean,
  privatePaths: readonly string[],
): Promise<FolderContents> {
  const defaultCourse = join(packageRoot, 'chapters');
  const hidden = new Set([...privatePaths, defaultCourse, tmpdir()].map(toRealPath));
  const original = found.enclosingFolders.at(-1);
  const folder = original && withoutUnwantedItems(original, hidden);

  const visible = { ...found, enclosingFolders: folder ? [folder] : [] };
  const goCompanions = isGo ? await findGoCompanions(visible) : [];
  const sources = await readSources(visible, goCompanions);
  if (!folder || found.isPassedAlone) {
    return { sources, goCompanions, subfolders: [], otherFiles: [] };
  }

  const { subfolders, files } = listTree(folder);
  const otherFiles = selectSmallest(files.filter(({ path }) => !sources.has(path)));
  return { sources, goCompanions, subfolders, otherFiles };
}

export async function writeCopy(contents: FolderContents, target: string): Promise<void> {
  for (const [path, bytes] of contents.sources) {
    mkdirSync(dirname(join(target, path)), { recursive: true });
    writeFileSync(join(target, path), bytes);
  }

  await createSubfolders(contents.subfolders, target);

  // Any file may have been executable. `wx` spares a source whose name differs only in case.
  const options = { mode: 0o755, flag: 'wx' };
  for (const { path, file } of contents.otherFiles) {
    await skipIfUnusable(async () => writeFileSync(join(target, path), await file.read(), options));
  }
}

export async function createSubfolders(paths: readonly string[], target: string): Promise<void> {
  for (const path of paths) {
    await skipIfUnusable(async () => mkdirSync(join(target, path), { recursive: true }));
  }
}

/** Returns a view of the folder that lacks, at every depth, what no copy should hold. */
function withoutUnwantedItems(folder: IntakeFolder, hidden: ReadonlySet<string>): IntakeFolder {
  function isWanted(item: IntakeItem): boolean {
    if (item.kind === 'link' || isJunkFile(item) || item.name === '__pycache__') return false;
    if (!staysInFolder(item.name)) return false;

    const path = findPathOnDisk(item, folder);
    if (path !== undefined && hidden.has(toRealPath(path))) return false;
    return item.kind === 'file' || !isVirtualEnvironment(item);
  }

  const listWanted = () =>
    listIfReadable(folder)
      .filter(isWanted)
      .map((item) => (item.kind === 'folder' ? withoutUnwantedItems(item, hidden) : item));

  let wanted: IntakeItem[] | undefined;
  function items() {
    wanted ??= listWanted();
    return wanted;
  }
  return { ...folder, items, emptyFolders: () => [] };
}

/** Without its prefix from Canvas, `doe_12_34_..` would name the folder above the copy. */
const staysInFolder = (name: string) => !/^\.{0,2}$|[\\/\0]/.test(name);

function findPathOnDisk(item: IntakeItem, parent: IntakeFolder): string | undefined {
  if (item.kind === 'folder') return item.path;
  return parent.path === undefined ? undefined : join(parent.path, item.name);
}

/** It has thousands of files for the student's own Python, and the program runs on ours. */
const isVirtualEnvironment = (folder: IntakeFolder) =>
  listIfReadable(folder).some(({ name }) => name === 'pyvenv.cfg' || name === 'conda-meta');

function listIfReadable(folder: IntakeFolder): readonly IntakeItem[] {
  try {
    return [...folder.items(), ...(folder.emptyFolders?.() ?? [])];
  } catch (error) {
    if (isUnusableItemError(error)) return [];
    throw error;
  }
}

/**
 * Lists the tree level by level, up to a submission's limits. They were checked before, but not for
 * folders whose names begin with a dot.
 */
function listTree(top: IntakeFolder) {
  const subfolders: string[] = [];
  const files: { path: string; file: IntakeFile }[] = [];
  const queue = [{ folder: top, prefix: '', depth: 0 }];

  for (const { folder, prefix, depth } of queue) {
    if (subfolders.length + files.length > submissionLimits.files) break;
    if (depth > submissionLimits.folderDepth) break;

    for (const [name, file] of mapNamesToUploads(folder)) {
      // Only Canvas turns `config.json` into `config-1.json`. Go would compile both names.
      const mayBeRenamed = Boolean(file.attachment) && !name.endsWith('.go') && staysInFolder(name);
      if (name === file.name || mayBeRenamed) files.push({ path: prefix + name, file });
    }
    for (const item of folder.items().filter((each) => each.kind === 'folder')) {
      subfolders.push(prefix + item.name);
      queue.push({ folder: item, prefix: `${prefix}${item.name}/`, depth: depth + 1 });
    }
  }
  return { subfolders, files };
}

function selectSmallest(files: FolderContents['otherFiles']): FolderContents['otherFiles'] {
  const smallestFirst = files.toSorted((one, other) => one.file.bytes - other.file.bytes);
  let totalBytes = 0;
  return smallestFirst.slice(0, submissionLimits.files).filter(({ file }) => {
    totalBytes += file.bytes;
    return totalBytes <= maxOtherBytes;
  });
}

/** The program probably doesn't need an item that is corrupted, or has an impossible name. */
async function skipIfUnusable(copy: () => Promise<unknown>): Promise<void> {
  try {
    await copy();
  } catch (error) {
    if (!isUnusableItemError(error)) throw error;
  }
}

/** A full disk isn't among these, because a copy that lacks files for that reason is unfair. */
function isUnusableItemError(error: unknown): boolean {
  if (error instanceof SubmissionRefusedError) return true;
  if (!(error instanceof Error && 'code' in error)) return false;
  return /^E(ACCES|PERM|NOENT|EXIST|ISDIR|NOTDIR|NAMETOOLONG|INVAL|ILSEQ)$/.test(
    String(error.code),
  );
}

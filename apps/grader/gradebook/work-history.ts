// What a folder of results remembers about a student's hand-ins. It decides which work counts only if a single download is continued.

import { list } from '../../../lib/trace/format-values.ts';
import type { ClassDownload } from '../intake/class-download.ts';
import { hashContent } from './fingerprints.ts';
import type { StoredRow, StudentWork } from './results-folder.ts';

type Whose = Pick<StoredRow, 'name' | 'originals' | 'owner'>;

/** The rows of earlier releases have no owner, and the oldest have only a name. */
export const isSameStudent = (row: Whose, { owner, originals, name }: Whose): boolean =>
  (owner !== undefined && row.owner === owner) ||
  (row.originals?.some((each) => originals?.includes(each)) ?? row.name === name);

export const listOriginalNames = (all: readonly Whose[]) =>
  all.flatMap(({ name, originals = [name] }) => originals);

/** What the results say about one student. */
interface History {
  readonly current: StudentWork;
  readonly replaced: readonly StudentWork[];
}

export function buildWorkHistory(row: StoredRow, earlier: readonly StoredRow[]): History {
  const { contentHash = '', replaced, seenIn = {} } = row;
  const originals = listOriginalNames(earlier.filter((each) => isSameStudent(each, row)));
  const unnamed = Object.values(seenIn).map((hash) => ({ originals: [], contentHash: hash }));
  return {
    current: { originals, contentHash },
    replaced: (replaced ?? unnamed).filter((old) => old.contentHash !== contentHash),
  };
}

/** The work that came before this one, as far as the history knows. */
export function listWorkBefore(contentHash: string, { replaced, current }: History): StudentWork[] {
  const all = [...replaced, current];
  const index = all.findIndex((work) => work.contentHash === contentHash);
  return index < 0 ? all : all.slice(0, index);
}

/**
 * In a folder into which several downloads were copied, a student's old and new files look like a single submission, or like two.
 * So the old ones are taken out before the files are put together.
 */
export async function withoutReplacedFiles(download: ClassDownload, earlier: readonly StoredRow[]) {
  const remaining = new Set(listOriginalNames(download.handedIn));
  const isHere = async ({ originals, contentHash }: StudentWork) =>
    originals.length > 0 &&
    originals.every((name) => remaining.has(name)) &&
    (await hashContent(await download.selectUploads(originals))) === contentHash;
  const superseded: string[] = [];
  for (const row of earlier.filter(({ replaced }) => replaced?.length)) {
    const { current, replaced } = buildWorkHistory(row, earlier);
    const found = new Set<string>();
    for (const work of replaced) {
      if (await isHere(work)) for (const name of work.originals) found.add(name);
    }
    if (found.size === 0) continue;
    const isOld = (name: string) => found.has(name);
    // An old file that comes with one that we don't know is part of new work.
    const old = (await isHere(current))
      ? [...found].filter((name) => !current.originals.includes(name))
      : listOriginalNames(download.handedIn.filter(({ originals }) => originals.every(isOld)));
    for (const name of old) remaining.delete(name);
    if (old.length > 0) superseded.push(describeReplacedWork(old, current));
  }
  const handedIn =
    superseded.length > 0 ? await download.selectUploads([...remaining]) : download.handedIn;
  return { handedIn, superseded };
}

export function describeReplacedWork(old: readonly string[], { originals }: StudentWork): string {
  const by = originals.some((name) => old.includes(name)) ? 'another version' : list(originals);
  return `${list(old)}: it was graded before, and then replaced by ${by}. To count it again, name all downloads with this one last, or leave out --continue if there is no other.`;
}

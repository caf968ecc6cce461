// Uses the stored results of a class (its "rows") to recognize work that a student has replaced. A
// teacher may run `grade --all --continue` on a single download (a folder or zip file of
// submissions) that has old work in it, and that work must not displace the newer work. With
// several downloads, their order decides instead.

import { list } from '../../../lib/trace/format-values.ts';
import type { ClassDownload } from '../intake/class-download.ts';
import { hashContent } from './fingerprints.ts';
import type { StoredRow, StudentWork } from './results-folder.ts';

/**
 * Says whose a row or a submission is. `owner` is the student's ID or the stem of the file's name,
 * and `originals` are the names of the student's files in the download.
 */
type Identity = Pick<StoredRow, 'name' | 'originals' | 'owner'>;

export function isSameStudent(row: Identity, other: Identity): boolean {
  if (other.owner !== undefined && row.owner === other.owner) return true;

  // The rows of earlier releases have no owner, and the oldest have only a name.
  if (!row.originals) return row.name === other.name;
  return row.originals.some((name) => other.originals?.includes(name));
}

export const listOriginalNames = (identities: readonly Identity[]) =>
  identities.flatMap(({ name, originals }) => originals ?? [name]);

/** What the rows say about one student. */
interface History {
  /** The work that counted in the last grading. */
  readonly current: StudentWork;
  /** The work that it replaced, oldest first. */
  readonly replaced: readonly StudentWork[];
}

export function buildWorkHistory(row: StoredRow, earlierRows: readonly StoredRow[]): History {
  // The oldest rows have no hash, and the empty string matches no work.
  const contentHash = row.contentHash ?? '';
  const originals = listOriginalNames(earlierRows.filter((each) => isSameStudent(each, row)));

  // Release 0.8.0 stored `seenIn` instead of `replaced`, with hashes but without file names.
  const legacyWork = Object.values(row.seenIn ?? {}).map((hash) => ({
    originals: [],
    contentHash: hash,
  }));
  const knownWork = row.replaced ?? legacyWork;
  return {
    current: { originals, contentHash },
    replaced: knownWork.filter((work) => work.contentHash !== contentHash),
  };
}

/** Lists the work that came before the work with this hash. Unknown work is the newest. */
export function listWorkBefore(contentHash: string, { replaced, current }: History): StudentWork[] {
  const allWork = [...replaced, current];
  const position = allWork.findIndex((work) => work.contentHash === contentHash);
  return position < 0 ? allWork : allWork.slice(0, position);
}

/**
 * If several downloads were copied into one folder, a student's old and new files look like a
 * single submission, or like two. So this takes the old files out, and regroups the rest into
 * submissions (`handedIn`). `superseded` tells the teacher what was taken out.
 */
export async function withoutReplacedFiles(
  download: ClassDownload,
  earlierRows: readonly StoredRow[],
) {
  const remainingNames = new Set(listOriginalNames(download.handedIn));
  const superseded: string[] = [];

  for (const row of earlierRows.filter(({ replaced }) => replaced?.length)) {
    const history = buildWorkHistory(row, earlierRows);
    const oldNames = await findReplacedFiles(history, download, remainingNames);
    if (oldNames.length === 0) continue;

    for (const name of oldNames) remainingNames.delete(name);
    superseded.push(describeReplacedWork(oldNames, history.current));
  }

  const handedIn =
    superseded.length > 0 ? await download.selectUploads([...remainingNames]) : download.handedIn;
  return { handedIn, superseded };
}

/** Finds the files among `availableNames` that belong to nothing but a student's replaced work. */
async function findReplacedFiles(
  { current, replaced }: History,
  download: ClassDownload,
  availableNames: ReadonlySet<string>,
): Promise<string[]> {
  const isInDownload = async ({ originals, contentHash }: StudentWork) => {
    if (originals.length === 0) return false;
    if (!originals.every((name) => availableNames.has(name))) return false;

    const uploads = await download.selectUploads(originals);
    return (await hashContent(uploads)) === contentHash;
  };

  const oldNames = new Set<string>();
  for (const work of replaced) {
    if (!(await isInDownload(work))) continue;
    for (const name of work.originals) oldNames.add(name);
  }
  if (oldNames.size === 0) return [];

  // The current work may share files with the old work, and needs those files.
  if (await isInDownload(current)) {
    return [...oldNames].filter((name) => !current.originals.includes(name));
  }

  // The current work is not in the download, so any other file of this student is new. An old file
  // in the same submission as a new file belongs to the new work, and stays.
  const entirelyOld = download.handedIn.filter(({ originals }) =>
    originals.every((name) => oldNames.has(name)),
  );
  return listOriginalNames(entirelyOld);
}

export function describeReplacedWork(oldNames: readonly string[], current: StudentWork): string {
  const sharesName = current.originals.some((name) => oldNames.includes(name));
  const replacement = sharesName ? 'another version' : list(current.originals);
  return `${list(oldNames)}: this work was graded earlier, and was then replaced by ${replacement}. To make the earlier work count again, pass all the downloads, ending with the download that contains that work. If you have only one download, run the command without \`--continue\` instead.`;
}

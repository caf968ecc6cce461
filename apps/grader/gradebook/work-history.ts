// A stored result (a "row") remembers all uploads of its student. With this history,
// `grade --all --continue` can take a single download (a folder or zip file of submissions), and
// still knows which of its work is old, and which earlier work may count.

import type { StudentUpload } from '../intake/class-download.ts';
import type { StoredRow, StoredUpload } from './results-folder.ts';

/** An upload from the downloads or from the history. */
export interface KnownUpload extends StoredUpload {
  /** Undefined if the upload is in none of this grading's downloads. */
  readonly files?: StudentUpload | undefined;
}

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

/** Whether the upload counted for some chapter in the last grading, or has yet to be judged. */
export const mayCount = ({ countsFor }: StoredUpload): boolean => countsFor?.length !== 0;

export const hasUpload = (uploads: readonly StoredUpload[], { contentHash }: StoredUpload) =>
  uploads.some((each) => each.contentHash === contentHash);

/** Lists the uploads that a row remembers, newest first. */
export const listUploadsOfRow = (row: StoredRow): readonly StoredUpload[] =>
  row.uploads ?? listUploadsOfOldRow(row);

/** Up to 0.15.0, one upload counted for all chapters, and the row listed those that it replaced. */
function listUploadsOfOldRow(row: StoredRow): StoredUpload[] {
  // The oldest rows have no hash, and the empty string matches no work.
  const { name, owner = name, originals = [name], student, contentHash = '' } = row;
  const countsFor = listChaptersWithPoints(row);
  const current = { name, owner, originals, student, contentHash, countsFor };

  // Release 0.8.0 stored `seenIn` instead of `replaced`, with hashes but without file names.
  const seen = Object.values(row.seenIn ?? {}).map((hash) => ({ contentHash: hash }));
  const replaced = (row.replaced ?? seen).filter((work) => work.contentHash !== contentHash);
  return [
    current,
    ...replaced.toReversed().map((work) => ({ ...current, ...work, countsFor: [] })),
  ];
}

/** Returns undefined if the row doesn't tell. */
function listChaptersWithPoints(row: StoredRow): string[] | undefined {
  // A row got its `contentHash` before it was graded, and its `gradingHash` afterward.
  const isUnfinished = row.contentHash !== undefined && !row.gradingHash;
  if (isUnfinished || row.needsRetry) return undefined;
  if (!row.points) return [];
  if (!row.byTest) return undefined;

  // A test's ID begins with its chapter: `03-voting/safety`.
  const earned = Object.entries(row.byTest).filter(([, points]) => points > 0);
  return [...new Set(earned.map(([id]) => id.slice(0, id.indexOf('/'))))];
}

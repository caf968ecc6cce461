// Lists each student's uploads, newest first. counting-work.ts then finds out which of them count.
//
// A "download" is a folder or zip file of submissions, and a "hand-in" is all that one student has
// in one download. A "row" is a stored result of an earlier grading. It remembers the student's
// uploads (their "history"), which need not be in this grading's downloads.

import { resolve } from 'node:path';
import { list } from '../../../lib/trace/format-values.ts';
import type { Download } from './downloads.ts';
import type { GradingSettings } from './fingerprints.ts';
import type { HandIn } from './hand-ins.ts';
import { listUploadsInHandIn } from './hand-ins.ts';
import type { StoredRow, StoredUpload } from './results-folder.ts';
import type { KnownUpload } from './work-history.ts';
import { hasUpload, isSameStudent, listOriginalNames, listUploadsOfRow } from './work-history.ts';

/** The uploads from which one row of the gradebook gets its result, newest first. */
export type StudentUploads = readonly [KnownUpload, ...KnownUpload[]];

export interface LatestWork {
  /** A student has several entries only if their newest uploads are tied. */
  readonly students: readonly StudentUploads[];
  /** A line for each choice that the teacher should check. */
  readonly reviewNotes: readonly string[];
}

/** `downloads` must be oldest first. */
export async function findLatestWork(
  downloads: readonly Download[],
  earlierRows: readonly StoredRow[],
  settings: GradingSettings,
): Promise<LatestWork> {
  const students: StudentUploads[] = [];
  const reviewNotes: string[] = [];

  for (const handIns of groupByStudent(downloads)) {
    const given: KnownUpload[] = [];
    for (const handIn of handIns.toReversed()) {
      const uploads = await listUploadsInHandIn(handIn, settings);
      given.push(...uploads.filter((upload) => !hasUpload(given, upload)));
    }

    const rows = earlierRows.filter((row) => given.some((upload) => isSameStudent(row, upload)));
    const history = listHistory(rows, given, downloads);
    const ordered =
      downloads.length === 1 ? insertIntoHistory(given, history) : appendHistory(given, history);
    const [newest, ...older] = shareIdentity(ordered);
    if (!newest) continue;
    if (!newest.isTied) {
      students.push([newest, ...older]);
      continue;
    }

    // Tied uploads may be from different students, so each gets a row, and the teacher decides.
    const atHand = [newest, ...older].filter(({ files }) => files);
    const tied = atHand.filter(({ isTied, download }) => isTied && download === newest.download);
    students.push(...tied.map((upload): StudentUploads => [upload]));

    const ungraded = atHand.filter((upload) => !tied.includes(upload));
    if (ungraded.length > 0) {
      reviewNotes.push(
        `The grader left out ${list(listOriginalNames(ungraded))}, because it can't tell whose work that is, or which of this student's other submissions is the latest.`,
      );
    }
  }
  return { students, reviewNotes };
}

/** Returns a list of hand-ins for each student, oldest first. */
function groupByStudent(downloads: readonly Download[]): HandIn[][] {
  const groups: HandIn[][] = [];
  for (const download of downloads) {
    // `owner` is the student's ID, or else the name of the upload without its extension.
    const uploadsByOwner = Map.groupBy(download.handedIn, ({ owner }) => owner);

    const groupsFromEarlierDownloads = [...groups];
    for (const submissions of uploadsByOwner.values()) {
      const isFromSameStudent = (handIn: HandIn) =>
        handIn.submissions.some((old) => submissions.some((each) => isSameStudent(old, each)));
      const group = groupsFromEarlierDownloads.find((handIns) => handIns.some(isFromSameStudent));
      if (group) group.push({ download, submissions });
      else groups.push([{ download, submissions }]);
    }
  }
  return groups;
}

/** Lists the uploads that a student's rows remember, except those that `given` makes obsolete. */
function listHistory(
  rows: readonly StoredRow[],
  given: readonly KnownUpload[],
  downloads: readonly Download[],
): StoredUpload[] {
  const remembered = rows.flatMap(listUploadsOfRow);
  const givenNames = listOriginalNames(given);

  function isObsolete(upload: StoredUpload): boolean {
    if (hasUpload(given, upload)) return false;

    // Up to 0.15.0, a row had no hash, or one hash for what may now be several uploads.
    if (upload.download === undefined) {
      const mayBeSeveral = upload.originals.length > 1 || rows.length > 1;
      const areFilesGiven = upload.originals.every((name) => givenNames.includes(name));
      return areFilesGiven && (mayBeSeveral || upload.contentHash === '');
    }

    // If an upload without a clear result has left its download, the teacher has settled the doubt.
    const isDoubtful = upload.isTied || upload.countsFor === undefined;
    return isDoubtful && downloads.some(({ path }) => resolve(path) === upload.download);
  }

  return remembered.filter(
    (upload, position) => !hasUpload(remembered.slice(0, position), upload) && !isObsolete(upload),
  );
}

/** With several downloads, their order decides, and the rest of the history is older. */
function appendHistory(
  given: readonly KnownUpload[],
  history: readonly StoredUpload[],
): KnownUpload[] {
  const withHistory = given.map((upload) => {
    const known = history.find(({ contentHash }) => contentHash === upload.contentHash);
    return { ...upload, countsFor: known?.countsFor };
  });
  return [...withHistory, ...history.filter((upload) => !hasUpload(given, upload))];
}

/**
 * A single download implies no order, so a known upload keeps its place in the history. Any other
 * is the newest, unless the platform's numbers show otherwise.
 */
function insertIntoHistory(
  given: readonly KnownUpload[],
  history: readonly StoredUpload[],
): KnownUpload[] {
  const uploads: KnownUpload[] = [...history];
  for (const upload of given.toReversed()) {
    const position = uploads.findIndex(({ contentHash }) => contentHash === upload.contentHash);
    if (position >= 0) {
      uploads[position] = { ...upload, countsFor: uploads[position]?.countsFor };
    } else {
      const lastLater = uploads.findLastIndex((each) => isLaterOnPlatform(each, upload));
      uploads.splice(lastLater + 1, 0, upload);
    }
  }
  return uploads;
}

function isLaterOnPlatform(upload: StoredUpload, other: StoredUpload): boolean {
  if (upload.sequence === undefined || other.sequence === undefined) return false;
  return upload.sequence > other.sequence;
}

/**
 * A folder that was copied out of Gradescope's export does not say whose it is. Such an upload
 * borrows the identity from the student's other uploads.
 */
function shareIdentity(uploads: readonly KnownUpload[]): readonly KnownUpload[] {
  const identified = uploads.find(({ student }) => student);
  if (!identified) return uploads;

  const { student, owner } = identified;
  return uploads.map((upload) => (upload.student ? upload : { ...upload, student, owner }));
}

/**
 * Tells the teacher about the uploads in the downloads that later work has replaced. `uploads` must
 * have been judged, so that they say what they count for.
 */
export function describeReplacedUploads(
  uploads: readonly KnownUpload[],
  downloads: readonly Download[],
) {
  const superseded: string[] = [];
  const warnings: string[] = [];
  // If nothing was begun, the newest upload has the row.
  const counting = uploads.find(({ countsFor }) => countsFor?.length) ?? uploads[0];
  if (!counting) return { superseded, warnings };

  const format = ({ originals, download, files }: KnownUpload) => {
    const path = files && downloads.find((each) => resolve(each.path) === download)?.path;
    return path ? `${list(originals)} in ${path}` : list(originals);
  };

  for (const upload of uploads.slice(uploads.indexOf(counting) + 1)) {
    if (upload.countsFor?.length) continue;

    if (isLaterOnPlatform(upload, counting)) {
      warnings.push(
        `The grade is based on ${format(counting)}, but ${format(upload)} seems to be newer, going by the number or time in its name. Check that you listed the downloads oldest first, and left none out.`,
      );
    }
    if (!upload.files) continue;

    superseded.push(
      counting.files
        ? `${format(upload)}: replaced by ${format(counting)}`
        : describeReplacedEarlier(upload, counting),
    );
  }
  return { superseded, warnings };
}

function describeReplacedEarlier({ originals }: StoredUpload, counting: StoredUpload): string {
  const sharesName = counting.originals.some((name) => originals.includes(name));
  const replacement = sharesName ? 'another version' : list(counting.originals);
  return `${list(originals)}: this work is older than ${replacement}, which was graded earlier. To make the older work count, pass all the downloads, ending with the download that contains that work. If you have only one download, run the command without \`--continue\` instead.`;
}

// Finds out who uploaded each file in a download from Canvas, a course platform. Canvas renames an
// upload to `doejane_LATE_1234_56789_exercise.ts`: a name, an optional mark, the user's ID, the
// upload's ("attachment") ID, and the student's file name. But both names may contain numbers, so
// `lab_1_4001_90001_a.ts` is from user 4001 in the group `lab_1`, or from user 1 called `lab`.
// Each way to split a file name is a "reading". The rest of the class helps to choose among them.

import type { IntakeFile, IntakeFolder } from './items.ts';
import { byLatestUpload } from './items.ts';
import type { UploadOrigin } from './origin.ts';

interface Reading {
  /** The whole file name in the download. */
  readonly file: string;
  /** The file name up to and including the user's ID. A submission's files share it. */
  readonly key: string;
  /** The name of the student or group. For a group, `id` is the user ID of one member. */
  readonly name: string;
  readonly isLate: boolean;
  readonly id: string;
  /** This and `studentFileName` are undefined for a text or link that was typed into a form. */
  readonly attachment: string | undefined;
  readonly studentFileName: string | undefined;
}

/** The readings of one file name. It has none if it isn't from Canvas. */
type Readings = readonly Reading[];

/**
 * Maps each of `names` that is from Canvas to its origin. Other names, such as `cs_425_3_ann.ts`,
 * can fit the pattern by chance, so they are compared with each other and with `classmates`, which
 * are more file names from the same class.
 */
export function parseCanvasOrigins(
  names: readonly string[],
  classmates: readonly string[] = [],
): ReadonlyMap<string, UploadOrigin> {
  const otherNames = classmates.filter((name) => !names.includes(name));
  const classFiles = resolveAmbiguities([...names, ...otherNames].map(listReadings));
  if (looksLikeSharedPrefix(classFiles)) return new Map();

  // The readings are in the order of the names, so this drops the classmates again.
  const files = classFiles.slice(0, names.length);
  const plausibleIds = findPlausibleUserIds(files, isSurelyCanvas(classFiles));

  const origins = new Map<string, UploadOrigin>();
  for (const readings of files) {
    const [first] = readings;
    if (!first) continue;

    const { file, key, studentFileName, ...student } = first;
    if (readings.length > 1) {
      // The name is still ambiguous, so the student gets an empty ID and a list of possible IDs.
      const possibleIds = readings.map(({ id }) => id);
      const unknownStudent = { name: key, id: '', platform: 'canvas', possibleIds } as const;
      // No file name has a slash, so this key differs from the key of any file with a known user.
      origins.set(file, { key: `${key}/`, studentFileName, student: unknownStudent });
    } else if (plausibleIds.has(student.id)) {
      origins.set(file, { key, studentFileName, student: { ...student, platform: 'canvas' } });
    }
  }
  return origins;
}

/**
 * Maps each name from Canvas to its attachment ID, or to 0 if it has none. The map is empty if the
 * names are from several students.
 */
export function parseSingleStudentAttachments(
  names: readonly string[],
): ReadonlyMap<string, number> {
  const origins = [...parseCanvasOrigins(names)];
  if (countDistinct(origins, ([, { student }]) => student?.id) > 1) return new Map();
  return new Map(origins.map(([name, { student }]) => [name, Number(student?.attachment ?? 0)]));
}

/** Canvas marks a name that the student has used before with a number or a UUID. */
const repeatMarkPattern = /^([^.]+?)-(?:[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|\d+)(?=\.|$)/;

const withoutRepeatMark = (name: string) => name.replace(repeatMarkPattern, '$1');

const withoutStudentPrefix = (name: string) => listReadings(name)[0]?.studentFileName ?? name;

/**
 * Returns the name that an upload had on the student's computer. The mark stands before the first
 * dot, so this is `raft.types.ts` for `raft-1.types.ts` or `doe_12_34_raft-1.types.ts`.
 */
export const restoreUploadName = (name: string): string =>
  withoutRepeatMark(withoutStudentPrefix(name));

/**
 * Maps each name that a student's code may use to the file in this folder that it means, which is
 * the latest upload of that name. A file also keeps its own name, because we can't tell whether
 * Canvas or the student chose `part-1.py`.
 */
export function mapNamesToUploads(folder: IntakeFolder | undefined): Map<string, IntakeFile> {
  const items = folder?.items() ?? [];
  const attachmentByName = parseSingleStudentAttachments(items.map(({ name }) => name));
  const files = items
    .filter((item) => item.kind === 'file')
    .map((file) => ({
      ...file,
      attachment: file.attachment ?? attachmentByName.get(file.name) ?? 0,
    }));

  const ownNameOf = ({ name }: IntakeFile) =>
    attachmentByName.has(name) ? withoutStudentPrefix(name) : name;
  const ownNames = files.map((file) => [ownNameOf(file), file] as const);
  const restoredNames = ownNames.map(([name, file]) => [withoutRepeatMark(name), file] as const);

  // The last entry for a name wins: the later upload, or else the file that has that very name.
  return new Map(
    [...restoredNames, ...ownNames].sort(([, one], [, other]) => byLatestUpload(other, one)),
  );
}

export const isFromCanvas = (file: string): boolean => listReadings(file).length > 0;

/**
 * Matches what follows the name: `LATE_1234_56789_exercise.ts`, or `1234_text.html` for a typed
 * entry. With anonymous grading, the user's ID is like `anon_x7Qp2`.
 */
const afterNamePattern =
  /^((LATE_)?([1-9]\d*|anon_[a-zA-Z\d]+))_(?:([1-9]\d*)_(.+)|(?:text|link)\.html)$/su;

/**
 * Lists the ways in which lib/content_zipper.rb of canvas-lms could have built a file name. The
 * reading with the shortest name of a student or group comes first.
 */
function listReadings(file: string): Reading[] {
  const afterUnderscores = [...file.matchAll(/_/g)].map(({ index }) => index + 1);
  const readings: Reading[] = [];
  for (const offset of [0, ...afterUnderscores]) {
    const match = afterNamePattern.exec(file.slice(offset));
    if (!match) continue;

    const [, lateAndId, late, id = '', attachment, studentFileName] = match;
    const prefix = file.slice(0, offset);
    readings.push({
      file,
      key: prefix + lateAndId,
      name: prefix.slice(0, -1),
      isLate: late !== undefined,
      id,
      attachment,
      studentFileName,
    });
  }

  // If the first reading has an anonymous ID, we consider no other reading.
  if (readings[0]?.id.startsWith('anon')) return readings.slice(0, 1);

  // Canvas begins with a name, writes it in lowercase, and turns `_1_` in it into `1`. So a key is
  // not just digits, and a name has neither `LATE` nor a number between underscores. If that rules
  // out every reading, we keep the first.
  const possible = readings.filter(
    ({ key, name }) => !/^\d+$/.test(key) && !/_\d+_|(^|_)LATE(_|$)/.test(name),
  );
  return possible.length > 0 ? possible : readings.slice(0, 1);
}

/**
 * Reduces a file's readings to one if the other files speak against all the rest. Otherwise, the
 * file keeps all its readings.
 */
function resolveAmbiguities(files: readonly Readings[]): Readings[] {
  const certain = listCertainReadings(files);
  const ambiguousFiles = files.filter((readings) => readings.length > 1);

  // Canvas counts IDs upward, and the files for one assignment are uploaded at about the same time.
  const certainUserIds = certain.map(({ id }) => id);
  const certainAttachments = certain.map(({ attachment }) => attachment);
  const isOutlyingUser = createOutlierTest(certainUserIds, { factor: 10 });
  const isOutlyingAttachment = createOutlierTest(certainAttachments, { factor: 2 });

  const certainKeys = new Set(certain.map(({ key }) => key));
  const implausible = findImplausibleRepeats(ambiguousFiles, certain.length);

  function isLikely(reading: Reading, alternatives: Readings): boolean {
    if (isOutlyingAttachment(reading.attachment) || implausible.has(reading)) return false;
    // A reading loses to an alternative that names a submitter whom we know from another file.
    return !alternatives.some(({ key }) => key !== reading.key && certainKeys.has(key));
  }

  return files.map((readings) => {
    if (readings.length <= 1) return readings;

    const likely = readings.filter((reading) => isLikely(reading, readings));
    if (likely.length !== 1) return readings;
    // An outlying user ID is a reason for doubt, but not for choosing another reading, because the
    // account may just be old.
    return isOutlyingUser(likely[0]?.id) ? readings : likely;
  });
}

/** Finds the readings of ambiguous files that repeat what should differ from file to file. */
function findImplausibleRepeats(
  ambiguousFiles: readonly Readings[],
  certainFileCount: number,
): Set<Reading> {
  const fileCount = ambiguousFiles.length + certainFileCount;
  const submitterCount = countDistinct(ambiguousFiles, ([first]) => first?.key);

  function hasTooManySubmitters(group: Readings): boolean {
    const submittersInGroup = countDistinct(group, ({ key }) => key);
    // A value that the whole class shares is suspect as soon as there are two submitters.
    if (group.length === fileCount) return submittersInGroup > 1;
    // Otherwise, a few may share it by chance, so it takes more than two, and more than half.
    return submittersInGroup > Math.max(2, submitterCount / 2);
  }

  const readings = ambiguousFiles.flat();
  const byUpload = Map.groupBy(readings, ({ key, attachment }) => `${key}/${attachment}`);
  const byName = Map.groupBy(readings, ({ name }) => name);
  const byAttachment = Map.groupBy(readings, ({ file, attachment }) => attachment ?? file);
  const implausibleGroups = [
    // Two files can't be the same upload.
    ...byUpload.values().filter((group) => group.length > 1),
    // Not everybody is called `team`, and not everybody has handed in attachment 3.
    ...byName.values().filter(hasTooManySubmitters),
    ...byAttachment.values().filter(hasTooManySubmitters),
  ];
  return new Set(implausibleGroups.flat());
}

/**
 * Whether all files begin with the same name, such as the `cs` of `cs_425_3_ann.ts`, which is then
 * a course's naming scheme. A file that was called `exercise` or `raft` suggests a student instead.
 */
function looksLikeSharedPrefix(files: readonly Readings[]): boolean {
  const firstReadings = files.flatMap((readings) => readings.slice(0, 1));
  if (firstReadings.length <= 1) return false;
  // An anonymous upload has no name, so its key stands in.
  if (countDistinct(firstReadings, ({ key, name }) => name || key) !== 1) return false;
  return !files
    .flat()
    .some(({ studentFileName }) => /^(exercise|raft)\b/i.test(studentFileName ?? ''));
}

/** A `LATE` mark, or several names with several IDs, is unlikely to fit the pattern by chance. */
function isSurelyCanvas(files: readonly Readings[]): boolean {
  const certain = listCertainReadings(files);
  if (certain.some(({ isLate }) => isLate)) return true;
  return (
    countDistinct(certain, ({ name }) => name) > 1 && countDistinct(certain, ({ id }) => id) > 1
  );
}

/** Finds the IDs whose files could all be from one user. */
function findPlausibleUserIds(files: readonly Readings[], isCanvas: boolean): Set<string> {
  function mayBeOneUser(uploads: Readings): boolean {
    // A user has one name, and each of their uploads has an ID of its own.
    if (countDistinct(uploads, ({ name }) => name) !== 1) return false;
    if (countDistinct(uploads, ({ attachment }) => attachment) !== uploads.length) return false;
    if (isCanvas) return true;

    // `hw_3_1001_exercise.ts` and `hw_3_1002_exercise.ts` may be from two students.
    const fileNameCount = countDistinct(uploads, (each) => `${each.key}/${each.studentFileName}`);
    return fileNameCount === uploads.length;
  }

  const uploadsByUser = Map.groupBy(listCertainReadings(files), ({ id }) => id);
  const plausibleUploads = [...uploadsByUser.values().filter(mayBeOneUser)].flat();
  return new Set(plausibleUploads.map(({ id }) => id));
}

const listCertainReadings = (files: readonly Readings[]): Readings =>
  files.filter((readings) => readings.length === 1).flat();

/**
 * Returns a test for an ID that lies outside the known range by more than `factor`. With the IDs
 * 400 to 500 and a factor of 2, that is below 200 or above 1000. Anonymous IDs never count.
 */
function createOutlierTest(
  knownIds: readonly (string | undefined)[],
  { factor }: { factor: number },
) {
  const sorted = knownIds
    .map(Number)
    .filter((id) => id > 0)
    .sort((one, other) => one - other);
  const least = sorted[0] ?? 0;
  const most = sorted.at(-1) ?? Infinity;
  return (id: string | undefined) => Number(id) < least / factor || Number(id) > most * factor;
}

function countDistinct<Item>(items: readonly Item[], valueOf: (item: Item) => unknown): number {
  return new Set(items.map(valueOf)).size;
}

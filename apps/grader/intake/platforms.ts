// Finds out who handed in each item of a class's download. The course platforms Blackboard, Moodle,
// and Canvas (see canvas.ts) put the student into the item's name. Gradescope lists the students in
// a separate file.

import { decodeSavedText } from '../../../lib/files/decode.ts';
import { isRecord } from '../../../lib/node/canonical.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { parseCanvasOrigins, isFromCanvas } from './canvas.ts';
import type { IntakeItem } from './items.ts';
import type { UploadOrigin, Student } from './origin.ts';

/**
 * Matches `Jane Doe_1234_assignsubmission_file_`, as a folder or before the name of a file. The
 * participant `Default group` has no number.
 */
const moodlePattern = /^((.*?)(?:_(\d+))?)_assignsubmission_[a-z]+_?(.+)?$/su;

/**
 * Matches `Homework 3_jdoe_attempt_2026-10-01-12-00-00_exercise.ts`, and the attempt's receipt,
 * which has `.txt` right after the time.
 */
const blackboardPattern = /^(.+)_(attempt_\d{4}(?:-\d\d){5})(?:_(.+)|\.txt)$/su;

const gradescopePattern = /^submission_\d+$/;

export const gradescopeMetadataFile = 'submission_metadata.yml';

export const isFromPlatform = (name: string): boolean =>
  isFromCanvas(name) ||
  [moodlePattern, blackboardPattern, gradescopePattern].some((pattern) => pattern.test(name));

/** Whether it is a page that Canvas or Moodle has made of what a student typed into a form. */
export const isOnlineTextEntry = (name: string): boolean =>
  /_(text|link)\.html$|_assignsubmission_onlinetext/.test(name);

/**
 * Returns a function from an item's name to its origin. A name often makes sense only beside other
 * names, so a download of a few late submissions needs `classmates`: the names in earlier ones.
 */
export async function createOriginLookup(
  items: readonly IntakeItem[],
  classmates: readonly string[] = [],
): Promise<(name: string) => UploadOrigin> {
  const names = items.map(({ name }) => name);
  const gradescopeStudents = await readGradescopeStudents(items);
  const titleLength = measureBlackboardTitle([...names, ...classmates]);
  const canvasOrigins = parseCanvasOrigins(names, classmates);

  return (name) => {
    const fromName =
      parseBlackboardOrigin(name, titleLength) ??
      parseMoodleOrigin(name) ??
      canvasOrigins.get(name);
    if (fromName) return fromName;

    // The item is a submission by itself. The slash keeps its key apart from a platform's keys.
    const key = `/${name}`;
    const student = gradescopeStudents.get(name);
    return student ? { key, student } : { key };
  };
}

function parseBlackboardOrigin(
  name: string,
  titleLength: number | undefined,
): UploadOrigin | undefined {
  const [, titleAndUser, attempt, studentFileName] = blackboardPattern.exec(name) ?? [];
  if (titleAndUser === undefined) return undefined;

  // Without a shared title, we assume that the user name has no underscore.
  const id = titleAndUser.slice(titleLength ?? titleAndUser.lastIndexOf('_') + 1);
  return { key: `${id}_${attempt}`, student: { name: id, id }, studentFileName };
}

/**
 * Both an assignment's title and a user name may have underscores, but only the title is the same
 * for everybody. For `hw_3_j_doe` and `hw_3_roe`, this returns the length of `hw_3_`.
 */
function measureBlackboardTitle(names: readonly string[]): number | undefined {
  const titlesAndUsers = names.flatMap((name) => blackboardPattern.exec(name)?.[1] ?? []);
  const first = titlesAndUsers[0] ?? '';

  // Try the prefixes that end with an underscore, the longest first.
  for (let end = first.lastIndexOf('_'); end > 0; end = first.lastIndexOf('_', end - 1)) {
    const title = first.slice(0, end + 1);
    if (titlesAndUsers.every((each) => each.startsWith(title))) return title.length;
  }
  return undefined;
}

function parseMoodleOrigin(name: string): UploadOrigin | undefined {
  const [, participant, fullName = '', id = '', studentFileName] = moodlePattern.exec(name) ?? [];
  if (participant === undefined) return undefined;
  // In Canvas, a student may have called a file anything, even something that looks like Moodle's.
  if (isFromCanvas(participant)) return undefined;

  return { key: participant, student: { name: fullName, id, platform: 'moodle' }, studentFileName };
}

/**
 * Maps the names of Gradescope's folders to their students, from YAML like this:
 *
 *     submission_123:
 *       :submitters:
 *       - :name: Jane Doe
 *         :sid: '007'
 */
async function readGradescopeStudents(
  items: readonly IntakeItem[],
): Promise<ReadonlyMap<string, Student>> {
  const file = items.find(({ name }) => name === gradescopeMetadataFile);
  if (file?.kind !== 'file') return new Map();
  if (file.bytes > 200_000_000) {
    throw new UsageError(`The file ${file.name} exceeds the size limit of 200 MB.`);
  }
  const { parseDocument } = await import('yaml');

  // We parse only the folders' names and their submitters. The rest is the output of earlier
  // gradings, which is many times as long.
  const text = decodeSavedText(await file.read(), file.name);
  const excerpts = text.match(/^\S.*:\n|^ {2}:submitters:\n(?: {2}[- ] .*\n?)*/gm) ?? [];
  // With this schema, every value stays text, so `007` keeps its zeros.
  const document = parseDocument(excerpts.join(''), { schema: 'failsafe' });
  if (document.errors.length > 0) return new Map();

  const folders: unknown = document.toJS();
  if (!isRecord(folders)) return new Map();
  return new Map(
    Object.entries(folders).map(([name, metadata]) => [name, parseSubmitters(metadata)]),
  );
}

/** The members of a group become one student, such as `Jane Doe; Bo Roe`. */
function parseSubmitters(metadata: unknown): Student {
  const submitters = isRecord(metadata) ? metadata[':submitters'] : [];
  const members = Array.isArray(submitters) ? submitters.filter(isRecord) : [];

  const textOf = (value: unknown) => (typeof value === 'string' ? value : '');
  const names = members.map((member) => textOf(member[':name']));
  const ids = members.map((member) => textOf(member[':sid']) || textOf(member[':email']));
  return { name: names.join('; '), id: ids.join('; ') };
}

// Reads the names in a download from Canvas, where both a group's name and a student's file may have numbers that look like IDs.

import type { UploadOrigin } from './origin.ts';

/** One way to split a name. */
interface Reading {
  readonly file: string;
  /** Up to the user's ID. */
  readonly key: string;
  /** Of the student, or of the group. Then the ID is that of one member. */
  readonly name: string;
  readonly isLate: boolean;
  readonly id: string;
  readonly attachment: string | undefined;
  readonly ownName: string | undefined;
}

/** What follows the name in `doejane_LATE_1234_56789_exercise.ts`: the user, and then the attachment. Or `doejane_1234_text.html`. */
const afterName =
  /^((LATE_)?([1-9]\d*|anon_[a-zA-Z\d]+))_(?:([1-9]\d*)_(.+)|(?:text|link)\.html)$/su;

/** All ways in which lib/content_zipper.rb of canvas-lms could have made this name, the one with the shortest name first. */
function readingsOf(file: string): Reading[] {
  const starts = [0, ...[...file.matchAll(/_/g)].map(({ index }) => index + 1)];
  const all = starts.flatMap((start): Reading[] => {
    const [, user, late, id = '', attachment, ownName] = afterName.exec(file.slice(start)) ?? [];
    if (user === undefined) return [];
    const before = file.slice(0, start);
    const isLate = late !== undefined;
    return [
      { file, key: before + user, name: before.slice(0, -1), isLate, id, attachment, ownName },
    ];
  });
  if (all[0]?.id.startsWith('anon')) return all.slice(0, 1);
  // Canvas begins with a name, writes it in lowercase, and turns `_1_` in it into `1`.
  const possible = all.filter(
    ({ key, name }) => !/^\d+$/.test(key) && !/_\d+_|(^|_)LATE(_|$)/.test(name),
  );
  return possible.length > 0 ? possible : all.slice(0, 1);
}

export const isFromCanvas = (file: string): boolean => readingsOf(file).length > 0;

const count = (values: readonly unknown[]) => new Set(values).size;

/** A function that lists the readings that agree with a given one in `by`. */
function alike(all: readonly Reading[], by: (reading: Reading) => string | undefined) {
  const groups = new Map<string | undefined, Reading[]>();
  for (const each of all) if (!groups.get(by(each))?.push(each)) groups.set(by(each), [each]);
  return (reading: Reading): readonly Reading[] => groups.get(by(reading)) ?? [];
}

/** A function that tells whether a number is far from all of these. */
function farFrom(known: readonly (string | undefined)[], factor: number) {
  const sorted = known
    .map(Number)
    .filter((each) => each > 0)
    .sort((one, other) => one - other);
  const least = sorted[0] ?? 0;
  const most = sorted.at(-1) ?? Infinity;
  return (number: string | undefined) =>
    Number(number) < least / factor || Number(number) > most * factor;
}

/** `lab_1_4001_90001_a.ts` is from user 4001 in the group lab_1, or from user 1. It is settled only if the other names speak against all readings but one. */
function settled(files: readonly (readonly Reading[])[]): (readonly Reading[])[] {
  const certain = files.filter(({ length }) => length === 1).flat();
  const open = files.filter(({ length }) => length > 1);
  // Canvas counts both upward, and the files for one assignment are uploaded at about the same time.
  const isOddUser = farFrom(
    certain.map(({ id }) => id),
    10,
  );
  const isOddAttachment = farFrom(
    certain.map(({ attachment }) => attachment),
    2,
  );
  const certainKeys = new Set(certain.map(({ key }) => key));
  const sameFile = alike(open.flat(), ({ key, attachment }) => `${key}/${attachment}`);
  const submitters = count(open.map(([first]) => first?.key));
  // Two may be namesakes by chance, unless they are all there is.
  const areMany = (those: readonly Reading[]) =>
    count(those.map(({ key }) => key)) >
    (those.length === open.length + certain.length ? 1 : Math.max(2, submitters / 2));
  const sharedByMany = (by: (reading: Reading) => string) => {
    const same = alike(open.flat(), by);
    const shared = [...new Set(open.flat().map(same))];
    return new Set(shared.filter(areMany).flat());
  };
  const withCommonName = sharedByMany(({ name }) => name);
  const withCommonAttachment = sharedByMany(({ file, attachment }) => attachment ?? file);
  const isUnlikely = (reading: Reading, all: readonly Reading[]) =>
    isOddAttachment(reading.attachment) ||
    sameFile(reading).length > 1 ||
    // Not everybody is called `team`, and not everybody has handed in attachment 3.
    withCommonName.has(reading) ||
    withCommonAttachment.has(reading) ||
    all.some(({ key }) => key !== reading.key && certainKeys.has(key));
  return files.map((all) => {
    const likely = all.length > 1 ? all.filter((each) => !isUnlikely(each, all)) : all;
    // An odd user is a reason to doubt a reading, but none to choose another: the account may just be old.
    return likely.length === 1 && !isOddUser(likely[0]?.id) ? likely : all;
  });
}

/** `cs_425_3_ann.ts` looks like a name from Canvas, too. Only the other names can tell that it is none. */
export function parseCanvasOrigins(
  names: readonly string[],
  classmates: readonly string[] = [],
): ReadonlyMap<string, UploadOrigin> {
  const inClass = settled(
    [...names, ...classmates.filter((name) => !names.includes(name))].map(readingsOf),
  );
  const files = inClass.slice(0, names.length);
  const all = inClass.flatMap((readings) => readings.slice(0, 1));
  const isOnePrefix =
    all.length > 1 &&
    count(all.map(({ key, name }) => name || key)) === 1 &&
    !inClass.flat().some(({ ownName = '' }) => /^(exercise|raft)\b/i.test(ownName));
  if (isOnePrefix) return new Map();
  const sameUser = alike(files.filter(({ length }) => length === 1).flat(), ({ id }) => id);
  // A user has one name, and each of their files has a number of its own.
  const mayBeUser = (own: readonly Reading[]) =>
    count(own.map(({ name }) => name)) === 1 &&
    count(own.map(({ attachment }) => attachment)) === own.length;
  // `hw_3_1001_exercise.ts` and `hw_3_1002_exercise.ts` may be from two students, unless other names show that this is Canvas.
  const certain = inClass.filter(({ length }) => length === 1).flat();
  const isSurelyCanvas =
    certain.some(({ isLate }) => isLate) ||
    (count(certain.map(({ name }) => name)) > 1 && count(certain.map(({ id }) => id)) > 1);
  const isUser = (own: readonly Reading[]) =>
    mayBeUser(own) &&
    (isSurelyCanvas || count(own.map(({ key, ownName }) => `${key}/${ownName}`)) === own.length);
  const users = new Set([...new Set(files.flat().map(sameUser))].filter(isUser));
  return new Map(
    files.flatMap((readings): [string, UploadOrigin][] => {
      const [first] = readings;
      if (!first) return [];
      const { file, key, ownName, ...student } = first;
      if (readings.length === 1) {
        return users.has(sameUser(first))
          ? [[file, { key, studentFileName: ownName, student: { ...student, platform: 'canvas' } }]]
          : [];
      }
      const possibleIds = readings.map(({ id }) => id);
      const unknown = { name: key, id: '', platform: 'canvas', possibleIds } as const;
      // A name has no slash, so it is not put together with files whose user is known.
      return [[file, { key: `${key}/`, studentFileName: ownName, student: unknown }]];
    }),
  );
}

/** The attachment ID in each name, if those from Canvas are all one student's. */
export function parseSingleStudentAttachments(
  names: readonly string[],
): ReadonlyMap<string, number> {
  const origins = [...parseCanvasOrigins(names)];
  if (count(origins.map(([, { student }]) => student?.id)) > 1) return new Map();
  return new Map(origins.map(([name, { student }]) => [name, Number(student?.attachment ?? 0)]));
}

// Reads who has handed in a file from the name that a platform has given it in the download of a class.

import { isRecord } from '../../../lib/node/canonical.ts';
import { decodeSavedText } from '../../../lib/saved-text.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { parseCanvasOrigins, isFromCanvas } from './canvas.ts';
import type { IntakeItem } from './items.ts';
import type { UploadOrigin, Student } from './origin.ts';

/** `Jane Doe_1234_assignsubmission_file_`, as a folder or before the name of a file. `Default group` has no number. */
const moodle = /^((.*?)(?:_(\d+))?)_assignsubmission_[a-z]+_?(.+)?$/su;

/** `Homework 3_jdoe_attempt_2026-10-01-12-00-00_exercise.ts`, and a receipt that ends with `.txt`. */
const blackboard = /^(.+)_(attempt_\d{4}(?:-\d\d){5})(?:_(.+)|\.txt)$/su;

export const gradescopeMetadataFile = 'submission_metadata.yml';

export const isFromPlatform = (name: string): boolean =>
  isFromCanvas(name) ||
  [moodle, blackboard, /^submission_\d+$/].some((pattern) => pattern.test(name));

/** Whether it is a page that Canvas or Moodle has made of what a student typed into a form. */
export const isOnlineTextEntry = (name: string): boolean =>
  /_(text|link)\.html$|_assignsubmission_onlinetext/.test(name);

/** A function that tells the origin of each of these items. A name can often be read only in view of others, so a late one needs its `classmates`. */
export async function createOriginLookup(
  items: readonly IntakeItem[],
  classmates: readonly string[] = [],
): Promise<(name: string) => UploadOrigin> {
  const submitters = await submittersIn(items);
  const names = items.map(({ name }) => name);
  const title = sharedStart(
    [...names, ...classmates].flatMap((name) => blackboard.exec(name)?.[1] ?? []),
  );
  const inCanvas = parseCanvasOrigins(names, classmates);
  return (name) => {
    const [, attempted, attempt, attached] = blackboard.exec(name) ?? [];
    if (attempted !== undefined) {
      const id = attempted.slice(title || attempted.lastIndexOf('_') + 1);
      return { key: `${id}_${attempt}`, student: { name: id, id }, studentFileName: attached };
    }
    const [, participant, fullName = '', number = '', uploaded] = moodle.exec(name) ?? [];
    // In Canvas, a student may have called a file anything.
    if (participant !== undefined && !isFromCanvas(participant)) {
      return {
        key: participant,
        student: { name: fullName, id: number, platform: 'moodle' },
        studentFileName: uploaded,
      };
    }
    const student = submitters.get(name);
    return inCanvas.get(name) ?? { key: `/${name}`, ...(student && { student }) };
  };
}

/** Both the title of an assignment and a user name may have underscores, but only the title is the same for everybody. */
function sharedStart(names: readonly string[]): number {
  const [first = ''] = names;
  let end = first.lastIndexOf('_') + 1;
  while (end > 1 && !names.every((name) => name.startsWith(first.slice(0, end)))) {
    end = first.lastIndexOf('_', end - 2) + 1;
  }
  return end > 1 ? end : 0;
}

/** Gradescope calls each folder `submission_123`, and lists who has handed it in beside them. */
async function submittersIn(items: readonly IntakeItem[]): Promise<ReadonlyMap<string, Student>> {
  const file = items.find(({ name }) => name === gradescopeMetadataFile);
  if (file?.kind !== 'file') return new Map();
  if (file.bytes > 200_000_000) throw new UsageError(`${file.name} has more than 200 MB.`);
  const { parseDocument } = await import('yaml');
  // The rest is the output of earlier gradings, which is many times as long. Every value stays text, as in `007`.
  const wanted =
    decodeSavedText(await file.read()).match(/^\S.*:\n|^ {2}:submitters:\n(?: {2}[- ] .*\n?)*/gm) ??
    [];
  const document = parseDocument(wanted.join(''), { schema: 'failsafe' });
  const all: unknown = document.errors.length === 0 ? document.toJS() : {};
  return new Map(
    Object.entries(isRecord(all) ? all : {}).map(([folder, about]) => {
      const listed = isRecord(about) ? about[':submitters'] : [];
      const group = (Array.isArray(listed) ? listed : []).filter(isRecord);
      const joined = (...fields: string[]) =>
        group
          .map(
            (one) =>
              fields
                .map((field) => one[field])
                .find((value): value is string => typeof value === 'string' && value !== '') ?? '',
          )
          .join('; ');
      return [folder, { name: joined(':name'), id: joined(':sid', ':email') }];
    }),
  );
}

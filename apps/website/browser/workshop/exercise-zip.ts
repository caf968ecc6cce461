// Packs a student's exercises into a zip file, and finds them in a zip file again. The zip library
// is large, so this module is imported only when it is needed.

import type { Entry } from '@zip.js/zip.js';
import { BlobReader, BlobWriter, TextReader, ZipReader, ZipWriter } from '@zip.js/zip.js';
import { createSideFolderMatcher } from '../../../../lib/student-code/side-folders.ts';
import type { WorkshopTexts } from './exercise-files.ts';
import {
  readExerciseCode,
  findExerciseForPath,
  exerciseNames,
  lowercasePathSegments,
  exercisePathInZip,
  formatExerciseTitle,
  UnloadableFileError,
} from './exercise-files.ts';

interface ExerciseFile {
  readonly path: string;
  readonly text: string;
}

const inThisThread = { useWebWorkers: false };

/** The `grade` command has the same limit. */
const maxFiles = 30_000;

export async function zipExercises(work: WorkshopTexts): Promise<Blob> {
  const writer = new ZipWriter(new BlobWriter('application/zip'), inThisThread);
  for (const [exercise, text] of work) {
    await writer.add(exercisePathInZip(exercise), new TextReader(text));
  }
  return writer.close();
}

/** Returns the exercises in the order of the chapters, or throws `UnloadableFileError`. */
export async function unzipExercises(zip: File): Promise<WorkshopTexts> {
  // No name becomes a path on a disk, so none is dangerous.
  const reader = new ZipReader(new BlobReader(zip), {
    ...inThisThread,
    checkCrc32: true,
    filenameValidation: 'tolerant',
  });

  let files: ReadonlyMap<string, ExerciseFile>;
  try {
    files = await readExercises(await listEntries(reader, zip.name), zip.name);
  } catch (error) {
    if (error instanceof UnloadableFileError) throw error;
    throw new UnloadableFileError(`The file ${zip.name} is damaged or is not a zip file.`, {
      cause: error,
    });
  }
  if (files.size === 0) {
    throw new UnloadableFileError(
      `No exercise was found in ${zip.name}. Expected a file such as chapters/03-voting/exercise.ts.`,
    );
  }

  const texts = new Map<string, string>();
  for (const exercise of exerciseNames) {
    const file = files.get(exercise);
    if (file) texts.set(exercise, file.text);
  }
  return texts;
}

/** Lists the entries, except for macOS's metadata and installed packages. */
async function listEntries(reader: ZipReader<unknown>, zipName: string): Promise<Entry[]> {
  const entries = [];
  let count = 0;
  for await (const entry of reader.getEntriesGenerator()) {
    count += 1;
    if (count > maxFiles) {
      throw new UnloadableFileError(
        `The zip file ${zipName} contains more than 30,000 files, which is too many to load. Zip only the folder that contains your exercises.`,
      );
    }

    const segments = lowercasePathSegments(entry.filename);
    const isIgnored = segments.includes('__macosx') || segments.includes('node_modules');
    if (!isIgnored) entries.push(entry);
  }
  return entries;
}

/** Returns the file of each exercise, by the exercise's name. */
async function readExercises(entries: readonly Entry[], zipName: string) {
  // These folders of a project hold no solution, unless their parent has no other code.
  const isInSideFolder = createSideFolderMatcher(
    entries.map(({ filename }) => lowercasePathSegments(filename)),
    /^(dist|suites|test|starters)$/,
  );

  const files = new Map<string, ExerciseFile>();
  for (const entry of entries) {
    const { filename: path, uncompressedSize } = entry;
    if (entry.directory || isInSideFolder(lowercasePathSegments(path))) continue;

    const exercise = findExerciseForEntry(path, zipName);
    if (exercise === undefined) continue;

    if (entry.encrypted) {
      throw new UnloadableFileError(
        `The zip file ${zipName} is password-protected, so it can’t be loaded. Zip the folder again without a password.`,
      );
    }
    const text = await readExerciseCode(path, uncompressedSize, () => entry.arrayBuffer());
    if (text.trim() === '') continue;

    const other = files.get(exercise);
    if (other && other.text !== text) {
      throw new UnloadableFileError(
        `The zip file ${zipName} contains two versions of ${formatExerciseTitle(exercise)}: ${other.path} and ${path}. Remove one of them from the zip file, or load the version you want as a single file.`,
      );
    }
    files.set(exercise, { path, text });
  }
  return files;
}

function findExerciseForEntry(path: string, zipName: string): string | undefined {
  const exercise = findExerciseForPath(path);
  if (exercise !== undefined) return exercise;

  // Zipping the contents of a chapter's folder gives `03-voting.zip` with a bare `exercise.ts`.
  return /^exercise/i.test(path) ? findExerciseForPath(`${zipName}/${path}`) : undefined;
}

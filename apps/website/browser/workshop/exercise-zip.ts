// Packs a student's work into a zip file, and unpacks it. The library is large, so this file is loaded only when it is needed.

import { BlobReader, BlobWriter, TextReader, ZipReader, ZipWriter } from '@zip.js/zip.js';
import { createSideFolderMatcher } from '../../../../lib/side-folders.ts';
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

const inThisThread = { useWebWorkers: false };

/** The same limit as in `grade`. */
const maxFiles = 30_000;

export async function zipExercises(work: WorkshopTexts): Promise<Blob> {
  const writer = new ZipWriter(new BlobWriter('application/zip'), inThisThread);
  for (const [exercise, text] of work) {
    await writer.add(exercisePathInZip(exercise), new TextReader(text));
  }
  return writer.close();
}

/** Throws Unloadable. */
export async function unzipExercises(zip: File): Promise<WorkshopTexts> {
  const found = new Map<string, { readonly path: string; readonly text: string }>();
  // No name becomes a path on a disk, so none is dangerous.
  const reader = new ZipReader(new BlobReader(zip), {
    ...inThisThread,
    checkCrc32: true,
    filenameValidation: 'tolerant',
  });
  const entries = [];
  let files = 0;
  try {
    for await (const entry of reader.getEntriesGenerator()) {
      if (++files > maxFiles) {
        throw new UnloadableFileError(
          `${zip.name} has more than 30,000 files. Zip only the folder with the exercises.`,
        );
      }
      if (
        !lowercasePathSegments(entry.filename).some((part) =>
          /^(__macosx|node_modules)$/.test(part),
        )
      ) {
        entries.push(entry);
      }
    }
    const isAside = createSideFolderMatcher(
      entries.map(({ filename }) => lowercasePathSegments(filename)),
      /^(dist|suites|test|starters)$/,
    );
    for (const entry of entries) {
      const { filename: path, uncompressedSize } = entry;
      // Whoever zips the content of a chapter's folder gets a file that has the name of that folder.
      const exercise =
        findExerciseForPath(path) ??
        (/^exercise/i.test(path) ? findExerciseForPath(`${zip.name}/${path}`) : undefined);
      if (entry.directory || exercise === undefined || isAside(lowercasePathSegments(path))) {
        continue;
      }
      if (entry.encrypted) {
        throw new UnloadableFileError(
          `${zip.name} is protected by a password. Zip the folder without one.`,
        );
      }
      const text = await readExerciseCode(path, uncompressedSize, () => entry.arrayBuffer());
      if (text.trim() === '') continue;
      const other = found.get(exercise);
      if (other && other.text !== text) {
        throw new UnloadableFileError(
          `${zip.name} has two versions of ${formatExerciseTitle(exercise)}: ${other.path} and ${path}. Remove one, or load it by itself.`,
        );
      }
      found.set(exercise, { path, text });
    }
  } catch (error) {
    if (error instanceof UnloadableFileError) throw error;
    throw new UnloadableFileError(`${zip.name} is damaged, or is not a zip file.`, {
      cause: error,
    });
  }
  if (found.size === 0) {
    throw new UnloadableFileError(
      `${zip.name} has no exercise, such as chapters/03-voting/exercise.ts.`,
    );
  }
  return new Map(
    exerciseNames.flatMap((name) => {
      const text = found.get(name)?.text;
      return text === undefined ? [] : [[name, text] as const];
    }),
  );
}

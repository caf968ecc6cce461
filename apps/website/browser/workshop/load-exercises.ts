// Finds the exercises in a file that a student has chosen to load, which is either a zip file or
// the source of a single exercise.

import { gradedChapters as chapters } from '../../../../chapters/chapters.ts';
import { parseChapterNumber } from '../../../../lib/chapter/files.ts';
import { looksLikeNode } from '../../../../lib/exercise/module-outline.ts';
import { loadOnDemand } from '../platform/on-demand.ts';
import type { WorkshopTexts } from './exercise-files.ts';
import { readExerciseCode, findExerciseForPath, UnloadableFileError } from './exercise-files.ts';

/** Code that names no exercise is taken for `openExercise`. Throws `UnloadableFileError`. */
export async function readExercisesFromFile(
  file: File,
  openExercise: string,
): Promise<WorkshopTexts> {
  const { name, size } = file;
  // A zip file starts with the letters PK.
  const isZip = /\.zip$/i.test(name) || (await file.slice(0, 2).text()) === 'PK';
  if (isZip) {
    const { unzipExercises } = await loadOnDemand(import('./exercise-zip.ts'));
    return unzipExercises(file);
  }

  const notAnExercise = new UnloadableFileError(
    `The file ${name} is neither a zip file nor an exercise.`,
  );
  if (!/\.(ts|js|txt)$/i.test(name)) throw notAnExercise;

  const text = await readExerciseCode(name, size, () => file.arrayBuffer());
  if (text.trim() === '') throw notAnExercise;

  const exercise = findExerciseForCode(text) ?? findExerciseForPath(name);
  if (exercise === undefined && !looksLikeNode(text)) throw notAnExercise;
  return new Map([[exercise ?? openExercise, text]]);
}

function findExerciseForCode(text: string): string | undefined {
  // An exercise starts with a comment such as `// Chapter 5, …`.
  const number = Number(/^\s*\/\/ Chapter (\d+), /.exec(text)?.[1]);
  const numbered = chapters.find(({ name }) => parseChapterNumber(name) === number);
  if (numbered) return numbered.name;

  // Without that comment, `nodeFromRules<ConflictBackoff>` still points to `05-conflict-backoff`.
  const typeName = /\bnodeFromRules<(\w+)>/.exec(text)?.[1]?.toLowerCase();
  return chapters.find(({ name }) => name.replace(/[\d-]/g, '') === typeName)?.name;
}

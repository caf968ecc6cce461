// Finds a student's work in the file that they have chosen.

import { gradedChapters as chapters } from '../../../../chapters/chapters.ts';
import { parseChapterNumber } from '../../../../lib/chapter/files.ts';
import { looksLikeNode } from '../../../../lib/exercise/module-outline.ts';
import type { WorkshopTexts } from './exercise-files.ts';
import { readExerciseCode, findExerciseForPath, UnloadableFileError } from './exercise-files.ts';

/** The work in a zip file or in one exercise. If nothing says which exercise that is, it is the `open` one. Throws Unloadable. */
export async function readExercisesFromFile(file: File, open: string): Promise<WorkshopTexts> {
  const { name, size } = file;
  if (/\.zip$/i.test(name) || (await file.slice(0, 2).text()) === 'PK') {
    return (await import('./exercise-zip.ts')).unzipExercises(file);
  }
  const neither = new UnloadableFileError(`${name} is neither a zip file nor an exercise.`);
  if (!/\.(ts|js|txt)$/i.test(name)) throw neither;
  const text = await readExerciseCode(name, size, () => file.arrayBuffer());
  const [, number] = /^\s*\/\/ Chapter (\d+), /.exec(text) ?? [];
  const [, protocol = ''] = /\bnodeFromRules<(\w+)>/.exec(text) ?? [];
  const exercise =
    chapters.find((each) => parseChapterNumber(each.name) === Number(number))?.name ??
    chapters.find((each) => each.name.replace(/[\d-]/g, '') === protocol.toLowerCase())?.name ??
    findExerciseForPath(name);
  if (text.trim() === '' || (exercise === undefined && !looksLikeNode(text))) throw neither;
  return new Map([[exercise ?? open, text]]);
}

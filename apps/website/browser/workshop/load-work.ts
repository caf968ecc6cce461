// Finds a student's work in the file that they have chosen.

import { gradedChapters as chapters } from '../../../../chapters/chapters.ts';
import { chapterNumber } from '../../../../lib/chapter/files.ts';
import { looksLikeNode } from '../../../../lib/exercise/outline.ts';
import type { WorkshopTexts } from './work.ts';
import { codeIn, exerciseAt, Unloadable } from './work.ts';

/** The work in a zip file or in one exercise. If nothing says which exercise that is, it is the `open` one. Throws Unloadable. */
export async function workIn(file: File, open: string): Promise<WorkshopTexts> {
  const { name, size } = file;
  if (/\.zip$/i.test(name) || (await file.slice(0, 2).text()) === 'PK')
    return (await import('./work-zip.ts')).unzipped(file);
  const neither = new Unloadable(`${name} is neither a zip file nor an exercise.`);
  if (!/\.(ts|js|txt)$/i.test(name)) throw neither;
  const text = await codeIn(name, size, () => file.arrayBuffer());
  const [, number] = /^\s*\/\/ Chapter (\d+), /.exec(text) ?? [];
  const [, protocol = ''] = /\bnodeFromRules<(\w+)>/.exec(text) ?? [];
  const exercise =
    chapters.find((each) => chapterNumber(each.name) === Number(number))?.name ??
    chapters.find((each) => each.name.replace(/[\d-]/g, '') === protocol.toLowerCase())?.name ??
    exerciseAt(name);
  if (text.trim() === '' || (exercise === undefined && !looksLikeNode(text))) throw neither;
  return new Map([[exercise ?? open, text]]);
}

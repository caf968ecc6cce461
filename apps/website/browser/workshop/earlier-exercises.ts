// The student's earlier exercises in this browser, on which a solved chapter is tried again.

import { gradedChapters } from '../../../../chapters/chapters.ts';
import { exerciseFile } from '../../../../lib/chapter/files.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { StudentSource } from '../../../../lib/exercise/earlier-exercises.ts';
import {
  listPrerequisiteChapters,
  linkStudentSource,
} from '../../../../lib/exercise/earlier-exercises.ts';
import type { EarlierExerciseSource } from '../../../../lib/exercise/imports.ts';
import type { TextsByPath } from '../../../../lib/exercise/merge-sources.ts';

export interface EarlierExerciseFiles {
  readonly carried: readonly EarlierExerciseSource[];
  /** Our files that they or the open exercise import. */
  readonly files: TextsByPath;
}

/** What a verdict calls the exercise in the editor. An earlier one goes by its path from the root. */
export const editorFileName = 'exercise.ts';

export const attributeToEditorFile = <Each extends object>(all: readonly Each[]) =>
  all.map((each) => ({ ...each, file: editorFileName }));

/** The capstone builds on none. */
export const listEarlierChapters = (chapter: Chapter): Chapter[] =>
  gradedChapters.includes(chapter) ? listPrerequisiteChapters(chapter, gradedChapters) : [];

export function buildSourceWithEarlierExercises(
  { carried, files }: EarlierExerciseFiles,
  chapter: Chapter,
  text: string,
): StudentSource {
  const open = exerciseFile(chapter);
  const fileAt = (place: string) => {
    const name = `${place}.ts`;
    if (name === open) return { name: editorFileName, text };
    const ours = files[name];
    return ours === undefined
      ? undefined
      : { name, text: ours, isPackageFile: name.startsWith('chapters/') };
  };
  const source = linkStudentSource(open.replace(/\.ts$/, ''), carried, fileAt);
  if (!source) throw new Error('the exercise is not open');
  return source;
}

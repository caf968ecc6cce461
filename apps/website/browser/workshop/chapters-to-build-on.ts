// A solved chapter is graded again on top of the student's earlier exercises, instead of on our
// reference solutions. This file finds the chapters concerned, and links their sources, so that a
// verdict can quote the right file.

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
  /** The exercises that take the place of our solutions. */
  readonly carried: readonly EarlierExerciseSource[];
  /** Our files that those exercises or the open exercise import. */
  readonly files: TextsByPath;
}

/** What a verdict calls the exercise in the editor. Earlier exercises go by their paths. */
export const editorFileNames = { chapter: 'exercise.ts', capstone: 'raft.ts' } as const;

export const isEditorFile = (file: string | undefined): boolean =>
  file === editorFileNames.chapter || file === editorFileNames.capstone;

/** Marks compiler errors or excerpts of code as belonging to the exercise in the editor. */
export const attributeToEditorFile = <Each extends object>(all: readonly Each[]) =>
  all.map((each) => ({ ...each, file: editorFileNames.chapter }));

/** Lists the chapters on which a chapter builds. The capstone builds on none. */
export const listEarlierChapters = (chapter: Chapter): Chapter[] =>
  gradedChapters.includes(chapter) ? listPrerequisiteChapters(chapter, gradedChapters) : [];

export function buildSourceWithEarlierExercises(
  { carried, files }: EarlierExerciseFiles,
  chapter: Chapter,
  text: string,
): StudentSource {
  const openPath = exerciseFile(chapter);
  const findFile = (modulePath: string) => {
    const name = `${modulePath}.ts`;
    if (name === openPath) return { name: editorFileNames.chapter, text };
    const projectText = files[name];
    return projectText === undefined
      ? undefined
      : { name, text: projectText, isPackageFile: name.startsWith('chapters/') };
  };

  const source = linkStudentSource(openPath.replace(/\.ts$/, ''), carried, findFile);
  if (!source) throw new Error('the exercise is not open');
  return source;
}

// The student's earlier exercises in this browser, on which a solved chapter is tried again.

import { gradedChapters } from '../../../../chapters/chapters.ts';
import { exerciseFile } from '../../../../lib/chapter/files.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { StudentSource } from '../../../../lib/exercise/carry.ts';
import { prerequisiteChapters, linkStudentSource } from '../../../../lib/exercise/carry.ts';
import type { CarriedExercise } from '../../../../lib/exercise/imports.ts';
import type { TextsByPath } from '../../../../lib/exercise/rule-code.ts';

export interface EarlierWork {
  readonly carried: readonly CarriedExercise[];
  /** Our files that they or the open exercise import. */
  readonly files: TextsByPath;
}

/** What a verdict calls the exercise in the editor. An earlier one goes by its path from the root. */
export const openFile = 'exercise.ts';

export const inOpenFile = <Each extends object>(all: readonly Each[]) =>
  all.map((each) => ({ ...each, file: openFile }));

/** The capstone builds on none. */
export const chaptersBefore = (chapter: Chapter): Chapter[] =>
  gradedChapters.includes(chapter) ? prerequisiteChapters(chapter, gradedChapters) : [];

export function sourceOn(
  { carried, files }: EarlierWork,
  chapter: Chapter,
  text: string,
): StudentSource {
  const open = exerciseFile(chapter);
  const fileAt = (place: string) => {
    const name = `${place}.ts`;
    if (name === open) return { name: openFile, text };
    const ours = files[name];
    return ours === undefined
      ? undefined
      : { name, text: ours, isOurs: name.startsWith('chapters/') };
  };
  const source = linkStudentSource(open.replace(/\.ts$/, ''), carried, fileAt);
  if (!source) throw new Error('the exercise is not open');
  return source;
}

// Decides what `watch` checks if it gets no arguments: the work that the student has saved last,
// which is an exercise or the capstone. If nothing is begun, it is the project's first exercise.

import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import { isOwnChapterFolder, isOwnChapterName } from '../../../lib/chapter/own-chapter.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { countTodos, countWrittenRules } from '../../../lib/exercise/gaps.ts';
import { readSavedTextOrEmpty } from '../../../lib/files/read-text.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { findBegunCapstoneFile } from '../../grader/submission/begun-capstone.ts';
import { isUntouchedBlank } from '../common/blank-checksums.ts';
import { formatOwnChapterArgument } from '../common/chapter-argument.ts';
import { requireProjectPath, resolveInProject } from '../common/project.ts';
import type { Target } from '../common/target.ts';
import { capstoneName, parseTarget } from '../common/target.ts';

interface Work {
  readonly file: string;
  /** What the student would type to watch it. */
  readonly argument: string;
  readonly target: Target<'watch'>;
  readonly isBegun: boolean;
}

/** `reason` tells the student what was chosen. Throws UsageError outside a project. */
export function chooseWorkToResume(): { target: Target<'watch'>; reason: string } {
  const all = [...listExercises(), ...listBegunCapstone()];
  // A fresh clone may give all files the same time. The sort is stable, so the later work wins.
  const latest = all
    .filter(({ isBegun }) => isBegun)
    .toSorted((one, other) => statSync(one.file).mtimeMs - statSync(other.file).mtimeMs)
    .at(-1);

  const work = latest ?? all[0];
  if (!work) throw new UsageError('This project has no exercise. Name the chapter to watch.');

  const why = latest ? 'which you saved last' : 'the first exercise';
  return { target: work.target, reason: `Chose \`watch ${work.argument}\`: ${work.file}, ${why}.` };
}

function listExercises(): Work[] {
  const home = requireProjectPath('chapters');
  return readdirSync(home)
    .toSorted()
    .flatMap((name): Work[] => {
      const folder = join(home, name);
      const file = join(folder, 'exercise.ts');
      const isFolder = statSync(folder, { throwIfNoEntry: false })?.isDirectory();
      if (!isFolder || !statSync(file, { throwIfNoEntry: false })?.isFile()) return [];

      const chapter = gradedChapters.find((each) => each.name === name);
      if (chapter) {
        const argument = `${parseChapterNumber(name)}`;
        const target = parseTarget('watch', [name]);
        return [{ file, argument, target, isBegun: isExerciseBegun(chapter, file) }];
      }
      if (!isOwnChapterName(name) || !isOwnChapterFolder(folder)) return [];

      // Only running an instructor's chapter would tell its gaps, so its exercise counts as begun.
      const target = { kind: 'own-chapter', folder, node: undefined } as const;
      return [{ file, argument: formatOwnChapterArgument(folder), target, isBegun: true }];
    });
}

function isExerciseBegun(chapter: Chapter, file: string): boolean {
  if (isUntouchedBlank(chapter, file)) return false;

  // A blank from an earlier release, or one that an editor has reformatted, has another checksum.
  const text = readSavedTextOrEmpty(file);
  return countTodos(text) === 0 || countWrittenRules(chapter, text).written > 0;
}

function listBegunCapstone(): Work[] {
  const file = findBegunCapstoneFile(resolveInProject(capstoneName));
  if (file === undefined) return [];

  const target = parseTarget('watch', [capstoneName]);
  return [{ file, argument: capstoneName, target, isBegun: true }];
}

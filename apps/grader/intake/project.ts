// `grade --all` takes each item in a folder for a student. If it is given one student's project by
// mistake, `src` would become a student. This file recognizes such a project: it has an item with
// "work", such as `chapters/` or `raft.py`, and no item that may be a classmate's.

import { looksLikeNode } from '../../../lib/exercise/module-outline.ts';
import { isChapterName } from './choose-exercise.ts';
import { unsupportedArchivePattern } from './contents.ts';
import type { IntakeFile, IntakeFolder, IntakeItem } from './items.ts';
import { isJunkFile, isSupportedArchive } from './items.ts';
import { languageOf, looksLikeProgram } from './choose-program.ts';
import { isFromPlatform } from './platforms.ts';
import { peekAtSubmittedFile } from './sources.ts';

/** Whether a project keeps its work in a folder of this name. */
export const isWorkFolder = (name: string): boolean =>
  /^(chapters|capstone|src)$/.test(name) || isChapterName(name);

const workFilePattern = /^(exercise|raft|node|main)\.\w+$/i;

/** The other things that a project typically has. */
const projectItemPattern =
  /^(\..*|lib|dist|build|docs|tests?|suites|vendor|graded|__pycache__|bug\.ts)$/;

/**
 * Whether a file is in a language that needs `--exec`, where we can't tell a student's Raft node
 * from a helper. A name such as `main.c` is part of a project in any language.
 */
const isInOtherLanguage = ({ name }: IntakeItem) =>
  /\.(c|cc|clj|cpp|cs|dart|erl|exs?|hs|jar|java|jl|kt|lua|ml|php|pl|rb|rkt|rs|scala|swift|zig)$/i.test(
    name,
  ) && !workFilePattern.test(name);

/** Finds the item with the project's work, unless the items may be a class after all. */
export async function findProjectWork(
  items: readonly IntakeItem[],
): Promise<IntakeItem | undefined> {
  const work = items.find(isWork);
  if (!work) return undefined;
  if ((await countPossibleStudents(items)) > 0) return undefined;

  const isProject =
    work.kind === 'folder' ? await isProjectFolder(work) : await isProjectFile(work, items);
  return isProject ? work : undefined;
}

/** A teacher may also collect a class in a folder with a name such as `capstone`. */
async function isProjectFolder(folder: IntakeFolder): Promise<boolean> {
  const items = folder.items();
  // In `src`, the student's one node may have any name, and so it looks like one student.
  if (folder.name === 'src') return (await countPossibleStudents(items)) <= 1;
  if (items.some(isInOtherLanguage)) return false;
  return (await countPossibleStudents(items)) === 0;
}

async function isProjectFile(work: IntakeItem, items: readonly IntakeItem[]): Promise<boolean> {
  if (items.some(isInOtherLanguage)) return false;
  const isOnlySource = items.every((item) => item === work || !languageOf(item.name));
  if (isOnlySource) return true;

  // The caller has checked that no other student's Raft node is here. If `work` defines a node, the
  // other sources are therefore its helpers. If it doesn't, as in chapter 13's exercise, they
  // could just as well be classmates' files.
  return work.kind === 'file' && (await hasNode(work));
}

const isWork = (item: IntakeItem) =>
  item.kind === 'folder'
    ? isWorkFolder(item.name)
    : workFilePattern.test(item.name) && languageOf(item.name) !== undefined;

async function countPossibleStudents(items: readonly IntakeItem[]): Promise<number> {
  let count = 0;
  for (const item of items) if (await mayBeStudent(item)) count++;
  return count;
}

async function mayBeStudent(item: IntakeItem): Promise<boolean> {
  const { name } = item;
  if (isWork(item) || isJunkFile(item) || projectItemPattern.test(name)) return false;

  if (item.kind !== 'file') return true;
  if (isSupportedArchive(item) || unsupportedArchivePattern.test(name)) return true;
  if (isFromPlatform(name)) return true;
  return hasNode(item);
}

/** Whether a file seems to implement a Raft node, finished or not. */
async function hasNode(file: IntakeFile): Promise<boolean> {
  const language = languageOf(file.name);
  if (!language) return false;

  const { text } = await peekAtSubmittedFile(file);
  return language === 'TypeScript' ? looksLikeNode(text) : looksLikeProgram[language](text);
}

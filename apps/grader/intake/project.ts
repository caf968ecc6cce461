// Recognizes the inside of one student's project where a class is expected, so that `src` doesn't become a student.

import { looksLikeNode } from '../../../lib/exercise/module-outline.ts';
import { findChapterInPath } from './choose-exercise.ts';
import { unsupportedArchivePattern } from './contents.ts';
import type { IntakeFile, IntakeItem } from './items.ts';
import { isJunkFile, isSupportedArchive } from './items.ts';
import { languageOf, looksLikeProgram } from './choose-program.ts';
import { isFromPlatform } from './platforms.ts';
import { readSubmittedFile } from './sources.ts';

/** Whether a project keeps its work in a folder of this name. */
export const isWorkFolder = (name: string): boolean =>
  /^(chapters|capstone|src)$/.test(name) || findChapterInPath([name])?.name === name;

const workFile = /^(exercise|raft|node|main)\.\w+$/i;
const otherPart = /^(\..*|lib|dist|build|docs|tests?|suites|vendor|graded|__pycache__|bug\.ts)$/;

/** A source file for `--exec`, in which we can't tell a node from a helper. */
const isInOtherLanguage = ({ name }: IntakeItem) =>
  /\.(c|cc|clj|cpp|cs|dart|erl|exs?|hs|jar|java|jl|kt|lua|ml|php|pl|rb|rkt|rs|scala|swift|zig)$/i.test(
    name,
  ) && !workFile.test(name);

/** The item with the project's work. Undefined if there is none, or if another item may be a student's. */
export async function findProjectWork(
  items: readonly IntakeItem[],
): Promise<IntakeItem | undefined> {
  const work = items.find(isWork);
  if (!work || (await countStudents(items)) > 0) return undefined;
  const sources = work.kind === 'folder' ? work.items() : items;
  if (work.name !== 'src' && sources.some(isInOtherLanguage)) return undefined;
  if (work.kind !== 'folder') {
    // Chapter 13's exercise has no node, so a classmate's file can't be told from a helper.
    const isOnlySource = items.every((item) => item === work || !languageOf(item.name));
    return isOnlySource || (work.kind === 'file' && (await hasNode(work))) ? work : undefined;
  }
  // A teacher may collect a class in a folder of such a name. In `src`, a student's one node may have any name.
  return (await countStudents(sources)) > (work.name === 'src' ? 1 : 0) ? undefined : work;
}

const isWork = (item: IntakeItem) =>
  item.kind === 'folder'
    ? isWorkFolder(item.name)
    : workFile.test(item.name) && languageOf(item.name) !== undefined;

async function countStudents(items: readonly IntakeItem[]): Promise<number> {
  let count = 0;
  for (const item of items) if (await mayBeStudent(item)) count++;
  return count;
}

async function mayBeStudent(item: IntakeItem): Promise<boolean> {
  const { name } = item;
  if (isWork(item) || isJunkFile(item) || otherPart.test(name)) return false;
  if (
    item.kind !== 'file' ||
    isSupportedArchive(item) ||
    unsupportedArchivePattern.test(name) ||
    isFromPlatform(name)
  ) {
    return true;
  }
  return hasNode(item);
}

async function hasNode(file: IntakeFile): Promise<boolean> {
  const language = languageOf(file.name);
  if (!language) return false;
  const { text } = await readSubmittedFile(file, file.name);
  return (language === 'TypeScript' ? looksLikeNode : looksLikeProgram[language])(text);
}

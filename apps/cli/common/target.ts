// Parses `WHAT [NODE]`, the arguments that `run`, `watch`, `test`, `grade`, and `hint` share. WHAT
// says what to work on, and NODE is a file or folder with the user's node, in any language:
//
//   3 raft.py                  a chapter, also spelled `03`, `voting`, or `03-voting`
//   capstone                   the Raft that a student writes from scratch
//   repair raft.py             a milestone of it, also `capstone-repair`, `capstone repair`, or
//                              `capstone 3`
//   ./21-witness               a chapter that an instructor has written (an "own chapter")
//   my-run.trace.jsonl raft.py a trace, which is a recorded run
//
// The parser looks at files, but it runs no code and loads no chapter.

import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { milestoneNames } from '../../../chapters/teaching/feature-names.ts';
import { packageRoot } from '../../../lib/files/root.ts';
import { findNearestName, UsageError } from '../../../lib/terminal/flags.ts';
import { formatCommand, quoteForShell } from '../../../lib/terminal/format-command.ts';
import { list } from '../../../lib/trace/format-values.ts';
import type { ChapterName } from './chapter-names.ts';
import {
  chapterNames,
  findChapterName,
  findProjectChapterFolder,
  isOwnChapterPath,
  unknownChapterError,
} from './chapter-names.ts';

/** The capstone's name on a command line, and its folder in a project. */
export const capstoneName = 'capstone';

export type Subject =
  | { readonly kind: 'chapter'; readonly name: ChapterName }
  | { readonly kind: 'own-chapter'; readonly folder: string }
  /** `milestone` is one of `milestoneNames`, such as `commit-safely`. */
  | { readonly kind: 'capstone'; readonly milestone: string | undefined }
  | { readonly kind: 'trace'; readonly file: string }
  /** A file of tape tests. */
  | { readonly kind: 'suite'; readonly file: string };

/** The kinds of subject that each command accepts. */
interface SubjectKinds {
  readonly run: 'chapter' | 'capstone' | 'own-chapter' | 'trace';
  readonly watch: 'chapter' | 'capstone' | 'own-chapter';
  readonly hint: 'chapter' | 'capstone' | 'own-chapter';
  readonly test: 'chapter' | 'capstone' | 'own-chapter' | 'trace' | 'suite';
  readonly grade: 'chapter' | 'capstone';
}

type CommandName = keyof SubjectKinds;
type SubjectOf<Name extends CommandName> = Extract<Subject, { kind: SubjectKinds[Name] }>;

export type Target<Name extends CommandName = CommandName> = SubjectOf<Name> & {
  /** The path as it was typed. It may not exist. */
  readonly node: string | undefined;
};

/**
 * Loading an own chapter runs its code outside the sandbox. `test` and `grade` may be used inside a
 * submission, so they never look for one by its number, and to `grade`, any path is a submission.
 */
const finders: { [Name in CommandName]: (word: string) => SubjectOf<Name> | undefined } = {
  run: (word) => findTraceToOpen(word) ?? findInBook(word) ?? findOwnChapterInProject(word),
  watch: (word) => findInBook(word) ?? findOwnChapterInProject(word),
  hint: (word) => findInBook(word) ?? findOwnChapterInProject(word),
  test: (word) => findTestFile(word) ?? findInBook(word) ?? findOwnChapterAtPath(word),
  grade: findInBook,
};

/** Throws UsageError if the arguments name nothing that the command accepts, or too much. */
export function parseTarget<Name extends CommandName>(
  command: Name,
  args: readonly string[],
): Target<Name> {
  const found = findSubject(command, args);
  if (!found) throw unknownSubjectError(command, args[0] ?? '');

  const [node, extra] = found.rest;
  if (extra !== undefined) {
    throw new UsageError(
      `Too many arguments: \`${command}\` takes only one file or folder with a node, but got both ${node} and ${extra}.`,
    );
  }
  return { ...found.subject, node };
}

/** Reads WHAT from the start of the arguments. `rest` has the arguments that follow it. */
export function findSubject<Name extends CommandName>(
  command: Name,
  [word = '', ...rest]: readonly string[],
): { readonly subject: SubjectOf<Name>; readonly rest: readonly string[] } | undefined {
  const subject = finders[command](word);
  if (!subject) return undefined;

  const [second, ...afterSecond] = rest;
  const mayNameMilestone = subject.kind === 'capstone' && findMilestoneName(word) === undefined;
  if (!mayNameMilestone || second === undefined || isPath(second)) return { subject, rest };

  const milestone = findMilestoneByNameOrNumber(second);
  if (milestone === undefined) throw unknownMilestoneError(second, 'milestone or file');
  return { subject: { ...subject, milestone }, rest: afterSecond };
}

/** Whether the word is spelled like a path, or names an existing file or folder. */
export const isPath = (word: string): boolean => /[./\\]/.test(word) || existsSync(word);

function findInBook(word: string): SubjectOf<'grade'> | undefined {
  const name = findChapterName(word);
  if (name) return { kind: 'chapter', name };

  const milestone = findMilestoneName(word);
  const isCapstone = milestone !== undefined || word.toLowerCase() === capstoneName;
  return isCapstone ? { kind: 'capstone', milestone } : undefined;
}

/** Returns `commit-safely` for `commit-safely`, `Commit safely`, or `capstone-commit-safely`. */
export function findMilestoneName(word: string): string | undefined {
  const name = word
    .toLowerCase()
    .replace(/[\s_]+/g, '-')
    .replace(/^capstone-/, '');
  return milestoneNames.includes(name) ? name : undefined;
}

/**
 * Returns `repair` for `repair` or `3`. Use it only for a word that follows `capstone` or a
 * milestone, because anywhere else, a number is a chapter.
 */
export const findMilestoneByNameOrNumber = (word: string): string | undefined =>
  /^\d+$/.test(word) ? milestoneNames[Number(word) - 1] : findMilestoneName(word);

/** Matches `raft.py`, `go/node.go`, `capstone/`, and `../capstone/raft.ts`. */
const looksLikeNode = (word: string) => /\.(py|go)$|(^|[\\/])capstone([\\/][^\\/]*)?$/.test(word);

function findOwnChapterAtPath(word: string) {
  const isChapter = isOwnChapterPath(word) && !looksLikeNode(word);
  return isChapter ? ({ kind: 'own-chapter', folder: word } as const) : undefined;
}

const findOwnChapterInProject = (word: string) =>
  findOwnChapterAtPath(findProjectChapterFolder(word) ?? word);

/** Matches names such as `run.trace`, `run.json`, `run.jsonl.gz`, and `run.jsonl.txt`. */
export const isTraceName = (word: string): boolean => /\.(trace|jsonl?)(\.gz|\.txt)?$/i.test(word);

function findTestFile(file: string) {
  if (isTraceName(file)) return { kind: 'trace', file } as const;
  return /\.[cm]?[jt]s$/i.test(file) ? ({ kind: 'suite', file } as const) : undefined;
}

/**
 * The folders in traces/ whose runs can be opened by name: myths (misconceptions about Raft), runs
 * that show the harm of violating a property, and runs of etcd.
 */
const namedTraceFolders = ['myths', 'harm', 'etcd'];

/** `run` takes a trace with any name, and the name of a trace that comes with the package. */
function findTraceToOpen(word: string) {
  const isFile = statSync(word, { throwIfNoEntry: false })?.isFile();
  if (isFile && !looksLikeNode(word)) return { kind: 'trace', file: word } as const;
  if (!isFile && isTraceName(word)) throw new UsageError(`The file ${word} does not exist.`);

  const fileName = `${word}.trace.jsonl`;
  const folder = namedTraceFolders
    .map((name) => join(packageRoot, 'traces', name))
    .find((each) => existsSync(each) && readdirSync(each).includes(fileName));
  if (folder === undefined) return undefined;
  return { kind: 'trace', file: join(folder, fileName) } as const;
}

export function unknownSubjectError(command: CommandName, word: string): UsageError {
  if (isTraceName(word)) {
    return new UsageError(
      `\`${command}\` cannot be used with a recorded run. To step through it, run:\n  ${formatCommand('run')} ${quoteForShell(word)}`,
    );
  }
  if (looksLikeNode(word)) {
    const commandLine = `${formatCommand(command)} ${capstoneName}`;
    const node = command === 'hint' ? '' : ` ${quoteForShell(word)}`;
    return new UsageError(
      `The first argument must say what to work on, such as a chapter, but ${word} looks like your node. For the capstone, run:\n  ${commandLine}${node}`,
    );
  }
  return looksLikeMilestone(word) ? unknownMilestoneError(word) : unknownChapterError(word);
}

/** Guesses whether an unknown name is a misspelled milestone (`repiar`) or chapter (`votng`). */
export function looksLikeMilestone(word: string): boolean {
  if (/^capstone-/i.test(word)) return true;
  if (!/^[a-z][^./\\]*$/i.test(word)) return false;

  const chapterTopics = chapterNames.map((chapter) => chapter.slice('01-'.length));
  const nearest = findNearestName(word, [...chapterTopics, capstoneName, ...milestoneNames]);
  return milestoneNames.includes(nearest);
}

/** `expected` says what the argument could have been, such as `milestone or file`. */
export const unknownMilestoneError = (word: string, expected = 'milestone'): UsageError =>
  new UsageError(`There is no ${expected} '${word}'. The milestones are ${list(milestoneNames)}.`);

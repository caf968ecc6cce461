// Makes a submission of what somebody has handed in: for each chapter that counts, the program to judge.

import { existsSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import { cleanLine } from '../../../lib/grader/report/clean.ts';
import type { Program } from '../../../lib/grader/sandbox/process-node.ts';
import type { Submitted } from '../../../lib/grader/sandbox/submitted.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { chapterOf } from '../../../lib/chapter/assignment.ts';
import { topicFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { todoCount } from '../../../lib/exercise/gaps.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { confined, NotRun } from './process-limits.ts';
import type { ChosenFile } from '../intake/choose.ts';
import { chooseFile, isCalledExercise, namedBy } from '../intake/choose.ts';
import type { Contents, Found } from '../intake/contents.ts';
import { contentsOf } from '../intake/contents.ts';
import { withImports } from '../intake/imports.ts';
import type { Folder } from '../intake/items.ts';
import { folderOf, isZip, itemAt, NoWork, Refused } from '../intake/items.ts';
import { isBlank, isCalledRaft, languageOf, ownProgramIn } from '../intake/own-program.ts';
import { isSource, readSource } from '../intake/sources.ts';

export interface FoundProgram {
  readonly submitted: Submitted | Program;
  /** What the student and the instructor should know about how it was found. */
  readonly notes: readonly string[];
  /** The one among them that only names backups. Those can't improve on full marks. */
  readonly backupNote?: string | undefined;
}

/** The work of one student. */
export interface Submission {
  /** For people. It is never a path outside the current folder. */
  readonly title: string;
  /** The chapters that count. */
  readonly chapters: readonly Assignment[];
  /** For each of these chapters, its exercise, where there is one. */
  readonly exercises: ReadonlyMap<Assignment, FoundProgram>;
  /** Why there is no exercise at all. */
  readonly problem?: string;
  /** Call it after grading. It ends the processes of a Python or Go program, and removes its folder. */
  readonly close?: () => Promise<void>;
}

/** What is to be graded. */
export interface GradingScope {
  /** If there are none, the one that a path names, or else all. */
  readonly chapters: readonly Assignment[];
  /** The chapter in whose folder the imports of a file are resolved, if it is graded by features. */
  readonly importsAs?: Chapter | undefined;
  /** Whether the chapters are the stages of the capstone: one program goes through them in order. */
  readonly isCapstone?: boolean;
  /** Whether a Python or Go program that is found may run. */
  readonly allowsUnsandboxed?: boolean | undefined;
  /** Sees which file was chosen among several, before anything runs. It may throw. */
  readonly checkChoice?: (choice: ChosenFile, files: readonly Found[]) => Promise<void>;
}

const orAll = (asked: readonly Assignment[]): readonly Assignment[] =>
  asked.length > 0 ? asked : chapters;

/** A submission that holds nothing, and why. */
export const emptySubmission = (
  title: string,
  asked: GradingScope,
  problem: string,
): Submission => ({
  title,
  chapters: orAll(asked.chapters),
  exercises: new Map(),
  problem,
});

/**
 * The submission at a path: a file, a folder, or a zip file. Throws Refused if it has no exercise, and UsageError if the path is
 * wrong, or it is not clear of which chapter a file is.
 */
export async function submissionAt(path: string, asked: GradingScope): Promise<Submission> {
  const title = shownPath(path);
  if (!existsSync(path)) {
    // On a platform, a file that is missing from the folder of the submission is the student's mistake.
    const Mistake = languageOf(basename(path)) && existsSync(dirname(path)) ? Refused : UsageError;
    throw new Mistake(`There is no file or folder ${title}.`);
  }
  const item = itemAt(path);
  const named = namedBy(resolve(path).split(/[\\/]/));
  if (isZip(item)) return submissionIn(title, folderOf('', [item]), asked);
  if (item.kind === 'folder') {
    const isOne =
      asked.chapters.length === 0 &&
      named &&
      item.items().some(({ name }) => /^exercise\b/i.test(name));
    const contents = await contentsOf(item, foldersAround(path));
    const shown = (inside: readonly string[]) => shownPath(join(path, ...inside));
    return submissionOf(title, contents, isOne ? { ...asked, chapters: [named] } : asked, shown);
  }
  const folder = dirname(path);
  const shown = (inside: readonly string[]) => shownPath(join(folder, ...inside));
  const language = item.kind === 'file' ? languageOf(item.name) : undefined;
  const isForeign = language === 'Python' || language === 'Go';
  if (item.kind === 'file' && language && (asked.isCapstone || (isForeign && isWhole(asked)))) {
    const found = { file: item, around: folderAt(folder), path: [item.name] };
    return ownSubmission(title, { found }, { files: [], problems: [] }, asked, shown);
  }
  if (isForeign)
    throw new Refused(
      `${title} is ${language}. If it is the capstone, add --chapter capstone. For a chapter, start it with --exec.`,
    );
  if (item.kind !== 'file' || !isSource(item.name))
    throw new Refused(
      `${title} is neither TypeScript, nor JavaScript, nor a zip file. For a program in another language, grade its folder, and start it with --exec.`,
    );
  const [chapter, ...more]: readonly Assignment[] =
    asked.chapters.length > 0 || !named ? asked.chapters : [named];
  if (!chapter || more.length > 0) {
    throw new UsageError(
      `${title} is one exercise; say of which chapter it is with --chapter N, or use --features. If it is the capstone, add --chapter capstone.`,
    );
  }
  const around = [
    ...(/^exercise\b/i.test(item.name) ? foldersAround(folder) : []),
    ...folderAt(folder),
  ];
  const importsAs = chapter.standsIn ? (asked.importsAs ?? named ?? chapter.standsIn) : chapter;
  const found = { file: item, around, path: [item.name] };
  const exercise = await withImports(importsAs, found, [], shown);
  return { title, chapters: [chapter], exercises: new Map([[chapter, exercise]]) };
}

const folderAt = (path: string): Folder[] =>
  [itemAt(path)].filter((item) => item.kind === 'folder');

/** The rest of a student's project around `chapters/03-voting`, so that it imports at home what it does when it is handed in. */
function foldersAround(path: string): Folder[] {
  const name = basename(resolve(path));
  const above = dirname(resolve(path));
  if (name === 'chapters') return folderAt(above);
  if (namedBy([name])?.name !== name) return [];
  return [...(basename(above) === 'chapters' ? foldersAround(above) : []), ...folderAt(above)];
}

/** The submission in a folder, which cannot import anything from outside. Throws Refused if it has no exercise. */
export const submissionIn = async (
  title: string,
  folder: Folder,
  asked: GradingScope,
): Promise<Submission> =>
  submissionOf(title, await contentsOf(folder), asked, (path) => path.join('/'));

export async function submissionOf(
  title: string,
  contents: Contents,
  asked: GradingScope,
  shown: (path: Found['path']) => string,
): Promise<Submission> {
  const own = isWhole(asked) ? await ownProgramFor(contents, asked) : undefined;
  if (own) await asked.checkChoice?.(own, contents.files);
  if (own) return ownSubmission(title, own, contents, asked, shown);
  const Nothing = contents.problems.length === 0 ? NoWork : Refused;
  if (asked.isCapstone) throw new Nothing(noCapstone(title, contents));
  const wanted = orAll(asked.chapters);
  const exercises = new Map<Assignment, FoundProgram>();
  for (const assignment of wanted) {
    const chapter = (assignment.standsIn && asked.importsAs) ?? chapterOf(assignment);
    const choice = await chooseFile(chapter, contents.files, wanted.length === 1);
    if (!choice) continue;
    await asked.checkChoice?.(choice, contents.files);
    const { submitted, notes } = await withImports(chapter, choice.found, contents.files, shown);
    const doubts = [
      ...(choice.note === undefined ? [] : [choice.note]),
      ...contents.problems.slice(0, 3),
    ];
    const backupNote = choice.hasOnlyBackups ? choice.note : undefined;
    exercises.set(assignment, { submitted, notes: [...doubts, ...notes], backupNote });
  }
  if (exercises.size === 0) throw new Nothing(noExercise(title, contents, wanted));
  return { title, chapters: wanted, exercises };
}

/** Whether a whole Raft is asked for, and not the exercise of a chapter. */
const isWhole = ({ chapters: [first], importsAs }: GradingScope): boolean =>
  first?.standsIn !== undefined && importsAs === undefined;

/** By features, an exercise can be graded, too. Then only a program that is called raft comes before it. */
async function ownProgramFor({ files }: Contents, { chapters: [first], isCapstone }: GradingScope) {
  const other = isCapstone || !first ? undefined : await chooseFile(chapterOf(first), files, true);
  if (!other) return ownProgramIn(files);
  const { text } = await readSource(other.found.file, '');
  const isUnfinished = todoCount(text) > 0;
  const isRival = isCalledExercise(other.found) && !isUnfinished;
  const own = await ownProgramIn(files, isRival ? [other.found] : []);
  const isForeign = own && !isSource(own.found.file.name);
  const isOnlyWork = isForeign && (isUnfinished || isBlank(text));
  return own && (isCalledRaft(own.found) || isOnlyWork) ? own : undefined;
}

/** One program for all that is asked. Throws NotRun if it must not run, or cannot. */
async function ownSubmission(
  title: string,
  { found, note }: ChosenFile,
  { files, problems }: Contents,
  { chapters: stages, allowsUnsandboxed }: GradingScope,
  shown: (path: Found['path']) => string,
): Promise<Submission> {
  const doubts = [...(note === undefined ? [] : [note]), ...problems.slice(0, 3)];
  const exercises = new Map<Assignment, FoundProgram>();
  if (isSource(found.file.name)) {
    for (const stage of stages) {
      const { submitted, notes } = await withImports(chapterOf(stage), found, files, shown);
      exercises.set(stage, { submitted, notes: exercises.size > 0 ? [] : [...doubts, ...notes] });
    }
    return { title, chapters: stages, exercises };
  }
  const name = cleanLine(shown(found.path));
  if (!allowsUnsandboxed) {
    const advice = `${name} is ${languageOf(found.file.name)}, which has no sandbox, so it was not run. To run it with the rights of the user who grades, add --allow-unsandboxed.`;
    throw new NotRun([advice, ...doubts].join(' '));
  }
  const { program, close } = await confined(found, name);
  for (const stage of stages)
    exercises.set(stage, { submitted: program, notes: exercises.size > 0 ? [] : doubts });
  return { title, chapters: stages, exercises, close };
}

function noCapstone(title: string, { files, problems }: Contents): string {
  const blank = files.filter(isCalledRaft).filter(({ file }) => languageOf(file.name));
  const names = (blank.length > 0 ? blank : files).map(({ path }) => cleanLine(path.join('/'), 60));
  const found = [...names.slice(0, 3), ...(names.length > 3 ? ['…'] : [])].join(', ');
  const instead =
    blank.length > 0 ? `nothing is written in ${found}` : found ? `found ${found}` : 'it is empty';
  const says = `${cleanLine(title)} holds no capstone; expected a raft.ts, raft.py, or raft.go that is begun, but ${instead}.`;
  return [...problems.slice(0, 3).map((each) => cleanLine(each, 1000)), says].join(' ');
}

/** What was expected, and the first few things that are there instead. */
function noExercise(
  title: string,
  { files, problems }: Contents,
  wanted: readonly Chapter[],
): string {
  // A student chose these names: nothing in them may reach a terminal as it is.
  const [problem] = problems;
  if (problem !== undefined) return cleanLine(problem, 1000);
  const [{ name } = { name: 'NN-topic' }] = wanted;
  const alone = wanted.length === 1 ? 'exercise.ts, ' : '';
  const first = files.slice(0, 3).map(({ path }) => cleanLine(path.join('/'), 60));
  const found = [...first, ...(files.length > 3 ? ['…'] : [])].join(', ');
  const advice = files.some((each) => isCalledRaft(each) && languageOf(each.file.name))
    ? ' If it is the capstone, add --chapter capstone.'
    : wanted.length > 1 && files.some(({ file }) => isSource(file.name))
      ? ' If only one chapter counts, name it with --chapter.'
      : '';
  const instead = found === '' ? 'it is empty' : `found ${found}`;
  return `${cleanLine(title)} holds no exercise; expected ${alone}${name}/exercise.ts or ${name}.ts, ${instead}.${advice}`;
}

/** The same submission, but it may import the rules of its own chapter, as a bug.ts does. */
export function withOurRules(submission: Submission): Submission {
  const exercises = [...submission.exercises].map(([chapter, { submitted, notes }]) => {
    const widened =
      'files' in submitted
        ? { ...submitted, allowed: [...submitted.allowed, topicFile(chapter.name)] }
        : submitted;
    return [chapter, { submitted: widened, notes }] as const;
  });
  return { ...submission, exercises: new Map(exercises) };
}

/** The text of a chapter's exercise. A program in another language has none. */
export function textIn({ exercises }: Submission, chapter: Assignment): string {
  const submitted = exercises.get(chapter)?.submitted;
  return submitted && 'files' in submitted
    ? (submitted.files.get(submitted.place)?.text ?? '')
    : '';
}

/** A path as a student should read it: never one from another machine. */
export function shownPath(path: string): string {
  const seen = relative('', path) || path;
  return seen.startsWith('..') || isAbsolute(seen) ? basename(resolve(path)) : seen;
}

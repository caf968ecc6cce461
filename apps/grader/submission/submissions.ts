// Makes a submission of what somebody has handed in: for each chapter that counts, the program to judge.

import { existsSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import type { ExternalProgram } from '../../../lib/grader/sandbox/process-node.ts';
import type { SubmittedProgram } from '../../../lib/grader/sandbox/submitted.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { chapterOf } from '../../../lib/chapter/assignment.ts';
import { chapterRulesFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { countTodos } from '../../../lib/exercise/gaps.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { confineProgram, NotRunError } from './process-limits.ts';
import type { ChosenFile } from '../intake/choose-exercise.ts';
import {
  chooseExerciseFile,
  isCalledExercise,
  findChapterInPath,
} from '../intake/choose-exercise.ts';
import type { SubmissionContents, LocatedFile } from '../intake/contents.ts';
import { listSubmissionContents } from '../intake/contents.ts';
import { collectExerciseWithImports } from '../intake/imports.ts';
import type { IntakeFolder } from '../intake/items.ts';
import {
  createVirtualFolder,
  isSupportedArchive,
  openIntakeItem,
  NoWorkError,
  SubmissionRefusedError,
} from '../intake/items.ts';
import {
  isBlankStarter,
  isCalledRaft,
  languageOf,
  chooseFullRaftFile,
} from '../intake/choose-program.ts';
import { isScriptFileName, readSubmittedFile } from '../intake/sources.ts';

export interface FoundProgram {
  readonly submitted: SubmittedProgram | ExternalProgram;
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
  readonly checkChoice?: (choice: ChosenFile, files: readonly LocatedFile[]) => Promise<void>;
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
export async function openSubmissionAtPath(path: string, asked: GradingScope): Promise<Submission> {
  const title = formatSubmissionPath(path);
  if (!existsSync(path)) {
    // On a platform, a file that is missing from the folder of the submission is the student's mistake.
    const Mistake =
      languageOf(basename(path)) && existsSync(dirname(path)) ? SubmissionRefusedError : UsageError;
    throw new Mistake(`There is no file or folder ${title}.`);
  }
  const item = openIntakeItem(path);
  const named = findChapterInPath(resolve(path).split(/[\\/]/));
  if (isSupportedArchive(item)) {
    return openSubmissionInFolder(title, createVirtualFolder('', [item]), asked);
  }
  if (item.kind === 'folder') {
    const isOne =
      asked.chapters.length === 0 &&
      named &&
      item.items().some(({ name }) => /^exercise\b/i.test(name));
    const contents = await listSubmissionContents(item, foldersAround(path));
    const shown = (inside: readonly string[]) => formatSubmissionPath(join(path, ...inside));
    return buildSubmissionFromContents(
      title,
      contents,
      isOne ? { ...asked, chapters: [named] } : asked,
      shown,
    );
  }
  const folder = dirname(path);
  const shown = (inside: readonly string[]) => formatSubmissionPath(join(folder, ...inside));
  const language = item.kind === 'file' ? languageOf(item.name) : undefined;
  const isForeign = language === 'Python' || language === 'Go';
  if (item.kind === 'file' && language && (asked.isCapstone || (isForeign && isWhole(asked)))) {
    const found = { file: item, enclosingFolders: folderAt(folder), path: [item.name] };
    return ownSubmission(title, { found }, { files: [], problems: [] }, asked, shown);
  }
  if (isForeign) {
    throw new SubmissionRefusedError(
      `${title} is ${language}. If it is the capstone, add --chapter capstone. For a chapter, start it with --exec.`,
    );
  }
  if (item.kind !== 'file' || !isScriptFileName(item.name)) {
    throw new SubmissionRefusedError(
      `${title} is neither TypeScript, nor JavaScript, nor a zip file. For a program in another language, grade its folder, and start it with --exec.`,
    );
  }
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
  const found = { file: item, enclosingFolders: around, path: [item.name] };
  const exercise = await collectExerciseWithImports(importsAs, found, [], shown);
  return { title, chapters: [chapter], exercises: new Map([[chapter, exercise]]) };
}

const folderAt = (path: string): IntakeFolder[] =>
  [openIntakeItem(path)].filter((item) => item.kind === 'folder');

/** The rest of a student's project around `chapters/03-voting`, so that it imports at home what it does when it is handed in. */
function foldersAround(path: string): IntakeFolder[] {
  const name = basename(resolve(path));
  const above = dirname(resolve(path));
  if (name === 'chapters') return folderAt(above);
  if (findChapterInPath([name])?.name !== name) return [];
  return [...(basename(above) === 'chapters' ? foldersAround(above) : []), ...folderAt(above)];
}

/** The submission in a folder, which cannot import anything from outside. Throws Refused if it has no exercise. */
export const openSubmissionInFolder = async (
  title: string,
  folder: IntakeFolder,
  asked: GradingScope,
): Promise<Submission> =>
  buildSubmissionFromContents(title, await listSubmissionContents(folder), asked, (path) =>
    path.join('/'),
  );

export async function buildSubmissionFromContents(
  title: string,
  contents: SubmissionContents,
  asked: GradingScope,
  shown: (path: LocatedFile['path']) => string,
): Promise<Submission> {
  const own = isWhole(asked) ? await ownProgramFor(contents, asked) : undefined;
  if (own) await asked.checkChoice?.(own, contents.files);
  if (own) return ownSubmission(title, own, contents, asked, shown);
  const Nothing = contents.problems.length === 0 ? NoWorkError : SubmissionRefusedError;
  if (asked.isCapstone) throw new Nothing(noCapstone(title, contents));
  const wanted = orAll(asked.chapters);
  const exercises = new Map<Assignment, FoundProgram>();
  for (const assignment of wanted) {
    const chapter = (assignment.standsIn && asked.importsAs) ?? chapterOf(assignment);
    const choice = await chooseExerciseFile(chapter, contents.files, wanted.length === 1);
    if (!choice) continue;
    await asked.checkChoice?.(choice, contents.files);
    const { submitted, notes } = await collectExerciseWithImports(
      chapter,
      choice.found,
      contents.files,
      shown,
    );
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
async function ownProgramFor(
  { files }: SubmissionContents,
  { chapters: [first], isCapstone }: GradingScope,
) {
  const other =
    isCapstone || !first ? undefined : await chooseExerciseFile(chapterOf(first), files, true);
  if (!other) return chooseFullRaftFile(files);
  const { text } = await readSubmittedFile(other.found.file, '');
  const isUnfinished = countTodos(text) > 0;
  const isRival = isCalledExercise(other.found) && !isUnfinished;
  const own = await chooseFullRaftFile(files, isRival ? [other.found] : []);
  const isForeign = own && !isScriptFileName(own.found.file.name);
  const isOnlyWork = isForeign && (isUnfinished || isBlankStarter(text));
  return own && (isCalledRaft(own.found) || isOnlyWork) ? own : undefined;
}

/** One program for all that is asked. Throws NotRunError if it must not run, or cannot. */
async function ownSubmission(
  title: string,
  { found, note }: ChosenFile,
  { files, problems }: SubmissionContents,
  { chapters: stages, allowsUnsandboxed }: GradingScope,
  shown: (path: LocatedFile['path']) => string,
): Promise<Submission> {
  const doubts = [...(note === undefined ? [] : [note]), ...problems.slice(0, 3)];
  const exercises = new Map<Assignment, FoundProgram>();
  if (isScriptFileName(found.file.name)) {
    for (const stage of stages) {
      const { submitted, notes } = await collectExerciseWithImports(
        chapterOf(stage),
        found,
        files,
        shown,
      );
      exercises.set(stage, { submitted, notes: exercises.size > 0 ? [] : [...doubts, ...notes] });
    }
    return { title, chapters: stages, exercises };
  }
  const name = sanitizeLine(shown(found.path));
  if (!allowsUnsandboxed) {
    const advice = `${name} is ${languageOf(found.file.name)}, which has no sandbox, so it was not run. To run it with the rights of the user who grades, add --allow-unsandboxed.`;
    throw new NotRunError([advice, ...doubts].join(' '));
  }
  const { program, close } = await confineProgram(found, name);
  for (const stage of stages) {
    exercises.set(stage, { submitted: program, notes: exercises.size > 0 ? [] : doubts });
  }
  return { title, chapters: stages, exercises, close };
}

function noCapstone(title: string, { files, problems }: SubmissionContents): string {
  const blank = files.filter(isCalledRaft).filter(({ file }) => languageOf(file.name));
  const names = (blank.length > 0 ? blank : files).map(({ path }) =>
    sanitizeLine(path.join('/'), 60),
  );
  const found = [...names.slice(0, 3), ...(names.length > 3 ? ['…'] : [])].join(', ');
  const instead =
    blank.length > 0 ? `nothing is written in ${found}` : found ? `found ${found}` : 'it is empty';
  const says = `${sanitizeLine(title)} holds no capstone; expected a raft.ts, raft.py, or raft.go that is begun, but ${instead}.`;
  return [...problems.slice(0, 3).map((each) => sanitizeLine(each, 1000)), says].join(' ');
}

/** What was expected, and the first few things that are there instead. */
function noExercise(
  title: string,
  { files, problems }: SubmissionContents,
  wanted: readonly Chapter[],
): string {
  // A student chose these names: nothing in them may reach a terminal as it is.
  const [problem] = problems;
  if (problem !== undefined) return sanitizeLine(problem, 1000);
  const [{ name } = { name: 'NN-topic' }] = wanted;
  const alone = wanted.length === 1 ? 'exercise.ts, ' : '';
  const first = files.slice(0, 3).map(({ path }) => sanitizeLine(path.join('/'), 60));
  const found = [...first, ...(files.length > 3 ? ['…'] : [])].join(', ');
  const advice = files.some((each) => isCalledRaft(each) && languageOf(each.file.name))
    ? ' If it is the capstone, add --chapter capstone.'
    : wanted.length > 1 && files.some(({ file }) => isScriptFileName(file.name))
      ? ' If only one chapter counts, name it with --chapter.'
      : '';
  const instead = found === '' ? 'it is empty' : `found ${found}`;
  return `${sanitizeLine(title)} holds no exercise; expected ${alone}${name}/exercise.ts or ${name}.ts, ${instead}.${advice}`;
}

/** The same submission, but it may import the rules of its own chapter, as a bug.ts does. */
export function allowReferenceRuleImports(submission: Submission): Submission {
  const exercises = [...submission.exercises].map(([chapter, { submitted, notes }]) => {
    const widened =
      'files' in submitted
        ? { ...submitted, allowed: [...submitted.allowed, chapterRulesFile(chapter.name)] }
        : submitted;
    return [chapter, { submitted: widened, notes }] as const;
  });
  return { ...submission, exercises: new Map(exercises) };
}

/** The text of a chapter's exercise. A program in another language has none. */
export function exerciseTextOf({ exercises }: Submission, chapter: Assignment): string {
  const submitted = exercises.get(chapter)?.submitted;
  return submitted && 'files' in submitted
    ? (submitted.files.get(submitted.place)?.text ?? '')
    : '';
}

/** A path as a student should read it: never one from another machine. */
export function formatSubmissionPath(path: string): string {
  const seen = relative('', path) || path;
  return seen.startsWith('..') || isAbsolute(seen) ? basename(resolve(path)) : seen;
}

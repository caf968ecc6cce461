// This folder turns what a student has handed in into programs that can run. Read it in this order:
//
// 1. submissions.ts builds a Submission (types.ts) from the files that ../intake/ finds.
// 2. load.ts starts one of its programs as a Raft node. open-node.ts takes a command all the way
//    from a path to such a node.
// 3. programs.ts, program-sources.ts, process-limits.ts, go-files.ts, and toolchains.ts prepare
//    other languages. sandbox-policy.ts and sandbox-trial.ts decide whether those run inside
//    the sandbox of bubblewrap.ts.
// 4. build-on-own-exercises.ts, suite-submission.ts, and reference-solution.ts build special
//    cases.
// 5. languages.ts finds the best of a capstone's languages, and rivals.ts withholds a grade if
//    another file of the submission earns more.
// 6. wrong-chapter.ts, outdated-toolchain.ts, and single-file.ts help to explain a failure.

import { existsSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { chapterOf } from '../../../lib/chapter/assignment.ts';
import { chapterRulesFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { countTodos } from '../../../lib/exercise/gaps.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { openAttempts } from './languages.ts';
import { confineProgram } from './process-limits.ts';
import type { FoundProgram, Submission } from './types.ts';
import type { SandboxPolicy } from './sandbox-policy.ts';
import { buildSandbox, chooseSandbox, isGradersFolder } from './sandbox-policy.ts';
import type { ChosenFile } from '../intake/choose-file.ts';
import { assertNotTied } from '../intake/choose-file.ts';
import {
  chooseExerciseFile,
  isCalledExercise,
  isChapterName,
  findChapterInPath,
} from '../intake/choose-exercise.ts';
import type { SubmissionContents, LocatedFile } from '../intake/contents.ts';
import { listSubmissionContents } from '../intake/contents.ts';
import type { HelperCopy } from '../intake/imports.ts';
import { collectExerciseWithImports } from '../intake/imports.ts';
import type { IntakeFile, IntakeFolder } from '../intake/items.ts';
import {
  createVirtualFolder,
  isSupportedArchive,
  openIntakeItem,
  NeedsRepairError,
  NoWorkError,
  SubmissionRefusedError,
} from '../intake/items.ts';
import {
  isBlankStarter,
  isCalledRaft,
  languageOf,
  chooseFullRaftFile,
} from '../intake/choose-program.ts';
import { isScriptFileName, peekAtSubmittedFile } from '../intake/sources.ts';

/** What is to be graded. */
export interface GradingScope extends SandboxPolicy {
  /** An empty list means the chapter that the path names, or else all chapters. */
  readonly chapters: readonly Assignment[];
  /** For an exercise that is graded by features, the chapter where its imports resolve. */
  readonly importsAs?: Chapter | undefined;
  /**
   * Whether the chapters are the stages of the capstone: one program goes through them in order.
   */
  readonly isCapstone?: boolean;
  /** Whether the languages of a capstone compete by their names and places, and not by points. */
  readonly takesOneProgram?: boolean;
  /** Whether a chapter that needs repair becomes the `doubt`, so that the others can be graded. */
  readonly skipsDoubtfulChapters?: boolean;
  /** Sees each file that is chosen in a folder, before anything runs. It may throw. */
  readonly checkChoice?: (choice: ChosenFile, files: readonly LocatedFile[]) => Promise<void>;
}

/** Turns a path inside the submission into a name for messages. */
type PathFormatter = (path: LocatedFile['path']) => string;

/** A message lists at most this many files or problems. */
const maxListed = 3;

const listGradedAssignments = (scope: GradingScope): readonly Assignment[] =>
  scope.chapters.length > 0 ? scope.chapters : chapters;

/** Whether the scope asks for a full Raft, and not for the exercise of a chapter. */
const asksForFullRaft = ({ chapters: [first], importsAs, isCapstone }: GradingScope): boolean =>
  isCapstone === true || (first?.standsIn !== undefined && importsAs === undefined);

export const emptySubmission = (
  title: string,
  scope: GradingScope,
  problem: string,
): Submission => ({
  title,
  chapters: listGradedAssignments(scope),
  exercises: new Map(),
  problem,
});

/**
 * Opens a file, a folder, or an archive. Throws SubmissionRefusedError if it has no exercise, and
 * UsageError if the path is wrong, or it is unclear to which chapter a file belongs.
 */
export async function openSubmissionAtPath(path: string, scope: GradingScope): Promise<Submission> {
  const title = formatSubmissionPath(path);
  if (!existsSync(path)) {
    const message = `The file or folder ${title} does not exist.`;
    // On a course platform, a source file that is missing from its folder is the student's mistake.
    const isMissingSource = languageOf(basename(path)) !== undefined && existsSync(dirname(path));
    throw isMissingSource ? new SubmissionRefusedError(message) : new UsageError(message);
  }

  const item = openIntakeItem(path);
  if (isSupportedArchive(item)) {
    return openSubmissionInFolder(title, createVirtualFolder('', [item]), scope);
  }
  if (item.kind === 'folder') return openFolderOnDisk(title, path, item, scope);
  if (item.kind === 'file' && languageOf(item.name)) {
    return openSourceFile(title, path, item, scope);
  }
  throw new SubmissionRefusedError(
    `The file ${title} is not a TypeScript, JavaScript, Python, Go, or zip file. For a program in another language, pass its folder, and use \`--exec\` to give the command that starts it.`,
  );
}

/** Opens a capstone's main file together with its folder, which must be one student's. */
export function openCapstoneInFolder(path: string, scope: GradingScope): Promise<Submission> {
  const file = openIntakeItem(path);
  if (file.kind !== 'file') return openSubmissionAtPath(path, scope);

  const folder = dirname(path);
  const found = { file, enclosingFolders: openIfFolder(folder), path: [file.name] };
  const contents = { files: [], problems: [] };
  const formatPath = createPathFormatter(folder);
  return buildFromFile(found, { title: formatSubmissionPath(path), contents, scope, formatPath });
}

async function openFolderOnDisk(
  title: string,
  path: string,
  folder: IntakeFolder,
  scope: GradingScope,
): Promise<Submission> {
  // If no chapter was asked for, a folder such as `03-voting` is graded for that chapter alone.
  const namedChapter = scope.chapters.length === 0 ? findChapterAtPath(path) : undefined;
  const isChapterFolder = namedChapter !== undefined && folder.items().some(hasExerciseName);
  const narrowedScope = isChapterFolder ? { ...scope, chapters: [namedChapter] } : scope;

  const contents = await listSubmissionContents(folder, listProjectFoldersAround(path));
  return buildSubmissionFromContents(title, contents, narrowedScope, createPathFormatter(path));
}

async function openSourceFile(
  title: string,
  path: string,
  file: IntakeFile,
  scope: GradingScope,
): Promise<Submission> {
  const folder = dirname(path);
  const formatPath = createPathFormatter(folder);
  const language = languageOf(file.name);
  const isPythonOrGo = language === 'Python' || language === 'Go';

  if (scope.isCapstone || (isPythonOrGo && scope.chapters.length === 1)) {
    const enclosingFolders = openIfFolder(folder);
    const found = { file, enclosingFolders, path: [file.name], isPassedAlone: true };
    const contents = { files: [], problems: [] };
    return buildFromFile(found, { title, contents, scope, formatPath });
  }
  if (isPythonOrGo) {
    throw new SubmissionRefusedError(
      `The file ${title} is written in ${language}, so its name doesn't tell what to grade it against. Add \`--chapter capstone\`, or \`--chapter N\` for one chapter.`,
    );
  }

  const namedChapter = findChapterAtPath(path);
  const assignment: Assignment | undefined = scope.chapters[0] ?? namedChapter;
  if (!assignment || scope.chapters.length > 1) {
    throw new UsageError(
      `The grader can't tell which chapter the file ${title} is for. Specify one chapter with \`--chapter N\`, or use \`--features\`. For the capstone, use \`--chapter capstone\`.`,
    );
  }

  // A stand-alone task may grade any chapter's exercise, which has to import as it does in that
  // chapter. The user or the path may say which chapter that is. If neither does, the task's
  // default, `standsIn`, is used. A chapter always imports as itself.
  const statedChapter = scope.importsAs ?? namedChapter;
  const importsAs = assignment.standsIn ? (statedChapter ?? assignment.standsIn) : assignment;

  const projectFolders = hasExerciseName(file) ? listProjectFoldersAround(folder) : [];
  const enclosingFolders = [...projectFolders, ...openIfFolder(folder)];
  const found = { file, enclosingFolders, path: [file.name] };
  const { submitted, notes } = await collectExerciseWithImports(importsAs, found, [], formatPath);
  return {
    title,
    chapters: [assignment],
    exercises: new Map([[assignment, { submitted, notes }]]),
  };
}

const findChapterAtPath = (path: string) => findChapterInPath(resolve(path).split(/[\\/]/));

const hasExerciseName = ({ name }: { name: string }) => /^exercise\b/i.test(name);

function createPathFormatter(folder: string): PathFormatter {
  return (path) => formatSubmissionPath(join(folder, ...path));
}

const openIfFolder = (path: string): IntakeFolder[] =>
  [openIntakeItem(path)].filter((item) => item.kind === 'folder');

/**
 * For `project/chapters/03-voting`, this lists `project` and `chapters`. With them, an exercise can
 * import the same files at home as when the whole project is handed in.
 */
function listProjectFoldersAround(path: string): IntakeFolder[] {
  const name = basename(resolve(path));
  const parent = dirname(resolve(path));
  if (name === 'chapters') return openIfFolder(parent);
  if (!isChapterName(name)) return [];

  const outerFolders = basename(parent) === 'chapters' ? listProjectFoldersAround(parent) : [];
  return [...outerFolders, ...openIfFolder(parent)];
}

/**
 * Opens a submission that can't import anything from outside its folder. Throws
 * SubmissionRefusedError if it has no exercise.
 */
export async function openSubmissionInFolder(
  title: string,
  folder: IntakeFolder,
  scope: GradingScope,
): Promise<Submission> {
  const contents = await listSubmissionContents(folder);
  return buildSubmissionFromContents(title, contents, scope, (path) => path.join('/'));
}

export async function buildSubmissionFromContents(
  title: string,
  contents: SubmissionContents,
  scope: GradingScope,
  formatPath: PathFormatter,
): Promise<Submission> {
  const { files } = contents;
  const source = { title, contents, scope, formatPath };
  const fullRaft = asksForFullRaft(scope)
    ? await chooseFullRaftOverExercise(files, scope)
    : undefined;
  if (fullRaft) return buildFromChoice(fullRaft, source);
  if (scope.isCapstone) throw createRefusal(describeMissingCapstone(title, contents), contents);

  const assignments = listGradedAssignments(scope);
  const isOnlyChapter = assignments.length === 1;
  const parts: Submission[] = [];
  let doubt: NeedsRepairError | undefined;
  for (const assignment of assignments) {
    try {
      const chapter = chapterForImports(assignment, scope);
      const choice = await chooseExerciseFile(chapter, files, isOnlyChapter);
      if (!choice) continue;

      const chapterScope = { ...scope, chapters: [assignment] };
      parts.push(await buildFromChoice(choice, { ...source, scope: chapterScope }));
    } catch (error) {
      if (!scope.skipsDoubtfulChapters || !(error instanceof NeedsRepairError)) throw error;
      doubt ??= error;
    }
  }

  if (parts.length === 0) {
    throw doubt ?? createRefusal(describeMissingExercise(title, contents, assignments), contents);
  }
  return {
    title,
    chapters: assignments,
    exercises: new Map(parts.flatMap(({ exercises }) => [...exercises])),
    rivals: parts.flatMap(({ rivals = [] }) => rivals),
    doubt,
  };
}

const chapterForImports = (assignment: Assignment, { importsAs }: GradingScope): Chapter =>
  assignment.standsIn && importsAs ? importsAs : chapterOf(assignment);

/** All that it takes to build a submission, once a file is chosen. */
interface SubmissionSource {
  readonly title: string;
  readonly contents: SubmissionContents;
  readonly scope: GradingScope;
  readonly formatPath: PathFormatter;
}

/** Throws DoubtfulChoiceError if files are tied. */
async function buildFromChoice(choice: ChosenFile, source: SubmissionSource): Promise<Submission> {
  const { scope, contents } = source;
  await scope.checkChoice?.(choice, contents.files);
  if (!choice.byLanguage || scope.takesOneProgram) return buildWithRivals(choice, source);

  const attempts = choice.byLanguage.map((each) => ({
    found: each.found,
    open: () => buildWithRivals(each, source),
  }));
  return openAttempts(attempts);
}

async function buildWithRivals(choice: ChosenFile, source: SubmissionSource): Promise<Submission> {
  assertNotTied(choice);

  const submission = await buildFromFile(choice.found, source);
  const rivals = choice.rivals.map((found) => ({
    found,
    counted: choice.found,
    assignments: source.scope.chapters,
    open: () => buildFromFile(found, source),
  }));
  return { ...submission, rivals: [...rivals, ...(submission.rivals ?? [])] };
}

/** We only claim that there is no work if we could look into everything. */
const createRefusal = (message: string, { problems }: SubmissionContents) =>
  problems.length === 0 ? new NoWorkError(message) : new SubmissionRefusedError(message);

/**
 * `--features` can grade either a full Raft or an exercise, and a submission may have both. This
 * returns undefined if the exercise should be graded, or if there is no full Raft.
 */
async function chooseFullRaftOverExercise(
  files: readonly LocatedFile[],
  { chapters: [assignment], isCapstone }: GradingScope,
): Promise<ChosenFile | undefined> {
  if (isCapstone || !assignment) return chooseFullRaftFile(files);

  const isOnlyChapter = true;
  const exercise = await chooseExerciseFile(chapterOf(assignment), files, isOnlyChapter);
  if (!exercise) return chooseFullRaftFile(files);

  const { text } = await peekAtSubmittedFile(exercise.found.file);
  const isUnfinished = countTodos(text) > 0;
  const program = await chooseFullRaftFile(files);
  if (!program) return undefined;

  // A finished exercise could also be meant.
  const isRival = isCalledExercise(exercise.found) && !isUnfinished;
  const fullRaft = isRival ? addRival(program, exercise.found) : program;
  if (isCalledRaft(fullRaft.found)) return fullRaft;

  // Under any other name, only Python or Go wins, and only if the exercise isn't done.
  if (isScriptFileName(fullRaft.found.file.name)) return undefined;
  return isUnfinished || isBlankStarter(text) ? fullRaft : undefined;
}

const addRival = (choice: ChosenFile, rival: LocatedFile): ChosenFile => ({
  ...choice,
  rivals: [...choice.rivals, rival],
  ...(choice.byLanguage && { byLanguage: choice.byLanguage.map((each) => addRival(each, rival)) }),
});

/**
 * Uses one program for all assignments, and gives the notes only to the first, so that they appear
 * once. Throws NotRunError if the program must not run, or can't.
 */
async function buildFromFile(
  found: LocatedFile,
  source: SubmissionSource,
  swapped?: HelperCopy,
): Promise<Submission> {
  const { title, contents, scope, formatPath } = source;
  const { chapters: stages } = scope;
  const intakeNotes = contents.problems.slice(0, maxListed);
  const exercises = new Map<Assignment, FoundProgram>();

  if (isScriptFileName(found.file.name)) {
    let copies: readonly HelperCopy[] = [];
    for (const stage of stages) {
      const { submitted, notes, helperCopies } = await collectExerciseWithImports(
        chapterForImports(stage, scope),
        found,
        contents.files,
        formatPath,
        swapped,
      );
      const isFirst = exercises.size === 0;
      exercises.set(stage, { submitted, notes: isFirst ? [...intakeNotes, ...notes] : [] });
      if (isFirst) copies = helperCopies;
    }

    const rivals = copies.map((each) => ({
      found: each.copy,
      counted: each.used,
      assignments: stages,
      open: () => buildFromFile(found, source, each),
    }));
    return { title, chapters: stages, exercises, rivals };
  }

  const name = sanitizeLine(formatPath(found.path));
  const sandbox = chooseSandbox(scope, name, intakeNotes);

  // A program that lies directly in the course gets only the sources beside it.
  const folder = found.enclosingFolders.at(-1)?.path;
  const sharesFolder = folder !== undefined && isGradersFolder(folder, scope);
  const toCopy = sharesFolder ? { ...found, isPassedAlone: true } : found;
  const openCopy = () => confineProgram(toCopy, name, sandbox, buildSandbox(scope).hiddenPaths);
  const sandboxing = sandbox && { sandbox, openCopy };

  const { program, close } = await openCopy();
  for (const stage of stages) {
    const isFirst = exercises.size === 0;
    exercises.set(stage, { submitted: program, notes: isFirst ? intakeNotes : [], sandboxing });
  }
  return { title, chapters: stages, exercises, close };
}

const isRaftSource = (found: LocatedFile) =>
  isCalledRaft(found) && languageOf(found.file.name) !== undefined;

function describeMissingCapstone(title: string, { files, problems }: SubmissionContents): string {
  const blankRafts = files.filter(isRaftSource);
  const instead =
    blankRafts.length > 0
      ? `no code has been added to ${formatFirstPaths(blankRafts)}`
      : describeFiles(files);
  const message = `No capstone was found in ${sanitizeLine(title)}. Expected a raft.ts, raft.py, or raft.go file with code added to it, but ${instead}.`;
  return [...problems.slice(0, maxListed).map((each) => sanitizeLine(each, 1000)), message].join(
    ' ',
  );
}

function describeMissingExercise(
  title: string,
  { files, problems }: SubmissionContents,
  assignments: readonly Chapter[],
): string {
  const [problem] = problems;
  if (problem !== undefined) return sanitizeLine(problem, 1000);

  const name = assignments[0]?.name ?? 'NN-topic';
  const plainName = assignments.length === 1 ? 'exercise.ts, ' : '';
  const comma = plainName ? ',' : '';
  const message = `No exercise was found in ${sanitizeLine(title)}. Expected ${plainName}${name}/exercise.ts${comma} or ${name}.ts, but ${describeFiles(files)}.`;

  if (files.some(isRaftSource)) {
    return `${message} To grade this submission as the capstone, use \`grade --chapter capstone\`.`;
  }
  if (assignments.length > 1 && files.some(({ file }) => isScriptFileName(file.name))) {
    return `${message} If one of those is an exercise, name it after its chapter.`;
  }
  return message;
}

function describeFiles(files: readonly LocatedFile[]): string {
  const paths = formatFirstPaths(files);
  return paths === '' ? 'found no files' : `found ${paths}`;
}

function formatFirstPaths(files: readonly LocatedFile[]): string {
  // A student chose these names, so they must not reach a terminal unsanitized.
  const paths = files.slice(0, maxListed).map(({ path }) => sanitizeLine(path.join('/'), 60));
  if (files.length > maxListed) paths.push('…');
  return paths.join(', ');
}

/** Lets a submission import our solution of its own chapter, which a `bug.ts` does to break it. */
export function allowReferenceRuleImports(submission: Submission): Submission {
  const exercises = [...submission.exercises].map(([chapter, found]) => {
    const { submitted } = found;
    const widened =
      submitted.kind === 'script'
        ? { ...submitted, allowed: [...submitted.allowed, chapterRulesFile(chapter.name)] }
        : submitted;
    return [chapter, { ...found, submitted: widened }] as const;
  });
  return { ...submission, exercises: new Map(exercises) };
}

/** Returns the text of a chapter's exercise. It is empty for a program in another language. */
export function exerciseTextOf({ exercises }: Submission, chapter: Assignment): string {
  const submitted = exercises.get(chapter)?.submitted;
  if (submitted?.kind !== 'script') return '';
  return submitted.files.get(submitted.place)?.text ?? '';
}

/**
 * Formats a path for a student, who may read it on another machine. It is relative to the current
 * folder, and of a path outside that folder, only the last name remains.
 */
export function formatSubmissionPath(path: string): string {
  const relativePath = relative('', path) || path;
  const isOutside = relativePath.startsWith('..') || isAbsolute(relativePath);
  return isOutside ? basename(resolve(path)) : relativePath;
}

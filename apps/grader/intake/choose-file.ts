// Decides which of several files counts, for exercises and capstones alike. A "candidate" is a file
// that could be the student's work. The assigned file counts, unless it is untouched. Failing that,
// the only candidate counts. We never guess: candidates that these rules don't separate are "tied".

import { hasOnlyTests } from '../../../lib/exercise/module-outline.ts';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { list } from '../../../lib/trace/format-values.ts';
import { restoreUploadName } from './canvas.ts';
import type { LocatedFile } from './contents.ts';
import { byLatestUpload, createDoubt, NeedsRepairError } from './items.ts';
import { isScriptFileName, originalStemOf, peekAtSubmittedFile, stemOf } from './sources.ts';

/** We read at most this many files when we look for a student's work. */
export const maxCandidateFiles = 100;

export interface CandidateFile {
  readonly found: LocatedFile;
  readonly text: string;
  /** Whether the file is unusable, in which case it is never taken for untouched. */
  readonly isUnreadable: boolean;
}

export interface ChosenFile {
  readonly found: LocatedFile;
  /** The other candidates that may hold different work. A grade is doubtful if one earns more. */
  readonly rivals: readonly LocatedFile[];
  /** The rivals that have as good a claim as `found`. If there are any, no file counts. */
  readonly tied: readonly LocatedFile[];
  /** Whether the student has added no code to it, or to any other candidate. */
  readonly isUntouched?: boolean;
  /** If a full Raft is begun in several languages, the choice within each, TypeScript first. */
  readonly byLanguage?: readonly ChosenFile[];
}

/** What students were asked to hand in. */
export interface AssignedFile {
  /** The end of the path's folders, such as `chapters/03-voting`. */
  readonly folder: string;
  /** The accepted names, in lowercase and without an extension. */
  readonly stems: readonly string[];
  readonly isUntouched: (text: string) => boolean;
}

/** Returns a name without Canvas's additions, and without the extension of Python or Go. */
const bareNameOf = ({ file }: LocatedFile) =>
  (file.attachment ? restoreUploadName(file.name) : file.name).replace(/\.(py|go)(\.txt)?$/i, '');

/** Whether a file has one of these names, or is a copy of it, such as `raft (1).py`. */
export const hasStem = (found: LocatedFile, stems: readonly string[]): boolean =>
  stems.includes(originalStemOf(bareNameOf(found)));

/**
 * Reads the files that may be candidates, those with an assigned name first. A student's test is
 * none, whatever its name. Throws NeedsRepairError if there are too many files, and no assigned
 * name shows which of them matters.
 */
export async function readCandidates(
  files: readonly LocatedFile[],
  { stems }: AssignedFile,
): Promise<CandidateFile[]> {
  const named = files.filter((found) => hasStem(found, stems));
  const isWithinLimit = (named.length > 0 ? named : files).length <= maxCandidateFiles;
  if (!isWithinLimit) {
    const problem = `The submission has ${files.length} source files that could be the work, but the grader searches at most ${maxCandidateFiles}`;
    const cure = `Keep only one file with the name \`${stems[0]}\`, and put the work into it.`;
    throw new NeedsRepairError(`${problem}, so there is no grade. ${cure}`, `${problem}. ${cure}`);
  }

  const candidates: CandidateFile[] = [];
  for (const found of [...new Set([...named, ...files])].slice(0, maxCandidateFiles)) {
    const { text, problem } = await peekAtSubmittedFile(found.file);
    if (isScriptFileName(found.file.name) && hasOnlyTests(text)) continue;
    candidates.push({ found, text: text.trim(), isUnreadable: problem !== undefined });
  }
  return candidates;
}

/** Returns undefined only if there are no candidates. */
export function chooseAmong(
  candidates: readonly CandidateFile[],
  { folder, stems, isUntouched }: AssignedFile,
): ChosenFile | undefined {
  let remaining = candidates;
  const prefer = (isPreferred: (found: LocatedFile) => boolean) => {
    const preferred = remaining.filter(({ found }) => isPreferred(found));
    if (preferred.length > 0) remaining = preferred;
  };

  const begun = candidates.filter(({ text, isUnreadable }) => isUnreadable || !isUntouched(text));

  if (begun.length > 0) remaining = begun;
  prefer((found) => hasStem(found, stems));
  prefer((found) => !remaining.some((other) => isLaterUploadOf(other.found, found)));
  prefer((found) => hasStem(found, stems) && projectOf(found, folder) !== undefined);
  prefer((found) => !remaining.some((other) => isBackupOf(found, other.found, folder)));
  // The submission may be the folder `chapters` under another name.
  prefer((found) => hasStem(found, stems) && folderOf({ found }) === folder.split('/').at(-1));
  prefer((found) => !remaining.some((other) => isSourceOf(other.found, found)));
  // `exercise.ts` has the assigned name itself, which its copy `exercise (1).ts` doesn't.
  prefer(({ file }) => stems.includes(stemOf(file.name.replace(/\.(py|go)(\.txt)?$/i, ''))));

  const [chosen] = remaining;
  if (!chosen) return undefined;

  // In another folder, even the same text may import other helpers, and so earn more.
  const differs = (each: CandidateFile) => !haveSameText(each, chosen);
  const rivals = begun.filter((each) => differs(each) || folderOf(each) !== folderOf(chosen));
  return {
    found: chosen.found,
    rivals: rivals.map(({ found }) => found),
    tied: rivals
      .filter((each) => remaining.includes(each) && differs(each))
      .map(({ found }) => found),
    isUntouched: begun.length === 0,
  };
}

const folderOf = ({ found }: Pick<CandidateFile, 'found'>) => found.path.slice(0, -1).join('/');

/**
 * If a file is in the assigned folder, returns the path up to that folder, such as `/my-raft/`.
 * The submission's own name is part of the path, because it may be the folder `chapters` itself.
 */
function projectOf({ enclosingFolders }: LocatedFile, assignedFolder: string): string | undefined {
  const path = enclosingFolders.map(({ name }) => `/${name}`).join('');
  return path.endsWith(`/${assignedFolder}`) ? path.slice(0, -assignedFolder.length) : undefined;
}

/** Whether a file is in a copy of the project that lies inside the project of `original`. */
function isBackupOf(copy: LocatedFile, original: LocatedFile, assignedFolder: string): boolean {
  const inner = projectOf(copy, assignedFolder);
  const outer = projectOf(original, assignedFolder);
  if (inner === undefined || outer === undefined) return false;
  return inner !== outer && inner.startsWith(outer);
}

const haveSameText = (one: CandidateFile, other: CandidateFile) =>
  one.text === other.text && one.isUnreadable === other.isUnreadable;

/**
 * Whether a file was uploaded to Canvas, a course platform, to replace `old`. Canvas numbers even
 * the files that were handed in together, so the names must match, too.
 */
function isLaterUploadOf(later: LocatedFile, old: LocatedFile): boolean {
  if (byLatestUpload(later.file, old.file) >= 0) return false;

  const pythonOrGoExtensionOf = ({ file }: LocatedFile) =>
    /\.(py|go)(\.txt)?$/i.exec(file.name)?.[1]?.toLowerCase();
  if (pythonOrGoExtensionOf(later) !== pythonOrGoExtensionOf(old)) return false;
  return hasStem(later, [originalStemOf(bareNameOf(old))]);
}

/** Whether the files are like `raft.ts` and the `raft.js` that is compiled from it. */
const isSourceOf = (source: LocatedFile, { file }: LocatedFile) =>
  /\.[cm]?js$/i.test(file.name) && source.file.name.toLowerCase() === `${stemOf(file.name)}.ts`;

/** Throws DoubtfulChoiceError if the chosen file is tied with another. */
export function assertNotTied({ found, tied }: ChosenFile): void {
  if (tied.length === 0) return;
  throw createDoubt(
    `the grader can't tell which of these files is the work: ${formatFileList([found, ...tied])}. Remove all but one of them from the submission, and grade it again.`,
  );
}

const maxNamesListed = 6;

/** Returns text such as `a.ts, b.ts, and 3 more`. */
export function formatFileList(files: readonly LocatedFile[]): string {
  const names = files.slice(0, maxNamesListed).map(({ path }) => sanitizeLine(path.join('/'), 200));
  const unlistedCount = files.length - names.length;
  return list(unlistedCount > 0 ? [...names, `${unlistedCount} more`] : names);
}

/** Removes what differs between releases, projects, editors, and formatters. */
export const normalizeCode = (text: string): string =>
  text
    // Comments and docstrings.
    .replace(/\/\*[^]*?(\*\/|$)|"""[^]*?("""|$)|(\/\/|#).*/g, '')
    // The folders of an import. A clone's `./finished.ts` is a project's
    // `raft-notebook/chapters/03-voting/finished.ts`.
    .replace(/\bfrom\s*['"][^'"\s]*\//g, 'from')
    .replace(/[\s'";,]/g, '');

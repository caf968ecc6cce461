// Finds the submissions in a download that count: not work that has been replaced, and not a hand-in without work that would replace some.

import { cleanLine } from '../../../lib/grader/report/clean.ts';
import { list } from '../../../lib/trace/words.ts';
import { NotRun } from '../submission/process-limits.ts';
import type { GradingSettings } from './fingerprints.ts';
import { hashContent } from './fingerprints.ts';
import type { Class, HandedIn } from '../intake/class.ts';
import { contentsOf, otherArchive } from '../intake/contents.ts';
import { NoWork, Refused } from '../intake/items.ts';
import type { StoredRow, Work } from './results-folder.ts';
import { submissionIn } from '../submission/submissions.ts';

/** A submission at hand, with what its row will say about its content. */
export type Hashed = HandedIn & Required<Pick<StoredRow, 'contentHash' | 'replaced'>>;

export interface LatestWork {
  readonly latest: readonly Hashed[];
  /** A line for each piece of work that is left out because it has been replaced. */
  readonly superseded: readonly string[];
  /** A line for each hand-in that is left out because it has no work, while its student has some. */
  readonly withoutWork: readonly string[];
}

type Whose = Pick<StoredRow, 'name' | 'originals' | 'owner'>;

/** The rows of earlier releases have no owner, and the oldest have only a name. */
export const isSameStudent = (row: Whose, { owner, originals, name }: Whose): boolean =>
  (owner !== undefined && row.owner === owner) ||
  (row.originals?.some((each) => originals?.includes(each)) ?? row.name === name);

export const originalsOf = (all: readonly Whose[]) =>
  all.flatMap(({ name, originals = [name] }) => originals);

/** What the results say about one student. */
interface History {
  readonly current: Work;
  readonly replaced: readonly Work[];
}

function historyOf(row: StoredRow, earlier: readonly StoredRow[]): History {
  const { contentHash = '', replaced, seenIn = {} } = row;
  const originals = originalsOf(earlier.filter((each) => isSameStudent(each, row)));
  const unnamed = Object.values(seenIn).map((hash) => ({ originals: [], contentHash: hash }));
  return {
    current: { originals, contentHash },
    replaced: (replaced ?? unnamed).filter((old) => old.contentHash !== contentHash),
  };
}

export async function findLatestWork(
  download: Class,
  earlier: readonly StoredRow[],
  settings: GradingSettings,
): Promise<LatestWork> {
  const { handedIn, superseded } = await withoutReplacedFiles(download, earlier);
  const latest: Hashed[] = [];
  const withoutWork: string[] = [];
  for (const all of byOwner(handedIn)) {
    const row = earlier.find((other) => all.some((each) => isSameStudent(other, each)));
    const history = row && historyOf(row, earlier);
    let own = all;
    let contentHash = await hashContent(own);
    const isSame = (work: Work | undefined) => work?.contentHash === contentHash;
    const gradedFiles =
      row && hasWork(row) && !isSame(history?.current) ? history?.current.originals : undefined;
    if (gradedFiles || all.length > 1) {
      const reasons = await Promise.all(all.map((each) => whyNoWork(each, settings)));
      const withWork = all.filter((_, index) => reasons[index] === undefined);
      const counting = withWork.length > 0 ? originalsOf(withWork) : gradedFiles;
      if (counting && withWork.length < all.length) {
        for (const why of reasons)
          if (why !== undefined)
            withoutWork.push(`${why} It does not replace the work in ${list(counting)}.`);
        own = withWork;
        contentHash = await hashContent(own);
      }
    }
    if (history?.replaced.some(isSame)) {
      superseded.push(sayReplaced(originalsOf(own), history.current));
      continue;
    }
    const replaced = history
      ? [...history.replaced, history.current].filter((work) => !isSame(work))
      : [];
    for (const each of own) {
      // A folder that is copied out of Gradescope's export no longer says whose it is.
      const { student, owner = each.owner } = !each.student && row?.student ? row : each;
      latest.push({ ...each, student, owner, contentHash, replaced });
    }
  }
  return { latest, superseded, withoutWork };
}

function byOwner(handedIn: readonly HandedIn[]): HandedIn[][] {
  const groups = new Map<string, HandedIn[]>();
  for (const each of handedIn) groups.set(each.owner, [...(groups.get(each.owner) ?? []), each]);
  return [...groups.values()];
}

/**
 * In a folder into which several downloads were copied, a student's old and new files look like a single submission, or like two.
 * So the old ones are taken out before the files are put together.
 */
async function withoutReplacedFiles(download: Class, earlier: readonly StoredRow[]) {
  const remaining = new Set(originalsOf(download.handedIn));
  const isHere = async ({ originals, contentHash }: Work) =>
    originals.length > 0 &&
    originals.every((name) => remaining.has(name)) &&
    (await hashContent(await download.only(originals))) === contentHash;
  const superseded: string[] = [];
  for (const row of earlier.filter(({ replaced }) => replaced?.length)) {
    const { current, replaced } = historyOf(row, earlier);
    const found = new Set<string>();
    for (const work of replaced)
      if (await isHere(work)) for (const name of work.originals) found.add(name);
    if (found.size === 0) continue;
    const isOld = (name: string) => found.has(name);
    // An old file that comes with one that we don't know is part of new work.
    const old = (await isHere(current))
      ? [...found].filter((name) => !current.originals.includes(name))
      : originalsOf(download.handedIn.filter(({ originals }) => originals.every(isOld)));
    for (const name of old) remaining.delete(name);
    if (old.length > 0) superseded.push(sayReplaced(old, current));
  }
  const handedIn = superseded.length > 0 ? await download.only([...remaining]) : download.handedIn;
  return { handedIn, superseded };
}

function sayReplaced(old: readonly string[], { originals }: Work): string {
  const by = originals.some((name) => old.includes(name)) ? 'another version' : list(originals);
  return `${list(old)}: it was graded before, and then replaced by ${by}. To count it again, add an empty line to its code.`;
}

/** A row that is unfinished, or that waits for another attempt, may still get points. */
const hasWork = ({ points, needsRetry, contentHash, gradingHash }: StoredRow): boolean =>
  points !== null || needsRetry === true || (contentHash !== undefined && !gradingHash);

/** With `--exec`, we don't know the language, so any other file may be the program. */
const documentEnding = /\.(txt|md|pdf|docx?|odt|rtf|html?|png|jpe?g)$/i;

/** Undefined if there is something to grade. It runs nothing. */
async function whyNoWork(
  { name, originals: [original = name], folder }: HandedIn,
  { asked, commands }: GradingSettings,
): Promise<string | undefined> {
  const title = cleanLine(original);
  try {
    if (!commands) await submissionIn(title, folder, { ...asked, allowsUnsandboxed: false });
    else {
      const { files } = await contentsOf(folder);
      const isDocument = ({ file }: (typeof files)[number]) =>
        documentEnding.test(file.name) || otherArchive.test(file.name);
      if (files.every(isDocument)) return `${title} holds no program.`;
    }
    return undefined;
  } catch (error) {
    // If the fault is ours, grading it will say so.
    if (!(error instanceof Refused) || error instanceof NotRun) return undefined;
    return error instanceof NoWork ? error.message : `${title} cannot be graded. ${error.message}`;
  }
}

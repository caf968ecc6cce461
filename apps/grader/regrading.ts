// Compares a download with the results that a class already has, and decides which to keep, to grade, and to remove.

import { randomInt } from 'node:crypto';
import { UsageError } from '../../lib/terminal/flags.ts';
import type { GradingSettings } from './fingerprints.ts';
import { hashContent, hashGrading } from './fingerprints.ts';
import { go, python, versionIn } from './installed.ts';
import type { Class, HandedIn } from './intake/class.ts';
import type { ResultsFolder, StoredRow } from './results-folder.ts';

/** A submission at hand, with what its row will say about its content. */
export type Hashed = HandedIn & Required<Pick<StoredRow, 'contentHash' | 'seenIn'>>;

export interface RegradingPlan {
  readonly seed: number;
  readonly gradingHash: string;
  readonly kept: readonly StoredRow[];
  readonly toGrade: readonly Hashed[];
  /** The results of students who are no longer in the class. */
  readonly removed: readonly StoredRow[];
  /** Submissions in this download that one from another download has replaced. */
  readonly superseded: readonly HandedIn[];
}

/** Changes nothing. Throws UsageError if a result is out of date, and can be neither graded again nor removed. */
export async function planRegrading(
  download: Class,
  results: ResultsFolder,
  settings: GradingSettings,
  isContinued: boolean,
): Promise<RegradingPlan> {
  const earlier = isContinued ? results.earlierRows : [];
  const { latest, superseded } = await findLatest(download, earlier);
  const isAbsent = (row: StoredRow) => !latest.some((each) => isSameStudent(row, each));
  const absent = earlier.filter(isAbsent);
  const seed = settings.course.seed ?? (absent[0] ?? earlier[0])?.seed ?? randomInt(1_000_000);
  const gradingHash = await hashGrading(settings, seed);
  const tools = earlier.some(({ toolVersion }) => toolVersion) ? [python(), go()[0]] : [];
  const toolVersions = [undefined, ...tools.map((tool) => tool && versionIn(tool))];
  const isCurrent = (row: StoredRow) =>
    row.gradingHash === gradingHash &&
    toolVersions.includes(row.toolVersion) &&
    (row.needsRetry ?? results.hasResult(row.name));
  const stale = absent.filter((row) => !isCurrent(row));
  if (stale.length > 0) throw staleError(stale, results.path);

  const kept = [...absent];
  const toGrade: Hashed[] = [];
  for (const each of withUnusedNames(latest, absent)) {
    const { name, owner, student, contentHash, seenIn } = each;
    const row = earlier.find((other) => other.name === name);
    const isUnchanged = row?.contentHash === contentHash && row.student?.name === student?.name;
    if (isUnchanged && isCurrent(row) && !row.needsRetry)
      kept.push({ ...row, owner, student, seenIn });
    else toGrade.push(each);
  }
  const removed = isContinued ? [] : results.earlierRows.filter(isAbsent);
  return { seed, gradingHash, kept, toGrade, removed, superseded };
}

/** The rows of earlier releases have no owner, and the oldest have only a name. */
const isSameStudent = (row: StoredRow, { owner, originals, name }: HandedIn): boolean =>
  row.owner === owner ||
  (row.originals?.some((each) => originals.includes(each)) ?? row.name === name);

/**
 * Say that Bob's repair came in the folder `late`, and now the original download is graded again. Bob's file in there hasn't
 * changed since we last saw it, so it is older than the repair, and must not replace it.
 */
async function findLatest({ handedIn, path }: Class, earlier: readonly StoredRow[]) {
  const latest: Hashed[] = [];
  const superseded: HandedIn[] = [];
  for (const each of handedIn) {
    const contentHash = await hashContent(handedIn.filter(({ owner }) => owner === each.owner));
    const row = earlier.find((other) => isSameStudent(other, each));
    // A folder that is copied out of Gradescope's export no longer says whose it is.
    const { student, owner = each.owner } = !each.student && row?.student ? row : each;
    const seenIn = { ...row?.seenIn, [path]: contentHash };
    if (row?.seenIn?.[path] === contentHash && row.contentHash !== contentHash)
      superseded.push(each);
    else latest.push({ ...each, student, owner, contentHash, seenIn });
  }
  return { latest, superseded };
}

/** Names are unique only within a download. On some disks, a late `Ada` would overwrite the result of `ada`. */
function withUnusedNames(submissions: readonly Hashed[], others: readonly StoredRow[]): Hashed[] {
  const taken = new Set(others.map(({ name }) => name.toLowerCase()));
  return submissions.map((each) => {
    let { name } = each;
    for (let copy = 2; taken.has(name.toLowerCase()); copy++) name = `${each.name}-${copy}`;
    taken.add(name.toLowerCase());
    return { ...each, name };
  });
}

function staleError(stale: readonly StoredRow[], out: string): UsageError {
  const names = stale.slice(0, 5).map(({ name }) => name);
  const more = stale.length > names.length ? `, and ${stale.length - names.length} more` : '';
  return new UsageError(
    `${out} has results that are out of date, and their latest submissions are not in this download: ${names.join(', ')}${more}. ` +
      'They are incomplete, or were graded with another course, seed, chapter, flag, or version. Nothing was changed. ' +
      "Put everybody's latest submission into one folder, and grade that.",
  );
}

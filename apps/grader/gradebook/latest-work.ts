// Finds the work that counts for each student: that of the last download in which they have any.

import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { list } from '../../../lib/trace/format-values.ts';
import { NotRunError } from '../submission/process-limits.ts';
import type { Download } from './downloads.ts';
import type { GradingSettings } from './fingerprints.ts';
import { hashContent } from './fingerprints.ts';
import type { StudentUpload } from '../intake/class-download.ts';
import { listSubmissionContents, unsupportedArchivePattern } from '../intake/contents.ts';
import { NoWorkError, SubmissionRefusedError } from '../intake/items.ts';
import type { StoredRow, StudentWork } from './results-folder.ts';
import { openSubmissionInFolder } from '../submission/submissions.ts';
import {
  buildWorkHistory,
  isSameStudent,
  listOriginalNames,
  describeReplacedWork,
  withoutReplacedFiles,
  listWorkBefore,
} from './work-history.ts';

/** A submission at hand, with what its row will say about its content. */
export type HashedUpload = StudentUpload & Required<Pick<StoredRow, 'contentHash' | 'replaced'>>;

export interface LatestWork {
  readonly latest: readonly HashedUpload[];
  /** A line for each piece of work that is left out because it has been replaced. */
  readonly superseded: readonly string[];
  /** A line for each choice that the teacher should check. */
  readonly reviewNotes: readonly string[];
}

/** All that one student has in one download. */
interface HandIn {
  readonly path: string;
  readonly submissions: readonly StudentUpload[];
}

/** `downloads` are oldest first. One download states no order, so then the history in the `earlier` rows says which work is old. */
export async function findLatestWork(
  downloads: readonly Download[],
  earlier: readonly StoredRow[],
  settings: GradingSettings,
): Promise<LatestWork> {
  const single = downloads.length === 1 ? downloads[0] : undefined;
  const filtered = single && { ...single, ...(await withoutReplacedFiles(single, earlier)) };
  const superseded = filtered?.superseded ?? [];
  const latest: HashedUpload[] = [];
  const doubts: string[] = [];
  for (const handIns of byStudent(filtered ? [filtered] : downloads)) {
    const all = handIns.flatMap(({ submissions }) => submissions);
    const row = earlier.find((other) => all.some((each) => isSameStudent(other, each)));
    const history = row && buildWorkHistory(row, earlier);
    const graded = row && hasWork(row) ? history?.current : undefined;
    const { counting, older, warnings } = await chooseHandIn(handIns, graded, settings);
    doubts.push(...warnings);
    if (!counting) continue;
    const { contentHash, originals } = await workOf(counting);
    if (single && history?.replaced.some((work) => work.contentHash === contentHash)) {
      superseded.push(describeReplacedWork(originals, history.current));
      continue;
    }
    const replaced = history ? listWorkBefore(contentHash, history) : [];
    for (const handIn of older) {
      const work = await workOf(handIn);
      if (work.contentHash === contentHash) continue;
      if (!replaced.some((known) => known.contentHash === work.contentHash)) replaced.push(work);
      superseded.push(`${sayHandIn(handIn)}: replaced by ${sayHandIn(counting)}`);
      if (lastAttachmentOf(handIn) > lastAttachmentOf(counting)) {
        doubts.push(
          `${sayHandIn(counting)} counts, but ${sayHandIn(handIn)} has a higher attachment ID in Canvas. Are the downloads named oldest first?`,
        );
      }
    }
    // A folder that is copied out of Gradescope's export no longer says whose it is.
    const known = [...all, row].find((each) => each?.student);
    for (const each of counting.submissions) {
      const { student, owner = each.owner } = each.student ? each : (known ?? each);
      latest.push({ ...each, student, owner, contentHash, replaced });
    }
  }
  return { latest, superseded, reviewNotes: doubts };
}

/** Each student's hand-ins, oldest first. */
function byStudent(downloads: readonly Download[]): HandIn[][] {
  const students: HandIn[][] = [];
  for (const { path, handedIn } of downloads) {
    const known = [...students];
    const byOwner = new Map<string, StudentUpload[]>();
    for (const each of handedIn) {
      byOwner.set(each.owner, [...(byOwner.get(each.owner) ?? []), each]);
    }
    for (const submissions of byOwner.values()) {
      const isTheirs = (other: StudentUpload) =>
        submissions.some((each) => isSameStudent(other, each));
      const own = known.find((handIns) => handIns.some((old) => old.submissions.some(isTheirs)));
      if (own) own.push({ path, submissions });
      else students.push([{ path, submissions }]);
    }
  }
  return students;
}

/** The last hand-in with work counts. If none has any, the work that was `graded` stays, and without that, the last hand-in gets a row. */
async function chooseHandIn(
  handIns: readonly HandIn[],
  graded: StudentWork | undefined,
  settings: GradingSettings,
): Promise<{ counting: HandIn | undefined; older: readonly HandIn[]; warnings: string[] }> {
  const last = handIns.at(-1);
  const lastCounts = { counting: last, older: handIns.slice(0, -1), warnings: [] };
  const other = graded && last && (await workOf(last)).contentHash !== graded.contentHash && graded;
  // Looking for work unpacks archives, so it is skipped where there is nothing to choose from.
  if (!other && handIns.length === 1 && last?.submissions.length === 1) return lastCounts;
  const reasons = new Set<string>();
  const warningsFor = (originals: readonly string[]) =>
    [...reasons].map((why) => `${why} It does not replace the work in ${list(originals)}.`);
  for (const [index, { path, submissions: all }] of [...handIns.entries()].reverse()) {
    const submissions: StudentUpload[] = [];
    for (const each of all) {
      const why = await explainMissingWork(each, settings);
      if (why === undefined) submissions.push(each);
      else reasons.add(handIns.length > 1 ? `In ${path}, ${why}` : why);
    }
    if (submissions.length === 0) continue;
    // Canvas marks a late attempt in its name, so in one folder, it is another submission than the one on time.
    const lastId = lastAttachmentOf({ path, submissions });
    const outdated = submissions.filter((each) => lastAttachmentIn(each) < lastId);
    const counting = { path, submissions: submissions.filter((each) => !outdated.includes(each)) };
    const names = listOriginalNames(counting.submissions);
    const warnings = warningsFor(names);
    if (outdated.length > 0) {
      warnings.push(
        `It is unclear which submission is meant. ${list(names)} has the higher attachment ID in Canvas, so it was graded, and not ${list(listOriginalNames(outdated))}.`,
      );
    }
    return { counting, older: handIns.slice(0, index), warnings };
  }
  return other
    ? { counting: undefined, older: [], warnings: warningsFor(other.originals) }
    : lastCounts;
}

const workOf = async ({ submissions }: HandIn): Promise<StudentWork> => ({
  originals: listOriginalNames(submissions),
  contentHash: await hashContent(submissions),
});

const sayHandIn = ({ path, submissions }: HandIn) =>
  `${list(listOriginalNames(submissions))} in ${path}`;

/** Canvas counts its attachments upward. Each file is one, so a submission may have several. NaN if it has none. */
function lastAttachmentIn({ student, folder }: StudentUpload): number {
  if (student?.attachment === undefined) return NaN;
  const files = folder.items().filter((item) => item.kind === 'file');
  return Math.max(Number(student.attachment), ...files.map(({ attachment = 0 }) => attachment));
}

const lastAttachmentOf = ({ submissions }: HandIn) =>
  Math.max(...submissions.map(lastAttachmentIn));

/** A row that is unfinished, or that waits for another attempt, may still get points. */
const hasWork = ({ points, needsRetry, contentHash, gradingHash }: StoredRow): boolean =>
  points !== null || needsRetry === true || (contentHash !== undefined && !gradingHash);

/** With `--exec`, we don't know the language, so any other file may be the program. */
const documentEnding = /\.(txt|md|pdf|docx?|odt|rtf|html?|png|jpe?g)$/i;

/** Undefined if there is something to grade. It runs nothing. */
export async function explainMissingWork(
  { name, originals: [original = name], folder }: StudentUpload,
  { asked, commands }: GradingSettings,
): Promise<string | undefined> {
  const title = sanitizeLine(original);
  try {
    if (!commands) {
      await openSubmissionInFolder(title, folder, { ...asked, allowsUnsandboxed: false });
    } else {
      const { files } = await listSubmissionContents(folder);
      const isDocument = ({ file }: (typeof files)[number]) =>
        documentEnding.test(file.name) || unsupportedArchivePattern.test(file.name);
      if (files.every(isDocument)) return `${title} holds no program.`;
    }
    return undefined;
  } catch (error) {
    // If the fault is ours, grading it will say so.
    if (!(error instanceof SubmissionRefusedError) || error instanceof NotRunError) {
      return undefined;
    }
    return error instanceof NoWorkError
      ? error.message
      : `${title} cannot be graded. ${error.message}`;
  }
}

// No rule can always know which version of their work a student meant to have graded. So if a
// student lacks points, this file grades the versions that were "set aside" (older uploads, or
// copies such as `exercise (1).ts`), and tells the teacher if one earns more. It changes no grade.
//
// A "row" is the result of the version that counts. A "download" is a folder or zip file of
// submissions. A "part" is what is compared on its own, usually one chapter.

import { hash } from 'node:crypto';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { computeScore, sumPoints } from '../../../lib/grader/report/report.ts';
import { list } from '../../../lib/trace/format-values.ts';
import { gradeAndCloseSubmission } from '../capstone.ts';
import { resolveAssignmentPoints } from '../course/points.ts';
import type { StudentUpload } from '../intake/class-download.ts';
import { listSubmissionContents } from '../intake/contents.ts';
import type { Workers } from '../jobs/workers.ts';
import type { GradingScope } from '../submission/submissions.ts';
import type { Download } from './downloads.ts';
import type { GradingSettings } from './fingerprints.ts';
import { explainMissingWork } from './latest-work.ts';
import type { StoredRow } from './results-folder.ts';
import type { GradebookRow, SetAsideResult } from './summary.ts';
import type { OpenedUpload, SubmissionVersion } from './versions.ts';
import { listExecVersions, listSubmissionVersions } from './versions.ts';
import { isSameStudent } from './work-history.ts';

/**
 * The limit for each part, so a student costs at most this many more gradings of the assignment.
 */
const maxGradings = 3;

interface SetAsideContext extends GradingSettings {
  readonly workers: Workers;
  /** The downloads, oldest first. */
  readonly downloads: readonly Download[];
  /** The uploads that count, with the names of their rows. */
  readonly latest: readonly StudentUpload[];
  /** The rows of an earlier grading, whose `setAside` results may be reused. */
  readonly earlierRows: readonly StoredRow[];
}

interface Part {
  /** The name for the teacher, as in `03-voting` or `the capstone`. */
  readonly name: string;
  readonly scope: GradingScope;
  readonly maxPoints: number;
  /** What the version that counts earns in this part. */
  readonly countedPoints: number;
}

type Outcome = Pick<SetAsideResult, 'points' | 'whyNotTried'>;

/** Grades the student's other versions, in each part in which the row lacks points. */
export async function gradeSetAside(
  row: StoredRow,
  context: SetAsideContext,
): Promise<SetAsideResult[]> {
  const uploads = await openStudentUploads(row, context);

  // A row may be left from an earlier grading, whose download is not given this time. The versions
  // in that download can't be graded again, so the row keeps the results that it has for them.
  const isInDownloads = context.latest.some(({ name }) => name === row.name);
  let results = isInDownloads ? [] : [...(row.setAside ?? [])];

  for (const part of listParts(row, context)) {
    if (part.countedPoints >= part.maxPoints) continue;

    const versions = context.commands
      ? await listExecVersions(uploads)
      : await listSubmissionVersions(uploads, part.scope);
    const newResults = await gradeVersions(versions, { row, part, listed: results }, context);
    results = [...results, ...newResults];
  }
  return results;
}

function listParts(row: StoredRow, { asked, commands, course }: SetAsideContext): Part[] {
  // If the teacher has named no chapter, any chapter may be graded.
  const allChapters = asked.chapters.length > 0 ? asked.chapters : gradedChapters;
  const testPointsByChapter = resolveAssignmentPoints(allChapters, course.points).chapters;

  // The capstone, like a program for `--exec`, is one program for all that is graded.
  const isOneProgram = asked.isCapstone || commands !== undefined;
  const chaptersByPart = isOneProgram ? [allChapters] : allChapters.map((chapter) => [chapter]);

  return chaptersByPart.map((chapters) => {
    const names = chapters.map(({ name }) => name);
    const testPoints = names.flatMap((name) => [
      ...(testPointsByChapter.get(name)?.values() ?? []),
    ]);
    return {
      name: asked.isCapstone ? 'the capstone' : list(names),
      scope: { ...asked, chapters },
      maxPoints: sumPoints(testPoints),
      countedPoints: sumEarnedPoints(row, names),
    };
  });
}

function sumEarnedPoints({ byTest = {} }: GradebookRow, chapterNames: readonly string[]): number {
  const isInChapters = (testId: string) =>
    chapterNames.some((name) => testId.startsWith(`${name}/`));
  const tests = Object.entries(byTest).filter(([testId]) => isInChapters(testId));
  return sumPoints(tests.map(([, points]) => points));
}

/**
 * Tries the versions of one part in order, until one has full marks. It skips a version whose code
 * is that of the version that counts, or of a result that the row already has.
 */
async function gradeVersions(
  versions: readonly SubmissionVersion[],
  {
    row,
    part,
    listed: resultsSoFar,
  }: { row: StoredRow; part: Part; listed: readonly SetAsideResult[] },
  context: SetAsideContext,
): Promise<SetAsideResult[]> {
  const computeKey = ({ code }: SubmissionVersion) =>
    hash('sha256', JSON.stringify([row.gradingHash, row.toolVersion, part.name, code]));
  // `isGraded` marks the version that counts.
  const seenKeys = new Set([
    ...versions.filter(({ isGraded }) => isGraded).map(computeKey),
    ...resultsSoFar.map(({ key }) => key),
  ]);
  // An earlier grading may have tried the same version, whose points are then reused.
  const reusableResults = context.earlierRows
    .filter((earlierRow) => isSameStudent(earlierRow, row))
    .flatMap(({ setAside }) => setAside ?? []);

  const results: SetAsideResult[] = [];
  let openableCount = 0;
  for (const version of versions) {
    const key = computeKey(version);
    if (seenKeys.has(key)) continue;
    seenKeys.add(key);

    // Count before looking for an earlier result, so that reusing it does not raise the limit.
    const canBeOpened = version.open !== undefined;
    if (canBeOpened) openableCount++;

    const reusablePoints = reusableResults.find((result) => result.key === key)?.points;
    let outcome: Outcome;
    if (canBeOpened && openableCount > maxGradings) {
      outcome = { whyNotTried: `The grader tries at most ${maxGradings} other versions.` };
    } else if (reusablePoints !== undefined) {
      outcome = { points: reusablePoints };
    } else {
      outcome = await gradeVersion(version, part.scope, row.seed, context);
    }

    results.push({
      key,
      label: version.label,
      part: part.name,
      countedPoints: part.countedPoints,
      ...outcome,
    });
    if (outcome.points === part.maxPoints) break;
  }
  return results;
}

async function gradeVersion(
  { open, whyNotTried }: SubmissionVersion,
  asked: GradingScope,
  seed: number,
  { course, workers }: SetAsideContext,
): Promise<Outcome> {
  // The versions from listExecVersions can't be opened, and come without a reason.
  if (!open) return { whyNotTried: whyNotTried ?? 'With `--exec`, only one version is graded.' };

  try {
    const options = { course, workers, seed, skipTypes: true, runs: undefined };
    const report = await gradeAndCloseSubmission(await open(), asked, options);
    return { points: computeScore(report.tests).points };
  } catch (error) {
    // An error in work that doesn't count must not cost the class its gradebook.
    return { whyNotTried: error instanceof Error ? error.message : String(error) };
  }
}

/** Opens the upload that counts, and then the student's other uploads, newest download first. */
async function openStudentUploads(
  row: StoredRow,
  context: SetAsideContext,
): Promise<OpenedUpload[]> {
  const { commands, downloads, latest } = context;
  // A student may have several attempts that each get a row.
  const uploadsWithRows = latest.filter((upload) => isSameStudent(row, upload));
  const opened: OpenedUpload[] = [];

  const countedUpload = uploadsWithRows.find(({ name }) => name === row.name);
  if (countedUpload) {
    const files = await listFiles(countedUpload);
    opened.push({ ...countedUpload, label: 'the same submission', files, graded: row.files ?? [] });
  }

  for (const { path, handedIn } of downloads.toReversed()) {
    for (const upload of handedIn.filter((each) => isSameStudent(row, each))) {
      // An attempt that has a row of its own was not set aside.
      if (uploadsWithRows.some(({ folder }) => folder === upload.folder)) continue;
      // With `--exec`, each upload is reported as a version, so it must hold a program.
      if (commands && (await explainMissingWork(upload, context)) !== undefined) continue;

      const label = `${list(upload.originals)} in ${path}`;
      opened.push({ ...upload, label, files: await listFiles(upload), graded: undefined });
    }
  }
  return opened;
}

async function listFiles({ folder }: StudentUpload): Promise<OpenedUpload['files']> {
  // latest-work.ts reports an upload that can't be opened, when it chooses the work that counts.
  const { files } = await listSubmissionContents(folder).catch(() => ({ files: [] }));
  return files;
}

/** Returns the first lines of the "Please check" section of the output. */
export function describeSetAsideWork(rows: readonly StoredRow[]): string[] {
  const lines = [...rows.flatMap(describeBetterVersions), ...rows.flatMap(describeUntriedVersions)];
  if (lines.length === 0) return [];

  const concernsCanvas = rows.some(
    ({ student, setAside }) => student?.platform === 'canvas' && setAside?.length,
  );
  const advice = [
    "To make another version of a student's work count:",
    '1. Copy the submission that contains that version into a new folder. Do not rename the submission.',
    '2. If the copy has two versions of the file, delete the version that you do not want, and give its file name to the version that you want.',
    '3. Add any missing chapters or imported files to the copy.',
    '4. Run this command again, with the new folder added after the other downloads.',
  ];
  const canvasAdvice =
    "Canvas marks late files with LATE_ in their names. In the new folder, either all of a student's files must have LATE_, or none of them.";
  return [...lines, ...advice, ...(concernsCanvas ? [canvasAdvice] : [])];
}

function describeBetterVersions(row: GradebookRow): string[] {
  return listBetterVersions(row).map(({ part, label, points, countedPoints }) => {
    const counted = row.points === null ? 'has no grade' : `earns ${countedPoints}`;
    return `${row.name}: Another version of this student's work earns more points in ${part}. The version that is currently used ${counted}, but ${label} earns ${points}.`;
  });
}

/** Returns one line for each reason why versions were not graded. */
function describeUntriedVersions({ name, setAside = [] }: GradebookRow): string[] {
  const labelsByReason = new Map<string, Set<string>>();
  for (const { whyNotTried, label } of setAside) {
    if (whyNotTried === undefined) continue;
    const labels = labelsByReason.get(whyNotTried) ?? new Set<string>();
    labels.add(label);
    labelsByReason.set(whyNotTried, labels);
  }
  return [...labelsByReason].map(
    ([reason, labels]) =>
      `${name}: The grader did not try these other versions of this student's work: ${[...labels].join('; ')}. ${reason}`,
  );
}

/** Lists the best version of each part, if it earns more than the version that counts. */
function listBetterVersions({ setAside = [] }: GradebookRow): SetAsideResult[] {
  const bestFirst = setAside
    .filter(({ points, countedPoints }) => points !== undefined && points > countedPoints)
    .sort((one, other) => (other.points ?? 0) - (one.points ?? 0));
  const bestOfPart = (part: string) => bestFirst.find((result) => result.part === part);
  return bestFirst.filter((result) => result === bestOfPart(result.part));
}

/** Returns a reminder for the end of the output, where a teacher reads what to upload. */
export function formatBetterWorkReminder(rows: readonly GradebookRow[]): string {
  const names = rows.filter((row) => listBetterVersions(row).length > 0).map(({ name }) => name);
  return names.length > 0
    ? `Before you return the grades, see "Please check" above: another version of the work would earn more points for ${list(names)}.\n`
    : '';
}

// Grades the work that was set aside, and tells the teacher if it earns more. No rule can always know which work a student meant.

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

/** Of each chapter, so a student costs at most this many more gradings of the assignment. */
const maxGradings = 3;

interface Comparison extends GradingSettings {
  readonly workers: Workers;
  readonly downloads: readonly Download[];
  /** The submissions that count, with the names of their rows. */
  readonly latest: readonly StudentUpload[];
  /** The rows whose gradings may be reused. */
  readonly earlier: readonly StoredRow[];
}

/** The student's other work, in the chapters in which the row lacks points. */
export async function gradeSetAside(
  row: StoredRow,
  comparison: Comparison,
): Promise<SetAsideResult[]> {
  const { asked, commands, course, earlier, latest } = comparison;
  const handIns = await openHandIns(row, comparison);
  const known = earlier.flatMap((each) => (isSameStudent(each, row) && each.setAside) || []);
  // If the work that counts is in none of the downloads, what was found beside it still holds.
  const all = latest.some(({ name }) => name === row.name) ? [] : [...(row.setAside ?? [])];
  const wanted = asked.chapters.length > 0 ? asked.chapters : gradedChapters;
  const worth = resolveAssignmentPoints(wanted, course.points).chapters;
  for (const chapters of asked.isCapstone || commands ? [wanted] : wanted.map((each) => [each])) {
    const names = chapters.map(({ name }) => name);
    const part = asked.isCapstone ? 'the capstone' : list(names);
    const maxPoints = sumPoints(names.flatMap((name) => [...(worth.get(name)?.values() ?? [])]));
    const countedPoints = pointsIn(row, names);
    if (countedPoints >= maxPoints) continue;
    const only = { ...asked, chapters };
    const versions = await (commands
      ? listExecVersions(handIns)
      : listSubmissionVersions(handIns, only));
    const keyOf = ({ code }: SubmissionVersion) =>
      hash('sha256', JSON.stringify([row.gradingHash, row.toolVersion, part, code]));
    const graded = versions.filter(({ isGraded }) => isGraded).map(keyOf);
    let gradings = 0;
    for (const version of versions) {
      const key = keyOf(version);
      if (graded.includes(key) || all.some((each) => each.key === key)) continue;
      const points = known.find((each) => each.key === key)?.points;
      const outcome: Outcome =
        version.open && gradings === maxGradings
          ? { whyNotTried: `At most ${maxGradings} other versions are graded.` }
          : points === undefined
            ? await gradeVersion(version, only, row.seed, comparison)
            : { points };
      all.push({ key, label: version.label, part, countedPoints, ...outcome });
      if (version.open && gradings < maxGradings) gradings++;
      if (outcome.points === maxPoints) break;
    }
  }
  return all;
}

const pointsIn = ({ byTest = {} }: GradebookRow, chapters: readonly string[]) =>
  sumPoints(
    Object.entries(byTest).flatMap(([id, points]) =>
      chapters.some((name) => id.startsWith(`${name}/`)) ? points : [],
    ),
  );

/** Newest first. Another attempt that has a row of its own was not set aside. */
async function openHandIns(row: StoredRow, comparison: Comparison): Promise<OpenedUpload[]> {
  const { commands, downloads, latest } = comparison;
  const own = latest.filter((each) => isSameStudent(row, each));
  const counting = own.find(({ name }) => name === row.name);
  const opened: OpenedUpload[] = [];
  const open = async (handIn: StudentUpload, label: string, graded?: readonly string[]) => {
    // What can't be opened is reported where a hand-in is chosen.
    const { files } = await listSubmissionContents(handIn.folder).catch(() => ({ files: [] }));
    opened.push({ ...handIn, label, files, graded });
  };
  if (counting) await open(counting, 'the same submission', row.files ?? []);
  for (const { path, handedIn } of downloads.toReversed()) {
    for (const each of handedIn.filter((other) => isSameStudent(row, other))) {
      if (own.some(({ folder }) => folder === each.folder)) continue;
      if (commands && (await explainMissingWork(each, comparison)) !== undefined) continue;
      await open(each, `${list(each.originals)} in ${path}`);
    }
  }
  return opened;
}

type Outcome = Pick<SetAsideResult, 'points' | 'whyNotTried'>;

async function gradeVersion(
  { open, whyNotTried = 'With --exec, only one version is graded.' }: SubmissionVersion,
  asked: GradingScope,
  seed: number,
  { course, workers }: Comparison,
): Promise<Outcome> {
  if (!open) return { whyNotTried };
  try {
    const grading = { course, workers, seed, skipTypes: true, runs: undefined };
    return {
      points: computeScore((await gradeAndCloseSubmission(await open(), asked, grading)).tests)
        .points,
    };
  } catch (error) {
    // Work that doesn't count must not cost the class its gradebook.
    return { whyNotTried: error instanceof Error ? error.message : String(error) };
  }
}

/** The best version of each part, if it earns more than what counts. */
const betterWorkOf = ({ setAside = [] }: GradebookRow) =>
  setAside
    .filter(({ points = 0, countedPoints }) => points > countedPoints)
    .sort((one, other) => (other.points ?? 0) - (one.points ?? 0))
    .filter((each, _, all) => all.find(({ part }) => part === each.part) === each);

/** The first lines under "Please check". */
export function describeSetAsideWork(rows: readonly StoredRow[]): string[] {
  const better = rows.flatMap((row) =>
    betterWorkOf(row).map(({ part, label, points, countedPoints }) => {
      const counted = row.points === null ? 'has no grade' : `earns ${countedPoints}`;
      return `${row.name}: Other work earns more in ${part}. What counts ${counted}, but ${label} earns ${points}.`;
    }),
  );
  const untried = rows.flatMap(({ name, setAside = [] }) =>
    [...new Set(setAside.flatMap(({ whyNotTried }) => whyNotTried ?? []))].map((why) => {
      const labels = setAside.flatMap(({ whyNotTried, label }) =>
        whyNotTried === why ? label : [],
      );
      return `${name}: Other work was not tried: ${[...new Set(labels)].join('; ')}. ${why}`;
    }),
  );
  if (better.length + untried.length === 0) return [];
  const isCanvas = rows.some(
    ({ student, setAside }) => student?.platform === 'canvas' && setAside?.length,
  );
  const advice =
    'To make other work count, copy its submission into a new folder, under the same name. There, move the file that you want over its other version, if it has one, and add any chapter or imported file that is missing. Then add that folder to this command, as the last download.';
  const onCanvas =
    " Either all of a student's files there must have LATE_ in their names, or none.";
  return [...better, ...untried, isCanvas ? advice + onCanvas : advice];
}

/** For the end of the output, where a teacher reads what to upload. */
export function formatBetterWorkReminder(rows: readonly GradebookRow[]): string {
  const names = rows.filter((row) => betterWorkOf(row).length > 0).map(({ name }) => name);
  return names.length > 0
    ? `Before you return the grades, see "Please check": other work earns more for ${list(names)}.\n`
    : '';
}

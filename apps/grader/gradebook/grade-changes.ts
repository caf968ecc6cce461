// Tells the teacher whose grade has changed since the previous grading of a class, and why. A "row"
// is the stored result of one submission. Its `contentHash` identifies the student's work, and its
// `gradingHash` identifies the settings with which the work was graded.

import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { isSameStudent } from './work-history.ts';
import type { StoredRow } from './results-folder.ts';

/**
 * The kinds of change, in the order of the output. `removed` means that the row is gone, `lost`
 * that it had a grade and has none, `new` that it had none and has one, and `same` that new work
 * has earned the old grade.
 */
const kinds = ['removed', 'lost', 'fell', 'rose', 'new', 'same'] as const;

export interface GradeChange {
  readonly kind: (typeof kinds)[number];
  /** False if new work has the same grade as the old work. */
  readonly isOtherGrade: boolean;
  /** The line for the teacher, as in `ada: 12 → 20, because the work changed`. */
  readonly line: string;
}

export function listGradeChanges(
  oldRows: readonly StoredRow[],
  newRows: readonly StoredRow[],
): GradeChange[] {
  const { oldRowOf, removedRows } = pairRows(oldRows, newRows);
  const allRows = [...removedRows, ...newRows];

  const changes = removedRows.map((old) =>
    buildRemoval(chooseDisplayName(old, allRows), old, newRows),
  );
  for (const row of newRows) {
    const change = findChange(chooseDisplayName(row, allRows), oldRowOf.get(row), row);
    if (change) changes.push(change);
  }
  return changes.sort((one, other) => kinds.indexOf(one.kind) - kinds.indexOf(other.kind));
}

/** Pairs each new row with an old row of the same student, if one is left. */
function pairRows(oldRows: readonly StoredRow[], newRows: readonly StoredRow[]) {
  const unpaired = new Set(oldRows);
  const oldRowOf = new Map<StoredRow, StoredRow>();
  const pairWhere = (matches: (old: StoredRow, row: StoredRow) => boolean) => {
    for (const row of newRows.filter((each) => !oldRowOf.has(each))) {
      const old = [...unpaired].find((each) => matches(each, row));
      if (!old) continue;
      unpaired.delete(old);
      oldRowOf.set(row, old);
    }
  };

  // A student may have several rows, so the rows that have kept their name are paired first.
  pairWhere((old, row) => old.name === row.name && isSameStudent(old, row));
  pairWhere(isSameStudent);
  return { oldRowOf, removedRows: [...unpaired] };
}

/** Prefers the student's name to the row's name, unless several rows have that student's name. */
function chooseDisplayName({ name, student }: StoredRow, allRows: readonly StoredRow[]): string {
  if (!student?.name) return name;
  const rowsWithName = allRows.filter((row) => row.student?.name === student.name);
  return rowsWithName.length === 1 ? student.name : name;
}

function buildRemoval(name: string, old: StoredRow, newRows: readonly StoredRow[]): GradeChange {
  const reason = newRows.some((row) => isSameStudent(old, row))
    ? 'another submission from this student replaced it'
    : 'none of the downloads has work from this student';
  const line = `${name}: ${formatGrade(old)} → removed, because ${reason}`;
  return { kind: 'removed', isOtherGrade: true, line };
}

function formatGrade({ points, maxPoints }: StoredRow, showsMaximum = false): string {
  if (points === null) return 'no grade';
  return showsMaximum ? `${points} / ${maxPoints}` : String(points);
}

/** Returns undefined if both the work and the grade are the same. */
function findChange(
  name: string,
  old: StoredRow | undefined,
  row: StoredRow,
): GradeChange | undefined {
  const isNewWork = !old || hasWorkChanged(old, row);
  const workNote = isNewWork ? `. Now graded: ${row.originals?.join(', ')}` : '';

  // A grade is shown as `12 / 20` only if both rows have a maximum, and the two differ.
  const hasMaximumChanged = Boolean(
    old?.maxPoints && row.maxPoints && old.maxPoints !== row.maxPoints,
  );
  const oldGrade = old ? formatGrade(old, hasMaximumChanged) : 'no grade';
  const newGrade = formatGrade(row, hasMaximumChanged);
  if (oldGrade === newGrade) {
    if (!isNewWork) return undefined;
    return { kind: 'same', isOtherGrade: false, line: `${name}: ${newGrade}${workNote}` };
  }

  const cause = old ? `, ${describeCause(old, row)}` : '';
  const line = `${name}: ${oldGrade} → ${newGrade}${cause}${workNote}`;
  return { kind: kindOf(old, row), isOtherGrade: true, line };
}

/** Releases before 0.8.0 stored no hash of the work, so their work is taken to be unchanged. */
function hasWorkChanged(old: StoredRow, row: StoredRow): boolean {
  return old.contentHash !== undefined && old.contentHash !== row.contentHash;
}

function kindOf(old: StoredRow | undefined, { points, maxPoints }: StoredRow): GradeChange['kind'] {
  if (points === null) return 'lost';
  if (!old || old.points === null) return 'new';

  // This is `points / maxPoints < old.points / old.maxPoints`, without dividing by zero.
  const isSmallerShare = points * (old.maxPoints ?? 0) < old.points * (maxPoints ?? 0);
  // If the maximum has changed, points and share may disagree. A drop in either counts as a fall.
  return points < old.points || isSmallerShare ? 'fell' : 'rose';
}

function describeCause(old: StoredRow, row: StoredRow): string {
  // A row without this hash is from an earlier release, and the release is part of the settings.
  if (old.contentHash === undefined) {
    return 'because the settings or the grader changed, and possibly the work, too';
  }

  const haveSettingsChanged = old.gradingHash !== row.gradingHash || hasDataChanged(old, row);
  if (hasWorkChanged(old, row)) {
    return haveSettingsChanged
      ? 'because the work changed, and so did the settings or the grader'
      : 'because the work changed';
  }

  // For the same work, another version of Python or Go counts as a change of the grader.
  const hasToolChanged = old.toolVersion && row.toolVersion && old.toolVersion !== row.toolVersion;
  if (haveSettingsChanged || hasToolChanged) return 'because the settings or the grader changed';

  if (old.wasTooSlow) return 'because it timed out or was killed before';
  if (old.didNotFinish) return 'because it did not build, load, or finish before';
  return old.needsRetry
    ? 'because it could not be graded before'
    : 'although the work and the settings are the same';
}

/** Whether a file that the course's tests read in both gradings had another content. */
function hasDataChanged({ filesRead: old = {} }: StoredRow, { filesRead = {} }: StoredRow) {
  return Object.entries(filesRead).some(([path, hash]) => path in old && old[path] !== hash);
}

export function describeGradeChanges(changes: readonly GradeChange[]): string {
  const changed = formatLines(changes.filter(({ isOtherGrade }) => isOtherGrade));
  const unchanged = formatLines(changes.filter(({ isOtherGrade }) => !isOtherGrade));

  const text = changed ? `Grades that changed:\n${changed}` : 'No grade changed.\n';
  return unchanged ? `${text}Grades that stayed the same:\n${unchanged}` : text;
}

const formatLines = (changes: readonly GradeChange[]) =>
  changes.map(({ line }) => `  ${sanitizeLine(line, Infinity)}\n`).join('');

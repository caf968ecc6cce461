// Compares a class's rows with those of the grading before, and says whose grade has changed, and why.

import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { isSameStudent } from './work-history.ts';
import type { StoredRow } from './results-folder.ts';

/** In the order in which they are listed. */
const kinds = ['removed', 'lost', 'fell', 'rose', 'new', 'same'] as const;

export interface GradeChange {
  readonly kind: (typeof kinds)[number];
  /** False for new work with the grade of the old. */
  readonly isOtherGrade: boolean;
  readonly line: string;
}

export function listGradeChanges(
  before: readonly StoredRow[],
  after: readonly StoredRow[],
): GradeChange[] {
  // A student may have several rows, so those that have kept their name are paired first.
  const unpaired = new Set(before);
  const pairs = new Map<StoredRow, StoredRow>();
  for (const needsName of [true, false]) {
    for (const row of after.filter((each) => !pairs.has(each))) {
      const old = [...unpaired].find(
        (each) => (!needsName || each.name === row.name) && isSameStudent(each, row),
      );
      if (old && unpaired.delete(old)) pairs.set(row, old);
    }
  }
  const everybody = [...unpaired, ...after];
  const nameOf = ({ name, student }: StoredRow) =>
    student?.name && everybody.filter((each) => each.student?.name === student.name).length === 1
      ? student.name
      : name;
  const removals = [...unpaired].map((old): GradeChange => ({
    kind: 'removed',
    isOtherGrade: true,
    line: `${nameOf(old)}: ${gradeOf(old)} → removed, because ${
      after.some((row) => isSameStudent(old, row))
        ? 'other work of theirs has replaced it'
        : 'no download has anything of theirs'
    }`,
  }));
  return [
    ...removals,
    ...after.flatMap((row) => changeOf(nameOf(row), pairs.get(row), row) ?? []),
  ].sort((one, other) => kinds.indexOf(one.kind) - kinds.indexOf(other.kind));
}

const gradeOf = ({ points, maxPoints }: StoredRow, showsMaximum = false): string =>
  points === null ? 'no grade' : showsMaximum ? `${points} / ${maxPoints}` : String(points);

function changeOf(
  name: string,
  old: StoredRow | undefined,
  row: StoredRow,
): GradeChange | undefined {
  // Releases before 0.8.0 stored no hash of the work.
  const isNewWork = !old || (old.contentHash ?? row.contentHash) !== row.contentHash;
  const work = isNewWork ? `. Now graded: ${row.originals?.join(', ')}` : '';
  const showsMaximum = Boolean(old?.maxPoints && row.maxPoints && old.maxPoints !== row.maxPoints);
  const from = old ? gradeOf(old, showsMaximum) : 'no grade';
  const to = gradeOf(row, showsMaximum);
  if (from === to) {
    return isNewWork
      ? { kind: 'same', isOtherGrade: false, line: `${name}: ${to}${work}` }
      : undefined;
  }
  const line = `${name}: ${from} → ${to}${old ? `, ${causeOf(old, row, isNewWork)}` : ''}${work}`;
  return { kind: kindOf(old, row), isOtherGrade: true, line };
}

function kindOf(old: StoredRow | undefined, { points, maxPoints }: StoredRow): GradeChange['kind'] {
  if (points === null) return 'lost';
  if (!old || old.points === null) return 'new';
  const isSmallerShare = points * (old.maxPoints ?? 0) < old.points * (maxPoints ?? 0);
  return points < old.points || isSmallerShare ? 'fell' : 'rose';
}

function causeOf(old: StoredRow, row: StoredRow, isNewWork: boolean): string {
  if (old.contentHash === undefined) return 'because the settings changed, and perhaps the work';
  const isNewTool = old.toolVersion && row.toolVersion && old.toolVersion !== row.toolVersion;
  if (old.gradingHash !== row.gradingHash || (isNewTool && !isNewWork)) {
    return `because the ${isNewWork ? 'work and the ' : ''}settings changed`;
  }
  if (isNewWork) return 'because the work changed';
  return old.needsRetry
    ? 'because it could not be graded before'
    : 'although the work and the settings are the same';
}

export function describeGradeChanges(changes: readonly GradeChange[]): string {
  const linesOf = (isWanted: boolean) =>
    changes
      .filter(({ isOtherGrade }) => isOtherGrade === isWanted)
      .map(({ line }) => `  ${sanitizeLine(line, Infinity)}\n`)
      .join('');
  const [other, same] = [linesOf(true), linesOf(false)];
  return (
    (other ? `Grades that changed:\n${other}` : 'No grade changed.\n') +
    (same && `Grades that stay the same:\n${same}`)
  );
}

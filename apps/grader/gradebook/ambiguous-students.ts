// Finds the rows of a class that may share a student with another row, or may be no student at all.

import { list } from '../../../lib/trace/format-values.ts';
import { isWorkFolder } from '../intake/project.ts';
import type { StoredRow } from './results-folder.ts';

/** Canvas writes a name in lowercase, without spaces or punctuation. */
const lettersOf = (name: string) =>
  name
    .normalize()
    .toLowerCase()
    .replace(/[^\p{L}\d]/gu, '');

/** Work that came by mail has no ID, and two students may have one name, so the rows are not merged. */
function doubtsOnNamesakes(name: string, rows: readonly StoredRow[]): string[] {
  const others = rows.filter(
    ({ student }) => student?.name && lettersOf(student.name) === lettersOf(name),
  );
  if (others.length === 0) return [];
  const names = list(others.map((other) => other.name));
  return [
    `It is named like the student of ${names}, but counts as another student. If it replaces that work, enter its points by hand, after any upload.`,
  ];
}

/** Notes for "Please check". Rows with the very same ID are attempts, which have a note of their own. */
export function describeStudentAmbiguities(
  { name, student }: Pick<StoredRow, 'name' | 'student'>,
  rows: readonly StoredRow[],
): string[] {
  if (!student && isWorkFolder(name)) {
    return [
      'It is named like a part of a project, so it may be no student. Each download must have a file or folder for each student.',
    ];
  }
  if (!student) return doubtsOnNamesakes(name, rows);
  if (!student.id) return [];
  // Canvas gives a group the ID of one member, who can change. Gradescope lists all members.
  const isCanvas = student.platform === 'canvas';
  const members = student.id.split('; ').filter(Boolean);
  const others = rows.filter(({ student: other }) => {
    if (!other?.id || other.id === student.id || other.platform !== student.platform) return false;
    return isCanvas
      ? other.name !== '' && other.name === student.name
      : other.id.split('; ').some((id) => members.includes(id));
  });
  if (others.length === 0) return [];
  const names = list(others.map((other) => other.name));
  return [
    isCanvas
      ? `It has the same name in Canvas as ${names}, but another ID. If they are one group, delete the row that doesn't count from canvas.csv before you upload it.`
      : `It shares a student with ${names}. Enter the points of the one that counts on your platform.`,
  ];
}

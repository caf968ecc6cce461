// Warns the teacher about rows of the gradebook that may belong to the same student as another row,
// or to no student at all. A row is the result of one submission. It has a `student` if the course
// platform (such as Canvas or Gradescope) identified one, and otherwise just a name that was taken
// from the submitted file or folder.

import { list } from '../../../lib/trace/format-values.ts';
import type { Student } from '../intake/origin.ts';
import { isWorkFolder } from '../intake/project.ts';
import type { StoredRow } from './results-folder.ts';

/**
 * Returns the row's notes for the "Please check" section of the output. Rows with the very same ID
 * are several attempts of one student, and grade-all.ts has a note for those.
 */
export function describeStudentAmbiguities(
  { name, student }: Pick<StoredRow, 'name' | 'student'>,
  rows: readonly StoredRow[],
): string[] {
  if (!student && isWorkFolder(name)) {
    return [
      "This file or folder was treated as one student's submission, but its name suggests that it is only part of a project. Make sure that each download has a separate file or folder for each student.",
    ];
  }
  if (!student) return describeNamesakes(name, rows);
  if (!student.id) return [];

  const overlapping = rows.filter((row) => row.student && mayShareMember(student, row.student));
  if (overlapping.length === 0) return [];

  const names = list(overlapping.map((row) => row.name));
  return [
    student.platform === 'canvas'
      ? `This submission has the same name in Canvas as ${names}, but a different ID, so these submissions might be from the same group. If they are, open canvas.csv before you upload it, and delete each row that shouldn't count.`
      : `An author of this submission is also an author of ${names}. Decide which submission counts, and enter its points on your course platform.`,
  ];
}

/** A `Student` may stand for a group. This tells whether two with different IDs may overlap. */
function mayShareMember(group: Student, other: Student): boolean {
  if (!other.id || other.id === group.id) return false;
  if (other.platform !== group.platform) return false;

  // Canvas gives a group the ID of one member, who can change, so the group's name must decide.
  if (group.platform === 'canvas') return other.name !== '' && other.name === group.name;

  // For Gradescope, the ID lists all members, as in `101; 102`.
  const memberIds = group.id.split('; ').filter(Boolean);
  return other.id.split('; ').some((id) => memberIds.includes(id));
}

/**
 * Warns if a row without a student, such as work that came by email, is named like the student of
 * another row. The rows are not merged, because two students may have the same name.
 */
function describeNamesakes(rowName: string, rows: readonly StoredRow[]): string[] {
  const namesakes = rows.filter(
    ({ student }) => student?.name && normalizeName(student.name) === normalizeName(rowName),
  );
  if (namesakes.length === 0) return [];

  const names = list(namesakes.map((row) => row.name));
  return [
    `This submission's name matches the name of the student who submitted ${names}, but the grader treated it as a different student's work. If this submission should count instead, upload any other grades first, and then enter its points by hand.`,
  ];
}

/** Writes a name as Canvas does in its file names: `Doe, Jane` becomes `doejane`. */
const normalizeName = (name: string) =>
  name
    .normalize()
    .toLowerCase()
    .replace(/[^\p{L}\d]/gu, '');

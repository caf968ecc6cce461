// Chooses the title of the points column in the file for Canvas's gradebook, such as
// `Raft notebook: 03-voting`. Canvas finds an assignment by that title, so two assignments must not
// share a title, and regrading an assignment must not change it.

import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { gradedChapters } from '../../../chapters/chapters.ts';
import type { StoredRow } from './results-folder.ts';

const titlePrefix = 'Raft notebook';

/** Takes the class's results (its "rows") from the previous grading, and from this grading. */
export function chooseCanvasColumn(
  previousRows: readonly StoredRow[],
  rows: readonly StoredRow[],
): string {
  const gradedParts = formatGradedParts(rows);
  const isRegrading = gradedParts === formatGradedParts(previousRows);
  // Each row stores the title, except in releases up to 0.9.0, whose title was the bare prefix.
  if (isRegrading) return previousRows[0]?.column ?? titlePrefix;

  // Parentheses are avoided, because Canvas would take a number in them for the assignment's ID.
  return `${titlePrefix}: ${gradedParts}`;
}

/** Names what was graded, as in `03-voting`, `01-roles + 03-voting`, or `capstone`. */
function formatGradedParts(rows: readonly StoredRow[]): string {
  // A test's ID begins with its chapter, or with its milestone of the capstone: `03-voting/…`.
  const testIds = rows.flatMap(({ byTest = {} }) => Object.keys(byTest));
  const names = new Set(testIds.map((id) => id.slice(0, id.indexOf('/'))));

  // If all members of a group were graded, the group's name replaces their names.
  const groups = { capstone: milestones, 'all chapters': gradedChapters };
  for (const [groupName, members] of Object.entries(groups)) {
    if (!members.every(({ name }) => names.has(name))) continue;

    for (const { name } of members) names.delete(name);
    names.add(groupName);
  }
  return [...names].sort().join(' + ');
}

// Names the column of points in Canvas's gradebook. Canvas finds an assignment by that title, so two assignments must not share it.

import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { gradedChapters } from '../../../chapters/chapters.ts';
import type { StoredRow } from './results-folder.ts';

/** Up to 0.9.0, this was the whole title, and rows didn't store it. */
const prefix = 'Raft notebook';

/** While the same things are graded, the title stays, because a new one would make a second assignment. */
export function chooseCanvasColumn(
  before: readonly StoredRow[],
  after: readonly StoredRow[],
): string {
  const graded = sayGraded(after);
  return graded === sayGraded(before) ? (before[0]?.column ?? prefix) : `${prefix}: ${graded}`;
}

/** `03-voting`, or `capstone`. Canvas would take a number in parentheses for the assignment's ID. */
function sayGraded(rows: readonly StoredRow[]): string {
  const tests = rows.flatMap(({ byTest = {} }) => Object.keys(byTest));
  const names = new Set(tests.map((id) => id.slice(0, id.indexOf('/'))));
  const wholes = { capstone: milestones, 'all chapters': gradedChapters };
  for (const [whole, parts] of Object.entries(wholes)) {
    if (!parts.every(({ name }) => names.has(name))) continue;
    for (const { name } of parts) names.delete(name);
    names.add(whole);
  }
  return [...names].sort().join(' + ');
}

// What each test is worth: what chapters/points.json says, and for a choice of features our default.

import { join } from 'node:path';
import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import { buildPassingResult } from '../../../lib/grader/report/results.ts';
import { safetyTest, listGradedTests } from '../../../lib/grader/score/score.ts';
import type { PointsManifest } from '../../../lib/grader/report/manifest.ts';
import { validatePointsManifest, withTestNames } from '../../../lib/grader/report/manifest.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { readLenientJson } from '../../../lib/terminal/json-file.ts';
import { packageRoot } from '../../../lib/root.ts';

export const pointsFile = 'chapters/points.json';

export const readPointsManifest = (path: string, shownAs = path): PointsManifest =>
  validatePointsManifest(readLenientJson(path, shownAs), shownAs);

/** The points as our file has them. */
export const readDefaultPoints = (): PointsManifest =>
  readPointsManifest(join(packageRoot, pointsFile), pointsFile);

/** Safety is worth as much as everything else together. */
function usualPoints(assignment: Assignment): Map<string, number> {
  const tests = listGradedTests(assignment);
  return new Map(
    tests.map((test) => [test.name, test === safetyTest ? 5 * (tests.length - 1) : 5]),
  );
}

/** The points for these assignments. A test that is newer than a course's file is worth nothing, so its weights stay as written. */
export function resolveAssignmentPoints(
  assignments: readonly Assignment[],
  written = readDefaultPoints(),
): PointsManifest {
  const points = new Map(written.chapters);
  for (const assignment of assignments) {
    const listed = points.get(assignment.name) ?? (assignment.standsIn && usualPoints(assignment));
    if (!listed) continue;
    const newer = listGradedTests(assignment).filter(({ name }) => !listed.has(name));
    points.set(
      assignment.name,
      new Map([...listed, ...newer.map(({ name }) => [name, 0] as const)]),
    );
  }
  const ours = assignments.flatMap((each) =>
    listGradedTests(each).map((test) => buildPassingResult(each, test)),
  );
  return withTestNames({ ...written, chapters: points }, ours);
}

/** The file with every test. What it says already stays. */
export function generatePointsFiles(): Map<string, string> {
  const written = readDefaultPoints();
  const usual = chapters.map((chapter) => [chapter.name, usualPoints(chapter)] as const);
  const all = resolveAssignmentPoints(chapters, {
    ...written,
    chapters: new Map([...usual, ...written.chapters]),
  });
  const plain = [...all.chapters].map(([name, tests]) => [name, Object.fromEntries(tests)]);
  return new Map([[pointsFile, `${JSON.stringify(Object.fromEntries(plain), null, 2)}\n`]]);
}

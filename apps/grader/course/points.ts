// Decides how many points each test is worth. A manifest maps each assignment to its tests' points.
// It comes from a course's points.json, or from ours in chapters/. An assignment that it does not
// list, such as a list of features or an instructor's own chapter, gets default points.

import { join } from 'node:path';
import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import { buildPassingResult } from '../../../lib/grader/report/results.ts';
import type { GradedTest } from '../../../lib/grader/score/score.ts';
import { safetyTest, listGradedTests, listRubricTests } from '../../../lib/grader/score/score.ts';
import type { PointsManifest } from '../../../lib/grader/report/manifest.ts';
import { validatePointsManifest, withTestNames } from '../../../lib/grader/report/manifest.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { readLenientJson } from '../../../lib/terminal/json-file.ts';
import { packageRoot } from '../../../lib/files/root.ts';
import { addAttackPoints } from './attack-points.ts';

export const pointsFile = 'chapters/points.json';

export const readPointsManifest = (path: string, shownAs = path): PointsManifest =>
  validatePointsManifest(readLenientJson(path, shownAs), shownAs);

export const readDefaultPoints = (): PointsManifest =>
  readPointsManifest(join(packageRoot, pointsFile), pointsFile);

/** Each test is worth 5 points, except safety, which is worth as much as all others together. */
export function computeDefaultPoints(
  builtIn: readonly GradedTest[],
  courseTests: readonly string[] = [],
): Map<string, number> {
  // A course's test may have the name of an attack's test, which it then replaces.
  const names = [...new Set([...builtIn.map(({ name }) => name), ...courseTests])];
  return new Map(
    names.map((name) => [name, name === safetyTest.name ? 5 * (names.length - 1) : 5]),
  );
}

/**
 * Completes a manifest for these assignments. A test that the manifest leaves out, perhaps because
 * it is newer than the file, is worth 0, so that a course's weights stay as written. But if a
 * chapter lists no attack at all, the attacks get their points from the other built-in tests.
 */
export function resolveAssignmentPoints(
  assignments: readonly Assignment[],
  written = readDefaultPoints(),
): PointsManifest {
  const points = new Map(written.chapters);
  for (const assignment of assignments) {
    const listed = points.get(assignment.name) ?? computeDefaultPoints(listGradedTests(assignment));
    const withRubric = addUnlistedTests(listed, listRubricTests(assignment));
    const withAttacks = addAttackPoints(assignment, withRubric);
    points.set(assignment.name, addUnlistedTests(withAttacks, listGradedTests(assignment)));
  }

  // `withTestNames` reads the tests' names from results, so we make up a result for each test.
  const builtInTests = assignments.flatMap((each) =>
    listGradedTests(each).map((test) => buildPassingResult(each, test)),
  );
  return withTestNames({ ...written, chapters: points }, builtInTests);
}

function addUnlistedTests(listed: ReadonlyMap<string, number>, tests: readonly GradedTest[]) {
  const unlisted = tests.filter(({ name }) => !listed.has(name));
  return new Map([...listed, ...unlisted.map(({ name }) => [name, 0] as const)]);
}

/** Returns the text of chapters/points.json with all tests. Existing points are kept. */
export function generatePointsFiles(): Map<string, string> {
  const written = readDefaultPoints();
  // The attacks are left out here, because `addAttackPoints` gives them a share of these points.
  const defaults = chapters.map(
    (chapter) => [chapter.name, computeDefaultPoints(listRubricTests(chapter))] as const,
  );
  const all = resolveAssignmentPoints(chapters, {
    ...written,
    chapters: new Map([...defaults, ...written.chapters]),
  });
  const plain = [...all.chapters].map(([name, tests]) => [name, Object.fromEntries(tests)]);
  return new Map([[pointsFile, `${JSON.stringify(Object.fromEntries(plain), null, 2)}\n`]]);
}

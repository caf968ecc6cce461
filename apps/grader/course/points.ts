// What each test is worth: what chapters/points.json says, and for a choice of features our default.

import { join } from 'node:path';
import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import { passingResult } from '../../../lib/grader/report/results.ts';
import { safetyTest, testsOf } from '../../../lib/grader/score/score.ts';
import type { Manifest } from '../../../lib/grader/report/manifest.ts';
import { validatePointsManifest, withTestNames } from '../../../lib/grader/report/manifest.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { readJson } from '../../../lib/terminal/json-file.ts';
import { root } from '../../../lib/root.ts';

export const pointsFile = 'chapters/points.json';

export const manifestAt = (path: string, shownAs = path): Manifest =>
  validatePointsManifest(readJson(path, shownAs), shownAs);

/** The points as our file has them. */
export const manifest = (): Manifest => manifestAt(join(root, pointsFile), pointsFile);

/** Safety is worth as much as everything else together. */
function usualPoints(assignment: Assignment): Map<string, number> {
  const tests = testsOf(assignment);
  return new Map(
    tests.map((test) => [test.name, test === safetyTest ? 5 * (tests.length - 1) : 5]),
  );
}

/** The points for these assignments. A test that is newer than a course's file is worth nothing, so its weights stay as written. */
export function pointsFor(assignments: readonly Assignment[], written = manifest()): Manifest {
  const points = new Map(written.chapters);
  for (const assignment of assignments) {
    const listed = points.get(assignment.name) ?? (assignment.standsIn && usualPoints(assignment));
    if (!listed) continue;
    const newer = testsOf(assignment).filter(({ name }) => !listed.has(name));
    points.set(
      assignment.name,
      new Map([...listed, ...newer.map(({ name }) => [name, 0] as const)]),
    );
  }
  const ours = assignments.flatMap((each) =>
    testsOf(each).map((test) => passingResult(each, test)),
  );
  return withTestNames({ ...written, chapters: points }, ours);
}

/** The file with every test. What it says already stays. */
export function pointsFiles(): Map<string, string> {
  const written = manifest();
  const usual = chapters.map((chapter) => [chapter.name, usualPoints(chapter)] as const);
  const all = pointsFor(chapters, {
    ...written,
    chapters: new Map([...usual, ...written.chapters]),
  });
  const plain = [...all.chapters].map(([name, tests]) => [name, Object.fromEntries(tests)]);
  return new Map([[pointsFile, `${JSON.stringify(Object.fromEntries(plain), null, 2)}\n`]]);
}

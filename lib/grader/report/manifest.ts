// Turns test results into points. A manifest says how many points each test is worth. It also
// lists the tests that must run, so that a test without a result is reported as missing.

import { isRecord } from '../../node/canonical.ts';
import { UsageError } from '../../terminal/flags.ts';
import type { TestResult, UnscoredResult } from './report.ts';
import { isPassed } from './report.ts';

/** The points that each test is worth, by chapter and then by test, in the order of the file. */
export interface PointsManifest {
  /** The manifest's path, for messages. */
  readonly file: string;
  readonly chapters: ReadonlyMap<string, ReadonlyMap<string, number>>;
  /** Display names by test ID, for tests that never ran and so have no result to name them. */
  readonly names?: ReadonlyMap<string, string>;
}

export const withTestNames = (
  manifest: PointsManifest,
  tests: readonly Pick<TestResult, 'id' | 'name'>[],
): PointsManifest => ({
  ...manifest,
  names: new Map([...(manifest.names ?? []), ...tests.map(({ id, name }) => [id, name] as const)]),
});

/**
 * Reads points by chapter and test, such as `{ "03-voting": { "one-vote-a-term": 2 } }`. Throws
 * UsageError for any other shape.
 */
export function validatePointsManifest(value: unknown, file: string): PointsManifest {
  const entriesOf = (candidate: unknown, expected: string) => {
    if (isRecord(candidate)) return Object.entries(candidate);
    throw new UsageError(`${file}: expected ${expected}`);
  };

  const chapters = new Map<string, ReadonlyMap<string, number>>();
  for (const [chapter, tests] of entriesOf(value, 'an object whose keys are chapter names')) {
    const points = new Map<string, number>();
    for (const [test, worth] of entriesOf(
      tests,
      `"${chapter}" to be an object that maps test names to points`,
    )) {
      if (typeof worth !== 'number' || worth < 0) {
        const found = JSON.stringify(worth);
        throw new UsageError(
          `${file}: expected a number of points for ${chapter}/${test}, but got ${found}`,
        );
      }
      points.set(test, worth);
    }
    chapters.set(chapter, points);
  }
  return { file, chapters };
}

/**
 * Returns a scored result for every test that the manifest lists in these chapters, in the
 * manifest's order. A test without a result is `missing`. Throws if a chapter or a result is not
 * listed, or a test has two results, because then the manifest is out of date.
 */
export function assignPoints(
  manifest: PointsManifest,
  chapters: readonly string[],
  results: readonly UnscoredResult[],
): TestResult[] {
  const resultsById = new Map(results.map((result) => [result.id, result]));
  if (resultsById.size < results.length) throw new Error('expected one result for each test');

  const scored: TestResult[] = [];
  for (const [chapter, tests] of manifest.chapters) {
    if (!chapters.includes(chapter)) continue;
    for (const [test, maxPoints] of tests) {
      const id = `${chapter}/${test}`;
      const result =
        resultsById.get(id) ?? buildMissingResult(id, chapter, manifest.names?.get(id));
      scored.push({ ...result, points: isPassed(result) ? maxPoints : 0, maxPoints });
    }
  }

  const listedIds = new Set(scored.map(({ id }) => id));
  const unlisted = [
    ...chapters.filter((chapter) => !manifest.chapters.has(chapter)),
    ...results.map(({ id }) => id).filter((id) => !listedIds.has(id)),
  ];
  if (unlisted.length > 0) {
    throw new Error(`The file ${manifest.file} has no entry for ${unlisted.join(', ')}`);
  }
  return scored;
}

const buildMissingResult = (
  id: string,
  chapter: string,
  name = formatTestName(id),
): UnscoredResult => ({
  id,
  name,
  chapter,
  status: 'missing',
  verdict: 'never ran',
  details: '',
  milliseconds: 0,
});

/** A test's display name: `03-voting/one-vote-a-term` is `Voting: one vote a term`. */
export function formatTestName(id: string): string {
  const [chapter = '', test = ''] = id.split('/');
  return `${formatChapterName(chapter)}: ${test.replaceAll('-', ' ')}`;
}

/** A chapter's display name: `05-conflict-backoff` is `Conflict backoff`. */
export function formatChapterName(chapter: string): string {
  const topic = chapter.replaceAll('-', ' ').replace(/^\d+ /, '');
  return `${topic.charAt(0).toUpperCase()}${topic.slice(1)}`;
}

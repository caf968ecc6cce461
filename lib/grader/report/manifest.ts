// The manifest: how many points each test is worth, and which tests must have run.

import { isRecord } from '../../node/canonical.ts';
import { UsageError } from '../../terminal/flags.ts';
import type { TestResult } from './report.ts';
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

/** The result of a test that ran. What it is worth is for the manifest to say. */
export type UnscoredResult = Omit<TestResult, 'points' | 'maxPoints'>;

/** Reads `{ "03-voting": { "one-vote-a-term": 2 } }`: chapter, test, points. Throws UsageError if it is anything else. */
export function validatePointsManifest(value: unknown, file: string): PointsManifest {
  const entriesOf = (each: unknown, what: string) => {
    if (isRecord(each)) return Object.entries(each);
    throw new UsageError(`${file}: expected ${what}`);
  };
  const chapters = new Map<string, ReadonlyMap<string, number>>();
  for (const [chapter, tests] of entriesOf(value, 'an object with chapters')) {
    const points = new Map<string, number>();
    for (const [test, worth] of entriesOf(tests, `an object with the tests of ${chapter}`)) {
      if (typeof worth !== 'number' || worth < 0) {
        const found = JSON.stringify(worth);
        throw new UsageError(
          `${file}: expected a number of points for ${chapter}/${test}, not ${found}`,
        );
      }
      points.set(test, worth);
    }
    chapters.set(chapter, points);
  }
  return { file, chapters };
}

/**
 * One result for every test that the manifest lists in these chapters, in its order, with points. A test without a
 * result is `missing`. Throws when a chapter or a result is not listed, or a test has two results: then the manifest
 * is out of date.
 */
export function assignPoints(
  manifest: PointsManifest,
  chapters: readonly string[],
  results: readonly UnscoredResult[],
): TestResult[] {
  const found = new Map(results.map((result) => [result.id, result]));
  if (found.size < results.length) throw new Error('expected one result for each test');
  const settled = [...manifest.chapters]
    .filter(([chapter]) => chapters.includes(chapter))
    .flatMap(([chapter, tests]) =>
      [...tests].map(([test, worth]) => {
        const id = `${chapter}/${test}`;
        return scored(found.get(id) ?? neverRan(id, chapter, manifest.names?.get(id)), worth);
      }),
    );
  const unlisted = [
    ...chapters.filter((chapter) => !manifest.chapters.has(chapter)),
    ...unlistedIn(settled, results),
  ];
  if (unlisted.length > 0) {
    throw new Error(`${manifest.file}: expected it to list ${unlisted.join(', ')}`);
  }
  return settled;
}

function unlistedIn(settled: readonly TestResult[], results: readonly UnscoredResult[]): string[] {
  const listed = new Set(settled.map(({ id }) => id));
  return results.map(({ id }) => id).filter((id) => !listed.has(id));
}

/** In floating point, 1 - 4/5 is a little less than 0.2, which must not cost a hundredth. */
const roundingError = 1e-6;

function earned(worth: number, result: UnscoredResult): number {
  if (result.share === undefined) return isPassed(result) ? worth : 0;
  return Math.floor(100 * result.share * worth + roundingError) / 100;
}

const scored = (result: UnscoredResult, worth: number): TestResult => ({
  ...result,
  points: earned(worth, result),
  maxPoints: worth,
});

const neverRan = (id: string, chapter: string, name = formatTestName(id)): UnscoredResult => ({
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

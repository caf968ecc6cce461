// Arranges a chapter's tests so that a student can see where the points come from. First come the
// tests that stand by themselves, such as the first goal and a course's own tests. Then the
// attacks, and then `safety` with the tests that need it. Each of those two sections has a heading
// with its total. In a section, the tests that only wait for something else come last, under a
// caption, so that they don't read as further mistakes.

import { safetyTest } from '../score/score.ts';
import type { TestResult } from './report.ts';
import { formatScore, isWaiting } from './report.ts';

export interface Section {
  /** Such as `Attacks: 10 of 12 points`. The tests that stand by themselves have no heading. */
  readonly heading?: string;
  /** The tests, in groups. No group is empty. */
  readonly groups: readonly TestGroup[];
}

interface TestGroup {
  /** Says what these tests wait for. The tests that have a result of their own have no caption. */
  readonly caption?: string;
  readonly tests: readonly TestResult[];
}

/** Returns the sections that have tests. `safety` leads its section, since the others need it. */
export function splitIntoSections(chapterTests: readonly TestResult[]): Section[] {
  const testsIn = (wanted: TestResult['section']) =>
    chapterTests.filter(({ section }) => section === wanted);
  const withHeading = (title: string, tests: readonly TestResult[]): Section => ({
    heading: `${title}: ${formatScore(tests)}`,
    groups: groupByWaiting(tests),
  });

  const safetyFirst = testsIn('safety').toSorted(
    (one, other) => Number(isSafetyResult(other)) - Number(isSafetyResult(one)),
  );
  const sections = [
    { groups: withoutEmpty([{ tests: testsIn(undefined) }]) },
    withHeading('Attacks', testsIn('attacks')),
    withHeading('Safety, and the tests that need it', safetyFirst),
  ];
  return sections.filter(({ groups }) => groups.length > 0);
}

function groupByWaiting(tests: readonly TestResult[]): TestGroup[] {
  return withoutEmpty([
    // A test that waits for a goal names that goal in its verdict, and so needs no caption.
    { tests: tests.filter((test) => !test.waitsForTodo && !test.waitsForSafety) },
    {
      caption: 'Waiting for rules that are not written yet:',
      tests: tests.filter((test) => test.waitsForTodo),
    },
    {
      caption: 'Waiting for the safety test to pass:',
      tests: tests.filter((test) => test.waitsForSafety && !test.waitsForTodo),
    },
  ]);
}

const withoutEmpty = (groups: readonly TestGroup[]) =>
  groups.filter(({ tests }) => tests.length > 0);

/**
 * Whether a list can leave out a test's verdict. An attack that waits for `safety` keeps it, since
 * it says why, and the tests of the whole node keep the list of unwritten rules.
 */
export function isExplainedByCaption({
  section,
  waitsForSafety,
  waitsForTodo,
}: TestResult): boolean {
  if (section === 'safety') return waitsForSafety === true;
  return section === 'attacks' && waitsForTodo === true;
}

/** The tests in the order in which the sections show them. */
export const listTestsInOrder = (sections: readonly Section[]): TestResult[] =>
  sections.flatMap(({ groups }) => groups).flatMap(({ tests }) => tests);

const isSafetyResult = ({ id, chapter }: TestResult) => id === `${chapter}/${safetyTest.name}`;

/** Sums up the tests that only wait, if any, so that they don't pass for mistakes. */
export function describeWaitingTests(tests: readonly TestResult[]): string[] {
  const count = tests.filter(isWaiting).length;
  if (count === 0) return [];
  return [`${count === 1 ? '1 test is' : `${count} tests are`} only waiting, with no points yet.`];
}

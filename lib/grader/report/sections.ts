// Arranges a chapter's tests so that a student can see where the points come from. First come the
// tests that stand by themselves, such as the first goal and a course's own tests. Then the attacks
// (scripted runs that each target one rule), and then `safety` with the tests that need it. Each of
// those two sections has a heading with its total.

import { safetyTest } from '../score/score.ts';
import type { TestResult } from './report.ts';
import { formatScore } from './report.ts';

export interface Section {
  /** Such as `Attacks: 10 of 12 points`. The tests that stand by themselves have no heading. */
  readonly heading?: string;
  readonly tests: readonly TestResult[];
}

/** Returns the sections that have tests. `safety` leads its section, since the others need it. */
export function splitIntoSections(chapterTests: readonly TestResult[]): Section[] {
  const testsIn = (wanted: TestResult['section']) =>
    chapterTests.filter(({ section }) => section === wanted);
  const withHeading = (title: string, tests: readonly TestResult[]): Section => ({
    heading: `${title}: ${formatScore(tests)}`,
    tests,
  });

  const safetyFirst = testsIn('safety').toSorted(
    (one, other) => Number(isSafetyResult(other)) - Number(isSafetyResult(one)),
  );
  const sections = [
    { tests: testsIn(undefined) },
    withHeading('Attacks', testsIn('attacks')),
    withHeading('Safety, and the tests that need it', safetyFirst),
  ];
  return sections.filter(({ tests }) => tests.length > 0);
}

const isSafetyResult = ({ id, chapter }: TestResult) => id === `${chapter}/${safetyTest.name}`;

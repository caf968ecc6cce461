// The note that tells a student how attacks have earned partial credit.

import type { AttackResult } from '../../exercise/attack-progress.ts';
import { countSurvived } from '../../exercise/attack-progress.ts';
import type { TestResult } from './report.ts';
import { isPassed } from './report.ts';

/** The fraction is `computeAttackCredit`. It says "built-in" because a course's own tests earn all or nothing. */
export function describePartialCredit(attacks: readonly AttackResult[]): string {
  const survived = countSurvived(attacks);
  return `The node survives ${survived} of ${attacks.length} attacks. The safety test counts as one more; until it passes, every other built-in test earns ${survived}/${attacks.length + 1} of its points, pass or fail.`;
}

/** If a course hides `safety`, another test carries that note. Some formats show only the notes on a failure. */
export function copyPartialCreditToVisibleTest(
  tests: readonly TestResult[],
): readonly TestResult[] {
  const credit = new Map<TestResult | undefined, readonly string[]>();
  for (const hidden of tests.filter(({ attacks, visibility }) => attacks && visibility)) {
    const shown = tests.filter(
      ({ chapter, share, visibility }) =>
        chapter === hidden.chapter && share !== undefined && !visibility,
    );
    const carrier = shown.find((test) => !isPassed(test)) ?? shown[0];
    credit.set(carrier, splitOffPartialCredit([hidden]).credit);
  }
  return tests.map((test) => {
    const more = credit.get(test) ?? [];
    return more.length > 0 ? { ...test, notes: [...(test.notes ?? []), ...more] } : test;
  });
}

/** Takes that note away from `safety`, for a format that can show it above the points that it explains. */
export function splitOffPartialCredit(tests: readonly TestResult[]): {
  readonly credit: readonly string[];
  readonly tests: readonly TestResult[];
} {
  const credit = tests.flatMap(({ attacks, notes = [] }) =>
    attacks ? notes.filter((note) => note === describePartialCredit(attacks)) : [],
  );
  return {
    credit,
    tests: tests.map((test) =>
      test.notes ? { ...test, notes: test.notes.filter((note) => !credit.includes(note)) } : test,
    ),
  };
}

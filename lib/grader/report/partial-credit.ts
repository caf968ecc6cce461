// While a node fails the `safety` test, the other built-in tests earn partial credit for the
// attacks (scripted runs against one rule) that it survives. This file words the note that explains
// those points, and moves it to where a student will see it. The note starts out on the `safety`
// result, which is the one that has `attacks`.

import type { AttackResult } from '../../exercise/attack-progress.ts';
import { countSurvived } from '../../exercise/attack-progress.ts';
import type { TestResult } from './report.ts';
import { isPassed } from './report.ts';

/**
 * The fraction must match `computeAttackCredit`. The note says "built-in" because a course's own
 * tests earn all or nothing.
 */
export function describePartialCredit(attacks: readonly AttackResult[]): string {
  const survived = countSurvived(attacks);
  const total = attacks.length + 1;
  return `The node survives ${survived} of ${attacks.length} attacks. It does not pass the safety test yet, so it gets partial credit: each of the other built-in tests earns ${survived}/${total} of its points, whether that test passes or fails. The denominator, ${total}, counts the ${attacks.length} attacks plus the safety test.`;
}

const isSafetyResult = ({ attacks }: TestResult) => Boolean(attacks);

/** A test has a `visibility` only if a course hides it. */
const isHidden = ({ visibility }: TestResult) => Boolean(visibility);

const getsPartialCredit = ({ share }: TestResult) => share !== undefined;

/** Notes are plain strings, so the note is recognized by wording it again. */
const listCreditNotes = ({ attacks, notes = [] }: TestResult): string[] =>
  attacks ? notes.filter((note) => note === describePartialCredit(attacks)) : [];

/** If a course hides `safety`, copies the note to a visible test that gets partial credit. */
export function copyPartialCreditToVisibleTest(
  tests: readonly TestResult[],
): readonly TestResult[] {
  const notesByCarrier = new Map<TestResult, readonly string[]>();
  for (const safety of tests.filter(isSafetyResult).filter(isHidden)) {
    const candidates = tests.filter(
      (test) => test.chapter === safety.chapter && getsPartialCredit(test) && !isHidden(test),
    );
    // A failed test is preferred, because some formats show notes only on failures.
    const carrier = candidates.find((test) => !isPassed(test)) ?? candidates[0];
    if (carrier) notesByCarrier.set(carrier, listCreditNotes(safety));
  }

  return tests.map((test) => {
    const copied = notesByCarrier.get(test) ?? [];
    return copied.length > 0 ? { ...test, notes: [...(test.notes ?? []), ...copied] } : test;
  });
}

/** Separates the note from the tests, so that a format can show it above their points. */
export function splitOffPartialCredit(tests: readonly TestResult[]): {
  readonly credit: readonly string[];
  readonly tests: readonly TestResult[];
} {
  const credit = tests.flatMap(listCreditNotes);
  return {
    credit,
    tests: tests.map((test) =>
      test.notes ? { ...test, notes: test.notes.filter((note) => !credit.includes(note)) } : test,
    ),
  };
}

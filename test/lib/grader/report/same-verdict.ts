// Checks an output format against every sample report: whoever reads the output must count the
// same passes, failures, and points as the report has.

import { isPassed, computeScore } from '../../../../lib/grader/report/report.ts';
import type { Report } from '../../../../lib/grader/report/report.ts';
import { everyReport } from './reports.ts';

/** The totals that a reader finds in the output. `failed` includes tests that never ran. */
interface Seen {
  readonly passed: number;
  readonly failed: number;
  readonly points: number;
  readonly maxPoints: number;
}

function countTotals({ tests }: Report): Seen {
  const passed = tests.filter(isPassed).length;
  return { passed, failed: tests.length - passed, ...computeScore(tests) };
}

const roundToThousandth = (value: number): number => Math.round(value * 1000) / 1000;

/** Formats totals as `[passed,failed,points,maxPoints]`. */
const formatTotals = ({ passed, failed, points, maxPoints }: Seen): string =>
  JSON.stringify([passed, failed, roundToThousandth(points), roundToThousandth(maxPoints)]);

/**
 * `read` formats a report, parses the output, and returns the totals that it finds there. The
 * result has a message for each sample for which `read` throws, or returns the wrong totals.
 */
export function listMisreadReports(read: (report: Report) => Seen): string[] {
  return everyReport.flatMap(([name, report]) => {
    const expected = formatTotals(countTotals(report));

    let seen: string;
    try {
      seen = formatTotals(read(report));
    } catch (error) {
      seen = String(error);
    }

    return seen === expected ? [] : [`${name}: ${seen} instead of ${expected}`];
  });
}

// Grading a Raft node that keeps crashing may take minutes, and an unsafe capstone goes on through
// its later milestones. So that its author need not wait for the points, this prints the first
// crash or unsafe milestone as soon as it is known.

import { layOutProblem } from '../../../lib/grader/render/screen.ts';
import { findMainFailure, redactHiddenTests } from '../../../lib/grader/report/report.ts';
import { quoteBehindBar } from '../../../lib/grader/report/text.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';
import type { GradingOptions } from '../../grader/grade.ts';

const viewport = { columns: 80, rows: 12 };

/** Prints only to a terminal, so that a file or a pipe gets nothing but the final result. */
export function createFirstProblemPrinter(): Pick<GradingOptions, 'onCrash' | 'onUnreachedStage'> {
  if (!process.stdout.isTTY) return {};

  let isShown = false;
  function printIfFirst(lines: readonly string[]): void {
    if (isShown) return;
    isShown = true;

    console.log(
      [...lines, '', 'Still calculating the score. Press Ctrl-C to stop.', ''].join('\n'),
    );
  }

  return {
    onCrash(crash) {
      printIfFirst(layOutProblem('✗', crash, viewport).map(stripStyles));
    },
    onUnreachedStage({ title }, report) {
      const verdict = findMainFailure(redactHiddenTests(report).tests)?.verdict;
      if (verdict) printIfFirst([`✗ ${title}`, ...quoteBehindBar(verdict)]);
    },
  };
}

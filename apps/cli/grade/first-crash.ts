// Grading a Raft node that keeps crashing may take minutes. So that its author need not wait for
// the points, this prints the first crash as soon as it happens.

import { layOutProblem } from '../../../lib/grader/render/screen.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';
import type { JobObserver } from '../../grader/jobs/workers.ts';

const viewport = { columns: 80, rows: 12 };

/** Prints only to a terminal, so that a file or a pipe gets nothing but the final result. */
export function createFirstCrashPrinter(): Pick<JobObserver, 'onCrash'> {
  if (!process.stdout.isTTY) return {};

  let isShown = false;
  return {
    onCrash(crash) {
      if (isShown) return;
      isShown = true;

      const lines = layOutProblem('✗', crash, viewport).map(stripStyles);
      console.log(
        [...lines, '', 'Still calculating the score. Press Ctrl-C to stop.', ''].join('\n'),
      );
    },
  };
}

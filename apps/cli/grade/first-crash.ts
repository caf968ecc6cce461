// Shows the first crash of a grading at once, because the points of a node that keeps crashing may take minutes.

import { layOutProblem } from '../../../lib/grader/render/screen.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';
import type { JobObserver } from '../../grader/jobs/workers.ts';

const room = { columns: 80, rows: 12 };

/** A file or a pipe gets only the verdict. */
export function createFirstCrashPrinter(): Pick<JobObserver, 'onCrash'> {
  if (!process.stdout.isTTY) return {};
  let isShown = false;
  return {
    onCrash(crash) {
      if (isShown) return;
      isShown = true;
      const lines = layOutProblem('✗', crash, room).map(stripStyles);
      console.log([...lines, '', 'Still counting the points. Ctrl+C stops.', ''].join('\n'));
    },
  };
}

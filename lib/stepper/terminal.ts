// The stepper on a real terminal.

import { openFullScreen } from '../terminal/full-screen.ts';
import { wrapToColumns } from '../terminal/text.ts';
import { saveRun } from './save.ts';
import type { StepperSession } from './session.ts';
import { pasteInSession, pressInSession } from './session.ts';
import { drawSessionScreen } from './session-screen.ts';
import type { InteractiveRuns } from './interactive-run.ts';

/** The header and the footer take up to four rows, and one line of the previous page stays in view. */
const rowsKeptByPaging = 5;

/** Steps through the stages, and wherever their exits lead, until the reader quits, or the input ends. */
export function stepThrough(stages: InteractiveRuns, first: StepperSession): Promise<void> {
  let session = first;
  let maxScroll = 0;
  let pageLines = 1;
  return new Promise((resolve) => {
    const show = (next: StepperSession) => {
      session = next;
      const { exit } = session;
      if (!exit) return terminal.draw();
      terminal.close();
      if (exit !== 'quit') return resolve(exit.open());
      if (stages.farewell) {
        process.stdout.write(`${wrapToColumns(stages.farewell, 80).join('\n')}\n`);
      }
      resolve();
    };
    const terminal = openFullScreen(
      (size) => {
        const screen = drawSessionScreen(session, stages, size);
        maxScroll = screen.maxScroll;
        pageLines = size.rows - rowsKeptByPaging;
        return screen.lines;
      },
      (key) =>
        show(pressInSession(session, key, { ...stages, save: saveRun }, maxScroll, pageLines)),
      (text) => show(pasteInSession(session, text)),
    );
  });
}

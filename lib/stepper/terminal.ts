// Connects the stepper, which shows a simulated run step by step, to a real terminal. All of the
// stepper's state is in an immutable session. This file holds the current session, replaces it
// after each key press, and redraws the screen.

import type { TerminalSize } from '../terminal/full-screen.ts';
import { openFullScreen } from '../terminal/full-screen.ts';
import { wrapToColumns } from '../terminal/text.ts';
import { saveRun } from './save.ts';
import type { StepperSession } from './session.ts';
import { pasteInSession, pressInSession } from './session.ts';
import { drawSessionScreen } from './session-screen.ts';
import type { InteractiveRuns } from './interactive-run.ts';

/** The header and footer take up to four rows, and one line of the previous page stays in view. */
const rowsKeptByPaging = 5;

/**
 * Lets the reader step through the runs, and through any part of the book that they go on to.
 * The promise resolves when the reader quits, or when the input ends.
 */
export function stepThrough(runs: InteractiveRuns, initial: StepperSession): Promise<void> {
  let session = initial;

  // How far the keys scroll depends on the screen that was drawn last.
  let maxScroll = 0;
  let pageLines = 1;

  return new Promise((resolve) => {
    const show = (next: StepperSession) => {
      session = next;
      const { exit } = session;
      if (!exit) return terminal.draw();

      terminal.close();
      if (exit !== 'quit') return resolve(exit.open());

      if (runs.farewell) process.stdout.write(`${wrapToColumns(runs.farewell, 80).join('\n')}\n`);
      resolve();
    };

    const render = (size: TerminalSize) => {
      const screen = drawSessionScreen(session, runs, size);
      maxScroll = screen.maxScroll;
      pageLines = size.rows - rowsKeptByPaging;
      return screen.lines;
    };
    const onKey = (key: string) =>
      show(pressInSession(session, key, { ...runs, save: saveRun }, maxScroll, pageLines));
    const onPaste = (text: string) => show(pasteInSession(session, text));

    const terminal = openFullScreen(render, onKey, onPaste);
  });
}

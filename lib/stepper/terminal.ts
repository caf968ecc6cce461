// The stepper on a real terminal.

import { fullScreen } from '../terminal/full-screen.ts';
import { wrap } from '../terminal/text.ts';
import { saveRun } from './save.ts';
import type { Session } from './session.ts';
import { pasteIn, pressIn } from './session.ts';
import { sessionScreen } from './session-screen.ts';
import type { Stages } from './stage.ts';

/** The header and the footer take up to four rows, and one line of the previous page stays in view. */
const rowsKeptByPaging = 5;

/** Steps through the stages, and wherever their exits lead, until the reader quits, or the input ends. */
export function stepThrough(stages: Stages, first: Session): Promise<void> {
  let session = first;
  let maxScroll = 0;
  let pageLines = 1;
  return new Promise((resolve) => {
    const show = (next: Session) => {
      session = next;
      const { exit } = session;
      if (!exit) return terminal.draw();
      terminal.close();
      if (exit !== 'quit') return resolve(exit.open());
      if (stages.farewell) process.stdout.write(`${wrap(stages.farewell, 80).join('\n')}\n`);
      resolve();
    };
    const terminal = fullScreen(
      (size) => {
        const screen = sessionScreen(session, stages, size);
        maxScroll = screen.maxScroll;
        pageLines = size.rows - rowsKeptByPaging;
        return screen.lines;
      },
      (key) => show(pressIn(session, key, { ...stages, save: saveRun }, maxScroll, pageLines)),
      (text) => show(pasteIn(session, text)),
    );
  });
}

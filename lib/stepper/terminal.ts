// The stepper on a real terminal.

import { fullScreen } from '../terminal/full-screen.ts';
import { saveRun } from './save.ts';
import type { Session } from './session.ts';
import { pressIn, quits } from './session.ts';
import { sessionScreen } from './session-screen.ts';
import type { Stages } from './stage.ts';

/** Steps through the stages until the reader quits, or the input ends. */
export function stepThrough(stages: Stages, first: Session): Promise<void> {
  let session = first;
  let maxScroll = 0;
  return new Promise((resolve) => {
    const terminal = fullScreen(
      (size) => {
        const screen = sessionScreen(session, stages.count, size);
        maxScroll = screen.maxScroll;
        return screen.lines;
      },
      (key) => {
        if (quits(session, key)) return resolve(terminal.close());
        session = pressIn(session, key, { ...stages, save: saveRun }, maxScroll);
        terminal.draw();
      },
    );
  });
}

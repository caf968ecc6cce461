// Measures how long the stepper takes from a key to its next screen, at each turning point of the chapters' runs.

import { chapters } from '../../chapters/chapters.ts';
import { recordScenario } from '../../lib/chapter/scenario.ts';
import { createStepperView } from '../../lib/stepper/keys.ts';
import { buildLoadedRun } from '../../lib/stepper/loaded-run.ts';
import { pressInSession, createStepperSession } from '../../lib/stepper/session.ts';
import { drawSessionScreen } from '../../lib/stepper/session-screen.ts';
import { makeRunInteractive } from '../../lib/stepper/interactive-run.ts';

/** They step, show the code and the fields, and make a move. */
const keys = ['right', 'left', 'w', 'f', 'm', 'c', 'return'];

export function benchStepper(chapterCount = chapters.length): void {
  console.log('\nFrom a key to the next screen of the stepper, at 80 by 24:');
  const msByKey = new Map(['s', ...keys].map((key) => [key, Array<number>()]));
  for (const chapter of chapters.slice(0, chapterCount)) {
    for (const scenario of chapter.scenarios) {
      const at = () =>
        makeRunInteractive(buildLoadedRun(chapter, recordScenario(chapter, scenario).trace));
      const runs = { count: 1, at };
      const timed = (key: string, press: () => ReturnType<typeof pressInSession>) => {
        const begunMs = performance.now();
        const session = press();
        drawSessionScreen(session, runs, { columns: 80, rows: 24 });
        msByKey.get(key)?.push(performance.now() - begunMs);
        return session;
      };
      const opened = timed('s', () => createStepperSession(runs, createStepperView()));
      for (const [place, { point }] of opened.interactive.loaded.stops.entries()) {
        let session = { ...opened, view: createStepperView(0, place) };
        for (const key of point ? keys : []) {
          session = timed(key, () => pressInSession(session, key, runs, 0));
        }
      }
    }
  }
  for (const [key, ms] of msByKey) {
    const [median, most, slowest] = [0.5, 0.99, 1].map((share) =>
      ms.sort((one, other) => one - other)[Math.ceil(share * ms.length) - 1]?.toFixed(1),
    );
    console.log(
      `  ${key.padEnd(8)} median ${median} ms, 99% within ${most} ms, slowest ${slowest} ms`,
    );
  }
}

// Measures how long the stepper takes from a key to its next screen, at each turning point of the chapters' runs.

import { chapters } from '../../chapters/chapters.ts';
import { record } from '../../lib/chapter/scenario.ts';
import { viewOf } from '../../lib/stepper/keys.ts';
import { sceneOf } from '../../lib/stepper/scene.ts';
import { pressIn, sessionOf } from '../../lib/stepper/session.ts';
import { sessionScreen } from '../../lib/stepper/session-screen.ts';
import { stageOf } from '../../lib/stepper/stage.ts';

/** They step, show the code and the fields, and make a move. */
const keys = ['right', 'left', 'w', 'f', 'm', 'c', 'return'];

export function benchStepper(chapterCount = chapters.length): void {
  console.log('\nFrom a key to the next screen of the stepper, at 80 by 24:');
  const msByKey = new Map(['s', ...keys].map((key) => [key, Array<number>()]));
  for (const chapter of chapters.slice(0, chapterCount)) {
    for (const scenario of chapter.scenarios) {
      const at = () => stageOf(sceneOf(chapter, record(chapter, scenario).trace));
      const stages = { count: 1, at };
      const timed = (key: string, press: () => ReturnType<typeof pressIn>) => {
        const begunMs = performance.now();
        const session = press();
        sessionScreen(session, stages, { columns: 80, rows: 24 });
        msByKey.get(key)?.push(performance.now() - begunMs);
        return session;
      };
      const opened = timed('s', () => sessionOf(stages, viewOf()));
      for (const [place, { point }] of opened.stage.scene.moments.entries()) {
        let session = { ...opened, view: viewOf(0, place) };
        for (const key of point ? keys : [])
          session = timed(key, () => pressIn(session, key, stages, 0));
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

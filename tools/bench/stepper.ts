// Benchmarks the stepper, which shows a simulated run in the terminal. It measures the time from a
// key press to the next screen, at each turning point (a step with a caption) of each scripted run
// in the chapters.

import { chapters } from '../../chapters/chapters.ts';
import type { Chapter, Scenario } from '../../lib/chapter/scenario.ts';
import { recordScenario } from '../../lib/chapter/scenario.ts';
import { createStepperView } from '../../lib/stepper/keys.ts';
import { buildLoadedRun } from '../../lib/stepper/loaded-run.ts';
import { pressInSession, createStepperSession } from '../../lib/stepper/session.ts';
import { drawSessionScreen } from '../../lib/stepper/session-screen.ts';
import { makeRunInteractive } from '../../lib/stepper/interactive-run.ts';

/** In order, these keys step forward and back, show the code and the fields, and make a move. */
const keys = ['right', 'left', 'w', 'f', 'm', 'c', 'return'];

export function benchStepper({ chapterCount = chapters.length } = {}): void {
  console.log('\nFrom a key to the next screen of the stepper, at 80 by 24:');

  // The row for the key `s` has the time that it takes to open a scenario.
  const msByKey = new Map(['s', ...keys].map((key) => [key, Array<number>()]));

  for (const chapter of chapters.slice(0, chapterCount)) {
    for (const scenario of chapter.scenarios) measureScenario(chapter, scenario, msByKey);
  }

  for (const [key, durationsMs] of msByKey) {
    durationsMs.sort((one, other) => one - other);
    // A percentile is the smallest duration that covers that fraction of the presses.
    const [median, p99, slowest] = [0.5, 0.99, 1].map((fraction) =>
      durationsMs[Math.ceil(fraction * durationsMs.length) - 1]?.toFixed(1),
    );
    console.log(
      `  ${key.padEnd(8)} median ${median} ms, 99% within ${p99} ms, slowest ${slowest} ms`,
    );
  }
}

/** Adds the duration of each key press to that key's list in `msByKey`. */
function measureScenario(
  chapter: Chapter,
  scenario: Scenario,
  msByKey: ReadonlyMap<string, number[]>,
): void {
  const loadRun = () =>
    makeRunInteractive(buildLoadedRun(chapter, recordScenario(chapter, scenario).trace));
  // The stepper works on a list of runs, which it loads by position. This list has a single run.
  const runs = { count: 1, at: loadRun };
  const runPosition = 0;
  const maxScroll = 0;

  const timeAndDraw = (key: string, buildSession: () => ReturnType<typeof pressInSession>) => {
    const startMs = performance.now();
    const session = buildSession();
    drawSessionScreen(session, runs, { columns: 80, rows: 24 });
    msByKey.get(key)?.push(performance.now() - startMs);
    return session;
  };

  const opened = timeAndDraw('s', () => createStepperSession(runs, createStepperView()));
  for (const [stopPosition, { point }] of opened.interactive.loaded.stops.entries()) {
    // The stepper also stops at steps that are not turning points.
    if (!point) continue;

    let session = { ...opened, view: createStepperView(runPosition, stopPosition) };
    for (const key of keys) {
      session = timeAndDraw(key, () => pressInSession(session, key, runs, maxScroll));
    }
  }
}

// Our runner of tape suites waits 5 seconds for a test, a hook, or a timer. With this clock, which
// runs 100 times as fast, that wait passes quickly. Delays such as 20_000 ms still outlast it.

import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers/promises';

const speed = 100;

/** Returns a function that restores the real clock. */
export function speedUpClock(): () => void {
  const { setInterval, setTimeout } = globalThis;
  const sleep = timers.setTimeout;
  const now = performance.now.bind(performance);

  globalThis.setInterval = (run, ms) => setInterval(run, ms / speed);
  globalThis.setTimeout = (run, ms) => setTimeout(run, ms / speed);
  timers.setTimeout = (ms) => sleep(ms / speed);
  performance.now = () => now() * speed;
  syncBuiltinESMExports();

  return () => {
    Object.assign(globalThis, { setInterval, setTimeout });
    timers.setTimeout = sleep;
    delete performance.now;
    syncBuiltinESMExports();
  };
}

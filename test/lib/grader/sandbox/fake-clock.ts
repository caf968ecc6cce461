// A clock that a test controls, so that no test of a time limit depends on the machine's speed.

/**
 * Replaces the wall clock and this thread's CPU clock until the test ends. Both stand still, until
 * the test sets `msPerLook` in the result. Then each call of `performance.now()` advances both.
 */
export function fakeClock(t) {
  const clock = { msPerLook: 0 };
  let nowMs = 0;

  t.capture(performance, 'now', () => {
    nowMs += clock.msPerLook;
    return nowMs;
  });
  // CPU time is reported in microseconds.
  t.capture(process, 'threadCpuUsage', () => ({ user: 1000 * nowMs, system: 0 }));
  return clock;
}

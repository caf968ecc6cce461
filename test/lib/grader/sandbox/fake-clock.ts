// Clocks that a test moves, so that no test of a limit on time depends on the machine.

/** Until the test ends, each look at the wall clock takes `msPerLook`, all of which this thread spends computing. */
export function fakeClock(t) {
  const clock = { msPerLook: 0 };
  let nowMs = 0;
  t.capture(performance, 'now', () => (nowMs += clock.msPerLook));
  t.capture(process, 'threadCpuUsage', () => ({ user: 1000 * nowMs, system: 0 }));
  return clock;
}

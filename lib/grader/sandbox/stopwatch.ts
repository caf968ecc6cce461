// Measures how long this thread computes, as far as that can be known.

function cpuMs(): number {
  // A browser has only the wall clock.
  if (typeof process === 'undefined') return performance.now();
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/**
 * Starts now, and returns a function that tells the milliseconds since. The wall clock also runs while a busy machine makes us
 * wait, and the CPU time includes other threads, so the smaller one counts.
 */
export function stopwatch(): () => number {
  const start = { wallMs: performance.now(), cpuMs: cpuMs() };
  return () => Math.min(performance.now() - start.wallMs, cpuMs() - start.cpuMs);
}

// Moves things with the frames of the browser, and tells whether the reader wants them to stand still.

export const prefersReducedMotion = (): boolean =>
  matchMedia('(prefers-reduced-motion: reduce)').matches;

/** Calls `advance` with the time since the last frame, until the function that is returned is called. */
export function onEachFrame(advance: (seconds: number) => void): () => void {
  let last = performance.now();
  let request = requestAnimationFrame(function draw(now) {
    // A tab in the background gets no frames, and does not catch up afterward.
    advance(Math.min(0.1, Math.max(0, now - last) / 1000));
    last = now;
    request = requestAnimationFrame(draw);
  });
  return () => cancelAnimationFrame(request);
}

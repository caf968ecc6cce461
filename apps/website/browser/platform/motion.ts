// Runs an animation with the browser's frames, and tells whether the reader wants less motion.

export const prefersReducedMotion = (): boolean =>
  matchMedia('(prefers-reduced-motion: reduce)').matches;

const maxFrameSeconds = 0.1;

/** Calls `advance` in each frame, with the time since the last. Returns a function that stops. */
export function onEachFrame(advance: (seconds: number) => void): () => void {
  let last = performance.now();
  let request = requestAnimationFrame(function draw(now) {
    // A tab in the background gets no frames, and does not catch up afterward.
    advance(Math.min(maxFrameSeconds, Math.max(0, now - last) / 1000));
    last = now;
    request = requestAnimationFrame(draw);
  });
  return () => cancelAnimationFrame(request);
}

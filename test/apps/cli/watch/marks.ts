// Has `watch` print a mark such as `<checked 2036238575929>` after each check that wasn't canceled.
// The number is the time at which the check began. A test that waits for some text can then fail at
// once if the check ends without it.

/** Returns the environment with an option that makes a command print marks. */
export const withMarks = (env) => ({
  ...env,
  NODE_OPTIONS: `${env.NODE_OPTIONS ?? ''} --import ${import.meta.resolve('./print-marks.ts')}`,
});

/**
 * Returns a function that tells from the output whether a check has both begun and ended since
 * this call. A check that began earlier doesn't count, because it may have missed a save.
 */
export function nextCheck() {
  const nowNs = process.hrtime.bigint();
  return (output) =>
    [...output.matchAll(/<checked (\d+)>/g)].some(([, beganNs]) => BigInt(beganNs) > nowNs);
}

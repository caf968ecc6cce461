// Patches `watch` from outside, so that it prints a mark such as `<checked 2036238575929>` after
// each check that wasn't canceled. The number is the time at which the check began. A test that
// waits for some text can then fail at once if the check ends without it.

const addMarks = (checkEachSave) => (listFolders, stop, check) =>
  checkEachSave(listFolders, stop, (signal) => {
    const beganNs = process.hrtime.bigint();
    const work = check(signal);
    return async () => {
      await work();
      if (!signal.aborted) process.stdout.write(`<checked ${beganNs}>`);
    };
  });

// Under `--require`, this patches the compiled saves.js when the command loads it.
if (module.isPreloading) {
  const load = require.extensions['.js'];
  require.extensions['.js'] = (loaded, file) => {
    load(loaded, file);
    if (!/dist.apps.cli.watch.saves\.js$/.test(file)) return;
    loaded.exports.checkEachSave = addMarks(loaded.exports.checkEachSave);
  };
}

/** Returns the environment with an option that makes a command preload this file. */
const withMarks = (env) => ({
  ...env,
  NODE_OPTIONS: `${env.NODE_OPTIONS ?? ''} --require ${JSON.stringify(__filename)}`,
});

/**
 * Returns a function that tells from the output whether a check has both begun and ended since
 * this call. A check that began earlier doesn't count, because it may have missed a save.
 */
function nextCheck() {
  const nowNs = process.hrtime.bigint();
  return (output) =>
    [...output.matchAll(/<checked (\d+)>/g)].some(([, beganNs]) => BigInt(beganNs) > nowNs);
}

module.exports = { withMarks, nextCheck };

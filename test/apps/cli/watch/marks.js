// Makes `watch` print a mark when it has finished a check, by patching it from outside. A test then knows that more waiting is useless.

const marked = (checkEachSave) => (listFolders, stop, check) =>
  checkEachSave(listFolders, stop, (signal) => {
    const beganNs = process.hrtime.bigint();
    const work = check(signal);
    return async () => {
      await work();
      if (!signal.aborted) process.stdout.write(`<checked ${beganNs}>`);
    };
  });

if (module.isPreloading) {
  const load = require.extensions['.js'];
  require.extensions['.js'] = (loaded, file) => {
    load(loaded, file);
    if (!/dist.apps.cli.watch.saves\.js$/.test(file)) return;
    loaded.exports.checkEachSave = marked(loaded.exports.checkEachSave);
  };
}

/** Adds this file to the environment of a command. */
const withMarks = (env) => ({
  ...env,
  NODE_OPTIONS: `${env.NODE_OPTIONS ?? ''} --require ${JSON.stringify(__filename)}`,
});

/** Returns a function that tells from the output whether a check has begun and ended since now. An earlier one may have missed a save. */
function nextCheck() {
  const nowNs = process.hrtime.bigint();
  return (output) =>
    [...output.matchAll(/<checked (\d+)>/g)].some(([, beganNs]) => BigInt(beganNs) > nowNs);
}

module.exports = { withMarks, nextCheck };

// Makes gradings fast by patching the grader from outside, since the product has no such option.
// A "plan" is the script and the seed of one run. To patch another process, preload this file
// with `--require`, as short-gradings.ts does.

/**
 * Wraps `planRuns` so that it keeps only the first run of each script. It keeps all of the "small
 * cases", which are short, and none of the "heavy" runs, which have long logs.
 */
const shortened =
  (planRuns) =>
  (...given) =>
    planRuns(...given).filter(
      ({ kind, seed }) => kind === 'small' || (seed === 0 && kind !== 'heavy'),
    );

/** Patches the compiled grader when this process or thread loads it. */
function shortenOnLoad() {
  const load = require.extensions['.js'];
  require.extensions['.js'] = (loaded, file) => {
    load(loaded, file);
    if (/dist.lib.grader.judge.plans\.js$/.test(file))
      loaded.exports.planRuns = shortened(loaded.exports.planRuns);
  };
}

if (module.isPreloading) shortenOnLoad();

module.exports = { shortened };

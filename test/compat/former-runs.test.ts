// An old link to a run that has been revised leads to that run as it was, and a new link to today's.

import {
  formatRunAddress,
  describeChangesSinceLink,
  parseRunAddress,
  revisedRunNotice,
} from '../../apps/website/browser/run/address.ts';
import { createLiveRun, playLiveRun } from '../../apps/website/browser/run/live-run.ts';
import { parseMythRun } from '../../apps/website/browser/run/myth.ts';
import { mythTraceFile } from '../../apps/website/markdown/myth-pages.ts';
import { formerRuns } from '../../compat/former-runs/runs.ts';
import { getScenarioByName } from '../../lib/chapter/scenario.ts';
import { readPackageFile } from '../../lib/root.ts';
import { variantMyths } from '../../myths/myths.ts';
import { chapterNamed } from '../support.ts';
import { longTest } from '../tiers.ts';

longTest('an old link to a repair of chapter 5 keeps its commits and its captions', (t) => {
  const chapter = chapterNamed('05-conflict-backoff');
  const [old, today] = [6, 7].map((rules) => {
    const place = parseRunAddress(`run=conflict-repaired&step=5&rules=${rules}`, chapter);
    const { header, steps } = playLiveRun(place.live).trace;
    return {
      ...header,
      commitIndex: steps[4].changed.commitIndex,
      says: describeChangesSinceLink(place),
    };
  });
  t.deepEqual([old.commitIndex, today.commitIndex], [3, undefined]);
  t.deepEqual([old.says, today.says], [revisedRunNotice, undefined]);
  t.deepEqual(old.turningPoints, today.turningPoints);
  t.end();
});

for (const { chapters, name, until, acts } of formerRuns) {
  longTest(`only an old link to ${name} leads to its former acts, and says so`, (t) => {
    const myth = variantMyths.find((each) => each.name === name);
    const havingIt = myth
      ? [parseMythRun(readPackageFile(mythTraceFile(myth)), myth).chapter]
      : chapters.map(chapterNamed);
    for (const chapter of havingIt) {
      const old = parseRunAddress(`run=${name}&step=1&rules=${until}`, chapter);
      const played = playLiveRun(old.live).trace.steps.map(({ act }) => act);
      t.deepEqual(played, acts, chapter.name);
      t.match(
        describeChangesSinceLink(old),
        /since this link was made|added after this link was made/,
      );

      const live = createLiveRun(chapter, getScenarioByName(chapter, name));
      const today = parseRunAddress(formatRunAddress({ live, step: 1 }), chapter);
      t.equal(today.live.scenario, live.scenario);
      t.equal(describeChangesSinceLink(today), undefined);
    }
    t.end();
  });
}

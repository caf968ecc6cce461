// An old link to a run that has been revised leads to that run as it was, and a new link to today's.

import { addressOf, correctionIn, placeIn } from '../../apps/website/browser/run/address.ts';
import { asRecorded, play } from '../../apps/website/browser/run/live-run.ts';
import { mythRunIn } from '../../apps/website/browser/run/myth.ts';
import { mythTraceFile } from '../../apps/website/markdown/myth-pages.ts';
import { formerRuns } from '../../compat/former-runs/runs.ts';
import { scenarioOf } from '../../lib/chapter/scenario.ts';
import { textOf } from '../../lib/root.ts';
import { variantMyths } from '../../myths/myths.ts';
import { chapterNamed } from '../support.ts';
import { longTest } from '../tiers.ts';

for (const { chapters, name, until, acts } of formerRuns) {
  longTest(`only an old link to ${name} leads to its former acts, and says so`, (t) => {
    const myth = variantMyths.find((each) => each.name === name);
    const havingIt = myth
      ? [mythRunIn(textOf(mythTraceFile(myth)), myth).chapter]
      : chapters.map(chapterNamed);
    for (const chapter of havingIt) {
      const old = placeIn(`run=${name}&step=1&rules=${until}`, chapter);
      const played = play(old.live).trace.steps.map(({ act }) => act);
      t.deepEqual(played, acts, chapter.name);
      t.match(correctionIn(old), /since this link was made|newer than this link/);

      const live = asRecorded(chapter, scenarioOf(chapter, name));
      const today = placeIn(addressOf({ live, step: 1 }), chapter);
      t.equal(today.live.scenario, live.scenario);
      t.equal(correctionIn(today), undefined);
    }
    t.end();
  });
}

// Links to figures that a released lesson had, and that today's lesson only links to.

import { chapters } from '../../../../../chapters/chapters.ts';
import { sliderOf, visit } from '../in-browser.ts';

for (const [lesson, run, step] of [
  ['09-clients', 'stale-read', '44'],
  ['11-membership', 'no-own-entry-first', '4'],
  ['11-membership', 'does-not-count-yet', '4'],
]) {
  visit(
    `a link to the former figure ${run} opens that run at its step`,
    `chapters/${lesson}/index.html#run=${run}&step=${step}`,
    async (t, _, page) => {
      const { scenarios } = chapters.find(({ name }) => name === lesson);
      const { title } = scenarios.find(({ name }) => name === run);
      const live = page.locator('.live', { has: page.locator('header', { hasText: title }) });
      t.equal(await sliderOf(live).inputValue(), step);
    },
  );
}

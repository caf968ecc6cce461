// A figure is an interactive run in a lesson. The runs below were figures in an earlier release.
// A link that a reader shared then must still open its run, even if the figure is gone.

import { chapters } from '../../../../../chapters/chapters.ts';
import { sliderOf, visit } from '../in-browser.ts';

const formerFigures = [
  { lesson: '09-clients', run: 'stale-read', step: '44' },
  { lesson: '11-membership', run: 'no-own-entry-first', step: '4' },
  { lesson: '11-membership', run: 'does-not-count-yet', step: '4' },
];

for (const { lesson, run, step } of formerFigures) {
  visit(
    `a link to the former figure ${run} opens that run at its step`,
    `chapters/${lesson}/index.html#run=${run}&step=${step}`,
    async (t, _, page) => {
      const { scenarios } = chapters.find(({ name }) => name === lesson);
      const { title } = scenarios.find(({ name }) => name === run);
      const figure = page.locator('.live', { has: page.locator('header', { hasText: title }) });

      t.equal(await sliderOf(figure).inputValue(), step);
    },
  );
}

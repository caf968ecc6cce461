// The paper's experiment in chapter 3, in a real browser.

import { pathToFileURL } from 'node:url';
import { downtimes } from '../../../../../chapters/experiment/downtime.ts';
import { sayResult } from '../../../../../chapters/experiment/result.ts';
import {
  findAccessibilityProblems,
  listOutOfSight,
  pressButton,
  screens,
  visit,
} from '../in-browser.ts';

const lesson = 'chapters/03-voting/index.html';

function expected(lowMs, highMs) {
  const timeout = { lowMs, highMs };
  return sayResult({ timeout, downtimesMs: [...downtimes(timeout)] });
}

visit(
  'the experiment runs once it is near, follows the latest timeouts, and also works from a disk',
  { address: lesson, moves: true },
  async (t, live, page, { folder }) => {
    const experiment = page.locator('.experiment');
    const result = () => experiment.locator('.result').textContent();
    const [low, high] = ['Shortest', 'Longest'].map((name) =>
      experiment.getByRole('slider', { name }),
    );
    const values = async () => [Number(await low.inputValue()), Number(await high.inputValue())];
    await live.waitFor();
    t.equal(page.workers().length, 0, 'nothing is computed at the top of the lesson');
    await experiment.scrollIntoViewIfNeeded();
    t.equal(await result(), expected(150, 155));
    t.match(await experiment.getByRole('status').innerText(), /median was 287\sms/);

    await low.fill('10');
    await high.fill('10');
    const progress = experiment.getByText('Crashing the leader');
    await progress.filter({ hasText: /\d+ crash(es)? so far/ }).waitFor();
    await experiment.locator('rect.beyond').waitFor();
    await pressButton(experiment, 'Very short');
    t.equal(await result(), expected(12, 24), 'a newer choice ends the slow experiment');
    await page.waitForTimeout(500);
    t.equal(await progress.count(), 0, 'for good');
    t.deepEqual(await findAccessibilityProblems(page, "'.experiment'"), []);

    await pressButton(experiment, 'Not random');
    await low.press('ArrowRight');
    t.deepEqual(await values(), [150, 150], 'the handles do not cross');
    await high.press('ArrowRight');
    t.deepEqual(await values(), [150, 151]);

    for (const screen of screens) {
      await page.setViewportSize(screen);
      for (const side of [-1, 1]) {
        await pressButton(experiment, 'Not random');
        const { x, y, width, height } = await experiment.locator('.range').boundingBox();
        const between = x + 28 + ((width - 56) * (150 - 10)) / (400 - 10);
        await page.mouse.move(between + side * 14, y + height / 2);
        await page.mouse.down();
        await page.mouse.move(between + side * 60, y + height / 2, { steps: 5 });
        await page.mouse.up();
        const moved = (await values()).map((ms) => Math.sign(ms - 150));
        t.deepEqual(moved, side < 0 ? [-1, 0] : [0, 1], 'handles that touch can be pulled apart');
      }
      await experiment.evaluate((element) => element.scrollIntoView());
      t.deepEqual(await listOutOfSight(experiment), []);
    }

    await page.goto(`${pathToFileURL(folder).href}/${lesson}`);
    await pressButton(experiment, 'Recommended');
    t.equal(await result(), expected(150, 300), 'from a disk');
  },
);

// Chapter 3 repeats an experiment from the Raft paper: it crashes a simulated leader many times,
// and charts how long the cluster is without one. The reader sets the range of election timeouts
// with two handles, or with a preset button. This tests it in a real browser.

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

/** Runs the experiment in Node, and returns the sentence that the page must show for this range. */
function computeResultText(lowMs, highMs) {
  const timeout = { lowMs, highMs };
  return sayResult({ timeout, downtimesMs: [...downtimes(timeout)] });
}

/** The width of a handle, from downtime.css. */
const handlePx = 28;

/** Returns the point on the slider's track that stands for this timeout. */
async function findPointOnTrack(experiment, ms) {
  // The track runs from 10 to 400 ms (see range.tsx), with room for a handle at each end.
  const [minMs, maxMs] = [10, 400];
  const { x, y, width, height } = await experiment.locator('.range').boundingBox();
  const trackPx = width - 2 * handlePx;
  return { x: x + handlePx + (trackPx * (ms - minMs)) / (maxMs - minMs), y: y + height / 2 };
}

// This is one test because loading the lesson and computing a result are slow.
visit(
  'the experiment starts when it is scrolled to, follows its controls, and works from a disk',
  { address: lesson, moves: true },
  async (t, live, page, { folder }) => {
    const experiment = page.locator('.experiment');
    const lowHandle = experiment.getByRole('slider', { name: 'Shortest' });
    const highHandle = experiment.getByRole('slider', { name: 'Longest' });
    const readResult = () => experiment.locator('.result').textContent();
    const readRange = async () => [
      Number(await lowHandle.inputValue()),
      Number(await highHandle.inputValue()),
    ];

    // Wait for the lesson's first figure, which shows that its script has run.
    await live.waitFor();
    t.equal(page.workers().length, 0, 'nothing is computed at the top of the lesson');

    // The range is 150 to 155 ms at first, for which the paper reports a median of 287 ms.
    await experiment.scrollIntoViewIfNeeded();
    t.equal(await readResult(), computeResultText(150, 155));
    t.match(await experiment.getByRole('status').innerText(), /median was 287\sms/);

    // A fixed timeout of 10 ms makes elections drag on, so this experiment is slow. Wait until it
    // shows its progress ("… 3 crashes so far"), and a bar for crashes that left no leader.
    await lowHandle.fill('10');
    await highHandle.fill('10');
    const progress = experiment.getByText('Crashing the leader');
    await progress.filter({ hasText: /\d+ crash(es)? so far/ }).waitFor();
    await experiment.locator('rect.beyond').waitFor();

    // "Very short" is the preset for 12 to 24 ms.
    await pressButton(experiment, 'Very short');
    t.equal(await readResult(), computeResultText(12, 24), 'a newer choice ends the slow run');
    await page.waitForTimeout(500);
    t.equal(await progress.count(), 0, "the slow run's progress does not come back");
    t.deepEqual(await findAccessibilityProblems(page, "'.experiment'"), []);

    // "Not random" puts both handles at 150 ms.
    await pressButton(experiment, 'Not random');
    await lowHandle.press('ArrowRight');
    t.deepEqual(await readRange(), [150, 150], 'the low handle does not cross the high one');
    await highHandle.press('ArrowRight');
    t.deepEqual(await readRange(), [150, 151]);

    // Handles that touch can be pulled apart with the mouse. In `signs`, -1 means that the low
    // handle has moved down, 1 that the high one has moved up, and 0 that a handle has stayed.
    const drags = [
      { name: 'low', direction: -1, signs: [-1, 0] },
      { name: 'high', direction: 1, signs: [0, 1] },
    ];
    for (const screen of screens) {
      await page.setViewportSize(screen);

      for (const { name, direction, signs } of drags) {
        await pressButton(experiment, 'Not random');
        const { x, y } = await findPointOnTrack(experiment, 150);

        await page.mouse.move(x + (direction * handlePx) / 2, y);
        await page.mouse.down();
        await page.mouse.move(x + direction * 60, y, { steps: 5 });
        await page.mouse.up();

        const actualSigns = (await readRange()).map((ms) => Math.sign(ms - 150));
        t.deepEqual(actualSigns, signs, `only the ${name} handle moves`);
      }

      await experiment.evaluate((element) => element.scrollIntoView());
      t.deepEqual(await listOutOfSight(experiment), [], 'the experiment fits on the screen');
    }

    // Open the lesson as a file. "Recommended" is the preset for 150 to 300 ms.
    await page.goto(`${pathToFileURL(folder).href}/${lesson}`);
    await pressButton(experiment, 'Recommended');
    t.equal(await readResult(), computeResultText(150, 300), 'it works from a disk');
  },
);

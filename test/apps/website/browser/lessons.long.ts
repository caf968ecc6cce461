// Opens each lesson once, follows the prompts of its figures, and looks for barriers.

import { chapters } from '../../../../chapters/chapters.ts';
import { clickIn, figuresOf, maxPresses } from './figure/figures.ts';
import {
  goToStep,
  findAccessibilityProblems,
  waitForFigures,
  listOutOfSight,
  pressButton,
  screens,
  stay,
  readShownStep,
  visit,
} from './in-browser.ts';

/** Runs in the browser. Presses Next to the end, and returns the prompts on the way. */
async function watch(figure: HTMLElement): Promise<string> {
  let prompts = '';
  while (figure.querySelector<HTMLElement>('.main').innerText !== 'Again') {
    prompts += figure.querySelector<HTMLElement>('.invitation p').innerText;
    figure.querySelector<HTMLElement>('.main').click();
    await new Promise(requestAnimationFrame);
  }
  return prompts;
}

for (const { name } of chapters) {
  visit(
    `whenever the first prompt of ${name} is in view, so is Next`,
    `chapters/${name}/index.html`,
    async (t, _, page) => {
      await waitForFigures(page);
      const figure = page.locator('.live.figure').first();
      const prompt = figure.locator('.invitation [aria-live]');
      const next = figure.getByRole('button', { name: 'Next', exact: true }).first();
      t.match(await prompt.innerText(), /Press Next/);
      for (const screen of screens) {
        await page.setViewportSize(screen);
        // What is in view at both edges of the screen is also in view between them.
        for (const block of ['start', 'end'] as const) {
          await prompt.evaluate((each, edge) => each.scrollIntoView({ block: edge }), block);
          t.deepEqual(
            await listOutOfSight(prompt, next),
            [],
            `${screen.width} wide, at the ${block}`,
          );
        }
      }
      const stateOf = async () =>
        `${await readShownStep(figure)} ${await figure.locator('.story').innerText()}`;
      const before = await stateOf();
      await next.click();
      t.notEqual(await stateOf(), before, 'the run goes on');
      const main = figure.locator('.main');
      t.deepEqual(await listOutOfSight(main), [], 'the controls have come into view');
      t.ok(await main.evaluate((each) => each === document.activeElement), 'and have the focus');
    },
  );

  stay(
    `a reader of ${name} who watches first, and then does what a figure says, sees its conclusion, and can return to the story`,
    async (t, first, page) => {
      // This takes back the Next above.
      await first.locator('.slider button').first().click();
      for (const { name: run, original, invitation } of await figuresOf(name)) {
        if (!invitation) continue;
        const live = page.getByRole('article', { name: original.live.scenario.title, exact: true });
        const words = () => live.locator('.invitation p').innerText();
        t.doesNotMatch(await live.locator('header').innerText(), /step \d/);
        const opening = await live.locator('.story').innerText();
        t.doesNotMatch(await live.evaluate(watch), /click/i);
        await pressButton(live, 'Go back to the start');
        for (
          let left = maxPresses;
          left > 0 && (await words()) !== invitation.outcome.says;
          left--
        ) {
          const asked = clickIn(await words());
          await live.locator(asked ? `[data-target="${asked.node}"]` : '.main').click();
          if (asked) await live.getByRole('button', { name: asked.label, exact: true }).click();
        }
        t.equal(await words(), invitation.outcome.says, run);
        await pressButton(live, 'Back to the story');
        t.equal(await live.locator('.story').innerText(), opening);
      }
    },
  );

  stay(`${name} can be read in every way, in light and dark`, async (t, live, page) => {
    await goToStep(live, 3);
    await page.setViewportSize({ width: 390, height: 844 });
    const width = await page.evaluate('document.documentElement.scrollWidth');
    t.equal(width, 390, 'on a phone, nothing is wider than the screen');
    // The other runs of a lesson have the same parts.
    await page.evaluate(
      `[...document.querySelectorAll('.live')].slice(1).forEach((each) => each.remove())`,
    );
    // Code looks the same everywhere, and has thousands of words.
    t.deepEqual(
      await findAccessibilityProblems(
        page,
        name === '01-roles' ? 'document' : "{ exclude: ['pre'] }",
      ),
      [],
    );
  });
}

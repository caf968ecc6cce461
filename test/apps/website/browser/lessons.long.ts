// Opens each lesson once, follows the prompts of its figures, and checks its accessibility. A
// "figure" is an interactive run that plays a "story" as the reader presses Next. Its "prompt" says
// what to do now. Its "invitation" is an experiment, such as crashing a node, which the prompts
// lead through once the story has ended.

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
import { isNightly, sampleUnlessNightly } from '../../../tiers.ts';

/** Runs in the browser. Presses Next to the end, and returns the prompts on the way. */
async function watchStory(figure: HTMLElement): Promise<string> {
  let prompts = '';
  // `.main` is the button that says Next, or Again at the end.
  while (figure.querySelector<HTMLElement>('.main').innerText !== 'Again') {
    prompts += figure.querySelector<HTMLElement>('.invitation p').innerText;
    figure.querySelector<HTMLElement>('.main').click();
    await new Promise(requestAnimationFrame);
  }
  return prompts;
}

const readPrompt = (figure) => figure.locator('.invitation p').innerText();
const readCaption = (figure) => figure.locator('.story').innerText();
const readStepAndCaption = async (figure) =>
  `${await readShownStep(figure)} ${await readCaption(figure)}`;

/** Does what the prompts say until one is the conclusion, or gives up after `maxPresses`. */
async function followPrompts(figure, conclusion: string) {
  for (let press = 0; press < maxPresses; press++) {
    const prompt = await readPrompt(figure);
    if (prompt === conclusion) return;

    // A prompt either asks for Next, or for a move: "Click A and choose “Crash.”"
    const move = clickIn(prompt);
    if (move) {
      await figure.locator(`[data-target="${move.node}"]`).click();
      await figure.getByRole('button', { name: move.label, exact: true }).click();
    } else {
      await figure.locator('.main').click();
    }
  }
}

for (const [position, { name }] of sampleUnlessNightly(chapters, 2).entries()) {
  visit(
    `whenever the first prompt of ${name} is in view, so is a Next button that works`,
    `chapters/${name}/index.html`,
    async (t, _, page) => {
      await waitForFigures(page);
      const figure = page.locator('.live.figure').first();
      const prompt = figure.locator('.invitation [aria-live]');
      // The prompt may have a Next of its own, besides the main one among the controls.
      const firstNext = figure.getByRole('button', { name: 'Next', exact: true }).first();
      const mainNext = figure.locator('.main');
      t.match(await prompt.innerText(), /Press Next/);

      for (const screen of screens) {
        await page.setViewportSize(screen);
        // What is in view at both edges of the screen is also in view between them.
        for (const edge of ['start', 'end'] as const) {
          await prompt.evaluate((element, block) => element.scrollIntoView({ block }), edge);

          const outOfSight = await listOutOfSight(prompt, firstNext);
          t.deepEqual(outOfSight, [], `${screen.width} wide, at the ${edge}`);
        }
      }

      const before = await readStepAndCaption(figure);
      await firstNext.click();

      t.notEqual(await readStepAndCaption(figure), before, 'the run goes on');
      t.deepEqual(await listOutOfSight(mainNext), [], 'the controls have come into view');
      const hasFocus = await mainNext.evaluate((button) => button === document.activeElement);
      t.ok(hasFocus, 'the main Next has the focus');
    },
  );

  // This inherits the lesson with its figures loaded, and Next pressed once in the first.
  stay(
    `in ${name}, the prompts lead to an experiment's conclusion, and a button back to the story`,
    async (t, firstFigure, page) => {
      // The slider's first mark takes that press back.
      await firstFigure.locator('.slider button').first().click();

      // figure/experiment.long.ts follows the prompts of every experiment without a browser.
      const experiments = (await figuresOf(name)).filter(({ invitation }) => invitation);
      for (const { name: run, original, invitation } of experiments.slice(
        0,
        isNightly ? Infinity : 1,
      )) {
        const { title } = original.live.scenario;
        const figure = page.getByRole('article', { name: title, exact: true });
        const header = await figure.locator('header').innerText();
        const openingCaption = await readCaption(figure);
        t.doesNotMatch(header, /step \d/, 'the header has no count such as "step 3 of 12"');

        const storyPrompts = await figure.evaluate(watchStory);
        t.doesNotMatch(storyPrompts, /click/i, 'no prompt asks for a move during the story');

        await pressButton(figure, 'Go back to the start');
        await followPrompts(figure, invitation.outcome.says);
        t.equal(await readPrompt(figure), invitation.outcome.says, run);

        await pressButton(figure, 'Back to the story');
        t.equal(await readCaption(figure), openingCaption);
      }
    },
  );

  // This inherits the lesson with all figures at the start of their stories.
  stay(`${name} fits on a phone, with a figure's details`, async (t, live, page) => {
    // Going to a step also opens the details.
    await goToStep(live, 3);
    await page.setViewportSize({ width: 390, height: 844 });

    t.equal(await page.evaluate('document.documentElement.scrollWidth'), 390);
  });

  const isFirst = position === 0;
  if (!isFirst && !isNightly) continue;

  stay(`${name} is accessible in light and dark`, async (t, _, page) => {
    // To save time, only the first figure is checked. The others have the same parts.
    await page.evaluate(
      `[...document.querySelectorAll('.live')].slice(1).forEach((each) => each.remove())`,
    );
    await page.setViewportSize({ width: 390, height: 844 });

    // Code looks the same in every lesson, and has thousands of words, so it is checked only once.
    const checkedPart = isFirst ? 'document' : "{ exclude: ['pre'] }";
    t.deepEqual(await findAccessibilityProblems(page, checkedPart), []);
  });
}

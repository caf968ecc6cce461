// Clicks through every figure (an interactive run in a lesson) on a laptop and on a phone, and
// checks the layout after each click. A "turning point" is a step with a caption, and has a mark on
// the slider. Some figures ask multiple-choice questions, or have a switch that turns a rule off.

import { chapters } from '../../../../../chapters/chapters.ts';
import { waitForFigures, newPage, screens, smallPhone, visit } from '../in-browser.ts';
import { sampleUnlessNightly } from '../../../../tiers.ts';

/**
 * Presses Next to the end, tries every answer to each question, flips the switch off and on, and
 * returns what is wrong on the way. This runs in the browser, so its helpers must be inside it.
 */
async function findFaultsInFigure(figure: HTMLElement) {
  const one = (selector: string) => figure.querySelector<HTMLElement>(selector);
  const all = (selector: string) => [...figure.querySelectorAll<HTMLElement>(selector)];
  const isPhone = innerWidth < 500;
  // `.main` is the button that says Next, or Again at the end.
  const isAtEnd = () => one('.main').innerText === 'Again';

  const faults = new Set<string>();
  const report = (fault: string) => faults.add(`${one('header .name').innerText}: ${fault}`);

  function listLayoutFaults(pressed: HTMLElement) {
    // The switch in the header must stay under the finger, even if a tall figure is then cut off.
    if (isPhone && figure.offsetHeight > innerHeight && pressed.closest('header')) return [];

    const found = [];
    const barPx = Math.max(0, document.querySelector('.top').getBoundingClientRect().bottom);
    const neededParts = isPhone ? [one('.cluster'), one('.story'), one('.main')] : [figure];
    const markedAnswers = all('.invitation :is(.right, .wrong)');
    for (const part of [...neededParts, ...markedAnswers]) {
      // Each edge gets a pixel or two for rounding.
      const { top, bottom } = part.getBoundingClientRect();
      const isCutOff = top < barPx - 2 || bottom > innerHeight + 1;
      if (isCutOff) found.push(`${part.className} is at ${top} to ${bottom}`);
    }

    const captionTopPx = one('.caption').getBoundingClientRect().top;
    const picture = one('.cluster').getBoundingClientRect();
    if (picture.bottom > captionTopPx + 1) found.push('the caption covers the picture');

    if (isPhone) {
      // Only a picture that fills most of the screen may shrink much to make room for its caption.
      const minZoom = picture.height > 0.6 * innerHeight ? 0.65 : 0.89;
      const zoom = figure.querySelector<SVGSVGElement>('.picture').getScreenCTM().a;
      if (zoom < minZoom) found.push('the labels are too small');
    }
    return found;
  }

  async function pressAndCheckLayout(control: HTMLElement) {
    control.click();
    // The figure measures itself, and then the picture fits itself in.
    for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);
    // A figure that barely fits may take longer to settle.
    for (let frame = 0; frame < 4 && listLayoutFaults(control).length > 0; frame++) {
      await new Promise(requestAnimationFrame);
    }
    for (const fault of listLayoutFaults(control)) report(fault);
  }

  async function tryEveryAnswer(choiceCount: number) {
    // The first character of the caption tells a right answer from a wrong one.
    const verdicts = new Set<string>();
    for (let choice = 0; choice < choiceCount; choice++) {
      if (choice > 0) {
        // Going back and forward brings the question up again.
        await pressAndCheckLayout(one('[title="One step back"]'));
        await pressAndCheckLayout(one('[title="One step forward"]'));
      }
      await pressAndCheckLayout(all('.choices button')[choice]);

      const caption = one('.story').innerText;
      verdicts.add(caption[0]);
      // If this step is a turning point, its mark's label has its title after a colon.
      const title = one('.slider [aria-current]')?.ariaLabel.replace(/^.*?: /, '') ?? '';
      if (!caption.includes(title)) report('the answer hides the turning point');
    }
    if (verdicts.size !== 2) report('it is not answered both ways');
  }

  while (!isAtEnd()) {
    const choiceCount = all('.choices button').length;
    if (choiceCount > 0) await tryEveryAnswer(choiceCount);
    else await pressAndCheckLayout(one('.main'));
  }

  if (one('[role=switch]')) {
    for (const expectedStart of ['Without the rule: ', 'With the rule: ']) {
      await pressAndCheckLayout(one('[role=switch]'));
      while (!isAtEnd()) await pressAndCheckLayout(one('.main'));

      const prompt = one('.invitation span[aria-live]').innerText;
      if (!prompt.startsWith(expectedStart)) report(`no “${expectedStart}”`);
    }
  }

  // WCAG asks for touch targets of at least 24 pixels.
  if (isPhone && all('.slider button').some(({ offsetWidth }) => offsetWidth < 24)) {
    report('a turning point is too small for a finger');
  }
  return [...faults];
}

/** The compiler wraps the helpers of `findFaultsInFigure` in `__name()`, which a page lacks. */
const defineNameHelper = 'globalThis.__name = (named) => named';

const [laptop, tallPhone] = screens;

visit(
  'every figure is seen whole, or on a small phone at least its picture, its caption, and Next',
  'about:blank',
  async (t, _live, _page, notebook) => {
    async function checkLessons(screen, firstFigure: 1 | 2) {
      const page = await newPage(notebook);
      t.teardown(() => page.context().close());
      await page.setViewportSize(screen);
      await page.addInitScript(defineNameHelper);

      for (const { name } of sampleUnlessNightly(chapters, 1)) {
        await page.goto(`${notebook.address}chapters/${name}/index.html`);
        await waitForFigures(page);
        // A transparent page has the same layout, and no pixels to draw.
        await page.addStyleTag({ content: 'html { opacity: 0 }' });

        const figures = await page.locator('.live.figure').all();
        for (const figure of sampleUnlessNightly(figures, firstFigure)) {
          const faults = await figure.evaluate(findFaultsInFigure);
          t.deepEqual(faults, [], `${name} at ${screen.width}`);
        }
      }
    }

    // Both screens run at once, because much of the time goes into waiting for frames.
    await Promise.all([checkLessons(laptop, 1), checkLessons(smallPhone, 2)]);
  },
);

visit(
  "on a tall phone with touch, Figure 7 fits, and the search field's text is 16 px",
  'about:blank',
  async (t, _live, _page, { browser, address }) => {
    const page = await browser.newPage({
      viewport: tallPhone,
      hasTouch: true,
      reducedMotion: 'reduce',
    });
    t.teardown(() => page.close());
    await page.addInitScript(defineNameHelper);
    await page.goto(`${address}chapters/05-conflict-backoff/index.html`);

    const faults = await page.locator('.live[aria-label^="Figure 7"]').evaluate(findFaultsInFigure);
    const searchField = page.getByRole('searchbox');
    const fontSize = await searchField.evaluate((field) => getComputedStyle(field).fontSize);

    t.deepEqual(faults, []);
    t.equal(fontSize, '16px', 'an iPhone would zoom into a field with smaller text');
  },
);

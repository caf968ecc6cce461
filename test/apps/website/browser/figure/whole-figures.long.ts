// Goes through every figure of every lesson on a laptop and on a phone, as a reader does.

import { chapters } from '../../../../../chapters/chapters.ts';
import { waitForFigures, newPage, screens, smallPhone, visit } from '../in-browser.ts';

/** Runs in the browser. Presses Next to the end, once for each place of an answer, and flips the switch. Says what is wrong on the way. */
async function faultsIn(figure: HTMLElement) {
  const one = (selector: string) => figure.querySelector<HTMLElement>(selector);
  const all = (selector: string) => [...figure.querySelectorAll<HTMLElement>(selector)];
  const faults = new Set<string>();
  const verdicts = new Set<string>();
  const fail = (what: string) => faults.add(`${one('header .name').innerText}: ${what}`);
  const isPhone = innerWidth < 500;
  const faultsAfter = (control: HTMLElement) => {
    // The switch stays under the finger.
    if (isPhone && figure.offsetHeight > innerHeight && control.closest('header')) return [];
    const barPx = Math.max(0, document.querySelector('.top').getBoundingClientRect().bottom);
    const needed = isPhone ? [one('.cluster'), one('.story'), one('.main')] : [figure];
    const found = [...needed, ...all('.invitation :is(.right, .wrong)')].flatMap((part) => {
      const { top, bottom } = part.getBoundingClientRect();
      const isCutOff = bottom > innerHeight + 1;
      return top < barPx - 2 || isCutOff ? `${part.className} is at ${top} to ${bottom}` : [];
    });
    const captionPx = one('.caption').getBoundingClientRect().top;
    const picture = one('.cluster').getBoundingClientRect();
    if (picture.bottom > captionPx + 1) found.push('the caption covers the picture');
    // Only a picture that fills most of the screen may shrink to make room for its caption.
    const leastZoom = picture.height > 0.6 * innerHeight ? 0.65 : 0.89;
    if (isPhone && figure.querySelector<SVGSVGElement>('.picture').getScreenCTM().a < leastZoom)
      found.push('the labels are too small');
    return found;
  };
  const press = async (control: HTMLElement) => {
    control.click();
    // The figure measures itself, and then the picture fits itself in.
    for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);
    // A figure that barely fits may take longer to settle.
    for (let frame = 0; frame < 4 && faultsAfter(control).length > 0; frame++)
      await new Promise(requestAnimationFrame);
    faultsAfter(control).forEach(fail);
  };
  const answer = async (choice: HTMLElement) => {
    await press(choice);
    const { innerText } = one('.story');
    verdicts.add(innerText[0]);
    const title = one('.slider [aria-current]')?.ariaLabel.replace(/^.*?: /, '') ?? '';
    if (!innerText.includes(title)) fail('the answer hides the turning point');
  };
  while (one('.main').innerText !== 'Again') {
    const { length } = all('.choices button');
    if (length === 0) await press(one('.main'));
    verdicts.clear();
    for (let place = 0; place < length; place++) {
      if (place > 0)
        for (const way of ['back', 'forward']) await press(one(`[title="One step ${way}"]`));
      await answer(all('.choices button')[place]);
    }
    if (length > 0 && verdicts.size !== 2) fail('it is not answered both ways');
  }
  for (const words of one('[role=switch]') ? ['Without the rule: ', 'With the rule: '] : []) {
    await press(one('[role=switch]'));
    while (one('.main').innerText !== 'Again') await press(one('.main'));
    if (!one('.invitation span[aria-live]').innerText.startsWith(words)) fail(`no “${words}”`);
  }
  if (isPhone && all('.slider button').some(({ offsetWidth }) => offsetWidth < 24))
    fail('a turning point is too small for a finger');
  return [...faults];
}

visit(
  'every figure is seen whole, or on a small phone at least its picture, its caption, and Next',
  'about:blank',
  async (t, _, __, notebook) => {
    // Both at once, because much of the time goes into waiting for frames.
    const readings = [screens[0], smallPhone].map(async (screen) => {
      const page = await newPage(notebook);
      t.teardown(() => page.context().close());
      await page.setViewportSize(screen);
      // The test's compiler names functions with a helper that the page lacks.
      await page.addInitScript('globalThis.__name = (named) => named');
      for (const { name } of chapters) {
        await page.goto(`${notebook.address}chapters/${name}/index.html`);
        await waitForFigures(page);
        // A transparent page has the same layout, and no pixels to draw.
        await page.addStyleTag({ content: 'html { opacity: 0 }' });
        for (const figure of await page.locator('.live.figure').all())
          t.deepEqual(await figure.evaluate(faultsIn), [], `${name} at ${screen.width}`);
      }
    });
    await Promise.all(readings);
  },
);

visit(
  'a tall phone shows all of Figure 7, and need not zoom into a field',
  'about:blank',
  async (t, _, __, { browser, address }) => {
    const page = await browser.newPage({
      viewport: screens[1],
      hasTouch: true,
      reducedMotion: 'reduce',
    });
    t.teardown(() => page.close());
    await page.addInitScript('globalThis.__name = (named) => named');
    await page.goto(`${address}chapters/05-conflict-backoff/index.html`);
    t.deepEqual(await page.locator('.live[aria-label^="Figure 7"]').evaluate(faultsIn), []);
    t.equal(
      await page.getByRole('searchbox').evaluate((field) => getComputedStyle(field).fontSize),
      '16px',
    );
  },
);

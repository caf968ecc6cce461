// Goes through every figure of every lesson on a laptop and on a phone, as a reader does.

import { chapters } from '../../../../../chapters/chapters.ts';
import { figuresShown, newPage, screens, visit } from '../in-browser.ts';

/** Runs in the browser. Presses Next to the end, once for each place of an answer, and flips the switch. Says what is wrong on the way. */
async function faultsIn(figure: HTMLElement) {
  const one = (selector: string) => figure.querySelector<HTMLElement>(selector);
  const all = (selector: string) => [...figure.querySelectorAll<HTMLElement>(selector)];
  const faults = new Set<string>();
  const verdicts = new Set<string>();
  const fail = (what: string) => faults.add(`${one('header .name').innerText}: ${what}`);
  const press = async (control: HTMLElement) => {
    control.click();
    // The figure measures itself, and then the picture fits itself in.
    for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);
    // A figure that barely fits may take longer to settle.
    for (let frame = 0; frame < 4 && figure.getBoundingClientRect().top < 50; frame++)
      await new Promise(requestAnimationFrame);
    const isTooTall = innerWidth < 500 && figure.offsetHeight > innerHeight - 56;
    if (isTooTall && control.closest('header')) return;
    if (one('.invitation :is(.right, .wrong)')?.getBoundingClientRect().top < 50)
      fail('the outcome is out of sight');
    const { top } = (isTooTall ? one('.caption') : figure).getBoundingClientRect();
    const { bottom } = (isTooTall ? one('footer') : figure).getBoundingClientRect();
    if (top < 50 || bottom > innerHeight + 1) fail(`it reaches from ${top} to ${bottom}`);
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
  if (innerWidth < 500 && all('.slider button').some(({ offsetWidth }) => offsetWidth < 24))
    fail('a turning point is too small for a finger');
  return [...faults];
}

visit(
  'every figure is seen whole, or on a phone at least its caption and its controls',
  'about:blank',
  async (t, _, __, notebook) => {
    // Both at once, because much of the time goes into waiting for frames.
    const readings = screens.map(async (screen) => {
      const page = await newPage(notebook);
      t.teardown(() => page.context().close());
      await page.setViewportSize(screen);
      // The test's compiler names functions with a helper that the page lacks.
      await page.addInitScript('globalThis.__name = (named) => named');
      for (const { name } of chapters) {
        await page.goto(`${notebook.address}chapters/${name}/index.html`);
        await figuresShown(page);
        // A transparent page has the same layout, and no pixels to draw.
        await page.addStyleTag({ content: 'html { opacity: 0 }' });
        for (const figure of await page.locator('.live.figure').all())
          t.deepEqual(await figure.evaluate(faultsIn), [], `${name} at ${screen.width}`);
      }
    });
    await Promise.all(readings);
  },
);

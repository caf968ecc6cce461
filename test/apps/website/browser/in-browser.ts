// Opens the notebook in a real browser for a test.

import type { Browser, Locator, Page } from 'playwright-core';
import test from 'tape';
import { hasBrowser, startBrowser } from '../../../../tools/browser.ts';
import { serve } from '../../../../apps/cli/notebook.ts';
import { builtSite } from '../built.ts';

interface Notebook {
  readonly browser: Browser;
  /** Where the built website is. */
  readonly folder: string;
  readonly address: string;
}

type Act = (t: test.Test, live: Locator, page: Page, notebook: Notebook) => Promise<void>;

let started: Promise<Notebook & { readonly stop: () => Promise<void> }> | undefined;

async function start() {
  const folder = await builtSite();
  const [server, browser] = await Promise.all([serve(folder), startBrowser()]);
  const stop = async () => {
    await Promise.all([browser.close(), server.stop()]);
  };
  return { browser, folder, address: server.address, stop };
}

test.onFinish(() => void started?.then(({ stop }) => stop()));

/** The notebook loads its runs after the page. This lets `goto` and `reload` also wait until it shows the first one. */
function waitForNotebookIn(page: Page): void {
  const places = '#challenge, #playground, [data-run], main img[src*=".step-"]';
  const isShown = `!document.querySelector('script[src$="notebook.js"]') || document.querySelector('.live') || !document.querySelector('${places}')`;
  for (const name of ['goto', 'reload'] as const) {
    const load = page[name].bind(page);
    page[name] = async (...given) => {
      const response = await load(...given);
      await page.waitForFunction(isShown);
      return response;
    };
  }
}

/** Opens a page, does something there, and fails at any error in the console. */
export function visit(name: string, address: string, act: Act): void {
  if (!hasBrowser()) {
    test.skip(`${name}: set CHROMIUM to the path of a Chromium to run this`, () => {});
    return;
  }
  test(name, async (t) => {
    const notebook = await (started ??= start());
    const page = await notebook.browser.newPage({ viewport: { width: 1200, height: 900 } });
    // Also after a failure, or the page's animations would slow all later tests.
    t.teardown(() => page.close());
    const errors: string[] = [];
    page.on('pageerror', ({ message }) => errors.push(message));
    page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    // Without a GPU, animating the workshop's cluster takes more CPU time than the grading that a test waits for.
    if (address.endsWith('.ts.html')) await page.emulateMedia({ reducedMotion: 'reduce' });
    waitForNotebookIn(page);
    await page.goto(notebook.address + address);
    await act(t, page.locator('.live').first(), page, notebook);
    t.deepEqual(errors, [], 'the console shows no error');
  });
}

/** A slider's marks are named after what happens, which may contain the name of any button. A prompt may have its own Next. */
export const press = (live: Locator, name: string) =>
  live
    .getByRole('button', { name })
    .and(live.locator(':not(.slider *, .invitation .next)'))
    .click();

export async function openDetails(live: Locator): Promise<void> {
  if ((await live.locator('.details').count()) === 0) await press(live, 'Details');
}

export const sliderOf = (live: Locator) => live.getByRole('slider', { name: 'Step', exact: true });

export const verdictOf = (page: Page) => page.getByRole('complementary', { name: 'Verdict' });

export const stepOf = async (live: Locator) => Number(await sliderOf(live).inputValue());

/** Goes to a step, with the details open. The slider begins at the first turning point. */
export async function at(live: Locator, step: number): Promise<void> {
  await openDetails(live);
  const first = Number(await sliderOf(live).getAttribute('min'));
  await sliderOf(live).fill(String(Math.max(first, step)));
  for (let back = first; back > step; back--) await press(live, 'One step back');
}

/** Chooses from the Share menu. */
export async function share(live: Locator, what = 'Copy a link'): Promise<void> {
  await press(live, 'Share');
  await press(live, what);
}

/** Opens the fold of a lesson that has this link, and follows it. */
export async function openWhatBreaks(page: Page, address: string): Promise<void> {
  const link = `a[href$="${address}"]`;
  await page.locator(`details:has(> blockquote ${link}) > summary`).click();
  await page.locator(link).click();
}

/** The nodes in words. */
export const nodesIn = (live: Locator) =>
  live.locator('.target.node').evaluateAll((all) => all.map((each) => each.ariaDescription));

export const roleOf = (live: Locator, node: string) =>
  live.locator(`.target[data-target="${node}"]`).getAttribute('data-role');

/** Makes a move by clicking, given its name: `crash A`, `deliver RequestVote A B`, `talk A B`. */
export async function click(live: Locator, move: string): Promise<void> {
  const [verb, ...words] = move.split(' ');
  if (verb === 'talk') {
    for (const box of await live.locator('.talk label').all())
      await box.locator('input').setChecked(words.includes(await box.innerText()));
    return press(live, 'Let them talk');
  }
  const target = /deliver|drop|copy/.test(verb) ? `${words[1]}>${words[2]}` : words[0];
  if (target) await live.locator(`[data-target="${target}"]`).click();
  await live.locator(`[data-move="${move}"]`).click();
}

export const screens = [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
];

/** Those of these parts that are not wholly on the screen, below the bar at the top. */
export async function outOfSight(...parts: Locator[]): Promise<string[]> {
  const page = parts[0].page();
  await page.evaluate('new Promise((done) => requestAnimationFrame(() => setTimeout(done)))');
  const { width, height } = page.viewportSize();
  const hidden = [];
  for (const part of parts) {
    const box = await part.boundingBox();
    const isSeen =
      box &&
      box.y >= 50 &&
      box.y + box.height <= height + 1 &&
      box.x >= 0 &&
      box.x + box.width <= width + 1;
    if (!isSeen) hidden.push(`${part} at ${JSON.stringify(box)}`);
  }
  return hidden;
}

/** What axe-core finds serious in the page, in light and in dark. */
export async function barriersIn(page: Page, context = 'document'): Promise<string[]> {
  await page.addScriptTag({ path: require.resolve('axe-core') });
  const found = [];
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    // Every rule still runs, but axe doesn't describe each element that passes.
    const violations = await page.evaluate(
      `axe.run(${context}, { resultTypes: ['violations'] }).then(({ violations }) => violations)`,
    );
    for (const { id, impact, nodes } of violations)
      if (/serious|critical/.test(impact)) found.push(`${colorScheme}, ${id}: ${nodes[0]?.html}`);
  }
  return found;
}

/** Presses Tab until something with this name has the focus. */
export async function tabTo(page: Page, name: string, key = 'Tab'): Promise<void> {
  for (let presses = 0; presses < 200; presses++) {
    const found = await page.evaluate<string>(
      'document.activeElement.ariaDescription ?? document.activeElement.ariaLabel ?? document.activeElement.textContent',
    );
    if (found.startsWith(name)) return;
    await page.keyboard.press(key);
  }
  throw new Error(`Tab never leads to ${name}`);
}

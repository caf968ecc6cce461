// Figures and challenges in a frame of 720×480 on another page, also where the browser refuses to store anything.

import type { Frame, Page } from 'playwright-core';
import { chapters } from '../../../../../chapters/chapters.ts';
import { challengePage } from '../../../../../lib/chapter/files.ts';
import { variantMyths } from '../../../../../myths/myths.ts';
import { isNightly } from '../../../../tiers.ts';
import {
  findAccessibilityProblems,
  clickMove,
  describeNodesIn,
  openWhatBreaks,
  pressButton,
  chooseFromShareMenu,
  readShownStep,
  visit,
} from '../in-browser.ts';

const lesson = 'chapters/04-replication/index.html';
const size = { width: 720, height: 480 };

/** Puts the embed code of a figure into an empty page. In this sandbox, touching the storage throws. */
async function embedded(page: Page, live): Promise<Frame> {
  await chooseFromShareMenu(live, 'Copy the embed code');
  await live.getByText('Embed code copied').waitFor();
  const code = await page.evaluate<string>('navigator.clipboard.readText()');
  // Chromium lets only a local page embed a local one.
  await page.goto(new URL('/about.html', page.url()).href);
  await page.setContent(code.replace('<iframe', '<iframe sandbox="allow-scripts allow-popups"'));
  const [, frame] = page.frames();
  await frame.locator('.target.node').first().waitFor();
  return frame;
}

const figures = {
  'the last figure of a lesson': [lesson],
  'a myth': [`traces/myths/${variantMyths[0].name}.html`],
  'what breaks without a condition': [
    'chapters/03-voting/index.html',
    'what-breaks.html#grant-vote',
  ],
};

for (const [what, [address, link]] of Object.entries(figures)) {
  visit(
    `${what} is embedded at the reader's moment, with blocked storage`,
    address,
    async (t, _, page) => {
      // A lesson's pictures become figures one by one, and a walkthrough has a place for one.
      await page
        .locator('main p:not(.print-only) a > img[src*=".step-"], [data-run]:not(.print-only)')
        .first()
        .waitFor({ state: 'detached' });
      if (link) {
        await openWhatBreaks(page, link);
        await page.getByLabel('What is missing').selectOption({ index: 1 });
      }
      const live = page.locator(link ? '.broken-run .live' : '.live.figure').last();
      await live.locator('.target.node:not(.down)').first().click();
      await live.locator('[data-move^=crash]').first().click();
      const moment = async (some) => [
        // A lesson shows the number of the step only once it is shared.
        (await some.locator('header .name').innerText()).replace(/ step \d+ of \d+$/, ''),
        await describeNodesIn(some),
      ];
      const [shown, step] = [await moment(live), await readShownStep(live)];
      const frame = await embedded(page, live);
      t.match(
        await frame.evaluate('try { localStorage } catch ({ name }) { name }'),
        /SecurityError/,
      );
      t.deepEqual(await moment(frame.locator('.live')), shown);
      t.equal(await readShownStep(frame.locator('.live')), step);
      t.deepEqual(
        await frame.locator('body *:visible:not(.live, .live *)').count(),
        0,
        'nothing else is there',
      );
      t.equal(await frame.getByRole('alert').count(), 0);
      await frame.locator('header strong').click();
      await page.keyboard.press('Shift+PageUp');
      t.equal(await readShownStep(frame), step - 1, 'it follows a clicker');
      const [tab] = await Promise.all([
        page.waitForEvent('popup'),
        frame.getByRole('link').click(),
      ]);
      await tab.waitForURL((url) => url.pathname === `/${address}` && url.search === '');
      await tab.close();
    },
  );
}

const [first] = chapters[0].challenges;

visit(
  'an embedded challenge can be won with blocked storage',
  { address: challengePage(first.name), moves: true, hasOwnPage: true },
  async (t, live, page) => {
    await clickMove(live, first.solution[0]);
    const frame = await embedded(page, live);
    for (const move of first.solution.slice(1)) await clickMove(frame, move);
    await frame.getByText('You won at par').waitFor();
    await pressButton(frame, 'Present');
    await frame.waitForFunction('document.fullscreenElement');
    t.ok(await frame.getByRole('button', { name: 'Exit' }).isVisible());
  },
);

visit(
  'whole pages work with blocked storage, too',
  { address: 'about:blank', hasOwnPage: true },
  async (t, live, page, { address }) => {
    await page.addInitScript(`
    const refuse = { get() { throw new DOMException('Blocked', 'SecurityError'); } };
    Object.defineProperties(window, { localStorage: refuse, sessionStorage: refuse });
    Object.defineProperties(navigator, { serviceWorker: refuse, clipboard: refuse });`);
    await page.goto(address);
    await page.goto(address + lesson);
    await chooseFromShareMenu(live);
    t.equal(await live.getByLabel('Copy this text yourself').inputValue(), page.url());
    await page.goto(`${address}chapters/01-roles/exercise.ts.html`);
    await page.locator('.cm-content').press('a');
    await page.getByText('can’t save your code').waitFor();
  },
);

visit(
  'an embed shows no navigation while it loads, and is accessible',
  'about:blank',
  async (t, live, page, { address, browser }) => {
    const loading = await browser.newPage();
    await loading.route('**/*.js', (route) => route.abort());
    await loading.goto(`${address}${lesson}?embed`);
    t.equal(await loading.locator('body *:visible').count(), 0);
    await loading.close();
    await page.setViewportSize(size);
    for (const each of [`${challengePage('figure-8')}?embed`, `${lesson}?embed#run=gone&step=3`]) {
      await page.goto(address + each);
      await live.waitFor();
      t.deepEqual(await findAccessibilityProblems(page), []);
    }
    t.ok(await page.getByRole('alert').isVisible(), 'a damaged link says so');
    t.equal(await page.evaluate('localStorage.continue'), undefined, 'it is no place to continue');
    await page.goto(`${address}playground.html?embed`);
    await page.locator('.top').waitFor();
  },
);

/** In the page: `look` notes whatever scrolls or is cut off now, and `press` presses a button if it is there. */
const helpers = `
  const faults = new Set();
  const look = async (when) => {
    // The stage measures itself, and then draws.
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
    const live = document.querySelector('.full-size');
    for (const each of [live, ...live.querySelectorAll('.after')])
      if (each.scrollHeight > each.clientHeight || each.scrollWidth > each.clientWidth)
        faults.add(when + ': ' + each.className + ' scrolls by ' + (each.scrollHeight - each.clientHeight));
    const [stage, cluster] = ['.stage', '.cluster'].map((each) => live.querySelector(each).getBoundingClientRect());
    if (cluster.height > stage.height + 1 || cluster.width > stage.width + 1) faults.add(when + ': the picture is cut off');
    if (stage.height < innerHeight / 2) faults.add(when + ': the picture has only ' + stage.height + ' pixels');
  };
  const press = async (name) => {
    const button = [...document.querySelectorAll('.full-size button:not([aria-disabled=true])')].find((each) => name.test(each.textContent));
    button?.click();
    if (button) await look(button.textContent + ' at ' + document.querySelector('.story').textContent.slice(0, 30));
    return button;
  };
  await look('at first');`;

const faultsIn = (page: Page, presses: string) =>
  page.evaluate(`(async () => { ${helpers} ${presses}; return [...faults]; })()`);

visit(
  'a figure fits into its frame at every stop',
  'about:blank',
  async (t, live, page, { address }) => {
    await page.setViewportSize(size);
    const pages = [
      ...chapters.flatMap((chapter) =>
        chapter.scenarios.map(({ name }) => `${chapter.name}/${name}`),
      ),
      ...variantMyths.map(({ name }) => `myths/${name}`),
    ];
    // Nearly all the time goes into loading the pages, of which there are about 150.
    for (const name of pages.filter((_, place) => isNightly || place % 4 === 0)) {
      await page.goto(`${address}traces/${name}.html?embed`);
      await live.waitFor();
      t.deepEqual(await faultsIn(page, 'while (await press(/^(Next|Reveal)$/));'), [], name);
    }
  },
);

visit(
  'every challenge fits into its frame, with its hints, its solution, and its win',
  'about:blank',
  async (t, live, page, { address }) => {
    await page.setViewportSize(size);
    const next = 'while (await press(/^Next$/));';
    for (const { name, solution } of chapters.flatMap(({ challenges = [] }) => challenges)) {
      await page.goto(`${address}${challengePage(name)}?embed`);
      const playing = await faultsIn(
        page,
        `while (await press(/^Hint/)); await press(/^Watch a/); ${next}`,
      );
      await page.goto(
        `${address}${challengePage(name)}?embed=#moves=${encodeURIComponent(`${solution}`)}`,
      );
      await live.getByText('You did it').or(live.getByText('You won')).first().waitFor();
      const won = await faultsIn(page, `await press(/real rules/); ${next}`);
      t.deepEqual([...playing, ...won], [], name);
    }
  },
);

// With `?embed`, a page shows only its figure (an interactive run) or its challenge (a puzzle in
// which the reader makes the network's moves), for a frame of 720×480 on another site. It must fit,
// and must work although the browser may refuse to store anything there. A "myth" is a page with a
// run that shows how a misconception fails.

import type { Frame, Page } from 'playwright-core';
import { chapters } from '../../../../../chapters/chapters.ts';
import { challengePage } from '../../../../../lib/chapter/files.ts';
import { variantMyths } from '../../../../../chapters/myths/myths.ts';
import { isNightly } from '../../../../tiers.ts';
import {
  findAccessibilityProblems,
  clickMove,
  describeNodesIn,
  openWhatBreaks,
  pressButton,
  chooseFromShareMenu,
  readShownStep,
  stay,
  visit,
  withoutChecker,
} from '../in-browser.ts';

const lesson = 'chapters/02-terms/index.html';
const frameSize = { width: 720, height: 480 };

/**
 * Copies the embed code of `live`, replaces the page with it, and returns the frame. The frame is
 * sandboxed, so that touching the storage throws.
 */
async function embedInEmptyPage(page: Page, live): Promise<Frame> {
  await chooseFromShareMenu(live, 'Copy the embed code');
  await live.getByText('Embed code copied').waitFor();
  const code = await page.evaluate<string>('navigator.clipboard.readText()');

  // Chromium lets only a local page embed a local one.
  await page.goto(new URL('/LICENSE.html', page.url()).href);
  await page.setContent(code.replace('<iframe', '<iframe sandbox="allow-scripts allow-popups"'));
  const [, frame] = page.frames();
  await frame.locator('.target.node').first().waitFor();
  return frame;
}

/** Returns the figure's title, and the descriptions of its nodes. */
async function readTitleAndNodes(live) {
  const header = await live.locator('header .name').innerText();
  // A lesson adds " step 3 of 12" only once the figure is shared.
  const title = header.replace(/ step \d+ of \d+$/, '');
  return [title, await describeNodesIn(live)];
}

const figures = [
  { name: 'the last figure of a lesson', address: lesson },
  { name: 'a myth', address: `traces/myths/${variantMyths[0].name}.html` },
  {
    name: 'a run that shows what breaks without a condition',
    address: 'chapters/03-voting/index.html',
    whatBreaksLink: 'what-breaks.html#grant-vote',
  },
];

for (const { name, address, whatBreaksLink } of figures) {
  visit(
    `${name} is embedded as the reader has left it, with blocked storage`,
    address,
    async (t, _, page) => {
      // Figures replace a lesson's pictures one by one, or the placeholder on the page of a run.
      await page
        .locator('main p:not(.print-only) a > img[src*=".step-"], [data-run]:not(.print-only)')
        .first()
        .waitFor({ state: 'detached' });
      if (whatBreaksLink) {
        await openWhatBreaks(page, whatBreaksLink);
        await page.getByLabel('What is missing').selectOption({ index: 1 });
      }
      const live = page.locator(whatBreaksLink ? '.broken-run .live' : '.live.figure').last();

      // The reader crashes a node, so that the run differs from the recorded one.
      await live.locator('.target.node:not(.down)').first().click();
      await live.locator('[data-move^=crash]').first().click();
      const titleAndNodes = await readTitleAndNodes(live);
      const step = await readShownStep(live);

      const frame = await embedInEmptyPage(page, live);

      const storageError = await frame.evaluate('try { localStorage } catch ({ name }) { name }');
      t.match(storageError, /SecurityError/, 'the storage is blocked');
      t.deepEqual(await readTitleAndNodes(frame.locator('.live')), titleAndNodes);
      t.equal(await readShownStep(frame.locator('.live')), step);
      const outsideFigure = frame.locator('body *:visible:not(.live, .live *)');
      t.deepEqual(await outsideFigure.count(), 0, 'nothing else is there');
      t.equal(await frame.getByRole('alert').count(), 0, 'there is no warning');
    },
  );
}

// The page has the frame of the last test above.
stay(
  "a frame follows the keys of a presenter's remote, and links to its whole page",
  async (t, _, page) => {
    const [, frame] = page.frames();
    const step = await readShownStep(frame);

    // A click gives the frame the focus.
    await frame.locator('header strong').click();
    await page.keyboard.press('Shift+PageUp');
    t.equal(await readShownStep(frame), step - 1, 'Shift+PageUp goes one step back');

    // The frame's only link opens a new tab.
    const [tab] = await Promise.all([page.waitForEvent('popup'), frame.getByRole('link').click()]);
    const wholePage = `/${figures.at(-1).address}`;
    await tab.waitForURL((url) => url.pathname === wholePage && url.search === '');
    await tab.close();
  },
);

const [firstChallenge] = chapters[0].challenges;

visit(
  'an embedded challenge can be won and presented with blocked storage',
  { address: challengePage(firstChallenge.name), moves: true, hasOwnPage: true },
  async (t, live, page) => {
    const [firstMove, ...otherMoves] = firstChallenge.solution;
    await clickMove(live, firstMove);
    const frame = await embedInEmptyPage(page, live);

    for (const move of otherMoves) await clickMove(frame, move);
    await frame.getByText('You won at par').waitFor();

    await pressButton(frame, 'Present');
    await frame.waitForFunction('document.fullscreenElement');
    t.ok(await frame.getByRole('button', { name: 'Exit' }).isVisible());
  },
);

visit(
  'pages that are not embedded also work with blocked storage and a blocked clipboard',
  { address: 'about:blank', script: withoutChecker },
  async (t, live, page, { address }) => {
    await page.addInitScript(`
    const refuse = { get() { throw new DOMException('Blocked', 'SecurityError'); } };
    Object.defineProperties(window, { localStorage: refuse, sessionStorage: refuse });
    Object.defineProperties(navigator, { serviceWorker: refuse, clipboard: refuse });`);

    // The front page only has to load without an error in the console, which `visit` checks.
    await page.goto(address);

    // A lesson shows the link that it can't copy.
    await page.goto(address + lesson);
    await chooseFromShareMenu(live);
    const link = await live.getByLabel('Copy this text yourself').inputValue();
    t.ok(link.startsWith(`${address}${lesson}#run=`), link);

    // The editor for an exercise warns when the student types.
    await page.goto(`${address}chapters/01-roles/exercise.ts.html`);
    await page.locator('.cm-content').press('a');
    await page.getByText('can’t save your code').waitFor();
  },
);

visit(
  'a page with ?embed is blank while it loads, is accessible, and warns about a damaged link',
  'about:blank',
  async (t, live, page, { address, browser }) => {
    // Without its scripts, a page stays as it looks while it loads.
    const loading = await browser.newPage();
    await loading.route('**/*.js', (route) => route.abort());
    await loading.goto(`${address}${lesson}?embed`);
    t.equal(await loading.locator('body *:visible').count(), 0);
    await loading.close();

    await page.setViewportSize(frameSize);
    await page.goto(`${address}${lesson}?embed#run=gone&step=3`);
    await live.waitFor();
    t.deepEqual(await findAccessibilityProblems(page), []);
    t.ok(await page.getByRole('alert').isVisible(), 'the unknown run gets a warning');

    const pageToContinue = await page.evaluate('localStorage.continue');
    t.equal(pageToContinue, undefined, 'an embed is not saved as the page to continue reading');

    // The playground ignores `?embed`, and keeps its navigation bar.
    await page.goto(`${address}playground.html?embed`);
    await page.locator('.top').waitFor();
  },
);

/**
 * Code for the page. `look(when)` adds to `faults` whatever scrolls, is cut off, or is too small.
 * `press(pattern)` clicks the enabled button whose text matches, looks, and returns the button. If
 * there is no such button, it returns undefined.
 */
const pageHelpers = `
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

/** Each case loads a page, so only the nightly tests get more than `count` evenly spread ones. */
function spreadUnlessNightly<T>(cases: T[], count: number): T[] {
  const distance = Math.floor(cases.length / count);
  return cases.filter((_, position) => isNightly || (position + 1) % distance === 0);
}

/** Runs `script`, which may call `press`, in the page. Returns the layout's faults on the way. */
const pressAndListFaults = (page: Page, script: string) =>
  page.evaluate(`(async () => { ${pageHelpers} ${script}; return [...faults]; })()`);

visit(
  'a figure fits into its frame after every press of Next',
  'about:blank',
  async (t, live, page, { address }) => {
    await page.setViewportSize(frameSize);
    const allRuns = [
      ...chapters.flatMap((chapter) =>
        chapter.scenarios.map(({ name }) => `${chapter.name}/${name}`),
      ),
      ...variantMyths.map(({ name }) => `myths/${name}`),
    ];

    for (const run of spreadUnlessNightly(allRuns, 5)) {
      await page.goto(`${address}traces/${run}.html?embed`);
      await live.waitFor();

      const faults = await pressAndListFaults(page, 'while (await press(/^(Next|Reveal)$/));');

      t.deepEqual(faults, [], run);
    }
  },
);

visit(
  'a challenge fits into its frame, with its hints, its solution, and its win',
  'about:blank',
  async (t, live, page, { address }) => {
    await page.setViewportSize(frameSize);
    const pressNextToEnd = 'while (await press(/^Next$/));';
    const readHintsAndWatchSolution = `while (await press(/^Hint/)); await press(/^Watch a/); ${pressNextToEnd}`;
    const replayWithRealRules = `await press(/real rules/); ${pressNextToEnd}`;

    const allChallenges = chapters.flatMap(({ challenges = [] }) => challenges);
    for (const { name, solution } of spreadUnlessNightly(allChallenges, 3)) {
      const url = address + challengePage(name);
      await page.goto(`${url}?embed`);
      const faultsBeforeWin = await pressAndListFaults(page, readHintsAndWatchSolution);

      // This link has the winning moves. With `?embed=`, more than the hash changes, so the page
      // loads again.
      await page.goto(`${url}?embed=#moves=${encodeURIComponent(solution.join(','))}`);
      await live.getByText('The moves in this link win').waitFor({ state: 'attached' });
      const faultsAfterWin = await pressAndListFaults(page, replayWithRealRules);

      t.deepEqual([...faultsBeforeWin, ...faultsAfterWin], [], name);
    }

    t.deepEqual(await findAccessibilityProblems(page), []);
    t.equal(await page.evaluate('localStorage.continue'), undefined, 'none is saved to continue');
  },
);

// The page "Why Raft is safe", in a real browser.

import { pathToFileURL } from 'node:url';
import { presets } from '../../../../apps/website/browser/logs/presets.ts';
import { problemFrom } from '../../../../lib/logs/practice.ts';
import { barriersIn, press, screens, visit } from './in-browser.ts';

const address = 'chapters/06-partitions/why-raft-is-safe.html';

const gridIn = (page) => page.getByRole('region', { name: 'Your own logs' });
const textIn = (grid) => grid.getByRole('textbox').inputValue();
const resultIn = (grid) => grid.locator('.log-result', { hasText: 'occur' }).innerText();

visit('a reader edits, pastes, and shares logs', address, async (t, live, page) => {
  const grid = gridIn(page);
  t.match(await resultIn(grid), /can occur\. A, B, C, and E can win.*index 1/);
  for (const node of 'BC')
    for (const name of [`Add an entry to ${node}`, 'Raise term', 'Raise term'])
      await press(grid, name);
  t.equal(await grid.getByRole('button', { pressed: true }).innerText(), 'Figure 8 (e)');
  t.match(await resultIn(grid), /A, B, and C can win.*index 3/);

  await press(grid, 'C, index 3');
  for (const key of ['Delete', 'ArrowDown', ...'12 3 5', 'Backspace'])
    await page.keyboard.press(key);
  t.equal(await textIn(grid), '1 2 4, 1 2 4, 1 2, 1 12 3, 1 3');
  t.match(await resultIn(grid), /can.t occur/);

  await page.evaluate('navigator.clipboard.writeText("S1: [1, 2]\\nS2: [1]\\nS3: []")');
  await page.keyboard.press('ControlOrMeta+V');
  t.match(await resultIn(grid), /A and B can win/);
  await grid.getByRole('textbox').fill('1 21, 1');
  t.match(await grid.getByRole('alert').innerText(), /21 at index 2/);

  await press(grid, 'Copy a link');
  await grid.getByText('Link copied').waitFor();
  const link = await page.evaluate<string>('navigator.clipboard.readText()');
  t.equal(new URL(link).hash, '#logs=1.2_1_-&nodes=3');
  await page.reload();
  t.equal(await textIn(grid), '1 2, 1, -');
  await page.goto(link.slice(0, -10));
  await grid.getByText('This link is incomplete').waitFor();

  for (const { name } of presets) {
    await press(grid, name);
    t.match(await resultIn(grid), /^These logs can occur.*safe up to/, name);
  }
});

visit(
  'two majorities overlap, and Show me plays each kind of proof',
  address,
  async (t, live, page) => {
    await press(page.getByRole('group', { name: 'Voted' }), 'B');
    t.match(await page.locator('.majorities output').innerText(), /^B is in both/);

    await page.emulateMedia({ reducedMotion: 'reduce' });
    for (const [hasText, end] of [
      ['These logs can occur', /the logs in question/],
      ['E can win.', /gets 4 \(from itself, B, C, and D/],
      ['Entry 2 (term 2) can be lost', /no node has entry 2/],
    ]) {
      await press(page.locator('.log-answer', { hasText }), 'Show me');
      const caption = () => live.locator('.caption').innerText();
      for (let presses = 0; presses < 30 && !end.test(await caption()); presses++)
        await press(live, 'Next');
      t.match(await caption(), end);
    }
    t.deepEqual(await barriersIn(page), []);
    for (const name of ['Details', 'Present']) await press(live, name);
    t.equal((await live.boundingBox()).width, page.viewportSize().width);
  },
);

visit(
  'practice gives the reason for a wrong answer, and then a new problem',
  `${address}#problem=1`,
  async (t, live, page) => {
    const practice = page.getByRole('region', { name: 'Practice' });
    const check = async () => {
      await press(practice, 'Check my answer');
      return practice.getByRole('status').textContent();
    };
    const box = ({ label }) => practice.getByLabel(label, { exact: true });
    for (let seed = 1, kinds = new Set(); kinds.size < 3; seed++) {
      const { kind, choices, isMultiple } = problemFrom(seed);
      kinds.add(kind);
      t.equal(await check(), 'Choose an answer first.');
      t.equal(await practice.locator('.log-answer').count(), 0, 'nothing is given away');
      const wrong = choices.find(({ isRight }) => !isRight);
      if (wrong) {
        await box(wrong).check();
        t.ok((await check()).includes(wrong.reason), kind);
        if (isMultiple) await box(wrong).uncheck();
      }
      for (const right of choices.filter(({ isRight }) => isRight)) await box(right).check();
      t.match(await check(), /That’s right/);
      if (kinds.size < 3) await press(practice, 'Next problem');
    }
    t.deepEqual(await barriersIn(page, "'[data-practice]'"), []);
    await practice.getByRole('link', { name: 'Edit these logs' }).click();
    await gridIn(page).getByRole('button', { pressed: true }).waitFor({ state: 'detached' });
    const terms = (part) => part.locator('.term:not(.new)').allInnerTexts();
    t.deepEqual(await terms(gridIn(page)), await terms(practice));
  },
);

visit(
  'the grid works with a finger and from a disk, and the lesson does not load it',
  'chapters/06-partitions/index.html',
  async (t, live, lesson, { browser, folder }) => {
    t.equal(await lesson.locator('script[src$="logs.js"]').count(), 0);
    const page = await browser.newPage({ viewport: screens[1], hasTouch: true, isMobile: true });
    await page.goto(pathToFileURL(`${folder}/${address}`).href);
    const grid = gridIn(page);
    const tap = (name) => grid.getByRole('button', { name }).tap();
    await tap('Figure 7');
    t.match(await resultIn(grid), /A, B, D, and E can win/);
    t.equal(await page.evaluate('document.documentElement.scrollWidth'), screens[1].width);
    for (const name of [
      '8 (a)',
      'B, index 2',
      'Remove entry',
      'A, index 2',
      'Lower term',
      'Remove node E',
      'Add a node',
    ])
      await tap(name);
    t.equal(await textIn(grid), '1 1, 1, 1, 1, -');
    await page.close();
  },
);

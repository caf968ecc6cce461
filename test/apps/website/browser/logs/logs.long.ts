// The page "Why Raft is safe", in a real browser.

import { pathToFileURL } from 'node:url';
import { logPresets } from '../../../../../apps/website/browser/logs/presets.ts';
import { generatePracticeProblem } from '../../../../../lib/log-puzzles/practice.ts';
import {
  findAccessibilityProblems,
  listOutOfSight,
  pressButton,
  screens,
  visit,
} from '../in-browser.ts';

const address = 'chapters/06-partitions/why-raft-is-safe.html';

const gridIn = (page) => page.getByRole('region', { name: 'Your own logs' });
const textIn = (grid) => grid.getByRole('textbox').inputValue();
const resultIn = async (grid) =>
  (await grid.locator('[role=status]:not([inert]) ul').innerText()).replaceAll('\n', ' ');
const marked = (grid, mark) =>
  grid
    .locator(`.term[data-mark=${mark}]`)
    .evaluateAll((all) => all.map((each) => each.ariaLabel.split(':')[0]));

visit('a reader edits, pastes, and shares logs', address, async (t, live, page) => {
  const grid = gridIn(page);
  t.match(await resultIn(grid), /can occur\. +S1, S2, S3, and S5 can win.*index 1/);
  t.equal(await grid.locator('table .log-crown').count(), 4);
  t.equal((await marked(grid, 'safe')).length, 5);
  for (const node of ['S2', 'S3'])
    for (const name of [`Add an entry to ${node}`, 'Raise term', 'Raise term'])
      await pressButton(grid, name);
  t.equal(await grid.getByRole('button', { pressed: true }).innerText(), 'Figure 8 (e)');
  t.match(await resultIn(grid), /S1, S2, and S3 can win.*index 3/);

  await pressButton(grid, 'S3, index 3');
  for (const key of ['Delete', 'ArrowDown', ...'24 3 5', 'Backspace'])
    await page.keyboard.press(key);
  t.equal(await textIn(grid), 'S1: 1 2 4\nS2: 1 2 4\nS3: 1 2\nS4: 1 2 4 3\nS5: 1 3');
  t.match(await resultIn(grid), /can.t occur/);
  t.deepEqual(await marked(grid, 'contradiction'), ['S4, index 3', 'S4, index 4']);

  await page.evaluate('navigator.clipboard.writeText("idx 10 11\\nL: [1, 2]\\nA: [1]\\nB: []")');
  await page.keyboard.press('ControlOrMeta+V');
  t.match(await resultIn(grid), /L and A can win/);
  await grid.getByText("The first 9 entries aren't shown").waitFor();
  await pressButton(grid, 'Add a node');
  await grid.getByRole('textbox').fill('1 21, 1');
  t.match(await grid.getByRole('alert').innerText(), /21 at index 2/);

  await pressButton(grid, 'Copy a link');
  await grid.getByText('Link copied').waitFor();
  const link = await page.evaluate<string>('navigator.clipboard.readText()');
  t.equal(new URL(link).hash, '#logs=1.2_1_-_-&names=L.A.B.C&first=10&nodes=4');
  await page.reload();
  t.equal(await textIn(grid), 'index 10 11\nL: 1 2\nA: 1\nB: -\nC: -');
  await page.goto(link.slice(0, -10));
  await grid.getByText('This link is incomplete').waitFor();

  await grid.getByRole('textbox').fill('1 2 3\n1 1 1\n1 1\n1');
  t.match(await resultIn(grid), /^These logs can occur/);
  t.match(
    await grid.getByRole('alert').innerText(),
    /The first row was read as a log\. If it lists the indexes/,
  );

  for (const { name } of logPresets) {
    await pressButton(grid, name);
    t.match(await resultIn(grid), /^These logs can occur.*safe up to/, name);
  }
});

visit(
  'the grid explains what the reader picks, and Show me plays each kind of proof',
  address,
  async (t, live, page) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    for (const [name, reason, end] of [
      ['These logs can occur', /S1 leads term 1, elected by/, /the logs in question/],
      ['S5, can win', /^S5 can win\./, /gets 4 \(from itself, S2, S3, and S4/],
      ['S2, index 2', /^Entry 2 \(term 2\) can be lost/, /no node has entry 2/],
    ]) {
      await pressButton(gridIn(page), name);
      t.match(await page.locator('.log-answer').innerText(), reason);
      await pressButton(gridIn(page), 'Show me');
      const caption = () => live.locator('.caption').innerText();
      for (let presses = 0; presses < 30 && !end.test(await caption()); presses++)
        await pressButton(live, 'Next');
      t.match(await caption(), end);
    }
    t.equal(
      await live
        .locator('text[font-weight=bold][font-size="11"]', { hasText: /^\d$/ })
        .textContent(),
      '2',
      'the run ends on that index',
    );
    t.deepEqual(await findAccessibilityProblems(page), []);
    for (const name of ['Details', 'Present']) await pressButton(live, name);
    t.equal((await live.boundingBox()).width, page.viewportSize().width);
  },
);

visit(
  'practice gives the reason for a wrong answer, and then a new problem',
  `${address}#problem=1`,
  async (t, live, page) => {
    const practice = page.getByRole('region', { name: 'Practice' });
    const check = async () => {
      await pressButton(practice, 'Check my answer');
      return practice.getByRole('status').textContent();
    };
    const box = ({ label }) => practice.locator('fieldset').getByLabel(label, { exact: true });
    for (let seed = 1, kinds = new Set(); kinds.size < 3; seed++) {
      const { kind, choices, isMultiple } = generatePracticeProblem(seed);
      kinds.add(kind);
      t.equal(await check(), 'Choose an answer first.');
      t.equal(
        await practice.locator('.log-answer, .log-crown, [data-mark]').count(),
        0,
        'nothing is given away',
      );
      const wrong = choices.find(({ isRight }) => !isRight);
      if (wrong) {
        await box(wrong).check();
        t.match(await check(), /^✗ Not quite/, kind);
        t.equal(await practice.locator('label.wrong').innerText(), wrong.label);
        if (isMultiple)
          t.match(
            await practice.locator('.log-answer').innerText(),
            RegExp(`^${wrong.label} can't win`),
          );
        if (isMultiple) await box(wrong).uncheck();
      }
      for (const right of choices.filter(({ isRight }) => isRight)) await box(right).check();
      t.match(await check(), /That’s right/);
      if (kinds.size < 3) await pressButton(practice, 'Next problem');
    }
    t.deepEqual(await findAccessibilityProblems(page, "'[data-practice]'"), []);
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
    t.match(await resultIn(grid), /L, A, C, and D can win/);
    t.equal(await page.evaluate('document.documentElement.scrollWidth'), screens[1].width);
    await tap('Show me');
    await page.waitForTimeout(600);
    t.deepEqual(
      await listOutOfSight(grid.locator('footer').getByRole('button', { name: 'Next' })),
      [],
    );
    for (const name of [
      '8 (a)',
      'S2, index 2',
      'Remove entry',
      'S1, index 2',
      'Lower term',
      'Remove node S5',
      'Add a node',
    ])
      await tap(name);
    t.equal(await textIn(grid), 'S1: 1 1\nS2: 1\nS3: 1\nS4: 1\nS5: -');
    await page.close();
  },
);

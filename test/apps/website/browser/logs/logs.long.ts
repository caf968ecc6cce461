// The page "Why Raft is safe", in a real browser. In its "grid", a reader edits the logs of a
// cluster, and learns whether they can occur, which nodes can win an election (they get a crown),
// and which entries are safe. A log is written as its entries' terms. The grid starts with the
// paper's Figure 8 (c): S1: 1 2 4, S2: 1 2, S3: 1 2, S4: 1, S5: 1 3.

import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { logPresets } from '../../../../../apps/website/browser/logs/presets.ts';
import { generatePracticeProblem } from '../../../../../lib/log-puzzles/practice.ts';
import {
  findAccessibilityProblems,
  listOutOfSight,
  pressButton,
  screens,
  stay,
  visit,
} from '../in-browser.ts';
import { firstRowHint } from '../../../../phrases.ts';

const address = 'chapters/06-partitions/why-raft-is-safe.html';

const gridIn = (page) => page.getByRole('region', { name: 'Your own logs' });

/** The grid has a text field with the same logs. */
const readLogsText = (grid) => grid.getByRole('textbox').inputValue();

/** Waits until the grid's result is up to date, and returns it as one line. */
async function readResult(grid) {
  const text = await grid.locator('[role=status]:not([inert]) ul').innerText();
  return text.replaceAll('\n', ' ');
}

/** Names the entries that have this mark, as in `S4, index 3`. */
const listMarkedEntries = (grid, mark) =>
  grid
    .locator(`.term[data-mark=${mark}]`)
    .evaluateAll((entries) => entries.map((entry) => entry.ariaLabel.split(':')[0]));

visit('a reader edits, pastes, and shares logs', address, async (t, _, page) => {
  const grid = gridIn(page);

  // "These logs can occur. S1, S2, S3, and S5 can win. S1's log is safe up to index 1."
  t.match(await readResult(grid), /can occur\. +S1, S2, S3, and S5 can win.*index 1/);
  t.equal(await grid.locator('table .log-crown').count(), 4, 'each of those nodes has a crown');
  const safeEntries = await listMarkedEntries(grid, 'safe');
  t.equal(safeEntries.length, 5, 'the first entry of each log is safe');

  // Buttons give S2 and S3 an entry of term 4. The grid recognizes these logs as a preset.
  for (const node of ['S2', 'S3']) {
    await pressButton(grid, `Add an entry to ${node}`);
    await pressButton(grid, 'Raise term');
    await pressButton(grid, 'Raise term');
  }
  t.equal(await grid.getByRole('button', { pressed: true }).innerText(), 'Figure 8 (e)');
  // "These logs can occur. S1, S2, and S3 can win. S1's log is safe up to index 3."
  t.match(await readResult(grid), /S1, S2, and S3 can win.*index 3/);

  // Keys delete that entry of S3, add four terms to S4 in the row below, and delete the last one.
  await pressButton(grid, 'S3, index 3');
  for (const key of ['Delete', 'ArrowDown', '2', '4', ' ', '3', ' ', '5', 'Backspace']) {
    await page.keyboard.press(key);
  }
  t.equal(await readLogsText(grid), 'S1: 1 2 4\nS2: 1 2 4\nS3: 1 2\nS4: 1 2 4 3\nS5: 1 3');
  t.match(await readResult(grid), /These logs can't occur/);
  const contradiction = await listMarkedEntries(grid, 'contradiction');
  t.deepEqual(contradiction, ['S4, index 3', 'S4, index 4'], 'term 3 must not follow term 4');

  // Pasted logs replace the grid's. These start at index 10.
  await page.evaluate('navigator.clipboard.writeText("idx 10 11\\nL: [1, 2]\\nA: [1]\\nB: []")');
  await page.keyboard.press('ControlOrMeta+V');
  t.match(await readResult(grid), /L and A can win/);
  await grid.getByText("The first 9 entries aren't shown").waitFor();
  await pressButton(grid, 'Add a node');

  const pastedLogs = await readLogsText(grid);

  // A term above 20 is refused, and the grid keeps its logs.
  await grid.getByRole('textbox').fill('1 21, 1');
  t.match(await grid.getByRole('alert').innerText(), /log has 21 at index 2/);

  // A link has the pasted logs and the added node.
  await grid.getByRole('textbox').fill(pastedLogs);
  await pressButton(grid, 'Copy a link');
  await grid.getByText('Link copied').waitFor();
  const link = await page.evaluate<string>('navigator.clipboard.readText()');
  t.equal(new URL(link).hash, '#logs=1.2_1_-_-&names=L.A.B.C&first=10&nodes=4');
  await pressButton(grid, 'Figure 7');
  await page.goto(link);
  t.equal(await readLogsText(grid), 'index 10 11\nL: 1 2\nA: 1\nB: -\nC: -');

  // A link that is cut off gets a warning.
  await page.goto(link.slice(0, -10));
  await grid.getByText('This link is incomplete').waitFor();

  // The row `1 2 3` could be a log, or a heading with the indexes.
  await grid.getByRole('textbox').fill('1 2 3\n1 1 1\n1 1\n1');
  t.match(await readResult(grid), /^These logs can occur/);
  const warning = await grid.getByRole('alert').innerText();
  t.match(warning, firstRowHint);

  for (const { name } of logPresets) {
    await pressButton(grid, name);
    // "These logs can occur. L, A, C, and D can win. D's log is safe up to index 9."
    t.match(await readResult(grid), /^These logs can occur.*safe up to/, name);
  }
});

// This test and the next need only the open page.
stay('typed logs survive a reload, even with an error', async (t, _, page) => {
  const grid = gridIn(page);
  const copyButton = grid.getByRole('button', { name: 'Copy a link' });

  await grid.getByRole('textbox').fill('1 2, 1');
  await page.reload();
  t.equal(await readLogsText(grid), '1 2, 1');
  t.equal(await copyButton.count(), 1);

  await grid.getByRole('textbox').fill('1 21, 1');
  t.equal(await copyButton.count(), 0, 'no link to the previous logs is offered');

  await page.reload();
  t.equal(await readLogsText(grid), '1 21, 1');
  t.deepEqual(await grid.locator('.term:not(.new)').allInnerTexts(), ['1', '2', '1']);
});

stay('typed digits form one term, up to the limit of 20', async (t, _, page) => {
  const grid = gridIn(page);
  await grid.getByRole('textbox').fill('1, 1');
  await pressButton(grid, 'A, index 1');

  await page.keyboard.type('1 1 24 9 10 12 20');

  t.equal(await readLogsText(grid), '1 1 2 4 9 10 12 20, 1');
});

/** Runs in the browser. Presses Next until the caption matches, but at most 30 times. */
async function pressNextUntil(live: HTMLElement, pattern: RegExp) {
  const caption = () => live.querySelector<HTMLElement>('.caption').innerText;
  for (let press = 0; press < 30 && !pattern.test(caption()); press++) {
    live.querySelector<HTMLElement>('footer .main').click();
    await new Promise((resolve) => setTimeout(resolve));
  }
  return caption();
}

visit(
  'the grid explains a result, a crown, or an entry, and "Show me" plays a run that proves it',
  address,
  async (t, live, page) => {
    const grid = gridIn(page);
    const cases = [
      {
        button: 'These logs can occur',
        reason: /S1 leads term 1, elected by/,
        finalCaption: /the logs in question/,
      },
      {
        button: 'S5, can win',
        reason: /^S5 can win\./,
        finalCaption: /gets 4 \(from itself, S2, S3, and S4/,
      },
      {
        button: 'S2, index 2',
        reason: /^Entry 2 \(term 2\) can be lost/,
        finalCaption: /no node has entry 2/,
      },
    ];

    for (const { button, reason, finalCaption } of cases) {
      await pressButton(grid, button);
      t.match(await page.locator('.log-answer').innerText(), reason);

      await pressButton(grid, 'Show me');
      const caption = await live.evaluate(pressNextUntil, finalCaption);
      t.match(caption, finalCaption);
    }

    // The last run is still open. Among the indexes over its logs, the lost entry's is bold.
    const boldIndex = live.locator('text[font-weight=bold][font-size="11"]', { hasText: /^\d$/ });
    t.equal(await boldIndex.textContent(), '2');
    t.deepEqual(await findAccessibilityProblems(page), []);

    await pressButton(live, 'Details');
    await pressButton(live, 'Present');
    const { width } = await live.boundingBox();
    t.equal(width, page.viewportSize().width, 'the presented run is as wide as the screen');
  },
);

visit(
  'each kind of practice problem refuses no answer and a wrong one, and accepts the right one',
  `${address}#problem=1`,
  async (t, _, page) => {
    const practice = page.getByRole('region', { name: 'Practice' });
    const inputFor = ({ label }) => practice.locator('fieldset').getByLabel(label, { exact: true });
    async function submitAnswer() {
      await pressButton(practice, 'Check my answer');
      return practice.getByRole('status').textContent();
    }

    // A problem's number is its seed, so the test can generate the problem that the page shows.
    const kindCount = 3;
    const kindsSeen = new Set();
    for (let seed = 1; kindsSeen.size < kindCount; seed++) {
      const { kind, choices, isMultiple } = generatePracticeProblem(seed);
      kindsSeen.add(kind);

      const replyToNothing = await submitAnswer();
      t.equal(replyToNothing, 'Choose an answer first.');
      const spoilers = practice.locator('.log-answer, .log-crown, [data-mark]');
      t.equal(await spoilers.count(), 0, 'nothing is given away');

      const wrongChoice = choices.find(({ isRight }) => !isRight);
      if (wrongChoice) {
        await inputFor(wrongChoice).check();
        const replyToWrong = await submitAnswer();
        t.match(replyToWrong, /^✗ Not quite/, kind);
        t.equal(await practice.locator('label.wrong').innerText(), wrongChoice.label);

        // A problem with checkboxes asks which nodes can win.
        if (isMultiple) {
          // "B can't win. B needs 3 votes and gets 1 (from itself alone)."
          const reason = await practice.locator('.log-answer').innerText();
          t.match(reason, RegExp(`^${wrongChoice.label} can't win`));
          await inputFor(wrongChoice).uncheck();
        }
      }

      for (const choice of choices.filter(({ isRight }) => isRight)) await inputFor(choice).check();
      const replyToRight = await submitAnswer();
      t.match(replyToRight, /That’s right/);

      if (kindsSeen.size < kindCount) await pressButton(practice, 'Next problem');
    }
    t.deepEqual(await findAccessibilityProblems(page, "'[data-practice]'"), []);

    // A link copies the last problem's logs into the grid, where no preset is selected then.
    await practice.getByRole('link', { name: 'Edit these logs' }).click();
    await gridIn(page).getByRole('button', { pressed: true }).waitFor({ state: 'detached' });
    const readTerms = (region) => region.locator('.term:not(.new)').allInnerTexts();
    t.deepEqual(await readTerms(gridIn(page)), await readTerms(practice));
  },
);

// The page was opened with the link to problem 1, and has gone on to later ones.
stay('a link to a practice problem shows that problem again', async (t, _, page, notebook) => {
  const link = `${notebook.address}${address}#problem=1`;
  const firstProblem = page.getByRole('region', { name: 'Practice' }).getByText(/Problem 1\b/);
  t.equal(await firstProblem.count(), 0);

  await page.goto(link);

  await firstProblem.waitFor();
  t.equal(page.url(), link);
});

visit(
  "the grid works on a phone, opened from a file, and the lesson doesn't load its script",
  'about:blank',
  async (t, _, __, { browser, folder }) => {
    const loadsScript = (file) => readFileSync(`${folder}/${file}`, 'utf8').includes('logs.js"');
    t.deepEqual([address, 'chapters/06-partitions/index.html'].map(loadsScript), [true, false]);

    const [, phone] = screens;
    const page = await browser.newPage({ viewport: phone, hasTouch: true, isMobile: true });
    await page.goto(pathToFileURL(`${folder}/${address}`).href);
    const grid = gridIn(page);
    const tap = (name) => grid.getByRole('button', { name }).tap();

    // Figure 7 has the longest logs, and must not widen the page.
    await tap('Figure 7');
    t.match(await readResult(grid), /L, A, C, and D can win/);
    t.equal(await page.evaluate('document.documentElement.scrollWidth'), phone.width);

    // The pause lets the page scroll to the run.
    await tap('Show me');
    await page.waitForTimeout(600);
    const next = grid.locator('footer').getByRole('button', { name: 'Next' });
    t.deepEqual(await listOutOfSight(next), []);

    // Figure 8 (a) is S1: 1 2, S2: 1 2, S3: 1, S4: 1, S5: 1.
    await tap('8 (a)');
    await tap('S2, index 2');
    await tap('Remove entry');
    await tap('S1, index 2');
    await tap('Lower term');
    await tap('Remove node S5');
    await tap('Add a node');
    t.equal(await readLogsText(grid), 'S1: 1 1\nS2: 1\nS3: 1\nS4: 1\nS5: -');

    await page.close();
  },
);

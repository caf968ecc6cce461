// A reload or Back returns a reader to where they were, a link shows what its sender saw, and Undo
// brings back what a button has discarded: in challenges, figures, the playground, and the puzzles.

import type { Locator, Page } from 'playwright-core';
import { chapters } from '../../../../../chapters/chapters.ts';
import { challengePage } from '../../../../../lib/chapter/files.ts';
import { clickMove, describeNodesIn, newPage, pressButton, stay, visit } from '../in-browser.ts';
import { copyLink } from '../lecture/copy-link.ts';

const challenge = challengePage('vote-twice');
const [firstMove, ...laterMoves] = ['talk A B', 'crash B', 'restart B'];

const votingLesson = 'chapters/03-voting/index.html';
const logsPage = 'chapters/06-partitions/why-raft-is-safe.html';
const { solution: winningMoves } = chapters
  .flatMap(({ challenges = [] }) => challenges)
  .find(({ name }) => name === 'counted-twice');

const readMoveCount = (live: Locator) => live.locator('.count b').innerText();

/** Runs JavaScript that changes the address, and waits until the page has loaded again. */
async function navigate(page: Page, script: string): Promise<void> {
  await Promise.all([page.waitForEvent('load'), page.evaluate(`void setTimeout(() => ${script})`)]);
  await page.locator('.live').first().waitFor();
}

/** Begins to watch the solution, copies a link to it, and returns to the game. */
async function copyLinkToSolution(live: Locator): Promise<void> {
  for (const button of ['Watch a solution', 'Next', 'Next']) await pressButton(live, button);
  await copyLink(live);
  await pressButton(live, 'Back to my game');
}

visit(
  'an empty game survives copying a link to the solution, and a reload',
  challenge,
  async (t, live, page) => {
    await copyLinkToSolution(live);
    await page.reload();

    t.equal(await readMoveCount(live), '0');
  },
);

// The challenge is open, without moves.
stay(
  'a link to an earlier move shows that move in the same tab, and Back returns to the game',
  async (t, live, page) => {
    await clickMove(live, firstMove);
    const link = await copyLink(live);
    for (const move of laterMoves) await clickMove(live, move);

    await navigate(page, `location.assign('${link}')`);
    t.equal(await readMoveCount(live), '1');

    await navigate(page, 'history.back()');
    t.equal(await readMoveCount(live), '3');
  },
);

// The game has three moves.
stay(
  'moves survive copying a link to the solution, a link within the page, and a reload',
  async (t, live, page) => {
    await copyLinkToSolution(live);
    await page.goto(new URL('#challenge', page.url()).href);
    await page.reload();

    t.equal(await readMoveCount(live), '3');
  },
);

// The game still has three moves.
stay(
  "Undo takes back Start over, and the front page's Continue leads back to the moves",
  async (t, live, page, { address }) => {
    await pressButton(live, 'Start over');
    await page.reload();
    t.equal(await readMoveCount(live), '0');
    await pressButton(live, 'Undo');
    t.equal(await readMoveCount(live), '3');

    await page.goto(address);
    await page.getByRole('link', { name: /Continue/ }).click();
    t.equal(await readMoveCount(page.locator('.game')), '3');
  },
);

visit(
  'links to a win and to its replay show what the sender saw, and credit only the sender',
  challengePage('counted-twice'),
  async (t, live, page, notebook) => {
    for (const move of winningMoves) await clickMove(live, move);
    await page.reload();
    t.match(await live.innerText(), /You did it.*You won at par/s);
    const winLink = await copyLink(live);
    await pressButton(live, 'against the real rules');
    const replayLink = await copyLink(live);

    const otherPage = await newPage(notebook);
    const otherLive = otherPage.locator('.live');
    await otherPage.goto(replayLink);
    t.match(await otherLive.locator('.board').innerText(), /Here Raft saves you/);
    t.equal(
      await otherLive.locator('.board').innerText(),
      await live.locator('.board').innerText(),
    );

    await navigate(otherPage, `location.assign('${winLink}')`);
    await pressButton(otherLive, 'Start over');
    await pressButton(otherLive, 'Undo');
    await otherPage.reload();
    t.match(await otherLive.innerText(), /The moves in this link win/);
    t.doesNotMatch(await otherLive.innerText(), /You did it|You won/);
    t.equal(await otherPage.evaluate('localStorage.won'), undefined);
    await otherPage.context().close();
  },
);

visit(
  "a figure's moves survive a copied link, a heading, Back, another link, and a reload",
  votingLesson,
  async (t, live, page) => {
    const openingNodes = await describeNodesIn(live);
    await clickMove(live, 'crash A');
    const link = await copyLink(live);
    const linkedNodes = await describeNodesIn(live);
    await clickMove(live, 'crash B');
    const nodes = await describeNodesIn(live);
    t.notDeepEqual(nodes, linkedNodes);

    await page.evaluate(`location.hash = document.querySelector('main h2').id`);
    await page.goBack();
    t.deepEqual(await describeNodesIn(live), nodes);

    await navigate(page, `location.assign('${link}')`);
    t.deepEqual(await describeNodesIn(live), linkedNodes, 'the link shows the shared moment');
    await navigate(page, 'history.back()');
    await page.reload();
    t.deepEqual(await describeNodesIn(live), nodes);

    await pressButton(live, 'Undo');
    await pressButton(live, 'Undo');
    t.deepEqual(await describeNodesIn(live), openingNodes);
  },
);

visit(
  'a link has the open question, and then the feedback on the answer',
  'traces/03-voting/one-vote-a-term.html',
  async (t, live, page) => {
    const caption = live.locator('.caption');
    const choices = live.getByRole('group', { name: 'Your answer' }).getByRole('button');
    for (let press = 0; press < 20 && (await choices.count()) === 0; press++) {
      await pressButton(live, 'Next');
    }
    const asked = { link: await copyLink(live), text: await caption.innerText() };
    await choices.last().click();
    const answered = { link: await copyLink(live), text: await caption.innerText() };

    for (const { link, text } of [asked, answered]) {
      await navigate(page, `location.assign('${link}')`);
      t.equal(await caption.innerText(), text);
    }
  },
);

visit(
  'a run that shows what breaks is still open after a reload, at the same step',
  'traces/03-voting/what-breaks.html',
  async (t, live, page) => {
    await page.getByRole('button', { name: 'Watch it break' }).first().click();
    await pressButton(live, 'One step forward');
    const title = await live.locator('.name').innerText();

    await page.reload();

    t.equal(await live.locator('.name').innerText(), title);
  },
);

visit(
  "the playground's run survives a reload, and Undo brings it back after Start over or other options",
  'playground.html',
  async (t, _, page) => {
    const live = page.locator('.simulation');
    const rules = page.getByLabel('Rules', { exact: true });
    const readRun = async () => [await rules.inputValue(), await describeNodesIn(live)];
    await rules.selectOption('06-partitions');
    await page.getByLabel('Nodes', { exact: true }).selectOption('7');
    await copyLink(live);
    await clickMove(live, 'crash B');
    const run = await readRun();

    await page.reload();
    t.deepEqual(await readRun(), run);

    await pressButton(live, 'Start over');
    await rules.selectOption('03-voting');
    await page.reload();
    await pressButton(live, 'Undo');
    t.deepEqual(await readRun(), run);
  },
);

visit(
  'a running playground saves its steps without changing the history',
  { address: 'playground.html', moves: true, hasOwnPage: true },
  async (t, _, page) => {
    const live = page.locator('.simulation');
    await page.evaluate(
      'window.changes = 0, history.replaceState = () => void window.changes++, 0',
    );
    await page.getByLabel('Speed').selectOption('5');
    await page.locator('.target.leader').waitFor();
    await pressButton(live, 'Pause');
    const stepText = await live.locator('.rewind p').innerText();
    t.equal(await page.evaluate('window.changes'), 0);

    await page.reload();

    t.equal(await live.locator('.rewind p').innerText(), stepText);
  },
);

visit(
  'linked logs survive a heading and a reload, and typed logs survive a preset and another link',
  `${logsPage}#logs=1.2_1&nodes=2`,
  async (t, _, page) => {
    const grid = page.getByRole('region', { name: 'Your own logs' });
    const field = grid.getByRole('textbox');
    const link = page.url();

    await page.evaluate(`location.hash = document.querySelector('main h2').id`);
    await page.reload();
    t.equal(await field.inputValue(), '1 2, 1');

    await field.fill('1 3, 1');
    await pressButton(grid, 'Figure 7');
    await page.reload();
    await pressButton(grid, 'Undo');
    t.equal(await field.inputValue(), '1 3, 1');

    await page.goto(link);
    await grid.getByRole('button', { name: 'A, index 2: term 2' }).waitFor();
    t.equal(await field.inputValue(), '1 2, 1');
    await page.goBack();
    await grid.getByRole('button', { name: 'A, index 2: term 3' }).waitFor();
  },
);

// The page with the logs is open.
stay('a practice problem and its answer survive a reload', async (t, _, page) => {
  const practice = page.getByRole('region', { name: 'Practice' });
  await practice.locator('input').first().check();
  await pressButton(practice, 'Check my answer');
  const text = await practice.innerText();

  await page.reload();
  await practice.locator('input').first().waitFor();

  t.equal(await practice.innerText(), text);
});

visit(
  "a tab of release 0.15.0 keeps a challenge's moves and typed logs",
  challenge,
  async (t, live, page, { address }) => {
    await page.evaluate(`history.replaceState({ moves: ['${firstMove}'] }, '', '#challenge')`);
    await page.reload();
    t.equal(await readMoveCount(live), '1');

    await page.evaluate(
      `void Object.assign(sessionStorage, { 'logs:valid': '1 2, 1', 'logs:typed': '1 21, 1' })`,
    );
    await page.goto(address + logsPage);
    const grid = page.getByRole('region', { name: 'Your own logs' });
    t.equal(await grid.getByRole('textbox').inputValue(), '1 21, 1');
    t.deepEqual(await grid.locator('.term:not(.new)').allInnerTexts(), ['1', '2', '1']);
  },
);

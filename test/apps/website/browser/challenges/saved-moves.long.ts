// A reader's moves survive a reload and a copied link, and a link shows what was shared, even in
// the tab that it was copied from.

import type { Locator, Page } from 'playwright-core';
import { challengePage } from '../../../../../lib/chapter/files.ts';
import {
  chooseFromShareMenu,
  clickMove,
  describeNodesIn,
  pressButton,
  visit,
} from '../in-browser.ts';

const challenge = challengePage('vote-twice');
const [firstMove, ...laterMoves] = ['talk A B', 'crash B', 'restart B'];

const readMoveCount = (live: Locator) => live.locator('.count b').innerText();

async function copyLink(live: Locator): Promise<string> {
  await chooseFromShareMenu(live);
  await live.getByText('Link copied').waitFor();
  return live.page().evaluate<string>('navigator.clipboard.readText()');
}

/** Runs JavaScript that changes the address, and waits until the page has loaded again. */
async function navigate(page: Page, script: string): Promise<void> {
  await Promise.all([page.waitForEvent('load'), page.evaluate(`void setTimeout(() => ${script})`)]);
  await page.locator('.live').first().waitFor();
}

for (const moves of [[firstMove, ...laterMoves], []]) {
  visit(
    `a game of ${moves.length} moves survives copying a link to the solution, and a reload`,
    challenge,
    async (t, live, page) => {
      for (const move of moves) await clickMove(live, move);
      await pressButton(live, 'Watch a solution');
      const solutionLength = await live.locator('.solution li').count();
      for (let press = 0; press < solutionLength; press++) await pressButton(live, 'Next');

      await copyLink(live);
      await pressButton(live, 'Back to my game');
      await page.reload();

      t.equal(await readMoveCount(live), String(moves.length));
    },
  );
}

visit(
  'a link to an earlier move shows that move in the same tab, and Back returns to the game',
  challenge,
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

visit('moves survive a link within the page, and a reload', challenge, async (t, live, page) => {
  await clickMove(live, firstMove);

  await page.goto(new URL('#challenge', page.url()).href);
  await page.reload();

  t.equal(await readMoveCount(live), '1');
});

visit(
  "a figure's link shows the shared moment in the same tab, after a further move",
  'chapters/03-voting/index.html',
  async (t, live, page) => {
    const link = await copyLink(live);
    const sharedNodes = await describeNodesIn(live);
    await clickMove(live, 'crash A');
    t.notDeepEqual(await describeNodesIn(live), sharedNodes);

    await navigate(page, `location.assign('${link}')`);

    t.deepEqual(await describeNodesIn(live), sharedNodes);
  },
);

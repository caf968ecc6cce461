// The notebook in a real browser: the challenges, the first page, and the playground.

import { pathToFileURL } from 'node:url';
import { chapters } from '../../../../../chapters/chapters.ts';
import { findChallengeFlaw } from '../../../../../lib/chapter/challenge.ts';
import { challengePage } from '../../../../../lib/chapter/files.ts';
import { listChallengeHints } from '../../../../../lib/chapter/game/hints.ts';
import {
  findAccessibilityProblems,
  clickMove,
  listOutOfSight,
  pressButton,
  roleOf,
  screens,
  chooseFromShareMenu,
  stay,
  tabTo,
  visit,
} from '../in-browser.ts';

visit(
  'in every challenge, the cluster, its sentence, and the controls are in sight together, and a reader wins the last of each chapter by clicking',
  'about:blank',
  async (t, live, page, { address }) => {
    for (const { name, solution } of chapters.flatMap(({ challenges = [] }) => challenges)) {
      await page.setViewportSize(screens[1]);
      await page.goto(address + challengePage(name));
      const hidden = await listOutOfSight(
        live.locator('footer'),
        live.locator('.target.node').first(),
      );
      t.match(await live.locator('header').innerText(), /challenge [1-9]\d* of [1-9]/);
      for (const [place, screen] of screens.entries()) {
        await page.setViewportSize(screen);
        await clickMove(live, solution[place]);
        hidden.push(...(await listOutOfSight(live.locator('.cluster'), live.locator('footer'))));
      }
      t.deepEqual(hidden, [], name);
      const chapter = chapters.findIndex(({ challenges }) => challenges?.at(-1)?.name === name);
      if (chapter < 0) continue;
      await page.setViewportSize(screens[chapter % 2]);
      for (const move of solution.slice(screens.length)) await clickMove(live, move);
      t.match(await live.getByRole('heading', { level: 2 }).innerText(), /won at par/, name);
    }
  },
);

visit(
  'a reader wins the first challenge by keyboard, and the first page continues with the next',
  { address: challengePage('first-leader'), moves: true },
  async (t, live, page, { address }) => {
    for (const target of ['A, follower', 'A to B', 'A to C']) {
      await tabTo(page, target);
      await page.keyboard.press('Enter');
      await page.keyboard.press('Enter');
    }
    await live.getByText('You won').waitFor();
    await page.keyboard.press('Enter');
    await page.waitForURL(/rival-leader/);
    await page.goto(`${address}challenges/index.html`);
    t.match(await page.locator('.cards .won').innerText(), /won in 3/);
    t.deepEqual(await findAccessibilityProblems(page), []);
    await page.goto(address);
    t.match(await page.locator('#continue').getAttribute('href'), /rival-leader/);
  },
);

const flawed = chapters[2].challenges.find(findChallengeFlaw);

visit(
  'a reader undoes, takes a hint, shares a win, and watches it fail against the real rules',
  { address: challengePage(flawed.name), moves: true, hasOwnPage: true },
  async (t, live, page) => {
    await pressButton(live, 'Hint');
    await live.getByText(listChallengeHints(chapters[2], flawed, [])[0]).waitFor();
    await clickMove(live, flawed.solution[0]);
    t.deepEqual(await findAccessibilityProblems(page), []);
    await pressButton(live, 'Undo');
    for (const move of flawed.solution) await clickMove(live, move);
    await chooseFromShareMenu(live);
    await page.reload();
    await live.getByText('stops you').waitFor();
    await page.clock.install();
    await pressButton(live, 'against the real rules');
    const playUntil = async (words: string) => {
      while ((await live.getByText(words).count()) === 0) await page.clock.runFor(2000);
    };
    await playUntil('Here Raft saves you');
    await page.clock.runFor(20_000);
    t.match(await live.getByRole('status').innerText(), /A does not count this vote.*count-vote/);
    t.deepEqual(await findAccessibilityProblems(page), []);
    await pressButton(live, 'Play');
    await playUntil('With the real rules, your moves do not reach the goal');
    t.equal(await live.locator('.target.leader').count(), 1);
  },
);

visit(
  'a reader is told that Figure 8 is lost, watches a solution without winning, and goes back',
  `${challengePage('figure-8')}#moves=timeout+A%2Ctalk+A+B+C%2Ctimeout+E`,
  async (t, live, page) => {
    t.match(await live.getByRole('status').innerText(), /You can no longer win/);
    t.equal(await live.locator('.goals .right').count(), 0);
    t.deepEqual(await findAccessibilityProblems(page), []);
    await pressButton(live, 'Watch a solution');
    for (const _ of await live.locator('.solution li').all()) await pressButton(live, 'Next');
    t.match(await live.getByRole('status').innerText(), /At index 3, A applied x=1, but E/);
    t.equal(await page.evaluate('localStorage.won'), undefined);
    await pressButton(live, 'Back to my game');
    t.match(await live.locator('.count').innerText(), /^3 moves/);
    await pressButton(live, 'Go back to before move 2');
    t.match(await live.locator('.count').innerText(), /^1 move/);
    t.equal(await live.getByRole('status').innerText(), '');
  },
);

visit(
  'a talk that ends in a refusal names the condition and shows the logs, also after a reload',
  challengePage('vote-twice'),
  async (t, live, page) => {
    for (const move of ['talk A B', 'crash B', 'restart B', 'talk B C'])
      await clickMove(live, move);
    await page.reload();

    t.match(await live.locator('.story').innerText(), /B refuses to vote for C.*as up to date”/);
    t.match(await live.locator('.picture').textContent(), /index/);
    t.match(await live.locator('.count').innerText(), /^4 moves/);
  },
);

visit(
  'an old heartbeat stays in sight beside an entry, and a click offers the clicked message first',
  `${challengePage('late-eraser')}#moves=heartbeat+A,ask+A+x%3D1`,
  async (t, live) => {
    for (const label of ['A to B: x=1', 'A to B: heartbeat']) {
      await live.getByRole('button', { name: label }).click();
      const firstOffer = await live.locator('.menu p').first().innerText();

      t.equal(firstOffer.replace(/“(.*)” is .*/, '$1'), label);
      await live.locator('.menu').press('Escape');
    }
  },
);

visit(
  'the newest hint is in sight on a laptop',
  challengePage('figure-8'),
  async (t, live, page) => {
    await page.setViewportSize(screens[0]);

    for (let count = 0; count < 4; count++) await pressButton(live, 'Hint');

    t.deepEqual(await listOutOfSight(live.locator('.after .note').last()), []);
  },
);

visit(
  'a win leads back to the place in the lesson or to the tour, and to no other address',
  'about:blank',
  async (t, live, page, { folder }) => {
    const site = `${pathToFileURL(folder).href}/`;
    const main = live.locator('a.main');
    await page.goto(`${site}chapters/03-voting/index.html`);
    await page.locator(`#challenge-${flawed.name}`).click();
    for (const move of flawed.solution) await clickMove(live, move);
    await main.click();
    const link = page.locator(`#challenge-${flawed.name}:focus`);
    await link.waitFor();
    t.deepEqual(await listOutOfSight(link), []);
    const ways = { tour: '../tour.html#next', '../elsewhere': 'expired-vote.html' };
    for (const [from, href] of Object.entries(ways)) {
      await page.goto(`${site}${challengePage(flawed.name)}?from=${from}#moves=${flawed.solution}`);
      t.equal(await main.getAttribute('href'), href);
    }
  },
);

visit(
  'on the first page, a click crashes the leader, another one is elected, and a drag cuts it off',
  { address: 'index.html', moves: true },
  async (t, live, page) => {
    const leader = live.locator('.target.leader');
    const first = await leader.getAttribute('data-target');
    await leader.click();
    t.equal(await roleOf(live, first), 'down');
    await leader.dragTo(page.locator('h1'), { timeout: 90_000 });
    await live.getByRole('button', { name: 'Heal' }).waitFor();
    await pressButton(live, 'Pause');
    t.deepEqual(await findAccessibilityProblems(page), []);
  },
);

visit('the first page shows each chapter by a picture', 'index.html', async (t, _, page) => {
  const pictures = await page.locator('.cards img').all();
  t.equal(pictures.length, chapters.length);
  for (const picture of pictures) {
    await picture.scrollIntoViewIfNeeded();
    t.ok(await picture.evaluate((image) => image.decode().then(() => image.naturalWidth > 0)));
  }
});

stay(
  'the cluster of the first page stands still for a reader who wants less motion',
  async (t, live) => {
    t.equal(await live.locator('.controls button').innerText(), 'Play');
  },
);

visit(
  'in the playground, seven nodes elect a leader, and stop when a missing condition lets a second one win',
  { address: 'playground.html', moves: true },
  async (t, live, page) => {
    await page.getByLabel('Rules', { exact: true }).selectOption('03-voting');
    await page.getByLabel('Nodes', { exact: true }).selectOption('7');
    await page.getByLabel('Speed').selectOption('20');
    await page.locator('.target.leader').waitFor();
    t.equal(await page.locator('.target.node').count(), 7);
    await page
      .getByLabel('Switch off a rule')
      .selectOption('become-leader / has votes from a majority');
    await page.getByText('is violated').waitFor();
  },
);

// Plays the challenges, the first page, and the playground in a real browser. A challenge is a
// puzzle in which the reader makes moves, such as `crash A`, to reach a goal. Its "par" is the
// number of moves to aim for. In each test, `live` is the page's first interactive cluster, and the
// option `moves: true` turns animations on.

import { pathToFileURL } from 'node:url';
import { chapters } from '../../../../../chapters/chapters.ts';
import { findChallengeFlaw } from '../../../../../lib/chapter/challenge.ts';
import { challengePage } from '../../../../../lib/chapter/files.ts';
import { listChallengeHints } from '../../../../../lib/chapter/game/hints.ts';
import { isNightly } from '../../../../tiers.ts';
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
import { goalNotReached } from '../../../../phrases.ts';

const [laptop, phone] = screens;

const allChallenges = chapters.flatMap(({ challenges = [] }) => challenges);
const lastOfEachChapter = chapters.flatMap(({ challenges }) => challenges?.at(-1) ?? []);

/** The verbs of a solution's moves, such as `crash` in `crash A`. */
const verbsOf = ({ solution }) => new Set(solution.map((move) => move.split(' ')[0]));

/** A few of the challenges, whose solutions together have every kind of move that any of them has. */
function coverEveryVerb(challenges) {
  const chosen = [];
  let covered = new Set();
  for (const challenge of challenges.toSorted((a, b) => verbsOf(b).size - verbsOf(a).size)) {
    if (verbsOf(challenge).isSubsetOf(covered)) continue;
    chosen.push(challenge);
    covered = covered.union(verbsOf(challenge));
  }
  return chosen;
}

visit(
  "a challenge fits on a laptop and a phone, and a chapter's last one can be won by clicks",
  'about:blank',
  async (t, live, page, { address }) => {
    const footer = live.locator('footer');

    for (const { name, solution } of isNightly
      ? allChallenges
      : coverEveryVerb(lastOfEachChapter)) {
      // On a phone, the controls and a node are in sight without scrolling.
      await page.setViewportSize(phone);
      await page.goto(address + challengePage(name));
      const outOfSight = await listOutOfSight(footer, live.locator('.target.node').first());
      // "Chapter 1 · challenge 2 of 3"
      t.match(await live.locator('header').innerText(), /challenge [1-9]\d* of [1-9]/);

      // Make the first move on a laptop, and the second on a phone.
      for (const [index, screen] of screens.entries()) {
        await page.setViewportSize(screen);
        await clickMove(live, solution[index]);
        outOfSight.push(...(await listOutOfSight(live.locator('.cluster'), footer)));
      }
      t.deepEqual(outOfSight, [], name);

      // Only a chapter's last challenge is played to the end. Chapters alternate between screens.
      const chapterIndex = lastOfEachChapter.findIndex((last) => last.name === name);
      if (chapterIndex < 0) continue;
      await page.setViewportSize(screens[chapterIndex % 2]);
      for (const move of solution.slice(screens.length)) await clickMove(live, move);
      t.match(await live.getByRole('heading', { level: 2 }).innerText(), /You won at par/, name);
    }
  },
);

visit(
  'a reader wins the first challenge by keyboard, and the first page then offers the second',
  { address: challengePage('first-leader'), moves: true },
  async (t, live, page, { address }) => {
    // For each target, Enter opens its menu, and Enter again chooses the first move in it.
    for (const target of ['A, follower', 'A to B', 'A to C']) {
      await tabTo(page, target);
      await page.keyboard.press('Enter');
      await page.keyboard.press('Enter');
    }
    await live.getByText('You won').waitFor();

    // One more Enter leads to the second challenge.
    await page.keyboard.press('Enter');
    await page.waitForURL(/rival-leader/);

    // The list of challenges remembers the win, with its three moves.
    await page.goto(`${address}challenges/index.html`);
    t.match(await page.locator('.cards .won').innerText(), /won in 3/);
    t.deepEqual(await findAccessibilityProblems(page), []);

    await page.goto(address);
    t.match(await page.locator('#continue').getAttribute('href'), /challenges\/rival-leader\.html/);
  },
);

const votingChapter = chapters[2];

/** A challenge whose nodes have a flaw for the reader to exploit: they count one vote twice. */
const flawedChallenge = votingChapter.challenges.find(findChallengeFlaw);

visit(
  'a reader takes a hint, undoes a move, shares a win, and watches it fail against the real rules',
  { address: challengePage(flawedChallenge.name), moves: true, hasOwnPage: true },
  async (t, live, page) => {
    const [firstHint] = listChallengeHints(votingChapter, flawedChallenge, []);
    await pressButton(live, 'Hint');
    await live.getByText(firstHint).waitFor();

    await clickMove(live, flawedChallenge.solution[0]);
    t.deepEqual(await findAccessibilityProblems(page), []);
    await pressButton(live, 'Undo');

    // Win, copy a link, and reload. The page must still show the win.
    for (const move of flawedChallenge.solution) await clickMove(live, move);
    await chooseFromShareMenu(live);
    await page.reload();
    await live.getByText('stops you').waitFor();

    // Replay the same moves without the flaw. A fake clock saves the wait for the animation.
    async function advanceClockUntil(text: string) {
      while ((await live.getByText(text).count()) === 0) await page.clock.runFor(2000);
    }
    await page.clock.install();
    await pressButton(live, 'against the real rules');
    await advanceClockUntil('Here Raft saves you');

    // The replay pauses at the step that goes differently, so 20 s later, it still explains it:
    // "A does not count this vote from B or become leader in term 1. The rule count-vote has …"
    await page.clock.runFor(20_000);
    t.match(await live.getByRole('status').innerText(), /A does not count this vote.*count-vote/);
    t.deepEqual(await findAccessibilityProblems(page), []);

    await pressButton(live, 'Play');
    await advanceClockUntil(goalNotReached);
    t.equal(await live.locator('.target.leader').count(), 1, 'there is only one leader');
  },
);

visit(
  'a reader who can no longer win is told so, watches a solution without winning, and goes back',
  // The address has three moves. After the second, "talk A B C", x=1 can't be overwritten anymore.
  `${challengePage('figure-8')}#moves=timeout+A%2Ctalk+A+B+C%2Ctimeout+E`,
  async (t, live, page) => {
    const status = live.getByRole('status');
    const moveCount = live.locator('.count');

    t.match(await status.innerText(), /You can no longer win/);
    t.equal(await live.locator('.goals .right').count(), 0, 'no goal is checked off');

    await pressButton(live, 'Watch a solution');
    const solutionLength = await live.locator('.solution li').count();
    for (let press = 0; press < solutionLength; press++) await pressButton(live, 'Next');
    t.match(await status.innerText(), /At index 3, A applied x=1, but E/);
    t.equal(await page.evaluate('localStorage.won'), undefined, 'watching is not saved as a win');

    await pressButton(live, 'Back to my game');
    t.match(await moveCount.innerText(), /^3 moves/);

    await pressButton(live, 'Go back to before move 2');
    t.match(await moveCount.innerText(), /^1 move/);
    t.equal(await status.innerText(), '', 'the notice that the game is lost is gone');
  },
);

// The challenge figure-8 is open, and can still be won.
stay('after four hints, the newest one is in sight on a laptop', async (t, live, page) => {
  await page.setViewportSize(laptop);

  for (let count = 0; count < 4; count++) await pressButton(live, 'Hint');

  t.deepEqual(await listOutOfSight(live.locator('.after .note').last()), []);
});

visit(
  'after a refused vote and a reload, the page names the unmet condition and shows the logs',
  challengePage('vote-twice'),
  async (t, live, page) => {
    // The move `talk` delivers the messages between these nodes.
    for (const move of ['talk A B', 'crash B', 'restart B', 'talk B C']) {
      await clickMove(live, move);
    }
    await page.reload();

    // "B refuses to vote for C: … The condition “the candidate's log is at least as up to date” …"
    t.match(await live.locator('.story').innerText(), /B refuses to vote for C.*as up to date”/);
    t.match(await live.locator('.picture').textContent(), /index/, 'the table of logs is shown');
    t.match(await live.locator('.count').innerText(), /^4 moves/);
  },
);

visit(
  'of two messages on one link, each can be clicked, and its menu offers that message first',
  // After these moves, a heartbeat and the entry x=1 are both on their way from A to B.
  `${challengePage('late-eraser')}#moves=heartbeat+A,ask+A+x%3D1`,
  async (t, live) => {
    for (const label of ['A to B: x=1', 'A to B: heartbeat']) {
      await live.getByRole('button', { name: label }).click();

      // The menu's first line reads: A to B: “x=1” is …
      const firstOffer = await live.locator('.menu p').first().innerText();
      t.equal(firstOffer.replace(/“(.*)” is .*/, '$1'), label);

      await live.locator('.menu').press('Escape');
    }
  },
);

visit(
  'after a win, the main link leads back to the lesson or the tour, but not to an unknown origin',
  'about:blank',
  async (t, live, page, { folder }) => {
    const site = `${pathToFileURL(folder).href}/`;
    const { name, solution } = flawedChallenge;
    const mainLink = live.locator('a.main');

    // Come from the lesson, win, and go back. The lesson's link has the focus, and is in sight.
    await page.goto(`${site}chapters/03-voting/index.html`);
    await page.locator(`#challenge-${name}`).click();
    for (const move of solution) await clickMove(live, move);
    await mainLink.click();
    const focusedLink = page.locator(`#challenge-${name}:focus`);
    await focusedLink.waitFor();
    t.deepEqual(await listOutOfSight(focusedLink), []);

    // `?from=` names the origin. An unknown one is ignored, so the link is to the next challenge.
    const hrefByOrigin = { tour: '../tour.html#next', '../elsewhere': 'expired-vote.html' };
    for (const [origin, href] of Object.entries(hrefByOrigin)) {
      await page.goto(`${site}${challengePage(name)}?from=${origin}#moves=${solution}`);
      t.equal(await mainLink.getAttribute('href'), href, origin);
    }
  },
);

visit(
  'on the first page, a click crashes the leader, another one is elected, and a drag cuts it off',
  { address: 'index.html', moves: true },
  async (t, live, page) => {
    const leader = live.locator('.target.leader');
    const firstLeader = await leader.getAttribute('data-target');

    await leader.click();
    t.equal(await roleOf(live, firstLeader), 'down');

    // The drag first waits for the next leader. Heal appears only if the network is then split.
    await leader.dragTo(page.locator('h1'), { timeout: 90_000 });
    await live.getByRole('button', { name: 'Heal' }).waitFor();

    await pressButton(live, 'Pause');
    t.deepEqual(await findAccessibilityProblems(page), []);
  },
);

visit('the first page has a picture for each chapter', 'index.html', async (t, _, page) => {
  // Scrolling to a picture would load it, too.
  const widths = await page.locator('.cards img').evaluateAll((images) =>
    Promise.all(
      images.map(async (image) => {
        image.loading = 'eager';
        await image.decode();
        return image.naturalWidth;
      }),
    ),
  );

  t.equal(widths.filter((width) => width > 0).length, chapters.length);
});

// This test stays on the first page, which the test above has opened with reduced motion.
stay(
  'for a reader who wants less motion, the cluster is paused, and a vote needs Play',
  async (t, live) => {
    t.equal(await live.locator('.controls button').innerText(), 'Play');

    await live.locator('.target.leader').click();

    t.match(await live.locator('.story').innerText(), /no leader\. Press Play, and they will vote/);
  },
);

visit(
  'in the playground, seven nodes elect a leader, and violate a property once a minority can win',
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

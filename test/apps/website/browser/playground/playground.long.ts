// The playground in a real browser. It is a cluster that runs by itself, while the reader makes
// "moves", such as `crash A`, or `cut A B` for the network link from A to B. A slider rewinds the
// run step by step, and the Share menu copies its address.

import {
  findAccessibilityProblems,
  clickMove,
  describeNodesIn,
  listOutOfSight,
  pressButton,
  roleOf,
  screens,
  smallPhone,
  tabTo,
  visit,
} from '../in-browser.ts';
import { copyLink } from '../lecture/copy-link.ts';

/** An address that names a step opens the playground paused. This is the start, with five nodes. */
const pausedAtStart = 'playground.html#chapter=08-persistence&nodes=5&step=0&time=130&rules=3';

const speedUp = (page) => page.getByLabel('Speed').selectOption('20');
const stepSliderIn = (page) => page.getByRole('slider', { name: 'Step' });

visit(
  'the slider marks crashes and elections, rewinds and replays, and a move discards the later steps',
  { address: pausedAtStart, moves: true },
  async (t, _, page) => {
    const slider = stepSliderIn(page);
    const marks = page.locator('.slider button');
    async function playUntilMarkCount(count: number) {
      await pressButton(page, 'Play');
      await marks.nth(count - 1).waitFor();
      await pressButton(page, 'Pause');
    }
    t.equal(await marks.count(), 0);

    // A leader is elected and crashes, and another node is elected.
    await speedUp(page);
    await playUntilMarkCount(1);
    const leader = await page.locator('.target.leader').getAttribute('data-target');
    await clickMove(page, `crash ${leader}`);
    await playUntilMarkCount(3);

    // "D leads term 1, step 24; D crashes, step 53; A leads term 3, step 126"
    const labels = await marks.evaluateAll((all) => all.map((mark) => mark.ariaLabel));
    t.match(
      labels.join('; '),
      new RegExp(`^${leader} leads term \\d.*; ${leader} crashes.*; [^${leader}] leads term`),
    );

    const [electionMark, crashMark] = [marks.nth(0), marks.nth(1)];
    await crashMark.click();
    const role = await roleOf(page, leader);
    const leaderCount = await page.locator('.target.leader').count();
    t.deepEqual([role, leaderCount], ['down', 0], 'the leader is down, and has no successor yet');

    const stepOfCrash = await slider.inputValue();
    const nodesAfterCrash = await describeNodesIn(page);
    await pressButton(page, 'One step back');
    t.equal(await roleOf(page, leader), 'leader', 'it has not crashed yet');
    await slider.fill('0');
    t.equal(await page.locator('.target.leader').count(), 0, 'there is no leader yet');
    await slider.fill(stepOfCrash);
    t.deepEqual(await describeNodesIn(page), nodesAfterCrash);

    await electionMark.click();
    t.equal(await roleOf(page, leader), 'leader');
    t.equal(await marks.count(), labels.length, 'rewinding keeps the later marks');

    const stepOfElection = Number(await slider.inputValue());
    await clickMove(page, `cut ${leader}`);
    t.equal(await marks.count(), 1, 'a new move removes them');
    t.equal(Number(await slider.getAttribute('max')), stepOfElection + 1, 'and ends the run');
  },
);

visit(
  'with the keyboard, a reader cuts a network link, takes a step, mends the link, and rewinds',
  { address: pausedAtStart, moves: true },
  async (t, _, page) => {
    const cutLinks = page.locator('.picture .cut:not(.part)');
    async function tabToAndEnter(name) {
      await tabTo(page, name);
      await page.keyboard.press('Enter');
    }

    await tabToAndEnter('A');
    await tabToAndEnter('Cut link to B');
    t.equal(await cutLinks.count(), 1);

    await tabToAndEnter('One step forward');
    // "Step 2. D's election timer runs out. Cut: A to B."
    t.match(await page.locator('.rewind p').innerText(), /^Step 2\. .*runs out\. Cut: A to B\.$/);
    t.deepEqual(await findAccessibilityProblems(page), []);

    await page.locator('[data-target="A"]').press('Enter');
    await tabToAndEnter('Mend link to B');
    t.equal(await cutLinks.count(), 0);

    await stepSliderIn(page).press('ArrowLeft');
    t.equal(await cutLinks.count(), 1, 'one step earlier, the link is still cut');
  },
);

visit(
  'a shared address opens the same rules and step, with all controls in sight',
  { address: 'playground.html', moves: true },
  async (t, _, page, { browser }) => {
    await page.getByLabel('Rules', { exact: true }).selectOption('04-replication');
    await page.getByLabel('Nodes', { exact: true }).selectOption('4');
    await page.getByLabel('Switch off a rule').selectOption({ index: 1 });
    await page.getByLabel('Speed').selectOption('5');
    await clickMove(page, 'cut B C');

    const link = await copyLink(page.locator('.simulation'));

    const copy = await browser.newPage();
    t.teardown(() => copy.close());
    await copy.goto(link);
    await copy.locator('.node').first().waitFor();

    t.deepEqual(await describeNodesIn(copy), await describeNodesIn(page));
    // These are the caption, the description of the step, and the rule that is switched off.
    for (const selector of ['.story', '.rewind p', '.parts button']) {
      t.equal(await copy.locator(selector).innerText(), await page.locator(selector).innerText());
    }
    t.equal(await copy.getByLabel('Rules', { exact: true }).inputValue(), '04-replication');
    for (const screen of screens) {
      await copy.setViewportSize(screen);
      t.deepEqual(await listOutOfSight(copy.locator('.rewind .controls')), []);
    }
  },
);

visit(
  'an address that is cut off or names a huge step gets a warning, and the playground still runs',
  { address: pausedAtStart.slice(0, -'=130&rules=3'.length), moves: true },
  async (t, _, page, { address }) => {
    t.match(await page.getByRole('alert').innerText(), /incomplete or damaged/);

    await page.goto(address + pausedAtStart.replace('step=0', 'step=999999999'));
    await page.getByText('more than the playground can replay').waitFor();

    await speedUp(page);
    await page.locator('.target.leader').waitFor();
  },
);

visit(
  'on a small phone, the playground is readable, and its caption and Play stay in view',
  pausedAtStart,
  async (t, _, page) => {
    const caption = page.locator('.story');
    const play = page.locator('.controls .main');
    await page.setViewportSize(smallPhone);
    await page.reload();
    await page.locator('.target.node').first().waitFor();

    const zoom = await page.evaluate("document.querySelector('.picture').getScreenCTM().a");
    t.ok(zoom > 0.89, `the picture has ${zoom} of its size`);
    const nodes = await page.locator('.target.node').all();
    t.deepEqual(await listOutOfSight(caption, play, ...nodes), []);

    // Past the options at the top, there is room for the whole picture, which includes the logs.
    await page.evaluate("scrollBy(0, document.querySelector('.options').offsetHeight)");
    t.deepEqual(await listOutOfSight(caption, play, page.locator('.picture')), []);
    const navigationBar = await page.locator('.top').boundingBox();
    t.ok(navigationBar.y < 0, 'the navigation bar scrolls away, so that it covers no menu');

    await page.setViewportSize({ width: 320, height: 568 });
    t.equal(await page.evaluate('document.documentElement.scrollWidth'), 320, 'nothing overflows');
  },
);

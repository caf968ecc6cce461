// The playground in a real browser: rewinding, single links, and sharing.

import {
  findAccessibilityProblems,
  clickMove,
  describeNodesIn,
  listOutOfSight,
  pressButton,
  roleOf,
  screens,
  chooseFromShareMenu,
  smallPhone,
  tabTo,
  visit,
} from '../in-browser.ts';

const paused = 'playground.html#chapter=08-persistence&nodes=5&step=0&time=130&rules=3';
const stepIn = (page) => page.getByRole('slider', { name: 'Step' });

visit(
  'the playground rewinds, and goes on differently',
  { address: 'playground.html', moves: true },
  async (t, _, page) => {
    await page.getByLabel('Speed').selectOption('20');
    await page.locator('.target.leader').waitFor();
    await pressButton(page, 'Pause');
    await clickMove(page, 'crash A');
    const [last, crashed] = [await stepIn(page).inputValue(), await describeNodesIn(page)];
    await pressButton(page, 'One step back');
    t.equal(await page.locator('.target.down').count(), 0);
    await stepIn(page).fill('0');
    t.equal(await page.locator('.target.leader').count(), 0);
    await stepIn(page).fill(last);
    t.deepEqual(await describeNodesIn(page), crashed);
    await stepIn(page).fill('2');
    await clickMove(page, 'crash B');
    t.equal(await stepIn(page).getAttribute('max'), '3');
  },
);

visit(
  'the slider marks crashes and elections, and a mark leads to its moment',
  { address: paused, moves: true },
  async (t, _, page) => {
    const marks = page.locator('.slider button');
    const untilMarks = async (count: number) => {
      await pressButton(page, 'Play');
      await marks.nth(count - 1).waitFor();
      await pressButton(page, 'Pause');
    };
    t.equal(await marks.count(), 0);
    await page.getByLabel('Speed').selectOption('20');
    await untilMarks(1);
    const first = await page.locator('.target.leader').getAttribute('data-target');
    await clickMove(page, `crash ${first}`);
    await untilMarks(3);
    const labels = await marks.evaluateAll((all) => all.map((each) => each.ariaLabel));
    t.match(
      labels.join('; '),
      new RegExp(`^${first} leads term \\d.*; ${first} crashes.*; [^${first}] leads term`),
    );
    await marks.nth(1).click();
    t.deepEqual(
      [await roleOf(page, first), await page.locator('.target.leader').count()],
      ['down', 0],
    );
    await marks.first().click();
    t.equal(await roleOf(page, first), 'leader');
    t.equal(await marks.count(), labels.length, 'rewinding keeps the later marks');
    await clickMove(page, `cut ${first}`);
    t.equal(await marks.count(), 1, 'a new move removes them');
  },
);

visit(
  'a keyboard cuts one link, steps, and mends the link',
  { address: paused, moves: true },
  async (t, _, page) => {
    const use = async (name) => {
      await tabTo(page, name);
      await page.keyboard.press('Enter');
    };
    await use('A');
    await use('Cut link to B');
    t.equal(await page.locator('.picture .cut:not(.part)').count(), 1);
    await use('One step forward');
    t.match(await page.locator('.rewind p').innerText(), /^Step 2\. .*runs out\. Cut: A to B\.$/);
    t.deepEqual(await findAccessibilityProblems(page), []);
    await page.locator('[data-target="A"]').press('Enter');
    await use('Mend link to B');
    t.equal(await page.locator('.picture .cut:not(.part)').count(), 0);
    await stepIn(page).press('ArrowLeft');
    t.equal(await page.locator('.picture .cut:not(.part)').count(), 1);
  },
);

visit(
  'a link to the playground opens the same rules and moment, with all controls in sight',
  { address: 'playground.html', moves: true },
  async (t, _, page, { browser }) => {
    await page.getByLabel('Rules', { exact: true }).selectOption('04-replication');
    await page.getByLabel('Nodes', { exact: true }).selectOption('4');
    await page.getByLabel('Switch off a rule').selectOption({ index: 1 });
    await page.getByLabel('Speed').selectOption('5');
    await clickMove(page, 'cut B C');
    await chooseFromShareMenu(page);
    for (const viewport of screens) {
      const other = await browser.newPage({ viewport });
      await other.goto(page.url());
      await other.locator('.node').first().waitFor();
      t.deepEqual(await describeNodesIn(other), await describeNodesIn(page));
      for (const part of ['.rewind p', '.parts button'])
        t.equal(await other.locator(part).innerText(), await page.locator(part).innerText());
      t.equal(await other.getByLabel('Rules', { exact: true }).inputValue(), '04-replication');
      t.deepEqual(await listOutOfSight(other.locator('.rewind .controls')), []);
      await other.close();
    }
  },
);

visit(
  'the playground says that a link is cut off or huge, and still runs',
  { address: paused.slice(0, -12), moves: true },
  async (t, _, page, { address }) => {
    t.match(await page.getByRole('alert').innerText(), /incomplete or damaged/);
    await page.goto(address + paused.replace('step=0', 'step=999999999'));
    await page.getByText('more than the playground can replay').waitFor();
    await page.getByLabel('Speed').selectOption('20');
    await page.locator('.target.leader').waitFor();
  },
);

visit(
  'on a small phone, the playground is readable, and its caption and Play stay in view',
  { address: paused },
  async (t, _, page) => {
    await page.setViewportSize(smallPhone);
    await page.reload();
    await page.locator('.target.node').first().waitFor();
    const zoom = await page.evaluate("document.querySelector('.picture').getScreenCTM().a");
    t.ok(zoom > 0.89, `the picture has ${zoom} of its size`);
    const parts = [page.locator('.story'), page.locator('.controls .main')];
    t.deepEqual(await listOutOfSight(...parts, ...(await page.locator('.target.node').all())), []);
    await page.evaluate("scrollBy(0, document.querySelector('.options').offsetHeight)");
    t.deepEqual(await listOutOfSight(...parts, page.locator('.picture')), [], 'with all the logs');
    t.ok((await page.locator('.top').boundingBox()).y < 0, 'the bar covers no menu');
    await page.setViewportSize({ width: 320, height: 568 });
    t.equal(await page.evaluate('document.documentElement.scrollWidth'), 320, 'nothing overflows');
  },
);

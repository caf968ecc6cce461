// The notebook in a real browser: what a reader can do with a run in a lesson.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { chapter as voting } from '../../../../../chapters/03-voting/teaching/chapter.ts';
import { chapters } from '../../../../../chapters/chapters.ts';
import { database } from '../../../../../chapters/13-database/database.ts';
import { formatTraceUnchecked } from '../../../../../lib/trace/format.ts';
import { parseRunAddress } from '../../../../../apps/website/browser/run/address.ts';
import { createLiveRun, playLiveRun } from '../../../../../apps/website/browser/run/live-run.ts';
import { packageRoot } from '../../../../../lib/root.ts';
import {
  goToStep,
  clickMove,
  waitForFigures,
  describeNodesIn,
  openWhatBreaks,
  pressButton,
  roleOf,
  screens,
  chooseFromShareMenu,
  stay,
  readShownStep,
  visit,
} from '../in-browser.ts';

const lesson = 'chapters/03-voting/index.html';

visit(
  'Play stops at a question, and the run shows whether the answer was right',
  { address: lesson, moves: true },
  async (t, live) => {
    const story = live.locator('.story');
    await goToStep(live, 0);
    await pressButton(live, 'One step forward');
    t.equal(await roleOf(live, 'A'), 'candidate');
    await goToStep(live, 2);
    await pressButton(live, 'Play');
    await live.getByRole('group', { name: 'Your answer' }).waitFor();
    await live.getByRole('button', { name: 'Play' }).waitFor();
    await pressButton(story, 'Yes');
    t.match(
      await story.innerText(),
      /Not quite\. If C could change its vote, both A and B would count it\. The answer: No\. C votes for A and refuses B\./,
    );
    await pressButton(live, 'One step back');
    await pressButton(live, 'One step forward');
    await pressButton(story, 'No');
    t.match(await story.innerText(), /Right: No\. C votes for A/);
  },
);

visit(
  'a click on a node answers a question',
  'traces/03-voting/clean-election.html#step-2',
  async (t, live) => {
    await pressButton(live, 'One step forward');
    await live.locator('.node[data-target="A"]').click();
    t.match(await live.locator('.story').innerText(), /Right: A\./);
  },
);

visit(
  'on any screen, one button leads from a move back to the story',
  lesson,
  async (t, live, page) => {
    for (const screen of screens) {
      await page.setViewportSize(screen);
      await goToStep(live, 12);
      await clickMove(live, 'crash A');
      await pressButton(live, 'One step forward');
      await pressButton(live, 'Back to the story');
      t.deepEqual([await readShownStep(live), await roleOf(live, 'A')], [12, 'leader']);
    }
  },
);

const [askedAtOnce] = chapters.flatMap((chapter) =>
  chapter.scenarios
    .filter((scenario) => playLiveRun(createLiveRun(chapter, scenario)).trace.steps[0]?.question)
    .map(({ name }) => `traces/${chapter.name}/${name}.html#step-0`),
);

visit('a reader is asked even before the first step', askedAtOnce, async (t, live) => {
  await pressButton(live, 'Play');
  await live.locator('.choices button').first().click();
  t.match(await live.locator('header').innerText(), /step 1 of/);
});

visit(
  'what breaks without a rule opens as a run in the lesson',
  'chapters/01-roles/index.html',
  async (t, _, page) => {
    await openWhatBreaks(page, 'what-breaks.html#send-heartbeats');
    const live = page.locator('.broken-run .live');
    await pressButton(live, 'Play');
    await live.getByLabel('Speed').selectOption('20');
    t.match(await live.getByText('In the end').innerText(), /lead/);
  },
);

visit(
  "a link opens in a figure of the lesson's own chapter, unless it was made in a borrowed one",
  'chapters/02-terms/index.html#run=fresh-3&step=0',
  async (t, borrowed, page) => {
    const titles = async () => {
      await waitForFigures(page);
      return (await page.locator('.live header strong').allInnerTexts()).slice(0, 2);
    };
    t.deepEqual(await titles(), ['Two leaders at once', 'A fresh cluster of 3']);
    await chooseFromShareMenu(borrowed);
    const link = await page.evaluate<string>('navigator.clipboard.readText()');
    await page.goto('about:blank');
    await page.goto(link.replace('two-leaders', 'fresh-3'));
    t.deepEqual(await titles(), ['A fresh cluster of 3', 'The newer term wins']);
    t.equal(await page.getByRole('alert').count(), 0);
  },
);

visit(
  'a link that was cut off says so',
  `${lesson}#run=one-vote-a-term&step=12&up-to=10&moves=%5B%7B%22ty`,
  async (t, _, page) => {
    t.match(await page.getByRole('alert').innerText(), /incomplete/);
  },
);

visit(
  'a released link to the first page still opens its moment',
  'index.html#run=two-leaders&step=12',
  async (t, _, page) => {
    const header = page.locator('.figure header', { hasText: 'Two leaders at once' });
    t.match(await header.innerText(), /step 12 of/);
  },
);

visit('a reader crashes the leader, and another one is elected', lesson, async (t, live) => {
  await goToStep(live, 12);
  await clickMove(live, 'crash A');
  t.equal(await roleOf(live, 'A'), 'down');
  const leader = live.locator('.target.leader');
  for (let step = 0; step < 60 && (await leader.count()) === 0; step++) {
    await pressButton(live, 'One step forward');
  }
  t.equal(await leader.count(), 1);
  await pressButton(live, 'Undo');
  t.equal(await roleOf(live, 'A'), 'leader');
});

stay('a reader splits the network and heals it', async (t, live) => {
  await goToStep(live, 12);
  await clickMove(live, 'cut A');
  t.equal(await live.locator('.crack').count(), 1);
  await clickMove(live, 'heal');
  t.equal(await live.locator('.crack').count(), 0);
});

stay('a run that has come to rest says where the cluster stands', async (t, live) => {
  await clickMove(live, 'crash B');
  await clickMove(live, 'crash C');
  await pressButton(live, 'Next');
  t.match(await live.locator('.story').innerText(), /stands: A leads term 1\. B and C are down\./);
});

visit(
  'a switch says that it leaves moves behind, and Undo brings them back',
  'chapters/02-terms/index.html',
  async (t, _, page) => {
    const live = page.locator('.live:has(.invitation [role=switch])').first();
    await live.getByRole('switch').click();
    t.doesNotMatch(await live.locator('.story').innerText(), /without your moves/);
    await clickMove(live, 'crash C');
    await live.getByRole('switch').click();
    t.match(await live.locator('.story').innerText(), /without your moves/);
    await pressButton(live, 'Undo');
    t.equal(await roleOf(live, 'C'), 'down');
  },
);

visit('without a condition, the right property turns red', lesson, async (t, live) => {
  await goToStep(live, 3);
  await live.getByRole('switch', { name: 'has not voted for another' }).click();
  await goToStep(live, 12);
  const broken = await live.locator('.properties .broken').allTextContents();
  t.deepEqual(broken, ['✗ Election Safety', '✗ One vote per term']);
  await live.getByRole('button', { name: 'step 8', exact: true }).click();
  t.match((await live.locator('header').textContent()) ?? '', /step 8 of/);
});

visit('a search finds a run that breaks something, and opens it', lesson, async (t, live) => {
  await goToStep(live, 3);
  await live
    .getByLabel('Switch off a rule')
    .selectOption('grant-vote / has not voted for another candidate this term');
  await pressButton(live, 'Find the shortest run');
  await pressButton(live, 'Show the run');
  const broken = await live.locator('.properties .broken').allTextContents();
  t.deepEqual(broken, ['✗ One vote per term']);
});

visit(
  'an address opens the same moment in another browser',
  lesson,
  async (t, live, page, { browser }) => {
    await goToStep(live, 12);
    await clickMove(live, 'crash A');
    await chooseFromShareMenu(live);
    const other = await browser.newPage();
    await other.goto(page.url());
    await other.locator('.node').first().waitFor();
    t.deepEqual(await describeNodesIn(other.locator('.live').first()), await describeNodesIn(live));
    await other.close();
  },
);

visit(
  'a saved run has the same bytes as its replay in Node, and opens again',
  lesson,
  async (t, live, page) => {
    await goToStep(live, 12);
    await clickMove(live, 'crash A');
    await pressButton(live, 'One step forward');
    await chooseFromShareMenu(live);
    const [saved] = await Promise.all([
      page.waitForEvent('download'),
      pressButton(live, 'Save this run'),
    ]);
    const file = await saved.path();
    const place = parseRunAddress(new URL(page.url()).hash.slice(1), voting);
    t.equal(
      readFileSync(file, 'utf8'),
      place && formatTraceUnchecked(playLiveRun(place.live).trace),
    );
    await live.getByLabel('Open').setInputFiles(file);
    await live.getByText('step 0 of 14').waitFor();
    await pressButton(live, 'Share');
    t.deepEqual(
      await live.locator('.ways button').allInnerTexts(),
      ['Download this picture (SVG)', 'Download for slides (PNG)'],
      'a link would lead to another run',
    );
    const args = ['--import', 'tsx', 'chapters/03-voting/run.ts', '--trace', file];
    const { status, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    t.deepEqual([status, stdout.includes('14')], [0, true], 'the terminal opens it, too');
  },
);

visit(
  'a real cluster can be watched, and then continues as a simulation',
  { address: 'chapters/13-database/index.html', hasOwnPage: true },
  async (t, live, page) => {
    const { init } = database;
    const states = {
      A: null,
      B: { ...init('B', ['A', 'C']), role: 'leader' },
      C: init('C', ['A', 'B']),
    };
    await page.route('http://localhost:8008/', (route) =>
      route.fulfill({ json: states, headers: { 'Access-Control-Allow-Origin': '*' } }),
    );
    await pressButton(live, 'Details');
    await pressButton(live, 'Watch a real cluster');
    await live.locator('.target.down').waitFor();
    t.deepEqual([await roleOf(live, 'A'), await roleOf(live, 'B')], ['down', 'leader']);
    await clickMove(live, 'restart A');
    t.equal(await roleOf(live, 'A'), 'follower');
  },
);

visit(
  'what a reader does is not undone by a real cluster that answers at that moment',
  'chapters/13-database/index.html',
  async (t, live, page) => {
    const before = await describeNodesIn(live);
    const isAsked = page.evaluate(`new Promise((isAsked) => {
      const answer = { text: async () => '{ "A": null }' };
      window.fetch = () => {
        isAsked();
        return new Promise((resolve) => {
          window.onclick = () => setTimeout(resolve, 0, answer);
        });
      };
    })`);
    await pressButton(live, 'Details');
    await pressButton(live, 'Watch a real cluster');
    await isAsked;
    await pressButton(live, 'One step forward');
    await page.evaluate('new Promise((resolve) => setTimeout(resolve, 10))');
    t.equal((await describeNodesIn(live)).length, before.length, 'the recorded run is still there');
  },
);

visit(
  'the website is stored only if the reader asks, and then everything works without a network',
  { address: 'index.html', hasOwnPage: true },
  async (t, live, page, { address }) => {
    const stored = () => page.evaluate('caches.keys()');
    await page.getByRole('button', { name: 'Lessons' }).click();
    const save = page.getByRole('button', { name: 'Save for offline use' });
    await save.waitFor();
    t.deepEqual(await page.evaluate('navigator.serviceWorker.getRegistrations()'), []);
    await save.click();
    await page.getByText('now works without a network').waitFor({ timeout: 120_000 });
    t.deepEqual(await stored(), ['raft-notebook']);
    await page.context().setOffline(true);
    await page.goto(address + lesson);
    await goToStep(live, 0);
    await pressButton(live, 'One step forward');
    t.equal(await roleOf(live, 'A'), 'candidate');
    await page.goto(`${address}challenges/first-leader.html`);
    await clickMove(live, 'timeout A');
    await page.goto(`${address}chapters/04-replication/exercise.ts.html`);
    await page.locator('.cm-content').waitFor();
    // The workshop may still be loading its checker, which fails with neither a copy nor a network.
    await page.context().setOffline(false);
    await page.getByRole('button', { name: 'Lessons' }).click();
    await page.getByRole('button', { name: 'Remove the offline copy' }).click();
    await save.waitFor();
    await page.evaluate(`fetch('${address}index.html').then((response) => response.text())`);
    t.deepEqual(await stored(), [], 'what the open page loads afterward is not stored, either');
    await save.click();
    await page.getByText('now works without a network').waitFor({ timeout: 120_000 });
    t.ok(
      await page.evaluate(`caches.match('${address + lesson}').then(Boolean)`),
      'it can be saved again',
    );
  },
);

visit(
  'a lesson loads the runs of its own figures, and another one only for a link to it',
  { address: 'about:blank', hasOwnPage: true },
  async (t, _, page, { address }) => {
    const scripts = [];
    const read = (response) => response.url().endsWith('.js') && scripts.push(response.text());
    page.on('response', read);
    await page.goto(`${address}chapters/11-membership/index.html`);
    await waitForFigures(page);
    // A script that is still being read when the page closes would be an unhandled rejection.
    page.off('response', read);
    const code = (await Promise.all(scripts)).join();
    const loaded = chapters.filter(({ scenarios }) =>
      scenarios.every(({ name }) => code.includes(`name:"${name}"`)),
    );
    t.deepEqual(
      loaded.map(({ name }) => name),
      ['10-snapshots', '11-membership'],
    );
    await page.goto(`${address}chapters/09-clients/index.html#run=behind&step=1`);
    const { title } = chapters[8].testScenarios.find(({ name }) => name === 'behind');
    await page.locator('.live header', { hasText: title }).waitFor();
  },
);

visit('a log of a real cluster opens, also gzipped', lesson, async (t, live, page) => {
  const file = join(packageRoot, 'docs/etcd-logs/two-leaders.ndjson.gz');
  await pressButton(live, 'Details');
  await live.locator('input[type=file]').setInputFiles(file);
  const log = page.getByRole('article', { name: 'two-leaders.ndjson.gz' });
  await log.getByText('Broken: Election Safety').waitFor();
  await pressButton(log, 'Forward');
  t.ok(await log.getByText('step 1 of 14').isVisible());
});

visit(
  'in a chapter without rules of its own, a rule links to its code in the earlier one',
  'chapters/14-operations/index.html',
  async (t, live) => {
    await pressButton(live, 'Details');
    const link = live.locator('.rules a[href*="#code-"]').first();
    t.match(await link.getAttribute('href'), /traces\/11-membership\/protocol\.html#code-/);
  },
);

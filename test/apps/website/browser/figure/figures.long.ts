// What a reader can do with a figure (an interactive run in a lesson), in a real browser. A figure
// shows a recorded run, its "story", until the reader takes over with a move such as `crash A`.
// In each test, `live` is the page's first figure, and its part `.story` is the caption. The option
// `moves: true` turns animations on.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { chapters } from '../../../../../chapters/chapters.ts';
import { database } from '../../../../../chapters/13-database/database.ts';
import { createLiveRun, playLiveRun } from '../../../../../apps/website/browser/run/live-run.ts';
import { packageRoot } from '../../../../../lib/files/root.ts';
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

/**
 * In this lesson's first figure, A and B become candidates in the same term. A question asks
 * whether C votes for both. C votes only for A, which wins.
 */
const votingLesson = 'chapters/03-voting/index.html';

/** At this step of that figure, the election is over, and A is the leader. */
const stepWhereALeads = 12;

visit(
  'Play stops at a question, and the caption says whether the answer was right',
  { address: votingLesson, moves: true },
  async (t, live) => {
    const caption = live.locator('.story');

    await goToStep(live, 0);
    await pressButton(live, 'One step forward');
    t.equal(await roleOf(live, 'A'), 'candidate');

    // The question appears, and Pause turns back into Play.
    await goToStep(live, 2);
    await pressButton(live, 'Play');
    await live.getByRole('group', { name: 'Your answer' }).waitFor();
    await live.getByRole('button', { name: 'Play' }).waitFor();

    await pressButton(caption, 'Yes');
    t.match(
      await caption.innerText(),
      /Not quite\. If C could change its vote, both A and B would count it\. The answer: No\. C votes for A and refuses B\./,
    );

    // Going back and forward asks the question again.
    await pressButton(live, 'One step back');
    await pressButton(live, 'One step forward');
    await pressButton(caption, 'No');
    t.match(await caption.innerText(), /Right: No\. C votes for A/);
  },
);

visit(
  'a click on a node answers a question',
  'traces/03-voting/clean-election.html#step-2',
  async (t, live) => {
    // The next step has a question whose answer is the node A.
    await pressButton(live, 'One step forward');

    await live.locator('.node[data-target="A"]').click();

    t.match(await live.locator('.story').innerText(), /Right: A\./);
  },
);

visit(
  'on a laptop and a phone, "Back to the story" returns to the step before the first move',
  votingLesson,
  async (t, live, page) => {
    for (const screen of screens) {
      await page.setViewportSize(screen);
      await goToStep(live, stepWhereALeads);
      await clickMove(live, 'crash A');
      await pressButton(live, 'One step forward');

      await pressButton(live, 'Back to the story');

      t.deepEqual(
        [await readShownStep(live), await roleOf(live, 'A')],
        [stepWhereALeads, 'leader'],
      );
    }
  },
);

// This test inherits the voting lesson, at the step where A leads.
stay('a split network is drawn with a crack, which healing removes', async (t, live) => {
  await clickMove(live, 'cut A');
  t.equal(await live.locator('.crack').count(), 1);

  await clickMove(live, 'heal');
  t.equal(await live.locator('.crack').count(), 0);
});

// This test inherits a cluster in which A leads term 1, and the network has been healed.
stay('once nothing more changes, the caption says where the cluster stands', async (t, live) => {
  await clickMove(live, 'crash B');
  await clickMove(live, 'crash C');

  await pressButton(live, 'Next');

  t.match(await live.locator('.story').innerText(), /stands: A leads term 1\. B and C are down\./);
});

// This test inherits the voting lesson, with moves of the reader's.
stay('a saved run opens in the figure and in the terminal', async (t, live, page) => {
  // Save a run of 14 steps: 12 from the story, the crash, and one more.
  await pressButton(live, 'Back to the story');
  await goToStep(live, stepWhereALeads);
  await clickMove(live, 'crash A');
  await pressButton(live, 'One step forward');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    pressButton(live, 'Save this run'),
  ]);
  const file = await download.path();

  await live.getByLabel('Open').setInputFiles(file);
  await live.getByText('step 0 of 14').waitFor();
  await pressButton(live, 'Share');
  t.deepEqual(
    await live.locator('.ways button').allInnerTexts(),
    ['Download this picture (SVG)', 'Download for slides (PNG)'],
    "Share offers no link, because a link can't contain the file",
  );

  const args = ['--import', 'tsx', 'chapters/03-voting/run.ts', '--trace', file];
  const { status, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  t.deepEqual([status, stdout.includes('14')], [0, true], 'the terminal shows the 14 steps');
});

/** The page of some run that has a question about its very first step. */
const [pageWithOpeningQuestion] = Iterator.from(chapters).flatMap((chapter) =>
  chapter.scenarios
    .filter((scenario) => playLiveRun(createLiveRun(chapter, scenario)).trace.steps[0]?.question)
    .map(({ name }) => `traces/${chapter.name}/${name}.html#step-0`),
);

visit(
  'Play also stops at a question about the first step',
  pageWithOpeningQuestion,
  async (t, live) => {
    await pressButton(live, 'Play');

    await live.locator('.choices button').first().click();

    t.match(await live.locator('header').innerText(), /step 1 of/, 'the answer reveals that step');
  },
);

visit(
  'a link to what breaks without a rule opens a run in the lesson, which plays to its outcome',
  'chapters/01-roles/index.html',
  async (t, _, page) => {
    await openWhatBreaks(page, 'what-breaks.html#send-heartbeats');
    const brokenRun = page.locator('.broken-run .live');

    await pressButton(brokenRun, 'Play');
    await brokenRun.getByLabel('Speed').selectOption('20');

    // "In the end: the leader E stopped leading, although there was no new fault."
    t.match(await brokenRun.getByText('In the end').innerText(), /stopped leading/);
  },
);

// Without the consistency check, a follower tries to write entries past the end of its log.
visit(
  'the rules panel says that a step ended in an error, and not that no rule reacts',
  `traces/08-persistence/whole-cluster.html#run=whole-cluster&step=21&without=${encodeURIComponent('[{"rule":"check-consistency"}]')}`,
  async (t, live) => {
    await goToStep(live, 21);

    const panel = await live.getByRole('region', { name: 'Rules' }).innerText();

    t.match(panel, /This step ended in an error\./);
  },
);

// Chapter 2 begins with "Two leaders at once", a figure that it borrows from chapter 1. Its second
// figure, "The newer term wins", is its own. The run fresh-3 is "A fresh cluster of 3".
visit(
  "a link opens in a figure of the lesson's own chapter, unless it was made in a borrowed one",
  'chapters/02-terms/index.html#run=fresh-3&step=0',
  async (t, borrowedFigure, page) => {
    async function readFirstTwoTitles() {
      await waitForFigures(page);
      const titles = await page.locator('.live header strong').allInnerTexts();
      return titles.slice(0, 2);
    }

    t.deepEqual(await readFirstTwoTitles(), ['Two leaders at once', 'A fresh cluster of 3']);

    // Copy a link from the borrowed figure, and change only its run.
    await chooseFromShareMenu(borrowedFigure);
    const link = await page.evaluate<string>('navigator.clipboard.readText()');
    await page.goto('about:blank');
    await page.goto(link.replace('two-leaders', 'fresh-3'));

    t.deepEqual(await readFirstTwoTitles(), ['A fresh cluster of 3', 'The newer term wins']);
    t.equal(await page.getByRole('alert').count(), 0, 'there is no complaint about the link');
  },
);

visit(
  'a link that was cut off in the middle of its moves gets an alert',
  // Decoded, it ends with `moves=[{"ty`.
  `${votingLesson}#run=one-vote-a-term&step=12&up-to=10&moves=%5B%7B%22ty`,
  async (t, _, page) => {
    t.match(await page.getByRole('alert').innerText(), /This link is incomplete or damaged/);
  },
);

// This test inherits the voting lesson, whose figure has ignored the link.
stay('if nodes may vote twice, two properties are marked as broken', async (t, live) => {
  await goToStep(live, 3);
  await live.getByRole('switch', { name: 'has not voted for another' }).click();
  await goToStep(live, 12);

  const broken = await live.locator('.properties .broken').allTextContents();
  t.deepEqual(broken, ['✗ Election Safety', '✗ One vote per term']);

  // The step at which a property broke is a button that leads there.
  await live.getByRole('button', { name: 'step 8', exact: true }).click();
  t.match((await live.locator('header').textContent()) ?? '', /step 8 of/);
});

// This test inherits the figure in which nodes may vote twice, and first restores that condition.
stay(
  'if nodes may vote twice, a search finds and opens a run in which one does',
  async (t, live) => {
    await goToStep(live, 3);
    await live.getByRole('switch', { name: 'has not voted for another' }).click();
    await live
      .getByLabel('Switch off a rule')
      .selectOption('grant-vote / has not voted for another candidate this term');

    await pressButton(live, 'Find the shortest run');
    await pressButton(live, 'Show the run');

    // The shortest run ends at the second vote, before there are two leaders.
    const broken = await live.locator('.properties .broken').allTextContents();
    t.deepEqual(broken, ['✗ One vote per term']);
  },
);

// This test needs only a figure with open details.
stay(
  "a figure opens a gzipped log from etcd, and steps through the log's violation",
  async (t, live, page) => {
    const file = join(packageRoot, 'docs/etcd-logs/two-leaders.ndjson.gz');
    const log = page.getByRole('article', { name: 'two-leaders.ndjson.gz' });

    await live.locator('input[type=file]').setInputFiles(file);
    await log.getByText('Broken: Election Safety').waitFor();
    await pressButton(log, 'Forward');

    t.ok(await log.getByText('step 1 of 14').isVisible());
  },
);

visit(
  'a link to the first page from an earlier release still opens its run at its step',
  'index.html#run=two-leaders&step=12',
  async (t, _, page) => {
    const header = page.locator('.figure header', { hasText: 'Two leaders at once' });

    t.match(await header.innerText(), /step 12 of/);
  },
);

visit(
  "in a presentation, R flips a rule's switch off and on again",
  'chapters/02-terms/index.html',
  async (t, _, page) => {
    const figure = page.locator('.live:has(.invitation [role=switch])').first();
    const ruleSwitch = figure.getByRole('switch');
    await pressButton(figure, 'Present');

    await page.keyboard.press('r');
    t.notOk(await ruleSwitch.isChecked(), 'off');

    await page.keyboard.press('r');
    t.ok(await ruleSwitch.isChecked(), 'on');

    await page.keyboard.press('Escape');
    await page.waitForFunction('!document.querySelector(".full-size")');
    await page.keyboard.press('r');
    t.ok(await ruleSwitch.isChecked(), 'the key does nothing in the lesson');
  },
);

// This test inherits the lesson on terms, with the rule switched on.
stay(
  "flipping a rule's switch discards the reader's moves with a notice, and Undo brings them back",
  async (t, _, page) => {
    const figure = page.locator('.live:has(.invitation [role=switch])').first();
    const caption = figure.locator('.story');
    // "The switch took you back to the story, without your moves. Press Undo to get them back."
    const notice = /without your moves/;

    await figure.getByRole('switch').click();
    t.doesNotMatch(await caption.innerText(), notice, 'there were no moves to discard');

    await clickMove(figure, 'crash C');
    await figure.getByRole('switch').click();
    t.match(await caption.innerText(), notice);

    await pressButton(figure, 'Undo');
    t.equal(await roleOf(figure, 'C'), 'down');
  },
);

visit(
  "a real cluster's answer is ignored if it arrives just after the reader has taken a step",
  { address: 'chapters/13-database/index.html', hasOwnPage: true },
  async (t, live, page) => {
    // Answer in the place of a cluster on the reader's machine. A node that is down is null.
    const states = {
      A: null,
      B: { ...database.init('B', ['A', 'C']), role: 'leader' },
      C: database.init('C', ['A', 'B']),
    };
    await page.route('http://localhost:8008/', (route) =>
      route.fulfill({ json: states, headers: { 'Access-Control-Allow-Origin': '*' } }),
    );

    const nodesBefore = await describeNodesIn(live);
    // The next fetch answers right after the next click, with a cluster of only one node. This
    // promise resolves as soon as the page calls it.
    const requestStarted = page.evaluate(`new Promise((isAsked) => {
      const answer = { text: async () => '{ "A": null }' };
      const realFetch = fetch;
      window.fetch = () => {
        window.fetch = realFetch;
        isAsked();
        return new Promise((resolve) => {
          window.onclick = () => setTimeout(resolve, 0, answer);
        });
      };
    })`);
    await pressButton(live, 'Details');
    await pressButton(live, 'Watch a real cluster');
    await requestStarted;

    // This click releases the answer. Give the page a moment to handle it.
    await pressButton(live, 'One step forward');
    await page.evaluate('new Promise((resolve) => setTimeout(resolve, 10))');

    const nodesAfter = await describeNodesIn(live);
    t.equal(nodesAfter.length, nodesBefore.length, 'the recorded run is still there');
  },
);

// This test inherits the lesson on the database, with open details, and the cluster's answer.
stay(
  "a figure shows the states of a real cluster, and a reader's move continues it as a simulation",
  async (t, live) => {
    await pressButton(live, 'Watch a real cluster');
    await live.locator('.target.down').waitFor();
    t.deepEqual([await roleOf(live, 'A'), await roleOf(live, 'B')], ['down', 'leader']);

    await clickMove(live, 'restart A');
    t.equal(await roleOf(live, 'A'), 'follower');
  },
);

visit(
  'in a chapter without rules of its own, a rule links to its code in an earlier chapter',
  'chapters/14-operations/index.html',
  async (t, live) => {
    await pressButton(live, 'Details');

    // "../../traces/11-membership/protocol.html#code-count-acknowledgment"
    const link = live.locator('.rules a[href*="#code-"]').first();
    t.match(await link.getAttribute('href'), /traces\/11-membership\/protocol\.html#code-/);
  },
);

// The notebook in a real browser: what a reader can do with a run in a lesson, and a student in the workshop.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { chapter as voting } from '../../chapters/03-voting/chapter.ts';
import { database } from '../../chapters/13-database/database.ts';
import { traceText } from '../../lib/trace/format.ts';
import { placeIn } from '../../notebook/address.ts';
import { play } from '../../notebook/live-run.ts';
import { root } from '../../lib/root.ts';
import { solutionText } from '../cli/solutions.ts';
import { at, press, roleOf, visit } from './in-browser.ts';

const lesson = 'chapters/03-voting/index.html';

visit(
  'a reader steps forward and back, and is asked before seeing the answer',
  lesson,
  async (t, live) => {
    await press(live, 'One step forward');
    t.equal(await roleOf(live, 'A'), 'candidate');
    await at(live, 3);
    await press(live, 'One step forward');
    t.match((await live.locator('.story').textContent()) ?? '', /What do you think/);
    await press(live, 'One step forward');
    t.match((await live.locator('.story').textContent()) ?? '', /C receives RequestVote.* from B/);
    await press(live, 'Back to the start');
    t.equal(await roleOf(live, 'A'), 'follower');
  },
);

visit(
  'a reader who only reads the notes is asked, too, even before the first step',
  'traces/11-membership/begins-alone.html',
  async (t, live) => {
    await press(live, 'Next note');
    t.match((await live.locator('.story').textContent()) ?? '', /What do you think/);
    await press(live, 'Next note');
    t.match((await live.locator('header').textContent()) ?? '', /step 1 of/);
  },
);

visit('a reader crashes the leader, and another one is elected', lesson, async (t, live) => {
  await at(live, 12);
  await press(live, 'Crash A');
  t.equal(await roleOf(live, 'A'), 'down');
  const leader = live.locator('.node.leader');
  for (let step = 0; step < 60 && (await leader.count()) === 0; step++) {
    await press(live, 'One step forward');
  }
  t.equal(await leader.count(), 1);
  await press(live, 'Original run');
  t.equal(await roleOf(live, 'A'), 'follower');
});

visit('a reader splits the network and heals it', lesson, async (t, live) => {
  await at(live, 12);
  await press(live, 'network');
  await press(live, 'Split the network: A | BC');
  t.equal(await live.locator('line.cut').count(), 2);
  await press(live, 'Heal the network');
  t.equal(await live.locator('line.cut').count(), 0);
});

visit('without a condition, the right property turns red', lesson, async (t, live) => {
  await at(live, 3);
  await live.getByText('grant-vote', { exact: true }).first().click();
  await live.getByRole('switch', { name: 'has not voted for another' }).click();
  await at(live, 12);
  const broken = await live.locator('.properties .broken').allTextContents();
  t.deepEqual(broken, ['✗ Election Safety', '✗ One vote per term']);
  await live.getByRole('button', { name: 'step 8' }).click();
  t.match((await live.locator('header').textContent()) ?? '', /step 8 of/);
});

visit('a search finds a run that breaks something, and opens it', lesson, async (t, live) => {
  await at(live, 3);
  await live.getByText('grant-vote', { exact: true }).first().click();
  await live.getByRole('switch', { name: 'has not voted for another' }).click();
  await press(live, 'Find the shortest run');
  await press(live, 'Show the run');
  const broken = await live.locator('.properties .broken').allTextContents();
  t.deepEqual(broken, ['✗ One vote per term']);
});

visit('a fresh cluster runs by itself and elects a leader', lesson, async (t, live) => {
  await live.getByRole('combobox', { name: 'Speed' }).selectOption('20');
  await live.getByRole('combobox', { name: 'fresh cluster' }).selectOption('5');
  await live.locator('.node.leader').waitFor();
  t.equal(await live.locator('.node').count(), 5);
});

visit(
  'an address opens the same moment in another browser',
  lesson,
  async (t, live, page, { browser }) => {
    await at(live, 12);
    await press(live, 'Crash A');
    await press(live, 'Share');
    const [address, picture] = [page.url(), await live.locator('.cluster').innerHTML()];
    const other = await browser.newPage();
    await other.goto(address);
    t.equal(await other.locator('.live .cluster').first().innerHTML(), picture);
    await other.close();
  },
);

visit(
  'a student solves an exercise, breaks it again, and sees the run that shows why',
  'chapters/03-voting/exercise.ts.html',
  async (t, live, page) => {
    const verdict = page.getByRole('complementary', { name: 'Verdict' });
    const write = async (text: string) => {
      await page.evaluate(`localStorage.setItem('exercise:03-voting', ${JSON.stringify(text)})`);
      await page.reload();
    };
    const solution = solutionText(voting);
    const todo = "import { todo } from '../../lib/exercise/todo.ts';\n";
    await write(todo + solution.replace('me.votedFor = request.from;', "todo('grant-vote');"));
    await verdict.getByText('pass every check so far').waitFor({ timeout: 120_000 });
    t.match((await verdict.textContent()) ?? '', /Still ours, until you write them: grant-vote\./);
    await write(solution);
    await verdict.getByText('Solved').waitFor({ timeout: 120_000 });
    await write(solution.replace('me.votedFor === null || me.votedFor === request.from', 'true'));
    await verdict.getByText('Look at grant-vote').waitFor({ timeout: 120_000 });
    await verdict.getByRole('button', { name: 'Show the run' }).click();
    await live
      .locator('.properties .broken', { hasText: 'A vote counts for one candidate' })
      .waitFor();
  },
);

visit(
  'a saved run has the same bytes as its replay in Node, and opens again',
  lesson,
  async (t, live, page) => {
    await at(live, 12);
    await press(live, 'Crash A');
    await press(live, 'One step forward');
    await press(live, 'Share');
    const [saved] = await Promise.all([
      page.waitForEvent('download'),
      press(live, 'Save this run'),
    ]);
    const file = await saved.path();
    const place = placeIn(new URL(page.url()).hash.slice(1), voting);
    t.equal(readFileSync(file, 'utf8'), place && traceText(play(place.live).trace));
    await live.getByLabel('Open').setInputFiles(file);
    await live.getByText('step 0 of 14').waitFor();
    const args = ['--import', 'tsx', 'chapters/03-voting/run.ts', '--trace', file];
    const { status, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    t.deepEqual([status, stdout.includes('14')], [0, true], 'the terminal opens it, too');
  },
);

visit(
  'a real cluster can be watched, and then continues as a simulation',
  'chapters/13-database/index.html',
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
    await press(live, 'Watch a real cluster');
    await live.locator('.node .role', { hasText: 'down' }).waitFor();
    t.deepEqual([await roleOf(live, 'A'), await roleOf(live, 'B')], ['down', 'leader']);
    await press(live, 'Restart A');
    t.equal(await roleOf(live, 'A'), 'follower');
  },
);

visit(
  'what a reader does is not undone by a real cluster that answers at that moment',
  'chapters/13-database/index.html',
  async (t, live, page) => {
    const isAsked = page.evaluate(`new Promise((isAsked) => {
      const answer = { json: async () => ({ A: null }) };
      window.fetch = () => {
        isAsked();
        return new Promise((resolve) => {
          window.onclick = () => setTimeout(resolve, 0, answer);
        });
      };
    })`);
    await press(live, 'Watch a real cluster');
    await isAsked;
    await press(live, 'One step forward');
    await page.evaluate('new Promise((resolve) => setTimeout(resolve, 10))');
    t.equal(await live.locator('.node').count(), 3, 'the recorded run is still there');
  },
);

visit('the search finds a section of a lesson', 'index.html', async (t, _, page) => {
  await page.getByRole('searchbox').fill('election safety');
  await page.locator('#search a', { hasText: 'Chapter 3: Voting' }).first().click();
  t.equal(await page.locator('h1').textContent(), 'Chapter 3: Voting');
});

visit(
  'after the first visit, everything works without a network',
  'index.html',
  async (t, live, page, { address }) => {
    await page.evaluate('navigator.serviceWorker.ready');
    await page.context().setOffline(true);
    await page.goto(address + lesson);
    await press(live, 'One step forward');
    t.equal(await roleOf(live, 'A'), 'candidate');
    await page.goto(`${address}chapters/04-replication/exercise.ts.html`);
    await page.getByText('as soon as you have written it').waitFor();
  },
);

visit('a log of a real cluster opens, also gzipped', lesson, async (t, live, page) => {
  const file = join(root, 'docs/etcd-logs/two-leaders.ndjson.gz');
  await live.locator('input[type=file]').setInputFiles(file);
  const log = page.getByRole('article', { name: 'two-leaders.ndjson.gz' });
  await log.getByText('Broken: Election Safety').waitFor();
  await press(log, 'Forward');
  t.ok(await log.getByText('step 1 of 14').isVisible());
});

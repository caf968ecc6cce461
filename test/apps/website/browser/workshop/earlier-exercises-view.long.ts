// The workshop tries a solved chapter inside our next one, and on the earlier exercises in the same browser.

import type { Page } from 'playwright-core';
import { exerciseFile } from '../../../../../lib/chapter/files.ts';
import { readPackageFile } from '../../../../../lib/root.ts';
import { chapterNamed } from '../../../../support.ts';
import { commitsToLogEnd } from '../../../cli/exposed-later.ts';
import { solutionText, fillInRules } from '../../../cli/solutions.ts';
import {
  findAccessibilityProblems,
  openEditorInNewTab,
  openDetails,
  waitForVerdict,
  sliderOf,
  stay,
  readShownStep,
  visit,
  replaceEditorText,
} from '../in-browser.ts';

const replication = chapterNamed('04-replication');
const solved = (name: string) => solutionText(chapterNamed(name));
const ownRaftIn = (page: Page) => page.getByRole('group', { name: 'Your Raft' });

/** Solves the open chapter with this earlier work, and returns what is said about the whole. */
async function saidWith(page: Page, open: string, work: Record<string, string>): Promise<string> {
  for (const [name, text] of Object.entries(work))
    await page.evaluate(`localStorage.setItem('exercise:${name}', ${JSON.stringify(text)})`);
  // The same text again might be no change.
  for (const text of ['(', solved(open)]) await replaceEditorText(page, text);
  await waitForVerdict(page, 'Your code is in');
  return ownRaftIn(page).innerText();
}

visit(
  'a rule that is written wins its attacks, and ours win none for a todo',
  'chapters/04-replication/exercise.ts.html',
  async (t, _, page) => {
    const task = page.getByRole('region', { name: 'Task', exact: true });
    await task.getByText('me.log.termAt(').waitFor();
    const blank = readPackageFile(exerciseFile(replication));
    const { attacks } = replication;
    const won = attacks.filter(({ rule }) => rule === attacks[0].rule);
    await waitForVerdict(page, 'Once you replace every');
    await replaceEditorText(page, fillInRules(blank, [attacks[0].rule], solutionText(replication)));
    await waitForVerdict(page, 'Your node now survives');
    await waitForVerdict(page, `${won.length} of ${attacks.length} attacks`);
    t.equal(await page.locator('.attack-progress .passes').count(), won.length);
  },
);

stay('a mistake that the next chapter exposes keeps this one unsolved', async (t, _, page) => {
  await replaceEditorText(page, commitsToLogEnd);
  await waitForVerdict(page, /^Not solved yet/);
  const place = page.locator('.place').first();
  t.match(await place.innerText(), /^exercise.ts:\d+ in learn-commit-index/);
  await place.getByRole('button').click();
  await page.locator('.suspect', { hasText: 'me.log.lastIndex' }).first().waitFor();
  t.equal(await page.getByRole('link', { name: /On to chapter/ }).count(), 0);
});

stay('its run is shown, without a condition of either exercise', async (t, _, page) => {
  const cluster = page.getByRole('region', { name: 'Cluster', exact: true });
  await cluster.getByText('Your rules inside our chapter 5').waitFor();
  await cluster.getByText('This is where learn-commit-index goes wrong.').first().waitFor();
  await openDetails(cluster);
  const next = chapterNamed('05-conflict-backoff');
  const tasks = { ...replication.tasks, ...next.tasks };
  const conditionsOf = (rules) =>
    rules.flatMap(({ conditions }) => conditions.map(({ name }) => name));
  // Other rules have some of the same conditions.
  const given = conditionsOf(next.node.rules.filter(({ name }) => !tasks[name]));
  const secrets = conditionsOf(next.node.rules).filter((name) => !given.includes(name));
  let said = '';
  for (let step = await readShownStep(cluster); step > 0; step--) {
    await sliderOf(cluster).fill(String(step));
    said += await cluster.textContent();
  }
  t.match(said, /the message has a newer term/, 'other conditions are shown');
  t.deepEqual(
    secrets.filter((each) => said.includes(each)),
    [],
  );
});

stay('if the check in the next chapter breaks down, this one is not solved', async (t, _, page) => {
  const data = '**/05-conflict-backoff/exercise.json';
  await page.route(data, (route) => route.fulfill({ body: 'cut off' }));
  await replaceEditorText(page, solved('04-replication'));
  await waitForVerdict(page, /JSON/);
  t.equal(await page.evaluate(`localStorage.getItem('solved')`), null);
  await page.unroute(data);
});

stay('a solved chapter says how much is the student’s, and what stands in', async (t, _, page) => {
  const blank = readPackageFile(exerciseFile({ name: '03-voting' }));
  const said = await saidWith(page, '04-replication', {
    '02-terms': `${solved('02-terms')}\nif (`,
    '03-voting': fillInRules(blank, ['count-vote'], solved('03-voting')),
  });
  t.match(said, /^Your code also passes with your earlier chapters. Your code is in \d+ of/);
  t.match(
    said,
    /chapter 1, which you haven't written.*todos in chapter 3.*chapter 2, because the current chapter can't/,
  );
  t.equal(await page.evaluate(`localStorage.getItem('solved')`), '04-replication');
});

const guard = '=> heartbeat.term < me.currentTerm';

visit(
  'a rule runs if it is exported in a list, and is named if it is not',
  'chapters/03-voting/exercise.ts.html',
  async (t, _, page) => {
    const text = solved('02-terms')
      .replace(guard, `=> 'require("./terms")'.length !== 18`)
      .replace('export const refuseStaleLeader', 'const refuseStaleLeader');
    t.match(
      await saidWith(page, '03-voting', { '02-terms': text }),
      /also passes.*is used for refuse-stale-leader, because your chapter 2 doesn't export refuseStaleLeader/,
    );
    t.match(
      await saidWith(page, '03-voting', { '02-terms': `${text}\nexport { refuseStaleLeader };` }),
      /still counts as solved/,
    );
  },
);

for (const [what, mistake] of [
  ['is wrong', 'false /* mine */'],
  ['throws', 'heartbeat.sender.term'],
]) {
  stay(
    `if an earlier rule ${what}, a link leads to its line, and the chapter stays solved`,
    async (t, _, page) => {
      const text = solved('02-terms').replace(guard, `=> ${mistake}`);
      const line = text.split(mistake)[0].split('\n').length;
      await page.evaluate('localStorage.clear()');
      t.match(await saidWith(page, '03-voting', { '02-terms': text }), /still counts as solved/);
      t.equal(await page.evaluate(`localStorage.getItem('solved')`), '03-voting');
      t.ok(await page.getByRole('link', { name: 'On to chapter 4' }).isVisible());
      if (what === 'is wrong') {
        await page.getByRole('button', { name: 'Hint', exact: true }).last().click();
        const [question] = chapterNamed('02-terms').hints['refuse-stale-leader'];
        t.ok((await page.locator('aside .hint').innerText()).includes(question), 'it has hints');
      }
      t.deepEqual(await findAccessibilityProblems(page), []);
      const link = ownRaftIn(page).getByRole('link', {
        name: `chapters/02-terms/exercise.ts:${line}`,
      });
      const tab = await openEditorInNewTab(page, await link.evaluate(({ href }) => href));
      await tab.locator('.cm-activeLine', { hasText: mistake }).waitFor();
      await tab.close();
    },
  );
}

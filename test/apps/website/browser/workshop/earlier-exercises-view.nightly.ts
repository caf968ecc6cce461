// Once an exercise passes its own checks, the workshop (the editor in the browser) tries its rules
// inside our next chapter, and with the student's saved earlier exercises. `visit` opens a page,
// and `stay` goes on in the page of the test above.

import type { Page } from 'playwright-core';
import { exerciseFile } from '../../../../../lib/chapter/files.ts';
import { readPackageFile } from '../../../../../lib/files/root.ts';
import { chapterNamed } from '../../../../support.ts';
import { commitsToLogEnd } from '../../../cli/exposed-later.ts';
import { solutionText, fillInRules } from '../../../cli/solutions.ts';
import {
  findAccessibilityProblems,
  openDetails,
  waitForVerdict,
  sliderOf,
  stay,
  readShownStep,
  readSolvedChapters,
  visit,
  replaceEditorText,
} from '../in-browser.ts';

const replication = chapterNamed('04-replication');
const solutionOf = (name: string) => solutionText(chapterNamed(name));

/** The part of the verdict that is about the student's chapters together. */
const yourRaftIn = (page: Page) => page.getByRole('group', { name: 'Your Raft' });

/** Saves the earlier work, solves the open chapter, and returns the text of "Your Raft". */
async function solveWithEarlierWork(page: Page, openChapter: string, work: Record<string, string>) {
  for (const [name, text] of Object.entries(work)) {
    await page.evaluate(`localStorage.setItem('exercise:${name}', ${JSON.stringify(text)})`);
  }

  // The editor may hold the solution already, and only a change starts a check.
  await replaceEditorText(page, '(');
  await replaceEditorText(page, solutionOf(openChapter));
  await waitForVerdict(page, 'Your code is in');
  return yourRaftIn(page).innerText();
}

visit(
  'with one rule written, only the attacks on that rule count as survived',
  'chapters/04-replication/exercise.ts.html',
  async (t, _, page) => {
    const { attacks } = replication;
    const writtenRule = attacks[0].rule;
    const survived = attacks.filter(({ rule }) => rule === writtenRule);
    const blank = readPackageFile(exerciseFile(replication));
    const task = page.getByRole('region', { name: 'Task', exact: true });
    await task.getByText('me.log.termAt(').waitFor();
    await waitForVerdict(page, 'Once you replace every');

    await replaceEditorText(page, fillInRules(blank, [writtenRule], solutionText(replication)));

    await waitForVerdict(page, 'Your node now survives');
    await waitForVerdict(page, `${survived.length} of ${attacks.length} attacks`);
    t.equal(await page.locator('.attack-progress .passes').count(), survived.length);
  },
);

// The workshop of chapter 4 is open.
stay('a mistake that the next chapter exposes keeps this one unsolved', async (t, _, page) => {
  // Here, a follower commits up to the end of its own log, instead of the end of the message.
  await replaceEditorText(page, commitsToLogEnd);
  await waitForVerdict(page, /^Not solved yet/);

  // "exercise.ts:103 in learn-commit-index, from chapter 4"
  const blamedPlace = page.locator('.place').first();
  t.match(await blamedPlace.innerText(), /^exercise.ts:\d+ in learn-commit-index/);

  await blamedPlace.getByRole('button').click();
  await page.locator('.suspect', { hasText: 'me.log.lastIndex' }).first().waitFor();
  t.equal(await page.getByRole('link', { name: /On to chapter/ }).count(), 0);
});

// The editor still holds `commitsToLogEnd`, which has failed inside chapter 5.
stay(
  'the failing run in the next chapter gives away no condition that either exercise asks for',
  async (t, _, page) => {
    const next = chapterNamed('05-conflict-backoff');
    const tasksByRule = { ...replication.tasks, ...next.tasks };
    const conditionsOf = (rules) =>
      rules.flatMap(({ conditions }) => conditions.map(({ name }) => name));
    // A condition is no secret if a rule that we provide has it, too.
    const provided = conditionsOf(next.node.rules.filter(({ name }) => !tasksByRule[name]));
    const secrets = conditionsOf(next.node.rules).filter((name) => !provided.includes(name));

    const cluster = page.getByRole('region', { name: 'Cluster', exact: true });
    await cluster.getByText('Your rules inside our chapter 5').waitFor();
    await cluster.getByText('This is where learn-commit-index goes wrong.').first().waitFor();
    await openDetails(cluster);
    let textOfAllSteps = '';
    for (let step = await readShownStep(cluster); step > 0; step--) {
      await sliderOf(cluster).fill(String(step));
      textOfAllSteps += await cluster.textContent();
    }

    t.match(textOfAllSteps, /the message has a newer term/, 'other conditions are shown');
    const leaked = secrets.filter((secret) => textOfAllSteps.includes(secret));
    t.deepEqual(leaked, []);
  },
);

// The workshop of chapter 4 is open, and no chapter is solved.
stay("if the next chapter's data is damaged, this one is not solved", async (t, _, page) => {
  const nextChapterData = '**/05-conflict-backoff/exercise.json';
  await page.route(nextChapterData, (route) => route.fulfill({ body: 'cut off' }));

  await replaceEditorText(page, solutionOf('04-replication'));

  await waitForVerdict(page, /JSON/); // The verdict shows the parser's error.
  t.deepEqual(await readSolvedChapters(page), []);
  await page.unroute(nextChapterData);
});

// The workshop of chapter 4 is open, and no earlier work is saved.
stay(
  "a solved chapter says how many rules are the student's, and where and why ours are used",
  async (t, _, page) => {
    const blankChapter3 = readPackageFile(exerciseFile({ name: '03-voting' }));
    // Chapter 1 is missing, chapter 2 has a syntax error, and chapter 3 has only one rule.
    const earlierWork = {
      '02-terms': `${solutionOf('02-terms')}\nif (`,
      '03-voting': fillInRules(blankChapter3, ['count-vote'], solutionOf('03-voting')),
    };

    const report = await solveWithEarlierWork(page, '04-replication', earlierWork);

    // "… Your code is in 18 of this node's 19 rules."
    t.match(report, /^Your code also passes with your earlier chapters. Your code is in \d+ of/);
    // "Our code is used for chapter 1, which you haven't written. Our code is used for what still
    // reaches a todo in chapter 3: grant-vote, … Our code is used for chapter 2, because the …"
    t.match(
      report,
      /chapter 1, which you haven't written.*todo in chapter 3.*chapter 2, because the current chapter can't/,
    );
    t.deepEqual(await readSolvedChapters(page), ['04-replication']);
  },
);

/** Our solution to chapter 2, with another condition for rejecting a heartbeat as stale. */
const chapter2RejectingIf = (condition: string) =>
  solutionOf('02-terms').replace('=> heartbeat.term < me.currentTerm', `=> ${condition}`);

visit(
  'ours replaces an earlier rule that is not exported, but one in an export list is used',
  'chapters/03-voting/exercise.ts.html',
  async (t, _, page) => {
    // The string has 18 characters, so this condition is always false, which is a mistake. The
    // string only looks like an import, and must not be rewritten as one.
    const neverRejects = chapter2RejectingIf(`'require("./terms")'.length !== 18`);
    const unexported = neverRejects.replace(
      'export const refuseStaleLeader',
      'const refuseStaleLeader',
    );
    const exportedInList = `${unexported}\nexport { refuseStaleLeader };`;

    const withOurRule = await solveWithEarlierWork(page, '03-voting', { '02-terms': unexported });
    // "Your code also passes with your earlier chapters. … Our code is used for …"
    t.match(
      withOurRule,
      /also passes.*is used for refuse-stale-leader, because your chapter 2 doesn't export refuseStaleLeader/,
    );

    const withMistake = await solveWithEarlierWork(page, '03-voting', {
      '02-terms': exportedInList,
    });
    t.match(withMistake, /still counts as solved, but a run fails/);
  },
);

// The workshop of chapter 3 is open.
stay(
  'if an earlier rule throws, a link names its line, and the chapter stays solved',
  async (t, _, page) => {
    // A heartbeat has no field `sender`.
    const condition = 'heartbeat.sender.term';
    const chapter2 = chapter2RejectingIf(condition);
    const lineOfMistake = chapter2.split('\n').findIndex((line) => line.includes(condition)) + 1;

    const report = await solveWithEarlierWork(page, '03-voting', { '02-terms': chapter2 });

    const place = `chapters/02-terms/exercise.ts:${lineOfMistake}`;
    t.match(report, /still counts as solved, but a run fails/);
    t.ok(await yourRaftIn(page).getByRole('link', { name: place }).isVisible(), place);
    t.deepEqual(await readSolvedChapters(page), ['03-voting']);
    t.deepEqual(await findAccessibilityProblems(page), []);
  },
);

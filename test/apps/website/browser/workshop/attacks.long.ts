// How the workshop (the editor for the exercises) shows a lost attack and its hints. `visit` opens
// a page in a real browser, `stay` goes on in the page that the test above has left, and `live` is
// the picture of the run.

import type { Page } from 'playwright-core';
import { offersAfter } from '../../../../../chapters/teaching/exercises/after-solving.ts';
import { exerciseFile } from '../../../../../lib/chapter/files.ts';
import { readPackageFile } from '../../../../../lib/files/root.ts';
import { filesOf } from '../../../../released/files.ts';
import { chapterNamed } from '../../../../support.ts';
import { solutionText, fillInRules } from '../../../cli/solutions.ts';
import {
  waitForPart,
  findAccessibilityProblems,
  waitForCheck,
  openDetails,
  listOutOfSight,
  pressButton,
  waitForVerdict,
  screens,
  stay,
  readShownStep,
  verdictOf,
  visit,
  replaceEditorText,
} from '../in-browser.ts';

const voting = chapterNamed('03-voting');
const { attacks } = voting;

// Two attacks on the rule count-vote, and for each, the condition (guard) that defeats it.
const attackNamed = (name: string) => attacks.find((attack) => attack.name === name);
const duplicateVote = attackNamed('a vote that arrives twice');
const duplicateGuard = '!me.votesGranted.includes(reply.from)';
const staleVote = attackNamed('a vote from an earlier election');
const staleGuard = 'reply.term === me.currentTerm';

/** The exercise, solved except that count-vote counts any granted vote that passes these guards. */
const exerciseWithGuards = (...guards: string[]) =>
  fillInRules(
    readPackageFile(exerciseFile(voting)),
    ['grant-vote', 'adopt-newer-term', 'become-leader'],
    solutionText(voting),
  ).replace("todo('count-vote')", ['reply.voteGranted', ...guards].join(' && '));

/** Replaces all that is in the editor, and waits for the final verdict. */
async function submit(page: Page, text: string): Promise<void> {
  await replaceEditorText(page, text);
  await waitForCheck(page);
}

/** Presses "Hint" or "Next hint", and returns the hint that appears. */
async function revealNextHint(page: Page): Promise<string> {
  await verdictOf(page).getByRole('button', { name: /hint$/i }).click();
  return verdictOf(page).locator('.hint').innerText();
}

/** A phone shows one pane at a time, and has a button for each. */
const isPhone = (screen) => screen.width < 1000;
const openPane = (page: Page, name: string) =>
  page.getByRole('button', { name, exact: true }).click();

/** The solved exercise of an earlier release (a commit), changed to count a vote twice. */
const workFromEarlierRelease = filesOf('0f9dca37')
  .stored(`solved/${exerciseFile(voting)}.gz`)
  .replaceAll("'raft-notebook/", "'../../")
  .replace(duplicateGuard, 'true');

visit(
  'work from an earlier release is judged, and its hints are in view on a laptop and a phone',
  { address: `${exerciseFile(voting)}.html`, saved: { '03-voting': workFromEarlierRelease } },
  async (t, _, page) => {
    const verdict = verdictOf(page);
    const parts = ['h2', '.hints button', '.hint'].map((selector) => verdict.locator(selector));
    await waitForVerdict(page, duplicateVote.name);

    // The laptop gets the first hint, and the phone gets the second.
    for (const [index, screen] of screens.entries()) {
      await page.setViewportSize(screen);
      if (isPhone(screen)) await openPane(page, 'Code');

      const hint = await revealNextHint(page);

      t.ok(hint.includes(duplicateVote.hints[index]), `hint ${index + 1} is shown`);
      t.deepEqual(await listOutOfSight(...parts), []);
    }
    t.deepEqual(await findAccessibilityProblems(page), []);

    for (const name of ['Next hint', 'Hide hint']) await pressButton(verdict, name);
  },
);

// The workshop of chapter 3 is open, and shows no hint.
stay(
  'nothing gives a repair away before a hint does, and the hints start over with a new problem',
  async (t, live, page) => {
    const verdict = verdictOf(page);
    const readWorkshop = () => page.locator('.workshop').textContent();

    // The rule counts a vote twice. Even with the details open, the page doesn't tell the repair.
    await submit(page, exerciseWithGuards(staleGuard));
    await page.getByRole('navigation', { name: 'Rules' }).getByTitle('count-vote').click();
    await openDetails(live);
    const beforeHints = await readWorkshop();
    // The task's link, the attack's title, and a value in the run: "votesGranted [A, B]".
    t.match(
      beforeHints,
      /Read this in the lesson.*Attack 4: a vote that arrives twice.*votesGranted/s,
    );
    // A heading, followed by the chapter's other rules.
    t.match(beforeHints, /What the chapter's rules say.*refuse-stale-leader/s);
    const ourRule = voting.node.rules.find(({ name }) => name === duplicateVote.rule);
    const spoilers = [ourRule.says, staleVote.name, ...duplicateVote.hints, 'What must hold'];
    for (const spoiler of spoilers) t.notOk(beforeHints.includes(spoiler), spoiler);
    t.equal(await page.getByRole('button', { name: 'Hint' }).count(), 1);

    // An edit that leaves the problem as it is does not start the hints over.
    const firstHint = await revealNextHint(page);
    await submit(page, `${exerciseWithGuards(staleGuard)}// Hmm.\n`);
    const secondHint = await revealNextHint(page);
    const lastHint = await revealNextHint(page);
    t.ok(firstHint.includes(duplicateVote.hints[0]));
    t.ok(secondHint.includes(duplicateVote.hints[1]));
    t.ok(lastHint.includes(duplicateGuard), 'the last hint is the code');

    // The student swaps one guard for the other, and so loses another attack.
    await submit(page, exerciseWithGuards(duplicateGuard));
    const phrases = [
      '^Attack 5',
      `${attacks.length - 1} of ${attacks.length} attacks`,
      'now survives a vote that arrives twice',
      'no longer survives a vote from an earlier election',
    ];
    t.match(await verdict.textContent(), RegExp(phrases.join('.*'), 's'));
    t.equal(await page.locator('.hint').count(), 0, 'the old hint is gone');
    const hintForNewProblem = await revealNextHint(page);
    t.ok(hintForNewProblem.includes(staleVote.hints[0]));
    t.notOk((await readWorkshop()).includes('What must hold'));
    await verdict.getByText('The full verdict').click();
    await verdict.getByText('The cause is in count-vote').waitFor();
    t.match(await verdict.textContent(), /a separate failing run.*The cause is in/s);

    // With both guards, the verdict lists all attacks, and links to the chapter's first challenge.
    await submit(page, exerciseWithGuards(duplicateGuard, staleGuard));
    t.deepEqual(
      await verdict.getByRole('listitem').allTextContents(),
      attacks.map(({ name }) => name),
    );
    const link = verdict.getByRole('link', { name: 'Play the challenge' });
    const tab = await page.context().newPage();
    await tab.goto(await link.evaluate(({ href }) => href));
    await tab.getByRole('heading', { name: voting.challenges[0].title }).first().waitFor();
    await tab.close();
  },
);

// This test and the next two need only the open workshop of chapter 3.
stay('what a rule prints in a lost attack is shown once for each step', async (t, _, page) => {
  await submit(page, exerciseWithGuards("(console.log('from', reply.from), true)"));

  // B's vote arrives twice: "step 4, A: from B\nstep 5, A: from B"
  const printed = await page.getByRole('group', { name: 'Console' }).textContent();
  t.match(printed, /^step \d+, A: from B\nstep \d+, A: from B$/);
});

for (const screen of screens) {
  stay(
    `at a width of ${screen.width}, an attack leaves the edited line in view, and its run can be stepped`,
    async (t, live, page) => {
      const verdict = verdictOf(page);
      const editedLine = page.locator('.cm-line', { hasText: 'the vote counts' });
      await page.setViewportSize(screen);

      // Only count-vote is unwritten, so the attacks on all other rules are survived.
      if (isPhone(screen)) await openPane(page, 'Code');
      const withTodo = exerciseWithGuards().replace(
        '=> reply.voteGranted',
        "=> todo('count-vote')",
      );
      await replaceEditorText(page, withTodo);
      const survived = attacks.filter(({ rule }) => rule !== 'count-vote');
      await waitForPart(verdict.getByText(`${survived.length} of ${attacks.length} attacks`));

      // Choosing the rule selects its todo. The student types over it at the editor's lower edge,
      // where the growing verdict could cover it.
      if (isPhone(screen)) await openPane(page, 'Task');
      await page.getByTitle('count-vote', { exact: true }).click();
      if (isPhone(screen)) await openPane(page, 'Code');
      await page.locator('.cm-content').focus();
      await editedLine.evaluate((element) => element.scrollIntoView({ block: 'end' }));
      await page.keyboard.insertText('reply.voteGranted');
      await waitForPart(verdict.getByText(duplicateVote.name));

      const parts = ['.won', '.attack-story'].map((selector) => verdict.locator(selector));
      t.deepEqual(await listOutOfSight(editedLine, ...parts), []);
      const partBelowEditor = page.locator(isPhone(screen) ? '.finding' : '.next-steps');
      const lineBox = await editedLine.boundingBox();
      const verdictBox = await partBelowEditor.boundingBox();
      t.ok(lineBox.y + lineBox.height <= verdictBox.y, 'the verdict is below the line');

      if (isPhone(screen)) await page.getByRole('button', { name: 'See the run' }).click();
      const shownStep = await readShownStep(live);
      await pressButton(live, 'One step back');
      t.equal(await readShownStep(live), shownStep - 1);
    },
  );
}

visit(
  'each page and anchor that is offered to a student who has solved chapter 8 exists',
  'about.html', // Any page will do, because the test only sends requests.
  async (t, _, page, notebook) => {
    for (const offer of offersAfter(chapterNamed('08-persistence'), false)) {
      const [, anchor] = offer.page.split('#');

      const response = await page.request.get(notebook.address + offer.page);

      t.ok(response.ok(), offer.page);
      if (anchor) t.ok((await response.text()).includes(`id="${anchor}"`), anchor);
    }
  },
);

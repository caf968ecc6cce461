// How the workshop (the editor for the exercises) leads a student from rule to rule, and shows a
// lost attack, with its hints, and with a note (`.values`) below its marked lines (`.suspect`).
// `visit` opens a page in a real browser, `stay` goes on in the page that the test above has left,
// and `live` is the picture of the run.

import type { Page } from 'playwright-core';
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
} from '../in-browser.ts';
import { controlChecker, enterCode } from './checker.ts';

const voting = chapterNamed('03-voting');
const { attacks } = voting;

/** The exercise with our code for these rules, and with todos in the others. */
const exerciseWithRules = (...rules: string[]) =>
  fillInRules(readPackageFile(exerciseFile(voting)), rules, solutionText(voting));

// Two attacks on the rule count-vote, and for each, the condition (guard) that defeats it.
const attackNamed = (name: string) => attacks.find((attack) => attack.name === name);
const duplicateVote = attackNamed('a vote that arrives twice');
const duplicateGuard = '!me.votesGranted.includes(reply.from)';
const staleVote = attackNamed('a vote from an earlier election');
const staleGuard = 'reply.term === me.currentTerm';

/** The exercise, solved except that count-vote counts any granted vote that passes these guards. */
const exerciseWithGuards = (...guards: string[]) =>
  exerciseWithRules('grant-vote', 'adopt-newer-term', 'become-leader').replace(
    "todo('count-vote')",
    ['reply.voteGranted', ...guards].join(' && '),
  );

/** Replaces all that is in the editor, and waits for the final verdict. */
async function submit(page: Page, text: string, plays: 'few runs' | 'all runs' = 'few runs') {
  await enterCode(page, text, plays);
  await waitForCheck(page);
}

const chooseRule = (page: Page, rule: string) =>
  page.getByRole('navigation', { name: 'Rules' }).getByTitle(rule).click();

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
  {
    address: `${exerciseFile(voting)}.html`,
    saved: { '03-voting': workFromEarlierRelease },
    script: controlChecker,
  },
  async (t, _, page) => {
    const verdict = verdictOf(page);
    const parts = ['h2', '.hints button', '.hint'].map((selector) => verdict.locator(selector));
    await waitForVerdict(page, duplicateVote.name);
    t.equal(await page.locator('.rule h2').textContent(), 'count-vote', 'the failing rule is open');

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
    await chooseRule(page, 'count-vote');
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
    await submit(page, exerciseWithGuards(duplicateGuard), 'all runs');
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

// Unless a comment says more, the tests from here on need only the open workshop of chapter 3.
stay('what a rule prints in a lost attack is shown once for each step', async (t, _, page) => {
  await submit(page, exerciseWithGuards("(console.log('from', reply.from), true)"));

  // B's vote arrives twice: "step 4, A: from B\nstep 5, A: from B"
  const printed = await page.getByRole('group', { name: 'Console' }).textContent();
  t.match(printed, /^step \d+, A: from B\nstep \d+, A: from B$/);
});

stay(
  "a finished rule leads to the next, which is undecided, and a click in a helper opens its rule's task",
  async (t, _, page) => {
    const verdict = verdictOf(page);
    const task = page.getByRole('region', { name: 'Task', exact: true });
    // The page renders a note's markup, so only letters and digits are compared.
    const lettersOf = (text: string) => text.replace(/\W/g, '');

    await submit(page, exerciseWithRules('grant-vote'));
    await chooseRule(page, 'grant-vote');
    await waitForVerdict(page, 'Next rule: adopt-newer-term');
    t.equal(await verdict.getAttribute('class'), 'passes');

    await pressButton(verdict, 'Next rule');
    await waitForVerdict(page, 'adopt-newer-term has not been checked yet');
    t.equal(await verdict.getAttribute('class'), 'open');
    t.doesNotMatch(await verdict.textContent(), /Next rule/);

    await page.locator('.cm-line', { hasText: 'export const majority' }).click();
    await task.locator('.rule h2', { hasText: 'become-leader' }).waitFor();
    const { note } = voting.tasks['become-leader'];
    t.ok(lettersOf(await task.textContent()).includes(lettersOf(note)), 'the task has its note');
  },
);

/** The exercise with a `grant-vote` that forgets its vote. */
const forgetful = exerciseWithRules('grant-vote').replace(/ *me\.votedFor = request\.from;\n/, '');

stay(
  'a student who skips to an unwritten rule no longer sees the old failure, and can go back',
  async (t, _, page) => {
    const verdict = verdictOf(page);
    const failure = verdict.getByRole('heading', { name: /^Attack/ });
    await submit(page, forgetful);
    await chooseRule(page, 'grant-vote');

    await pressButton(verdict, 'Skip to adopt-newer-term');

    await verdict.getByText('which still fails').waitFor();
    t.equal(await failure.count(), 0);
    t.equal(await verdict.getAttribute('class'), 'open', 'the verdict is undecided');

    await pressButton(verdict, 'grant-vote');

    await failure.waitFor();
    t.equal(await verdict.getAttribute('class'), 'fails');
  },
);

/** Waits until the saved code has this character, which may be after the key, and returns it. */
async function readSavedTextWith(page: Page, character: string) {
  const savedText = `localStorage['exercise:${voting.name}']`;
  await page.waitForFunction(`${savedText}.includes('${character}')`);
  return page.evaluate<string>(savedText);
}

// The editor holds `forgetful`, and shows the failure of grant-vote.
stay('typing above the note of a failure replaces only what is selected', async (t, _, page) => {
  await waitForPart(page.locator('.values'));

  // The selection runs from the start of this statement to the start of the next.
  await page.locator('.suspect', { hasText: 'act.restartElectionTimer();' }).click();
  for (const key of ['Home', 'Shift+ArrowDown', '@']) await page.keyboard.press(key);
  const overTwoLines = forgetful.replace('act.restartElectionTimer();\n    ', '@');
  t.equal(await readSavedTextWith(page, '@'), overTwoLines);

  await page.keyboard.press('ControlOrMeta+z');
  await waitForCheck(page);
  await page.locator('.cm-line:has(+ .values)').click();
  for (const key of ['End', '#']) await page.keyboard.press(key);
  const rightAboveNote = forgetful.replace('voteGranted: false });\n  },', '$&#');
  t.equal(await readSavedTextWith(page, '#'), rightAboveNote, 'the line keeps its line break');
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
      await enterCode(page, withTodo, 'few runs');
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

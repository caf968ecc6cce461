// The workshop (the editor for the exercises) and the site's search, in a real browser. A workshop
// takes seconds to start, so `visit` opens one, and each `stay` goes on in the page of the test
// above. `live` is the picture of the cluster. `waitForVerdict` throws unless the final verdict has
// the given words.

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from 'playwright-core';
import { chapter as roles } from '../../../../../chapters/01-roles/teaching/chapter.ts';
import { chapter as voting } from '../../../../../chapters/03-voting/teaching/chapter.ts';
import { chapter as backoff } from '../../../../../chapters/05-conflict-backoff/teaching/chapter.ts';
import { chapter as prevote } from '../../../../../chapters/07-prevote/teaching/chapter.ts';
import { chapter as paxos } from '../../../../../chapters/12-paxos/teaching/chapter.ts';
import { buildSubmittedFromText } from '../../../../../apps/grader/intake/imports.ts';
import { readPackageFile } from '../../../../../lib/files/root.ts';
import { exerciseFile } from '../../../../../lib/chapter/files.ts';
import { typeCheck } from '../../../../../lib/type-check/type-check.ts';
import { solutionText, fillInRules } from '../../../cli/solutions.ts';
import {
  waitForPart,
  findAccessibilityProblems,
  waitForCheck,
  listOutOfSight,
  pressButton,
  waitForVerdict,
  stay,
  readShownStep,
  readSolvedChapters,
  verdictOf,
  visit,
  replaceEditorText,
} from '../in-browser.ts';

// In the page, `.mistake` is a compiler error that must be fixed first, and `.type-note` is one
// that need not be. `.suspect` is a line that a failure blames, and `.values` is the note below it.
// `.dots` has a dot for each rule. Classes that start with `.cm-` are CodeMirror's.

const rolesPage = 'chapters/01-roles/exercise.ts.html';
const votingPage = 'chapters/03-voting/exercise.ts.html';
const rolesSolution = solutionText(roles);
const votingSolution = solutionText(voting);

/** The line of chapter 3 in which grant-vote records a vote for the candidate. */
const recordVote = 'me.votedFor = request.from;';
/** The line of chapter 3 in which start-election votes for the node itself. */
const voteForSelf = 'me.votedFor = me.id;';
/** The line of chapter 1 in which become-leader changes the role. */
const becomeLeader = "me.role = 'leader';";

const withUnwrittenGrantVote = (text: string) =>
  "import { todo } from '../../lib/exercise/todo.ts';\n" +
  text.replace(recordVote, "todo('grant-vote');");

/**
 * Chapter 1, but a new leader with three or more peers never starts its heartbeat timer. No attack
 * finds this mistake, because they all have three nodes.
 */
const withoutHeartbeatTimer = rolesSolution.replace(
  'act.restartHeartbeatTimer();',
  'if (me.peers.length < 3) $&',
);

const paneOf = (page: Page, name: string) => page.getByRole('region', { name, exact: true });
const textOf = async (part: Locator) => (await part.textContent()) ?? '';
const addressOf = async (link: Locator) =>
  new URL((await link.getAttribute('href')) ?? '', link.page().url()).href;

/** True if the part is between the top of the Cluster pane and the bottom of the screen. */
async function isInSight(part: Locator, screenHeight: number): Promise<boolean> {
  const [box, pane] = await Promise.all([
    part.boundingBox(),
    paneOf(part.page(), 'Cluster').boundingBox(),
  ]);
  return box !== null && pane !== null && box.y >= pane.y && box.y + box.height <= screenHeight;
}

visit(
  'the comment that lists what a student can use is folded, until it is clicked',
  rolesPage,
  async (t, _, page) => {
    // The comment has lines such as "//   me.role".
    const listedFields = page.locator('.cm-line', { hasText: /^\/\/ {3}me\./ });
    const fold = page.locator('.cm-foldPlaceholder').first();

    await page.locator('.cm-content').press('ControlOrMeta+End');
    await fold.waitFor();
    t.equal(await listedFields.count(), 0);
    t.deepEqual(await findAccessibilityProblems(page), []);

    await fold.click();
    await listedFields.first().waitFor();
  },
);

// Chapter 1 is open. As in every test, the browser asks for reduced motion at first.
stay('the cursor blinks, unless the reader wants less motion', async (t, _, page) => {
  const countAnimations = () =>
    page.locator('.cm-cursorLayer').evaluate((layer) => layer.getAnimations().length);

  await page.locator('.cm-content').focus();
  await page.locator('.cm-focused').waitFor();
  t.equal(await countAnimations(), 0);

  await page.emulateMedia({ reducedMotion: 'no-preference' });
  t.equal(await countAnimations(), 1);
});

// The exercise of chapter 1 is still untouched.
stay(
  'the task stays while a student types, and completion offers what the chapter has',
  async (t, _, page) => {
    const task = paneOf(page, 'Task');
    const completions = page.locator('.cm-completionLabel');
    await waitForVerdict(page, 'Once you replace every');
    await task.getByRole('button', { name: 'become-leader' }).click();
    await task.getByRole('button', { name: 'Hint' }).click();

    // This gives the editor the focus, with the rule's todo selected.
    await task.getByRole('button', { name: 'become-leader' }).click();
    await page.keyboard.type('me.');
    await waitForVerdict(page, 'A name is missing here');
    await completions.first().waitFor();

    t.deepEqual(await completions.allTextContents(), ['id', 'peers', 'role']);
    t.match(await textOf(page.getByRole('option').first()), /The name of this node/);
    // The pane has "Chapter 1 · rule 2 of 4", and then the lesson's section on the rule:
    // "… it doesn't ask anyone. … doesn't wait for any particular event …"
    t.match(await textOf(task), /rule 2 of 4.*ask anyone.*any particular event/s);
    t.doesNotMatch(await textOf(task), /me\.role ===/, 'the solution is not shown');
  },
);

// The cursor is after the `me.` that was just typed, and the list of completions is open.
stay(
  'Tab accepts a completion or indents, and leaves the editor after Escape',
  async (t, _, page) => {
    const line = page.locator('.cm-activeLine');
    const editorHasFocus = () =>
      page.locator('.cm-content').evaluate((editor) => editor === document.activeElement);

    // Only the completion `role` is left.
    await page.keyboard.type('ro');
    await page.locator('.cm-completionLabel').nth(1).waitFor({ state: 'detached' });
    // CodeMirror ignores a key that comes right after its list has opened, so wait for the verdict,
    // which names the line of the unfinished word.
    await waitForVerdict(page, /line \d+/i);
    await page.keyboard.press('Tab');
    const completed = await textOf(line);
    t.match(completed, /me\.role,$/);

    await page.keyboard.press('Tab');
    t.equal(await textOf(line), `  ${completed}`);
    t.ok(await editorHasFocus());
    t.ok(await page.getByText('Leave the editor: Escape, then Tab').isVisible());

    // One Escape is enough, even if it also ends a selection.
    for (const key of ['Shift+ArrowLeft', 'Escape', 'Tab']) await page.keyboard.press(key);
    t.notOk(await editorHasFocus());
  },
);

// Chapter 1 is open, with any code.
stay('Ctrl+S and Cmd+S check the code, instead of saving the page', async (t, _, page) => {
  await page.evaluate(
    `addEventListener('keydown', (event) => { window.isTaken = event.defaultPrevented; })`,
  );

  for (const keys of ['Control+s', 'Meta+s']) {
    await waitForCheck(page);
    // A new check changes the verdict's attribute `data-final`.
    await page.evaluate(`{
      window.isChecked = false;
      new MutationObserver(() => { isChecked = true; })
        .observe(document.querySelector('.workshop aside'), { attributeFilter: ['data-final'] });
    }`);

    await page.locator('.cm-content').press(keys);

    await page.waitForFunction('isChecked');
    t.ok(await page.evaluate('isTaken'), `${keys} is kept from the browser`);
  }
});

// The cursor is still in the completed `me.role`.
stay('Ctrl+S closes the list of completions', async (t, _, page) => {
  const list = page.locator('.cm-tooltip-autocomplete');
  await page.locator('.cm-content').press('Control+Space');
  await list.waitFor();

  await page.keyboard.press('Control+s');

  await list.waitFor({ state: 'detached' });
  t.equal(await list.count(), 0);
});

// The cursor is still in the line that ends with `me.role,`.
stay('the list of completions closes once the name is typed out', async (t, _, page) => {
  const list = page.locator('.cm-tooltip-autocomplete');
  await page.keyboard.press('End');
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.type(' && me.rol');
  await list.waitFor();

  await page.keyboard.type('e');

  await list.waitFor({ state: 'detached' });
  t.equal(await list.count(), 0);
});

// From here to the next `visit`, the tests need only the open workshop of chapter 1.

stay(
  'if a healthy leader is deposed, the run opens there, and a link leads back to the cause',
  async (t, live, page) => {
    await replaceEditorText(page, withoutHeartbeatTimer);
    await waitForVerdict(page, 'A healthy leader loses its leadership');

    t.match(await textOf(live), /A is follower, B is leader/);
    t.doesNotMatch(await textOf(live), /goes wrong/, 'it is not at the cause, which looks healthy');

    await paneOf(page, 'Code').getByRole('button', { name: 'step 1', exact: true }).first().click();
    await live.getByText('This is where become-leader goes wrong').waitFor();
  },
);

stay(
  'rules that pass every check are solved despite a type error, unless a name is misspelled',
  async (t, _, page) => {
    const misspelled = `${rolesSolution}\nexport const count = () => Math.flor(1);\n`;
    const maybeUndefined = `${rolesSolution}\nexport const next = (term?: number) => term + 1;\n`;

    await replaceEditorText(page, misspelled);
    await waitForVerdict(page, 'No run has failed. Fix the code above first.');
    await page.getByText('Not solved yet').waitFor({ state: 'attached' });
    t.deepEqual(await readSolvedChapters(page), []);
    t.equal(await page.locator('.cm-lintRange-error').count(), 1);

    await replaceEditorText(page, maybeUndefined);
    await waitForVerdict(page, 'Solved');
    t.match(await textOf(page.locator('.type-note')), /term might be undefined/);
    t.deepEqual(await page.locator('.cm-lintRange-warning').allTextContents(), ['term']);
    t.equal(await page.locator('.mistake, .cm-lintRange-error').count(), 0);
  },
);

stay(
  'an undeclared field keeps the exercise unsolved until the rules both write and read it',
  async (t, _, page) => {
    const withCode = (code: string) => rolesSolution.replace(becomeLeader, `$& ${code}`);

    await replaceEditorText(page, withCode('me.hasLed = true;'));
    await waitForVerdict(page, 'No run has failed. Fix the code above first.');
    t.match(
      await textOf(page.locator('.mistake')),
      /no field hasLed, and nothing ever reads that field/,
    );

    await replaceEditorText(page, withCode('if (!me.hasLed) me.hasLed = true;'));
    await waitForVerdict(page, 'Solved');
    t.match(await textOf(page.locator('.type-note')), /me has no field or method hasLed/);
  },
);

stay('console.log is shown with its step and node, up to 50 lines', async (t, _, page) => {
  const logAndLead = `console.log('now', me.role, me.peers); ${becomeLeader}`;
  const printed = page.getByRole('group', { name: 'Console' });

  await replaceEditorText(page, withoutHeartbeatTimer.replace(becomeLeader, logAndLead));
  await waitForVerdict(page, 'A healthy leader loses its leadership');
  // step 1, A: now candidate ["B","C","D","E"]
  // step 7, B: now candidate ["A","C","D","E"]
  t.match(await textOf(printed), /^step 1, A: now candidate \["B","C","D".*\]\nstep \d+, /);
  t.equal(await page.locator('.mistake').count(), 0, 'it type-checks');

  const logInLoop = `for (let i = 0; i < 1000; i++) ${logAndLead}`;
  await replaceEditorText(page, rolesSolution.replace(becomeLeader, logInLoop));
  await waitForVerdict(page, 'Solved');
  t.equal((await textOf(printed)).split('\n').length, 50);
});

for (const { width, height, isPhone } of [
  { width: 1280, height: 800, isPhone: false },
  { width: 390, height: 844, isPhone: true },
]) {
  stay(
    `at ${width}×${height}, the cluster, its sentence, and its controls are visible together, in light and dark`,
    async (t, live, page) => {
      /** A phone shows one pane at a time. The check covers both color schemes. */
      const openAndCheckPane = async (name: string) => {
        if (isPhone) await page.getByRole('button', { name, exact: true }).click();
        t.deepEqual(await findAccessibilityProblems(page), [], name);
      };
      const playButton = live.getByRole('button', { name: /^(Play|Pause)$/ });
      const scroller = `document.querySelector('.cm-scroller')`;
      await page.setViewportSize({ width, height });
      if (isPhone) await openAndCheckPane('Task');

      for (const { text, verdict } of [
        { text: withoutHeartbeatTimer, verdict: 'loses its leadership' },
        { text: rolesSolution, verdict: 'Solved' },
      ]) {
        if (isPhone) await openAndCheckPane('Code');
        await replaceEditorText(page, text);
        await waitForVerdict(page, verdict);
        const codeFits = await page.evaluate(`${scroller}.scrollWidth <= ${scroller}.clientWidth`);
        t.ok(codeFits, 'lines wrap');

        await openAndCheckPane('Cluster');
        await playButton.click();
        for (const part of [live.locator('.cluster'), live.locator('.story'), playButton]) {
          t.ok(await isInSight(part, height), `${String(part)} is in sight`);
        }
      }

      const pageSize = await page.evaluate(
        `[document.documentElement.scrollWidth, document.documentElement.scrollHeight]`,
      );
      t.deepEqual(pageSize, [width, height], 'the page does not scroll');
    },
  );
}

stay(
  'the search finds other forms of a word, and Enter opens the first result',
  async (t, _, page) => {
    const searchBox = page.getByRole('searchbox');

    await searchBox.fill('linearizable');
    const firstResult = await addressOf(page.locator('search a').first());
    t.match(await textOf(page.locator('search ul')), /linearizability/i);

    await searchBox.press('Enter');
    await page.waitForURL(firstResult);
  },
);

visit(
  'a student goes on with saved work, breaks it, and sees the run that shows why',
  { address: votingPage, saved: { '03-voting': withUnwrittenGrantVote(votingSolution) } },
  async (t, live, page) => {
    // The task is the unwritten rule:
    // "grant-voteChapter 3 · rule 1 of 7A node answers a candidate that asks for its vote."
    await waitForVerdict(page, 'pass every check so far');
    const task = await textOf(paneOf(page, 'Task'));
    t.match(task, /grant-vote.*rule \d of 7.*A node answers a candidate/s);

    // A node that votes for everyone loses an attack. Links lead to the code, and on to the step.
    const hasNotVoted = 'me.votedFor === null || me.votedFor === request.from';
    await replaceEditorText(page, votingSolution.replace(hasNotVoted, 'true'));
    await waitForVerdict(page, 'Attack 1: two candidates in one term');
    await live.getByText('Two leaders in term').first().waitFor();
    await page.locator('.place button').first().click();
    await page.locator('.values').getByRole('button', { name: 'step' }).first().click();
    await live.getByText('This is where grant-vote goes wrong').waitFor();

    // This node forgets its vote, and exports no rules. The grader can't swap in ours to show that
    // a harmful run has the same mistake, so it links to an example.
    const exportWithoutRules = 'export default { init: voting.init, step: voting.step };';
    const forgetsItsVote = votingSolution.replace(recordVote, '');
    await replaceEditorText(page, `${forgetsItsVote}\n${exportWithoutRules}`);
    await waitForCheck(page);
    t.match(await textOf(verdictOf(page)), /0 of 7 attacks/, 'an unsafe node without rules');
    await verdictOf(page).getByText('The full verdict').click();
    const exampleLink = verdictOf(page).getByRole('link', {
      name: 'Watch an example of the harm that this kind of mistake can do',
    });
    const response = await page.request.get(await addressOf(exampleLink));
    t.ok(response.ok(), 'a link leads to the harm');
    t.doesNotMatch(await textOf(verdictOf(page)), /npx/, 'no terminal command is suggested');
  },
);

// Unless a comment says more, the tests up to the next `visit` need only the workshop of chapter 3.

stay(
  "the task of a rule that extends an earlier one shows that rule's code",
  async (t, _, page) => {
    await page.getByRole('navigation', { name: 'Rules' }).getByTitle('adopt-newer-term').click();
    await page.getByRole('heading', { name: 'adopt-newer-term' }).waitFor();
    await page.getByRole('button', { name: 'Task', exact: true }).click();

    const inherited = await textOf(page.getByRole('group', { name: 'Inherited code' }));
    t.match(inherited, /currentTerm = message\.term/);
  },
);

stay('common type errors are put into plain words', async (t, _, page) => {
  const adviceByMistake = {
    'me.votedfor = null;': 'Write: me.votedFor = null;',
    'me.votesGranted.push(me.id);': 'Write: me.votesGranted = [...me.votesGranted, me.id];',
    "act.reply({ type: 'RequestVoteReply', term: 1 });": 'term: 1, voteGranted: … });',
    "me.currentTerm = 'one';": 'This is a string, but it must be a number.',
    'act.send(me.id);': 'act.send takes (to, body). Write: act.send(me.id, …);',
    'ballot = null;': 'The name ballot is not defined here.',
  };
  const text = votingSolution.replace(recordVote, Object.keys(adviceByMistake).join('\n'));

  await replaceEditorText(page, text);
  await waitForVerdict(page, 'is not defined here');

  const verdict = await textOf(verdictOf(page));
  for (const advice of Object.values(adviceByMistake)) t.ok(verdict.includes(advice), advice);

  const inTerminal = await typeCheck(buildSubmittedFromText(voting, text));
  t.deepEqual(
    await page.locator('.mistake').allTextContents(),
    inTerminal.map(({ line, message }) => `Line ${line}: ${message.replaceAll('`', '')}`),
    'the commands watch and grade say the same',
  );

  const suggestedLines = await page.locator('.mistake .line').allTextContents();
  t.ok(suggestedLines.includes('act.send(me.id, …);'));
  t.notOk(await verdictOf(page).locator('h2').isVisible(), 'the failing run is folded away');
});

stay('a rule that sets an invalid role has its dot marked as failing', async (t, _, page) => {
  // JSON.parse hides the invalid role from the compiler.
  const setInvalidRole = `me.role = JSON.parse('"voter"');`;

  await replaceEditorText(page, votingSolution.replace(recordVote, `$& ${setInvalidRole}`));

  await waitForVerdict(page, 'violates the contract');
  t.equal(await page.locator('.dots .fails').getAttribute('title'), 'grant-vote');
});

stay(
  'an exception links to its line, also while our rule stands in for an unwritten one',
  async (t, _, page) => {
    const throwing = votingSolution.replace(voteForSelf, "throw new Error('no');");

    for (const text of [throwing, withUnwrittenGrantVote(throwing)]) {
      const lineNumber = text.split('\n').findIndex((line) => line.includes("Error('no')")) + 1;
      const place = `exercise.ts:${lineNumber}`;

      await replaceEditorText(page, text);
      await waitForPart(verdictOf(page).getByRole('button', { name: place }));
      await pressButton(verdictOf(page), place);

      t.match(await textOf(page.locator('.suspect.cm-activeLine')), /throw new Error/);
    }
  },
);

stay('a mistake is described once, with its code and its dot marked', async (t, live, page) => {
  // The inherited part of start-election raises the term already, so this raises it twice.
  const skipsTerm = votingSolution.replace(voteForSelf, '$& me.currentTerm += 1;');
  await page.setViewportSize({ width: 1366, height: 768 });

  await replaceEditorText(page, skipsTerm);
  await waitForVerdict(page, 'The cause is in start-election');
  await live.getByText('Broken: A rule of the protocol').first().waitFor();

  const shown = await page.locator('.workshop').innerText();
  t.equal(shown.match(/starts an election in term 2/g)?.length, 1);
  t.equal(await page.locator('.dots .fails').getAttribute('title'), 'start-election');

  // The link leads to the start of the function that has the mistake.
  await verdictOf(page).getByRole('button', { name: 'exercise.ts:' }).click();
  t.match(await textOf(page.locator('.cm-activeLine')), /also\(me\) \{/);
  const markedLine = page.locator('.suspect', { hasText: 'me.currentTerm += 1;' });
  t.deepEqual(await listOutOfSight(markedLine, page.locator('.values')), []);
});

// The verdict on the code of the test above is still shown.
stay('the verdict comes in stages, and an edit cancels the old grading', async (t, _, page) => {
  // A stage may be over before a test could look at it, so the page records each verdict.
  await page.evaluate(`{
    const verdict = document.querySelector('.workshop aside');
    window.said = [];
    new MutationObserver(() => said.push(verdict.textContent))
      .observe(verdict, { subtree: true, childList: true, characterData: true });
  }`);
  /** Returns the verdicts since the last call, one after another, with line breaks between them. */
  const takeVerdicts = async () => (await page.evaluate<string[]>('said.splice(0)')).join('\n');
  const attackCount = voting.attacks.length;

  // A node that forgets its vote loses one attack, which is shown before the grading ends.
  await replaceEditorText(page, votingSolution.replace(recordVote, ''));
  await waitForVerdict(page, 'Attack 1');
  const failingVerdicts = await takeVerdicts();
  const phrasesInOrder = [
    'Checking… This result is for your old code',
    'Attack 1',
    'Checking the other runs…',
    `${attackCount - 1} of ${attackCount}`,
    'The full verdict',
  ];
  t.match(failingVerdicts, RegExp(`^[^]*?${phrasesInOrder.join('[^]*')}`));

  // As soon as an endless loop has its first result, the student replaces it with the solution.
  await replaceEditorText(page, votingSolution.replace(recordVote, 'for (;;);'));
  await verdictOf(page)
    .getByText('This result is for your old code')
    .waitFor({ state: 'detached', timeout: 300_000 });
  await replaceEditorText(page, votingSolution);
  await waitForVerdict(page, 'Solved');
  const passingVerdicts = await takeVerdicts();
  const lastThreeVerdicts = [
    // "Nothing wrong so far.This result is from the shortest runs. Checking the other runs…7 of 7"
    `Nothing wrong so far\\..*Checking the other runs…${attackCount} of ${attackCount}.*`,
    '.*Checking it with your earlier chapters….*',
    '.*Solved.*',
  ];
  t.match(passingVerdicts, RegExp(`\n${lastThreeVerdicts.join('\n')}$`));
});

stay('a majority that is no whole number keeps the exercise unsolved', async (t, _, page) => {
  // This replaces our function `majority`, which rounds down.
  const withoutRounding = votingSolution.replace(
    /(?<=const majority =)[^;]*/,
    '(me: NodeState) => me.peers.length / 2 + 1',
  );

  await replaceEditorText(page, withoutRounding);

  // With one peer, the function returns 1 / 2 + 1.
  await waitForVerdict(page, /Not solved yet.*returns 1\.5/);
  await paneOf(page, 'Cluster').getByText('Your rules, running').waitFor();
  t.equal(await page.getByRole('link', { name: /On to chapter/ }).count(), 0);

  await replaceEditorText(page, votingSolution);
  await waitForVerdict(page, 'Solved');
});

// Chapter 3 is solved, and the cursor is at the end of the code.
stay('a typo in a solved chapter leaves the student’s own rules running', async (t, _, page) => {
  await page.keyboard.insertText('export const count = () => Math.flor(1);');

  await waitForVerdict(page, 'No run has failed');
  t.equal(await textOf(page.locator('.cluster-pane > h2')), 'Your rules, before your last change');

  await replaceEditorText(page, votingSolution);
  await waitForVerdict(page, 'Solved');
});

// Chapter 3 is solved, with the seven rules of our solution.
stay('a solved exercise is remembered, and leads on to the next chapter', async (t, _, page) => {
  t.equal(await page.locator('.dots .passes').count(), 7);
  await paneOf(page, 'Cluster').getByText('Your rules, running').waitFor();
  t.equal(await page.locator('.live:not(.simulation)').count(), 0, 'the failing run is gone');
  t.deepEqual(await readSolvedChapters(page), ['03-voting']);

  await verdictOf(page).getByRole('link', { name: 'On to chapter 4' }).click();
  await page.waitForURL('**/04-replication/index.html');
});

visit(
  "the task shows its rule's note about edge cases",
  'chapters/05-conflict-backoff/exercise.ts.html',
  async (t, _, page) => {
    const task = paneOf(page, 'Task');
    const [rule, { note }] = Object.entries(backoff.tasks).find(([, each]) => each.note);
    // The page renders the note's markup, so only letters and digits are compared.
    const lettersOf = (text: string) => text.replace(/\W/g, '');
    await waitForVerdict(page, 'Once you replace every');

    await task.getByRole('button', { name: rule, exact: true }).click();

    t.ok(lettersOf(await textOf(task)).includes(lettersOf(note)));
  },
);

// Chapter 5 is open. Its rule check-consistency has its todo in a helper function.
stay(
  "a click in a helper opens its rule's task, and the verdict passes only once that rule is right",
  async (t, _, page) => {
    const blank = readPackageFile(exerciseFile(backoff));
    const solution = solutionText(backoff);
    const withOneRule = fillInRules(blank, ['truncate-conflict'], solution);
    const withTwoRules = fillInRules(blank, ['truncate-conflict', 'check-consistency'], solution);
    // This removes the helper's line for a follower whose log is too short.
    const withFaultyHelper = withTwoRules.replace(
      /if \(conflictTerm === 0\) return .*/,
      '// Too short?',
    );
    const task = paneOf(page, 'Task');
    const readStatus = () => verdictOf(page).getAttribute('class');

    // While the helper is unwritten, the verdict on its rule is undecided.
    await replaceEditorText(page, withOneRule);
    await task.getByRole('button', { name: 'truncate-conflict, written' }).click();
    await waitForVerdict(page, 'Next rule: check-consistency');
    await pressButton(verdictOf(page), 'Next rule');
    await waitForVerdict(page, 'check-consistency has not been checked yet');
    t.equal(await readStatus(), 'open');
    t.doesNotMatch(await textOf(verdictOf(page)), /Next rule/);

    // The student opens another rule, and then clicks into the faulty helper.
    await replaceEditorText(page, withFaultyHelper);
    await task.getByRole('button', { name: 'truncate-conflict, written' }).click();
    await page.getByText('// Too short?').click();
    await task.getByRole('heading', { name: 'check-consistency' }).waitFor();
    await waitForVerdict(page, /^Attack \d/);
    t.equal(await readStatus(), 'fails');

    await replaceEditorText(page, withTwoRules);
    await waitForVerdict(page, 'Next rule: jump-back');
    t.equal(await readStatus(), 'passes');
  },
);

visit(
  'the student keeps their place in an attack when the rest of the grading ends',
  'chapters/07-prevote/exercise.ts.html',
  async (t, live, page) => {
    // This removes two conditions for counting a pre-vote: 'is still a pre-candidate', and on the
    // next line, 'the vote would be granted'.
    const faulty = solutionText(prevote).replace(
      /'is still a pre-candidate'.*\n.*voteGranted,/,
      '',
    );
    await replaceEditorText(page, faulty);
    // Unlike `waitForVerdict`, this doesn't wait for the end of the grading.
    await waitForPart(verdictOf(page).getByText(/^Attack \d/));
    await pressButton(live, 'One step back');
    const chosenStep = await readShownStep(live);

    await waitForVerdict(page, 'The full verdict');

    t.equal(await readShownStep(live), chosenStep);
  },
);

visit(
  'our solution to chapter 12 is solved in the workshop, with everything that it imports',
  'chapters/12-paxos/exercise.ts.html',
  async (t, _, page) => {
    await replaceEditorText(page, solutionText(paxos));

    await waitForVerdict(page, 'Solved');
    t.equal(await page.locator('.mistake').count(), 0);
  },
);

visit(
  'opened as a file, the workshop and the search say that they need a web server',
  'about:blank',
  async (t, _, __, { browser, folder }) => {
    // The browser logs errors for such a page, which would fail the test in the page of `visit`.
    const page = await browser.newPage();

    await page.goto(pathToFileURL(join(folder, rolesPage)).href);
    await page.getByRole('searchbox').fill('term');

    t.match(await textOf(page.locator('main')), /The editor needs a web server/);
    t.match(await textOf(page.locator('search ul')), /The search needs a web server/);
    await page.close();
  },
);

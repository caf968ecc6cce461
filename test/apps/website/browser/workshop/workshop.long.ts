// The workshop (the editor for the exercises) in a real browser. A workshop takes seconds to start,
// so `visit` opens one, and each `stay` goes on in the page of the test above. `live` is the
// picture of the cluster. `waitForVerdict` throws unless the final verdict has the given words.

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from 'playwright-core';
import { chapter as roles } from '../../../../../chapters/01-roles/teaching/chapter.ts';
import { chapter as terms } from '../../../../../chapters/02-terms/teaching/chapter.ts';
import { chapter as voting } from '../../../../../chapters/03-voting/teaching/chapter.ts';
import { chapter as replication } from '../../../../../chapters/04-replication/teaching/chapter.ts';
import { chapter as paxos } from '../../../../../chapters/12-paxos/teaching/chapter.ts';
import { buildSubmittedFromText } from '../../../../../apps/grader/intake/imports.ts';
import { exerciseFile } from '../../../../../lib/chapter/files.ts';
import { typeCheck } from '../../../../../lib/type-check/type-check.ts';
import { changesState, fieldNeverRead, noSuchMember, regex } from '../../../../phrases.ts';
import { solutionText } from '../../../cli/solutions.ts';
import {
  waitForPart,
  findAccessibilityProblems,
  waitForCheck,
  listOutOfSight,
  openEditorInNewTab,
  pressButton,
  waitForVerdict,
  stay,
  readShownStep,
  readSolvedChapters,
  verdictOf,
  visit,
  replaceEditorText,
} from '../in-browser.ts';
import { controlChecker, enterCode, holdFullGradings, listFullGradings } from './checker.ts';

// In the page, `.mistake` is a compiler error that must be fixed first, and `.type-note` is one
// that need not be. `.suspect` is a line that a failure blames, and `.values` is the note below it.
// `.dots` has a dot for each rule. Classes that start with `.cm-` are CodeMirror's.

const rolesPage = 'chapters/01-roles/exercise.ts.html';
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

/** Chapter 1, with this code at the start of become-leader's action. */
const withLeaderCode = (code: string) => rolesSolution.replace(becomeLeader, `${code} $&`);

const printRole = "console.log('now', me.role, me.peers);";

/**
 * Chapter 1, but a new leader with three or more peers never starts its heartbeat timer. No attack
 * finds this mistake, because they all have three nodes.
 */
const withoutHeartbeatTimer = withLeaderCode(printRole).replace(
  'act.restartHeartbeatTimer();',
  'if (me.peers.length < 3) $&',
);

/** Chapter 1 with too much output, an undeclared field that it also reads, and a type error. */
const withHarmlessSlips = `${withLeaderCode(`
  for (let i = 0; i < 60; i++) ${printRole}
  if (!me.hasLed) me.hasLed = true;`)}
export const next = (term?: number) => term + 1;
`;

/** The options of a visit to a chapter's workshop, in which the student has saved this code. */
const withSavedCode = (chapter, text: string) => ({
  address: `${exerciseFile(chapter)}.html`,
  saved: { [chapter.name]: text },
  script: controlChecker,
});

const paneOf = (page: Page, name: string) => page.getByRole('region', { name, exact: true });
const consoleOf = (page: Page) => page.getByRole('group', { name: 'Console' });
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
  { address: rolesPage, script: controlChecker },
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

    const result = await page.waitForFunction(`localStorage['result:${roles.name}']`);
    t.match(await result.jsonValue(), /"isSolved":false/, 'even a syntax error earns a result');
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

// Unless a comment says more, the tests up to the next `visit` need only the open workshop of chapter 1.

stay(
  'if a healthy leader is deposed, the run opens there, and a link leads back to the cause',
  async (t, live, page) => {
    await enterCode(page, withoutHeartbeatTimer, 'all runs');
    await waitForVerdict(page, 'A healthy leader loses its leadership');

    t.match(await textOf(live), /A is follower, B is leader/);
    t.doesNotMatch(await textOf(live), /goes wrong/, 'it is not at the cause, which looks healthy');

    await paneOf(page, 'Code').getByRole('button', { name: 'step 1', exact: true }).first().click();
    await live.getByText('This is where become-leader goes wrong').waitFor();
  },
);

// The editor holds `withoutHeartbeatTimer`.
stay('console.log is shown with its step and node in the failing run', async (t, _, page) => {
  // step 1, A: now candidate ["B","C","D","E"]
  // step 7, B: now candidate ["A","C","D","E"]
  t.match(await textOf(consoleOf(page)), /^step 1, A: now candidate \["B","C","D".*\]\nstep \d+, /);
  t.equal(await page.locator('.mistake').count(), 0, 'it type-checks');
});

const laptop = { width: 1280, height: 800 };
const phone = { width: 390, height: 844 };

for (const { text, verdict, screens } of [
  { text: withoutHeartbeatTimer, verdict: 'loses its leadership', screens: [laptop, phone] },
  { text: withHarmlessSlips, verdict: 'Solved', screens: [phone, laptop] },
]) {
  stay(
    `on a laptop and a phone, "${verdict}" comes with the cluster, its sentence, and its controls in sight`,
    async (t, live, page) => {
      const playButton = live.getByRole('button', { name: /^(Play|Pause)$/ });
      const scroller = `document.querySelector('.cm-scroller')`;
      await enterCode(page, text, 'all runs');
      await waitForVerdict(page, verdict);

      for (const screen of screens) {
        // A phone shows one pane at a time.
        const openPane = async (name: string) => {
          if (screen === phone) await page.getByRole('button', { name, exact: true }).click();
        };
        await page.setViewportSize(screen);

        await openPane('Code');
        const codeFits = await page.evaluate(`${scroller}.scrollWidth <= ${scroller}.clientWidth`);
        t.ok(codeFits, 'lines wrap');

        await openPane('Cluster');
        await playButton.click();
        for (const part of [live.locator('.cluster'), live.locator('.story'), playButton]) {
          t.ok(await isInSight(part, screen.height), `${String(part)} is in sight`);
        }
        const pageSize = await page.evaluate(
          `[document.documentElement.scrollWidth, document.documentElement.scrollHeight]`,
        );
        t.deepEqual(pageSize, [screen.width, screen.height], 'the page does not scroll');
      }
      t.deepEqual(await findAccessibilityProblems(page), []);
    },
  );
}

// The editor holds `withHarmlessSlips`.
stay(
  'a solved exercise has notes on its type errors, and shows 50 printed lines',
  async (t, _, page) => {
    const notes = (await page.locator('.type-note').allTextContents()).join('\n');

    t.match(notes, /term might be undefined/);
    t.match(notes, regex`me ${noSuchMember} hasLed`);
    t.ok((await page.locator('.cm-lintRange-warning').allTextContents()).includes('term'));
    t.equal(await page.locator('.mistake, .cm-lintRange-error').count(), 0);
    t.equal((await textOf(consoleOf(page))).split('\n').length, 50);
  },
);

for (const { fault, code, explanation } of [
  { fault: 'a misspelled name', code: '() => Math.flor(1);', explanation: /Math\.floor/ },
  {
    fault: 'a field that nothing reads',
    code: 'me.hasLed = true;',
    explanation: regex`no field hasLed, and ${fieldNeverRead}`,
  },
]) {
  stay(`${fault} keeps the exercise unsolved, although no run fails`, async (t, _, page) => {
    await enterCode(page, withLeaderCode(code), 'few runs');

    await waitForVerdict(page, 'No run has failed. Fix the code above first.');

    t.match(await textOf(page.locator('.mistake')), explanation);
    t.equal(await page.locator('.cm-lintRange-error').count(), 1);
    t.equal(await page.getByText('Not solved yet').count(), 1);
    t.deepEqual(await readSolvedChapters(page), []);
  });
}

visit(
  'a student goes on with saved work, breaks it, and sees the run that shows why',
  withSavedCode(voting, withUnwrittenGrantVote(votingSolution)),
  async (t, live, page) => {
    // The task is the unwritten rule:
    // "grant-voteChapter 3 · rule 1 of 7A node answers a candidate that asks for its vote."
    await waitForVerdict(page, 'pass every check so far');
    const task = await textOf(paneOf(page, 'Task'));
    t.match(task, /grant-vote.*rule \d of 7.*A node answers a candidate/s);

    // A node that votes for everyone loses an attack. Links lead to the code, and on to the step.
    const hasNotVoted = 'me.votedFor === null || me.votedFor === request.from';
    await enterCode(page, votingSolution.replace(hasNotVoted, 'true'), 'all runs');
    await waitForVerdict(page, 'Attack 1: two candidates in one term');
    await live.getByText('Two leaders in term').first().waitFor();
    await page.locator('.place button').first().click();
    await page.locator('.values').getByRole('button', { name: 'step' }).first().click();
    await live.getByText('This is where grant-vote goes wrong').waitFor();

    // This node forgets its vote, and exports no rules. The grader can't swap in ours to show that
    // a harmful run has the same mistake, so it links to an example.
    const exportWithoutRules = 'export default { init: voting.init, step: voting.step };';
    const forgetsItsVote = votingSolution.replace(recordVote, '');
    await enterCode(page, `${forgetsItsVote}\n${exportWithoutRules}`, 'all runs');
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

  await enterCode(page, text, 'all runs');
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

  await enterCode(page, votingSolution.replace(recordVote, `$& ${setInvalidRole}`), 'all runs');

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

      await enterCode(page, text, 'all runs');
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

  await enterCode(page, skipsTerm, 'all runs');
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
stay('the verdict comes in stages, and an edit cancels the old grading', async (t, live, page) => {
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
  const release = await holdFullGradings(page);
  await enterCode(page, votingSolution.replace(recordVote, ''), 'all runs');
  await waitForPart(verdictOf(page).getByRole('heading', { name: 'Attack 1' }));
  await pressButton(live, 'One step back');
  const chosenStep = await readShownStep(live);
  await release();
  await waitForVerdict(page, 'The full verdict');
  t.equal(await readShownStep(live), chosenStep, 'the student keeps their place in the attack');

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

// Chapter 3 is solved, with the seven rules of our solution.
stay('a solved exercise is remembered, and its rules run in the cluster', async (t, _, page) => {
  await paneOf(page, 'Cluster').getByText('Your rules, running').waitFor();

  t.equal(await page.locator('.dots .passes').count(), 7);
  t.equal(await page.locator('.live:not(.simulation)').count(), 0, 'the failing run is gone');
  t.deepEqual(await readSolvedChapters(page), [voting.name]);
});

// Chapter 3 is still solved.
stay('a typo in a solved chapter leaves the student’s own rules running', async (t, _, page) => {
  await enterCode(page, `${votingSolution}export const count = () => Math.flor(1);`, 'few runs');

  await waitForVerdict(page, 'No run has failed');
  t.equal(await textOf(page.locator('.cluster-pane > h2')), 'Your rules, before your last change');
});

stay('a majority that is no whole number keeps the exercise unsolved', async (t, _, page) => {
  // This replaces our function `majority`, which rounds down.
  const withoutRounding = votingSolution.replace(
    /(?<=const majority =)[^;]*/,
    '(me: NodeState) => me.peers.length / 2 + 1',
  );

  await enterCode(page, withoutRounding, 'few runs');

  // With one peer, the function returns 1 / 2 + 1.
  await waitForVerdict(page, /Not solved yet.*returns 1\.5/);
  await paneOf(page, 'Cluster').getByText('Your rules, running').waitFor();
  t.equal(await page.getByRole('link', { name: /On to chapter/ }).count(), 0);
});

stay(
  'a wrong rule in an earlier exercise gets a hint and a link to its line, and the chapter stays solved',
  async (t, _, page) => {
    const mistake = 'false /* mine */';
    const chapter2 = solutionText(terms).replace(
      '=> heartbeat.term < me.currentTerm',
      `=> ${mistake}`,
    );
    const lineOfMistake = chapter2.split('\n').findIndex((line) => line.includes(mistake)) + 1;
    const yourRaft = page.getByRole('group', { name: 'Your Raft' });
    await page.evaluate(`localStorage['exercise:${terms.name}'] = ${JSON.stringify(chapter2)}`);

    await enterCode(page, votingSolution, 'all runs');
    await waitForVerdict(page, 'Your code is in');

    t.match(await textOf(yourRaft), /still counts as solved, but a run fails/);
    t.deepEqual(await readSolvedChapters(page), [voting.name]);
    t.match(await textOf(verdictOf(page).locator('h2')), /^Solved, on top of our earlier/);
    t.equal(await verdictOf(page).getAttribute('class'), 'open', 'the verdict is not green');

    await verdictOf(page).getByRole('button', { name: 'Hint', exact: true }).click();
    const [firstHint] = terms.hints['refuse-stale-leader'];
    const shownHint = await verdictOf(page).locator('.hint').innerText();
    t.ok(shownHint.includes(firstHint), "the hint is the earlier rule's");

    // The link opens chapter 2 with the cursor in the line of the mistake.
    const link = yourRaft.getByRole('link', { name: `${exerciseFile(terms)}:${lineOfMistake}` });
    const tab = await openEditorInNewTab(page, await addressOf(link));
    await tab.locator('.cm-activeLine', { hasText: mistake }).waitFor();
    await tab.close();

    await verdictOf(page).getByRole('link', { name: 'On to chapter 4' }).click();
    await page.waitForURL('**/04-replication/index.html');
  },
);

/**
 * Our solution to chapter 4, but with assignments in the style of the paper's Figure 2:
 * `me.matchIndex = { ...me.matchIndex, [peer]: n };` becomes `me.matchIndex[peer] = n;`.
 */
const assignsInPlace = solutionText(replication).replace(
  /me\.(\w+Index) = \{ \.\.\.me\.\w+, (\[.*\]): (.*) \};/g,
  'me.$1$2 = $3;',
);

visit(
  'chapter 4 with assignments in place is solved without a complaint, also inside our chapter 5',
  withSavedCode(replication, assignsInPlace),
  async (t, _, page) => {
    t.match(assignsInPlace, /me\.matchIndex\[reply\.from\] = /, 'the patch has applied');

    await waitForVerdict(page, 'Solved');

    const graded = await listFullGradings(page);
    t.deepEqual(graded.toSorted(), [replication.name, '05-conflict-backoff']);
    t.deepEqual(await readSolvedChapters(page), [replication.name]);
    t.equal(await page.locator('.mistake, .type-note').count(), 0, 'there is no type error');
    t.doesNotMatch(await textOf(verdictOf(page)), changesState);
  },
);

visit(
  'our solution to chapter 12 is solved in the workshop, with everything that it imports',
  withSavedCode(paxos, solutionText(paxos)),
  async (t, _, page) => {
    await waitForVerdict(page, 'Solved');

    t.deepEqual(await readSolvedChapters(page), [paxos.name]);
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

// The workshop and the search in a real browser. A workshop takes seconds to start, so the tests of a chapter share one.

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from 'playwright-core';
import { chapter as roles } from '../../../../../chapters/01-roles/teaching/chapter.ts';
import { chapter as voting } from '../../../../../chapters/03-voting/teaching/chapter.ts';
import { chapter as backoff } from '../../../../../chapters/05-conflict-backoff/teaching/chapter.ts';
import { chapter as prevote } from '../../../../../chapters/07-prevote/teaching/chapter.ts';
import { chapter as paxos } from '../../../../../chapters/12-paxos/teaching/chapter.ts';
import { buildSubmittedFromText } from '../../../../../apps/grader/intake/imports.ts';
import { readPackageFile as textOfFile } from '../../../../../lib/root.ts';
import { exerciseFile } from '../../../../../lib/chapter/files.ts';
import { typeCheck } from '../../../../../lib/grader/sandbox/type-check.ts';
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
  verdictOf,
  visit,
  replaceEditorText,
} from '../in-browser.ts';

const first = 'chapters/01-roles/exercise.ts.html';
const third = 'chapters/03-voting/exercise.ts.html';
const solution = solutionText(voting);
const withTodo = (text: string) =>
  "import { todo } from '../../lib/exercise/todo.ts';\n" +
  text.replace('me.votedFor = request.from;', "todo('grant-vote');");
/** No attack finds this mistake, because they all have three nodes. */
const withoutTimer = solutionText(roles).replace(
  'act.restartHeartbeatTimer();',
  'if (me.peers.length < 3) $&',
);

const paneOf = (page: Page, name: string) => page.getByRole('region', { name, exact: true });
const textOf = async (part: Locator) => (await part.textContent()) ?? '';

/** True if all of it is on the screen, and not scrolled out of its pane. */
async function isInSight(part: Locator, height: number): Promise<boolean> {
  const [box, pane] = await Promise.all([
    part.boundingBox(),
    paneOf(part.page(), 'Cluster').boundingBox(),
  ]);
  return box !== null && pane !== null && box.y >= pane.y && box.y + box.height <= height;
}

visit(
  'the editor folds what the task already lists, until it is clicked',
  first,
  async (t, _, page) => {
    const listed = page.locator('.cm-line', { hasText: /^\/\/ {3}me\./ });
    const fold = page.locator('.cm-foldPlaceholder').first();
    await page.locator('.cm-content').press('ControlOrMeta+End');
    await fold.waitFor();
    t.equal(await listed.count(), 0);
    t.deepEqual(await findAccessibilityProblems(page), []);
    await fold.click();
    await listed.first().waitFor();
  },
);

stay('the cursor blinks, unless the reader wants less motion', async (t, _, page) => {
  const animations = () =>
    page.locator('.cm-cursorLayer').evaluate((layer) => layer.getAnimations().length);
  await page.locator('.cm-content').focus();
  await page.locator('.cm-focused').waitFor();
  t.equal(await animations(), 0);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  t.equal(await animations(), 1);
});

stay(
  'the task and its hints stay while a student types, and completion offers what the chapter has',
  async (t, _, page) => {
    const task = paneOf(page, 'Task');
    await waitForVerdict(page, 'Once you replace every');
    await task.getByRole('button', { name: 'become-leader' }).click();
    await task.getByRole('button', { name: 'Hint' }).click();
    // This gives the editor the focus, with the rule's todo selected.
    await task.getByRole('button', { name: 'become-leader' }).click();
    await page.keyboard.type('me.');
    await waitForVerdict(page, 'A name is missing here');
    await page.locator('.cm-completionLabel').first().waitFor();
    t.deepEqual(await page.locator('.cm-completionLabel').allTextContents(), [
      'id',
      'peers',
      'role',
    ]);
    t.match(await textOf(page.getByRole('option').first()), /The name of this node/);
    t.match(await textOf(task), /rule 2 of 4.*ask anyone.*any particular event/s);
    t.doesNotMatch(await textOf(task), /me\.role ===/, 'the solution is not shown');
  },
);

stay(
  'Tab accepts a completion or indents, and leaves the editor after Escape',
  async (t, _, page) => {
    const [line, editor] = [page.locator('.cm-activeLine'), page.locator('.cm-content')];
    const hasFocus = () => editor.evaluate((each) => each === document.activeElement);
    await page.keyboard.type('ro');
    await page.locator('.cm-completionLabel').nth(1).waitFor({ state: 'detached' });
    // CodeMirror ignores a key that comes right after its list has opened.
    await waitForVerdict(page, /line \d+/i);
    await page.keyboard.press('Tab');
    const completed = await textOf(line);
    t.match(completed, /me\.role,$/);
    await page.keyboard.press('Tab');
    t.equal(await textOf(line), `  ${completed}`);
    t.ok(await hasFocus());
    t.ok(await page.getByText('Leave the editor: Escape, then Tab').isVisible());
    // This Escape also ends a selection.
    for (const key of ['Shift+ArrowLeft', 'Escape', 'Tab']) await page.keyboard.press(key);
    t.notOk(await hasFocus());
  },
);

stay('Ctrl+S and Cmd+S check the code, instead of saving the page', async (t, _, page) => {
  await page.evaluate(
    `addEventListener('keydown', (event) => { window.isTaken = event.defaultPrevented; })`,
  );
  for (const keys of ['Control+s', 'Meta+s']) {
    await waitForCheck(page);
    await page.evaluate(`{
      window.isChecked = false;
      new MutationObserver(() => { isChecked = true; })
        .observe(document.querySelector('.workshop aside'), { attributeFilter: ['data-final'] });
    }`);
    await page.locator('.cm-content').press(keys);
    await page.waitForFunction('isChecked');
    t.ok(await page.evaluate('isTaken'), keys);
  }
});

stay('Ctrl+S closes the list of completions', async (t, _, page) => {
  await page.locator('.cm-content').press('Control+Space');
  const list = page.locator('.cm-tooltip-autocomplete');
  await list.waitFor();
  await page.keyboard.press('Control+s');
  await list.waitFor({ state: 'detached' });
  t.equal(await list.count(), 0);
});

stay('the run of a missed goal shows what fails to happen', async (t, live, page) => {
  await replaceEditorText(page, withoutTimer);
  await waitForVerdict(page, 'A healthy leader loses its leadership');
  t.match(await textOf(live), /A is follower, B is leader/);
  t.doesNotMatch(await textOf(live), /goes wrong/, 'it is not at the first, healthy step');
  await paneOf(page, 'Code').getByRole('button', { name: 'step 1', exact: true }).first().click();
  await live.getByText('This is where become-leader goes wrong').waitFor();
});

stay(
  'rules that pass every check are solved despite a type error, unless a name is misspelled',
  async (t, _, page) => {
    await replaceEditorText(
      page,
      `${solutionText(roles)}\nexport const count = () => Math.flor(1);\n`,
    );
    await waitForVerdict(page, 'No run has failed. Fix the code above first.');
    await page.getByText('Not solved yet').waitFor({ state: 'attached' });
    t.equal(await page.evaluate(`localStorage.getItem('solved')`), null);
    t.equal(await page.locator('.cm-lintRange-error').count(), 1);
    await replaceEditorText(
      page,
      `${solutionText(roles)}\nexport const next = (term?: number) => term + 1;\n`,
    );
    await waitForVerdict(page, 'Solved');
    t.match(await textOf(page.locator('.type-note')), /term might be undefined/);
    t.deepEqual(await page.locator('.cm-lintRange-warning').allTextContents(), ['term']);
    t.equal(await page.locator('.mistake, .cm-lintRange-error').count(), 0);
  },
);

stay('an unknown field blocks until the rules both write and read it', async (t, _, page) => {
  const withCode = (code: string) =>
    solutionText(roles).replace("me.role = 'leader';", `$& ${code}`);

  await replaceEditorText(page, withCode('me.hasLed = true;'));
  await waitForVerdict(page, 'No run has failed. Fix the code above first.');
  t.match(
    await textOf(page.locator('.mistake')),
    /no field hasLed, and nothing ever reads that field/,
  );

  await replaceEditorText(page, withCode('if (!me.hasLed) me.hasLed = true;'));
  await waitForVerdict(page, 'Solved');
  t.match(await textOf(page.locator('.type-note')), /hasLed/);
});

stay('console.log shows its first lines', async (t, _, page) => {
  const log = "console.log('now', me.role, me.peers); me.role = 'leader';";
  const printed = page.getByRole('group', { name: 'Console' });
  await replaceEditorText(page, withoutTimer.replace("me.role = 'leader';", log));
  await waitForVerdict(page, 'A healthy leader loses its leadership');
  t.match(await textOf(printed), /^step 1, A: now candidate \["B","C","D".*\]\nstep \d+, /);
  t.equal(await page.locator('.mistake').count(), 0, 'it type-checks');
  const loop = `for (let i = 0; i < 1000; i++) ${log}`;
  await replaceEditorText(page, solutionText(roles).replace("me.role = 'leader';", loop));
  await waitForVerdict(page, 'Solved');
  t.equal((await textOf(printed)).split('\n').length, 50);
});

for (const [width, height] of [
  [1280, 800],
  [390, 844],
] as const) {
  stay(
    `at ${width}×${height}, the cluster, its sentence, and its controls are visible together, in light and dark`,
    async (t, live, page) => {
      await page.setViewportSize({ width, height });
      const open = async (name: string) => {
        if (width < 1000) await page.getByRole('button', { name, exact: true }).click();
        t.deepEqual(await findAccessibilityProblems(page), [], name);
      };
      if (width < 1000) await open('Task');
      for (const [text, verdict] of [
        [withoutTimer, 'loses its leadership'],
        [solutionText(roles), 'Solved'],
      ] as const) {
        if (width < 1000) await open('Code');
        await replaceEditorText(page, text);
        await waitForVerdict(page, verdict);
        const scroller = `document.querySelector('.cm-scroller')`;
        t.ok(
          await page.evaluate(`${scroller}.scrollWidth <= ${scroller}.clientWidth`),
          'lines wrap',
        );
        const control = live.getByRole('button', { name: /^(Play|Pause)$/ });
        await open('Cluster');
        await control.click();
        for (const part of [live.locator('.cluster'), live.locator('.story'), control])
          t.ok(await isInSight(part, height), `${String(part)} is in sight`);
      }
      const size = `[document.documentElement.scrollWidth, document.documentElement.scrollHeight]`;
      t.deepEqual(await page.evaluate(size), [width, height], 'the page does not scroll');
    },
  );
}

stay(
  'the search finds other forms of a word, and Enter opens the first result',
  async (t, _, page) => {
    const search = page.getByRole('searchbox');
    await search.fill('linearizable');
    const result = page.locator('search a').first();
    const address = new URL((await result.getAttribute('href')) ?? '', page.url());
    t.match(await textOf(page.locator('search ul')), /linearizability/i);
    await search.press('Enter');
    await page.waitForURL(address.href);
  },
);

visit(
  'a student goes on with saved work, breaks it, and sees the run that shows why',
  { address: third, saved: { '03-voting': withTodo(solution) } },
  async (t, live, page) => {
    await waitForVerdict(page, 'pass every check so far');
    t.match(
      await textOf(paneOf(page, 'Task')),
      /grant-vote.*rule \d of 7.*A node answers a candidate/s,
    );

    await replaceEditorText(page, solution.replace(/me.votedFor === null \|\| .*from/, 'true'));
    await waitForVerdict(page, 'Attack 1: two candidates in one term');
    await live.getByText('Two leaders in term').first().waitFor();
    await page.locator('.place button').first().click();
    await page.locator('.values').getByRole('button', { name: 'step' }).first().click();
    await live.getByText('This is where grant-vote goes wrong').waitFor();

    // Without rules to swap, no run of its own is known to have the same mistake.
    const plain = 'export default { init: voting.init, step: voting.step };';
    await replaceEditorText(
      page,
      `${solution.replace('me.votedFor = request.from;', '')}\n${plain}`,
    );
    await waitForVerdict(page, '▶ step');
    await verdictOf(page).getByText('The full verdict').click();
    const harm = verdictOf(page).getByRole('link', {
      name: 'Watch an example of the harm that this kind of mistake can do',
    });
    const address = new URL((await harm.getAttribute('href')) ?? '', page.url());
    t.ok((await page.request.get(address.href)).ok(), 'a link leads to the harm');
    t.doesNotMatch(await textOf(verdictOf(page)), /npx/);
  },
);

stay('a task shows the code that it inherits', async (t, _, page) => {
  await page.getByRole('navigation', { name: 'Rules' }).getByTitle('adopt-newer-term').click();
  await page.getByRole('heading', { name: 'adopt-newer-term' }).waitFor();
  await page.getByRole('button', { name: 'Task', exact: true }).click();
  t.match(
    await textOf(page.getByRole('group', { name: 'Inherited code' })),
    /currentTerm = message\.term/,
  );
});

stay('common type errors are put into plain words', async (t, _, page) => {
  const line = 'me.votedFor = request.from;';
  const mistakes = {
    'me.votedfor = null;': 'Write: me.votedFor = null;',
    'me.votesGranted.push(me.id);': 'Write: me.votesGranted = [...me.votesGranted, me.id];',
    "act.reply({ type: 'RequestVoteReply', term: 1 });": 'term: 1, voteGranted: … });',
    "me.currentTerm = 'one';": 'This is a string, but it must be a number.',
    'act.send(me.id);': 'act.send takes (to, body). Write: act.send(me.id, …);',
    'ballot = null;': 'The name ballot is not defined here.',
  };
  const text = solution.replace(line, Object.keys(mistakes).join('\n'));
  await replaceEditorText(page, text);
  await waitForVerdict(page, 'is not defined here');
  const said = await textOf(verdictOf(page));
  for (const words of Object.values(mistakes)) t.ok(said.includes(words), words);
  const inTerminal = await typeCheck(buildSubmittedFromText(voting, text));
  t.deepEqual(
    await page.locator('.mistake').allTextContents(),
    inTerminal.map(({ line, message }) => `Line ${line}: ${message.replaceAll('`', '')}`),
    'watch and grade say the same',
  );
  t.ok((await page.locator('.mistake .line').allTextContents()).includes('act.send(me.id, …);'));
  t.notOk(await verdictOf(page).locator('h2').isVisible(), 'the failing run is folded away');
});

stay('a rule that breaks the contract has its dot marked', async (t, _, page) => {
  const breach = `$& me.role = JSON.parse('"voter"');`;
  await replaceEditorText(page, solution.replace('me.votedFor = request.from;', breach));
  await waitForVerdict(page, 'violates the contract');
  t.equal(await page.locator('.dots .fails').getAttribute('title'), 'grant-vote');
});

stay('an exception has its line, also while our rules stand in', async (t, _, page) => {
  const throwing = solution.replace('me.votedFor = me.id;', "throw new Error('no');");
  for (const text of [throwing, withTodo(throwing)]) {
    await replaceEditorText(page, text);
    const line = 1 + text.split('\n').findIndex((each) => each.includes("Error('no')"));
    await waitForPart(verdictOf(page).getByRole('button', { name: `exercise.ts:${line}` }));
    await pressButton(verdictOf(page), `exercise.ts:${line}`);
    t.match(await textOf(page.locator('.suspect.cm-activeLine')), /throw new Error/);
  }
});

stay('a mistake is told once, with its code and its dot marked', async (t, live, page) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await replaceEditorText(
    page,
    solution.replace('me.votedFor = me.id;', '$& me.currentTerm += 1;'),
  );
  await waitForVerdict(page, 'The cause is in start-election');
  await live.getByText('Broken: A rule of the protocol').first().waitFor();
  const shown = await page.locator('.workshop').innerText();
  t.equal(shown.match(/starts an election in term 2/g)?.length, 1);
  t.equal(await page.locator('.dots .fails').getAttribute('title'), 'start-election');
  await verdictOf(page).getByRole('button', { name: 'exercise.ts:' }).click();
  t.match(await textOf(page.locator('.cm-activeLine')), /also\(/);
  const code = page.locator('.suspect', { hasText: 'me.currentTerm += 1;' });
  t.deepEqual(await listOutOfSight(code, page.locator('.values')), []);
});

stay('the verdict comes in two stages, and a change cancels the old work', async (t, _, page) => {
  // A stage may be over before a test could look at it.
  await page.evaluate(`{
    const verdict = document.querySelector('.workshop aside');
    window.said = [];
    new MutationObserver(() => said.push(verdict.textContent))
      .observe(verdict, { subtree: true, childList: true, characterData: true });
  }`);
  const { length } = voting.attacks;
  const said = async () => (await page.evaluate<string[]>('said.splice(0)')).join('\n');
  await replaceEditorText(page, solution.replace('me.votedFor = request.from;', ''));
  await waitForVerdict(page, 'Attack 1');
  t.match(
    await said(),
    RegExp(
      `^[^]*?Checking… This result is for your old code[^]*Attack 1[^]*Checking the other runs…[^]*${length - 1} of ${length}[^]*The full verdict`,
    ),
  );

  await replaceEditorText(page, solution.replace('me.votedFor = request.from;', 'for (;;);'));
  await verdictOf(page)
    .getByText('This result is for your old code')
    .waitFor({ state: 'detached', timeout: 300_000 });
  await replaceEditorText(page, solution);
  await waitForVerdict(page, 'Solved');
  t.match(
    await said(),
    RegExp(
      `\nNothing wrong so far\\..*Checking the other runs…${length} of ${length}.*\n.*Checking it with your earlier chapters….*\n.*Solved.*$`,
    ),
  );
});

stay('a majority that is no whole number keeps the exercise unsolved', async (t, _, page) => {
  await replaceEditorText(
    page,
    solution.replace(/(?<=const majority =)[^;]*/, '(me: NodeState) => me.peers.length / 2 + 1'),
  );
  await waitForVerdict(page, /Not solved yet.*returns 1\.5/);
  await paneOf(page, 'Cluster').getByText('Your rules, running').waitFor();
  t.equal(await page.getByRole('link', { name: /On to chapter/ }).count(), 0);
  await replaceEditorText(page, solution);
  await waitForVerdict(page, 'Solved');
});

stay('a typo in a solved chapter leaves the student’s own rules running', async (t, _, page) => {
  await page.keyboard.insertText('export const count = () => Math.flor(1);');
  await waitForVerdict(page, 'No run has failed');
  t.equal(await textOf(page.locator('.cluster-pane > h2')), 'Your rules, before your last change');
  await replaceEditorText(page, solution);
  await waitForVerdict(page, 'Solved');
});

stay('a solved exercise is remembered, and leads on to the next chapter', async (t, _, page) => {
  t.equal(await page.locator('.dots .passes').count(), 7);
  await paneOf(page, 'Cluster').getByText('Your rules, running').waitFor();
  t.equal(await page.locator('.live:not(.simulation)').count(), 0, 'the failing run is gone');
  t.equal(await page.evaluate(`localStorage.getItem('solved')`), '03-voting');
  await verdictOf(page).getByRole('link', { name: 'On to chapter 4' }).click();
  await page.waitForURL('**/04-replication/index.html');
});

visit(
  'the task shows the edge cases of its rule',
  'chapters/05-conflict-backoff/exercise.ts.html',
  async (t, _, page) => {
    const task = paneOf(page, 'Task');
    const [rule, { note }] = Object.entries(backoff.tasks).find(([, each]) => each.note);
    const lettersOf = (text: string) => text.replace(/\W/g, '');
    await waitForVerdict(page, 'Once you replace every');
    await task.getByRole('button', { name: rule, exact: true }).click();
    t.ok(lettersOf(await textOf(task)).includes(lettersOf(note)));
  },
);

stay(
  'the task follows a helper, and the bar is green only once its rule is finished and right',
  async (t, _, page) => {
    const [blank, solved] = [textOfFile(exerciseFile(backoff)), solutionText(backoff)];
    const [task, moodOf] = [paneOf(page, 'Task'), () => verdictOf(page).getAttribute('class')];
    await replaceEditorText(page, fillInRules(blank, ['truncate-conflict'], solved));
    await task.getByRole('button', { name: 'truncate-conflict, written' }).click();
    await waitForVerdict(page, 'Next rule: check-consistency');
    await pressButton(verdictOf(page), 'Next rule');
    await waitForVerdict(page, 'check-consistency has not been checked yet');
    t.equal(await moodOf(), 'open');
    t.doesNotMatch(await textOf(verdictOf(page)), /Next rule/);

    const finished = fillInRules(blank, ['truncate-conflict', 'check-consistency'], solved);
    await replaceEditorText(
      page,
      finished.replace(/if \(conflictTerm === 0\) return .*/, '// Too short?'),
    );
    await task.getByRole('button', { name: 'truncate-conflict, written' }).click();
    await page.getByText('// Too short?').click();
    await task.getByRole('heading', { name: 'check-consistency' }).waitFor();
    await waitForVerdict(page, /^Attack \d/);
    t.equal(await moodOf(), 'fails');

    await replaceEditorText(page, finished);
    await waitForVerdict(page, 'Next rule: jump-back');
    t.equal(await moodOf(), 'passes');
  },
);

visit(
  'the student keeps their place in an attack when the rest of the grading ends',
  'chapters/07-prevote/exercise.ts.html',
  async (t, live, page) => {
    await replaceEditorText(
      page,
      solutionText(prevote).replace(/'is still a pre-candidate'.*\n.*voteGranted,/, ''),
    );
    await waitForPart(verdictOf(page).getByText(/^Attack \d/));
    await pressButton(live, 'One step back');
    const step = await readShownStep(live);
    await waitForVerdict(page, 'The full verdict');
    t.equal(await readShownStep(live), step);
  },
);

visit(
  'a student can import what our own rules import',
  'chapters/12-paxos/exercise.ts.html',
  async (t, _, page) => {
    await replaceEditorText(page, solutionText(paxos));
    await waitForVerdict(page, 'Solved');
    t.equal(await page.locator('.mistake').count(), 0);
  },
);

visit(
  'opened as a file, the workshop and the search say what to do',
  'about:blank',
  async (t, _, __, { browser, folder }) => {
    // The browser complains in the console of this page.
    const page = await browser.newPage();
    await page.goto(pathToFileURL(join(folder, first)).href);
    await page.getByRole('searchbox').fill('term');
    t.match(await textOf(page.locator('main')), /The editor needs a web server/);
    t.match(await textOf(page.locator('search ul')), /The search needs a web server/);
    await page.close();
  },
);

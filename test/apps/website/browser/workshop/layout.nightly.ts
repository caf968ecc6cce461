// On a laptop, the workshop (the editor for the exercises) has room for the code and the picture,
// opens the rule that fails, and lets a student skip to another. `visit` opens a page, and `stay`
// goes on in the page of the test above.

import type { Page } from 'playwright-core';
import { exerciseFile } from '../../../../../lib/chapter/files.ts';
import { writeExercise } from '../../../../chapters/attacks/student.ts';
import { student } from '../../../../chapters/attacks/students/04-replication.ts';
import { chapterNamed } from '../../../../support.ts';
import {
  waitForPart,
  listOutOfSight,
  pressButton,
  screens,
  stay,
  verdictOf,
  readSolvedChapters,
  visit,
  replaceEditorText,
} from '../in-browser.ts';

const replication = chapterNamed('04-replication');
const { attacks } = replication;
const [laptop] = screens;

/** By rule, the code of a student who has made only the repairs that earlier attacks teach. */
const codeFacing = (attackIndex: number) =>
  student((name) => attacks.slice(0, attackIndex).some((attack) => attack.name === name));

// The saved work loses the second attack, and leaves advance-commit-index unwritten.
const lostAttackIndex = 1;
const { 'advance-commit-index': _, ...writtenRules } = codeFacing(lostAttackIndex);
const savedWork = writeExercise(replication, writtenRules);

/** The page numbers the attacks from 1. */
const waitForAttack = (page: Page, attackIndex: number) =>
  waitForPart(verdictOf(page).getByRole('heading', { name: `Attack ${attackIndex + 1}:` }));

/** Returns the rows that the editor has room for, and the median size of the picture's text. */
async function measure(page: Page): Promise<{ rows: number; textPx: number }> {
  // The picture takes a few frames to fit itself into its room.
  for (let frame = 0; frame < 6; frame++) await page.evaluate('new Promise(requestAnimationFrame)');
  return page.evaluate(`{
    const editor = document.querySelector('.cm-scroller');
    const sizes = [...document.querySelectorAll('.figure .stage text')]
      .map((text) => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a)
      .sort((one, other) => one - other);
    ({
      rows: Math.floor(editor.clientHeight / parseFloat(getComputedStyle(editor).lineHeight)),
      textPx: Math.round(10 * sizes[sizes.length >> 1]) / 10,
    });
  }`);
}

visit(
  'saved work opens at the rule that fails, with the values of its step below its marked lines',
  { address: `${exerciseFile(replication)}.html`, saved: { [replication.name]: savedWork } },
  async (t, _, page) => {
    const markedLine = page.locator('.suspect').last();
    const values = page.locator('.values');

    await page.setViewportSize(laptop);
    await waitForAttack(page, lostAttackIndex);

    t.equal(await page.locator('.rule h2').innerText(), 'append-entries');
    t.match(await markedLine.innerText(), /me\.log = me\.log\.append/);
    // "step 7: B receives AppendEntries (term 1, prevLogIndex 0, …"
    t.match(await values.innerText(), /^step \d+: B receives AppendEntries/);
    t.deepEqual(await listOutOfSight(markedLine, values), []);
    t.equal(await page.getByRole('button', { name: 'Hint' }).count(), 1);
    t.equal(await page.locator('.excerpt').count(), 0, "the verdict doesn't repeat the code");
  },
);

// The editor holds `savedWork`, and shows the attack that append-entries loses.
stay(
  "skipping a rule shows other rules' attacks and tasks, and changes neither progress nor code",
  async (t, live, page) => {
    await page.setViewportSize(laptop);
    const progressBefore = await page.locator('.attack-progress').innerText();

    // A written rule shows the attack that it loses.
    await pressButton(verdictOf(page), 'Skip to count-acknowledgment');
    const attackIndex = attacks.findIndex(({ rule }) => rule === 'count-acknowledgment');
    await waitForAttack(page, attackIndex);
    await live.getByText('Your count-acknowledgment on').waitFor();

    // An unwritten rule shows its task.
    await page.getByTitle('advance-commit-index', { exact: true }).click();
    await page.getByText('What you can use').waitFor();
    const partsOfTask = [page.locator('.purpose'), page.locator('.needs dt').first()];
    t.deepEqual(await listOutOfSight(...partsOfTask), []);
    t.equal(await page.getByRole('button', { name: 'Hint' }).count(), 1);

    t.equal(await page.locator('.attack-progress').innerText(), progressBefore);
    const storage = await page.evaluate('({ ...localStorage })');
    t.deepEqual(
      [storage[`exercise:${replication.name}`], await readSolvedChapters(page)],
      [savedWork, []],
      'the saved code is unchanged, and no chapter is solved',
    );
  },
);

// This test needs only the open workshop of chapter 4.
stay(
  'each attack leaves 24 rows of code, also with a hint, and a picture with text of 11 px',
  async (t, live, page) => {
    const nextButton = live.locator('.main');

    for (const [attackIndex, { name, rule }] of attacks.entries()) {
      await page.setViewportSize(laptop);
      await replaceEditorText(page, writeExercise(replication, codeFacing(attackIndex)));
      // `.old` is the notice "This result is for your old code."
      await page.locator('.old').waitFor({ state: 'detached' });
      await page.getByTitle(rule, { exact: true }).click();
      await waitForAttack(page, attackIndex);

      const withoutHint = await measure(page);
      for (const label of ['Hint', 'Next hint']) await pressButton(verdictOf(page), label);
      const { rows, textPx } = await measure(page);
      t.ok(
        rows >= 24 && textPx >= 11,
        `${name}: ${withoutHint.rows} rows, ${rows} with a hint, ${textPx} px`,
      );
      t.deepEqual(await listOutOfSight(nextButton), [], 'Next is in view');

      await page.setViewportSize({ ...laptop, height: 650 });
      const inLowWindow = await measure(page);
      t.deepEqual(
        await listOutOfSight(nextButton),
        [],
        `Next is in view at a height of 650, with ${inLowWindow.rows} rows and ${inLowWindow.textPx} px`,
      );
    }
  },
);

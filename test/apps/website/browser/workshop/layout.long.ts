// On a laptop, the workshop has room for the code and the picture, opens the rule that fails, and lets a student go on to another.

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
  visit,
  replaceEditorText,
} from '../in-browser.ts';

const replication = chapterNamed('04-replication');
const { attacks } = replication;
const [laptop] = screens;

/** The student's rules once the attacks before this one have taught their repairs. */
const codeFacing = (place: number) =>
  student((name) => attacks.slice(0, place).some((attack) => attack.name === name));

const { 'advance-commit-index': _, ...begun } = codeFacing(1);
const saved = writeExercise(replication, begun);

const shows = (page: Page, place: number) =>
  waitForPart(verdictOf(page).getByRole('heading', { name: `Attack ${place + 1}:` }));

/** The rows that the editor has room for, and the median size of the picture's text, as it is rendered. */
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
  'a reload opens the rule that fails, with the values of its step below its marked lines',
  { address: `${exerciseFile(replication)}.html`, saved: { [replication.name]: saved } },
  async (t, _, page) => {
    await page.setViewportSize(laptop);
    await shows(page, 1);
    t.equal(await page.locator('.rule h2').innerText(), 'append-entries');
    const [line, values] = [page.locator('.suspect').last(), page.locator('.values')];
    t.match(await line.innerText(), /me\.log = me\.log\.append/);
    t.match(await values.innerText(), /^step \d+: B receives AppendEntries/);
    t.deepEqual(await listOutOfSight(line, values), []);
    t.equal(await page.getByRole('button', { name: 'Hint' }).count(), 1);
    t.equal(await page.locator('.excerpt').count(), 0);
  },
);

stay(
  'a student who skips a rule sees the attacks and the task of others, and changes nothing',
  async (t, live, page) => {
    await page.setViewportSize(laptop);
    const progress = await page.locator('.attack-progress').innerText();
    await pressButton(verdictOf(page), 'Skip to count-acknowledgment');
    await shows(
      page,
      attacks.findIndex(({ rule }) => rule === 'count-acknowledgment'),
    );
    await live.getByText('Your count-acknowledgment on').waitFor();
    await page.getByTitle('advance-commit-index', { exact: true }).click();
    await page.getByText('What you can use').waitFor();
    t.deepEqual(
      await listOutOfSight(page.locator('.purpose'), page.locator('.needs dt').first()),
      [],
    );
    t.equal(await page.getByRole('button', { name: 'Hint' }).count(), 1);
    t.equal(await page.locator('.attack-progress').innerText(), progress);
    t.deepEqual(
      await page
        .evaluate('({ ...localStorage })')
        .then((all) => [all[`exercise:${replication.name}`], all.solved]),
      [saved, undefined],
    );
  },
);

stay(
  'each attack leaves 24 rows of code, also with a hint, and a picture with text of 11 px',
  async (t, live, page) => {
    for (const [place, { name, rule }] of attacks.entries()) {
      await page.setViewportSize(laptop);
      await replaceEditorText(page, writeExercise(replication, codeFacing(place)));
      await page.locator('.old').waitFor({ state: 'detached' });
      await page.getByTitle(rule, { exact: true }).click();
      await shows(page, place);
      const plain = await measure(page);
      for (const label of ['Hint', 'Next hint']) await pressButton(verdictOf(page), label);
      const { rows, textPx } = await measure(page);
      t.ok(
        rows >= 24 && textPx >= 11,
        `${name}: ${plain.rows} rows, ${rows} with a hint, ${textPx} px`,
      );
      t.deepEqual(await listOutOfSight(live.locator('.main')), []);
      await page.setViewportSize({ ...laptop, height: 650 });
      const low = await measure(page);
      t.deepEqual(
        await listOutOfSight(live.locator('.main')),
        [],
        `Next is in view at a height of 650, with ${low.rows} rows and ${low.textPx} px`,
      );
    }
  },
);

// The workshop tells one attack at a time, gives hints on request, and leads on from a solved chapter.

import type { Page } from 'playwright-core';
import { offersAfter } from '../../../../../chapters/teaching/exercises/after-solving.ts';
import { exerciseFile } from '../../../../../lib/chapter/files.ts';
import { readPackageFile } from '../../../../../lib/root.ts';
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
const third = `${exerciseFile(voting)}.html`;
const guards = {
  'a vote that arrives twice': '!me.votesGranted.includes(reply.from)',
  'a vote from an earlier election': 'reply.term === me.currentTerm',
};
const [twice, earlier] = Object.keys(guards).map((name) =>
  attacks.find((attack) => attack.name === name),
);

/** Today's exercise, in which `count-vote` has these guards. */
const counting = (...some: string[]) =>
  fillInRules(
    readPackageFile(exerciseFile(voting)),
    ['grant-vote', 'adopt-newer-term', 'become-leader'],
    solutionText(voting),
  ).replace("todo('count-vote')", ['reply.voteGranted', ...some].join(' && '));

/** Replaces all that is in the editor, and waits for the final verdict. */
async function submit(page: Page, text: string): Promise<void> {
  await replaceEditorText(page, text);
  await waitForCheck(page);
}

async function nextHint(page: Page): Promise<string> {
  await verdictOf(page).getByRole('button', { name: /hint$/i }).click();
  return verdictOf(page).locator('.hint').innerText();
}

const saved = filesOf('0f9dca37')
  .stored(`solved/${exerciseFile(voting)}.gz`)
  .replaceAll("'raft-notebook/", "'../../")
  .replace(guards[twice.name], 'true');

visit(
  'work from an earlier release is judged and has hints, in view on a laptop and a phone',
  { address: third, saved: { '03-voting': saved } },
  async (t, _, page) => {
    await waitForVerdict(page, twice.name);
    for (const [level, screen] of screens.entries()) {
      await page.setViewportSize(screen);
      if (screen.width < 1000)
        await page.getByRole('button', { name: 'Code', exact: true }).click();
      const parts = ['h2', '.hints button', '.hint'].map((each) => verdictOf(page).locator(each));
      t.ok((await nextHint(page)).includes(twice.hints[level]));
      t.deepEqual(await listOutOfSight(...parts), []);
    }
    t.deepEqual(await findAccessibilityProblems(page), []);
    for (const name of ['Next hint', 'Hide hint']) await pressButton(verdictOf(page), name);
  },
);

stay(
  'nothing gives a repair away before a hint does, and the hints start over with a new problem',
  async (t, live, page) => {
    await submit(page, counting(guards[earlier.name]));
    await page.getByRole('navigation', { name: 'Rules' }).getByTitle('count-vote').click();
    await openDetails(live);
    const { says } = voting.node.rules.find(({ name }) => name === twice.rule);
    const shown = () => page.locator('.workshop').textContent();
    const first = await shown();
    t.match(first, /Read this in the lesson.*Attack 4: a vote that arrives twice.*votesGranted/s);
    t.match(first, /What the chapter's rules say.*refuse-stale-leader/s);
    for (const secret of [says, earlier.name, ...twice.hints, 'What must hold'])
      t.notOk(first.includes(secret), secret);
    t.equal(await page.getByRole('button', { name: 'Hint' }).count(), 1);

    t.ok((await nextHint(page)).includes(twice.hints[0]));
    await submit(page, `${counting(guards[earlier.name])}// Hmm.\n`);
    t.ok((await nextHint(page)).includes(twice.hints[1]));
    t.ok((await nextHint(page)).includes(guards[twice.name]));

    await submit(page, counting(guards[twice.name]));
    t.match(
      await verdictOf(page).textContent(),
      RegExp(
        `^Attack 5.*${attacks.length - 1} of ${attacks.length} attacks.*now survives a vote that arrives twice.*no longer survives a vote from an earlier election`,
        's',
      ),
    );
    t.equal(await page.locator('.hint').count(), 0);
    t.ok((await nextHint(page)).includes(earlier.hints[0]));
    t.notOk((await shown()).includes('What must hold'));
    await verdictOf(page).getByText('The full verdict').click();
    await verdictOf(page).getByText('The cause is in count-vote').waitFor();

    await submit(page, counting(...Object.values(guards)));
    t.deepEqual(
      await verdictOf(page).getByRole('listitem').allTextContents(),
      attacks.map(({ name }) => name),
    );
    const link = verdictOf(page).getByRole('link', { name: 'Play the challenge' });
    const tab = await page.context().newPage();
    await tab.goto(await link.evaluate(({ href }) => href));
    await tab.getByRole('heading', { name: voting.challenges[0].title }).first().waitFor();
    await tab.close();
  },
);

stay('what a rule prints in a lost attack is shown once', async (t, _, page) => {
  await submit(page, counting("(console.log('from', reply.from), true)"));
  const printed = await page.getByRole('group', { name: 'Console' }).textContent();
  t.match(printed, /^step \d+, A: from B\nstep \d+, A: from B$/);
});

for (const screen of screens) {
  stay(
    `at a width of ${screen.width}, an attack leaves the edited line in view, and its run can be stepped`,
    async (t, live, page) => {
      await page.setViewportSize(screen);
      const isPhone = screen.width < 1000;
      if (isPhone) await page.getByRole('button', { name: 'Code', exact: true }).click();
      await replaceEditorText(
        page,
        counting().replace('=> reply.voteGranted', "=> todo('count-vote')"),
      );
      const won = attacks.filter(({ rule }) => rule !== 'count-vote');
      await waitForPart(verdictOf(page).getByText(`${won.length} of ${attacks.length} attacks`));
      if (isPhone) await page.getByRole('button', { name: 'Task', exact: true }).click();
      await page.getByTitle('count-vote', { exact: true }).click();
      if (isPhone) await page.getByRole('button', { name: 'Code', exact: true }).click();
      await page.locator('.cm-content').focus();
      const line = page.locator('.cm-line', { hasText: 'the vote counts' });
      await line.evaluate((element) => element.scrollIntoView({ block: 'end' }));
      await page.keyboard.insertText('reply.voteGranted');
      await waitForPart(verdictOf(page).getByText(twice.name));
      const parts = ['.won', '.attack-story'].map((each) => verdictOf(page).locator(each));
      t.deepEqual(await listOutOfSight(line, ...parts), []);
      const below = page.locator(isPhone ? '.finding' : '.next-steps');
      const [edited, verdict] = [await line.boundingBox(), await below.boundingBox()];
      t.ok(edited.y + edited.height <= verdict.y, 'the verdict is below the line');
      if (isPhone) await page.getByRole('button', { name: 'See the run' }).click();
      const last = await readShownStep(live);
      await pressButton(live, 'One step back');
      t.equal(await readShownStep(live), last - 1);
    },
  );
}

visit(
  'each page that is offered after chapter 8 is there',
  'about.html',
  async (t, _, page, notebook) => {
    for (const offer of offersAfter(chapterNamed('08-persistence'), false)) {
      const response = await page.request.get(notebook.address + offer.page);
      const [, anchor] = offer.page.split('#');
      t.ok(response.ok(), offer.page);
      if (anchor) t.ok((await response.text()).includes(`id="${anchor}"`), anchor);
    }
  },
);

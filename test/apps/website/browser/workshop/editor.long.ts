// Typing in the workshop (the editor for the exercises) replaces exactly what is selected, even
// next to the note (`.values`) that a failure puts below its marked lines (`.suspect`). A student
// can also skip a failure. `visit` opens a page, and `stay` goes on in the page of the test above.

import type { Page } from 'playwright-core';
import { exerciseFile } from '../../../../../lib/chapter/files.ts';
import { readPackageFile } from '../../../../../lib/files/root.ts';
import { chapterNamed } from '../../../../support.ts';
import { solutionText, fillInRules } from '../../../cli/solutions.ts';
import { waitForPart, waitForCheck, pressButton, stay, verdictOf, visit } from '../in-browser.ts';

const voting = chapterNamed('03-voting');
const address = `${exerciseFile(voting)}.html`;

const blank = readPackageFile(exerciseFile(voting));

/** The exercise with a `grant-vote` that forgets its vote. */
const forgetful = fillInRules(blank, ['grant-vote'], solutionText(voting)).replace(
  / *me\.votedFor = request\.from;\n/,
  '',
);

const countTodos = (text: string) => text.split("todo('grant-vote')").length - 1;

/** A new page saves only once it has the turn to write, which may be after the first keys. */
async function savedText(page: Page) {
  const read = `localStorage.getItem('exercise:${voting.name}')`;
  await page.waitForFunction(read);
  return page.evaluate<string>(read);
}

visit(
  'typing in a new page replaces the selected todo, without a click',
  address,
  async (t, _, page) => {
    await page.locator('.cm-selectionBackground').first().waitFor();

    await page.keyboard.type('true');

    const text = await savedText(page);
    t.match(text, /'the candidate gets my vote': \(me, request\) => true,/);
    t.equal(countTodos(text), countTodos(blank) - 1);
  },
);

visit(
  'a student who skips to an unwritten rule no longer sees the old failure, and can go back',
  { address, saved: { [voting.name]: forgetful } },
  async (t, _, page) => {
    const verdict = verdictOf(page);
    const failure = verdict.getByRole('heading', { name: /^Attack/ });
    await waitForPart(failure);

    await pressButton(verdict, 'Skip to adopt-newer-term');

    await verdict.getByText('which still fails').waitFor();
    t.equal(await failure.count(), 0);
    t.equal(await verdict.getAttribute('class'), 'open', 'the verdict is undecided');

    await pressButton(verdict, 'grant-vote');

    await failure.waitFor();
    t.equal(await verdict.getAttribute('class'), 'fails');
  },
);

// The editor holds `forgetful`, and shows the failure of grant-vote.
stay(
  'typing over two lines above the note of a failure keeps all other line breaks',
  async (t, _, page) => {
    await waitForPart(page.locator('.values'));
    await page.locator('.suspect', { hasText: 'act.restartElectionTimer();' }).click();

    // The selection runs from the start of this statement to the start of the next.
    for (const key of ['Home', 'Shift+ArrowDown', 'x']) await page.keyboard.press(key);

    t.equal(await savedText(page), forgetful.replace('act.restartElectionTimer();\n    ', 'x'));
  },
);

// The test above has typed an x into `forgetful`, which this one undoes first.
stay('typing in the line right above the note keeps its line break', async (t, _, page) => {
  await page.keyboard.press('ControlOrMeta+z');
  await waitForCheck(page);
  await page.locator('.cm-line:has(+ .values)').click();

  for (const key of ['End', 'x']) await page.keyboard.press(key);

  const endOfRule = 'voteGranted: false });\n  },';
  t.equal(await savedText(page), forgetful.replace(endOfRule, `${endOfRule}x`));
});

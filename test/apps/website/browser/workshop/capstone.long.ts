// The capstone in the workshop: a whole node, judged milestone by milestone.

import { capstoneStarter } from '../../../../../lib/chapter/files.ts';
import { forgettingTimer, nodeAfter } from '../../../../chapters/capstone/partial.ts';
import { waitForPart, pressButton, verdictOf, visit, replaceEditorText } from '../in-browser.ts';
import { breaksContract } from '../../../../phrases.ts';

const solved = /Solved/;

visit(
  'passing a milestone says so, keeps the cluster running, and offers the next',
  `${capstoneStarter}.html`,
  async (t, live, page) => {
    const success = page.locator('aside.passes', { hasText: 'Your node passes Elect' });
    const leader = live.locator('[data-role=leader]');
    await replaceEditorText(page, `// @ts-nocheck\n${nodeAfter(1)}`);
    await waitForPart(success);
    await page.keyboard.insertText('// Tidying up does not begin the next milestone.');
    await waitForPart(success);
    await pressButton(live, 'Play');
    await leader.waitFor({ timeout: 180_000 });
    for (const words of [breaksContract, solved]) t.doesNotMatch(await success.innerText(), words);
    t.equal(await page.evaluate(`localStorage.getItem('solved')`), null);
    await pressButton(success, 'Next milestone: Replicate');
    await waitForPart(page.locator('aside h2', { hasText: 'needs the field log' }));
    t.ok(await leader.isVisible(), 'the same cluster runs on');
    t.ok(await page.getByText('1 of 5 milestones').isVisible());
  },
);

visit(
  'a student gets from the blank file to the last milestone',
  `${capstoneStarter}.html`,
  async (t, live, page) => {
    const current = page.locator('.milestones [aria-current=true] b');
    await waitForPart(page.locator('aside.fails'));
    t.equal(await current.innerText(), 'Elect');
    // What is cut out leaves type errors, which would fold the verdict away.
    await replaceEditorText(page, `// @ts-nocheck\n${forgettingTimer(nodeAfter(1))}`);
    await waitForPart(page.getByText('You have reached Elect'));
    // Both clicks are in one task, so that all verdicts on Replicate come after the choice of Elect.
    await page.evaluate(`for (const name of ['Next milestone: Replicate', 'can wait forever'])
      [...document.querySelectorAll('button')].find((each) => each.textContent.includes(name)).click()`);
    const replicate = page.locator('.milestones [aria-current=true] button');
    await waitForPart(replicate);
    t.match(await verdictOf(page).textContent(), /can wait forever/, 'the clicked milestone stays');
    await replicate.click();
    await waitForPart(verdictOf(page).locator('h2', { hasText: 'needs the field log' }));
    t.equal(
      await current.innerText(),
      'Replicate',
      'a departure from the paper holds nothing back',
    );
    await page.locator('.milestones').getByRole('button', { name: 'can wait forever' }).click();
    await waitForPart(page.locator('aside .details', { hasText: 'can wait forever' }));
    await live.getByText('This is where your node goes wrong').waitFor({ timeout: 60_000 });
    await replaceEditorText(page, `// @ts-nocheck\n${nodeAfter(2)}`);
    // A new page doesn't know which milestone was begun.
    await page.reload();
    await waitForPart(page.getByText('2 of 5 milestones'));
    t.equal(await current.innerText(), 'Repair');
    await waitForPart(page.locator('aside.passes'));
    await pressButton(page.locator('aside.passes'), 'Next milestone: Repair');
    await pressButton(live, 'Details');
    await replaceEditorText(page, nodeAfter(5));
    await waitForPart(page.getByText('5 of 5 milestones'));
    t.match(await page.locator('aside h2').innerText(), solved);
  },
);

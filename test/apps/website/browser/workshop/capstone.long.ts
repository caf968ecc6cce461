// The capstone in the workshop (the editor in the browser). A student writes a whole node in five
// stages, called milestones, which begin with Elect, Replicate, and Repair. `nodeAfter(n)` is a
// correct node with only what the first n need. `live` is the picture of the running cluster.

import { capstoneStarter } from '../../../../../lib/chapter/files.ts';
import {
  forgettingTimer,
  nodeAfter,
  withoutTypeCheck,
} from '../../../../chapters/capstone/partial.ts';
import { waitForCheck, waitForPart, pressButton, verdictOf, stay, visit } from '../in-browser.ts';
import { breaksContract } from '../../../../phrases.ts';
import { controlChecker, enterCode, holdFullGradings } from './checker.ts';

const solved = /Solved/;

const currentNameIn = (page) => page.locator('.milestones [aria-current=true] b');

visit(
  "a harmless mistake reaches its milestone, and its finding stays on offer beside the next one's",
  { address: `${capstoneStarter}.html`, script: controlChecker },
  async (t, live, page) => {
    const currentButton = page.locator('.milestones [aria-current=true] button');

    // The blank file fails the first milestone.
    await waitForPart(page.locator('aside.fails'));
    t.equal(await currentNameIn(page).innerText(), 'Elect');

    // In this node, a leader that steps down starts no election timer. That is safe, so it reaches
    // Elect, but with the finding that "a node can wait forever". A partial node has type errors,
    // which would fold the verdict away.
    const release = await holdFullGradings(page);
    await enterCode(page, withoutTypeCheck(forgettingTimer(nodeAfter(1))), 'all runs');

    // A capstone has no attacks, so its first result comes from the smoke test.
    await waitForPart(page.getByText('This result is from the shortest runs'));
    await release();
    await waitForPart(page.getByText('You have reached Elect'));
    await waitForCheck(page);

    // The student begins Replicate, and at once clicks on Elect's finding. Both clicks are in one
    // task of the event loop, so that all verdicts on Replicate arrive after the second.
    await page.evaluate(`for (const name of ['Next milestone: Replicate', 'can wait forever'])
      [...document.querySelectorAll('button')].find((each) => each.textContent.includes(name)).click()`);
    await waitForPart(currentButton);
    t.match(await verdictOf(page).textContent(), /can wait forever/, 'the clicked milestone stays');

    await currentButton.click();
    await waitForPart(verdictOf(page).locator('h2', { hasText: 'needs the field log' }));
    const currentName = await currentNameIn(page).innerText();
    t.equal(currentName, 'Replicate', "Elect's finding holds nothing back");

    // Back at Elect's finding, the student sees its run, which has details.
    await page.locator('.milestones').getByRole('button', { name: 'can wait forever' }).click();
    await waitForPart(page.locator('aside .details', { hasText: 'can wait forever' }));
    await live.getByText('This is where your node goes wrong').waitFor({ timeout: 60_000 });
    await pressButton(live, 'Details');
    await live.locator('.details').waitFor();
  },
);

stay(
  'a reloaded page passes a milestone, keeps the cluster running, and offers the next',
  async (t, live, page) => {
    const success = page.locator('aside.passes', { hasText: 'Your node passes Elect' });
    const leader = live.locator('[data-role=leader]');

    // A reloaded page doesn't know that the student has begun Replicate.
    await enterCode(page, withoutTypeCheck(nodeAfter(1)), 'few runs');
    await page.reload();
    await waitForPart(success);
    t.equal(await currentNameIn(page).innerText(), 'Replicate');

    await page.locator('.cm-content').press('ControlOrMeta+End');
    await page.keyboard.insertText('// Tidying up does not begin the next milestone.');
    await waitForCheck(page);
    await waitForPart(success);
    await pressButton(live, 'Play');
    await leader.waitFor({ timeout: 180_000 });
    await pressButton(live, 'Pause');

    // The node is neither blamed for what later milestones need, nor taken for finished.
    const verdict = await success.innerText();
    t.doesNotMatch(verdict, breaksContract);
    t.doesNotMatch(verdict, solved);
    t.match(await page.evaluate(`localStorage['result:capstone']`), /"isSolved":false/);

    await pressButton(success, 'Next milestone: Replicate');
    await waitForPart(page.locator('aside h2', { hasText: 'needs the field log' }));

    t.ok(await leader.isVisible(), 'the same cluster is still there');
    await waitForPart(page.getByText('1 of 5 milestones'));
  },
);

// The node has reached Elect, and the student has begun Replicate.
stay('a reset takes the reached milestone away, and Undo earns it again', async (t, _, page) => {
  const milestones = page.locator('.milestones');
  page.once('dialog', (dialog) => dialog.accept());

  await pressButton(page, 'Reset the code');
  await waitForPart(page.getByText('0 of 5 milestones'));

  t.equal(await currentNameIn(page).innerText(), 'Elect');
  t.doesNotMatch(await milestones.innerText(), /✓/);

  await page.locator('.cm-content').press('ControlOrMeta+z');
  await waitForPart(page.getByText('1 of 5 milestones'));

  t.match(await milestones.innerText(), /Elect ✓/);
});

stay('the complete node passes all milestones that are left', async (t, _, page) => {
  await enterCode(page, nodeAfter(5), 'few runs');

  await waitForPart(page.getByText('5 of 5 milestones'));
  t.match(await page.locator('aside h2').innerText(), solved);
});

// A reader can store the whole website in the browser, and then use it without a network.

import { cpSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { serveSiteFolder } from '../../../../apps/cli/notebook.ts';
import { bundleOfflineScript } from '../../../../apps/website/html/bundle.ts';
import { isNightly } from '../../../tiers.ts';
import { createEmptyFolder } from '../../database/folders.ts';
import { clickMove, goToStep, pressButton, roleOf, visit, withoutChecker } from './in-browser.ts';

const lesson = 'chapters/03-voting/index.html';

/** The scripts, the styles, and the three pages that the test opens, with their pictures. */
const neededFile =
  /^([^/]+|(notebook|workshop|chapters\/(03-voting|drawings))\/[^/]+|challenges\/first-leader\.html|traces\/03-voting\/.*\.svg)$/;

/** Storing thousands of files is slow, so only the nightly tests get all of the website. */
async function copyWebsite(t, original: string): Promise<string> {
  const folder = join(createEmptyFolder(t), 'site');
  const isCopied = (path: string) =>
    isNightly || statSync(path).isDirectory() || neededFile.test(relative(original, path));

  cpSync(original, folder, { recursive: true, filter: isCopied });
  await bundleOfflineScript(folder);
  return folder;
}

visit(
  'an offline copy is saved only on request, works without a network, and can be removed',
  { address: 'about:blank', script: withoutChecker },
  async (t, live, page, { folder }) => {
    const { address, stop } = await serveSiteFolder(await copyWebsite(t, folder));
    t.teardown(stop);
    const listCaches = () => page.evaluate('caches.keys()');
    const openMenu = () => page.getByRole('button', { name: 'Lessons' }).click();
    const saveButton = page.getByRole('button', { name: 'Save for offline use' });
    async function saveOfflineCopy() {
      await saveButton.click();
      await page.getByText('now works without a network').waitFor({ timeout: 300_000 });
    }

    await page.goto(`${address}LICENSE.html`);
    await openMenu();
    await saveButton.waitFor();
    const serviceWorkers = await page.evaluate('navigator.serviceWorker.getRegistrations()');
    t.deepEqual(serviceWorkers, [], 'nothing is installed before the reader asks');

    await saveOfflineCopy();
    t.deepEqual(await listCaches(), ['raft-notebook']);

    // A lesson, a challenge, and the workshop (the editor for exercises) all work offline.
    await page.context().setOffline(true);
    await page.goto(address + lesson);
    await goToStep(live, 0);
    await pressButton(live, 'One step forward');
    t.equal(await roleOf(live, 'A'), 'candidate');
    await page.goto(`${address}challenges/first-leader.html`);
    await clickMove(live, 'timeout A');
    await page.goto(`${address}chapters/03-voting/exercise.ts.html`);
    await page.locator('.cm-content').waitFor();

    // Go online before removing the copy: the workshop may still be loading its data, which fails
    // with neither a copy nor a network.
    await page.context().setOffline(false);
    await openMenu();
    await page.getByRole('button', { name: 'Remove the offline copy' }).click();
    await saveButton.waitFor();
    await page.evaluate(`fetch('${address}index.html').then((response) => response.text())`);
    t.deepEqual(await listCaches(), [], 'the copy is gone, and a later fetch stores nothing');

    await saveOfflineCopy();
    const hasLesson = await page.evaluate(`caches.match('${address + lesson}').then(Boolean)`);
    t.ok(hasLesson, 'the copy can be saved again');
  },
);

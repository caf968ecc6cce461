// A stress run records the messages of a student's cluster. If it fails, its "moment" is the
// excerpt of that recording that proves the failure. A reader can step through the moment in the
// notebook (our website), or read it as a page without the notebook. A "lab" is a student's Go code
// for MIT 6.5840, whose servers are numbered from 0.

import { readdirSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { serveSiteFolder } from '../../../../../apps/cli/notebook.ts';
import { renderExcerptPage } from '../../../../../apps/stress/report/page.ts';
import {
  losesEntry,
  htmlInjection,
  asLabRecording,
  votesTwice,
} from '../../../stress/report/moments.ts';
import {
  findAccessibilityProblems,
  openDetails,
  pressButton,
  screens,
  visit,
} from '../in-browser.ts';

/** Checks on a laptop, and then on a phone, that the page is no wider than the screen. */
async function assertFits(t, page, what: string) {
  for (const screen of screens) {
    await page.setViewportSize(screen);
    t.ok(await page.evaluate('document.documentElement.scrollWidth <= innerWidth'), `${what} fits`);
  }
}

visit(
  "a stress run's moment opens from a file, from the local server, and as a page of its own",
  'chapters/03-voting/index.html',
  async (t, live, page, { folder }) => {
    // n2 votes for n1, and after 50 heartbeats and a restart, for n3 in the same term.
    const recording = votesTwice(50);
    const stepper = page.getByRole('article', { name: 'The moment, step by step' });

    await openDetails(live);
    const hasLoadedRecordingCode = await page.evaluate(
      "performance.getEntriesByType('resource').some(({ name }) => /recording/.test(name))",
    );
    t.notOk(hasLoadedRecordingCode, 'a lesson does not load the code for recordings');

    // 1. The reader opens the recording's file in the details of a lesson's run.
    const buffer = gzipSync(recording.lines.join('\n'));
    await live
      .locator('input[type=file]')
      .setInputFiles({ name: 'recording.jsonl.gz', mimeType: 'application/gzip', buffer });
    await pressButton(stepper, 'Next in the proof');
    t.match(await stepper.locator('.story').innerText(), /n2 votes for n1/);
    await pressButton(stepper, 'Close the recording');
    t.ok(await live.locator('.details').isVisible(), 'the run is back as it was');

    // 2. The notebook's server serves the moment. Port 0 means any free port.
    const moment = await recording.moment();
    const server = await serveSiteFolder(folder, 0, moment);
    t.teardown(server.stop);
    await page.goto(`${server.address}recording.html`);

    // Right after its first vote, n2 prints some HTML. n3 is cut off at that time.
    await pressButton(stepper, 'Next in the proof');
    await pressButton(stepper, 'Forward');
    const stderr = await stepper.getByRole('log', { name: 'Standard error of n2' }).innerText();
    t.ok(stderr.includes(htmlInjection), 'HTML in standard error is shown as text');
    const n3Description = await stepper
      .locator('[data-target=n3]')
      .getAttribute('aria-description');
    t.equal(n3Description, 'n3, not seen lately');
    t.notOk(readdirSync(folder).includes('moment.json'), 'the moment is served from memory');
    await assertFits(t, page, 'the notebook');
    t.deepEqual(await findAccessibilityProblems(page), [], 'the notebook is accessible');

    // A link leads to the section of the lesson about the broken rule.
    await page.getByRole('link', { name: 'Chapter 3 (voting): vote' }).click();
    await page.locator('#vote:target').waitFor();

    // 3. The moment is a page of its own.
    await page.goto('about:blank');
    await page.setContent(renderExcerptPage(moment));
    await page.getByText('n2 → n1 request_vote_res').click();
    const messageJson = page.getByText('"vote_granted":true').first();
    t.ok(await messageJson.isVisible(), 'a click on a message shows its JSON');
    await assertFits(t, page, 'the page');

    // 4. In a lab, n2 acknowledges 120 entries, and then refuses the next. This moment has a table
    // of the logs, both on its own page and in the notebook.
    const momentWithLogs = await asLabRecording(losesEntry(120)).moment();
    const logs = page.getByRole('region', { name: 'The logs' });
    await page.setContent(renderExcerptPage(momentWithLogs));
    const tableOnOwnPage = await logs.innerText();
    await assertFits(t, page, 'the page with logs');
    t.deepEqual(await findAccessibilityProblems(page), [], 'the page with logs is accessible');

    const labServer = await serveSiteFolder(folder, 0, momentWithLogs);
    t.teardown(labServer.stop);
    await page.goto(`${labServer.address}recording.html`);
    t.equal(await logs.innerText(), tableOnOwnPage, 'the stepper has the same table');
    t.match(await stepper.innerText(), /n2 stderr · server 1/, "it adds the lab's name for n2");
    await assertFits(t, page, 'the notebook with logs');
  },
);

// Tests the moment of a stress run in a real browser: served, as a page of its own, and dropped on a run.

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

visit(
  'the moment of a stress run opens in the notebook and as a page, for everyone',
  'chapters/03-voting/index.html',
  async (t, live, page, { folder }) => {
    const tape = votesTwice(50);
    const stepper = page.getByRole('article', { name: 'The moment, step by step' });
    const loads =
      "performance.getEntriesByType('resource').some(({ name }) => /recording/.test(name))";
    await openDetails(live);
    t.notOk(await page.evaluate(loads), 'a lesson does not load the code for recordings');
    const buffer = gzipSync(tape.lines.join('\n'));
    await live
      .locator('input[type=file]')
      .setInputFiles({ name: 'recording.jsonl.gz', mimeType: 'application/gzip', buffer });
    await pressButton(stepper, 'Next in the proof');
    t.match(await stepper.locator('.story').innerText(), /n2 votes for n1/);
    await pressButton(stepper, 'Close the recording');
    t.ok(await live.locator('.details').isVisible(), 'the run is back as it was');

    const moment = await tape.moment();
    const server = await serveSiteFolder(folder, 0, moment);
    t.teardown(server.stop);
    await page.goto(`${server.address}recording.html`);
    await pressButton(stepper, 'Next in the proof');
    await pressButton(stepper, 'Forward');
    const written = await stepper.getByRole('log', { name: 'Standard error of n2' }).innerText();
    t.ok(written.includes(htmlInjection), 'standard error is beside the stage, as text');
    t.equal(
      await stepper.locator('[data-target=n3]').getAttribute('aria-description'),
      'n3, not seen lately',
    );
    t.notOk(readdirSync(folder).includes('moment.json'), 'the website is not written to');
    const check = async (what: string) => {
      for (const screen of screens) {
        await page.setViewportSize(screen);
        t.deepEqual(await findAccessibilityProblems(page), [], `${what} at ${screen.width}`);
        t.ok(await page.evaluate('document.documentElement.scrollWidth <= innerWidth'));
      }
    };
    await check('the notebook');
    await page.getByRole('link', { name: 'Chapter 3 (voting): vote' }).click();
    await page.locator('#vote:target').waitFor();

    await page.goto('about:blank');
    await page.setContent(renderExcerptPage(moment));
    await page.getByText('n2 → n1 request_vote_res').click();
    t.ok(await page.getByText('"vote_granted":true').first().isVisible(), 'JSON opens on request');
    await check('the page');

    const withLogs = await asLabRecording(losesEntry(120)).moment();
    const logs = page.getByRole('region', { name: 'The logs' });
    await page.setContent(renderExcerptPage(withLogs));
    const table = await logs.innerText();
    await check('the page with logs');
    const second = await serveSiteFolder(folder, 0, withLogs);
    t.teardown(second.stop);
    await page.goto(`${second.address}recording.html`);
    t.equal(await logs.innerText(), table, 'the stepper has the same table');
    t.match(await stepper.innerText(), /n2 stderr · server 1/);
    await check('the notebook with logs');
  },
);

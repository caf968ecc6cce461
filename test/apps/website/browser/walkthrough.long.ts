// A walkthrough is a page that tells one recorded run, with a sequence diagram, a picture of each
// important step, and a player (`live`). The built site has narrower copies of the pictures under
// phone/. `visit` opens a page in a real browser.

import { posix } from 'node:path';
import { readFileSync } from 'node:fs';
import test from 'tape';
import { listProjectFilesIn } from '../../../../apps/generate/walkthroughs/files.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { builtSite } from '../built.ts';
import { listOutOfSight, screens, visit } from './in-browser.ts';

const figure8 = 'traces/05-conflict-backoff/figure-8.html';

const firstStepPicture = (page) => page.locator('img[src*=".step-"]').first();

visit(
  'on a laptop and a phone, a link at the top leads to the player, and a picture fits unshrunk',
  figure8,
  async (t, live, page) => {
    const link = page.locator('main').getByRole('link', { name: 'Step through it' });
    const picture = firstStepPicture(page);

    for (const screen of screens) {
      await page.setViewportSize(screen);
      await page.evaluate('scrollTo(0, 0)');
      t.deepEqual(await listOutOfSight(link), [], 'the link is in view');

      await link.click();
      t.deepEqual(await listOutOfSight(live.locator('header')), [], 'the player is in view');

      await picture.evaluate(async (image) => {
        await image.decode();
        image.scrollIntoView({ block: 'center' });
      });
      t.deepEqual(await listOutOfSight(picture), [], 'the whole picture is in view');
      const hasFullSize = await picture.evaluate(
        (image) => image.width >= 0.95 * image.naturalWidth,
      );
      t.ok(hasFullSize, 'the picture is not shrunk');
    }
  },
);

/** Runs in the browser. The sign "Scroll sideways for the rest" has no height unless it applies. */
const hasScrollSign = (image) => getComputedStyle(image.closest('p'), '::before').height !== '0px';

visit(
  'on a phone, the diagram shows all its nodes, and only what is too wide has a sign to scroll',
  figure8,
  async (t, _live, page) => {
    const diagram = page.locator('img[src$="figure-8.svg"]');
    const svgPath = posix.join(await builtSite(), 'phone', figure8.replace('html', 'svg'));
    const svg = readFileSync(svgPath, 'utf8');
    // The first width in the file is that of the <svg>, and E is the rightmost node:
    // <svg … width="…"> … <text x="…" …>E</text>
    const svgWidth = Number(/ width="([\d.]+)"/.exec(svg)[1]);
    const centerOfE = Number(/ x="([\d.]+)"[^>]*>E</.exec(svg)[1]);
    const roomAroundName = 20;

    for (const width of [360, 390]) {
      await page.setViewportSize({ width, height: 800 });
      await page.reload();

      const box = await diagram.boundingBox();
      const scale = box.width / svgWidth;
      t.ok(box.x + scale * (centerOfE + roomAroundName) <= width, 'E is in view');
      t.ok(scale >= 0.85, 'the labels can be read'); // See `minScale` in phone-pictures.ts.
      t.ok(await diagram.evaluate(hasScrollSign), 'the diagram has the sign');
      t.notOk(await firstStepPicture(page).evaluate(hasScrollSign), "a step's picture has none");
      const pageWidth = await page.evaluate('document.documentElement.scrollWidth');
      t.equal(pageWidth, width, 'the page itself does not scroll sideways');
    }
  },
);

test("each step's picture has a copy for phones with the same description", async (t) => {
  const site = await builtSite();
  const readFromSite = (file) => readFileSync(posix.join(site, file), 'utf8');
  const descriptionOf = (svg) => /<desc.*<\/desc>/.exec(svg)[0];
  // For example, traces/05-conflict-backoff/figure-8.step-1.svg
  const pictures = listProjectFilesIn('traces').filter((file) => /\.step-\d+\.svg$/.test(file));

  const differing = pictures.filter(
    (file) => descriptionOf(readFromSite(`phone/${file}`)) !== descriptionOf(readPackageFile(file)),
  );

  t.match(readFromSite(figure8), /srcset="\.\.\/\.\.\/phone\//, 'a page offers the copies');
  t.ok(pictures.length > 500, 'the pictures were found');
  t.deepEqual(differing, []);
});

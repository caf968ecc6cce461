// A walkthrough on the website, as a reader meets it.

import { posix } from 'node:path';
import { readFileSync } from 'node:fs';
import test from 'tape';
import { listProjectFilesIn } from '../../../../apps/website/markdown/files.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { builtSite } from '../built.ts';
import { listOutOfSight, screens, visit } from './in-browser.ts';

const figure8 = 'traces/05-conflict-backoff/figure-8.html';

visit(
  'one click at the top leads to the player, and a phone shows whole pictures',
  figure8,
  async (t, live, page) => {
    for (const screen of screens) {
      await page.setViewportSize(screen);
      await page.evaluate('scrollTo(0, 0)');
      const link = page.locator('main').getByRole('link', { name: 'Step through it' });
      t.deepEqual(await listOutOfSight(link), []);
      await link.click();
      t.deepEqual(await listOutOfSight(live.locator('header')), []);
      const picture = page.locator('img[src*=".step-"]').first();
      await picture.evaluate((image) =>
        image.decode().then(() => image.scrollIntoView({ block: 'center' })),
      );
      t.deepEqual(await listOutOfSight(picture), []);
      t.ok(
        await picture.evaluate((image) => image.width >= 0.95 * image.naturalWidth),
        'it is not shrunk',
      );
    }
  },
);

visit(
  'on a phone, a diagram shows all its nodes, and only what scrolls says so',
  figure8,
  async (t, _live, page) => {
    const diagram = page.locator('img[src$="figure-8.svg"]');
    const svg = readFileSync(
      posix.join(await builtSite(), 'phone', figure8.replace('html', 'svg')),
      'utf8',
    );
    const lastNodePx = Number(/ x="([\d.]+)"[^>]*>E</.exec(svg)[1]);
    const hasSign = (image) => getComputedStyle(image.closest('p'), '::before').height !== '0px';
    for (const width of [360, 390]) {
      await page.setViewportSize({ width, height: 800 });
      await page.reload();
      const box = await diagram.boundingBox();
      const scale = box.width / Number(/ width="([\d.]+)"/.exec(svg)[1]);
      t.ok(box.x + scale * (lastNodePx + 20) <= width, 'E is in view');
      t.ok(scale >= 0.85, 'the labels can be read');
      t.ok(await diagram.evaluate(hasSign));
      t.notOk(await page.locator('img[src*=".step-"]').first().evaluate(hasSign));
      t.equal(await page.evaluate('document.documentElement.scrollWidth'), width);
    }
  },
);

test('each picture for a phone shows what the wide one does', async (t) => {
  const folder = await builtSite();
  t.match(readFileSync(posix.join(folder, figure8), 'utf8'), /srcset/);
  const says = (svg) => /<desc.*<\/desc>/.exec(svg)[0];
  const pictures = listProjectFilesIn('traces').filter((file) => /\.step-\d+\.svg$/.test(file));
  t.ok(pictures.length > 500);
  t.deepEqual(
    pictures.filter(
      (file) =>
        says(readFileSync(posix.join(folder, 'phone', file), 'utf8')) !==
        says(readPackageFile(file)),
    ),
    [],
  );
});

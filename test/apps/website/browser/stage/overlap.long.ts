// Nothing on the stage covers anything else. All figures are in one page, which is much faster than visiting the lessons.

import { join } from 'node:path';
import { buildSync } from 'esbuild';
import test from 'tape';
import { packageRoot } from '../../../../../lib/root.ts';
import { hasBrowser, startBrowser } from '../../../../../tools/browser.ts';

/** The width of a screen, and that of a figure in a lesson there. */
const widths = [
  [1366, 736],
  [390, 356],
];

const bundled = (file: string) =>
  buildSync({
    entryPoints: [join(packageRoot, file)],
    bundle: true,
    write: false,
    jsx: 'automatic',
    jsxImportSource: 'preact',
  }).outputFiles[0].text;

test(
  'no nodes, logs, or labels overlap at any turning point of any figure, and a phone shows no tiny text',
  { skip: !hasBrowser() },
  async (t) => {
    const browser = await startBrowser();
    t.teardown(() => browser.close());
    const page = await browser.newPage({ reducedMotion: 'reduce' });
    await page.setContent('<!doctype html><body>');
    for (const file of ['apps/website/html/site.css', 'apps/website/browser/notebook.css'])
      await page.addStyleTag({ content: bundled(file) });
    await page.addScriptTag({
      content: bundled('test/apps/website/browser/stage/all-figures.tsx'),
    });
    for (const [width, figureWidth] of widths) {
      await page.setViewportSize({ width, height: 844 });
      const { drawn, figures, faults, tiny } = await page.evaluate(`overlaps(${figureWidth})`);
      t.ok(drawn > 0 && drawn === figures, `${drawn} of ${figures} pictures are drawn`);
      t.deepEqual(faults, [], `at ${width} pixels`);
      if (width < 500) t.deepEqual(tiny, [], 'no text is too small');
    }
  },
);

// In a figure (an interactive run in a lesson), nothing covers anything else. all-figures.tsx
// draws each figure at each turning point (a step with a caption) and at its last step, and
// measures it. It puts them all in one page, which is much faster than visiting the lessons.

import { join } from 'node:path';
import { buildSync } from 'esbuild';
import test from 'tape';
import { packageRoot } from '../../../../../lib/files/root.ts';
import { hasBrowser, startBrowser } from '../../../../../tools/browser.ts';

/** `figureWidth` is the room that a lesson has for a figure on such a screen. */
const screens = [
  { width: 1366, figureWidth: 736, isPhone: false },
  { width: 390, figureWidth: 356, isPhone: true },
];

const bundle = (file: string) =>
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
    for (const file of ['apps/website/html/site.css', 'apps/website/browser/notebook.css']) {
      await page.addStyleTag({ content: bundle(file) });
    }
    // This script defines the global function `overlaps`.
    await page.addScriptTag({ content: bundle('test/apps/website/browser/stage/all-figures.tsx') });

    for (const { width, figureWidth, isPhone } of screens) {
      await page.setViewportSize({ width, height: 844 });

      const { drawn, figures, faults, tiny } = await page.evaluate(`overlaps(${figureWidth})`);

      t.ok(drawn > 0 && drawn === figures, `${drawn} of ${figures} pictures are drawn`);
      t.deepEqual(faults, [], `nothing overlaps or is cut off at ${width} pixels`);
      if (isPhone) t.deepEqual(tiny, [], 'no text is smaller than about 10 pixels');
    }
  },
);

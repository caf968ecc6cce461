// In a checkout, `notebook` reuses its latest build of the website. These tests use a tiny stand-in
// for a checkout. common/build-cache.test.ts tries more kinds of changes.

import { mkdirSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'tape';
import { buildCacheFolder } from '../../../apps/cli/common/build-cache.ts';
import { writeSite } from '../../../apps/cli/notebook-site.ts';
import { createEmptyFolder } from '../database/folders.ts';

/** Like the real build, it both imports and reads files of the checkout. */
const buildThread = `
  import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
  import { workerData } from 'node:worker_threads';
  import { rule } from '../../../rule.mjs';

  const lesson = readFileSync(new URL('../../../lesson.md', import.meta.url));
  mkdirSync(workerData + '/chapters');
  writeFileSync(workerData + '/chapters/index.html', lesson + ' ' + rule);`;

function createCheckout(t) {
  const checkout = createEmptyFolder(t);
  const log = t.capture(console, 'log');

  // Every file gets the same time, so that the time gives no edit away.
  function write(file, text) {
    mkdirSync(dirname(join(checkout, file)), { recursive: true });
    writeFileSync(join(checkout, file), text);
    utimesSync(join(checkout, file), 1e9, 1e9);
  }

  write('package.json', '{ "type": "module" }');
  write('apps/website/html/build-thread.ts', buildThread);
  write('lesson.md', 'old');
  write('rule.mjs', "export const rule = 'old';");

  /** Returns how `notebook` got its website, and the text of the page. */
  async function open() {
    const folder = createEmptyFolder(t);
    await writeSite(checkout, folder);
    const page = readFileSync(join(folder, 'chapters/index.html'), 'utf8');
    return `${log().length > 0 ? 'built' : 'reused'}: ${page}`;
  }

  return { cache: join(checkout, buildCacheFolder, 'website'), write, open };
}

test('the website is built again after each edit of a lesson or a rule, and only then', async (t) => {
  const { write, open } = createCheckout(t);
  t.deepEqual([await open(), await open()], ['built: old old', 'reused: old old']);

  write('lesson.md', 'new');
  t.deepEqual([await open(), await open()], ['built: new old', 'reused: new old']);

  write('rule.mjs', "export const rule = 'new';");
  t.deepEqual([await open(), await open()], ['built: new new', 'reused: new new']);
});

test('an edit during a build shows the next time', async (t) => {
  const { write, open } = createCheckout(t);
  const editLesson = "writeFileSync(new URL('../../../lesson.md', import.meta.url), 'new');";
  write('apps/website/html/build-thread.ts', buildThread + editLesson);

  t.deepEqual([await open(), await open()], ['built: old old', 'built: new old']);
});

test('a build that fails reports its error each time, and is not hidden by an older one', async (t) => {
  const { write, open } = createCheckout(t);
  await open();

  write('rule.mjs', "export const rule = ''; throw new Error('a broken rule');");

  const getMessage = (error) => error.message;
  t.equal(await open().catch(getMessage), 'a broken rule');
  t.equal(await open().catch(getMessage), 'a broken rule');
});

test('a website that is damaged or missing in the cache is built again', async (t) => {
  const { cache, open } = createCheckout(t);
  await open();

  writeFileSync(join(cache, readdirSync(cache)[0]), 'damaged');
  t.equal(await open(), 'built: old old');

  rmSync(cache, { recursive: true });
  t.equal(await open(), 'built: old old');
});

// `init` and `notebook` reuse a checkout's latest build. These tests use a tiny stand-in for a
// checkout, and most replace the build with a function that returns "build 1", "build 2", and so on.

import {
  appendFileSync,
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'tape';
import { BuildCache, buildCacheFolder } from '../../../../apps/cli/common/build-cache.ts';
import { longTest } from '../../../tiers.ts';
import { createEmptyFolder } from '../../database/folders.ts';
import { runCliIn } from '../command.ts';
import { needsSymlinks } from '../../../capabilities.ts';

/** The website's sources are not in the package, but what is built from them is. */
const websiteSource = 'apps/website/site.ts';

function createCheckout(t) {
  const folder = createEmptyFolder(t);
  const pathOf = (file) => join(folder, file);

  // Every file gets the same time, so that the time gives no edit away.
  function write(file, text) {
    mkdirSync(dirname(pathOf(file)), { recursive: true });
    writeFileSync(pathOf(file), text);
    utimesSync(pathOf(file), 1e9, 1e9);
  }

  write('package.json', '{ "name": "raft-notebook", "version": "1.0.0", "files": ["lib"] }');
  for (const file of ['lib/log.ts', 'tools/build.ts', websiteSource]) write(file, 'old');

  let buildCount = 0;
  /** Returns the text of the tarball that a new project gets. */
  function init(duringBuild = () => {}) {
    const buildCache = new BuildCache(folder, 'tarball');
    const cached = buildCache.read();
    if (cached) return String(cached);

    const built = `build ${++buildCount}`;
    duringBuild();
    buildCache.keep(Buffer.from(built));
    return built;
  }

  const cache = pathOf(`${buildCacheFolder}/tarball`);
  const listCached = () => readdirSync(cache).map((name) => join(cache, name));
  return { folder, cache, pathOf, write, init, listCached };
}

test('a checkout is packed once, even if commands write their output into it', (t) => {
  const { init, write } = createCheckout(t);
  init();

  for (const file of ['dist/main.js', 'graded/runs/a.jsonl', '.git/index']) write(file, 'new');

  t.equal(init(), 'build 1');
  t.end();
});

const changes = {
  'an edit that keeps the size and the time': ({ write }, file) => write(file, 'new'),
  'an added file': ({ write }, file) => write(`${file}.md`, ''),
  'a deleted file': ({ pathOf }, file) => rmSync(pathOf(file)),
  'a renamed file': ({ pathOf }, file) => renameSync(pathOf(file), pathOf(`${file}x`)),
};

for (const [name, change] of Object.entries(changes)) {
  test(`after ${name}, the checkout is packed again, and only that tarball is kept`, (t) => {
    for (const file of ['lib/log.ts', 'tools/build.ts', websiteSource]) {
      const checkout = createCheckout(t);
      checkout.init();

      change(checkout, file);

      t.deepEqual([checkout.init(), checkout.init()], ['build 2', 'build 2'], file);
      t.equal(checkout.listCached().length, 1);
    }
    t.end();
  });
}

test('a new folder, or another version of a dependency, counts as a change', (t) => {
  const { init, write } = createCheckout(t);
  init();

  write('pictures/data/a.svg', '');
  t.equal(init(), 'build 2');

  write('node_modules/.package-lock.json', '{}');
  t.equal(init(), 'build 3');
  t.end();
});

test('an edit behind a link is noticed, and a circle of links does no harm', (t) => {
  const { init, pathOf } = createCheckout(t);
  const outside = createEmptyFolder(t);
  symlinkSync(outside, pathOf('lib/outside'), 'junction');
  symlinkSync(pathOf('lib'), pathOf('lib/circle'), 'junction');
  t.deepEqual([init(), init()], ['build 1', 'build 1']);

  writeFileSync(join(outside, 'a.ts'), '');

  t.equal(init(), 'build 2');
  t.end();
});

test('replacing a file by a link to the same file counts as a change', needsSymlinks, (t) => {
  const { init, pathOf } = createCheckout(t);
  const moved = join(createEmptyFolder(t), 'log.ts');
  init();

  renameSync(pathOf('lib/log.ts'), moved);
  symlinkSync(moved, pathOf('lib/log.ts'));

  t.equal(init(), 'build 2');
  t.end();
});

test('a tarball is not kept if the checkout was edited during its build', (t) => {
  const { init, write } = createCheckout(t);

  init(() => write(websiteSource, 'new'));
  write(websiteSource, 'old');

  t.equal(init(), 'build 2');
  t.end();
});

test('a damaged tarball in the cache is replaced', (t) => {
  const { init, listCached } = createCheckout(t);
  init();

  writeFileSync(listCached()[0], 'build X');

  t.deepEqual([init(), init()], ['build 2', 'build 2']);
  t.end();
});

test('if the cache cannot be created, the checkout is packed each time', (t) => {
  const { init, write } = createCheckout(t);

  write('node_modules/.cache', 'a file in the way');

  t.deepEqual([init(), init()], ['build 1', 'build 2']);
  t.end();
});

test('a read-only cache is used until the checkout changes', (t) => {
  const { init, write, cache } = createCheckout(t);
  init();

  chmodSync(cache, 0o555);
  const beforeEdit = init();
  write(websiteSource, 'new');
  const afterEdit = init();
  chmodSync(cache, 0o755);

  t.deepEqual([beforeEdit, afterEdit], ['build 1', 'build 2']);
  t.end();
});

test('of two builds that overlap, each serves its own project, and one is kept', (t) => {
  const { init, listCached } = createCheckout(t);

  const first = init(() => t.equal(init(), 'build 2'));

  t.equal(first, 'build 1');
  t.deepEqual([init(), listCached().length], ['build 1', 1]);
  t.end();
});

longTest('if `npm pack` fails after it has written a tarball, the project gets none', (t) => {
  const { folder, pathOf, write } = createCheckout(t);
  const manifest = JSON.parse(readFileSync(pathOf('package.json'), 'utf8'));
  write('package.json', JSON.stringify({ ...manifest, scripts: { postpack: 'exit 1' } }));

  const { status, stderr } = runCliIn(folder, ['init', 'project', '--course', '--from', '.']);

  t.equal(status, 2);
  t.match(stderr, /The package could not be built/);
  t.notOk(existsSync(pathOf('project/.vendor/raft-notebook-1.0.0.tgz')));
  t.end();
});

longTest('`init` reuses the tarball of `npm pack`, even for projects inside the checkout', (t) => {
  const { folder, pathOf } = createCheckout(t);
  const isBuiltFor = (project) =>
    runCliIn(folder, ['init', project, '--course', '--from', '.']).stdout.includes('Building');
  const readTarball = (project) =>
    readFileSync(pathOf(`${project}/.vendor/raft-notebook-1.0.0.tgz`));

  t.deepEqual([isBuiltFor('first'), isBuiltFor('second')], [true, false]);
  t.ok(readTarball('second').equals(readTarball('first')));

  // This makes lib/ look like a project, but it is still part of the package.
  mkdirSync(pathOf('lib/.vendor'));
  isBuiltFor('third');
  appendFileSync(pathOf('lib/log.ts'), ', and new');

  t.ok(isBuiltFor('fourth'));
  t.notOk(readTarball('fourth').equals(readTarball('first')));
  t.end();
});

// `init --chapter` makes the handout of an instructor's own chapter. In the chapter of these tests,
// every part that students must not get has the word SECRET in it.

import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import test from 'tape';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { loadOwnChapter } from '../../../../apps/own-chapter/load.ts';
import { readBlank } from '../../../../lib/chapter/own-chapter.ts';
import { typeCheck } from '../../../../lib/type-check/type-check.ts';
import { createEmptyFolder } from '../../database/folders.ts';
import {
  definition,
  solution,
  writeMarkedChapter,
} from '../../generate/exercises/marked-chapter.ts';
import { editFile } from '../../own-chapter/witness.ts';
import { runCliIn } from '../tiny-gradings.ts';

const init = (course, ...args) =>
  runCliIn(course, ['init', 'handout', '--chapter', '22-pings', ...args]);

/** Returns the text of every file by its path, with tarballs unpacked. */
function readAll(folder) {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => statSync(join(folder, path)).isFile())
    .sort();
  const read = (path) => {
    const bytes = readFileSync(join(folder, path));
    return String(path.endsWith('.tgz') ? gunzipSync(bytes) : bytes);
  };
  return Object.fromEntries(paths.map((path) => [path.replaceAll('\\', '/'), read(path)]));
}

/** A tiny stand-in for a checkout, which `npm pack` packs quickly. */
function createCheckout(t) {
  const checkout = createEmptyFolder(t);
  const manifest = { name: 'raft-notebook', version: '1.0.0', files: ['chapters'] };
  writeFileSync(join(checkout, 'package.json'), JSON.stringify(manifest));
  for (const name of ['tools', 'chapters']) mkdirSync(join(checkout, name));
  writeFileSync(join(checkout, 'chapters/chapters.ts'), '// The book');
  return checkout;
}

test('no file of a handout has a secret, even if the chapter lies in the checkout that is packed', (t) => {
  const checkout = createCheckout(t);
  writeMarkedChapter(t, {}, checkout);

  const { status, stdout, stderr } = init(checkout, '--from', '.');

  t.equal(status, 0, stderr);
  const files = readAll(join(checkout, 'handout'));
  t.deepEqual(
    Object.keys(files).filter((path) => path.includes('22-pings')),
    [
      'chapters/22-pings/chapter.ts',
      'chapters/22-pings/exercise.ts',
      'chapters/22-pings/pings.ts',
      'chapters/22-pings/traces/one-ping.trace.jsonl',
    ],
  );
  t.match(files['.vendor/raft-notebook-1.0.0.tgz'], /The book/);
  t.deepEqual(
    Object.keys(files).filter((path) => files[path].includes('SECRET')),
    [],
  );
  t.match(stdout, /They also get `isFollower`/);
  t.end();
});

/** Writes the chapter with this text as its page, next to a picture and a private note. */
function writeChapterWithPage(t, course, text) {
  const folder = writeMarkedChapter(t, {}, course);
  editFile(join(folder, 'chapter.ts'), '  title:', "  page: 'task.md',\n  title:");
  writeFileSync(join(folder, 'task.md'), text);
  writeFileSync(join(folder, 'a ping.svg'), '<svg/>');
  writeFileSync(join(folder, 'notes.md'), 'SECRET');
}

test('a handout has the page and its pictures, `init` lists them, and `watch` points there', (t) => {
  const course = createEmptyFolder(t);
  const text = '![](a%20ping.svg) [notes](notes.md) [solution](pings.ts)';
  writeChapterWithPage(t, course, text);

  const { stdout } = init(course);

  const files = readAll(join(course, 'handout'));
  t.equal(files['chapters/22-pings/task.md'], text);
  t.equal(files['chapters/22-pings/a ping.svg'], '<svg/>');
  t.notOk(Object.values(files).some((content) => content.includes('SECRET')));
  t.match(files['README.md'], /\[the assignment\]\(<chapters\/22-pings\/task\.md>\)/);
  t.match(stdout, /The assignment is in task\.md and a ping\.svg\./);
  t.match(stdout, /also links to notes\.md and pings\.ts/);

  const watched = runCliIn(join(course, 'handout'), ['watch', '22', '--once']);
  t.match(watched.stdout, /The assignment: chapters\/22-pings\/task\.md/);
  t.end();
});

test('a missing picture is refused, and leaves no handout', (t) => {
  const course = createEmptyFolder(t);
  writeChapterWithPage(t, course, '![](gone.png)');

  const { status, stderr } = init(course);

  t.equal(status, 2);
  t.match(stderr, /task\.md links to gone\.png, which does not exist/);
  t.notOk(existsSync(join(course, 'handout')));
  t.end();
});

test("`init` doesn't call the example's solution private, even under another name", (t) => {
  const course = createEmptyFolder(t);
  runCliIn(course, ['init', '.', '--course']);
  renameSync(join(course, '20-commit-notice'), join(course, '30-commit-notice'));
  rmSync(join(course, '30-commit-notice/course.ts'));
  writeMarkedChapter(t, {}, course);

  const ofExample = runCliIn(course, ['init', 'example', '--chapter', '30-commit-notice']).stdout;
  const ofOther = init(course).stdout;

  t.match(ofExample, /our example chapter solves announce-commit and learn-from-notice/);
  t.match(ofExample, /The assignment is in README\.md\./);
  t.doesNotMatch(ofExample, /neither your solution nor/);
  t.match(ofOther, /neither your solution nor/);

  const watched = runCliIn(join(course, 'example'), ['watch', '30', '--once']).stdout;

  const pageThenAttack = /The assignment: chapters\/30-commit-notice\/README\.md\n+✗ Attack 1/;
  t.match(watched, pageThenAttack, '`watch` points to the page even above a lost attack');
  t.end();
});

test('a handout is refused if its copy of the package would hold the chapter', (t) => {
  const checkout = createCheckout(t);
  writeMarkedChapter(t, {}, join(checkout, 'chapters'));

  const args = ['init', 'handout', '--chapter', 'chapters/22-pings', '--from', '.'];
  // The second attempt takes the tarball from the cache.
  for (const isBuilt of [true, false]) {
    const { status, stdout, stderr } = runCliIn(checkout, args);

    t.equal(stdout.includes('Building the package'), isBuilt);
    t.equal(status, 2);
    t.match(stderr, /has chapters\/22-pings in it/);
    t.notOk(existsSync(join(checkout, 'handout')));
  }
  t.end();
});

test("a handout's exercise has correct types, lists the new field and message, and has hints", async (t) => {
  const course = createEmptyFolder(t);
  const chapter = loadOwnChapter(writeMarkedChapter(t, {}, course));
  init(course);
  const handout = join(course, 'handout');
  const exercise = readFileSync(join(handout, 'chapters/22-pings/exercise.ts'), 'utf8');

  t.deepEqual(await typeCheck(buildSubmittedFromText(chapter, exercise)), []);
  t.match(exercise, /^\/\/ {3}me\.pingedBy: readonly NodeId\[\]$/m);
  t.match(exercise, /^\/\/ {3}\{ type: 'Ping', round \}$/m);
  t.match(runCliIn(handout, ['hint', '22']).stdout, /note-ping/);

  const blank = readBlank(chapter);
  t.ok(exercise.startsWith(blank));
  t.equal(readBlank(loadOwnChapter(join(handout, 'chapters/22-pings'))), blank);

  const again = runCliIn(course, ['init', 'other', '--chapter', 'handout/chapters/22-pings']);
  t.match(again.stderr, /already a handout/);
});

test('a second run leaves an earlier handout as it is, and says that it may be out of date', (t) => {
  const course = createEmptyFolder(t);
  writeMarkedChapter(t, {}, course);
  mkdirSync(join(course, 'handout/.git'), { recursive: true });
  t.equal(init(course).status, 0, 'a new Git repository counts as empty');
  const before = readAll(join(course, 'handout'));

  const { status, stderr } = init(course);

  t.equal(status, 2);
  t.match(stderr, /is not empty.*does not have your later changes/s);
  t.deepEqual(readAll(join(course, 'handout')), before);
  t.end();
});

test("a handout inside the chapter's folder is refused, also through a link", (t) => {
  const course = createEmptyFolder(t);
  const folder = writeMarkedChapter(t, {}, course);
  symlinkSync(folder, join(course, 'link'), 'junction');

  for (const target of ['22-pings/handout', 'link/new/handout']) {
    const { status, stderr } = runCliIn(course, ['init', target, '--chapter', '22-pings']);
    t.equal(status, 2);
    t.match(stderr, /must stay private/);
  }
  t.end();
});

const runsNode = `pings.rules.find(({ name }) => name === 'note-ping').conditions[1].holds({});`;

/** Each case has its files, its flags, and a part of the refusal. */
const refusals = {
  '--course': [{}, ['--course'], /can't be combined/],
  'a missing path for --from': [{}, ['--from', '../missing.tgz'], /missing\.tgz does not exist/],
  'a type error in the given code': [
    { 'pings.ts': solution.replace('me: { role: string }', 'me: { role: number }') },
    [],
    /would have a type error.*const isFollower/s,
  ],
  'a chapter.ts that runs an assigned rule as it loads': [
    { 'chapter.ts': definition + runsNode },
    [],
    /would not load.*\npings\.ts:\d+: The rule note-ping is still to be written/s,
  ],
  'a scenario that throws': [
    { 'chapter.ts': definition.replace("run.timeout('A')", "run.timeout('Z')") },
    [],
    /chapter\.ts:12: The scenario 'one-ping' throws/,
  ],
};

for (const [mistake, [files, flags, reason]] of Object.entries(refusals)) {
  test(`with ${mistake}, init --chapter refuses, and writes nothing`, (t) => {
    const course = createEmptyFolder(t);
    writeMarkedChapter(t, files, course);

    const { status, stderr } = init(course, ...flags);

    t.equal(status, 2);
    t.match(stderr, reason);
    t.deepEqual(readdirSync(course), ['22-pings']);
    t.end();
  });
}

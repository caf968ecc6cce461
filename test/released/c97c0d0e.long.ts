// What commit c97c0d0e wrote for a student or a teacher still works. That commit has made the files in the folder of its name.

import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import ts from 'typescript';
import '../../bin/refresh.js';
import { parseTypeScript } from '../../lib/exercise/typescript-ast.ts';
import { packageRoot } from '../../lib/root.ts';
import { envOutsideNpm, runCliIn } from '../apps/cli/command.ts';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { openEditorInNewTab, waitForVerdict, visit } from '../apps/website/browser/in-browser.ts';
import { filesOf, runCli } from './files.ts';
import { happenedIn } from './steps.ts';

const { pathOf, stored, storedJson } = filesOf('c97c0d0e');

// Ada handed in the first, and Bob the second.
const solved = filesOf('0f9dca37').stored('solved/chapters/01-roles/exercise.ts.gz');
const faulty = solved.replace("me.role = 'follower';", '');

const fileWith = (text: string) => join(createFolderWith({ 'exercise.ts': text }), 'exercise.ts');

/** A folder from `init`, with today's package in it. */
function installed(t: test.Test, name: string): string {
  const folder = copyReleasedFolder(t, `c97c0d0e/${name}`);
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(packageRoot, join(folder, 'node_modules/raft-notebook'), 'junction');
  symlinkSync(
    join(packageRoot, 'node_modules/tape'),
    join(folder, 'node_modules/tape'),
    'junction',
  );
  return folder;
}

test("a chapter's finished.ts exports all that it did", (t) => {
  const chapters = readdirSync(pathOf('checkout/chapters'));
  t.equal(chapters.length, 10);
  for (const chapter of chapters) {
    const text = stored(`checkout/chapters/${chapter}/finished.ts.gz`);
    const names = parseTypeScript({ file: 'finished.ts', text })
      .statements.filter(ts.isExportDeclaration)
      .flatMap(({ exportClause }) => exportClause.elements.map(({ name }) => name.text));
    const now = require(`raft-notebook/chapters/${chapter}/finished.ts`);
    t.ok(names.length > 0);
    t.deepEqual(
      names.filter((name) => !now[name]),
      [],
      chapter,
    );
  }
  t.end();
});

test("a project's run.ts plays its exercise under that project's tsconfig.json", (t) => {
  const cwd = installed(t, 'project');
  const folder = join(cwd, 'chapters/01-roles');
  cpSync(copyReleasedFolder(t, '37762a6f/project'), cwd, { recursive: true });
  cpSync(fileWith(solved), join(folder, 'exercise.ts'));
  const args = [require.resolve('tsx/cli'), join(folder, 'run.ts'), '--print', '--exercise'];
  const options = { cwd, env: envOutsideNpm, encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, args, options);
  t.equal(status, 0, stderr);
  t.match(stdout, /^Step 3\b/m);
  t.end();
});

test("a course's example test passes with that course's seed", (t) => {
  const { status, stdout } = runCliIn(installed(t, 'course'), ['test', '03-voting/course.ts']);
  t.equal(status, 0, stdout);
  t.ok(stdout.includes(String(storedJson('course/course.json.gz').seed)));
  t.end();
});

test("a teacher's suite runs its hooks, and an exit in one keeps the result", (t) => {
  const course = installed(t, 'course');
  const [ada, bob] = [solved, faulty].map((text) =>
    runCliIn(course, ['test', 'hooks.ts', fileWith(text)]),
  );
  t.deepEqual([ada.status, bob.status], [0, 1]);
  for (const { stdout } of [ada, bob]) t.match(stdout, /# Cleaned up.*# The suite has finished/s);
  t.doesNotMatch(ada.stdout, /office hours/);
  t.match(bob.stdout, /office hours/);
  t.end();
});

test('a trace that was saved with --exercise opens, and replays against that exercise', (t) => {
  const file = 'exercise.trace.jsonl';
  const text = stored(`${file}.gz`);
  const trace = join(createFolderWith({ [file]: text }), file);
  t.equal(runCli('test', trace, fileWith(faulty)).status, 0);
  const last = new RegExp(`^Step ${happenedIn(text).length}\\b`, 'm');
  t.match(runCli('run', trace, '--print').stdout, last);
  t.end();
});

test("a class's results can be continued with their seed, and no file counts as edited", (t) => {
  const out = copyReleasedFolder(t, 'c97c0d0e/class');
  const download = createFolderWith({
    'ada_4001_90001_exercise.ts': solved,
    'bob_4002_90003_exercise.ts': solved,
  });
  const flags = ['--all', '--continue', '--chapter', '1', '--skip-types', '--out', out];
  const { stdout } = runCli('grade', download, ...flags);
  t.match(stdout, /bob: [\d.]+ → 20/);
  t.doesNotMatch(stdout, /edited|your edits/);
  const [{ seed }] = storedJson('class/.rows.json.gz');
  t.ok(readFileSync(join(out, 'summary.csv'), 'utf8').includes(`,${seed},`));
  t.end();
});

visit(
  'a begun exercise in the browser keeps its code, and a solved one stays solved',
  { address: 'index.html', hasOwnPage: true },
  async (t, _live, page, { address }) => {
    const saved = storedJson('local-storage.json.gz');
    await page.evaluate((items) => void Object.assign(localStorage, items), saved);
    const begun = await openEditorInNewTab(page, `${address}chapters/03-voting/exercise.ts.html`);
    await begun.locator('.cm-content').press('ControlOrMeta+a');
    await begun.keyboard.press('ControlOrMeta+c');
    t.equal(await begun.evaluate('navigator.clipboard.readText()'), saved['exercise:03-voting']);
    await begun.close();
    await page.goto(`${address}chapters/01-roles/exercise.ts.html`);
    await waitForVerdict(page, 'Solved');
  },
);

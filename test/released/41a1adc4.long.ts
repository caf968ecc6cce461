// The slow part of 41a1adc4.test.ts: all stored steps, grades, commands, exports, a real cluster, and the browser.

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import test from 'tape';
import ts from 'typescript';
import '../../bin/refresh.js';
import { replayRecords } from '../../apps/cli/replay.ts';
import { root, textOf } from '../../lib/root.ts';
import { graded } from '../apps/cli/solutions.ts';
import { withCluster } from '../apps/database/clusters.ts';
import { emptyFolder, releasedFolder } from '../apps/database/folders.ts';
import { visit } from '../apps/website/browser/in-browser.ts';
import {
  chapterNames,
  pathOf,
  solutionAsReleased,
  solvedExercises,
  stored,
  storedJson,
  takesSameSteps,
} from './41a1adc4.ts';

const typed = (...args: string[]) =>
  spawnSync(process.execPath, [join(root, 'bin/raft-notebook.js'), ...args], { encoding: 'utf8' });

test('the solved exercise of each chapter takes the same steps in every run', async (t) => {
  const solved = solvedExercises(t);
  for (const chapter of chapterNames) takesSameSteps(t, chapter, await solved(chapter));
});

test('solution(n) takes the same steps in every run, apart from newer rules', (t) => {
  for (const chapter of chapterNames) takesSameSteps(t, chapter, solutionAsReleased(chapter));
  t.end();
});

for (const [kind, points] of Object.entries<Record<string, string>>(storedJson('points.json'))) {
  test(`${kind} exercises keep their points, and have no type error`, async (t) => {
    const folder = releasedFolder(t, `41a1adc4/${kind}`);
    const chosen = Object.keys(points).flatMap((chapter) => ['--chapter', chapter]);
    const { text } = await graded(folder, ...chosen, '--seed', '1', '--runs', emptyFolder(t));
    const lines = [...text.matchAll(/^(\d\d-[a-z-]+): (.+) points$/gm)];
    t.deepEqual(Object.fromEntries(lines.map((line) => line.slice(1))), points);
    t.doesNotMatch(text, /Type error/);
  });
}

test('every public import path exports all that it did', (t) => {
  const exported = storedJson('exports.json');
  const paths = Object.keys(exported);
  // A checkout has no declarations in dist/, so the types come from the source.
  const sourceOf = (path: string) =>
    join(root, relative(join(root, 'dist'), require.resolve(path)).replace(/js$/, 'ts'));
  const program = ts.createProgram(paths.map(sourceOf), { module: ts.ModuleKind.NodeNext });
  const checker = program.getTypeChecker();
  for (const path of paths) {
    const { values, types } = exported[path];
    const module = checker.getSymbolAtLocation(program.getSourceFile(sourceOf(path)));
    const declared = checker.getExportsOfModule(module).map(({ name }) => name);
    const lacking = [
      ...values.filter((name) => require(path)[name] === undefined),
      ...types.filter((name) => !declared.includes(name)),
    ];
    t.deepEqual(lacking, [], path);
  }
  t.match(require('raft-notebook/package.json').version, /^\d+\.\d+\.\d+/);
  t.end();
});

test('every subcommand and every npm script is there, with all of its flags', async (t) => {
  const { subcommands, scripts } = storedJson('commands.json');
  const now = JSON.parse(textOf('package.json')).scripts;
  const lacking = (flags: string[], help: string) =>
    flags.filter((flag) => !new RegExp(`^  ${flag} `, 'm').test(help));
  for (const [name, flags] of Object.entries<string[]>(subcommands)) {
    const { status, stdout } = typed(name, '--help');
    t.deepEqual([status, lacking(flags, stdout)], [0, []], name);
  }
  for (const [name, flags] of Object.entries<string[]>(scripts)) {
    t.ok(now[name], name);
    if (flags.length === 0) continue;
    const command = (await import(`../../tools/${name}.ts`))[name];
    t.deepEqual(lacking(flags, command.helpInformation()), [], name);
  }
});

test('a trace with a lost disk opens in the terminal', (t) => {
  const file = join(emptyFolder(t), 'lost-disk.trace.jsonl');
  writeFileSync(file, stored('lost-disk.trace.jsonl.gz'));
  const { stdout, stderr } = typed('run', file, '--print');
  t.equal(stderr, '');
  t.match(stdout, /^Step \d+.*: B .*empty disk[^]*^Step 23\b/m);
  t.end();
});

test('recordings of version 2 are judged by what the lab has applied', (t) => {
  const [broken, correct] = ['broken', 'correct'].map((kind) =>
    typed('stress', pathOf(`${kind}-lab.jsonl.gz`), '--out', emptyFolder(t)),
  );
  t.deepEqual([broken.status, correct.status], [1, 0]);
  t.match(broken.stdout, /n3 applied entry 2 when entry 1 was next/);
  t.match(correct.stdout, /62 entries checked.* 2 snapshots/);
  t.end();
});

test('the folder of a cluster of version 3 is replayed to its end', (t) => {
  const { problem, gap, steps } = replayRecords(releasedFolder(t, '41a1adc4/three-nodes'));
  t.deepEqual([problem, gap, steps], [undefined, undefined, 521]);
  t.end();
});

test('`replay --print` writes a trace of that cluster, whose clients have registered sessions', (t) => {
  const data = releasedFolder(t, '41a1adc4/three-nodes');
  const { status, stdout, stderr } = typed('replay', '--data', data, '--print');
  t.deepEqual([status, stderr], [0, '']);
  t.match(stdout, /^The rules do the same in all 521 steps/);
  const shown = typed('run', join(data, 'run.trace.jsonl'), '--print');
  t.ok(shown.stdout.includes(`${stored('session.txt').trim()} asks`), shown.stderr);
  t.end();
});

test('that cluster goes on with its values and its sessions', async (t) => {
  await withCluster(releasedFolder(t, '41a1adc4/three-nodes'), [], async (processes, client) => {
    // This session has set x to 1, before another one set it to 2.
    const again = `?key=x&client=${stored('session.txt').trim()}&sequence=1`;
    const leader = processes.urlOf((await processes.leader(60_000)).id);
    t.equal((await fetch(leader + again, { method: 'PUT', body: '1' })).status, 200);
    const values = await Promise.all(
      ['x', 'y', 'z', 'large', 'gone'].map((key) => client.get(key)),
    );
    t.deepEqual(values, ['2', 'zwei Wörter', '3', 'small', undefined]);
  });
});

visit('share links show the nodes as they were', 'index.html', async (t, _live, page, notebook) => {
  const links = storedJson('links/links.json');
  for (const [name, { address, nodes }] of Object.entries<{ address; nodes }>(links)) {
    await page.goto(notebook.address + address);
    // Of the figures in a lesson, only the shared one has moves to undo.
    const shared = address.startsWith('chapters/')
      ? page.locator('.live').filter({ has: page.getByRole('button', { name: 'Undo' }) })
      : page;
    await shared.locator('.target.node').first().waitFor();
    const shown = await shared
      .locator('.target.node')
      .evaluateAll((all) => all.map((each) => each.ariaDescription));
    t.deepEqual(shown, nodes, name);
  }
});

visit(
  'what was saved in the browser is there',
  'index.html',
  async (t, _live, page, { address }) => {
    await page.evaluate(`Object.assign(localStorage, ${stored('local-storage.json.gz')}), 0`);
    await page.reload();
    await page.getByRole('link', { name: /Continue.*Operating Raft/ }).waitFor();
    await page.goto(`${address}challenges/index.html`);
    await page.locator('[data-challenge="lost-disk-write"]').getByText('won in 6').waitFor();
    const verdict = page.getByRole('complementary', { name: 'Verdict' });
    await page.goto(`${address}chapters/01-roles/exercise.ts.html`);
    await verdict.getByText('Solved').waitFor({ timeout: 120_000 });
    await page.goto(`${address}chapters/05-conflict-backoff/exercise.ts.html`);
    await verdict.getByText('pass every check so far').waitFor({ timeout: 120_000 });
    const task = await page.getByRole('region', { name: 'Task', exact: true }).textContent();
    t.match(task, /rule 5 of 7.*jump-back/);
  },
);

// No test of a course passes quietly over a violation or a todo, and a skipped test or another seed is no surprise.

import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import '../../../../bin/refresh.js';
import { loadCourse } from '../../../../apps/grader/course/course.ts';
import { packageRoot, readPackageFile } from '../../../../lib/root.ts';
import { chapterNamed } from '../../../support.ts';
import { envOutsideNpm, runCliIn } from '../../cli/command.ts';
import { createFolderWith } from '../handed-in.ts';

const ours = readPackageFile('chapters/03-voting/voting.ts');
const electedByHalf = ours.replace('(me.peers.length + 1) / 2', 'me.peers.length / 2');
const [, nobodyElected] = /```ts\n([^`]*cannot elect[^`]*)```/.exec(
  readPackageFile('docs/course-reference.md'),
);

// Plain Node.js runs this, too.
const suite = `const test = require(${JSON.stringify(require.resolve('tape'))});
  const { start } = require(${JSON.stringify(packageRoot)}).underTest(3);
  const elect = () => {
    const run = start('A', 'B', 'C', 'D');
    run.partition(['A', 'B'], ['C', 'D']);
    return run.leader();
  };
  test('Throws', async (t) => t.throws(elect));
  test('Secret', async (t) => t.test('inner', async () => { try { elect(); } catch {} }));
  test('Provoked', async (t) => t.throws(() => {
    const run = start('A', 'B', 'C');
    run.timeout('A');
    run.timeout('B');
    run.roundTrip('RequestVote', 'A', 'C');
    run.crash('C');
    run.restart('C');
    run.roundTrip('RequestVote', 'B', 'C');
  }));
  test('Bonus', { todo: true }, async (t) => {
    const run = start('A', 'B', 'C', 'D');
    run.partition(['A', 'B'], ['C', 'D']);
    run.runFor(3000);
  });
  test('Someday', { todo: true }, async (t) => t.fail());
  test('Later', { skip: true }, async (t) => t.fail());
  test.skip('Much later', async (t) => t.fail());`;
const worth = ['throws', 'secret', 'provoked', 'bonus', 'someday', 'later', 'much-later'];
const cwd = createFolderWith({
  'class/cy.ts': electedByHalf,
  'course/course.json': '{ "seed": 409, "hidden": ["03-voting/secret", "03-voting/much-later"] }',
  'course/points.json': JSON.stringify({
    '03-voting': Object.fromEntries(worth.map((name) => [name, 1])),
  }),
  'course/03-voting/course.js': suite
    .replace(/require\(.*\);/, "require('tape');")
    .replace(JSON.stringify(packageRoot), "'raft-notebook'"),
  'course/03-voting/plain.js': suite,
  'nobody.js': `${suite.split('\n', 2).join('\n')}\n${nobodyElected}`,
  'nobody.ts': `import test from 'tape'; import { underTest } from 'raft-notebook'; const { start } = underTest(3);\n${nobodyElected}`,
});
const underTape = (file, more) =>
  spawnSync(process.execPath, [join(packageRoot, 'node_modules/tape/bin/tape'), file], {
    cwd,
    env: { ...envOutsideNpm, ...more },
    encoding: 'utf8',
  });
const quietPassesIn = (text) =>
  [...text.matchAll(/"(?:Voting: )?(\w+)"[^"\n]*even though .* violates "/g)].map(
    ([, name]) => name,
  );
const grading = ['--chapter', '3', '--course', 'course'];

test('a TAP comment names each test that passes over a violation', async (t) => {
  for (const { status, stdout } of [
    runCliIn(cwd, ['test', 'course/03-voting/course.js', 'class/cy.ts']),
    underTape('course/03-voting/plain.js', { SUBMISSION: 'class/cy.ts' }),
  ]) {
    t.equal(status, 0);
    t.deepEqual(quietPassesIn(stdout), ['Throws', 'Secret', 'Provoked', 'Bonus']);
  }
});

test('grading one file keeps the points, and tells of what our solution does not do, unless the test is hidden', async (t) => {
  const { stdout, stderr } = runCliIn(cwd, ['grade', 'class/cy.ts', ...grading]);
  t.match(stdout, /5 of 5 points/);
  t.deepEqual(quietPassesIn(stderr), ['Throws']);
  t.deepEqual(stderr.match(/The submission fails the test "[^"]*"/g), [
    'The submission fails the test "Voting: Bonus"',
  ]);
  t.doesNotMatch(stdout + stderr, /secret|much.later/i);
});

test("a class's summary also tells of a hidden test, but no student's file does", async (t) => {
  const { stdout } = runCliIn(cwd, ['grade', 'class', '--all', ...grading, '--out', 'out']);
  t.match(stdout, /"Voting:\s+Secret",\s+even\s+though/);
  const files = readdirSync(join(cwd, 'out'), { recursive: true, withFileTypes: true })
    .filter((each) => each.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter((path) => /[\\/]cy\b/.test(path));
  t.ok(files.length > 0);
  for (const file of files)
    t.doesNotMatch(readFileSync(file, 'utf8'), /Secret|even though it violates/, file);
});

test('a skipped test is left out with a warning, and so is no reason to stop', async (t) => {
  const { points, warnings } = await loadCourse(join(cwd, 'course'), [chapterNamed('03-voting')]);
  t.deepEqual([...points.chapters.get('03-voting').keys()], worth.slice(0, 5));
  t.match(
    warnings.join('\n'),
    /^The test 03-voting\/later is skipped.*\nA hidden test .* is skipped[^]*\nThe test 03-voting\/someday is marked `todo`/,
  );
});

test('under tape, the seed is 1, and a comment says if the course has another', async (t) => {
  const file = 'course/03-voting/plain.js';
  t.match(
    underTape(file).stdout,
    /^# The course grades with seed 409.*SEED=409[^]*^# Tested .*seed 1\)/m,
  );
  t.doesNotMatch(underTape(file, { SEED: '409' }).stdout, /The course grades/);
});

test("the manual's test that nobody is elected catches a node that half of the votes elect", async (t) => {
  t.equal(runCliIn(cwd, ['test', 'nobody.ts']).status, 0);
  t.equal(runCliIn(cwd, ['test', 'nobody.ts', 'class/cy.ts']).status, 1);
});

test('under tape, a violation is YAML that prove can read', async (t) => {
  const { stdout } = underTape('nobody.js', { SUBMISSION: 'class/cy.ts' });
  t.match(stdout, /^not ok 1 [^]*^ {4}stack: \|$/m);
  t.doesNotMatch(stdout, /\|-$/m);
});

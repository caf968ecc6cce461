// `grade --all` in a results folder that has had a grading before, or is having one now.

import fs, { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { ResultsFolder } from '../../../../apps/grader/gradebook/results-folder.ts';
import { packageRoot } from '../../../../lib/files/root.ts';
import { longTest } from '../../../tiers.ts';
import { gradeInProcess } from '../../cli/in-process.ts';
import { gradeWithArguments } from '../../cli/solutions.ts';
import { createStubWorkers } from '../../cli/stub-workers.ts';
import { playOnly } from '../few-runs.ts';
import { createFolderWith } from '../handed-in.ts';
import { mockFs } from '../../../mock-fs.ts';

const code = 'export const version = 1;';

const failWith = (verdict, more = {}) => {
  const result = { id: '01-roles/safety', name: 'safety', chapter: '01-roles', status: 'failed' };
  return { results: [{ ...result, verdict, details: '', milliseconds: 0, ...more }] };
};

/** Creates a class whose `grade` runs no node, but takes the result of each job from `run`. */
function createClass(files = { 'ada.ts': code }) {
  const download = createFolderWith(files);
  const out = join(createFolderWith({}), 'graded');
  const grade = async ({ run = () => failWith('Wrong.'), flags = [], from = download } = {}) => {
    const args = [from, '--all', '--chapter', '1', '--skip-types', '--out', out, ...flags];
    return (await gradeWithArguments(args, createStubWorkers(run))).text;
  };
  return { grade, out, readRows: () => new ResultsFolder(out, 'text').earlierRows };
}

test("grading into the same folder again uses the folder's seed, unless one is given", async (t) => {
  const { grade, readRows } = createClass();
  // The grader never draws a seed as large as this one.
  await grade({ flags: ['--seed', '123456789'] });

  await grade();
  t.equal(readRows()[0].seed, 123456789);

  await grade({ flags: ['--seed', '2'] });
  t.equal(readRows()[0].seed, 2);
});

test('continuing retries a time-out and an ungraded row, if their work is passed', async (t) => {
  const { grade, readRows } = createClass({ 'ada.ts': code, 'eve.pdf': 'Sorry.' });
  const flags = ['--continue'];
  await grade({ run: () => failWith('Too slow.', { wasTooSlow: true }) });

  const withoutThem = await grade({ flags, from: createFolderWith({ 'bob.ts': code }) });
  t.match(withoutThem, /2 kept, 1 graded/);

  const withThem = await grade({ flags });
  t.match(withThem, /1 kept, 2 graded/, "only Bob's row is kept");
  t.equal(readRows()[0].problem, 'Wrong.');
});

test('a second grading of a folder is refused until the first has finished', async (t) => {
  const { grade, readRows } = createClass();
  const other = createFolderWith({ 'bob.ts': code });
  let refusal;

  await grade({
    async run() {
      refusal ??= await grade({ from: other, flags: ['--continue'] }).catch(String);
      return failWith('Wrong.');
    },
  });

  t.match(refusal, /Another grading is using the folder/);
  t.equal(readRows().length, 1);
  t.match(await grade({ from: other, flags: ['--continue'] }), /1 kept, 1 graded/);
});

test('a grading is refused if another one has changed the rows since it read them', async (t) => {
  const { grade, out } = createClass();
  const overtaken = new ResultsFolder(out, 'text');
  await grade();

  const refusal = await overtaken.whileLocked(async () => 'graded').catch(String);

  t.match(refusal, /Another grading is using the folder/);
});

test('a full disk stops the grading, with the advice to free space and continue', async (t) => {
  const { grade, out } = createClass();
  const message = 'ENOSPC: no space left on device, write';
  const advice = /The disk is full.*Free some space.*`--continue`/;

  const onThread = await grade({ run: () => ({ failed: message }) }).catch(String);
  t.match(onThread, advice, 'while a thread saves a run');

  const { renameSync } = fs;
  const restore = mockFs(t, 'renameSync', (from, to) => {
    if (to.endsWith('ada.html')) throw new Error(message);
    renameSync(from, to);
  });
  const inReport = await grade().catch(String);
  restore();
  t.match(inReport, advice, 'while a report is written');
  t.notOk(fs.existsSync(join(out, 'summary.csv')), 'there is no gradebook with a gap');

  t.match(await grade({ flags: ['--continue'] }), /0 kept, 1 graded/);
});

test("the grader's own check of free space stops a class, and no grade is stored", async (t) => {
  const names = Array.from({ length: 200 }, (_, number) => `student${number}.ts`);
  const { grade, readRows } = createClass(Object.fromEntries(names.map((name) => [name, code])));
  let gradings = 0;
  const run = () => {
    gradings++;
    if (gradings > 1) return failWith('Wrong.');
    throw Object.assign(new Error('The folder /tmp has no free space.'), { code: 'ENOSPC' });
  };

  const refusal = await grade({ run }).catch(String);

  t.match(refusal, /The disk is full.*\/tmp has no free space.*`--continue`/);
  t.ok(gradings < names.length, 'the other students are not all tried');
  t.notOk(readRows().some(({ hasGraderFailed }) => hasGraderFailed));
  t.ok(readRows().some(({ gradingHash }) => gradingHash === undefined));
});

test("a program's own words about a full disk stop nothing", async (t) => {
  const { grade, readRows } = createClass();

  await grade({ run: () => failWith('ENOSPC: no space left on device, write') });

  t.equal(readRows()[0].points, 0);
});

test('continuing retries what did not load or finish, but not an exercise with a todo', async (t) => {
  const cases = [
    [failWith('the code cannot be loaded', { failsToLoad: true }), /0 kept, 1 graded/],
    [{ stopped: 'it ran out of memory' }, /0 kept, 1 graded/],
    [failWith('A rule is still to be written.', { waitsForTodo: true }), /1 kept, 0 graded/],
    [failWith('passed', { status: 'passed' }), /1 kept, 0 graded/],
  ];

  for (const [result, counts] of cases) {
    const { grade } = createClass();
    await grade({ run: () => result });

    t.match(await grade({ flags: ['--continue'] }), counts, JSON.stringify(result));
  }
});

test('a verdict that ends in a colon gets a period in the summary', async (t) => {
  const { grade, out } = createClass();

  await grade({ run: () => failWith('Election Safety is violated at step 139:') });

  t.match(readFileSync(join(out, 'summary.csv'), 'utf8'), /is violated at step 139\."/);
});

longTest('continuing regrades after a change to a file that a test reads', async (t) => {
  playOnly(t, '01-roles');
  const course = createFolderWith({
    'points.json': JSON.stringify({ '01-roles': { safety: 1, own: 5 } }),
    'role.txt': 'follower',
    'notes.txt': '',
    '01-roles/course.ts': `
      import test from 'tape';
      import { readFileSync } from 'node:fs';
      import { underTest } from 'raft-notebook';
      const { start } = underTest(1);
      test('own', async (t) => {
        const role = readFileSync(new URL('../role.txt', import.meta.url), 'utf8');
        t.equal(start('A', 'B', 'C').stateOf('A').role, role.trim());
      });`,
  });
  const solution = readFileSync(join(packageRoot, 'chapters/01-roles/roles.ts'), 'utf8');
  const download = createFolderWith({ 'ada.ts': solution });
  const flags = ['--all', '--continue', '--chapter', '1', '--skip-types', '--course', course];
  const grade = async () =>
    (await gradeInProcess(download, ...flags, '--out', join(course, 'graded'))).text;
  await grade();
  const [{ filesRead }] = new ResultsFolder(join(course, 'graded'), 'text').earlierRows;
  t.deepEqual(Object.keys(filesRead), ['role.txt'], "the grader's own files are left out");

  writeFileSync(join(course, 'notes.txt'), 'No test reads this.');
  t.match(await grade(), /1 kept, 0 graded/);

  writeFileSync(join(course, 'role.txt'), 'follower\n');
  t.match(await grade(), /0 kept, 1 graded/);
});

test('a teacher who forgets `--chapter` is told that the grades are for all chapters', async (t) => {
  const download = createFolderWith({ 'ada/01-roles/exercise.ts': code });
  const grade = async (...flags) => {
    const args = [download, '--all', '--skip-types', '--out', createFolderWith({}), ...flags];
    return (await gradeWithArguments(args, createStubWorkers())).text;
  };

  t.match(await grade(), /Please check:\n.*for all chapters.* with `--chapter 01-roles` before/);
  t.doesNotMatch(await grade('--chapter', '1', '--chapter', '2'), /for all chapters/);
});

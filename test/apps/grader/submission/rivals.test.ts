// Of several versions of a student's work, the assigned file counts. If that is in doubt, there is
// no grade. Canvas names a file <student>_[LATE_]<student ID>_<attachment ID>_<original name>.

import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { reportFormatNames } from '../../../../lib/grader/report/formats.ts';
import { listAttackTests } from '../../../../lib/grader/score/score.ts';
import { chapterNamed } from '../../../support.ts';
import { envOutsideNpm } from '../../cli/command.ts';
import { gradeWithArguments } from '../../cli/solutions.ts';
import { createFolderWith } from '../handed-in.ts';

// In this course, chapter 1 has four tests of one point each. Its attacks are worth nothing.
const testNames = ['leader-crashes', 'recovery', 'paper', 'safety'];
const points = {
  '01-roles': {
    ...Object.fromEntries(testNames.map((name) => [name, 1])),
    ...Object.fromEntries(listAttackTests(chapterNamed('01-roles')).map(({ name }) => [name, 0])),
  },
};
const course = createFolderWith({ 'points.json': JSON.stringify(points) });

const earning = (earns) => `export const node = nodeFromRules(); // earns ${earns}`;
const importing = (path) => `import '${path}'; export const node = nodeFromRules();`;

/** Runs `grade`. No node runs: a program passes as many tests as its `// earns 3` says. */
async function grade(...args) {
  let gradings = 0;
  const workers = Object.assign(new Workers(0), {
    async run({ chapter, submitted: { files = [] } }) {
      gradings++;
      const earns = Number(/earns (\d)/.exec(JSON.stringify([...files]))?.[1]);
      const result = { chapter, details: '', milliseconds: 0, verdict: '' };
      // `safety` comes first, because a node that fails it loses other points, too.
      const results = testNames.toReversed().map((name, index) => {
        const status = index < earns ? 'passed' : 'failed';
        return { ...result, id: `${chapter}/${name}`, name, status };
      });
      return { results };
    },
  });

  const flags = ['--chapter', '1', '--skip-types', '--seed', '1', '--course', course];
  const { text } = await gradeWithArguments([...args, ...flags], workers);
  return { text, gradings };
}

/** Grades a class, and returns the output, and the points in the order of the submissions. */
async function gradeClass(downloads, ...flags) {
  const out = createFolderWith({});
  const result = await grade(...downloads, '--all', '--out', out, ...flags);
  const read = (name) => readFileSync(join(out, name), 'utf8');
  return { ...result, read, out, points: JSON.parse(read('.rows.json')).map((row) => row.points) };
}

test('the cell is empty if files tie or another earns more, and otherwise has the grade', async (t) => {
  const untouched = readPackageFile('chapters/01-roles/exercise.ts');
  const solution = readPackageFile('chapters/01-roles/roles.ts');
  const cases = [
    [2, 'a worse backup', { 'exercise.ts': earning(2), 'exercise-old.ts': earning(1) }],
    [2, 'notes', { 'exercise.ts': earning(2), 'exercise.txt': 'My notes' }],
    [2, 'equal files', { 'a.ts': earning(2), 'b.ts': earning(2) }],
    [3, 'an untouched exercise', { 'exercise.ts': untouched, 'mine.ts': earning(3) }],
    [0, 'our solution', { 'exercise.ts': untouched, 'roles.ts': solution }],
    [
      3,
      "our solution's name",
      { '01-roles/exercise.ts': untouched, '01-roles/roles.ts': earning(3) },
    ],
    [
      0,
      "a clone's folder",
      {
        '01-roles/exercise.ts': untouched,
        '01-roles/roles.ts': earning(3),
        '01-roles/teaching/chapter.ts': '',
      },
    ],
    [
      3,
      'an edited bug.ts',
      { 'exercise.ts': untouched, 'roles.ts': earning(3), 'bug.ts': importing('./roles.ts') },
    ],
    [2, 'a capstone', { 'exercise.ts': earning(2), 'capstone/raft.ts': earning(4) }],
    [null, 'a better copy', { 'exercise.ts': earning(2), 'exercise (1).ts': earning(3) }],
    [null, 'a better node', { 'exercise.ts': earning(2), 'mine.ts': earning(3) }],
    [null, 'a tie', { 'a/exercise.ts': earning(4), 'b/exercise.ts': earning(1) }],
    [
      null,
      'a better helper',
      { 'exercise.ts': importing('./a.ts'), 'a.ts': '// earns 1', 'a (1).ts': '// earns 4' },
    ],
    [
      null,
      'the same exercise beside a better helper',
      {
        'v1/exercise.ts': importing('./a.ts'),
        'v1/a.ts': '// earns 1',
        'v2/exercise.ts': importing('./a.ts'),
        'v2/a.ts': '// earns 4',
      },
    ],
    [2, 'equal folders', { 'v1/exercise.ts': earning(2), 'v2/exercise.ts': earning(2) }],
  ];

  for (const [expected, label, files] of cases) {
    const inFolder = Object.entries(files).map(([path, text]) => [`ada/${path}`, text]);
    const download = createFolderWith({ ...Object.fromEntries(inFolder), 'zoe.ts': earning(4) });

    const { points } = await gradeClass([download]);

    t.deepEqual(points, [expected, 4], label);
  }
});

test('no export has a doubtful grade, until the teacher removes a file', async (t) => {
  const platforms = [
    ['canvas.csv', 'ada_4001_90001_exercise.ts', 'ada_4001_90002_mine.ts', 'zoe_4002_90003_a.ts'],
    [
      'moodle.csv',
      'ada_101_assignsubmission_file/exercise.ts',
      'ada_101_assignsubmission_file/mine.ts',
      'zoe_102_assignsubmission_file/a.ts',
    ],
  ];

  for (const [gradebook, assigned, better, classmate] of platforms) {
    const files = { [assigned]: earning(2), [better]: earning(3), [classmate]: earning(4) };
    const download = createFolderWith(files);

    const { text, read, out } = await gradeClass([download]);

    // "Remove mine.ts from the submission, … exercise.ts earns 2 of 4 points, and mine.ts earns 3."
    t.match(text, /Remove mine.ts .* exercise.ts earns 2 of 4 points, and mine.ts earns 3/);
    t.match(read('summary.csv'), /^"ada[^"]*",,/m);
    t.match(read(gradebook), /zoe/);
    t.doesNotMatch(read(gradebook), /ada/);

    rmSync(join(download, assigned));
    await grade(download, '--all', '--continue', '--out', out);

    t.match(read(gradebook), /ada.*,3\b/);
  }
});

/** Grades one submission for a platform, and returns the text of its result. */
async function gradeForPlatform(files, format = 'gradescope', ...flags) {
  const out = join(createFolderWith({}), 'result');
  await grade(createFolderWith(files), '--format', format, '--out', out, ...flags);
  return readFileSync(out, 'utf8');
}

const withoutMark = (text) => Buffer.from(text, 'utf16le');

test("a doubtful submission gets its assigned file's points on a platform, or else 0", async (t) => {
  const cases = [
    [2, /Remove mine.ts/, { 'exercise.ts': earning(2), 'mine.ts': earning(3) }],
    [0, /Remove all but one/, { 'a/exercise.ts': earning(4), 'b/exercise.ts': earning(1) }],
    [0, /UTF-8/, { 'exercise.ts': withoutMark(earning(4)) }],
  ];

  for (const [points, advice, files] of cases) {
    const { score, output } = JSON.parse(await gradeForPlatform(files));

    t.equal(score, points);
    t.match(output, /^Not final: /);
    t.match(output, advice);
  }
});

test("every format says what to repair, and none has the other file's points", async (t) => {
  const files = { 'exercise.ts': earning(2), 'mine.ts': earning(3) };

  for (const format of reportFormatNames) {
    const result = await gradeForPlatform(files, format);

    t.match(result, /Not final: mine.ts could be meant instead of exercise.ts/, format);
    // The teacher's sentence is "exercise.ts earns 2 of 4 points, and mine.ts earns 3."
    t.doesNotMatch(result, /earns 3/, format);
  }
});

test('on a platform, a tie in one chapter leaves the points of another', async (t) => {
  const files = {
    '01-roles/exercise.ts': earning(2),
    'a/02-terms/exercise.ts': earning(1),
    'b/02-terms/exercise.ts': earning(2),
  };

  const { score, output } = JSON.parse(
    await gradeForPlatform(files, 'gradescope', '--chapter', '2'),
  );

  t.equal(score, 2);
  t.match(output, /^Not final: .*a\/02-terms\/exercise.ts/);
});

test('in a terminal, a doubtful submission gets the names of the files, and no points', async (t) => {
  const submission = createFolderWith({ 'exercise.ts': earning(2), 'mine.ts': earning(3) });

  const refusal = await grade(submission, '--runs', createFolderWith({})).catch(String);

  t.match(refusal, /Remove mine.ts from the submission, or else exercise.ts, and grade it again.$/);
});

test('a grading that stops removes our older result in any format', async (t) => {
  for (const format of reportFormatNames) {
    const older = await gradeForPlatform({ 'exercise.ts': earning(2) }, format);

    for (const mistake of [['missing'], ['--seed', 'x'], ['--frmat']]) {
      const out = join(createFolderWith({ result: older }), 'result');

      await grade(...mistake, '--out', out).catch(String);

      t.notOk(existsSync(out), `${format}, ${mistake[0]}`);
    }
  }
});

test("a grading that stops keeps a file that isn't our result", async (t) => {
  const others = ['My notes', '{"score": 0}', '<testsuites></testsuites>', 'TAP version 13\n1..0'];

  for (const text of others) {
    const out = join(createFolderWith({ result: text }), 'result');

    await grade('missing', '--out', out).catch(String);

    t.equal(readFileSync(out, 'utf8'), text);
  }
});

test('after full marks, no other file is graded', async (t) => {
  const download = createFolderWith({
    'ada/exercise.ts': earning(4),
    'ada/exercise-old.ts': earning(1),
    'zoe.ts': earning(3),
  });

  const { gradings } = await gradeClass([download]);

  t.equal(gradings, 2, 'one grading for each student');
});

test('an import finds a helper that Canvas has renamed before its first dot', async (t) => {
  const download = createFolderWith({
    'ada_4001_90001_exercise-1.ts': importing('./raft.types.ts'),
    'ada_4001_90002_raft-1.types.ts': '// earns 4',
    'zoe_4002_90003_exercise.ts': earning(3),
  });

  const { points } = await gradeClass([download]);

  t.deepEqual(points, [4, 3]);
});

test("a better draft doesn't stop a student's own check, but a platform's grade is not final", async (t) => {
  const project = createFolderWith({
    'chapters/01-roles/exercise.ts': earning(2),
    'chapters/01-roles/draft.ts': earning(3),
    'chapters/01-roles/old/exercise.ts': earning(1),
    'chapters/backup/chapters/01-roles/exercise.ts': earning(1),
  });
  const home = process.cwd();
  process.chdir(project);
  t.teardown(() => process.chdir(home));
  // Under `npm test`, the project would be this checkout.
  t.intercept(process, 'env', { value: envOutsideNpm });

  const { text } = await grade();
  const forPlatform = await grade('--format', 'classroom');

  t.match(text, /2 of 4 points/);
  t.match(forPlatform.text, /Not final: 01-roles\/draft.ts could be meant/);
});

// For each chapter, a student's latest upload that passes any test counts. A "download" is a folder
// of submissions. Canvas names a file <student>_[LATE_]<student ID>_<attachment ID>_<file name>.

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { ResultsFolder } from '../../../../apps/grader/gradebook/results-folder.ts';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { listGradedTests } from '../../../../lib/grader/score/score.ts';
import { gradeWithArguments } from '../../cli/solutions.ts';
import { createFolderWith } from '../handed-in.ts';

/** A program that passes this many tests of each chapter. */
const passing = (count) => `export const node = nodeFromRules(); // passes ${count}`;

/** Workers that run no node. If a program fails a test, they save its text as the failing run. */
const workers = Object.assign(new Workers(0), {
  async run({ chapter, submitted, runs }) {
    const text =
      submitted.kind === 'script'
        ? submitted.files.get(submitted.place).text
        : readdirSync(submitted.folder)
            .map((name) => readFileSync(join(submitted.folder, name), 'utf8'))
            .join('');
    const count = Number(/passes (\d+)/.exec(text)?.[1] ?? 0);

    const run = join(chapter, 'failing.trace.jsonl');
    if (runs) {
      mkdirSync(join(runs.folder, chapter), { recursive: true });
      writeFileSync(join(runs.folder, run), text);
    }
    const command = runs && `run ${join(runs.finalFolder, run)}`;
    const results = listGradedTests(assignmentNamed(chapter)).map(({ name }, position) => ({
      id: `${chapter}/${name}`,
      name,
      chapter,
      details: '',
      milliseconds: 0,
      ...(position < count
        ? { status: 'passed', verdict: 'passed' }
        : { status: 'failed', verdict: `It fails ${name}.`, command }),
    }));
    return { results };
  },
});

/** Creates a results folder. Its `grade` takes downloads and flags, and returns the output. */
function createResults(...fixedFlags) {
  const out = createFolderWith({});
  const chapterFlags = fixedFlags.includes('--chapter') ? [] : ['--chapter', '1'];
  const flags = ['--all', '--skip-types', '--seed', '1', ...chapterFlags, ...fixedFlags];
  const readRows = () => new ResultsFolder(out, 'text').earlierRows;
  return {
    out,
    readRows,
    grade: async (...args) =>
      (await gradeWithArguments([...flags, '--out', out, ...args], workers)).text,
    /** How many tests each row passes. It is null for an empty cell. */
    readPassed: () => readRows().map(({ passed }) => passed),
    readPage: () => readFileSync(join(out, `${readRows()[0].name}.html`), 'utf8'),
  };
}

const twoChapters = ['--chapter', '1', '--chapter', '2'];
const blank = readPackageFile('chapters/01-roles/exercise.ts');

test('a later upload that passes no test is passed over, however the downloads are given', async (t) => {
  const onTimeFiles = { 'ada_4001_90001_exercise.ts': passing(3) };
  const onTime = createFolderWith(onTimeFiles);
  const cases = [
    ['LATE_4001_90009_exercise.ts', passing(0), /passes no test: It fails/],
    ['4001_90009_exercise-1.ts', passing(0), /passes no test: It fails/],
    ['LATE_4001_90009_helpers.ts', 'node.init(); node.step();', /passes no test/],
    ['LATE_4001_90009_exercise.ts', blank, /No code has been added/],
    ['LATE_4001_90009_note.txt', 'Sorry.', /No exercise was found/],
    ['LATE_4001_90009_work.zip', 'This is no archive.', /work\.zip/],
  ];

  for (const [name, text, reason] of cases) {
    const lateFiles = { [`ada_${name}`]: text };
    const late = createFolderWith(lateFiles);
    const ways = {
      'two downloads': [[onTime, late]],
      'one folder': [[createFolderWith({ ...onTimeFiles, ...lateFiles })]],
      'only the late download': [[onTime], [late, '--continue']],
      'the late download first': [[late], [onTime, '--continue']],
    };

    for (const [way, gradings] of Object.entries(ways)) {
      const { grade, readRows, readPage } = createResults();
      let output = '';
      for (const args of gradings) output = await grade(...args);

      const label = `${name}, ${way}`;
      const rows = readRows().map((row) => [row.name, row.passed, row.student.isLate]);
      t.deepEqual(rows, [['ada_4001_90001_exercise', 3, false]], label);
      for (const told of [output, readPage()]) {
        const note = `The upload ada_${name} was passed over in favor of the earlier upload ada_4001_90001_exercise.ts.`;
        t.ok(told.includes(note), label);
        t.match(told, reason, label);
      }
    }
  }
});

test('a later upload that passes any test counts, even if it earns less', async (t) => {
  const blackboard = (day) => `HW_ada_attempt_2026-10-0${day}-12-00-00_exercise.ts`;
  const pairs = [
    ['ada_4001_90001_exercise.ts', 'ada_LATE_4001_90009_exercise.ts'],
    ['ada_4001_90001_exercise-1.ts', 'ada_4001_90009_exercise-2.ts'],
    [blackboard(1), blackboard(2)],
  ];

  for (const [earlier, later] of pairs) {
    const { grade, readPassed } = createResults();

    const output = await grade(createFolderWith({ [earlier]: passing(3), [later]: passing(1) }));

    t.deepEqual(readPassed(), [1], later);
    t.match(output, new RegExp(`Left out:\\n {2}${earlier} in .*: replaced by ${later}`));
  }
});

test('if no upload passes a test, the latest begun work counts', async (t) => {
  const { grade, readRows } = createResults();

  await grade(
    createFolderWith({ 'ada_4001_90001_exercise.ts': passing(0) }),
    createFolderWith({ 'ada_4001_90002_exercise.ts': passing(0) }),
    createFolderWith({ 'ada_4001_90003_exercise.ts': blank }),
  );

  const [{ name, points }] = readRows();
  t.deepEqual([name, points], ['ada_4001_90002_exercise', 0]);
});

test('a chapter that a resubmission lacks keeps its points and its failing run', async (t) => {
  const onTime = createFolderWith({
    'eve_4001_90001_01-roles.ts': passing(2),
    'eve_4001_90002_02-terms.ts': passing(1),
    'zoe_4002_90003_01-roles.ts': passing(99),
  });
  const late = createFolderWith({ 'eve_LATE_4001_90009_02-terms.ts': passing(3) });
  const ways = {
    'both downloads': [[onTime, late]],
    'only the late download': [[onTime], [late, '--continue']],
  };

  for (const [way, gradings] of Object.entries(ways)) {
    const { grade, out, readPassed } = createResults(...twoChapters);
    let output = '';
    for (const args of gradings) output = await grade(...args);

    t.equal(readPassed()[0], 2 + 3, way);
    t.match(output, /was passed over for 01-roles in favor of .* has no file for that part/);

    // "See this run: run graded/runs/eve/01-roles/failing.trace.jsonl". A long one has two lines.
    const report = readFileSync(join(out, 'eve_LATE_4001_90009_02-terms.txt'), 'utf8');
    const runs = new Set(report.match(/\S+\.trace\.jsonl/g));
    const runTexts = [...runs].map((run) => readFileSync(run, 'utf8')).sort();
    t.deepEqual(runTexts, [passing(2), passing(3)], way);
    t.notOk(existsSync(join(out, 'runs/eve_4001')), `${way}: the old folder of runs is gone`);
    t.match(await grade(onTime, late, '--continue'), /2 kept, 0 graded/, way);
  }
});

test('without the earlier work or its current result, the cell is empty until it is passed', async (t) => {
  const onTime = createFolderWith({ 'eve/01-roles.ts': passing(2), 'eve/02-terms.ts': passing(1) });
  const late = createFolderWith({ 'eve/02-terms.ts': passing(3) });
  const waysToLoseResult = {
    'the stored result is gone': (out) => rmSync(join(out, '.uploads'), { recursive: true }),
    'the row is from 0.15.0': (out) => {
      const [row] = JSON.parse(readFileSync(join(out, '.rows.json'), 'utf8'));
      writeFileSync(join(out, '.rows.json'), JSON.stringify([{ ...row, uploads: undefined }]));
      rmSync(join(out, '.uploads'), { recursive: true });
    },
    'the seed has changed': () => ['--seed', '2'],
  };

  for (const [why, loseResult] of Object.entries(waysToLoseResult)) {
    const { grade, out, readPassed } = createResults(...twoChapters);
    await grade(onTime);
    const flags = ['--continue', ...(loseResult(out) ?? [])];

    const output = await grade(late, ...flags);
    t.deepEqual(readPassed(), [null], why);
    t.match(output, /The earlier upload eve.* may count.* with all the downloads/);

    await grade(late, ...flags);
    t.deepEqual(readPassed(), [null], `${why}: a second try changes nothing`);

    await grade(onTime, late, ...flags);
    t.deepEqual(readPassed(), [2 + 3], why);
  }
});

test('a later upload that cannot be judged leaves the cell empty until it is repaired', async (t) => {
  const onTime = createFolderWith({ 'ada/exercise.ts': passing(3) });
  const cases = {
    'tied files': { 'ada/one.ts': passing(1), 'ada/mine.ts': passing(0) },
    'a better draft': { 'ada/exercise.ts': passing(0), 'ada/mine.ts': passing(1) },
    'an unreadable file': { 'ada/mine.ts': Buffer.from(passing(1), 'utf16le'), 'ada/a.md': '' },
  };

  for (const [why, files] of Object.entries(cases)) {
    const late = createFolderWith(files);
    const { grade, readPassed } = createResults();

    const output = await grade(onTime, late);
    t.deepEqual(readPassed(), [null], why);
    t.match(output, /could not be judged, and no earlier upload counts in its place/);

    await grade(onTime, '--continue');
    t.deepEqual(readPassed(), [null], `${why}: the earlier download alone changes nothing`);

    rmSync(join(late, 'ada/mine.ts'));
    await grade(onTime, late, '--continue');
    t.deepEqual(readPassed(), [why === 'tied files' ? 1 : 3], `${why}: repaired`);
  }
});

test('an earlier upload that cannot be judged matters only if it might count', async (t) => {
  const doubtful = createFolderWith({ 'ada/one.ts': passing(1), 'ada/two.ts': passing(2) });
  const { grade, readPassed } = createResults();

  await grade(doubtful, createFolderWith({ 'ada/exercise.ts': passing(1) }));
  t.deepEqual(readPassed(), [1]);

  await grade(doubtful, createFolderWith({ 'ada/exercise.ts': passing(0) }));
  t.deepEqual(readPassed(), [null]);
});

test('uploads in no known order each get a row, unless only one has work', async (t) => {
  const download = createFolderWith({
    'ada.js': passing(1),
    'ada.ts': passing(2),
    'bob.pdf': 'My report.',
    'bob.ts': passing(3),
  });
  const { grade, readPassed } = createResults();

  await grade(download);
  t.deepEqual(readPassed(), [1, 2, 3]);
  t.match(await grade(download, '--continue'), /3 kept, 0 graded/);

  rmSync(join(download, 'ada.js'));
  await grade(download, '--continue');
  t.deepEqual(readPassed(), [2, 3]);
});

test('the capstone is one piece of work, so no milestone comes from an earlier upload', async (t) => {
  const { grade, readPassed } = createResults('--chapter', 'capstone');
  const complete = createFolderWith({ 'ada/raft.ts': passing(99) });

  await grade(complete, createFolderWith({ 'ada/raft.ts': passing(1) }));
  // The first test of a milestone is its main goal. The fifth has two, and so doesn't count.
  t.deepEqual(readPassed(), [4]);

  const output = await grade(complete, createFolderWith({ 'ada/raft.ts': passing(0) }));
  t.match(output, /^ada +(\d+) \/ \1$/m);
  t.equal(output.match(/was passed over/g).length, 1);
});

test('with --exec, grading decides, too, and not the names of the files', async (t) => {
  const { grade, readPassed } = createResults('--exec', 'node node.js', '--allow-unsandboxed');
  const onTime = createFolderWith({ 'ada/node.js': passing(3), 'bob/node.js': passing(3) });
  const late = createFolderWith({ 'ada/node.js': passing(0), 'bob/program.txt': passing(1) });

  await grade(onTime, late);

  t.deepEqual(readPassed(), [3, 1]);
});

test('continuing tries an upload again that was passed over because it did not run', async (t) => {
  const { grade, readPassed } = createResults();
  const late = createFolderWith({ 'ada.ts': passing(1) });
  await grade(createFolderWith({ 'ada.ts': passing(3) }));

  const { restore } = t.capture(workers, 'run', async () => ({ stopped: 'A package is missing.' }));
  await grade(late, '--continue');
  restore();
  t.deepEqual(readPassed(), [3]);

  await grade(late, '--continue');
  t.deepEqual(readPassed(), [1]);
});

test("the reason for passing over an upload doesn't reveal a hidden test", async (t) => {
  const [{ name: first }] = listGradedTests(assignmentNamed('01-roles'));
  const downloads = [3, 0].map((count) => createFolderWith({ 'ada.ts': passing(count) }));
  const open = createResults();
  await open.grade(...downloads);

  const { run } = workers;
  t.capture(workers, 'run', async (job) => {
    const [result, ...others] = (await run(job)).results;
    return { results: [{ ...result, visibility: 'hidden' }, ...others] };
  });
  const hiding = createResults();
  await hiding.grade(...downloads);

  t.ok(open.readPage().includes(`It fails ${first}.`));
  t.notOk(hiding.readPage().includes(`It fails ${first}.`));
  t.match(hiding.readPage(), /was passed over/);
});

test('the stored result of an upload is deleted with its student', async (t) => {
  const { grade, out } = createResults();
  await grade(createFolderWith({ 'ada.ts': passing(1) }));
  const [adasResult] = readdirSync(join(out, '.uploads'));

  await grade(createFolderWith({ 'bob.ts': passing(1) }));

  t.notOk(existsSync(join(out, '.uploads', adasResult)));
});

// `grade --all --continue` reuses the results in its output folder, and must give what a fresh
// grading of everybody's latest work would give. A "download" is a folder or zip file of
// submissions, a "page" is one student's report, and a "row" is one student's stored result.
// Canvas names a file <student>_[LATE_]<student ID>_<attachment ID>_<original name>.

import fs, {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { crc32 } from 'node:zlib';
import test from 'tape';
import { isJunkFile } from '../../../../apps/grader/intake/items.ts';
import {
  listGradeChanges,
  describeGradeChanges,
} from '../../../../apps/grader/gradebook/grade-changes.ts';
import { ResultsFolder } from '../../../../apps/grader/gradebook/results-folder.ts';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { randomFrom } from '../../../../lib/cluster/random.ts';
import { packageRoot, readPackageFile } from '../../../../lib/files/root.ts';
import { isNightly, longTest } from '../../../tiers.ts';
import { gradeWithArguments } from '../../cli/solutions.ts';
import { copyReleasedFolder } from '../../database/folders.ts';
import { mockFs } from '../../../mock-fs.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';
import { olderWork, regex } from '../../../phrases.ts';

/**
 * Workers that run no node. Their verdict is a checksum of the seed, the course's helper.ts, and
 * the student's files, so a stale result differs from a fresh one. So may its points, because an
 * odd checksum passes the test `safety`. A first grading without --seed picks a random seed, so its
 * points vary from run to run. Every program passes `paper`, so the latest one counts.
 * counting-work.test.ts has the programs that pass no test.
 */
const checksumWorkers = Object.assign(new Workers(0), {
  async run({ kind, chapter, seed, submitted, suite }) {
    if (kind === 'types') return { mistakes: [] };

    const helper = suite && readFileSync(join(suite, '../../helper.ts'), 'utf8');
    const checksum = crc32(JSON.stringify([seed, helper, [...submitted.files.values()]]));
    const inputs = `inputs ${checksum}`;
    const result = { chapter, details: inputs, milliseconds: 0, verdict: inputs };
    const safetyStatus = checksum % 2 ? 'passed' : 'failed';
    return {
      results: [
        { ...result, id: `${chapter}/paper`, name: 'paper', status: 'passed' },
        { ...result, id: `${chapter}/safety`, name: 'safety', status: safetyStatus },
      ],
    };
  },
});

/** Runs `grade --all` on one download or a list of them, and returns what it prints. */
async function grade(downloads, out, ...flags) {
  const defaultChapter = flags.includes('--chapter') ? [] : ['--chapter', '1'];
  const args = [downloads, '--all', '--out', out, ...defaultChapter, ...flags].flat();
  const { text } = await gradeWithArguments(args, checksumWorkers);
  return text;
}

const code = (version) => `export const version = ${version};`;

const createEmptyFolder = () => createFolderWith({});

/** Creates a download with these files, which all have the same code. */
const createDownload = (...paths) =>
  createFolderWith(Object.fromEntries(paths.map((path) => [path, code(0)])));

const createZip = async (files) =>
  join(createFolderWith({ 'class.zip': await zipFiles(files) }), 'class.zip');

/** Copies the contents of these folders into one new folder. */
function copyTogether(...folders) {
  const copy = createEmptyFolder();
  for (const folder of folders) cpSync(folder, copy, { recursive: true });
  return copy;
}

const isPreviousSummary = (name) => name.startsWith('summary-previous-');

const readPreviousSummaries = (out) =>
  readdirSync(out)
    .filter(isPreviousSummary)
    .map((name) => readFileSync(join(out, name), 'utf8'));

/** Reads the pages and gradebooks, by file name, except hidden files and previous summaries. */
const readResults = (out) =>
  Object.fromEntries(
    readdirSync(out)
      .filter((name) => /^[^.].*\.(txt|html|xml|csv)$/.test(name) && !isPreviousSummary(name))
      .map((name) => [name, readFileSync(join(out, name), 'utf8')]),
  );

const listPages = (out) =>
  readdirSync(out).filter((name) => name.endsWith('.html') && !isJunkFile({ name }));

/** Matches the notice that a file was moved aside, whether it is an edited file or the summary. */
const movedFileNotice = / is now | was renamed to /;

const formatPoints = (safety) =>
  JSON.stringify({ '01-roles': { 'leader-crashes': 1, recovery: 1, paper: 1, safety, own: 1 } });

/** Creates a course with one test of its own, which imports a helper and a package. */
const createCourse = () =>
  createFolderWith({
    'points.json': formatPoints(1),
    'helper.ts': code(0),
    'node_modules/shared/index.js': "require('./inner.js');",
    'node_modules/shared/inner.js': '',
    '01-roles/course.ts': `import test from 'tape'; import '../helper.ts'; import 'shared';
      import { underTest } from 'raft-notebook'; test('own', async (t) => t.ok(underTest(1).start()));`,
  });

/**
 * Runs a grading as if its process were killed after it has renamed or deleted `maxChanges` files:
 * from then on, both operations throw. Returns false if the grading finished before that.
 */
async function killAfterChanges(t, maxChanges, runGrading) {
  let changesLeft = maxChanges;
  const isKilled = () => changesLeft < 0;

  const restorers = ['renameSync', 'rmSync'].map((name) => {
    const realFunction = fs[name];
    return mockFs(t, name, (path, argument) => {
      if (existsSync(path)) changesLeft--;
      if (isKilled()) throw new Error('killed');
      realFunction(path, argument);
    });
  });

  try {
    await runGrading();
  } catch (error) {
    if (!isKilled()) throw error;
  } finally {
    for (const restore of restorers) restore();
  }
  return isKilled();
}

const canvasStudents = ['ada_4001', 'bob_4002', 'cy_4003', 'di_4004'];

/** A class on Canvas whose work and settings change at random. Bob and Cy have handed in. */
class RandomClass {
  course = createCourse();
  flags = { '--course': this.course, '--chapter': '1', '--seed': '1', '--format': 'text' };
  /** A folder with the latest file of each student. */
  latestWork = createEmptyFolder();
  fileNameByStudent = new Map();
  /** A counter that makes attachment IDs and repaired code unique. */
  serial = 0;

  constructor(random) {
    this.random = random;
    this.handIn('bob_4002');
    this.handIn('cy_4003');
    /** All downloads so far, oldest first. */
    this.downloads = [copyTogether(this.latestWork)];
  }

  grade(downloads, out, ...moreFlags) {
    return grade(downloads, out, ...Object.entries(this.flags).flat(), ...moreFlags);
  }

  /**
   * Replaces a student's work, and returns a download with only the new file. Either the student
   * resubmits, which gives the file a new name, or an assistant repairs the file in place.
   */
  handIn(student) {
    const oldName = this.fileNameByStudent.get(student);
    const isRepair = oldName !== undefined && this.random.chance(0.5);
    this.serial++;
    const name = isRepair ? oldName : `${student}_${90_000 + this.serial}_exercise.ts`;
    // A resubmission has version 0, 1, or 2, and so may repeat earlier code. A repair never does.
    const text = code(isRepair ? this.serial + 2 : this.random.between(0, 2));

    if (oldName) rmSync(join(this.latestWork, oldName));
    writeFileSync(join(this.latestWork, name), text);
    this.fileNameByStudent.set(student, name);
    return createFolderWith({ [name]: text });
  }

  /** Gives one setting a random value, which may be the value that it has. */
  changeSetting() {
    const { random, course, flags } = this;
    const change = random.pick([
      () => writeFileSync(join(course, 'helper.ts'), code(random.between(0, 1))),
      () => writeFileSync(join(course, 'points.json'), formatPoints(random.between(1, 2))),
      () => (flags['--seed'] = random.pick(['1', '2'])),
      () => (flags['--chapter'] = random.pick(['1', '2'])),
      () => (flags['--format'] = random.pick(['text', 'junit'])),
    ]);
    change();
  }

  /** Returns a download without new work: an old download in some form. */
  createRedundantDownload(kind) {
    const { random, downloads } = this;
    const index = random.between(0, downloads.length - 1);
    if (kind === 'repeated') return downloads[index];
    if (kind === 'copied') return copyTogether(downloads[index]);
    if (kind === 'merged') return copyTogether(...downloads);

    const newPath = join(createEmptyFolder(), 'renamed');
    renameSync(downloads[index], newPath);
    downloads[index] = newPath;
    return newPath;
  }
}

const redundantKinds = ['repeated', 'copied', 'renamed', 'merged'];

/** Maps each student in canvas.csv to a grade such as `10 / 20`. */
function parseCanvasGrades(results) {
  // After the header come `"Points Possible","","",20` and rows such as `"ada",4001,"",10`.
  const lines = results['canvas.csv'].trim().split('\r\n');
  const [, pointsPossible, ...rows] = lines.map((line) => line.split(','));
  return new Map(
    rows.map(([name, , , points]) => [JSON.parse(name), `${points} / ${pointsPossible[3]}`]),
  );
}

function listStudentsWithNewGrade(oldResults, newResults) {
  const oldGrades = parseCanvasGrades(oldResults);
  const newGrades = parseCanvasGrades(newResults);
  return [...newGrades.keys()].filter((name) => oldGrades.get(name) !== newGrades.get(name));
}

/** Whether a killed grading has left gradebooks that are all old or all new, and lost no page. */
function isIntact(results, { before, expected }) {
  const gradebooks = Object.keys(results).filter((name) => name.endsWith('.csv'));
  const areGradebooksFrom = (grading) =>
    gradebooks.every((name) => results[name] === grading[name]);
  const hasPage = (files, student) => Object.keys(files).some((name) => name.startsWith(student));
  const hasLostPage = (student) => hasPage(before, student) && !hasPage(results, student);

  return [before, expected].some(areGradebooksFrom) && !canvasStudents.some(hasLostPage);
}

longTest(
  'after random changes and interruptions, continuing equals a fresh grading, and lists new grades',
  async (t) => {
    const outcomes = new Set();
    for (let seed = 1; seed <= (isNightly ? 8 : 2); seed++) {
      const random = randomFrom(seed);
      const randomClass = new RandomClass(random);
      const out = createEmptyFolder();
      await randomClass.grade(randomClass.downloads[0], out);

      for (let round = 1; round <= 10; round++) {
        const label = `seed ${seed}, round ${round}`;
        const before = readResults(out);
        const summariesBefore = readPreviousSummaries(out);

        // A setting may change, and one student hands in.
        if (random.chance(0.5)) randomClass.changeSetting();
        const lateDownload = randomClass.handIn(random.pick(canvasStudents));
        randomClass.downloads.push(lateDownload);

        // A fresh grading of everybody's latest work says what to expect.
        const fullDownload = copyTogether(randomClass.latestWork);
        const freshOut = createEmptyFolder();
        await randomClass.grade(fullDownload, freshOut);
        const expected = readResults(freshOut);

        // The teacher continues, usually with only the late download. After a change of settings,
        // the grader refuses that, because it must regrade everybody. Then they pass all downloads.
        let given = random.pick([lateDownload, lateDownload, fullDownload]);
        let output = '';
        const continueGrading = async () => {
          try {
            output = await randomClass.grade(given, out, '--continue');
          } catch (error) {
            if (!/out of date/.test(error.message)) throw error;
            outcomes.add('refused');
            t.deepEqual(readResults(out), before, `${label}: a refusal changes nothing`);

            given = randomClass.downloads;
            output = await randomClass.grade(given, out, '--continue');
          }
        };

        // If that grading is killed, the teacher runs it again.
        const wasKilled = await killAfterChanges(t, random.between(0, 30), continueGrading);
        outcomes.add(wasKilled ? 'killed' : 'finished');
        if (wasKilled) {
          t.ok(
            isIntact(readResults(out), { before, expected }),
            `${label}: the gradebooks are of one grading, and no result is lost`,
          );
          await continueGrading();
        }

        t.deepEqual(readResults(out), expected, label);

        const changed = listStudentsWithNewGrade(before, expected);
        // "  bob: 10 → 0, because the work changed. …"
        const listed = [...output.matchAll(/^ {2}(\w+): .* → /gm)].map(([, name]) => name);
        t.deepEqual(listed.sort(), changed.sort(), `${label}: the changes are listed`);

        const summaries = readPreviousSummaries(out);
        t.ok(
          changed.length > 0
            ? summaries.includes(before['summary.csv'])
            : summaries.length === summariesBefore.length,
          `${label}: the previous summary is kept if a grade changed`,
        );

        // Continuing with a download that has no new work changes nothing.
        const kind = redundantKinds[(seed + round) % redundantKinds.length];
        const redundantDownload = randomClass.createRedundantDownload(kind);
        const redundantOutput = await randomClass.grade(redundantDownload, out, '--continue');

        // "Results: 3 kept, 0 graded, 0 removed.\nNo grade changed."
        t.match(redundantOutput, /0 graded.*\nNo grade changed/);
        t.deepEqual(
          [readResults(out), readPreviousSummaries(out)],
          [expected, summaries],
          `${label}: the results and the previous summaries stay (${kind})`,
        );
      }
    }

    t.deepEqual([...outcomes].sort(), ['finished', 'killed', 'refused'], 'every path was taken');
  },
);

/** How Canvas, Moodle, Blackboard, and a plain folder name a file that is handed in on a day. */
const namingSchemes = [
  ({ name, id, day, file }) => `${name}_${id}_${90_000 + 10 * day + (id % 10)}_${file}`,
  ({ name, id, file }) => `${name}_${id}_assignsubmission_file/${file}`,
  ({ name, day, file }) => `HW_x_${name}_attempt_2026-10-0${day}-12-00-00_${file}`,
  ({ name, file }) => `${name}/${file}`,
];

/**
 * Creates one day's download. The student whose turn it is hands in work, and each other student
 * hands in work, a note, or nothing. `workByStudent` has the path and the text of each exercise.
 */
async function createRandomDownload(random, namingScheme, day) {
  const files = {};
  const workByStudent = {};
  for (const [index, name] of ['ada', 'bob', 'cy'].entries()) {
    const hasTurn = index === day % 3;
    if (!hasTurn && random.chance(0.4)) continue;

    const isNote = !hasTurn && random.chance(0.4);
    const file = isNote ? 'note.txt' : 'exercise.ts';
    const path = namingScheme({ name, id: 4001 + index, day, file });
    files[path] = code(random.between(0, 2));
    if (!isNote) workByStudent[name] = [path, files[path]];
  }

  const path = day === 2 ? await createZip(files) : createFolderWith(files);
  return { path, workByStudent };
}

/** Reads the rows that have points, each as a string with its files, points, and verdict. */
const readGradedRows = (out) =>
  new ResultsFolder(out, 'text').earlierRows
    .filter(({ points }) => points !== null)
    .map(({ originals, points, problem }) => JSON.stringify([originals, points, problem]));

longTest(
  "the last download that has a student's work counts, whatever was graded before",
  async (t) => {
    const seedCount = namingSchemes.length * (isNightly ? 3 : 1);
    for (let seed = 0; seed < seedCount; seed++) {
      const random = randomFrom(seed);
      const namingScheme = namingSchemes[seed % namingSchemes.length];
      const downloads = [];
      for (let day = 1; day <= 4; day++) {
        downloads.push(await createRandomDownload(random, namingScheme, day));
      }
      const allPaths = downloads.map(({ path }) => path);
      const out = createEmptyFolder();
      await grade(allPaths, out, '--seed', '1');

      for (let round = 1; round <= 4; round++) {
        const label = `seed ${seed}, round ${round}`;
        // One arbitrary download adds to the history in `out`.
        await grade(random.pick(downloads).path, out, '--continue');

        // The teacher lists a few downloads in any order, perhaps with repeats.
        const listed = Array.from({ length: random.between(2, 4) }, () => random.pick(downloads));
        const paths = listed.map(({ path }) => path);

        // In an empty folder, that equals a grading of only each student's last work in the list.
        const lastWork = Object.assign({}, ...listed.map(({ workByStudent }) => workByStudent));
        const lastWorkDownload = createFolderWith(Object.fromEntries(Object.values(lastWork)));
        const lastWorkOut = createEmptyFolder();
        const freshOut = createEmptyFolder();
        await grade(lastWorkDownload, lastWorkOut, '--seed', '1');
        await grade(paths, freshOut, '--seed', '1');

        const freshRows = readGradedRows(freshOut);
        t.deepEqual(freshRows, readGradedRows(lastWorkOut), label);

        // Continuing gives the same rows, even if it is killed once. It also keeps the row of a
        // student who has no work in the list.
        await killAfterChanges(t, random.between(0, 15), () => grade(paths, out, '--continue'));
        await grade(paths, out, '--continue');

        const continuedRows = readGradedRows(out);
        const missingRows = freshRows.filter((row) => !continuedRows.includes(row));
        t.deepEqual(
          [missingRows, continuedRows.length],
          [[], 3],
          `${label}: no fresh row is missing, and all three students have a row`,
        );

        const repeatedOutput = await grade(paths, out, '--continue');

        // "Results: 3 kept, 0 graded, 0 removed.\nNo grade changed."
        t.match(repeatedOutput, /3 kept, 0 graded.*\nNo grade changed/);
      }
    }
  },
);

test('Canvas downloads get a warning if they are listed newest first', async (t) => {
  const older = createDownload('bob_4002_90002_exercise.ts');
  const newer = createDownload('bob_4002_90004_exercise.ts');

  const newestFirst = await grade([newer, older], createEmptyFolder());
  const oldestFirst = await grade([older, newer], createEmptyFolder());

  // "The grade is based on bob_4002_90002_exercise.ts in …, but bob_4002_90004_exercise.ts in …
  // seems to be newer: … Check that you listed the downloads oldest first."
  t.match(newestFirst, /is based on .*90002.*, but .*90004.* listed the downloads oldest first/);
  t.doesNotMatch(oldestFirst, /listed the downloads oldest first/);
});

test('a download inside another download is refused', async (t) => {
  const outer = createDownload('ada.ts', 'late/bob.ts');

  const refusal = await grade([outer, join(outer, 'late')], createEmptyFolder()).catch(String);

  t.match(refusal, /late is inside the download/);
});

test("a teacher's edits of results are kept under new names, and their own files stay", async (t) => {
  const ada = 'ada_4001_90001_exercise';
  // The texts that must be in `out` at the end. The edited files are added below.
  const teacherFiles = { [`runs/${ada}/notes.md`]: 'Mine', [`${ada}.txt`]: 'Mine' };
  const download = createDownload(`${ada}.ts`);
  const out = createFolderWith(teacherFiles);
  const gradeInto = (folder) => grade(download, folder, '--format', 'gradescope', '--seed', '1');
  await gradeInto(out);
  const unedited = readResults(out);

  // Hidden files record what the grader wrote. It also accepts a copy of the folder without them.
  const copy = createEmptyFolder();
  cpSync(out, copy, { recursive: true, filter: (file) => !basename(file).startsWith('.') });
  const outputForCopy = await gradeInto(copy);
  t.match(outputForCopy, /Files to upload/, 'a copy without the hidden files');

  // The teacher edits three results. The next grading is killed after it has moved the page aside.
  const editedNames = ['summary.csv', 'canvas.csv', `${ada}.html`];
  for (const name of editedNames) appendFileSync(join(out, name), 'Mine');
  const wasKilled = await killAfterChanges(t, 6, () => gradeInto(out));
  t.ok(wasKilled, 'the grading makes more than 6 changes');
  t.ok(existsSync(join(out, `${ada}-previous-1.html`)), 'it is moved before the interruption');

  // The grading after that reports all three files, and writes them afresh.
  const output = await gradeInto(out);
  for (const name of editedNames) {
    const newName = name.replace('.', '-previous-1.');
    t.ok(output.includes(`${name} is now ${join(out, newName)}`), name);
    t.equal(readResults(out)[name], unedited[name], name);
    teacherFiles[newName] = `${unedited[name]}Mine`;
  }

  const repeatedOutput = await gradeInto(out);
  t.doesNotMatch(repeatedOutput, movedFileNotice, 'they are reported only once');

  // A second edit gets the next number, even in a grading that removes Ada.
  appendFileSync(join(out, `${ada}.html`), 'Mine');
  const outputWithoutAda = await grade(createDownload('bob.ts'), out, '--format', 'tap');
  t.match(outputWithoutAda, /exercise-previous-2\.html/);

  for (const [name, text] of Object.entries(teacherFiles)) {
    t.equal(readFileSync(join(out, name), 'utf8'), text, name);
  }
});

longTest('continuing results of 0.9.0 keeps their gradebooks and their column name', async (t) => {
  // These results have pages for Ada and Bob, and a failing run of Bob's earlier work.
  const out = copyReleasedFolder(t, 'c46c0178/class');
  const before = readResults(out);
  const downloads = [
    createDownload('ada_4001_90001_exercise.ts'),
    createDownload('bob_4002_90009_exercise.ts'),
  ];

  // That release didn't record what it wrote, so its gradebooks may have been edited.
  const firstOutput = await grade(downloads, out, '--continue');
  t.match(firstOutput, /might contain your edits/);
  t.equal(readResults(out)['canvas-previous-1.csv'], before['canvas.csv']);
  t.ok(readPreviousSummaries(out).includes(before['summary.csv']));
  t.deepEqual(
    [listPages(out).length, readdirSync(join(out, 'runs'))],
    [2, []],
    "each student has one page, and Bob's old run is deleted",
  );

  const secondOutput = await grade(downloads, out, '--continue');
  t.doesNotMatch(secondOutput, movedFileNotice, 'nothing is moved aside again');
  t.match(readResults(out)['canvas.csv'], /"Raft notebook"/, 'the column keeps its old name');

  await grade(downloads, out, '--chapter', '2');
  t.match(readResults(out)['canvas.csv'], /"Raft notebook: 02-terms"/, 'but only in chapter 1');
});

longTest('a result is graded again only if its work, page, or settings change', async (t) => {
  const download = createDownload('ada.ts', 'bob/exercise.ts', 'eve.pdf');
  const out = createEmptyFolder();
  const course = createCourse();
  // There is no --seed, so a result is kept only if the first grading's seed is reused.
  const continueGrading = (...flags) =>
    grade(download, out, '--continue', '--course', course, ...flags);

  const first = await continueGrading();
  t.match(first, /Results: 0 kept, 3 graded, 0 removed/);

  const unchanged = await continueGrading();
  t.match(unchanged, /2 kept, 1 graded/, 'Eve has no grade, so she is tried again each time');

  writeFileSync(join(download, 'bob/util.ts'), '');
  const withNewFile = await continueGrading();
  t.match(withNewFile, /1 kept, 2 graded/, 'Bob has another file');

  rmSync(join(out, 'ada.html'));
  const withoutPage = await continueGrading();
  t.match(withoutPage, /1 kept, 2 graded/, "Ada's page is missing");

  cpSync(join(course, '01-roles'), join(course, '02-terms'), { recursive: true });
  const withNextChapter = await continueGrading();
  t.match(withNextChapter, /2 kept, 1 graded/, "next week's tests don't count");

  writeFileSync(join(course, 'node_modules/shared/inner.js'), '// Changed');
  const withChangedPackage = await continueGrading();
  t.match(withChangedPackage, /0 kept, 3 graded/, 'a package that the course imports has changed');

  const withOtherFlag = await continueGrading('--skip-types');
  t.match(withOtherFlag, /0 kept, 3 graded/, 'a flag has changed');
});

test("a late submission replaces its own student's page, and nobody else's", async (t) => {
  const blackboardName = (user, day) => `HW 3_${user}_attempt_2026-10-0${day}-12-00-00_exercise`;
  const cases = [
    {
      why: 'a folder replaces an archive of the same name',
      onTime: ['ada.ts', 'eve.rar'],
      late: 'eve/exercise.ts',
      pages: ['ada', 'eve'],
    },
    {
      why: 'two students stay apart, although both names become a_b',
      onTime: ['a+b.ts', 'eve.ts'],
      late: 'a=b.ts',
      pages: ['a_b-2', 'a_b', 'eve'],
    },
    {
      why: 'the names only look like those of Canvas user 425',
      onTime: ['cs_425_3_ann.ts', 'cs_425_3_bob.ts'],
      late: 'cs_425_3_cy.ts',
      pages: ['cs_425_3_ann', 'cs_425_3_bob', 'cs_425_3_cy'],
    },
    {
      why: 'j_doe is not doe',
      onTime: [`${blackboardName('doe', 1)}.ts`, `${blackboardName('j_doe', 1)}.ts`],
      late: `${blackboardName('j_doe', 2)}.ts`,
      pages: [blackboardName('doe', 1), blackboardName('j_doe', 2)],
    },
  ];

  for (const { why, onTime, late, pages } of cases) {
    const out = createEmptyFolder();
    await grade(createDownload(...onTime), out);

    await grade(createDownload(late), out, '--continue');

    const expectedFiles = pages.map((name) => `${name}.html`);
    t.deepEqual(listPages(out), expectedFiles, why);
    t.notOk(existsSync(join(out, 'canvas.csv')), 'no name is taken for one from Canvas');
  }
});

longTest('replaced work counts again only if it is listed last or is renamed', async (t) => {
  const original = createDownload('ada.ts', 'bob/exercise.ts');
  // The zip file below lacks this empty folder, and must still be recognized as the same work.
  mkdirSync(join(original, 'bob/empty'));
  const repair = createFolderWith({ 'bob/exercise.ts': code(1) });
  const out = createEmptyFolder();
  await grade(original, out);
  await grade(repair, out, '--continue');
  const repairedResults = readResults(out);

  const zippedOriginal = await createZip({ 'ada.ts': code(0), 'bob/exercise.ts': code(0) });
  for (const download of [original, zippedOriginal]) {
    const output = await grade(download, out, '--continue');

    t.match(output, regex`Left out:\n {2}bob: ${olderWork} another version`);
    t.deepEqual(readResults(out), repairedResults);
  }

  const listedLast = await grade([repair, original], copyTogether(out), '--continue');
  t.match(listedLast, /Now graded: bob\n/, 'listed last');

  const renamed = await grade(createDownload('bob/exercise-1.ts'), out, '--continue');
  t.match(renamed, /Now graded: bob\n/, 'the old code under a new file name');
});

longTest('if old and new work are copied into one folder, only the new work counts', async (t) => {
  // Without LATE_, Bob's old and new files look like a single submission. With it, like two.
  for (const name of ['bob_4002_90004_exercise-1.ts', 'bob_LATE_4002_90004_exercise-1.ts']) {
    const onTime = createDownload('ada_4001_90001_exercise.ts', 'bob_4002_90002_exercise.ts');
    const late = createFolderWith({ [name]: code(1) });
    const onlyLatest = copyTogether(createDownload('ada_4001_90001_exercise.ts'), late);
    const out = createEmptyFolder();
    const freshOut = createEmptyFolder();
    await grade(onTime, out, '--seed', '1');
    await grade(late, out, '--continue');

    // With another seed, everybody is graded again.
    await grade(copyTogether(onTime, late), out, '--continue', '--seed', '2');
    await grade(onlyLatest, freshOut, '--seed', '2');

    t.deepEqual(readResults(out), readResults(freshOut), name);
  }
});

test('if a student has handed in no work at all, continuing equals a fresh grading', async (t) => {
  const blank = readPackageFile('chapters/01-roles/exercise.ts');
  const onTime = createFolderWith({ 'ada_4001_90001_exercise.ts': blank });
  const late = createFolderWith({ 'ada_LATE_4001_90009_exercise.ts': `// Sorry.\n${blank}` });
  const together = copyTogether(onTime, late);

  const freshOut = createEmptyFolder();
  await grade(late, freshOut, '--seed', '2');

  const cases = {
    'two downloads': { first: onTime, then: [onTime, late] },
    'a folder that has grown': { first: onTime, then: together },
    'the same folder again': { first: together, then: together },
  };
  for (const [name, { first, then }] of Object.entries(cases)) {
    const out = createEmptyFolder();
    await grade(first, out, '--seed', '1');
    // The new seed puts the earlier result out of date.
    await grade(then, out, '--continue', '--seed', '2');

    t.deepEqual(readResults(out), readResults(freshOut), name);
  }
});

test('the list of changes puts removed and lower grades first, and gives their causes', (t) => {
  // `contentHash` stands for the student's work, and `gradingHash` for the settings.
  const row = (name, points, changes = {}) => ({
    name,
    points,
    maxPoints: 30,
    originals: [`${name}.ts`],
    owner: name,
    contentHash: 'a',
    gradingHash: 'a',
    ...changes,
  });
  const before = ['ada', 'bob', 'cy', 'di', 'eve', 'flo', 'gus'].map((name) => row(name, 10));
  const after = [
    row('abe', 5),
    row('ada', 30, { contentHash: 'b', gradingHash: 'b' }),
    row('bob', 10, { contentHash: 'b' }),
    row('cy', 10, { maxPoints: 40, gradingHash: 'b' }),
    row('di', null, { maxPoints: null }),
    row('flo', 10, { gradingHash: 'b' }), // The same work and the same grade get no line.
    row('gus', 0, { contentHash: 'b' }),
  ];

  const description = describeGradeChanges(listGradeChanges(before, after));

  t.deepEqual(description.split('\n'), [
    'Grades that changed:',
    '  eve: 10 → removed, because none of the downloads has work from this student',
    '  di: 10 → no grade, although the work and the settings are the same',
    '  cy: 10 / 30 → 10 / 40, because the settings or the grader changed',
    '  gus: 10 → 0, because the work changed. Now graded: gus.ts',
    '  ada: 10 → 30, because the work changed, and so did the settings or the grader. Now graded: ada.ts',
    '  abe: no grade → 5. Now graded: abe.ts',
    'Grades that stayed the same:',
    '  bob: 10. Now graded: bob.ts',
    '',
  ]);
  t.end();
});

test('continuing with a new seed is refused, and names each file that it must regrade', async (t) => {
  const fileNames = [...'abcdefg'].map((name) => `${name}.ts`);
  const out = createEmptyFolder();
  await grade(createDownload(...fileNames), out, '--seed', '1');

  const late = createDownload('z.ts');
  const refusal = await grade(late, out, '--continue', '--seed', '2').catch(String);

  // "These submissions are missing:\n  a.ts\n  b.ts\n…"
  const indentedLines = refusal.match(/(?<=^ {2}).*/gm);
  t.deepEqual(indentedLines, fileNames);
});

test('without --continue, absent students are removed and named, and can be restored', async (t) => {
  // The student `rows` has a name like that of the grader's own .rows.json.
  const onTime = createDownload('ada.ts', 'rows.ts');
  const out = createEmptyFolder();
  await grade(onTime, out);

  const removal = await grade(createDownload('cy.ts'), out);

  // Results: 0 kept, 1 graded, 2 removed.
  // Grades that changed:
  //   ada: 10 → removed, because none of the downloads has work from this student
  //   rows: 0 → removed, because …
  t.match(removal, /1 graded, 2 removed\.\n.*\n {2}ada: \S+ → removed.*\n {2}rows: \S+ → removed/);
  t.deepEqual(listPages(out), ['cy.html']);

  const restoration = await grade([onTime, createDownload('cy.ts')], out, '--continue');

  t.match(restoration, /1 kept, 2 graded/);
});

test('results of 0.7.0 are out of date, so continuing needs all their submissions', async (t) => {
  const out = copyTogether(join(packageRoot, 'test/released/710965f8/class'));
  const before = readResults(out);
  const ada = 'ada_4001_90001_exercise.ts';
  const bob = 'bob_4002_90002_exercise.ts';

  const refusal = await grade(createDownload(bob), out, '--continue').catch(String);

  // "… are out of date: … These submissions are missing:\n  ada_4001_90001_exercise.ts\n"
  t.match(refusal, /out of date.*\n {2}ada_4001_90001_exercise\.ts\n/);
  t.deepEqual(readResults(out), before, 'a refusal changes nothing');

  const output = await grade(createDownload(ada, bob), out, '--continue');

  t.match(output, /0 kept, 2 graded, 0 removed/);
});

test('continuing results of 0.8.0 recognizes their students and reuses their seed', async (t) => {
  const out = copyTogether(join(packageRoot, 'test/released/37762a6f/class'));
  const resubmitted = createDownload('ada_4001_90003_exercise.ts', 'bob_4002_90004_exercise.ts');

  const output = await grade(resubmitted, out, '--continue');

  t.match(output, /0 kept, 2 graded, 0 removed/);
  t.deepEqual(listPages(out), ['ada_4001_90003_exercise.html', 'bob_4002_90004_exercise.html']);
  t.match(readResults(out)['summary.csv'], /,392387,/, 'the seed of the old summary.csv');
});

test('work that was replaced under 0.8.0 stays replaced', async (t) => {
  const oldWork = createDownload('bob.ts');
  const out = createEmptyFolder();
  const rowsFile = join(out, '.rows.json');
  const readBobsRow = () => JSON.parse(readFileSync(rowsFile, 'utf8'))[0];
  await grade(oldWork, out);
  const oldHash = readBobsRow().contentHash;
  await grade(createFolderWith({ 'bob.ts': code(1) }), out, '--continue');
  // Instead of `uploads`, 0.8.0 stored `seenIn`: the hash of the work in each download.
  const oldStyleRow = { ...readBobsRow(), uploads: undefined, seenIn: { '../old': oldHash } };
  writeFileSync(rowsFile, JSON.stringify([oldStyleRow]));

  const output = await grade(oldWork, out, '--continue');

  t.match(output, regex`bob\.ts: ${olderWork} another version`);
});

test('a results folder with a damaged .rows.json is refused', async (t) => {
  const textByDamage = {
    'no list': '{}',
    'a row that is no object': '[null]',
    'a name that leads out of the folder': '[{"name":".."}]',
    'an upload whose name leads out of the folder':
      '[{"name":"a","uploads":[{"name":"..","originals":[],"contentHash":""}]}]',
    'replaced work that is no object': '[{"name":"a","replaced":[1]}]',
  };

  for (const [damage, text] of Object.entries(textByDamage)) {
    const out = createFolderWith({ '.rows.json': text });

    const refusal = await grade(createDownload('ada.ts'), out).catch(String);

    t.match(refusal, /\.rows\.json is corrupted/, damage);
  }
});

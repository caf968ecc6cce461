// `grade --all` takes downloads: folders or zip files with one entry for each student. A student's
// own project looks much the same, but its entries are not students. These tests check that no
// student is merged, invented, or counted twice without a warning, and that no teacher's file is
// lost.

import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { parseGradeChoice } from '../../../../apps/cli/grade/grade-choice.ts';
import { ResultsFolder } from '../../../../apps/grader/gradebook/results-folder.ts';
import { openClassDownload } from '../../../../apps/grader/intake/class-download.ts';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { gradeWithArguments } from '../../cli/solutions.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';
import { longTest } from '../../../tiers.ts';
import { olderWork } from '../../../phrases.ts';

/** Workers that run no node, because points are not the subject here. */
const idleWorkers = Object.assign(new Workers(0), { run: async () => ({ results: [] }) });

/** Runs `grade --all` with these arguments. Returns what it prints, or the error if it refuses. */
async function gradeClass(args, { out = createFolderWith({}), workers = idleWorkers } = {}) {
  const flags = ['--all', '--chapter', '1', '--seed', '1', '--skip-types', '--out', out];
  try {
    const { text } = await gradeWithArguments([...args, ...flags], workers);
    return text;
  } catch (error) {
    return String(error);
  }
}

/** Grades these downloads, and returns the names of the gradebook's rows. */
async function findStudents(...downloads) {
  const out = createFolderWith({});
  await gradeClass(downloads, { out });
  return new ResultsFolder(out, 'text').earlierRows.map(({ name }) => name);
}

const nodeSource = 'export const init = () => ({}); export const step = (state) => ({ state });';

/** Files with these paths, each of which contains a node. */
const nodeFiles = (...paths) => Object.fromEntries(paths.map((path) => [path, nodeSource]));

/** Saves the bytes of a zip file, and returns its path. */
const saveZip = (bytes) => join(createFolderWith({ 'late.zip': bytes }), 'late.zip');

const zipOfNodes = async (...paths) => saveZip(await zipFiles(nodeFiles(...paths)));

/** The places where a student's project may keep its exercise. */
const exercisePaths = ['chapters/01-roles/exercise.ts', 'src/exercise.ts', 'exercise.ts'];

const zipProject = (exercisePath) =>
  zipFiles({ [exercisePath]: nodeSource, 'util.ts': '', 'package.json': '{}' });

/** A folder with two projects: the folder `ada`, and `bob.zip`. */
const folderOfProjects = async (exercisePath) =>
  createFolderWith({
    ...nodeFiles(`ada/${exercisePath}`),
    'bob.zip': await zipProject(exercisePath),
  });

longTest('two projects are refused as downloads, and the suggested command works', async (t) => {
  for (const exercisePath of exercisePaths) {
    const folder = await folderOfProjects(exercisePath);

    const refusal = await gradeClass([join(folder, 'ada'), join(folder, 'bob.zip')]);

    // The refusal ends with a command such as `npx raft-notebook grade /tmp/projects --all`.
    const suggestedPath = /grade (?:-- )?['"]?(.*?)['"]? --all$/.exec(refusal)?.[1];
    const students = suggestedPath ? await findStudents(suggestedPath) : refusal;
    t.deepEqual(students, ['ada', 'bob'], exercisePath);
  }
});

longTest(
  'one of two projects is refused as a download, but graded in its own folder',
  async (t) => {
    for (const exercisePath of exercisePaths) {
      const sharedFolder = await folderOfProjects(exercisePath);
      const ownFolder = createFolderWith({ 'bob.zip': await zipProject(exercisePath) });

      const refusal = await gradeClass([join(sharedFolder, 'bob.zip')]);
      const students = await findStudents(ownFolder);

      // It can't suggest the folder around bob.zip, because that would grade ada, too.
      t.match(refusal, /Move the project into a folder/, exercisePath);
      t.deepEqual(students, ['bob'], exercisePath);
    }
  },
);

longTest(
  "a zip file with a single student is a download if the student's name is in it",
  async (t) => {
    for (const path of ['bob/src/exercise.ts', 'late/bob/raft.ts', 'hw/capstone/bob.ts']) {
      const download = await zipOfNodes(path);

      t.deepEqual(await findStudents(download), ['bob'], path);
    }
  },
);

longTest('an exercise.ts next to ada.ts is another student, not a sign of a project', async (t) => {
  const onTime = createFolderWith(nodeFiles('ada.ts', 'exercise.ts'));
  const late = createFolderWith(nodeFiles('exercise.ts'));
  const withEmptyFiles = createFolderWith({ 'ada.ts': '', 'exercise.ts': '' });

  t.deepEqual(await findStudents(onTime, late), ['ada', 'exercise']);
  t.deepEqual(await findStudents(withEmptyFiles), ['ada', 'exercise']);
});

longTest(
  'a folder src next to ada.ts gets a warning that it may be part of a project',
  async (t) => {
    const download = createFolderWith(nodeFiles('ada.ts', 'src/exercise.ts'));

    const output = await gradeClass([download]);

    t.match(output, /it is only part of a project/);
  },
);

test("a class in a language that we can't read still has a row for each student", async (t) => {
  const oneFileEach = createFolderWith({ 'ada.rb': '', 'bob.rb': '', 'node.py': '' });
  const inSharedFolder = await zipOfNodes('hw/capstone/ada.rb', 'hw/capstone/bob.rb');
  const onlyBob = await zipOfNodes('bob/src/log.rb', 'bob/src/vote.rb');

  t.equal((await findStudents(oneFileEach)).length, 3, 'each of three files is a student');
  t.equal((await findStudents(inSharedFolder)).length, 2, 'ada and bob are students');
  t.equal((await findStudents(onlyBob)).length, 1, "both files are bob's");
});

test("a folder with only node.py and run.sh is refused as one student's project", async (t) => {
  const project = createFolderWith({ 'node.py': '', 'run.sh': '' });

  const refusal = await gradeClass([project]);

  t.match(refusal, /a single student's project/);
});

/** Works in a folder with the downloads `capstone` and `late` until the test ends. */
function enterFolderWithCapstone(t) {
  const previous = process.cwd();
  process.chdir(createFolderWith(nodeFiles('capstone/ada.ts', 'late/cy.ts')));
  t.teardown(() => process.chdir(previous));
}

test('with --chapter capstone, the argument capstone means the folder of that name', (t) => {
  enterFolderWithCapstone(t);

  const choice = parseGradeChoice(['capstone', 'late'], { all: true, chapter: ['capstone'] });

  t.equal(choice.path, 'capstone');
  t.end();
});

test('without --chapter, a warning tells how to name a folder capstone, and its advice works', (t) => {
  enterFolderWithCapstone(t);
  const flags = { all: true, chapter: [] };

  // The warning says: "… replace that argument with `capstone ./capstone`"
  const firstTry = parseGradeChoice(['capstone', 'late'], flags);
  const [, advice] = firstTry.warning.match(/replace that argument with `(.*)`/);
  const { path, laterPaths, asked, warning } = parseGradeChoice(
    [...advice.split(' '), 'late'],
    flags,
  );

  t.deepEqual(
    [path, laterPaths, asked.isCapstone, warning],
    ['./capstone', ['late'], true, undefined],
    'both folders are graded as capstones, without a warning',
  );
  t.end();
});

/** A download from Gradescope with one submission, which these students handed in together. */
function gradescopeExport(submission, studentIds) {
  const submitters = studentIds.map((id) => `  - :sid: ${id}\n`).join('');
  return createFolderWith({
    [`${submission}/exercise.ts`]: nodeSource,
    'submission_metadata.yml': `${submission}:\n  :submitters:\n${submitters}`,
  });
}

longTest('two Gradescope submissions get a warning if they share a student', async (t) => {
  const alone = gradescopeExport('submission_1', [11]);
  const withSameStudent = gradescopeExport('submission_2', [11, 12]);
  const withSimilarId = gradescopeExport('submission_2', [111, 12]);

  const ifShared = await gradeClass([alone, withSameStudent]);
  const ifSimilar = await gradeClass([alone, withSimilarId]);

  t.match(ifShared, /is also an author of submission_2/);
  t.doesNotMatch(ifSimilar, /is also an author/);
});

longTest(
  'two Canvas groups get a warning if they have the same name, but different IDs',
  async (t) => {
    // Canvas names a file <group>_<ID of one member>_<ID of the file>_<original name>.
    const onTime = createFolderWith(
      nodeFiles('red_4007_90001_exercise.ts', 'blue_4003_90002_exercise.ts'),
    );
    const late = createFolderWith(nodeFiles('red_4002_90011_exercise.ts'));

    const output = await gradeClass([onTime, late]);

    // Each red row names the other: "… same name in Canvas as red_4007 …"
    const namesakes = output.match(/(?<=same name in Canvas as )[a-z]+_\d+/g);
    t.deepEqual(namesakes, ['red_4007', 'red_4002']);
  },
);

/**
 * Saves a zip file whose paths are these raw bytes, one for each character. Our zip library writes
 * UTF-8, so this zips placeholders of the same length, and then replaces them in the archive.
 */
async function zipWithRawPaths(paths) {
  const placeholders = paths.map((path, index) => `${index}`.padEnd(path.length, '#'));
  let archive = (await zipFiles(nodeFiles(...placeholders))).toString('latin1');
  for (const [index, path] of paths.entries()) {
    archive = archive.replaceAll(placeholders[index], path);
  }
  return saveZip(Buffer.from(archive, 'latin1'));
}

test('in a zip file, a backslash separates folders, unless it is half of a Big5 character', async (t) => {
  // In Big5, these are the names 許甲 and 許乙. The second byte of 許 is a backslash.
  const [first, second] = ['\xb3\\\xa5\xd2', '\xb3\\\xa4A'];
  // In code page 437, these are José and Übung.
  const [jose, ubung] = ['Jos\x82', '\x9abung'];
  const classesOfThree = {
    'Big5 folders': [`${first}/exercise.ts`, `${second}/exercise.ts`, 'cy/exercise.ts'],
    'Big5 files': [`${first}.ts`, `${second}.ts`, 'cyril.ts'],
    'Windows paths, with two files from José': [
      `${jose}\\exercise.ts`,
      `${jose}\\${ubung}.ts`,
      'bo\\exercise.ts',
      'cy\\exercise.ts',
    ],
  };

  for (const [label, paths] of Object.entries(classesOfThree)) {
    const { handedIn, close } = await openClassDownload(await zipWithRawPaths(paths), 'graded');
    close();

    t.equal(handedIn.length, 3, label);
  }
});

test("a teacher's files in the results folder survive, although they look like results", async (t) => {
  const teacherFiles = { 'ada.json': '{"score": 8}', 'ada.tap': 'TAP version 13\n' };
  const download = createFolderWith(nodeFiles('ada.ts'));
  const out = createFolderWith(teacherFiles);
  const readResult = (name) => readFileSync(join(out, name), 'utf8');

  await gradeClass([download], { out });

  const survivors = readdirSync(out).filter((name) => name in teacherFiles);
  t.deepEqual(survivors, ['ada.json', 'ada.tap']);

  // Now the grader has lost its list of the files that it wrote, and needs the name ada.json.
  rmSync(join(out, '.written'));
  const output = await gradeClass([download, '--format', 'gradescope'], { out });

  // "…/ada.json is now …/ada-previous-1.json"
  t.match(output, /ada\.json is now/);
  t.deepEqual(
    [readResult('ada-previous-1.json'), readResult('ada.tap')],
    [teacherFiles['ada.json'], teacherFiles['ada.tap']],
  );
});

longTest('--continue takes an edit for new work, but not what a build has written', async (t) => {
  const original = createFolderWith({ 'ada/node.c': 'old' });
  const resubmission = createFolderWith({ 'ada/node.c': 'late' });
  const out = createFolderWith({});
  const workers = new Workers(0);
  t.teardown(() => workers.stop());
  // The build changes the file `log` in the submission. Then it fails, so no program has to run.
  const commands = ['--exec', './a.out', '--build', 'echo x >> log && exit 1'];
  const flags = ['--continue', '--allow-unsandboxed', ...commands];
  const gradeAgain = (download) => gradeClass([download, ...flags], { out, workers });

  await gradeAgain(original);
  t.deepEqual(readdirSync(join(original, 'ada')), ['log', 'node.c'], 'the build adds a file');

  const afterBuild = await gradeAgain(original);
  // A failed build is always tried again. The output lists only new work as "Now graded".
  t.doesNotMatch(afterBuild, /Now graded/, 'the added file is not new work');

  const afterResubmission = await gradeAgain(resubmission);
  t.match(afterResubmission, /Now graded/, 'a resubmission is new work');

  const afterGoingBack = await gradeAgain(original);
  t.match(afterGoingBack, olderWork, 'the original is still recognized');

  writeFileSync(join(original, 'ada/node.c'), 'repaired');
  const afterEdit = await gradeAgain(original);
  t.match(afterEdit, /Now graded/, 'an edit is new work');
});

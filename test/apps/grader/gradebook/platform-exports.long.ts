// If a class's files come from Canvas or Moodle, `grade --all` writes two files to upload
// there: a CSV of grades, and a zip file of feedback pages. Work that could not be graded must get
// no grade in them, not even 0. Chapter 1 is worth 20 points, and an empty exercise earns 0.
// Canvas names a file <student>_[LATE_]<student ID>_<upload ID>_<original name>.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { unzip } from '../../../../apps/grader/intake/zip.ts';
import { runGradingJob } from '../../../../apps/grader/jobs/worker.ts';
import { answerJob, createStubWorkers, readSubmittedText } from '../../cli/stub-workers.ts';
import { gradeClass } from '../grade-class.ts';
import { createFolderWith } from '../handed-in.ts';
import { leftOutOfUpload, regex } from '../../../phrases.ts';

const solution = 'export const node = nodeFromRules();';

/** Only a file that is neither `solution` nor empty is really run. */
const workers = createStubWorkers((job) => {
  const text = readSubmittedText(job);
  if (text === solution) return answerJob(job);
  return text === '' ? { stopped: 'the file is empty' } : runGradingJob(job);
});

/** A results folder in which an earlier grading has left a file for Moodle. */
const createUsedResultsFolder = () =>
  createFolderWith({ '.rows.json': '[]', 'moodle.csv': 'of an earlier grading' });

/** Grades a download with these files. Returns the printed `text`, and access to the results. */
async function gradeDownload(files, out = createUsedResultsFolder()) {
  return {
    ...(await gradeClass(files, ['--chapter', '1', '--continue'], { workers, out })),
    has: (name) => existsSync(join(out, name)),
    async listZip(name) {
      const { folder } = await unzip(name, readFileSync(join(out, name)), 100);
      return folder.items();
    },
  };
}

const namesOf = (items) => items.map(({ name }) => name);

test('Canvas gets grades and pages for graded work, and the rest is listed to check', async (t) => {
  const result = await gradeDownload({
    // These two students can be graded. Doe's ID is long, and must not be rounded or reformatted.
    'doe_LATE_170000000000012_901_exercise.ts': solution,
    'doe_LATE_170000000000012_902_other.ts': 'export const unused = 1;',
    'roe_13_903_exercise.ts': 'throw new Error("only once");',
    // These four can't: a text entry, an unsupported archive, a PDF under the name of an exercise,
    // and an empty exercise next to an unsupported archive, which may have the real work.
    'poe_14_text.html': '<p>my code</p>',
    'moe_15_904_work.rar': '',
    'noe_16_905_exercise.ts': '%PDF-1.7',
    'loe_17_906_exercise.ts': '',
    'loe_17_907_work.7z': '',
  });

  // The files to upload have only Doe and Roe.
  t.deepEqual(result.read('canvas.csv').split('\r\n'), [
    '"Student","ID","Section","Raft notebook: 01-roles"',
    '"Points Possible","","",20',
    '"doe",170000000000012,"",20',
    '"roe",13,"",0',
    '',
  ]);
  t.deepEqual(namesOf(await result.listZip('canvas-feedback.zip')), [
    'doe_170000000000012_901_feedback.html',
    'roe_13_903_feedback.html',
  ]);

  // Each note begins with the submission's name, as in "loe_17: The archive work.7z cannot be …".
  const [, notesToCheck] = result.text.split('Please check:');
  for (const note of [
    /doe.*: The submission also includes other\.ts, which did not affect the grade/,
    /poe.*: This submission is a text entry/,
    // This note ends with "Keep the name, but use the extension .zip."
    /moe.*: The archive work\.rar cannot be opened.*use the extension \.zip\.\n/,
    /noe.*: exercise\.ts is a document/,
    /loe.*: The archive work\.7z cannot be opened/,
  ]) {
    t.match(notesToCheck, note);
  }

  // The summary's last column names the graded file, and Loe's points are blank:
  //   …,"graded file"
  //   "doe_LATE_170000000000012",20,20,…,"exercise.ts"
  //   "loe_17",,,,,"NOT GRADED: …
  t.match(result.read('summary.csv'), /"graded file"\r\n"doe.*,"exercise\.ts"\r\n"loe_17",,,/);

  const resultsOfMoe = ['html', 'txt'].map((type) => result.read(`moe_15_904_work.rar.${type}`));
  t.doesNotMatch(resultsOfMoe.join(''), /0 of/, 'ungraded work does not show "0 of 20 points"');

  // "<title>Roles: 0 of 20 points (roe)</title> … <p>Graded: <code>exercise.ts</code></p>"
  const pageOfRoe = result.read('roe_13_903_exercise.html');
  t.match(pageOfRoe, /<title>Roles: 0 of 20 points \(roe\)<.*Graded: <code>exercise\.ts/s);
  t.equal(pageOfRoe.split('only once').length, 2, 'the exception is shown once');

  t.notOk(
    result.isIncomplete || result.has('moodle.csv'),
    'the grading is complete, and the old moodle.csv is gone',
  );
});

// Moodle names a folder <student>_<participant ID>_assignsubmission_<kind of submission>.

test('Moodle gets a worksheet and a page for a graded file, but not for a text entry', async (t) => {
  const startMs = Date.now();

  const result = await gradeDownload({
    '=Zoë Doe_5_assignsubmission_file/exercise.ts': solution,
    'Al Roe_6_assignsubmission_onlinetext/onlinetext.html': '',
  });

  // The time has whole seconds, as in 2030-05-06T10:00:00Z, so it may be up to 1 s early.
  const worksheet = result.read('moodle.csv');
  const [time] = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ/.exec(worksheet) ?? [''];
  t.ok(Date.parse(time) > startMs - 1000 && Date.parse(time) <= Date.now(), 'the time of grading');
  // The apostrophe keeps a spreadsheet from taking the name for a formula.
  t.deepEqual(worksheet.split('\r\n'), [
    '"Identifier","Full name","Grade","Maximum Grade","Last modified (grade)"',
    `"Participant 5","'=Zoë Doe",20,20,"${time}"`,
    '',
  ]);

  const [page, ...otherPages] = await result.listZip('moodle-feedback.zip');
  t.deepEqual([page.name, otherPages], ['Zoë Doe_5_assignsubmission_file_feedback.html', []]);
  t.match(String(await page.read()), /20 of 20 points/);
});

test("Moodle gets no worksheet if even one folder's name is that of a group", async (t) => {
  // Moodle would mistake a group's ID for a student's. "Rafters" alone could be a student.
  for (const group of ['Default group', 'Group A_8', 'team3_8']) {
    const result = await gradeDownload({
      [`${group}_assignsubmission_file/exercise.ts`]: '',
      'Rafters_7_assignsubmission_file/exercise.ts': '',
    });

    t.match(result.text, /moodle\.csv was not written/, group);
    t.notOk(result.has('moodle.csv'), group);
  }
});

test('Canvas gets the later of two uploads, and no grade if the ID or work is unclear', async (t) => {
  const result = await gradeDownload({
    // Doe has uploaded twice.
    'doe_812_901_exercise.ts': '',
    'doe_LATE_812_902_exercise.ts': '',
    // This is from "lab" with the ID 800, or from "lab_800" with the ID 900. So it may compete with
    // the upload from Moe, whose ID is 800.
    'lab_800_900_903_exercise.ts': '',
    'moe_800_906_exercise.ts': '',
    // Poe has handed in no exercise, and Roe is an ordinary case.
    'poe_814_904_essay.pdf': '',
    'roe_813_905_exercise.ts': '',
  });

  const rowsBelowHeader = result.read('canvas.csv').split('\r\n').slice(2);
  t.deepEqual(rowsBelowHeader, ['"doe",812,"",0', '"roe",813,"",0', '']);
  t.deepEqual(namesOf(await result.listZip('canvas-feedback.zip')), [
    'doe_812_902_feedback.html',
    'roe_813_905_feedback.html',
  ]);

  for (const advice of [
    // "doe_812_901_exercise.ts in …: replaced by doe_LATE_812_902_exercise.ts in …"
    /doe_812_901.*: replaced by doe_LATE/,
    // "lab_800_900_903_exercise: The file name is ambiguous: … ID could be 800 or 900."
    /lab.*: The file name is ambiguous: .* 800 or 900\./,
    // "poe_814_904_essay.pdf: No exercise was found in …", and then how to enter 0 or grade again.
    /poe.*No exercise was found.*enter 0 .* after the other downloads/,
    // "… upload: lab_800_900_903_exercise, moe_800_906_exercise, poe_814_904_essay.pdf."
    regex`${leftOutOfUpload}: lab_800.*moe_800.*poe_814`,
  ]) {
    t.match(result.text, advice);
  }
});

test('canvas.csv is not written if the only submission has an ambiguous ID', async (t) => {
  const result = await gradeDownload({ 'lab_1_4001_90001_exercise.ts': '' });

  // "… the student's Canvas ID could be 1 or 4001. … canvas.csv was not written, because …"
  t.match(result.text, /1 or 4001.*canvas\.csv was not written/s);
  t.notOk(result.has('canvas.csv'));
});

test('with --continue, the grade of a resubmission replaces the earlier one', async (t) => {
  const first = await gradeDownload({ 'doe_12_901_exercise.ts': '', 'doe_12_902_util.ts': '' });
  // Canvas adds "-1" to the name of a file that is uploaded again.
  const resubmission = { 'doe_12_903_exercise-1.ts': solution, 'doe_12_904_util-1.ts': '' };

  const second = await gradeDownload(resubmission, first.out);

  t.match(second.read('canvas.csv'), /"doe",12,"",20/);
});

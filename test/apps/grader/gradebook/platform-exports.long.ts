// A download from Canvas or Moodle gets files for the way back, and who was not graded gets no grade.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { unzip } from '../../../../apps/grader/intake/zip.ts';
import { solutionText } from '../../cli/solutions.ts';
import { gradeBriefly } from '../../cli/short-gradings.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith } from '../handed-in.ts';

const solution = solutionText(chapterNamed('01-roles'));

async function grading(
  files,
  out = createFolderWith({ '.rows.json': '[]', 'moodle.csv': 'of an earlier grading' }),
) {
  const { text, isIncomplete } = await gradeBriefly(
    createFolderWith(files),
    '--all',
    '--chapter',
    '1',
    '--skip-types',
    '--continue',
    '--out',
    out,
  );
  const read = (name) => readFileSync(join(out, name), 'utf8');
  const packed = async (name) =>
    (await unzip(name, readFileSync(join(out, name)), 100)).folder.items();
  return { text, isIncomplete, out, read, packed };
}

test('Canvas gets the points and pages of those who were graded, and the others are to be checked', async (t) => {
  const { text, isIncomplete, out, read, packed } = await grading({
    'doe_LATE_170000000000012_901_exercise.ts': solution,
    'doe_LATE_170000000000012_902_other.ts': 'export const unused = 1;',
    'roe_13_903_exercise.ts': 'throw new Error("only once");',
    'poe_14_text.html': '<p>my code</p>',
    'moe_15_904_work.rar': '',
    'noe_16_905_exercise.ts': '%PDF-1.7',
    'loe_17_906_exercise.ts': '',
    'loe_17_907_work.7z': '',
  });
  t.deepEqual(read('canvas.csv').split('\r\n'), [
    '"Student","ID","Section","Raft notebook: 01-roles"',
    '"Points Possible","","",20',
    '"doe",170000000000012,"",20',
    '"roe",13,"",0',
    '',
  ]);
  t.deepEqual(
    (await packed('canvas-feedback.zip')).map(({ name }) => name),
    ['doe_170000000000012_901_feedback.html', 'roe_13_903_feedback.html'],
  );
  const [, toCheck] = text.split('Please check:');
  for (const says of [
    /doe.*: The submission also includes other\.ts, which did not affect the grade/,
    /poe.*: This submission is a text entry/,
    /moe.*: The archive work\.rar cannot be opened.*use the extension \.zip\.\n/,
    /noe.*: exercise\.ts is a document/,
    /loe.*: The archive work\.7z cannot be opened/,
  ])
    t.match(toCheck, says);
  t.match(read('summary.csv'), /"graded file"\r\n"doe.*,"exercise\.ts"\r\n"loe_17",,,/);
  t.doesNotMatch(read('moe_15_904_work.rar.html') + read('moe_15_904_work.rar.txt'), /0 of/);
  const page = read('roe_13_903_exercise.html');
  t.match(page, /<title>Roles: 0 of 20 points \(roe\)<.*Graded: <code>exercise\.ts/s);
  t.equal(page.split('only once').length, 2, 'an exception is shown once');
  t.notOk(isIncomplete || existsSync(join(out, 'moodle.csv')));
});

test('Moodle gets a grading worksheet in which names are text, unless the assignment is for groups', async (t) => {
  const startMs = Date.now();
  const { read, packed } = await grading({
    '=Zoë Doe_5_assignsubmission_file/exercise.ts': solution,
    'Al Roe_6_assignsubmission_onlinetext/onlinetext.html': '',
  });
  const [time] = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ/.exec(read('moodle.csv')) ?? [''];
  t.ok(Date.parse(time) > startMs - 1000 && Date.parse(time) <= Date.now(), 'the time of grading');
  t.deepEqual(read('moodle.csv').split('\r\n'), [
    '"Identifier","Full name","Grade","Maximum Grade","Last modified (grade)"',
    `"Participant 5","'=Zoë Doe",20,20,"${time}"`,
    '',
  ]);
  const [page, ...others] = await packed('moodle-feedback.zip');
  t.deepEqual([page.name, others], ['Zoë Doe_5_assignsubmission_file_feedback.html', []]);
  t.match(String(await page.read()), /20 of 20 points/);
  for (const group of ['Default group', 'Group A_8', 'team3_8']) {
    const groups = await grading({
      [`${group}_assignsubmission_file/exercise.ts`]: '',
      'Rafters_7_assignsubmission_file/exercise.ts': '',
    });
    t.match(groups.text, /moodle\.csv was not written/);
    t.notOk(existsSync(join(groups.out, 'moodle.csv')));
  }
});

test('of two submissions, the later counts; no grade is uploaded for an ambiguous name or no work; and each gets advice', async (t) => {
  const { text, read, packed } = await grading({
    'doe_812_901_exercise.ts': '',
    'doe_LATE_812_902_exercise.ts': '',
    'lab_800_900_903_exercise.ts': '',
    'moe_800_906_exercise.ts': '',
    'poe_814_904_essay.pdf': '',
    'roe_813_905_exercise.ts': '',
  });
  t.deepEqual(read('canvas.csv').split('\r\n').slice(2), ['"doe",812,"",0', '"roe",813,"",0', '']);
  t.deepEqual(
    (await packed('canvas-feedback.zip')).map(({ name }) => name),
    ['doe_812_902_feedback.html', 'roe_813_905_feedback.html'],
  );
  for (const says of [
    /The grader chose doe_LATE.* over doe_812_901/,
    /lab.*: The file name is ambiguous: .* 800 or 900\./,
    /poe.*No exercise was found.*enter 0 .* after the other downloads/,
    /not included in the files to upload: lab_800.*moe_800.*poe_814/,
  ])
    t.match(text, says);
  const alone = await grading({ 'lab_1_4001_90001_exercise.ts': '' });
  t.match(alone.text, /1 or 4001.*canvas\.csv was not written/s);
  t.notOk(existsSync(join(alone.out, 'canvas.csv')));
});

test('a grading that is continued does not keep the grade of a submission that was replaced', async (t) => {
  const { out } = await grading({ 'doe_12_901_exercise.ts': '', 'doe_12_902_util.ts': '' });
  const again = { 'doe_12_903_exercise-1.ts': solution, 'doe_12_904_util-1.ts': '' };
  t.match((await grading(again, out)).read('canvas.csv'), /"doe",12,"",20/);
});

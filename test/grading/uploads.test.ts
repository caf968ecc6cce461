// A download from Canvas or Moodle gets files for the way back, and who was not graded gets no grade.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { unzip } from '../../grading/intake/zip.ts';
import { graded, solutionText } from '../cli/solutions.ts';
import { chapterNamed } from '../support.ts';
import { holding } from './handed-in.ts';

const solution = solutionText(chapterNamed('01-roles'));

async function grading(files) {
  const out = holding({ 'moodle.csv': 'of an earlier grading' });
  const { text, isIncomplete } = await graded(
    holding(files),
    '--all',
    '--chapter',
    '1',
    '--skip-types',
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
    '"Student","ID","Section","Raft notebook"',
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
    /doe.*: The grade does not depend on other\.ts/,
    /poe.*: It is a text entry/,
    /moe.*: work\.rar cannot be opened.*in its place\.\n/,
    /noe.*: exercise\.ts is a document/,
    /loe.*: work\.7z cannot be opened/,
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
  const { read, packed } = await grading({
    '=Zoë Doe_5_assignsubmission_file/exercise.ts': solution,
    'Al Roe_6_assignsubmission_onlinetext/onlinetext.html': '',
  });
  t.deepEqual(read('moodle.csv').split('\r\n'), [
    '"Identifier","Full name","Grade","Maximum Grade","Last modified (grade)"',
    `"Participant 5","'=Zoë Doe",20,20,""`,
    '',
  ]);
  const [page, ...others] = await packed('moodle-feedback.zip');
  t.deepEqual([page.name, others], ['Zoë Doe_5_assignsubmission_file_feedback.html', []]);
  t.match(String(await page.read()), /20 of 20 points/);
  const groups = await grading({
    'Default group_assignsubmission_file/exercise.ts': '',
    'Team_7_assignsubmission_file/exercise.ts': '',
  });
  t.match(groups.text, /There is no .*moodle\.csv/);
  t.notOk(existsSync(join(groups.out, 'moodle.csv')));
});

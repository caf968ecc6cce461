// The download of a class is split into submissions, as each platform names them.

import { join } from 'node:path';
import test from 'tape';
import { openClassDownload } from '../../../../apps/grader/intake/class-download.ts';
import { formatSummaryCsv } from '../../../../apps/grader/gradebook/summary.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';

const empty = (...names) => Object.fromEntries(names.map((name) => [name, '']));

async function inZip(files) {
  const all = await openClassDownload(
    join(createFolderWith({ 'all.zip': await zipFiles(files) }), 'all.zip'),
    'graded',
  );
  all.close();
  return all;
}

const students = async (files) =>
  (await inZip(files)).handedIn.map(({ student, folder }) =>
    [
      student?.name,
      student?.id,
      student?.isLate && 'late',
      ...folder.items().map(({ name }) => name),
    ]
      .filter(Boolean)
      .join('|'),
  );

test('the files of one student stay together, and get their own names back', async (t) => {
  t.deepEqual(
    await students(
      empty(
        'doe_12_901_exercise.ts',
        'doe_12_902_util.ts',
        'roe_LATE_13_903_hw_3.zip',
        'poe_14_text.html',
      ),
    ),
    ['doe|12|exercise.ts|util.ts', 'poe|14|poe_14_text.html', 'roe|13|late|hw_3.zip'],
  );
  t.deepEqual(
    await students(
      empty('Zoë Doe_5_assignsubmission_file_/exercise.ts', 'Al Roe_6_assignsubmission_file_a.ts'),
    ),
    ['Al Roe|6|a.ts', 'Zoë Doe|5|exercise.ts'],
  );
  const attempt = (user, file) =>
    `${'Long title_'.repeat(8)}${user}_attempt_2026-10-01-12-00-00_${file}`;
  const blackboard = empty(attempt('j_doe', 'exercise.ts'), attempt('roe2', 'a.ts'));
  t.deepEqual(await students(blackboard), ['j_doe|j_doe|exercise.ts', 'roe2|roe2|a.ts']);
  const [{ name, originals }] = (await inZip(blackboard)).handedIn;
  t.deepEqual(
    [name, originals],
    ['j_doe_attempt_2026-10-01-12-00-00', [attempt('j_doe', 'exercise.ts')]],
  );
  const metadata =
    '---\nsubmission_7:\n  :submitters:\n  - :name: Jo Doe\n    :sid: 007\n  - :name: Al Roe\n    :email: al@example.com\n  :score: 3\n';
  t.deepEqual(
    await students({
      'assignment_1_export/submission_7/exercise.ts': '',
      'assignment_1_export/submission_metadata.yml': metadata,
    }),
    ['Jo Doe; Al Roe|007; al@example.com|exercise.ts'],
  );
});

test("ordinary names are not taken for Canvas's, and Moodle's default group is somebody", async (t) => {
  for (const names of [
    ['cs_425_03_ann.ts', 'cs_425_03_bo.ts'],
    ['cs_425_3_ann.ts', 'cs_425_3_bo.ts', 'ee_426_3_cy.ts', 'ee_426_3_di.ts'],
    ['hw_3_1001_ann.ts', 'hw_3_1002_bo.ts'],
    ['hw_3_1001_exercise.ts', 'hw_3_1002_exercise.ts'],
    ['ann_2026_10_exercise.ts', 'bo_2026_11_exercise.ts'],
  ])
    t.deepEqual(await students(empty(...names)), names);
  t.deepEqual(await students(empty('Default group_assignsubmission_file/exercise.ts')), [
    'Default group|exercise.ts',
  ]);
});

test("numbers in the name of a group or of a file are not taken for Canvas's IDs", async (t) => {
  const clear = { 'rafters_4002_90002_exercise.ts': 'rafters|4002|exercise.ts' };
  for (const expected of [
    { 'lab_1_4001_90001_exercise.ts': 'lab_1|4001|exercise.ts', ...clear },
    { '7_4001_90001_exercise.ts': '7|4001|exercise.ts', ...clear },
    { '_4001_90001_exercise.ts': '4001|exercise.ts', ...clear },
    { 'lab_1_4001_text.html': 'lab_1|4001|lab_1_4001_text.html', ...clear },
    { 'doe2_4001_90001_20261234_exercise.ts': 'doe2|4001|20261234_exercise.ts', ...clear },
    { 'lab_1_LATE_4001_90001_3_a.ts': 'lab_1|4001|late|3_a.ts' },
    { 'doe_12_901_Al_5_assignsubmission_file_a.ts': 'doe|12|Al_5_assignsubmission_file_a.ts' },
    {
      'team_1_4001_90001_voting.ts': 'team_1|4001|voting.ts',
      'team_2_4002_90002_voting.ts': 'team_2|4002|voting.ts',
    },
    { 'doe_12_901_3_a.ts': 'doe|12|3_a.ts', 'roe_13_902_3_a.ts': 'roe|13|3_a.ts' },
  ])
    t.deepEqual(await students(empty(...Object.keys(expected))), Object.values(expected));
  t.deepEqual(await students(empty('lab_1_41_91_raft.ts', 'lab_1_41_92_b.ts')), [
    'lab_1|41|raft.ts|b.ts',
  ]);
  t.deepEqual(await students(empty('doe_812_901_exercise.ts', 'doe_812_902_999_b.ts')), [
    'doe|812|exercise.ts|999_b.ts',
  ]);
});

test('a name from Canvas that the other names do not settle gets no ID', async (t) => {
  for (const names of [
    ['lab_1_4001_90001_exercise.ts'],
    ['lab_1_4001_90001_exercise.ts', 'raft_2_4002_90002_exercise.ts'],
    ['lab_1_4001_90001_exercise.ts', 'rafters_4002_5000_exercise.ts'],
  ]) {
    const [{ student }] = (await inZip(empty(...names))).handedIn;
    t.deepEqual([student.id, student.possibleIds], ['', ['1', '4001']]);
  }
  const old = empty('ben_4002_90002_91234_hw.ts', 'cat_104001_90001_exercise.ts');
  t.deepEqual((await inZip(old)).handedIn[0].student.possibleIds, ['4002', '90002']);
  const namesakes = empty('lee_11_91_555_a.ts', 'lee_12_92_556_a.ts', 'roe_13_93_557_a.ts');
  t.deepEqual(
    (await inZip(namesakes)).handedIn.map(({ student }) => student.id),
    ['', '', ''],
  );
});

test('everything is a submission or is listed, except for litter', async (t) => {
  const { handedIn, leftOut } = await inZip(
    empty(
      'all/ada/exercise.ts',
      'all/ben.pdf',
      'all/roster.csv',
      'all/.DS_Store',
      '__MACOSX/all/._ben.pdf',
    ),
  );
  t.deepEqual(
    handedIn.map(({ name }) => name),
    ['ada', 'ben.pdf'],
  );
  t.deepEqual(leftOut, [
    'roster.csv: it is not a source file, and its name does not identify a student',
  ]);
  t.match(
    await openClassDownload(createFolderWith(empty('readme.md')), 'graded').catch(String),
    /No submissions were found/,
  );
});

test('each result has a name of its own, which is still that of the student', async (t) => {
  const kept = ['Zoe\u0308', 'प्रिया', 'ณัฐ', '🦊'];
  const files = empty(
    'ada/exercise.ts',
    'ada.ts',
    'ADA.js',
    '=x.ts',
    `${'b'.repeat(200)}.ts`,
    ...kept.map((name) => `${name}/exercise.ts`),
  );
  const names = (await inZip(files)).handedIn.map(({ name }) => name);
  t.equal(new Set(names.map((name) => name.toLowerCase())).size, 9);
  t.deepEqual(names.filter((name) => !/^\w[\w.-]{0,60}$/.test(name)).sort(), kept.sort());
});

test('names stay text in a spreadsheet, and a row that was not graded has no points', (t) => {
  const line = (name) => [{ originals: [name] }, { name, points: null, seed: 1, problem: '' }];
  const csv = formatSummaryCsv(
    ['=1+1', '007', '3e5', '1-2', 'mar-3', '12345', 'Zoë "Z"'].map(line),
  );
  t.ok(csv.startsWith('\uFEFF"submission","points"'));
  t.deepEqual(
    csv
      .split('\r\n')
      .slice(1, -1)
      .map((row) => row.split(',,')[0]),
    [`"'=1+1"`, `"'007"`, `"'3e5"`, `"'1-2"`, `"'mar-3"`, '"12345"', '"Zoë ""Z"""'],
  );
  t.end();
});

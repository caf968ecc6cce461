// A "download" is a folder or zip file with the work of a whole class. These tests check how it is
// split into students' submissions, by the names that each course platform gives to files. Canvas
// is the hard case, since any part may have numbers in it:
// <student or group>_[LATE_]<user ID>_<attachment ID>_<original name>.

import { join } from 'node:path';
import test from 'tape';
import { openClassDownload } from '../../../../apps/grader/intake/class-download.ts';
import { formatSummaryCsv } from '../../../../apps/grader/gradebook/summary.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';

const emptyFiles = (...paths) => Object.fromEntries(paths.map((path) => [path, '']));

async function openZippedDownload(files) {
  const path = join(createFolderWith({ 'all.zip': await zipFiles(files) }), 'all.zip');
  const download = await openClassDownload(path, 'graded');
  download.close();
  return download;
}

/** Describes each submission as `student|ID|late|file|file…`, without the parts that it lacks. */
async function describeSubmissions(files) {
  const { handedIn } = await openZippedDownload(files);
  return handedIn.map(({ student, folder }) => {
    const fileNames = folder.items().map(({ name }) => name);
    const parts = [student?.name, student?.id, student?.isLate && 'late', ...fileNames];
    return parts.filter(Boolean).join('|');
  });
}

test("Canvas: a student's files stay together, and get their original names back", async (t) => {
  const files = emptyFiles(
    'doe_12_901_exercise.ts',
    'doe_12_902_util.ts',
    'roe_LATE_13_903_hw_3.zip',
    'poe_14_text.html', // Text that was typed into a form has no original name.
  );

  t.deepEqual(await describeSubmissions(files), [
    'doe|12|exercise.ts|util.ts',
    'poe|14|poe_14_text.html',
    'roe|13|late|hw_3.zip',
  ]);
});

test('Moodle: the student is read from the name of a folder or of a file', async (t) => {
  const files = emptyFiles(
    'Zoë Doe_5_assignsubmission_file_/exercise.ts',
    'Al Roe_6_assignsubmission_file_a.ts',
  );

  t.deepEqual(await describeSubmissions(files), ['Al Roe|6|a.ts', 'Zoë Doe|5|exercise.ts']);
});

test('Moodle: the default group is a student without an ID', async (t) => {
  const files = emptyFiles('Default group_assignsubmission_file/exercise.ts');

  t.deepEqual(await describeSubmissions(files), ['Default group|exercise.ts']);
});

test("Blackboard: the username is the ID, and a result's name drops the long title", async (t) => {
  const title = 'Long title_'.repeat(8);
  const fromDoe = `${title}j_doe_attempt_2026-10-01-12-00-00_exercise.ts`;
  const fromRoe = `${title}roe2_attempt_2026-10-01-12-00-00_a.ts`;
  const files = emptyFiles(fromDoe, fromRoe);

  const submissions = await describeSubmissions(files);
  const [doe] = (await openZippedDownload(files)).handedIn;

  t.deepEqual(submissions, ['j_doe|j_doe|exercise.ts', 'roe2|roe2|a.ts']);
  t.deepEqual([doe.name, doe.originals], ['j_doe_attempt_2026-10-01-12-00-00', [fromDoe]]);
});

test("Gradescope: a group's names and IDs, or else emails, come from the metadata", async (t) => {
  const metadata = `---
submission_7:
  :submitters:
  - :name: Jo Doe
    :sid: 007
  - :name: Al Roe
    :email: al@example.com
  :score: 3
`;
  const files = {
    'assignment_1_export/submission_7/exercise.ts': '',
    'assignment_1_export/submission_metadata.yml': metadata,
  };

  t.deepEqual(await describeSubmissions(files), ['Jo Doe; Al Roe|007; al@example.com|exercise.ts']);
});

test("ordinary names with numbers in them are not taken for Canvas's", async (t) => {
  const downloads = [
    ['cs_425_03_ann.ts', 'cs_425_03_bo.ts'],
    ['cs_425_3_ann.ts', 'cs_425_3_bo.ts', 'ee_426_3_cy.ts', 'ee_426_3_di.ts'],
    ['hw_3_1001_ann.ts', 'hw_3_1002_bo.ts'],
    ['hw_3_1001_exercise.ts', 'hw_3_1002_exercise.ts'],
    ['ann_2026_10_exercise.ts', 'bo_2026_11_exercise.ts'],
  ];

  for (const names of downloads) {
    const submissions = await describeSubmissions(emptyFiles(...names));

    t.deepEqual(
      submissions,
      names,
      'each file is a submission with no student, and keeps its name',
    );
  }
});

test("numbers in the name of a group or of a file are not taken for Canvas's IDs", async (t) => {
  // Each case maps the files of a download to the submissions that they must become.
  // This classmate's file can be read in only one way, and so shows what the class's IDs look like.
  const classmate = { 'rafters_4002_90002_exercise.ts': 'rafters|4002|exercise.ts' };
  const cases = [
    // The group's name ends in a number, is a number, or is empty.
    { 'lab_1_4001_90001_exercise.ts': 'lab_1|4001|exercise.ts', ...classmate },
    { '7_4001_90001_exercise.ts': '7|4001|exercise.ts', ...classmate },
    { '_4001_90001_exercise.ts': '4001|exercise.ts', ...classmate },
    // Typed text has no attachment ID.
    { 'lab_1_4001_text.html': 'lab_1|4001|lab_1_4001_text.html', ...classmate },
    // The original name begins with a number.
    { 'doe2_4001_90001_20261234_exercise.ts': 'doe2|4001|20261234_exercise.ts', ...classmate },
    // LATE shows where the group's name ends.
    { 'lab_1_LATE_4001_90001_3_a.ts': 'lab_1|4001|late|3_a.ts' },
    // The original name looks like one from Moodle.
    { 'doe_12_901_Al_5_assignsubmission_file_a.ts': 'doe|12|Al_5_assignsubmission_file_a.ts' },
    // It is unlikely that everybody is called `team`.
    {
      'team_1_4001_90001_voting.ts': 'team_1|4001|voting.ts',
      'team_2_4002_90002_voting.ts': 'team_2|4002|voting.ts',
    },
    // It is unlikely that everybody has the attachment ID 3.
    { 'doe_12_901_3_a.ts': 'doe|12|3_a.ts', 'roe_13_902_3_a.ts': 'roe|13|3_a.ts' },
  ];

  for (const submissionByFile of cases) {
    const submissions = await describeSubmissions(emptyFiles(...Object.keys(submissionByFile)));

    t.deepEqual(submissions, Object.values(submissionByFile));
  }
});

test("a student's second file shows which number is their Canvas ID", async (t) => {
  // Two files can't both have the attachment ID 41, so 41 is the user's ID.
  const fromGroup = emptyFiles('lab_1_41_91_raft.ts', 'lab_1_41_92_b.ts');
  // The first file can only be from user 812, so the second is not from user 902.
  const fromDoe = emptyFiles('doe_812_901_exercise.ts', 'doe_812_902_999_b.ts');

  t.deepEqual(await describeSubmissions(fromGroup), ['lab_1|41|raft.ts|b.ts']);
  t.deepEqual(await describeSubmissions(fromDoe), ['doe|812|exercise.ts|999_b.ts']);
});

test('if no classmate shows which number is the Canvas ID, both are listed as possible', async (t) => {
  // This is either user 1 called `lab`, or user 4001 in the group `lab_1`.
  const ambiguous = 'lab_1_4001_90001_exercise.ts';
  const downloads = {
    'no classmate': [ambiguous],
    'an equally ambiguous classmate': [ambiguous, 'raft_2_4002_90002_exercise.ts'],
    "a classmate's attachment ID is near 4001": [ambiguous, 'rafters_4002_5000_exercise.ts'],
  };

  for (const [label, names] of Object.entries(downloads)) {
    const [{ student }] = (await openZippedDownload(emptyFiles(...names))).handedIn;

    t.deepEqual([student.id, student.possibleIds], ['', ['1', '4001']], label);
  }
});

test("a possible Canvas ID is not ruled out for being far below a classmate's", async (t) => {
  // 90002 is nearer to Cat's 104001, but Ben may just have an old account.
  const files = emptyFiles('ben_4002_90002_91234_hw.ts', 'cat_104001_90001_exercise.ts');

  const [ben] = (await openZippedDownload(files)).handedIn;

  t.deepEqual(ben.student.possibleIds, ['4002', '90002']);
});

test('two students who may share a name settle no ambiguous Canvas ID', async (t) => {
  // These may be two students called Lee, or the groups `lee_11` and `lee_12`.
  const files = emptyFiles('lee_11_91_555_a.ts', 'lee_12_92_556_a.ts', 'roe_13_93_557_a.ts');

  const { handedIn } = await openZippedDownload(files);

  const ids = handedIn.map(({ student }) => student.id);
  t.deepEqual(ids, ['', '', '']);
});

test("each entry is a submission or is listed as left out, except for macOS's files", async (t) => {
  const files = emptyFiles(
    'all/ada/exercise.ts',
    'all/ben.pdf',
    'all/roster.csv',
    'all/.DS_Store',
    '__MACOSX/all/._ben.pdf',
  );

  const { handedIn, leftOut } = await openZippedDownload(files);

  const names = handedIn.map(({ name }) => name);
  t.deepEqual(names, ['ada', 'ben.pdf']);
  t.deepEqual(leftOut, [
    'roster.csv: it is not a source file, and its name does not identify a student',
  ]);
});

test('a download with only a readme is refused', async (t) => {
  const download = createFolderWith(emptyFiles('readme.md'));

  const refusal = await openClassDownload(download, 'graded').catch(String);

  t.match(refusal, /No submissions were found/);
});

test('each submission gets a unique, safe name, and names in any script stay intact', async (t) => {
  const nonAsciiNames = ['Zoe\u0308', 'प्रिया', 'ณัฐ', '🦊'];
  const files = emptyFiles(
    // These three would share a name on a disk that ignores case.
    'ada/exercise.ts',
    'ada.ts',
    'ADA.js',
    // One name looks like a formula, and one is too long.
    '=x.ts',
    `${'b'.repeat(200)}.ts`,
    ...nonAsciiNames.map((name) => `${name}/exercise.ts`),
  );

  const { handedIn } = await openZippedDownload(files);

  const names = handedIn.map(({ name }) => name);
  const distinctNames = new Set(names.map((name) => name.toLowerCase()));
  t.equal(distinctNames.size, 9, 'all nine names differ in more than case');

  const isShortAndPlain = (name) => /^\w[\w.-]{0,60}$/.test(name);
  const otherNames = names.filter((name) => !isShortAndPlain(name));
  t.deepEqual(otherNames.sort(), nonAsciiNames.sort());
});

test('in summary.csv, names stay text, and a submission without a grade has no points', (t) => {
  // A spreadsheet would read the first five as a formula, numbers, and dates.
  const names = ['=1+1', '007', '3e5', '1-2', 'mar-3', '12345', 'Zoë "Z"'];
  const entries = names.map((name) => [
    { originals: [name] },
    { name, points: null, seed: 1, problem: '' },
  ]);

  const csv = formatSummaryCsv(entries);

  t.ok(csv.startsWith('\uFEFF"submission","points"'), 'a byte order mark precedes the header');
  // The points come right after the name, so `,,` follows the name only if they are empty.
  const rows = csv.split('\r\n').slice(1, -1);
  const nameCells = rows.map((row) => row.split(',,')[0]);
  t.deepEqual(
    nameCells,
    [`"'=1+1"`, `"'007"`, `"'3e5"`, `"'1-2"`, `"'mar-3"`, '"12345"', '"Zoë ""Z"""'],
    'a leading apostrophe marks a cell as text',
  );
  t.end();
});

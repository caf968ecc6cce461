// Grading a class merges, invents, or doubles no student silently, and knows whose files are whose.

import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { parseGradeChoice } from '../../../../apps/cli/grade/grade-choice.ts';
import { ResultsFolder } from '../../../../apps/grader/gradebook/results-folder.ts';
import { openClassDownload } from '../../../../apps/grader/intake/class-download.ts';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { gradeWithArguments } from '../../cli/solutions.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';
import { longTest } from '../../../tiers.ts';

/** Stands in for the judge, which is not the subject here. */
const workers = Object.assign(new Workers(0), { run: async () => ({ results: [] }) });

const flags = ['--all', '--chapter', '1', '--seed', '1', '--skip-types'];
const grade = (words, out = createFolderWith({}), judge = workers) =>
  gradeWithArguments([...words, ...flags, '--out', out], judge).then(({ text }) => text, String);

async function studentsIn(...words) {
  const out = createFolderWith({});
  await grade(words, out);
  return new ResultsFolder(out, 'text').earlierRows.map(({ name }) => name);
}

const node = 'export const init = () => ({}); export const step = (state) => ({ state });';
const nodes = (...names) => Object.fromEntries(names.map((name) => [name, node]));
const saved = (zip) => join(createFolderWith({ 'late.zip': zip }), 'late.zip');

longTest(
  'projects are refused as downloads, and the command in the refusal grades each student',
  async (t) => {
    for (const file of ['chapters/01-roles/exercise.ts', 'src/exercise.ts', 'exercise.ts']) {
      const zip = await zipFiles({ [file]: node, 'util.ts': '', 'package.json': '{}' });
      const repos = createFolderWith({ ...nodes(`ada/${file}`), 'bob.zip': zip });
      const refusal = await grade(readdirSync(repos).map((name) => join(repos, name)));
      const [, path = ''] = /grade (?:-- )?['"]?(.*?)['"]? --all$/.exec(refusal) ?? [];
      t.deepEqual(path && (await studentsIn(path)), ['ada', 'bob'], file);
      t.match(await grade([join(repos, 'bob.zip')]), /Move the project into a folder/);
      const late = createFolderWith({});
      renameSync(join(repos, 'bob.zip'), join(late, 'bob.zip'));
      t.deepEqual(await studentsIn(late), ['bob']);
    }
  },
);

longTest(
  "one student's named folder is a download, and so is a class with a project's names",
  async (t) => {
    for (const file of ['bob/src/exercise.ts', 'late/bob/raft.ts', 'hw/capstone/bob.ts'])
      t.deepEqual(await studentsIn(saved(await zipFiles(nodes(file)))), ['bob'], file);
    const downloads = [nodes('ada.ts', 'exercise.ts'), nodes('exercise.ts')].map(createFolderWith);
    t.deepEqual(await studentsIn(...downloads), ['ada', 'exercise']);
    const withoutNodes = createFolderWith({ 'ada.ts': '', 'exercise.ts': '' });
    t.deepEqual(await studentsIn(withoutNodes), ['ada', 'exercise']);
    t.match(
      await grade([createFolderWith(nodes('ada.ts', 'src/exercise.ts'))]),
      /it is only part of a project/,
    );
  },
);

test("a class in a language that we can't read is not taken for one project", async (t) => {
  const scripts = { 'ada.rb': '', 'bob.rb': '' };
  t.equal((await studentsIn(createFolderWith({ ...scripts, 'node.py': '' }))).length, 3);
  for (const [paths, count] of [
    [['hw/capstone/ada.rb', 'hw/capstone/bob.rb'], 2],
    [['bob/src/log.rb', 'bob/src/vote.rb'], 1],
  ])
    t.equal((await studentsIn(saved(await zipFiles(nodes(...paths))))).length, count, paths[0]);
  t.match(
    await grade([createFolderWith({ 'node.py': '', 'run.sh': '' })]),
    /a single student's project/,
  );
});

test('a download named capstone is graded, or the teacher is told how to name it', (t) => {
  const home = process.cwd();
  process.chdir(createFolderWith(nodes('capstone/ada.ts', 'late/cy.ts')));
  t.teardown(() => process.chdir(home));
  const chosen = (words, ...chapter) => parseGradeChoice(words.split(' '), { all: true, chapter });
  t.equal(chosen('capstone late', 'capstone').path, 'capstone');
  const advice = chosen('capstone late').warning?.match(/replace that argument with `(.*)`/)?.[1];
  const { path, laterPaths, asked, warning } = chosen(`${advice} late`);
  t.deepEqual(
    [path, laterPaths, asked.isCapstone, warning],
    ['./capstone', ['late'], true, undefined],
  );
  t.end();
});

longTest('rows that share a student or a group are flagged', async (t) => {
  const exported = (folder, ...ids) =>
    createFolderWith({
      [`${folder}/exercise.ts`]: node,
      'submission_metadata.yml': `${folder}:\n  :submitters:\n${ids.map((id) => `  - :sid: ${id}\n`).join('')}`,
    });
  const alone = exported('submission_1', 11);
  t.match(
    await grade([alone, exported('submission_2', 11, 12)]),
    /is also an author of submission_2/,
  );
  t.doesNotMatch(await grade([alone, exported('submission_2', 111, 12)]), /is also an author/);
  const groups = [
    nodes('red_4007_90001_exercise.ts', 'blue_4003_90002_exercise.ts'),
    nodes('red_4002_90011_exercise.ts'),
  ];
  const text = await grade(groups.map(createFolderWith));
  t.deepEqual(text.match(/(?<=same name in Canvas as )[a-z]+_\d+/g), ['red_4007', 'red_4002']);
});

test('half of a Big5 character separates no folders, but a real backslash does', async (t) => {
  for (const names of [
    ['\xb3\\\xa5\xd2/exercise.ts', '\xb3\\\xa4A/exercise.ts', 'cy/exercise.ts'],
    ['\xb3\\\xa5\xd2.ts', '\xb3\\\xa4A.ts', 'cyril.ts'],
    ['Jos\x82\\exercise.ts', 'Jos\x82\\\x9abung.ts', 'bo\\exercise.ts', 'cy\\exercise.ts'],
  ]) {
    const standIns = names.map((name, index) => `${index}`.padEnd(name.length, '#'));
    let zip = (await zipFiles(nodes(...standIns))).toString('latin1');
    for (const [index, name] of names.entries()) zip = zip.replaceAll(standIns[index], name);
    const { handedIn, close } = await openClassDownload(
      saved(Buffer.from(zip, 'latin1')),
      'graded',
    );
    close();
    t.equal(handedIn.length, 3);
  }
});

test("a teacher's files stay although they look like results, also in a folder without our list", async (t) => {
  const own = { 'ada.json': '{"score": 8}', 'ada.tap': 'TAP version 13\n' };
  const [download, out] = [createFolderWith(nodes('ada.ts')), createFolderWith(own)];
  await grade([download], out);
  t.deepEqual(
    readdirSync(out).filter((name) => name in own),
    Object.keys(own),
  );
  rmSync(join(out, '.written'));
  t.match(await grade([download, '--format', 'gradescope'], out), /ada\.json is now/);
  const kept = ['ada-previous-1.json', 'ada.tap'].map((name) =>
    readFileSync(join(out, name), 'utf8'),
  );
  t.deepEqual(kept, Object.values(own));
});

longTest('what a build writes does not make old work look new, but an edit does', async (t) => {
  const [old, late] = ['old', 'late'].map((text) => createFolderWith({ 'ada/node.c': text }));
  const [out, judge] = [createFolderWith({}), new Workers(0)];
  t.teardown(() => judge.stop());
  const again = (download) =>
    grade(
      [download, '--continue', '--exec', './a.out', '--build', 'echo x >> log && exit 1'],
      out,
      judge,
    );
  await again(old);
  t.deepEqual(readdirSync(join(old, 'ada')), ['log', 'node.c']);
  t.match(await again(old), /1 kept, 0 graded/);
  t.match(await again(late), /0 kept, 1 graded/);
  t.match(await again(old), /this work was graded earlier/);
  writeFileSync(join(old, 'ada/node.c'), 'repaired');
  t.match(await again(old), /0 kept, 1 graded/);
});

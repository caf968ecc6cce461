// A teacher is told if work that doesn't count would earn more.

import { cpSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { randomFrom } from '../../../../lib/cluster/random.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { gradeWithArguments } from '../../cli/solutions.ts';
import { createFolderWith } from '../handed-in.ts';
import { longTest } from '../../../tiers.ts';

const tests = ['leader-crashes', 'recovery', 'paper', 'safety'];
const points = { '01-roles': Object.fromEntries(tests.map((name) => [name, 1])) };
const course = createFolderWith({ 'points.json': JSON.stringify(points) });
const node = (earns, draft = 0) => `export const node${draft} = nodeFromRules(); // earns ${earns}`;

async function grade(downloads, { out = createFolderWith({}), flags = ['--chapter', '1'] } = {}) {
  let gradings = 0;
  // Stands in for the judge, which is not the subject here: a program says how many tests it passes.
  const workers = Object.assign(new Workers(0), {
    async run({ chapter, submitted: { files = [] } }) {
      gradings++;
      const earns = Number(/earns (\d)/.exec(JSON.stringify([...files]))?.[1]);
      const result = { chapter, details: '', milliseconds: 0, verdict: '' };
      const results = tests.map((name, index) => {
        const status = index < earns ? 'passed' : 'failed';
        return { ...result, id: `${chapter}/${name}`, name, status };
      });
      return { results: chapter.startsWith('capstone') ? [] : results };
    },
  });
  const usual = ['--all', '--continue', '--skip-types', '--seed', '1', '--course', course];
  const { text } = await gradeWithArguments(
    [...downloads, ...usual, '--out', out, ...flags],
    workers,
  );
  return { text, gradings, out };
}

longTest(
  'with any resubmissions, backups, and order of downloads, a student has their best points, or is flagged with them',
  async (t) => {
    const random = randomFrom(1);
    const backups = ['chapters/01-roles/exercise-old.ts', 'notes/exercise.ts', 'mine.ts'];
    const downloads = [{}, {}, {}];
    const students = Array.from({ length: 12 }, (_, index) => {
      const name = `student${index}`;
      // With four versions, three are set aside, which is the bound.
      const versions = Array.from({ length: 4 }, () => random.between(0, 4));
      let best = 0;
      for (const files of downloads.filter((_, day) => day === index % 3 || random.chance(0.7)))
        for (const path of [
          'chapters/01-roles/exercise.ts',
          ...backups.filter(() => random.chance(0.2)),
        ]) {
          const draft = random.between(0, 3);
          files[`${name}/${path}`] = node(versions[draft], draft);
          best = Math.max(best, versions[draft]);
        }
      return { name, best };
    });
    const folders = downloads.map(createFolderWith);
    const out = createFolderWith({});
    const outcomes = new Set();
    for (const order of ['012', '210', '102', '021', '120', '201']) {
      const { text } = await grade(
        Array.from(order, (day) => folders[day]),
        { out },
      );
      const wrong = students.filter(({ name, best }) => {
        const has = Number(new RegExp(`^${name} +(\\d) /`, 'm').exec(text)[1]);
        const flag = new RegExp(`${name}: (Another version|The grader did not try) .*`).exec(
          text,
        )?.[0];
        outcomes.add(has === best);
        return has === best ? flag : !flag?.endsWith(`earns ${best}.`);
      });
      t.deepEqual(wrong, [], order);
    }
    t.equal(outcomes.size, 2);
  },
);

test('better work comes first and last in the output, is in no file, and counts once the teacher follows the advice', async (t) => {
  const [ada, bob] = ['Ada_101', 'Bob_102'].map((name) => `${name}_assignsubmission_file`);
  const mailed = createFolderWith({ [`${bob}/exercise.ts`]: node(4) });
  const later = createFolderWith({
    [`${ada}/exercise.ts`]: node(2),
    [`${ada}/exercise-fixed.ts`]: node(3),
    [`${bob}/exercise.ts`]: node(1),
  });
  const { text, out } = await grade([mailed, later]);
  t.match(
    text,
    /Please check:\n {2}Ada.* earns 2, but exercise-fixed.ts .* earns 3\.\n {2}Bob.* earns 1, .* earns 4\.\n {2}To make/,
  );
  t.match(text, /Files to upload.*\n.*would earn more points for Ada.* and Bob/);
  for (const file of readdirSync(out).filter((name) => /\.(csv|txt|html)$/.test(name)))
    t.notOk(/other version/i.test(readFileSync(join(out, file), 'utf8')), file);
  t.match(
    (await grade([mailed], { out })).text,
    /would earn more points for Ada.* and Bob/,
    'kept results',
  );

  const chosen = createFolderWith({});
  cpSync(join(mailed, bob), join(chosen, bob), { recursive: true });
  cpSync(join(later, ada), join(chosen, ada), { recursive: true });
  renameSync(join(chosen, ada, 'exercise-fixed.ts'), join(chosen, ada, 'exercise.ts'));
  const after = await grade([mailed, later, chosen], { out });
  t.match(after.text, /Ada.* 3 \/ 4\nBob.* 4 \/ 4/);
  t.doesNotMatch(after.text, /other version|another submission from/i);
});

test('a chapter that a late hand-in drops is flagged, and the advice brings it back', async (t) => {
  const flags = ['--chapter', '1', '--chapter', '2'];
  const first = { 'ada_4001_90001_01-roles.ts': node(1), 'bob_4002_90002_01-roles.ts': node(4) };
  const downloads = [first, { 'ada_LATE_4001_90011_02-terms.ts': node(4) }].map(createFolderWith);
  const { text } = await grade(downloads, { flags });
  t.match(
    text,
    /in 01-roles. The version that is currently used earns 0, .* earns 1\.\n {2}To make.*\n( {2}\d\. .*\n){4}.*must have LATE_, or none/,
  );
  const chosen = createFolderWith({ ...first, 'ada_4001_90011_02-terms.ts': node(4) });
  t.doesNotMatch(
    (await grade([...downloads, chosen], { flags })).text,
    /other version|another submission from/i,
  );
});

test('a fixed helper is tried with the exercise that imports it', async (t) => {
  const exercise = `import './helper.ts'; ${node('what its helper does')}`;
  const { text } = await grade([
    createFolderWith({
      'bob/exercise.ts': exercise,
      'bob/helper.ts': '// earns 1',
      'bob/helper (1).ts': '// earns 4',
    }),
  ]);
  t.match(text, /bob: .*helper \(1\).ts in place of helper.ts, earns 4/);
});

const importing = (path) => `import { quorum } from '${path}'; ${node('what its helper does')}`;

test('a forgotten helper that comes late is not merged, and counts once the teacher follows the advice', async (t) => {
  const first = {
    'ada_4001_90001_exercise.ts': node(4),
    'hal_4008_90008_exercise.ts': importing('./helpers.ts'),
  };
  const late = { 'hal_LATE_4008_90020_helpers.ts': 'export const quorum = 2; // earns 3' };
  const downloads = [first, late].map(createFolderWith);
  const { text, out } = await grade(downloads);
  t.match(
    text,
    /hal_.*: The grader did not try these other versions of this student's work: exercise.ts from hal_4008.*, together with helpers.ts from the submission that counts.* imports '.\/helpers.ts'/,
  );
  const gradedFiles = () =>
    /^"hal.*,"(.*)"/m.exec(readFileSync(join(out, 'summary.csv'), 'utf8'))[1];
  t.equal(gradedFiles(), 'helpers.ts');
  t.match(text, /Add any missing chapters or imported files.*\n.*\n.*must have LATE_, or none/);

  const both = createFolderWith({
    'hal_4008_90008_exercise.ts': first['hal_4008_90008_exercise.ts'],
    'hal_4008_90020_helpers.ts': late['hal_LATE_4008_90020_helpers.ts'],
  });
  const after = await grade([...downloads, both], { out });
  t.match(gradedFiles(), /^exercise.ts/);
  t.match(after.text, /^hal\S* +3 \/ 4/m);
  t.doesNotMatch(after.text, /together with|higher attachment ID/);
  t.match((await grade(downloads.toReversed())).text, /higher attachment ID/);
});

test('hand-ins are to be tried together only if one has a file that the other imports and lacks', async (t) => {
  const exercise = { 'hal/exercise.ts': importing('./helpers.ts') };
  const helper = { 'hal/helpers.ts': '// earns 1' };
  const fixed = { 'hal/exercise.ts': `${importing('./helpers.ts')} again` };
  const cases = [
    ['the exercise comes again without its helper', true, { ...exercise, ...helper }, fixed],
    ['the helper is renamed as a copy', true, exercise, { 'hal/helpers (1).ts': '' }],
    ['the late file is no work', true, exercise, { ...helper, 'hal/notes.ts': '' }],
    ['another file comes late', false, exercise, { 'hal/notes.ts': '' }],
    ['nothing imports the late file', false, { 'hal/exercise.ts': node(1) }, helper],
    ["it is another chapter's helper", false, exercise, { 'hal/02-terms/helpers.ts': '' }],
    ['the later hand-in is whole', false, exercise, { ...fixed, ...helper }],
  ];
  for (const [name, isAdvised, ...downloads] of cases) {
    const { text } = await grade(
      downloads.map((files) => createFolderWith({ 'ada/exercise.ts': node(4), ...files })),
    );
    t.equal(text.includes('together with'), isAdvised, name);
  }
});

test('three other versions are graded, once, and the rest are listed', async (t) => {
  const downloads = [0, 1, 2, 3, 4].map((draft) => createFolderWith({ 'ada.ts': node(1, draft) }));
  const first = await grade(downloads);
  const second = await grade(downloads, { out: first.out });
  t.deepEqual([first.gradings, second.gradings], [4, 0]);
  for (const { text } of [first, second])
    t.ok(
      text.includes(
        `did not try these other versions of this student's work: ada.ts from ada.ts in ${downloads[0]}. The grader tries at most 3`,
      ),
    );
});

test('full marks, identical copies, and our own files cost no grading', async (t) => {
  const solution = readPackageFile('chapters/01-roles/roles.ts');
  const download = createFolderWith({
    'ada/exercise.ts': node(4),
    'ada/exercise-old.ts': node(1),
    'bob/chapters/01-roles/exercise.ts': node(1),
    'bob/chapters/01-roles/roles.ts': solution,
    'bob/roles.ts': solution,
    'bob/copy.ts': node(1),
    'bob/capstone/raft.ts': node(4),
  });
  t.equal((await grade([download])).gradings, 2);
});

test('with --exec, other work is listed, and not run', async (t) => {
  const downloads = [{ 'ada/node.js': '1' }, { 'ada/node.js': '2', 'ada/node-1.js': '3' }];
  const flags = ['--chapter', '1', '--exec', 'node node.js'];
  const { text, gradings } = await grade(downloads.map(createFolderWith), { flags });
  t.match(
    text,
    /did not try these other versions of this student's work: node-1.js from the same submission; ada in .*With `--exec`/,
  );
  t.equal(gradings, 1);
});

test('an earlier Go program needs --allow-unsandboxed, and its parts are no other work', async (t) => {
  const inGo = createFolderWith({
    'ada/raft.go': 'package main\nfunc step() { vote() }',
    'ada/raft-2.go': 'package main\nfunc vote() {}',
    'ada/main.go': 'package main\nfunc main() { step() }',
  });
  const flags = ['--chapter', 'capstone'];
  const { text } = await grade([inGo, createFolderWith({ 'ada/raft.ts': node(0) })], { flags });
  t.match(
    text,
    /did not try these other versions of this student's work: raft.go from ada .*--allow-unsandboxed/,
  );
  t.doesNotMatch(text, /main\.go|raft-2/);
});

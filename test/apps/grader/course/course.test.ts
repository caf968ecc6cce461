// A course's own folder: its tests mean what they mean in tape, and its mistakes never become a grade.

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { loadCourse } from '../../../../apps/grader/course/course.ts';
import { gradeSubmission } from '../../../../apps/grader/grade.ts';
import { compileSuiteFile } from '../../../../apps/grader/course/suite-file.ts';
import { readClusterFile } from '../../../../apps/database/cluster-file.ts';
import { reportFormats } from '../../../../lib/grader/report/formats.ts';
import { buildPassingResult } from '../../../../lib/grader/report/results.ts';
import { paperTest, safetyTest } from '../../../../lib/grader/score/score.ts';
import { runSuite } from '../../../../lib/grader/suite.ts';
import { packageRoot, readPackageFile } from '../../../../lib/root.ts';
import { parseTrace } from '../../../../lib/trace/format.ts';
import { solutionText } from '../../cli/solutions.ts';
import { gradeBriefly } from '../../cli/short-gradings.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';
import { longTest } from '../../../tiers.ts';

const [roles, voting] = [chapterNamed('01-roles'), chapterNamed('03-voting')];
const suiteOf = (tests, chapter = 1) =>
  `import test from 'tape';\nimport { underTest } from 'raft-notebook';\nconst { start } = underTest(${chapter});\n${tests}`;
const resultsOf = async (text, chapter = roles, node = chapter.node) =>
  runSuite(
    chapter,
    await compileSuiteFile(join(createFolderWith({ 'course.ts': text }), 'course.ts')),
    node,
    1,
  );

longTest('async tests, plans, ends, and subtests mean what they mean in tape', async (t) => {
  const tests = `test('async', async (t) => { await null; t.equal(start().leaders().length, 99); });
    test('end', (t) => { t.pass(); t.end(); });
    test('late', (t) => { t.plan(1); setTimeout(() => t.fail('late'), 5); });
    test('too few', (t) => { t.plan(2); t.pass(); t.end(); });
    test('subtest', (t) => { t.test('inner', () => { throw new Error('inner'); }); });
    test('todo', (t) => { t.fail('later', { todo: true }); t.end(); });`;
  const exported = `export default (test, start) => { ${tests} };`;
  for (const text of [suiteOf(tests), `\n\n\n${exported}`]) {
    const results = await resultsOf(text);
    t.deepEqual(
      results.map(({ verdict }) => verdict),
      ['should be strictly equal', 'passed', 'late', 'plan != count', 'inner', 'passed'],
    );
    t.match(results[0].details, /^expected: 99\nactual: {3}0\nin the test at .*course\.ts:4$/);
  }
});

test("the tests on the instructor's page pass for our nodes of later chapters, too", async (t) => {
  const [, text] = /```ts\n(.*?)```/s.exec(readPackageFile('docs/course-reference.md'));
  for (const name of ['04-replication', '08-persistence', '13-database']) {
    const results = await resultsOf(
      text.replace('underTest(4)', `underTest('${name}')`),
      chapterNamed(name),
    );
    t.deepEqual(
      results.map(({ verdict }) => verdict),
      ['passed', 'passed', 'passed'],
      name,
    );
  }
});

longTest(
  'our own checks are a suite, which fails for the node of the chapter before',
  async (t) => {
    const text = readPackageFile('suites/02-terms.ts');
    const failing = async (node) =>
      (await resultsOf(text, chapterNamed('02-terms'), node)).filter(
        ({ status }) => status !== 'passed',
      );
    t.deepEqual(await failing(chapterNamed('02-terms').node), []);
    t.notDeepEqual(await failing(roles.node), []);
  },
);

test('a mistake in a course is found before anybody is graded, with its place', async (t) => {
  const passing = suiteOf("test('One', async () => {});", 3);
  const points = (tests) => JSON.stringify({ '03-voting': tests });
  const [file, one] = ['03-voting/course.ts', points({ one: 1 })];
  for (const [files, says] of [
    [{ [file]: passing }, /Add the following under "03-voting":\n {2}"one": 5/],
    [{ 'points.json': points({ saftey: 1 }) }, /no test 'saftey'. Did you mean safety/],
    [{ 'points.json': '{ "03-votin": {} }' }, /Did you mean 03-voting/],
    [{ 'points.json': '{ "3": {} }' }, /no chapter '3'\. Did you mean 03-voting/],
    [
      { 'points.json': '{\n  "03-voting": {\n "safety": 1,5\n}}' },
      /points\.json:3: this file is not valid JSON/,
    ],
    [{ 'course.json': '{\n\n seed: 1 }' }, /course\.json:3: this file is not valid JSON/],
    [{ 'course.json': '{ "hidden": ["03-voting/two"] }' }, /"hidden" lists '03-voting\/two'/],
    [{ '3-voting/course.ts': passing }, /named after a chapter/],
    [{ [file]: `${passing}\nconst = 1;` }, /course\.ts:5: /],
    [{ [file]: `${passing}\nnothing();` }, /course\.ts:5: nothing is not defined/],
    [
      { [file]: passing.replace('{}', 'start().laeder()'), 'points.json': one },
      /fails the course's test "Voting: One": .*laeder[^]*course\.ts:4/,
    ],
  ]) {
    t.match(
      await loadCourse(createFolderWith(files), [voting]).then(() => 'accepted', String),
      says,
    );
  }
});

test("a course's files may have comments and trailing commas", async (t) => {
  const files = {
    'points.json': '{ "03-voting": { /* "safety": 1, */ "safety": 7, }, }',
    'course.json': '// Fall term\n{ "seed": 42, }',
  };
  const { seed, points } = await loadCourse(createFolderWith(files), [voting]);
  t.deepEqual([seed, points.chapters.get('03-voting').get('safety')], [42, 7]);
});

test('whoever follows the message about points keeps our tests, and is told if they are worth nothing', async (t) => {
  const suite = { '03-voting/course.ts': suiteOf("test('One', async () => start());", 3) };
  const having = (tests) =>
    loadCourse(createFolderWith({ ...suite, 'points.json': `{ "03-voting": { ${tests} } }` }), [
      voting,
    ]);
  const [, told] = /Add the following under "03-voting":\n {2}(.*)/.exec(
    await loadCourse(createFolderWith(suite), [voting]).catch(String),
  );
  const followed = await having(told);
  t.deepEqual(followed.warnings, []);
  t.ok(followed.points.chapters.get('03-voting').get('safety') > 0);
  const alone = await having('"one": 5');
  t.deepEqual([...alone.points.chapters.get('03-voting')], [['one', 5]]);
  t.match(
    alone.warnings.join(),
    /all the built-in tests for 03-voting are worth 0.*"safety": [1-9]/,
  );
  t.match((await having('"one": 5, "paper": 1')).warnings.join(), /leaves out some.*"safety"/);
});

test('a title keeps its letters in an id, and the id of an earlier version still names it', async (t) => {
  for (const id of ['wählt-größte-gruppe', 'w-hlt-gr-te-gruppe']) {
    const files = {
      '03-voting/course.ts': suiteOf("test('Wählt größte Gruppe', async () => {});", 3),
      'points.JSON': JSON.stringify({ '03-voting': { [id]: 3 } }),
      'Course.JSON': JSON.stringify({ hidden: [`03-voting/${id}`] }),
    };
    const { points, hidden } = await loadCourse(createFolderWith(files), [voting]);
    t.deepEqual([...points.chapters.get('03-voting')], [['wählt-größte-gruppe', 3]]);
    t.deepEqual(hidden, ['03-voting/wählt-größte-gruppe']);
  }
});

test('a test that never ran keeps its title in every format, unless it is hidden', async (t) => {
  const folder = createFolderWith({
    '01-roles/course.ts': suiteOf(
      "test('B wins, not A', async () => {}); test('Secret', async () => {});",
    ),
    'points.json': '{ "01-roles": { "safety": 1, "b-wins-not-a": 2, "secret": 1 } }',
    'course.json': '{ "hidden": ["01-roles/secret"] }',
  });
  const exercises = new Map([[roles, { submitted: { command: [] }, notes: [] }]]);
  const workers = { run: async () => ({ results: [buildPassingResult(roles, paperTest)] }) };
  const grading = { course: await loadCourse(folder, [roles]), seed: 1, workers };
  const report = await gradeSubmission({ title: 'ada', chapters: [roles], exercises }, grading);
  for (const [name, { write }] of Object.entries(reportFormats)) {
    const written = write(report);
    for (const title of [safetyTest.title, 'B wins, not A', 'Hidden test 1'])
      t.ok(written.includes(title), `${name}: ${title}`);
    t.equal(written.includes('Secret'), name === 'gradescope', 'which hides it by itself');
  }
});

test('files that people edit are read as they save them', async (t) => {
  const saved = (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}\r\n\r\n`;
  const files = {
    'course.json': Buffer.from(saved('{ "seed": 7 }'), 'utf16le'),
    'points.json': saved('{ "03-voting":\n{ "safety": 2 } }'),
  };
  const { seed, points } = await loadCourse(createFolderWith(files), [voting]);
  t.deepEqual([seed, points.chapters.get('03-voting').get('safety')], [7, 2]);
  const cluster = { voters: [], nodes: {}, secret: '' };
  const home = createFolderWith({ 'cluster.json': saved(JSON.stringify(cluster, null, 2)) });
  t.deepEqual(readClusterFile(join(home, 'cluster.json')), cluster);
  const trace = readPackageFile('traces/01-roles/two-leaders.trace.jsonl');
  t.deepEqual(parseTrace(saved(trace), 'trace'), parseTrace(trace, 'trace'));
});

longTest(
  'a class gets a gradebook, and pages with their runs, without paths or hidden tests',
  async (t) => {
    const leads = (name) =>
      `test('${name}', async (t) => { const run = start(); run.runFor(1000); t.equal(run.leaders().length, 1); });`;
    const solution = solutionText(roles);
    const home = createFolderWith({
      'course.json': '{ "seed": 5, "hidden": ["01-roles/secret"] }',
      'points.json': '{ "01-roles": { "safety": 1, "leads": 2, "secret": 4 } }',
      '01-roles/course.ts': suiteOf(leads('Leads') + leads('Secret')),
      'all.zip': await zipFiles({
        'zoë_1_2_exercise.ts': solution,
        'ben_3_4_exercise.ts': solution.replace("me.role = 'leader'", ''),
        'cy.zip': 'no zip',
      }),
    });
    const out = join(home, 'graded');
    await gradeBriefly(
      join(home, 'all.zip'),
      '--all',
      '--chapter',
      '1',
      '--skip-types',
      '--course',
      home,
      '--format',
      'gradescope',
      '--out',
      out,
    );
    const read = (name) => readFileSync(join(out, name), 'utf8');
    const [head, ben, cy, zoe] = read('summary.csv').split('\r\n');
    t.match(
      head,
      /"student id","late","notes","01-roles\/safety","01-roles\/leads","01-roles\/secret"/,
    );
    t.match(zoe, /^"zoë_1_2_exercise",7,7,.*,5,"zoë_1_2_exercise.ts","zoë","1",,"",1,2,4/);
    t.match(ben, /^"ben_3_4_exercise",0,7/);
    t.match(cy, /^"cy",,,.*cannot be unzipped/);
    const page = read('ben_3_4_exercise.html');
    t.match(
      page,
      /expected: 1\nactual: +0\nin the test at 01-roles\/course\.ts:4[^]*download="01-roles-leads[^]*<svg/,
    );
    t.match(page, /Hidden test 1 \(0 of 4\)/);
    t.notOk(/secret/i.test(page) || page.includes('raft-handed-in') || page.includes(packageRoot));
    t.deepEqual(
      readdirSync(join(out, 'runs/ben_3_4_exercise/01-roles')).filter((name) =>
        /leads|secret/.test(name),
      ),
      ['leads.trace.jsonl'],
    );
    t.deepEqual(
      JSON.parse(read('ben_3_4_exercise.json'))
        .tests.filter(({ visibility }) => visibility !== 'visible')
        .map((each) => [each.name, each.max_score, each.visibility, /expected/.test(each.output)]),
      [
        ['Hidden test 1', 4, 'after_published', false],
        ['Roles: Secret', 0, 'hidden', true],
      ],
    );
  },
);

longTest('a broken installation has its own exit code, and writes no score', (t) => {
  const home = createFolderWith({ '01-roles.ts': solutionText(roles) });
  for (const part of ['bin', 'dist/apps/cli'])
    cpSync(join(packageRoot, part), join(home, part), { recursive: true });
  const { status } = spawnSync(
    process.execPath,
    ['bin/raft-notebook.js', 'grade', '01-roles.ts', '--out', 'result'],
    { cwd: home },
  );
  t.deepEqual([status, existsSync(join(home, 'result'))], [3, false]);
  t.end();
});

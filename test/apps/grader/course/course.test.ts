// A course is an instructor's folder. It may have points.json (what each test is worth),
// course.json (a seed, hidden tests), and a suite of tape tests for each chapter, such as
// 03-voting/course.ts. Those tests must behave as they do under tape, and a mistake in the folder
// must never become a student's grade. "safety" and "paper" are two of the built-in tests.

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { readTrace } from '../../../../lib/trace/files.ts';
import { loadCourse } from '../../../../apps/grader/course/course.ts';
import { gradeSubmission } from '../../../../apps/grader/grade.ts';
import { compileSuiteFile } from '../../../../apps/grader/course/suite-file.ts';
import { readClusterFile } from '../../../../apps/database/cluster-file.ts';
import { reportFormats } from '../../../../lib/grader/report/formats.ts';
import { buildPassingResult } from '../../../../lib/grader/report/results.ts';
import { paperTest, safetyTest } from '../../../../lib/grader/score/score.ts';
import { runSuite } from '../../../../lib/grader/suite.ts';
import { packageRoot, readPackageFile } from '../../../../lib/files/root.ts';
import { parseTrace } from '../../../../lib/trace/format.ts';
import { solutionText } from '../../cli/solutions.ts';
import { gradeInProcess } from '../../cli/in-process.ts';
import { chapterNamed } from '../../../support.ts';
import { playOnly } from '../few-runs.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';
import { longTest } from '../../../tiers.ts';

const roles = chapterNamed('01-roles');
const voting = chapterNamed('03-voting');

/** The source of a suite for a chapter. Its header has three lines, so `tests` begin in line 4. */
const suiteFor = (chapterNumber, tests) =>
  [
    "import test from 'tape';",
    "import { underTest } from 'raft-notebook';",
    `const { start } = underTest(${chapterNumber});`,
    tests,
  ].join('\n');

/** Runs a suite against a node, by default our solution, and returns a result for each test. */
async function runSuiteSource(source, chapter, node = chapter.node) {
  const file = join(createFolderWith({ 'course.ts': source }), 'course.ts');
  const seed = 1;
  return runSuite(chapter, await compileSuiteFile(file), node, seed);
}

/** Loads a course with these files, in order to grade chapter 3. */
const loadVotingCourse = (files) => loadCourse(createFolderWith(files), [voting]);

const votingPointsOf = (course) => course.points.chapters.get('03-voting');

test('a points.json that lists no attack gets no warning, but one that lists only some does', async (t) => {
  const goals = Object.fromEntries(voting.rubric.goals.map(({ name }) => [name, 1]));
  const loadWith = (attacks) => {
    const points = { '03-voting': { ...goals, paper: 1, safety: 10, ...attacks } };
    return loadVotingCourse({ 'points.json': JSON.stringify(points) });
  };

  const withNone = await loadWith({});
  const withOne = await loadWith({ 'survives-a-cluster-of-seven': 1 });

  t.deepEqual(withNone.warnings, []);
  t.match(withOne.warnings[0], /leaves out some .* "survives-two-candidates-in-one-term": 2/);
});

longTest("a course's test that has the name of an attack's test replaces it", async (t) => {
  playOnly(t, roles.name);
  const folder = createFolderWith({
    'points.json': '{ "01-roles": { "safety": 1, "survives-a-cluster-without-a-leader": 2 } }',
    '01-roles/course.ts': suiteFor(
      1,
      "test('Survives a cluster without a leader', async (t) => { t.ok(start('A', 'B').leader()); });",
    ),
    'exercise.ts': solutionText(roles),
  });
  const flags = [
    '--chapter',
    '1',
    '--skip-types',
    '--course',
    folder,
    '--runs',
    join(folder, 'runs'),
  ];

  const { text } = await gradeInProcess(join(folder, 'exercise.ts'), ...flags);

  t.match(text, /^3 of 3 points: 12 passed, 0 failed/m);
});

longTest(
  "a course's async tests, plans, and subtests behave as under tape, but a todo fails",
  async (t) => {
    const tests = `test('async', async (t) => { await null; t.equal(start().leaders().length, 99); });
    test('end', (t) => { t.pass(); t.end(); });
    test('late', (t) => { t.plan(1); setTimeout(() => t.fail('late'), 5); });
    test('too few', (t) => { t.plan(2); t.pass(); t.end(); });
    test('subtest', (t) => { t.test('inner', () => { throw new Error('inner'); }); });
    test('todo', (t) => { t.fail('later', { todo: true }); t.end(); });`;
    // A suite may also export a function. The blank lines put its first test in line 4, too.
    const asFunction = `\n\n\nexport default (test, start) => { ${tests} };`;

    for (const source of [suiteFor(1, tests), asFunction]) {
      const results = await runSuiteSource(source, roles);

      const verdicts = results.map(({ verdict }) => verdict);
      t.deepEqual(verdicts, [
        'should be strictly equal', // async
        'passed', // end
        'late', // late
        'plan != count', // too few
        'inner', // subtest
        'later', // todo
      ]);
      // "expected: 99\nactual:   0\nin the test at folder-VDF8g6/course.ts:4"
      t.match(results[0].details, /^expected: 99\nactual: {3}0\nin the test at .*course\.ts:4$/);
    }
  },
);

test('the example suite in docs/course-reference.md also passes in later chapters', async (t) => {
  // The page's first block of TypeScript is a suite of two tests for chapter 4.
  const [, example] = /```ts\n(.*?)```/s.exec(readPackageFile('docs/course-reference.md'));

  for (const name of ['04-replication', '08-persistence', '13-database']) {
    const source = example.replace('underTest(4)', `underTest('${name}')`);

    const results = await runSuiteSource(source, chapterNamed(name));

    const verdicts = results.map(({ verdict }) => verdict);
    t.deepEqual(verdicts, ['passed', 'passed'], name);
  }
});

longTest("our suite for chapter 2 passes that chapter's node, but not chapter 1's", async (t) => {
  const terms = chapterNamed('02-terms');
  const source = readPackageFile('suites/02-terms.ts');
  const failuresIn = (results) => results.filter(({ status }) => status !== 'passed');

  const withOwnNode = await runSuiteSource(source, terms, terms.node);
  const withEarlierNode = await runSuiteSource(source, terms, roles.node);

  t.deepEqual(failuresIn(withOwnNode), []);
  t.notDeepEqual(failuresIn(withEarlierNode), []);
});

test('loading a course fails at a mistake, with a message that locates it', async (t) => {
  // This suite has four lines.
  const validSuite = suiteFor(3, "test('One', async () => {});");
  const cases = [
    {
      mistake: 'a test without points',
      files: { '03-voting/course.ts': validSuite },
      expected: /Add the following under "03-voting":\n {2}"one": 5/,
    },
    {
      mistake: 'a misspelled test',
      files: { 'points.json': '{"03-voting":{"saftey":1}}' },
      expected: /no test 'saftey'. Did you mean safety/,
    },
    {
      mistake: 'a misspelled chapter',
      files: { 'points.json': '{ "03-votin": {} }' },
      expected: /Did you mean 03-voting/,
    },
    {
      mistake: "a chapter's number in place of its name",
      files: { 'points.json': '{ "3": {} }' },
      expected: /no chapter '3'\. Did you mean 03-voting/,
    },
    {
      mistake: 'a decimal comma',
      files: { 'points.json': '{\n  "03-voting": {\n "safety": 1,5\n}}' },
      expected: /points\.json:3: this file is not valid JSON/,
    },
    {
      mistake: 'a key without quotes',
      files: { 'course.json': '{\n\n seed: 1 }' },
      expected: /course\.json:3: this file is not valid JSON/,
    },
    {
      mistake: 'a hidden test that does not exist',
      files: { 'course.json': '{ "hidden": ["03-voting/two"] }' },
      expected: /entry 1 of "hidden" is not one of the course's own tests for 03-voting/,
    },
    {
      mistake: 'hiding a built-in test',
      files: { 'course.json': '{ "hidden": ["03-voting/safety"] }' },
      expected: /remove it if it names a built-in test/,
    },
    {
      mistake: 'a misnamed folder',
      files: { '3-voting/course.ts': validSuite },
      expected: /must be in a folder that is named after a chapter/,
    },
    {
      mistake: 'a syntax error',
      files: { '03-voting/course.ts': `${validSuite}\nconst = 1;` },
      // The compiler's own message follows: 'Expected identifier but found "="'
      expected: /course\.ts:5: /,
    },
    {
      mistake: 'an exception outside of any test',
      files: { '03-voting/course.ts': `${validSuite}\nnothing();` },
      expected: /course\.ts:5: nothing is not defined/,
    },
    {
      mistake: 'a test that even our solution fails',
      files: {
        '03-voting/course.ts': suiteFor(3, "test('One', async () => start().laeder());"),
        'points.json': '{"03-voting":{"safety":1,"one":1}}',
      },
      // Our solution fails the course's test "Voting: One": start(...).laeder is not a function
      //   in the test at 03-voting/course.ts:4
      expected: /fails the course's test "Voting: One": .*laeder[^]*course\.ts:4/,
    },
  ];

  for (const { mistake, files, expected } of cases) {
    const error = await loadVotingCourse(files).then(() => 'accepted', String);

    t.match(error, expected, mistake);
  }
});

test("a course's JSON files may have comments and trailing commas", async (t) => {
  const course = await loadVotingCourse({
    'points.json': '{ "03-voting": { /* "safety": 1, */ "safety": 7, }, }',
    'course.json': '// Fall term\n{ "seed": 42, }',
  });

  t.deepEqual([course.seed, votingPointsOf(course).get('safety')], [42, 7], 'seed and points');
});

const suiteWithTestOne = {
  '03-voting/course.ts': suiteFor(3, "test('One', async () => start());"),
};

/** Loads a course with the test "One", and with this text under "03-voting" in points.json. */
const loadWithPoints = (entries) =>
  loadVotingCourse({ ...suiteWithTestOne, 'points.json': `{ "03-voting": { ${entries} } }` });

test('the entries that an error suggests for points.json include the built-in tests', async (t) => {
  const error = await loadVotingCourse(suiteWithTestOne).catch(String);
  // The suggestion is a line such as `"one": 5, "majority-elects": 3, "recovery": 2, …`.
  const [, suggestion] = /Add the following under "03-voting":\n {2}(.*)/.exec(error);

  const course = await loadWithPoints(suggestion);

  t.deepEqual(course.warnings, []);
  t.ok(votingPointsOf(course).get('safety') > 0);
});

test('a points.json that leaves out `safety` is refused', async (t) => {
  const error = await loadWithPoints('"one": 5').then(() => 'accepted', String);

  t.match(error, /lists 03-voting without "safety".* Add "safety": [1-9]/);
});

test('a points.json that gives `safety` 0 points is followed, but gets a warning', async (t) => {
  const course = await loadWithPoints('"one": 5, "safety": 0');

  t.deepEqual(Object.fromEntries(votingPointsOf(course)), { one: 5, safety: 0 });
  t.match(course.warnings.join(), /all the built-in tests for 03-voting are worth 0/);
});

/** The bodies of faulty tests, each with what the error says about it. */
const faultyBodies = [
  ['t.pass()', /passes even on a node that throws/],
  ['try { start().leader(); } catch {}', /passes even on a node that throws/],
  ['start(); setTimeout(() => t.pass(), 20)', /after it had ended/],
  ['start().runFor(10, { loss: 1 })', /has no option 'loss'/],
  ["start().request('A', 'x?', { read: 'lease' })", /takes no third argument/],
  ['const run = start(); t.throws(() => run.runFor(10, { loss: 1 }))', /has no option 'loss'/],
];

/** Returns the error for a course with the test "Secret". */
const findErrorOfSecret = (body, settings, points = { safety: 1, secret: 1 }) =>
  loadVotingCourse({
    '03-voting/course.ts': suiteFor(3, `test('Secret', async (t) => { ${body}; });`),
    'points.json': JSON.stringify({ '03-voting': points }),
    'course.json': JSON.stringify(settings),
  }).then(() => 'accepted', String);

test('a faulty test is refused by its name, even if it is listed in `solutionFails`', async (t) => {
  for (const [body, expected] of faultyBodies) {
    const error = await findErrorOfSecret(body, { solutionFails: ['03-voting/secret'] });

    t.match(error, expected, body);
    t.match(error, /The test 03-voting\/secret/);
  }
});

test('an error about a hidden test gives its position, and never its name', async (t) => {
  const hiding = { hidden: ['03-voting/secret'] };
  const errors = [
    await findErrorOfSecret("t.fail('a secret message')", hiding),
    await findErrorOfSecret('start()', hiding, { safety: 1 }),
    await findErrorOfSecret('start()', hiding, { secrets: 1, safety: 1 }),
    await findErrorOfSecret('t.fail()', { hidden: ['03-voting/secrets'] }),
    await findErrorOfSecret("start(); }); test('Secret', async () => { start()", hiding),
  ];
  for (const [body] of faultyBodies) errors.push(await findErrorOfSecret(body, hiding));

  for (const error of errors) {
    t.match(error, /entry 1 of/);
    t.doesNotMatch(error, /secret/i);
  }
});

test('a test that is worth nothing need not use the node', async (t) => {
  t.equal(await findErrorOfSecret('t.pass()', {}, { safety: 1, secret: 0 }), 'accepted');
});

test('tests may share a run that an earlier test, or the suite itself, has started', async (t) => {
  const sharing = "test('Two', async (t) => t.ok(run.leader()));";
  const suites = [
    `let run; test('One', async () => { run = start(); }); ${sharing}`,
    `const run = start(); test('One', async () => run.runFor(10)); ${sharing}`,
  ];

  for (const tests of suites) {
    const course = await loadVotingCourse({
      '03-voting/course.ts': suiteFor(3, tests),
      'points.json': '{ "03-voting": { "safety": 1, "one": 1, "two": 2 } }',
    });

    t.equal(votingPointsOf(course).get('two'), 2);
  }
});

test('a points.json with only some built-in tests gets a warning that names the rest', async (t) => {
  const course = await loadWithPoints('"one": 5, "safety": 1');

  // '… leaves out some of the built-in tests for 03-voting, … "even-split": 3, "paper": 2'
  t.match(course.warnings.join(), /leaves out some.*"paper"/);
});

test("a test's ID keeps its umlauts, and the ID from earlier releases still works", async (t) => {
  const currentId = 'wählt-größte-gruppe';
  const earlierId = 'w-hlt-gr-te-gruppe';

  for (const id of [currentId, earlierId]) {
    // The case of the JSON files' names must not matter, either.
    const course = await loadVotingCourse({
      '03-voting/course.ts': suiteFor(3, "test('Wählt größte Gruppe', async () => start());"),
      'points.JSON': JSON.stringify({ '03-voting': { [id]: 3, safety: 1 } }),
      'Course.JSON': JSON.stringify({ hidden: [`03-voting/${id}`] }),
    });

    t.deepEqual(
      [...votingPointsOf(course)],
      [
        [currentId, 3],
        ['safety', 1],
      ],
      id,
    );
    t.deepEqual(course.hidden, [`03-voting/${currentId}`], id);
  }
});

test('a test that never ran keeps its title in every format, unless it is hidden', async (t) => {
  const folder = createFolderWith({
    '01-roles/course.ts': suiteFor(
      1,
      "test('B wins, not A', async () => start()); test('Secret', async () => start());",
    ),
    'points.json': '{ "01-roles": { "safety": 1, "b-wins-not-a": 2, "secret": 1 } }',
    'course.json': '{ "hidden": ["01-roles/secret"] }',
  });
  const course = await loadCourse(folder, [roles]);
  const exercises = new Map([[roles, { submitted: { kind: 'program', command: [] }, notes: [] }]]);
  const submission = { title: 'ada', chapters: [roles], exercises };
  // These workers run nothing, and return a result for none of the three tests that have points.
  const workers = { run: async () => ({ results: [buildPassingResult(roles, paperTest)] }) };

  const report = await gradeSubmission(submission, { course, seed: 1, workers });

  for (const [format, { write }] of Object.entries(reportFormats)) {
    const written = write(report);
    for (const title of [safetyTest.title, 'B wins, not A', 'Hidden test 1']) {
      t.ok(written.includes(title), `${format}: ${title}`);
    }
    // Only Gradescope gets the real title, in an entry that it shows to the instructor alone.
    t.equal(written.includes('Secret'), format === 'gradescope', `${format}: Secret`);
  }
});

/** Adds a byte order mark, CRLF line endings, and blank lines at the end. */
const asSavedOnWindows = (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}\r\n\r\n`;

test("a course's files can be read after an editor on Windows has saved them", async (t) => {
  const course = await loadVotingCourse({
    'course.json': Buffer.from(asSavedOnWindows('{ "seed": 7 }'), 'utf16le'),
    'points.json': asSavedOnWindows('{ "03-voting":\n{ "safety": 2 } }'),
  });

  t.deepEqual([course.seed, votingPointsOf(course).get('safety')], [7, 2], 'seed and points');
});

test('cluster.json and a trace can be read after an editor on Windows has saved them', (t) => {
  const cluster = { voters: [], nodes: {}, secret: '' };
  const trace = readPackageFile('traces/01-roles/two-leaders.trace.jsonl');
  const folder = createFolderWith({
    'cluster.json': asSavedOnWindows(JSON.stringify(cluster, null, 2)),
    'run.jsonl': asSavedOnWindows(trace),
  });

  t.deepEqual(readClusterFile(join(folder, 'cluster.json')), cluster);
  t.deepEqual(readTrace(join(folder, 'run.jsonl')), parseTrace(trace, 'trace'));
  t.end();
});

longTest("grading a class reports a course's tests, but reveals no hidden one", async (t) => {
  playOnly(t, roles.name, 'leader-crashes');
  const testForOneLeader = (title) =>
    `test('${title}', async (t) => { const run = start(); run.runFor(1000); t.equal(run.leaders().length, 1); });`;
  const solution = solutionText(roles);
  const neverLeads = solution.replace("me.role = 'leader'", '');
  const folder = createFolderWith({
    'course.json': '{ "seed": 5, "hidden": ["01-roles/secret"] }',
    'points.json': '{ "01-roles": { "safety": 1, "leads": 2, "secret": 4 } }',
    '01-roles/course.ts': suiteFor(1, testForOneLeader('Leads') + testForOneLeader('Secret')),
    // Canvas names a file <student>_<student ID>_<file ID>_<original name>.
    'all.zip': await zipFiles({
      'zoë_1_2_exercise.ts': solution,
      'ben_3_4_exercise.ts': neverLeads,
      'cy.zip': 'no zip',
    }),
  });
  const out = join(folder, 'graded');
  const readResult = (name) => readFileSync(join(out, name), 'utf8');

  await gradeInProcess(
    join(folder, 'all.zip'),
    ...['--all', '--chapter', '1', '--skip-types'],
    ...['--course', folder, '--format', 'gradescope', '--out', out],
  );

  // The gradebook's columns are: submission, points, out of, passed, tests, problem, seed, original
  // name, student, student id, late, notes, and then one for each test. The total is 1 + 2 + 4 = 7.
  // The attacks, which come last, get half of the point of safety.
  const [header, ben, cy, zoe] = readResult('summary.csv').split('\r\n');
  t.match(
    header,
    /"student id","late","notes","01-roles\/safety","01-roles\/leads","01-roles\/secret"/,
  );
  // "zoë_1_2_exercise",7,7,14,14,"",5,"zoë_1_2_exercise.ts","zoë","1",,"",0.5,2,4,…
  t.match(zoe, /^"zoë_1_2_exercise",7,7,.*,5,"zoë_1_2_exercise.ts","zoë","1",,"",0\.5,2,4/);
  // Ben's node never leads, but his other rules survive five attacks.
  t.match(ben, /^"ben_3_4_exercise",0\.3,7/);
  // "cy",,,,,"NOT GRADED: cy.zip cannot be unzipped: …
  t.match(cy, /^"cy",,,.*cannot be unzipped/);

  // For "Leads", Ben's page has the failed assertion, a link to download the run, and a diagram.
  const page = readResult('ben_3_4_exercise.html');
  t.match(
    page,
    /expected: 1\nactual: +0\nin the test at 01-roles\/course\.ts:4[^]*download="01-roles-leads[^]*<svg/,
  );
  t.match(page, /Hidden test 1 \(0 of 4\)/);
  // The name of the temporary folder contains "raft-handed-in".
  const hasLocalPath = page.includes('raft-handed-in') || page.includes(packageRoot);
  t.notOk(/secret/i.test(page) || hasLocalPath, 'the page has no hidden title and no local path');

  // Ben fails both of the course's tests, but only the run of the visible one is saved.
  const savedRuns = readdirSync(join(out, 'runs/ben_3_4_exercise/01-roles'));
  const runsOfCourseTests = savedRuns.filter((name) => /leads|secret/.test(name));
  t.deepEqual(runsOfCourseTests, ['leads.trace.jsonl']);

  // Gradescope gets the hidden test twice: with points for Ben, and with details for the teacher.
  const hiddenEntries = JSON.parse(readResult('ben_3_4_exercise.json'))
    .tests.filter(({ visibility }) => visibility !== 'visible')
    .map((each) => [each.name, each.max_score, each.visibility, /expected/.test(each.output)]);
  t.deepEqual(hiddenEntries, [
    // name, maximum points, visibility, whether it shows the failed assertion
    ['Hidden test 1', 4, 'after_published', false],
    ['Roles: Secret', 0, 'hidden', true],
  ]);
});

longTest('a broken installation exits with code 3, and writes no score', (t) => {
  // The installation is broken because only these parts of it are copied.
  const folder = createFolderWith({ '01-roles.ts': solutionText(roles) });
  for (const part of ['package.json', 'bin', 'apps/cli', 'lib/files']) {
    cpSync(join(packageRoot, part), join(folder, part), { recursive: true });
  }

  const { status } = spawnSync(
    process.execPath,
    ['bin/raft-notebook.js', 'grade', '01-roles.ts', '--out', 'result'],
    { cwd: folder },
  );

  // Code 1, which is Node's default, would mean that the student has failed a test.
  const hasWrittenResult = existsSync(join(folder, 'result'));
  t.deepEqual([status, hasWrittenResult], [3, false]);
  t.end();
});

longTest('a timer that a failed test never cleared fails no other test', async (t) => {
  const suite = suiteFor(
    3,
    `test('needs no node', async (t) => t.pass());
    test('has a watchdog', async (t) => {
      const watchdog = setTimeout(() => t.fail('too slow'), 600_000);
      start('A', 'B', 'C').leader();
      clearTimeout(watchdog);
    });`,
  );
  const brokenNode = { ...voting.node, step: () => undefined };

  const results = await runSuiteSource(suite, voting, brokenNode);

  t.deepEqual(
    results.map(({ status }) => status),
    ['passed', 'failed'],
  );
});

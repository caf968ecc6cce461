// Runs small suites, taken from the API in tape's readme, under tape and under our runner.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { spawn } from '@lydell/node-pty';
import test from 'tape';
import { courseAt } from '../../../../apps/grader/course/course.ts';
import { suiteFileAt } from '../../../../apps/grader/course/suite-file.ts';
import { runSuite } from '../../../../lib/grader/suite.ts';
import { root } from '../../../../lib/root.ts';
import { bin, outsideNpm, typedIn } from '../../../apps/cli/command.ts';
import { holding } from '../../../apps/grader/handed-in.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest, nightlyTest } from '../../../tiers.ts';

const roles = chapterNamed('01-roles');
const suiteOf = (tests) => `const test = require('tape');\n${tests}`;
const folderWith = (tests) => holding({ 'suite.cjs': suiteOf(tests) });
/** Our own test runner forbids `test.only`. */
const allowingOnly = { NODE_TAPE_NO_ONLY_TEST: '' };
const underOurs = (tests) =>
  typedIn(folderWith(tests), ['test', 'suite.cjs', '--chapter', '1'], allowingOnly);
const underTape = (tests) =>
  spawnSync(process.execPath, ['suite.cjs'], {
    cwd: folderWith(tests),
    env: { ...process.env, ...allowingOnly, NODE_PATH: join(root, 'node_modules') },
    encoding: 'utf8',
  });
const inProcess = async (tests) =>
  runSuite(roles, await suiteFileAt(join(folderWith(tests), 'suite.cjs')), roles.node, 1);

/** The assertions, the totals, and the suite's own comments, which all start with "my". */
const outcomeOf = ({ status, stdout }) => ({
  status,
  lines: stdout.match(/^(ok |not ok |1\.\.|# (my|SKIP|TODO|tests|pass|fail|skip|todo) ).*/gm),
});

const hooks = `test.onFinish(() => console.log('# my finish'));
  test.onFailure(() => console.log('# my failure'));`;
const passing = `test('my test', async (t) => t.pass());`;

const agreeing = {
  'everything that passes': `${hooks}
    test(async (t) => { t.comment('my comment'); t.skip('skipped'); });
    test.test('my alias', (t) => t.end()).on('end', () => console.log('# my end'));
    test.skip('skipped', (t) => t.fail());
    test('option', { skip: true }, (t) => t.fail());
    test('allowed', { todo: true }, async (t) => t.fail());
    test('unwritten', { todo: true });
    test('my plan', (t) => { t.plan(2); t.test('inner', { skip: true }); setTimeout(t.pass); });
    test('my parent', { implicitEnd: false }, (t) => { t.test('my child', (s) => s.end()); setTimeout(t.end); });
    test('my spies', async (t) => {
      const o = { f() {}, x: 1 };
      const [calls, reads, f] = [t.capture(o, 'f'), t.intercept(o, 'x'), t.captureFn(() => {})];
      f(o.f(o.x));
      t.assertion(t.deepEqual, [calls().length, reads().length, f.calls.length], [1, 1, 1]);
      t.teardown(async () => t.comment('my teardown'));
    });`,
  'each assertion': `${hooks}
    for (const name of ['ok', 'notOk', 'error', 'equal', 'notEqual', 'looseEqual', 'notLooseEqual', 'deepEqual', 'notDeepEqual',
      'deepLooseEqual', 'notDeepLooseEqual', 'throws', 'doesNotThrow', 'match', 'doesNotMatch'])
      test('my ' + name, async (t) => t[name](() => {}, /x/));`,
  'errors and other values as messages': `for (const value of [new Error('why'), 7, null, {}]) {
      test('my fail', async (t) => t.fail(value));
      test('my end', (t) => t.end(value));
      test('my rejection', () => Promise.reject(value));
    }`,
  'wrong plans and timeouts': `test('my few', (t) => { t.plan(2); t.pass(); t.end(); });
    test('my many', (t) => { t.plan(1); t.pass(); t.pass(); });
    test('my ends', (t) => { t.end(); t.end(); });
    test('my option', { timeout: 1 }, () => {});
    test('my method', (t) => t.timeoutAfter(1));`,
  'a teardown that throws': `test('my test', async (t) => t.teardown(() => { throw new Error('why'); }));`,
  'a hook that exits after a failure': `test.onFinish(() => process.exit()); test('my test', async (t) => t.fail());`,
  'a hook that exits later': `test.onFinish(async () => { await 0; process.exit(0); process.exit(5); }); ${passing}`,
  'hooks with code after their exit': `test.onFinish(() => { process.exit(0); console.log('ok 9 my hook goes on'); null.x; });
    test.onFinish(() => console.log('ok 9 my next hook runs')); ${passing}`,
  'an async hook with code after its exit': `test.onFinish(async () => { process.exit(0); console.log('ok 9 my hook goes on'); }); ${passing}`,
  'a hook that throws after a later exit': `test.onFinish(async () => { await 0; process.exit(0); null.x; }); ${passing}`,
  'a test that exits after its end': `test('my test', (t) => { t.pass(); t.end(); process.exit(0); });`,
  'a test that exits after a failure': `test('my test', (t) => { t.fail(); process.exit(0); });`,
  'a failure after the last test': `test('my test', async (t) => { test.onFinish(() => setTimeout(() => t.fail())); });`,
  'only one test': `${passing} test.only('my choice', async (t) => t.pass());`,
  'tests that wait for a later one': `test.wait(); ${passing} setTimeout(() => { ${passing} test.run(); }, 20);`,
  "a suite's own stream": `test.createStream().pipe(process.stdout); ${passing}`,
  "a suite's own harness": `${passing} test.createHarness()('my other', async (t) => t.fail());`,
  'tests that are added after an await': `(async () => { await 0; ${passing} })();`,
  'a test without a body': `test('my gap'); ${passing}`,
  'a subtest without a body': `test('my test', async (t) => t.test('my gap'));`,
};

for (const [name, tests] of Object.entries(agreeing))
  longTest(`our runner gives tape's results and exit code for ${name}`, async (t) => {
    const expected = outcomeOf(underTape(tests));
    t.match(expected.lines.join(), /# tests [1-9]/);
    t.deepEqual(outcomeOf(underOurs(tests)), expected);
  });

const bothFail = (bodies) => async (t) => {
  for (const body of bodies) {
    const tests = `test('my test', (t) => { ${body} });`;
    t.deepEqual([underTape(tests).status, underOurs(tests).status], [1, 1], body);
  }
};

longTest(
  'a test or a timer that throws fails the suite, as in tape',
  bothFail(['null.x', 'setTimeout(() => null.x)']),
);

longTest(
  'a test that fails, and then exits or fails again too late, fails the suite, as in tape',
  bothFail([
    't.fail(); process.exit(0)',
    't.timeoutAfter(1); test.onFinish(() => setTimeout(t.fail))',
  ]),
);

nightlyTest(
  'a test that never ends fails the suite, as in tape',
  bothFail(['', 't.teardown(async () => null.x); t.end()']),
);

longTest('a hook can exit with its own code despite a running timer, as in tape', async (t) => {
  const tests = `setInterval(() => {}, 1000); test.onFinish(() => process.exit(5)); ${passing}`;
  t.deepEqual([underTape(tests).status, underOurs(tests).status], [5, 5]);
});

longTest('a hook that throws fails the suite with its error, however late', async (t) => {
  for (const wait of ['0', 'new Promise((resolve) => setTimeout(resolve))']) {
    const { status, stdout } = underOurs(
      `test.onFinish(async () => { await ${wait}; throw new Error('my reason'); }); ${passing}`,
    );
    t.equal(status, 1);
    t.match(stdout, /^not ok 2 Error: my reason[^]*^# fail +1$/m);
  }
});

longTest('the tests go on after one that throws, and a todo may throw', async (t) => {
  const todo = `test('my todo', { todo: true }, () => null.x);`;
  t.equal(underOurs(todo + passing).status, 0);
  const { status, stdout } = underOurs(
    `test('now', () => null.x); test('later', () => { setTimeout(() => null.x); }); ${passing}`,
  );
  t.equal(status, 1);
  t.match(stdout, /^not ok 1 [^]*^not ok 2 [^]*^ok 3 /m);
});

longTest('a suite that names its chapter may use all of tape', async (t) => {
  const cwd = folderWith(`test.wait(); require('raft-notebook').underTest(1);
    test.only('my choice', async (t) => t.pass()); test.getHarness(); test.run();`);
  t.equal(typedIn(cwd, ['test', 'suite.cjs'], allowingOnly).status, 0);
});

/** Makes the clock of a suite's process run 100 times as fast. */
const fastClock = `const [interval, timeout, now] = [setInterval, setTimeout, performance.now.bind(performance)];
  globalThis.setInterval = (run, ms) => interval(run, ms / 100);
  globalThis.setTimeout = (run, ms) => timeout(run, ms / 100);
  performance.now = () => now() * 100;`;

longTest(
  'a test that never ends fails despite a running timer, but its own timeout lets it wait',
  async (t) => {
    const { status, stdout } = underOurs(`${fastClock}
    const timer = setInterval(() => {}, 1000); test.onFinish(() => clearInterval(timer));
    const wait = async (t) => { await new Promise((done) => setTimeout(done, 30_000)); t.pass(); };
    test('option', { timeout: 1e8 }, wait);
    test('method', (t) => { t.timeoutAfter(1e8); t.test('inner', wait); });
    test('hangs', () => {}); ${passing}`);
    t.equal(status, 1);
    t.match(stdout, /^ok 1 [^]*^ok 2 [^]*^not ok 3 the test never ends[^]*^ok 4 /m);
  },
);

longTest('a test that never ends, and leaves a timer running, still gets its totals', async (t) => {
  const { status, stdout } = underOurs(
    `${fastClock} test('hangs', () => { setInterval(() => {}, 1000); }); ${passing}`,
  );
  t.equal(status, 1);
  t.match(stdout, /^not ok 1 the test never ends[^]*^ok 2 [^]*^# fail +1$/m);
});

longTest('a suite that leaves a timer running gets its totals, and its hooks go on', async (t) => {
  const { stdout } = underOurs(
    `${fastClock} test.onFinish(() => setTimeout(() => console.log('my hook'), 50_000)); ${passing}`,
  );
  t.match(stdout, /^# pass +1$[^]*^my hook$/m);
});

longTest('a test with a stray rejection fails only once', async (t) => {
  const { stdout } = underOurs(`test('stray', (t) => {
    Promise.reject(new Error('why'));
    setTimeout(() => { t.pass(); t.end(); }, 20);
  }); ${passing}`);
  t.deepEqual(stdout.match(/^(not )?ok \d+/gm), ['not ok 1', 'ok 2']);
});

longTest('the exit code is the same on a terminal as in a pipe', async (t) => {
  for (const [tests, expected] of [
    [agreeing['a test that exits after its end'], 0],
    [agreeing['a test that exits after a failure'], 1],
    ['process.exit(0)', 1],
  ]) {
    const cwd = folderWith(`require('raft-notebook').underTest(1); ${tests}`);
    const args = ['test', 'suite.cjs'];
    const terminal = spawn(process.execPath, [bin, ...args], { cwd, env: outsideNpm });
    const { exitCode } = await new Promise((resolve) => terminal.onExit(resolve));
    t.deepEqual([exitCode, typedIn(cwd, args).status], [expected, expected], tests);
  }
});

test('where tests are worth points, what would change their order is refused', async (t) => {
  for (const [tests, says] of [
    ['test.only(() => {})', /leave out the other tests/],
    ['test.createHarness()', /test.createHarness works only in tape/],
    ['test.createStream()', /test.createStream works only in tape/],
  ])
    t.match(await inProcess(passing + tests).then(() => 'ran', String), says);
});

test('where tests are worth points, hooks stay off, and a difference only warns', async (t) => {
  const tests = `let isHooked = false;
    test.onFinish(() => null.x);
    test.onFailure(() => (isHooked = true));
    test('gap');
    test.skip('skipped', () => {});
    test('one', async (t) => t.fail());
    test('two', (t) => { t.plan(1); t.test('inner'); t.notOk(isHooked); });`;
  const folder = holding({
    '01-roles/course.js': suiteOf(tests),
    'points.json': '{ "01-roles": { "one": 1, "two": 1 } }',
    'course.json': '{ "solutionFails": ["01-roles/one"] }',
  });
  const { warnings } = await courseAt(folder, [roles]);
  t.match(
    warnings.join(),
    /course\.js: test.onFinish is ignored.*onFailure.*"gap" has no body.*"inner"/,
  );
});

test('an error as a message, or from a teardown, fails only its own scored test', async (t) => {
  const results = await inProcess(`test('caught', async (t) => t.fail(new Error('caught')));
    ${agreeing['a teardown that throws']} ${passing}`);
  t.deepEqual(
    results.map(({ verdict }) => verdict),
    ['caught', 'why', 'passed'],
  );
});

longTest('a failure cites its line after a garbage collection', async (t) => {
  const cwd = holding({
    'suite.ts': `import test from 'tape';\ntest('x', async (t) => { gc(); t.fail(); });`,
  });
  const args = ['--expose-gc', bin, 'test', 'suite.ts', '--chapter', '1'];
  const { stdout } = spawnSync(process.execPath, args, { cwd, env: outsideNpm, encoding: 'utf8' });
  t.match(stdout, /at: .*suite\.ts:2:/);
});

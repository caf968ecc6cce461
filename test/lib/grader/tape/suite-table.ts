// Tape suites that a course might write, and what plain tape, `raft-notebook test` (no points), and
// `raft-notebook grade` must do with each. suite-table.long.ts runs them. A row leaves out the
// runners that would show nothing new. A hook is a callback of `test.onFinish` or `test.onFailure`,
// and the totals are the last lines of TAP, such as "# pass  1". In the suites, `null.x` throws.

interface Outcome {
  /** The exit code: 0 for success, 1 if a test fails, and 2 if the suite can't be run properly. */
  readonly status: number;
  /** Matches stdout. */
  readonly prints?: RegExp;
  /** Matches stderr exactly once. */
  readonly warns?: RegExp;
  /** Matches neither stdout nor stderr. */
  readonly omits?: RegExp;
}

export interface Row {
  /**
   * The suite's source. It can use `test`, and `start`, which begins a run of chapter 1 with the
   * submitted node. Only a test that calls `start` counts as using the submission.
   */
  readonly tests: string;
  /** Further files in the course's folder. By default, the test "mine" is worth 5 points. */
  readonly files?: Readonly<Record<string, string>>;
  /**
   * What `test` gets as its submission, instead of our solution. `idle.ts` is a node that does
   * nothing, so `run.leader()` throws with it.
   */
  readonly submission?: 'idle.ts';
  /** The exit code of plain tape, or 'same' if `test` must agree with it line by line. */
  readonly tape?: number | 'same';
  /** The outcome of `test`. */
  readonly test?: Outcome;
  /**
   * The outcome of `grade idle.ts`. Our built-in tests are worth nothing here, but they fail, so
   * the exit code is 1 even with full points.
   */
  readonly grade?: Outcome;
  /** The outcome of `grade --all` for two students, ada and bob, who both hand in `idle.ts`. */
  readonly gradeAll?: Outcome;
  /**
   * Grading first tries a suite on our own solution. This is the verdict of each test in that trial
   * ('passed', or why it fails), or the error with which the suite is refused.
   */
  readonly trial?: readonly string[] | RegExp;
}

const loggingHooks = `test.onFinish(() => console.log('# my finish'));
  test.onFailure(() => console.log('# my failure'));`;
const passingTest = `test('my test', async (t) => t.pass());`;

/**
 * Makes the clock of a suite's process run 100 times as fast, so that the 5 seconds for which our
 * runner waits for a test or a hook pass quickly. Delays such as 20_000 ms outlast that wait.
 * `isFast` keeps the patch from being applied twice, since grading loads a suite repeatedly.
 */
const fastClock = `if (!globalThis.isFast) {
    const [interval, timeout, now] = [setInterval, setTimeout, performance.now.bind(performance)];
    globalThis.setInterval = (run, ms) => interval(run, ms / 100);
    globalThis.setTimeout = (run, ms) => timeout(run, ms / 100);
    performance.now = () => now() * 100;
    globalThis.isFast = true;
  }`;

/** A second test, which is still running when a short timer of the first one fires. */
const slowNeighbor = `test('next', async () => { start(); await new Promise((done) => setTimeout(done, 50)); });`;

// Files for the course's folder. With these points, "2 of 7" means that only "mine" has failed.
const pointsForMineAndNext = {
  'points.json': '{ "01-roles": { "safety": 0, "mine": 5, "next": 2 } }',
};
const hidingMine = { 'course.json': '{ "hidden": ["01-roles/mine"] }' };

const lateWarning = /01-roles\/mine fails on our solution.*after it had ended/;
const hasNoTests = { status: 2, warns: /has no tests/ };

/** Matches the TAP comment that "mine" acted after its end, with a failure on the next line. */
const lateCommentThenFailure =
  /^# "mine" made an assertion or threw an error after it had ended.*\nnot ok 1 /m;

/** For these suites, `test` has the same assertions, totals, and exit code as plain tape. */
const likeTape = {
  // Tape's features. Names and comments start with "my" if their lines are to be compared.
  'everything that passes': `${loggingHooks}
    test(async (t) => { t.comment('my comment'); t.skip('skipped'); });
    test.test('my alias', (t) => t.end()).on('end', () => console.log('# my end'));
    test.skip('skipped', (t) => t.fail());
    test('option', { skip: true }, (t) => t.fail());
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
  // Every kind of assertion gets the same arguments, so some pass and some fail.
  'each assertion': `${loggingHooks}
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

  // Calls of `process.exit`. No line "ok 9 …" may be printed after one.
  'a hook that exits after a failure': `test.onFinish(() => process.exit()); test('my test', async (t) => t.fail());`,
  'a hook that exits later': `test.onFinish(async () => { await 0; process.exit(0); process.exit(5); }); ${passingTest}`,
  'hooks with code after their exit': `test.onFinish(() => { process.exit(0); console.log('ok 9 my hook goes on'); null.x; });
    test.onFinish(() => console.log('ok 9 my next hook runs')); ${passingTest}`,
  'an async hook with code after its exit': `test.onFinish(async () => { process.exit(0); console.log('ok 9 my hook goes on'); }); ${passingTest}`,
  'a hook that throws after a later exit': `test.onFinish(async () => { await 0; process.exit(0); null.x; }); ${passingTest}`,
  'a test that exits after its end': `test('my test', (t) => { t.pass(); t.end(); process.exit(0); });`,
  'a test that exits after a failure': `test('my test', (t) => { t.fail(); process.exit(0); });`,

  // Unusual ways to add, choose, and report tests.
  'a failure after the last test': `test('my test', async (t) => { test.onFinish(() => setTimeout(() => t.fail())); });`,
  'only one test': `${passingTest} test.only('my choice', async (t) => t.pass());`,
  'tests that wait for a later one': `test.wait(); ${passingTest} setTimeout(() => { ${passingTest} test.run(); }, 20);`,
  "a suite's own stream": `test.createStream().pipe(process.stdout); ${passingTest}`,
  "a suite's own harness": `${passingTest} test.createHarness()('my other', async (t) => t.fail());`,
  'tests that are added after an await': `(async () => { await 0; ${passingTest} })();`,
  'a test without a body': `test('my gap'); ${passingTest}`,
  'a subtest without a body': `test('my test', async (t) => t.test('my gap'));`,
};

/** Suites that throw. The error fails the test that is running, and the later tests still run. */
const throwing: Record<string, Row> = {
  'a test that throws': {
    tests: `test('now', () => { throw new Error('why'); }); ${passingTest}`,
    tape: 1,
    // "not ok 1 Error: why", and later "ok 2 (unnamed assert)"
    test: { status: 1, prints: /^not ok 1 [^]*^ok 2 /m },
    trial: ['why', 'passed'],
  },
  'a timer that throws during its test': {
    tests: `test('mine', (t) => { const run = start(); setTimeout(() => { run.leader(); t.end(); }); }); ${slowNeighbor}`,
    files: pointsForMineAndNext,
    submission: 'idle.ts',
    // "not ok 1 Error: … no leader is established …", later "# next", and "# fail  1"
    test: { status: 1, prints: /^not ok 1 [^]*^# next$[^]*^# fail +1$/m },
    grade: { status: 1, prints: /2 of 7 points/ },
  },
  'a microtask that throws during its test': {
    tests: `test('mine', (t) => { t.plan(1); const run = start(); queueMicrotask(() => t.ok(run.leader())); }); ${slowNeighbor}`,
    files: pointsForMineAndNext,
    grade: { status: 1, prints: /2 of 7 points/ },
  },
  'an error outside the tests, which may give away a hidden one': {
    tests: `setTimeout(() => { throw new Error('secret'); }, 10);
      test('mine', async () => { start(); await new Promise((done) => setTimeout(done, 50)); });`,
    files: hidingMine,
    grade: { status: 2, warns: /threw an error outside its tests\./, omits: /secret/ },
  },
  'a todo that throws': {
    tests: `test('my todo', { todo: true }, () => null.x); ${passingTest}`,
    tape: 1,
    test: { status: 1 },
    trial: ["Cannot read properties of null (reading 'x')", 'passed'],
  },
  'a todo that fails, as a test, a subtest, or an assertion': {
    tests: `test('one', { todo: true }, async (t) => t.fail('a'));
      test('two', async (t) => t.test('inner', { todo: true }, async (s) => s.fail('b')));
      test('three', async (t) => t.fail('c', { todo: true }));`,
    tape: 0,
    test: { status: 1, prints: /^# fail +3$/m, omits: /TODO/ },
    trial: ['a', 'b', 'c'],
  },
  'a stray rejection, which fails only once': {
    tests: `test('stray', (t) => { Promise.reject(new Error('why')); setTimeout(() => { t.pass(); t.end(); }, 20); }); ${passingTest}`,
    tape: 1,
    // "not ok 1 Error: why", later "ok 2 (unnamed assert)", and "# tests 2"
    test: { status: 1, prints: /^not ok 1 [^]*^ok 2 [^]*^# tests 2$/m },
    trial: ['why', 'passed'],
  },
  'an error as a message, or from a teardown': {
    tests: `test('caught', async (t) => t.fail(new Error('caught'))); ${likeTape['a teardown that throws']} ${passingTest}`,
    trial: ['caught', 'why', 'passed'],
  },
};

/** Hooks and other features of tape that `test` supports, but grading ignores or refuses. */
const usingHooks: Record<string, Row> = {
  'a hook that exits with its own code despite a timer': {
    tests: `setInterval(() => {}, 1000); test.onFinish(() => process.exit(5)); ${passingTest}`,
    tape: 5,
    test: { status: 5 },
  },
  'a hook that throws': {
    tests: `test.onFinish(() => { throw new Error('my reason'); }); ${passingTest}`,
    // The totals count the error: "not ok 2 Error: my reason", and later "# fail  1".
    test: { status: 1, prints: /^not ok 2 Error: my reason[^]*^# fail +1$/m },
    trial: ['passed'],
  },
  'a hook that throws later': {
    tests: `test.onFinish(async () => { await new Promise((done) => setTimeout(done)); throw new Error('my reason'); }); ${passingTest}`,
    // As above. The error belongs to the hook, so no test is accused of acting after its end.
    test: { status: 1, prints: /^not ok 2 Error: my reason[^]*^# fail +1$/m, omits: /had ended/ },
  },
  'a hook that goes on after the totals': {
    tests: `${fastClock} test.onFinish(() => setTimeout(() => console.log('my hook'), 50_000)); ${passingTest}`,
    // "# pass  1", and later "my hook"
    test: { status: 0, prints: /^# pass +1$[^]*^my hook$/m },
  },
  'a hook that exits with a failure after the totals': {
    tests: `${fastClock} test.onFinish(() => setTimeout(() => process.exit(5), 20_000)); ${passingTest}`,
    test: { status: 5 },
  },
  'hooks and tests without a body, where tests are worth points': {
    tests: `let isHooked = false; test.onFinish(() => null.x); test.onFailure(() => (isHooked = true)); test('gap');
      test('next', async (t) => t.fail()); test('mine', (t) => { start(); t.plan(1); t.test('inner'); t.notOk(isHooked); });`,
    files: { ...pointsForMineAndNext, 'course.json': '{ "solutionFails": ["01-roles/next"] }' },
    grade: {
      status: 1,
      // "mine" passes, because the failure of "next" has not called the hook.
      prints: /5 of 7 points/,
      // Four warnings, in this order: "`test.onFinish` is ignored in suites that are graded for
      // points.", the same for onFailure, 'The test "gap" has no body, …', the same for "inner".
      warns: /course\.js: `test.onFinish` is ignored[^]*onFailure[^]*"gap" has no body[^]*"inner"/,
    },
  },
  'a suite that uses all of tape': {
    tests: `test.wait(); test.only('my choice', async (t) => t.pass()); test.getHarness(); test.run();`,
    test: { status: 0 },
    trial: /would skip the other tests/,
  },
  'a harness, where tests are worth points': {
    tests: `${passingTest} test.createHarness();`,
    trial: /`test.createHarness` is not supported by the grader/,
  },
  'a stream, where tests are worth points': {
    tests: `${passingTest} test.createStream();`,
    trial: /`test.createStream` is not supported by the grader/,
  },
};

/** Tests that hang, or wait for a long time. */
const hanging: Record<string, Row> = {
  'a test that never ends, and leaves a timer running': {
    tests: `${fastClock} test('hangs', () => { setInterval(() => {}, 1000); }); ${passingTest}`,
    // "not ok 1 the test never ended: it must call `t.end()`, …", later "ok 2", and "# fail  1"
    test: { status: 1, prints: /^not ok 1 the test never ended[^]*^ok 2 [^]*^# fail +1$/m },
  },
  'a teardown that rejects': {
    tests: `${fastClock} test('my test', (t) => { t.teardown(async () => null.x); t.end(); });`,
    tape: 1,
    test: { status: 1, prints: /^not ok 1 the test never ended: a teardown/m },
  },
  'a timeout that lets a test wait for its timer': {
    tests: `${fastClock} const wait = async (t) => { start(); await new Promise((done) => setTimeout(done, 20_000)); t.pass(); };
      test('mine', { timeout: 1e8 }, wait); test('next', (t) => { t.timeoutAfter(1e8); t.test('inner', wait); });`,
    files: pointsForMineAndNext,
    test: { status: 0 },
    grade: { status: 1, prints: /7 of 7 points/ },
  },
  // The idle node stays a follower, so the planned assertion never comes. With no timer left,
  // the test must fail without waiting out its timeout.
  'a timeout with nothing to wait for': {
    tests: `${fastClock} test('mine', { timeout: 600_000 }, (t) => {
      t.plan(1); const run = start(); run.timeout('A');
      if (run.stateOf('A').role !== 'follower') t.pass(); });`,
    submission: 'idle.ts',
    test: { status: 1, prints: /^not ok 1 the test never ended/m },
    grade: { status: 1, prints: /the test never ended/ },
  },
};

/** Tests that act after their end. That fails them, and with our solution, it stops `grade`. */
const actingLate: Record<string, Row> = {
  'an assertion during the next test': {
    tests: `test('mine', async (t) => { start(); setTimeout(() => t.pass(), 10); }); ${slowNeighbor}`,
    files: pointsForMineAndNext,
    tape: 1,
    test: {
      status: 1,
      prints: lateCommentThenFailure,
    },
    grade: { status: 2, warns: lateWarning },
  },
  'a late assertion that tape lets pass': {
    tests: `test('mine', (t) => { t.test('inner', async () => {}); setTimeout(() => t.pass(), 50); });`,
    tape: 0,
    test: { status: 1, prints: /^# "mine" made an assertion or threw an error after/m },
  },
  "a late error that only a student's node causes": {
    tests: `test('mine', async (t) => { const run = start(); setTimeout(() => run.leader(), 10); }); ${slowNeighbor}`,
    files: pointsForMineAndNext,
    submission: 'idle.ts',
    test: {
      status: 1,
      prints: lateCommentThenFailure,
    },
    // The rows of ada and bob both have only the 2 points of "next".
    gradeAll: { status: 1, prints: /ada +2\b[^]*bob +2\b/ },
  },
  'a late rejection in a hidden test': {
    tests: `test('mine', async () => { start(); new Promise((done) => setTimeout(done, 10)).then(() => null.x); });`,
    files: hidingMine,
    grade: {
      status: 2,
      warns: /A hidden test of 01-roles .*made an assertion or threw an error after/,
      omits: /\bmine\b/,
    },
  },
  'an assertion that would come after the grading': {
    tests: `test('mine', async (t) => { start(); setTimeout(() => t.fail(), 3_600_000); });`,
    grade: { status: 2, warns: /leaves a timer running/ },
  },
  'a failure after a timeout': {
    tests: `test('my test', (t) => { t.timeoutAfter(1); test.onFinish(() => setTimeout(t.fail)); });`,
    tape: 1,
    test: { status: 1 },
  },
  'a failure after the totals': {
    tests: `${fastClock} test('mine', async (t) => { t.pass(); setTimeout(() => t.fail('the real failure'), 20_000); });`,
    tape: 1,
    // The comment that "mine" acted after its end, and later:
    // Bail out! The suite failed after its totals were printed: … the real failure
    test: { status: 1, prints: /^# "mine" made an assertion[^]*^Bail out! .*the real failure$/m },
  },
  'a test that is added after the totals': {
    tests: `${fastClock} ${passingTest} setTimeout(() => { ${passingTest} }, 20_000);`,
    tape: 1,
    test: { status: 1 },
  },
};

/** Suites that can't be run properly, or that exit before they have tested anything. */
const unusable: Record<string, Row> = {
  'a wait, and no tests': {
    tests: 'test.wait(); test.run();',
    tape: 0,
    test: hasNoTests,
    grade: hasNoTests,
  },
  'a wait, and nothing else': { tests: 'test.wait();', test: hasNoTests },
  'a wait that never ends': {
    tests: `test.wait(); ${passingTest}`,
    test: { status: 2, warns: /never calls `test\.run\(\)`/ },
  },
  'a missing fixture': {
    tests: `test.wait(); require('node:fs/promises').readFile('cases.json').then(() => test.run());`,
    tape: 1,
    // Node.js's error about the missing file: "ENOENT: … 'cases.json'"
    test: { status: 2, warns: /ENOENT.*cases\.json/ },
    grade: hasNoTests,
  },
  'a folder for runs that cannot be written': {
    tests: `test('mine', async (t) => { start().timeout('A'); t.fail(); });`,
    // The run of a failing test is saved in the folder `graded`, but a file is in its way.
    files: { graded: 'This is a file.' },
    // The totals ("# fail  1") still appear, besides Node.js's error: "ENOTDIR: … graded…"
    test: { status: 2, prints: /^# fail +1$/m, warns: /ENOTDIR.*graded/ },
  },
  'an exit before any test': {
    tests: `${passingTest} process.exit(0);`,
    submission: 'idle.ts',
    test: { status: 1 },
  },
  'an exit before the submission is used': {
    tests: likeTape['a test that exits after its end'],
    submission: 'idle.ts',
    test: { status: 1, prints: /No test used the submission/ },
  },
};

/** Tests that are worth points, but never use the submission. They stop the grading. */
const ignoringSubmission: Record<string, Row> = {
  'a test of our solution instead of the submission': {
    tests: `const { Run, solution } = require('raft-notebook');
      test('mine', async (t) => t.ok(new Run(solution(1), { nodes: ['A', 'B', 'C'], seed: 1 }).leader()));
      test('next', async () => start().runFor(10)); test('free', async () => {});`,
    files: { 'points.json': '{ "01-roles": { "safety": 0, "mine": 5, "next": 2, "free": 0 } }' },
    grade: {
      status: 2,
      warns: /01-roles\/mine is worth points, but passes even on a node that throws/,
      // "next" uses the submission, and "free" is worth nothing.
      omits: /(next|free) is worth points/,
    },
  },
  'an empty hidden test': {
    tests: `test('mine', async () => {});`,
    files: hidingMine,
    grade: {
      status: 2,
      warns: /A hidden test of 01-roles .* passes even on a node that throws/,
      omits: /\bmine\b/,
    },
  },
};

export const rows: Record<string, Row> = {
  ...Object.fromEntries(
    Object.entries(likeTape).map(([name, tests]) => [name, { tests, tape: 'same' }]),
  ),
  ...throwing,
  ...usingHooks,
  ...hanging,
  ...actingLate,
  ...unusable,
  ...ignoringSubmission,
};

// Tape suites that a course might write, and what must come of each, with and without points.
// suite-table.long.ts runs them. A row leaves out the outcomes that would show nothing new. A hook
// is a callback of `test.onFinish` or `test.onFailure`, and the totals are the last lines of TAP,
// such as "# pass  1". In the suites, `null.x` throws.

interface ProcessOutcome {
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
   * The suite's source, which can use `test`. With the command or for points, it can also use
   * `start`, which begins a run of chapter 1. Only a test that calls that uses the submission.
   */
  readonly tests: string;
  /** Further files in the course's folder. By default, the test "mine" is worth 5 points. */
  readonly files?: Readonly<Record<string, string>>;
  /** Whether the suite runs on the clock of fast-clock.ts. */
  readonly hasFastClock?: true;
  /** The outcome without points, or 'like tape' if it must agree with plain tape line by line. */
  readonly unscored?: ProcessOutcome | 'like tape';
  /** Whether that outcome depends on the whole command `test`, and not only on its runner. */
  readonly usesCommand?: true;
  /**
   * What the command gets as its submission, instead of our solution. `idle.ts` is a node that does
   * nothing, so `run.leader()` throws with it.
   */
  readonly submission?: 'idle.ts';
  /**
   * The verdict of each test on our solution, for points ('passed', or why it fails). A pattern
   * matches all of the verdicts, or the error of a suite that can't be run.
   */
  readonly trial?: readonly string[] | RegExp;
  /** The tests that the idle node passes for points, and the course's warnings. */
  readonly scored?: { readonly passes: readonly string[]; readonly warns?: RegExp };
  /** Why grading refuses the course, and what the reason must not mention. */
  readonly refusal?: { readonly says: RegExp; readonly omits?: RegExp };
  /** The outcome of `grade --all` for two students, ada and bob, who both hand in `idle.ts`. */
  readonly gradeAll?: ProcessOutcome;
}

const loggingHooks = `test.onFinish(() => console.log('# my finish'));
  test.onFailure(() => console.log('# my failure'));`;
const passingTest = `test('my test', async (t) => t.pass());`;

/** A second test, which is still running when a short timer of the first one fires. */
const slowNeighbor = `test('next', async () => { start(); await new Promise((done) => setTimeout(done, 50)); });`;

// Files for the course's folder.
const pointsForMineAndNext = {
  'points.json': '{ "01-roles": { "safety": 0, "mine": 5, "next": 2 } }',
};
const hidingMine = { 'course.json': '{ "hidden": ["01-roles/mine"] }' };

const hasNoTests = /has no tests/;

/** Matches the TAP comment that "mine" acted after its end, with a failure on the next line. */
const lateCommentThenFailure =
  /^# "mine" made an assertion or threw an error after it had ended.*\nnot ok 1 /m;

/** Without points, these suites have the same assertions, totals, and exit code as plain tape. */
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
    // "not ok 1 Error: why", and later "ok 2 (unnamed assert)"
    unscored: { status: 1, prints: /^not ok 1 [^]*^ok 2 /m },
    trial: ['why', 'passed'],
  },
  'a timer that throws during its test': {
    tests: `test('mine', (t) => { const run = start(); setTimeout(() => { run.leader(); t.end(); }); }); ${slowNeighbor}`,
    files: pointsForMineAndNext,
    usesCommand: true,
    submission: 'idle.ts',
    // "not ok 1 Error: … no leader is established …", later "# next", and "# fail  1"
    unscored: { status: 1, prints: /^not ok 1 [^]*^# next$[^]*^# fail +1$/m },
    scored: { passes: ['next'] },
  },
  'a microtask that throws during its test': {
    tests: `test('mine', (t) => { t.plan(1); const run = start(); queueMicrotask(() => t.ok(run.leader())); }); ${slowNeighbor}`,
    files: pointsForMineAndNext,
    scored: { passes: ['next'] },
  },
  'an error outside the tests, which may give away a hidden one': {
    tests: `setTimeout(() => { throw new Error('secret'); }, 10);
      test('mine', async () => { start(); await new Promise((done) => setTimeout(done, 50)); });`,
    files: hidingMine,
    refusal: { says: /threw an error outside its tests\./, omits: /secret/ },
  },
  'a todo that throws': {
    tests: `test('my todo', { todo: true }, () => null.x); ${passingTest}`,
    unscored: { status: 1 },
    trial: ["Cannot read properties of null (reading 'x')", 'passed'],
  },
  'a todo that fails, as a test, a subtest, or an assertion': {
    tests: `test('one', { todo: true }, async (t) => t.fail('a'));
      test('two', async (t) => t.test('inner', { todo: true }, async (s) => s.fail('b')));
      test('three', async (t) => t.fail('c', { todo: true }));`,
    usesCommand: true,
    unscored: { status: 1, prints: /^# fail +3$/m, omits: /TODO/ },
    trial: ['a', 'b', 'c'],
  },
  'a stray rejection, which fails only once': {
    tests: `test('stray', (t) => { Promise.reject(new Error('why')); setTimeout(() => { t.pass(); t.end(); }, 20); }); ${passingTest}`,
    // "not ok 1 Error: why", later "ok 2 (unnamed assert)", and "# tests 2"
    unscored: { status: 1, prints: /^not ok 1 [^]*^ok 2 [^]*^# tests 2$/m },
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
    usesCommand: true,
    unscored: { status: 5 },
  },
  'a hook that throws': {
    tests: `test.onFinish(() => { throw new Error('my reason'); }); ${passingTest}`,
    // The totals count the error: "not ok 2 Error: my reason", and later "# fail  1".
    unscored: { status: 1, prints: /^not ok 2 Error: my reason[^]*^# fail +1$/m },
    trial: ['passed'],
  },
  'a hook that throws later': {
    tests: `test.onFinish(async () => { await new Promise((done) => setTimeout(done)); throw new Error('my reason'); }); ${passingTest}`,
    usesCommand: true,
    // As above. The error belongs to the hook, so no test is accused of acting after its end.
    unscored: {
      status: 1,
      prints: /^not ok 2 Error: my reason[^]*^# fail +1$/m,
      omits: /had ended/,
    },
  },
  'a hook that goes on after the totals': {
    hasFastClock: true,
    tests: `test.onFinish(() => setTimeout(() => console.log('my hook'), 50_000)); ${passingTest}`,
    // "# pass  1", and later "my hook"
    unscored: { status: 0, prints: /^# pass +1$[^]*^my hook$/m },
  },
  'a hook that exits with a failure after the totals': {
    hasFastClock: true,
    tests: `test.onFinish(() => setTimeout(() => process.exit(5), 20_000)); ${passingTest}`,
    unscored: { status: 5 },
  },
  'hooks and tests without a body, where tests are worth points': {
    tests: `let isHooked = false; test.onFinish(() => null.x); test.onFailure(() => (isHooked = true)); test('gap');
      test('next', async (t) => t.fail()); test('mine', (t) => { start(); t.plan(1); t.test('inner'); t.notOk(isHooked); });`,
    files: { ...pointsForMineAndNext, 'course.json': '{ "solutionFails": ["01-roles/next"] }' },
    scored: {
      // "mine" passes, because the failure of "next" has not called the hook.
      passes: ['mine'],
      // Four warnings, in this order: "`test.onFinish` is ignored in suites that are graded for
      // points.", the same for onFailure, 'The test "gap" has no body, …', the same for "inner".
      warns: /course\.js: `test.onFinish` is ignored[^]*onFailure[^]*"gap" has no body[^]*"inner"/,
    },
  },
  'a suite that uses all of tape': {
    tests: `test.wait(); test.only('my choice', async (t) => t.pass()); test.getHarness(); test.run();`,
    unscored: { status: 0 },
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
    hasFastClock: true,
    tests: `test('hangs', () => { setInterval(() => {}, 1000); }); ${passingTest}`,
    // "not ok 1 the test never ended: it must call `t.end()`, …", later "ok 2", and "# fail  1"
    unscored: { status: 1, prints: /^not ok 1 the test never ended[^]*^ok 2 [^]*^# fail +1$/m },
  },
  'a teardown that rejects': {
    hasFastClock: true,
    tests: `test('my test', (t) => { t.teardown(async () => null.x); t.end(); });`,
    unscored: { status: 1, prints: /^not ok 1 the test never ended: a teardown/m },
  },
  'a timeout that lets a test wait for its timer': {
    hasFastClock: true,
    tests: `const wait = async (t) => { await new Promise((done) => setTimeout(done, 20_000)); t.pass(); };
      test('mine', { timeout: 1e8 }, wait); test('next', (t) => { t.timeoutAfter(1e8); t.test('inner', wait); });`,
    unscored: { status: 0 },
    trial: ['passed', 'passed'],
  },
  // The planned assertion never comes. With no timer left, the test must fail without waiting out
  // its timeout.
  'a timeout with nothing to wait for': {
    hasFastClock: true,
    tests: `test('mine', { timeout: 1e8 }, (t) => t.plan(1));`,
    unscored: { status: 1, prints: /^not ok 1 the test never ended/m },
    trial: /^the test never ended/,
  },
};

/** Tests that act after their end. That fails them, and with our solution, it stops `grade`. */
const actingLate: Record<string, Row> = {
  'an assertion during the next test': {
    tests: `test('mine', async (t) => { start(); setTimeout(() => t.pass(), 10); }); ${slowNeighbor}`,
    files: pointsForMineAndNext,
    usesCommand: true,
    unscored: { status: 1, prints: lateCommentThenFailure },
    refusal: { says: /01-roles\/mine fails on our solution.*after it had ended/ },
  },
  'a late assertion that tape lets pass': {
    tests: `test('mine', (t) => { t.test('inner', async () => {}); setTimeout(() => t.pass(), 50); });`,
    unscored: { status: 1, prints: /^# "mine" made an assertion or threw an error after/m },
  },
  "a late error that only a student's node causes": {
    tests: `test('mine', async (t) => { const run = start(); setTimeout(() => run.leader(), 10); }); ${slowNeighbor}`,
    files: pointsForMineAndNext,
    usesCommand: true,
    submission: 'idle.ts',
    unscored: { status: 1, prints: lateCommentThenFailure },
    // The rows of ada and bob both have only the 2 points of "next". The warning is about our
    // built-in tests, which are worth nothing here. They fail, so the exit code is 1.
    gradeAll: { status: 1, prints: /ada +2\b[^]*bob +2\b/, warns: /worth 0 points/ },
  },
  'a late rejection in a hidden test': {
    tests: `test('mine', async () => { start(); new Promise((done) => setTimeout(done, 10)).then(() => null.x); });`,
    files: hidingMine,
    refusal: {
      says: /A hidden test of 01-roles .*made an assertion or threw an error after/,
      omits: /\bmine\b/,
    },
  },
  'an assertion that would come after the grading': {
    hasFastClock: true,
    tests: `test('mine', async (t) => { start(); setTimeout(() => t.fail(), 1e11); });`,
    refusal: { says: /leaves a timer running/ },
  },
  'a failure after a timeout': {
    tests: `test('my test', (t) => { t.timeoutAfter(1); test.onFinish(() => setTimeout(t.fail)); });`,
    unscored: { status: 1 },
  },
  'a failure after the totals': {
    hasFastClock: true,
    tests: `test('mine', async (t) => { t.pass(); setTimeout(() => t.fail('the real failure'), 20_000); });`,
    // The comment that "mine" acted after its end, and later:
    // Bail out! The suite failed after its totals were printed: … the real failure
    unscored: {
      status: 1,
      prints: /^# "mine" made an assertion[^]*^Bail out! .*the real failure$/m,
    },
  },
  'a test that is added after the totals': {
    hasFastClock: true,
    tests: `${passingTest} setTimeout(() => { ${passingTest} }, 20_000);`,
    unscored: { status: 1 },
  },
};

/** Suites that can't be run properly, or that exit before they have tested anything. */
const unusable: Record<string, Row> = {
  'a wait, and no tests': {
    tests: 'test.wait(); test.run();',
    unscored: { status: 2, warns: hasNoTests },
    refusal: { says: hasNoTests },
  },
  'a wait, and nothing else': { tests: 'test.wait();', unscored: { status: 2, warns: hasNoTests } },
  'a wait that never ends': {
    tests: `test.wait(); ${passingTest}`,
    usesCommand: true,
    unscored: { status: 2, warns: /never calls `test\.run\(\)`/ },
  },
  'a missing fixture': {
    tests: `test.wait(); require('node:fs/promises').readFile('cases.json').then(() => test.run());`,
    // Node.js's error about the missing file: "ENOENT: … 'cases.json'"
    unscored: { status: 2, warns: /ENOENT.*cases\.json/ },
    refusal: { says: hasNoTests },
  },
  'a folder for runs that cannot be written': {
    tests: `test('mine', async (t) => { start().timeout('A'); t.fail(); });`,
    // The run of a failing test is saved in the folder `graded`, but a file is in its way.
    files: { graded: 'This is a file.' },
    usesCommand: true,
    // The totals ("# fail  1") still appear, besides Node.js's error: "ENOTDIR: … graded…"
    unscored: { status: 2, prints: /^# fail +1$/m, warns: /ENOTDIR.*graded/ },
  },
  'an exit before any test': {
    tests: `${passingTest} process.exit(0);`,
    submission: 'idle.ts',
    usesCommand: true,
    unscored: { status: 1 },
  },
  'an exit before the submission is used': {
    tests: likeTape['a test that exits after its end'],
    submission: 'idle.ts',
    usesCommand: true,
    unscored: { status: 1, prints: /No test used the submission/ },
  },
};

/** Tests that are worth points, but never use the submission. They stop the grading. */
const ignoringSubmission: Record<string, Row> = {
  'a test of our solution instead of the submission': {
    tests: `const { Run, solution } = require('raft-notebook');
      test('mine', async (t) => t.ok(new Run(solution(1), { nodes: ['A', 'B', 'C'], seed: 1 }).leader()));
      test('next', async () => start().runFor(10)); test('free', async () => {});`,
    files: { 'points.json': '{ "01-roles": { "safety": 0, "mine": 5, "next": 2, "free": 0 } }' },
    refusal: {
      says: /01-roles\/mine is worth points, but passes even on a node that throws/,
      // "next" uses the submission, and "free" is worth nothing.
      omits: /(next|free) is worth points/,
    },
  },
  'an empty hidden test': {
    tests: `test('mine', async () => {});`,
    files: hidingMine,
    refusal: {
      says: /A hidden test of 01-roles .* passes even on a node that throws/,
      omits: /\bmine\b/,
    },
  },
};

export const rows: Record<string, Row> = {
  ...Object.fromEntries(
    Object.entries(likeTape).map(([name, tests]) => [name, { tests, unscored: 'like tape' }]),
  ),
  'passing tests and then an exit, under the whole command': {
    tests: `${likeTape['everything that passes']} ${likeTape['a test that exits after its end']}`,
    usesCommand: true,
    unscored: 'like tape',
  },
  ...throwing,
  ...usingHooks,
  ...hanging,
  ...actingLate,
  ...unusable,
  ...ignoringSubmission,
};

// From the findings about a student's exercise, these functions decide which problem to show, what
// to check next, and whether it is solved. Among compiler errors, a `slip` is an ordinary type
// error, and a `doubt` is something that the compiler can't prove, such as that a value is defined.

import test from 'tape';
import {
  findFailingTest,
  pickNextCheckingStage,
  computeExerciseStatus,
  triageTypeErrors,
} from '../../../lib/grader/exercise-status.ts';

const problemSaying = (says: string) => ({ says, facts: [], code: [] });

/** Findings in which no stage of checking remains and nothing is wrong, apart from `changes`. */
const findingsWith = (changes) => ({ remaining: [], attacks: [], ...changes });
const statusWith = (changes) => computeExerciseStatus(findingsWith(changes));
const nextStageWith = (changes) => pickNextCheckingStage(findingsWith(changes));

const attack = (status: string, more = {}) => ({ name: 'a rival', rule: 'vote', status, ...more });

/**
 * What can keep an exercise unsolved, from the highest priority to the lowest. `kind` is the status
 * that results, and each problem has that word as its text.
 */
const obstacles = [
  { kind: 'compilerError', findings: { failsToLoad: true } },
  { kind: 'compilerError', findings: { typeErrors: [{ kind: 'misspelling' }] } },
  { kind: 'earlierFailure', findings: { earlierFailure: problemSaying('earlierFailure') } },
  {
    kind: 'lostAttack',
    findings: { attacks: [attack('lost', { problem: problemSaying('lostAttack') })] },
  },
  { kind: 'testFailure', findings: { testFailure: problemSaying('testFailure') } },
  {
    // An attack that has ended with an error, such as an exception.
    kind: 'brokenOff',
    findings: { attacks: [attack('lost', { error: problemSaying('brokenOff') })] },
  },
  {
    kind: 'nextChapterFailure',
    findings: { nextChapterFailure: problemSaying('nextChapterFailure') },
  },
  { kind: 'todo', findings: { hasTodos: true } },
  { kind: 'typeCheckerCrash', findings: { typeCheckerCrash: problemSaying('typeCheckerCrash') } },
];

test('each obstacle decides the status, alone or together with one of lower priority', (t) => {
  for (const [index, higher] of obstacles.entries()) {
    // The slice begins with `higher` itself, which covers the obstacle alone.
    for (const lower of obstacles.slice(index)) {
      const { kind, problem } = statusWith({ ...lower.findings, ...higher.findings });

      // The kinds compilerError and todo come without a problem.
      const shown = problem?.says ?? higher.kind;
      t.deepEqual([kind, shown], [higher.kind, higher.kind], `${higher.kind}, ${lower.kind}`);
    }
  }
  t.end();
});

test('a function with a wrong result is shown only if there is no todo or failed test', (t) => {
  const wrongFunction = problemSaying('half');

  const alone = statusWith({ wrongFunction });
  const withTodos = statusWith({ wrongFunction, hasTodos: true });
  const withFailedTest = statusWith({ wrongFunction, testFailure: problemSaying('a run') });

  t.deepEqual(
    [alone.kind, withTodos.kind, withFailedTest.kind],
    ['wrongFunction', 'todo', 'testFailure'],
  );
  t.end();
});

test('the stages run in a fixed order, and an exercise is solved before the last one', (t) => {
  // Neither counts as a loss. In a disputed attack, the rule loses, but the whole node survives.
  const attacks = [attack('survived'), attack('disputed')];
  // The stage ownRules is a bonus: it tries the exercise on top of the student's earlier ones.
  const cases = [
    { remaining: ['ownRules', 'nextChapter', 'tests'], nextStage: 'tests', kind: 'checking' },
    { remaining: ['nextChapter', 'ownRules'], nextStage: 'nextChapter', kind: 'checking' },
    { remaining: ['ownRules'], nextStage: 'ownRules', kind: 'solved' },
    { remaining: [], nextStage: undefined, kind: 'solved' },
  ];

  for (const { remaining, nextStage, kind } of cases) {
    const findings = { remaining, attacks };

    t.deepEqual([nextStageWith(findings), statusWith(findings).kind], [nextStage, kind]);
  }
  t.end();
});

test('after any obstacle, the tests still run, but no later stage does', (t) => {
  for (const { kind, findings } of obstacles) {
    const picked = ['tests', 'nextChapter', 'ownRules'].map((stage) =>
      nextStageWith({ ...findings, remaining: [stage] }),
    );

    t.deepEqual(picked, ['tests', undefined, undefined], kind);
  }
  t.end();
});

test('a slip is shown instead of a failed run, but a doubt never changes the status', (t) => {
  const kindsWithoutFailure = ['todo', 'typeCheckerCrash', 'solved'];

  for (const { kind, findings } of [...obstacles, { kind: 'solved', findings: {} }]) {
    const withSlip = statusWith({ typeErrors: [{ kind: 'slip' }], ...findings });
    const withDoubt = statusWith({ typeErrors: [{ kind: 'doubt' }], ...findings });

    const expectedWithSlip = kindsWithoutFailure.includes(kind) ? kind : 'compilerError';
    t.deepEqual([withSlip.kind, withDoubt.kind], [expectedWithSlip, kind], kind);
  }
  t.end();
});

test('a slip and a doubt do not hold back the next stage', (t) => {
  const typeErrors = [{ kind: 'slip' }, { kind: 'doubt' }];

  t.equal(nextStageWith({ typeErrors, remaining: ['nextChapter'] }), 'nextChapter');
  t.end();
});

const doubts = [4, 5, 6, 7].map((line) => ({ kind: 'doubt', file: 'a.ts', line }));

test('if a run fails, a doubt gets a note only if it is in the code that is shown', (t) => {
  function listNotedLines(shownFile: string) {
    const showsLines5And6 = { code: [{ file: shownFile, line: 5, lines: ['', ''] }] };
    return triageTypeErrors(doubts, showsLines5And6).notes.map(({ line }) => line);
  }

  t.deepEqual([listNotedLines('a.ts'), listNotedLines('b.ts')], [[5, 6], []]);
  t.end();
});

test('if no run fails, every doubt gets a note', (t) => {
  t.deepEqual(triageTypeErrors(doubts).notes, doubts);
  t.end();
});

test('an attack in which the node is only slower yields to anything that does harm', (t) => {
  const slower = attack('lost', { problem: problemSaying('slower'), isOnlySlower: true });
  const harmful = attack('lost', { problem: problemSaying('harm') });
  const testFailure = problemSaying('test');

  t.equal(statusWith({ attacks: [slower] }).problem.says, 'slower');
  t.equal(statusWith({ attacks: [slower], testFailure }).problem.says, 'test');
  t.equal(statusWith({ attacks: [slower, harmful], testFailure }).problem.says, 'harm');
  t.end();
});

test('a lost attack without a problem or an error gets a sentence that names its rule', (t) => {
  const { says, rules } = statusWith({ attacks: [attack('lost')] }).problem;

  t.deepEqual([says, rules], ['Your rule vote does not survive the attack "a rival".', ['vote']]);
  t.end();
});

test('the test to show is the main failure, else a failed test, else one that never ran', (t) => {
  // From the lowest priority to the highest. A missing test is one that never ran.
  const tests = [
    { status: 'passed' },
    { status: 'missing', details: '' },
    { status: 'missing', details: 'why' },
    { status: 'failed' },
    { status: 'failed', isMain: true },
  ];

  for (const [index, highest] of tests.entries()) {
    const shown = findFailingTest(tests.slice(0, index + 1), {});

    t.equal(shown, highest.status === 'passed' ? undefined : highest);
  }
  t.end();
});

test('a test that only waits for a todo counts as failing unless todos are excused', (t) => {
  const waiting = { status: 'failed', waitsForTodo: true };

  t.equal(findFailingTest([waiting], { excusesTodos: true }), undefined);
  t.equal(findFailingTest([waiting], { excusesTodos: false }), waiting);
  t.end();
});

test('a test that waits for safety is never the failure to show', (t) => {
  const waiting = { status: 'failed', waitsForSafety: true };
  const safety = { status: 'failed' };

  t.equal(findFailingTest([waiting, safety], { excusesTodos: false }), safety);
  t.end();
});

test("an attack's test is the failure to show, unless the attacks are shown themselves", (t) => {
  const lost = { status: 'failed', section: 'attacks', isMain: true };

  t.equal(findFailingTest([lost], { excusesTodos: false }), lost);
  t.equal(findFailingTest([lost], { excusesTodos: false, showsAttacks: true }), undefined);
  t.end();
});

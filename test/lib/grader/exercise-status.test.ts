// What is checked next in an exercise, which problem is shown, and when it is solved.

import test from 'tape';
import {
  findFailingTest,
  pickNextCheckingStage,
  computeExerciseStatus,
  triageTypeErrors,
} from '../../../lib/grader/exercise-status.ts';

const about = (says: string) => ({ says, facts: [], code: [] });
const factsWith = (given) => ({ remaining: [], attacks: [], ...given });
const attack = (status: string, more = {}) => ({ name: 'a rival', rule: 'vote', status, ...more });

/** Each comes before all that follow it. */
const obstacles = [
  ['compilerError', { failsToLoad: true }],
  ['compilerError', { typeErrors: [{ kind: 'misspelling' }] }],
  ['earlierFailure', { earlierFailure: about('earlierFailure') }],
  ['lostAttack', { attacks: [attack('lost', { problem: about('lostAttack') })] }],
  ['testFailure', { testFailure: about('testFailure') }],
  ['brokenOff', { attacks: [attack('lost', { error: about('brokenOff') })] }],
  ['nextChapterFailure', { nextChapterFailure: about('nextChapterFailure') }],
  ['todo', { hasTodos: true }],
  ['typeCheckerCrash', { typeCheckerCrash: about('typeCheckerCrash') }],
];

test('of any two problems, the more basic one is shown, and each keeps an exercise unsolved', (t) => {
  for (const [place, [kind, first]] of obstacles.entries())
    for (const [other, second] of obstacles.slice(place)) {
      const status = computeExerciseStatus(factsWith({ ...second, ...first }));
      t.deepEqual([status.kind, status.problem?.says ?? kind], [kind, kind], `${kind}, ${other}`);
    }
  t.end();
});

test('a wrong function keeps a finished exercise unsolved, and comes after any failing run', (t) => {
  const kindOf = (more) =>
    computeExerciseStatus(factsWith({ wrongFunction: about('half'), ...more })).kind;
  t.deepEqual([{}, { hasTodos: true }, { testFailure: about('a run') }].map(kindOf), [
    'wrongFunction',
    'todo',
    'testFailure',
  ]);
  t.end();
});

test('an exercise is solved once the tests and the next chapter have ended, before it is tried on earlier ones', (t) => {
  for (const [remaining, stage, kind] of [
    [['ownRules', 'nextChapter', 'tests'], 'tests', 'checking'],
    [['nextChapter', 'ownRules'], 'nextChapter', 'checking'],
    [['ownRules'], 'ownRules', 'solved'],
    [[], undefined, 'solved'],
  ]) {
    const facts = factsWith({ remaining, attacks: [attack('survived'), attack('disputed')] });
    t.deepEqual([pickNextCheckingStage(facts), computeExerciseStatus(facts).kind], [stage, kind]);
  }
  t.end();
});

test('after any problem the tests still run, but no later stage does', (t) => {
  for (const [kind, given] of obstacles) {
    const stageWith = (stage: string) =>
      pickNextCheckingStage(factsWith({ ...given, remaining: [stage] }));
    t.deepEqual(
      ['tests', 'nextChapter', 'ownRules'].map(stageWith),
      ['tests', undefined, undefined],
      kind,
    );
  }
  t.end();
});

test('a slip comes before any failing run, a doubt before none, and neither holds back anything else', (t) => {
  for (const [kind, given] of [...obstacles, ['solved', {}]]) {
    const statusWith = (error: string) =>
      computeExerciseStatus(factsWith({ typeErrors: [{ kind: error }], ...given })).kind;
    const fails = !['todo', 'typeCheckerCrash', 'solved'].includes(kind);
    t.deepEqual([statusWith('slip'), statusWith('doubt')], [fails ? 'compilerError' : kind, kind]);
  }
  const typeErrors = [{ kind: 'slip' }, { kind: 'doubt' }];
  t.equal(
    pickNextCheckingStage(factsWith({ typeErrors, remaining: ['nextChapter'] })),
    'nextChapter',
  );
  t.end();
});

test('beside a failure, a doubt is noted only if it stands in the failing code', (t) => {
  const doubts = [4, 5, 6, 7].map((line) => ({ kind: 'doubt', file: 'a.ts', line }));
  const notedIn = (file: string) =>
    triageTypeErrors(doubts, { code: [{ file, line: 5, lines: ['', ''] }] }).notes.map(
      ({ line }) => line,
    );
  t.deepEqual([notedIn('a.ts'), notedIn('b.ts')], [[5, 6], []]);
  t.deepEqual(triageTypeErrors(doubts).notes, doubts);
  t.end();
});

test('what costs points comes before an attack in which the node is only slower', (t) => {
  const slower = attack('lost', { problem: about('slower'), isOnlySlower: true });
  const harmful = attack('lost', { problem: about('harm') });
  const told = (attacks, testFailure?) =>
    computeExerciseStatus(factsWith({ attacks, testFailure })).problem.says;
  t.equal(told([slower]), 'slower');
  t.equal(told([slower], about('test')), 'test');
  t.equal(told([slower, harmful], about('test')), 'harm');
  t.end();
});

test('an attack that is lost without a story or an error names its rule', (t) => {
  const { says, rules } = computeExerciseStatus(factsWith({ attacks: [attack('lost')] })).problem;
  t.deepEqual([says, rules], ['Your rule vote does not survive the attack "a rival".', ['vote']]);
  t.end();
});

test('a diagnosed test comes before a failed one, and that before one that never ran', (t) => {
  const tests = [
    { status: 'passed' },
    { status: 'missing', details: '' },
    { status: 'missing', details: 'why' },
    { status: 'failed' },
    { status: 'failed', isMain: true },
  ];
  for (const [place, last] of tests.entries())
    t.equal(findFailingTest(tests.slice(0, place + 1), {}), place === 0 ? undefined : last);
  const waiting = { status: 'failed', waitsForTodo: true };
  t.equal(findFailingTest([waiting], { excusesTodos: true }), undefined);
  t.equal(findFailingTest([waiting], { excusesTodos: false }), waiting);
  t.end();
});

// How a verdict (what the grader's runs found) becomes test results. The made-up chapter has the
// goals `idea` (which `safety` requires, too), `second`, and `third`. A departure contradicts the
// Raft paper, a difference only our lesson, and a gap is a rule that is still to be written. The
// contract is the required shape of a node's answers. A waived goal is worth no points.

import test from 'tape';
import { smallRun } from '../../../../lib/chapter/graded-run.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { buildTestResults } from '../../../../lib/grader/report/results.ts';
import { markOf } from '../../../../lib/grader/report/sanitize.ts';
import { ThrownError } from '../../../../lib/student-code/errors.ts';
import { assignment, departure, difference, idea, missedGoals, second, third } from '../made-up.ts';
import { throwFailure, unsafe, verdictWith } from '../made-up.ts';

const testNames = ['idea', 'second', 'third', 'paper', 'safety'];

/** The results, in the order of `testNames`, for a verdict with only these findings. */
const resultsFor = (found, context?) => buildTestResults(assignment, verdictWith(found), context);

const resultNamed = (name, results) => results[testNames.indexOf(name)];

const namesWhere = (results, predicate) =>
  testNames.filter((name) => predicate(resultNamed(name, results)));

/** A submission whose rule grant-vote is on line 2. */
const source = { file: 'ada.ts', text: '\nconst grantVote = rule({});' };
const blamedRule = { rule: 'grant-vote', paper: '§5.2', condition: 'is free', step: 1 };
/** The part of a diagnosis that blames this rule. */
const cause = {
  ...blamedRule,
  foundBy: 'swapping',
  isInSubmission: true,
  node: 'A',
  fields: [],
  missing: [],
  extra: [],
};

test('there is a result for each goal, then for paper, and then for safety', (t) => {
  for (const found of [{}, { unsafe }, { gap: 'grant-vote' }, { contract: 'it has no role' }]) {
    const results = resultsFor(found);

    t.deepEqual(
      results.map(({ id, chapter }) => [id, chapter]),
      testNames.map((name) => [`03-voting/${name}`, '03-voting']),
    );
    t.ok(resultNamed('second', results).name.includes(second.title));
  }
  t.end();
});

test('each kind of finding fails its tests, and the last failed test mentions it', (t) => {
  const cases = [
    { found: {}, fails: [] },
    // "No second." is the made-up harm of missing that goal.
    { found: missedGoals(second), fails: ['second'], mentions: 'No second.' },
    // '… to earn these points, the node must also pass the test "The idea goal".'
    { found: missedGoals(idea), fails: ['idea', 'safety'], mentions: idea.title },
    { found: missedGoals(idea), waived: ['idea'], fails: ['idea'], mentions: 'No idea.' },
    { found: { departures: [departure] }, fails: ['paper'], mentions: departure.harm },
    { found: { unsafe }, fails: ['paper', 'safety'], mentions: unsafe.harm },
    { found: { gap: 'grant-vote' }, fails: testNames, mentions: 'grant-vote' },
    { found: { contract: 'it has no role' }, fails: testNames, mentions: 'it has no role' },
  ];

  for (const { found, waived, fails, mentions } of cases) {
    const results = resultsFor(found, { waived });

    t.deepEqual(
      results.map(({ status }) => status),
      testNames.map((name) => (fails.includes(name) ? 'failed' : 'passed')),
    );
    if (mentions) {
      const { verdict, details } = results.findLast(({ status }) => status === 'failed');
      t.match(`${verdict} ${details}`, RegExp(mentions, 'i'));
    }
  }
  t.end();
});

test('a gap marks every test as waiting for a todo, and other failures mark none', (t) => {
  const listWaiting = (found) => namesWhere(resultsFor(found), ({ waitsForTodo }) => waitsForTodo);

  t.deepEqual(listWaiting({ gap: 'grant-vote' }), testNames);
  t.deepEqual(listWaiting({ contract: 'it has no role' }), []);
  t.deepEqual(listWaiting({ unsafe }), []);
  t.end();
});

test('"Is safe" gets a cross only if a run has shown the node to be unsafe', (t) => {
  const stalls = { says: 'It stalls.', isTotal: false };
  // The marks are in the order of `testNames`, and the title is that of `safety`.
  const cases = [
    [{ unsafe }, '✓✓✓○✗', 'Is safe'],
    [{ unsafe, ...missedGoals(idea) }, '✗✓✓○✗', 'Is safe'],
    [{ unsafeInCourse: 'It breaks a check.' }, '✓✓✓○✗', 'Is safe'],
    [missedGoals(idea), '✗✓✓✓○', 'Is safe'],
    [missedGoals(idea, second, third), '✗✗✗○○', 'Is safe'],
    [{ noProgress: { ...stalls, isTotal: true } }, '✗✗✗○○', 'Is safe'],
    [{ contract: 'it has no role' }, '✗✗✗✗○', 'Is safe'],
    [{ gap: 'grant-vote' }, '○○○○○', 'Is safe'],
    [{ noProgress: stalls }, '✓✓✓✓✗', 'Keeps making progress'],
    [{ exhausted: 'it loops' }, '✓✓✓✓✗', 'Can be checked for safety'],
  ];

  for (const [found, marks, title] of cases) {
    const results = resultsFor(found);

    t.equal(results.map(markOf).join(''), marks, Object.keys(found).join(', '));
    t.match(resultNamed('safety', results).name, RegExp(`^Voting: ${title}`));
  }
  t.end();
});

test('a difference from our lesson is not called optional, since it may cost a goal', (t) => {
  const found = { differences: [difference], ...missedGoals(second) };

  t.deepEqual(resultNamed('paper', resultsFor(found)).notes, [
    'The harm of difference. Our solution avoids that (§5): It must rest.',
  ]);
  t.end();
});

test('a finding that costs no points becomes one note, under paper or under a missed goal', (t) => {
  const departsAndMisses = { departures: [departure], ...missedGoals(second, third) };
  // `notedIn` lists the tests with a note. It must contain `text`, or else the departure's harm.
  const cases = [
    {
      about: 'a difference',
      found: { differences: [difference] },
      notedIn: ['paper'],
      text: difference.harm,
    },
    {
      about: 'a type error',
      found: {},
      context: { notes: ['A type error.'] },
      notedIn: ['paper'],
      text: 'A type error.',
    },
    {
      about: 'a departure that fails paper needs no note',
      found: { departures: [departure] },
      notedIn: [],
    },
    {
      about: 'a second departure, after the one that fails paper',
      found: { departures: [throwFailure, departure] },
      notedIn: ['paper'],
    },
    {
      about: 'a departure of an unsafe node, which fails paper anyway',
      found: { ...departsAndMisses, unsafe },
      notedIn: ['paper'],
    },
    { about: 'a missed goal needs no note', found: missedGoals(second), notedIn: [] },
    // The departure may be why the goals are missed, and one mistake must not cost points twice.
    {
      about: 'a departure goes under the first missed goal',
      found: departsAndMisses,
      notedIn: ['second'],
    },
    {
      about: 'a departure skips a missed goal that is waived',
      found: departsAndMisses,
      context: { waived: ['second'] },
      notedIn: ['third'],
    },
    {
      about: 'a departure goes under the first missed goal if all of them are waived',
      found: departsAndMisses,
      context: { waived: ['second', 'third'] },
      notedIn: ['second'],
    },
  ];

  for (const { about, found, context, notedIn, text = departure.harm } of cases) {
    const results = resultsFor(found, context);

    const testsWithNotes = namesWhere(results, ({ notes }) => notes);
    const allNotes = results.flatMap(({ notes }) => notes ?? []);
    t.deepEqual(testsWithNotes, notedIn, about);
    t.equal(allNotes.filter((note) => note.includes(text)).length, notedIn.length, about);
  }
  t.end();
});

test('if paper passes in spite of a departure, it names the missed goal that lists it', (t) => {
  const missed = missedGoals(second);

  const withDeparture = resultNamed('paper', resultsFor({ departures: [departure], ...missed }));
  const withoutDeparture = resultNamed('paper', resultsFor(missed));

  const pointer = `departs from the Raft paper, as described under the test "${second.title}"`;
  t.equal(withDeparture.status, 'passed');
  t.ok(withDeparture.details.includes(pointer));
  t.equal(withoutDeparture.details, '');
  t.end();
});

test('only the diagnosed failure is the main one, and has the run, the rule, and its line', (t) => {
  const found = { unsafe, ...missedGoals(second) };
  const diagnosis = { shortest: unsafe, cause };

  const results = resultsFor(found, { diagnosis, source, shown: { trace: 'the run' } });

  for (const field of ['isMain', 'trace', 'problem', 'finding', 'line']) {
    const testsWithField = namesWhere(results, (result) => result[field]);
    t.deepEqual(testsWithField, ['safety'], field);
  }
  const { trace, finding, problem, file, line } = resultNamed('safety', results);
  t.deepEqual(
    { trace, finding, rules: problem.rules, file, line },
    { trace: 'the run', finding: blamedRule, rules: ['grant-vote'], file: 'ada.ts', line: 2 },
  );
  t.end();
});

test('a node without a mistake gets no notes and no details', (t) => {
  const testsWithRemarks = namesWhere(resultsFor({}), ({ notes, details }) => notes ?? details);

  t.deepEqual(testsWithRemarks, []);
  t.end();
});

test("the notes on the diagnosed run come before paper's other notes, and replace none", (t) => {
  const diagnosis = { shortest: departure };
  // `shown` is what the student gets to see of the diagnosed run.
  const paperNotesFor = (shown) => {
    const context = { diagnosis, shown, notes: ['types'] };
    return resultNamed('paper', resultsFor({ departures: [departure] }, context)).notes;
  };

  t.deepEqual(paperNotesFor({}), ['types']);
  t.deepEqual(paperNotesFor({ notes: ['run'] }), ['run', 'types']);
  t.end();
});

test('a broken contract points at the rule that breaks it, and has its run', (t) => {
  const diagnosis = { shortest: { ...throwFailure, isBreach: true }, cause };
  const context = { diagnosis, source, shown: { trace: 'the run' } };

  const [{ problem, file, line, trace }] = resultsFor({ contract: 'it has no role' }, context);

  t.deepEqual([problem.rules, file, line, trace], [['grant-vote'], 'ada.ts', 2, 'the run']);
  t.end();
});

test('an exception points at the line that throws, in the shortened run if there is one', (t) => {
  // To find the line, the grader replays a run with a traced node, whose errors have locations.
  // This one throws at whichever line the client's command names.
  const traced = {
    ...assignment.node,
    step(_, { command }) {
      throw new ThrownError('oops', [{ file: 'ada.ts', line: Number(command) }]);
    },
  };
  const runThrowingAt = (line) => ({
    ...throwFailure,
    acts: [{ type: 'request', node: 'A', command: String(line) }],
  });
  const original = runThrowingAt(7);
  const diagnosis = { shortest: runThrowingAt(9), cause };
  const reportedLine = (context) =>
    resultNamed('paper', resultsFor({ threw: original, departures: [original] }, context)).line;

  t.equal(reportedLine({}), undefined, 'without a traced node, the line is unknown');
  t.equal(reportedLine({ traced }), 7);
  t.equal(reportedLine({ traced, source, diagnosis }), 9);
  t.end();
});

/** Small cases are runs for every situation up to some size. */
const smallCases = { covers: 'voting', runs: 56 };

/** The details of `safety`, if the grader got the node into `reached` of the small cases. */
function safetyDetailsFor(reached, found = {}) {
  const chapter = { ...assignment, rubric: { ...assignment.rubric, runs: [smallRun(smallCases)] } };
  const verdict = verdictWith({ covered: new Map([[smallCases, reached]]), ...found });
  return resultNamed('safety', buildTestResults(chapter, verdict)).details;
}

test('a pass of safety says how many small cases the node reached, unless it reached all', (t) => {
  const cases = [
    // "The runs include every small case of voting."
    { reached: 56, numbers: null },
    // "The runs include 55 of the 56 small cases of voting …"
    { reached: 55, numbers: ['55', '56'] },
    { reached: undefined, numbers: ['0', '56'] },
  ];

  for (const { reached, numbers } of cases) {
    const details = safetyDetailsFor(reached);

    t.ok(details.includes(smallCases.covers));
    t.deepEqual(details.match(/\d+/g), numbers);
  }
  t.end();
});

test('a failure of safety does not mention the small cases', (t) => {
  t.notOk(safetyDetailsFor(56, { unsafe }).includes(smallCases.covers));
  t.end();
});

test('the tape code of a test names its goal, or the checks that can fail it', (t) => {
  // The code has each name in single quotes.
  const quotedNames = resultsFor({}).map(({ code }) => code.match(/(?<=')\w+(?=')/g));

  // The made-up chapter's check `departure` belongs to paper, and the last two belong to safety.
  t.deepEqual(quotedNames, [
    ['idea'],
    ['second'],
    ['third'],
    ['departure'],
    ['guarantee', 'unsafe'],
  ]);
  t.end();
});

test('a pass of safety with the feature membership says that transfers were not tested', (t) => {
  // These are real assignments. Safety is the last test of each.
  const safetyDetailsIn = (name) =>
    buildTestResults(assignmentNamed(name), verdictWith({})).at(-1).details;

  t.match(safetyDetailsIn('figure-2+membership'), /transfers were not tested; only `--chapter 11`/);
  t.doesNotMatch(safetyDetailsIn('figure-2'), /transfers/);
  t.doesNotMatch(safetyDetailsIn('11-membership'), /transfers/);
  t.end();
});

// The results that a verdict turns into: which fail, what they point at, where the notes go, and what an unfinished exercise earns.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { markResultsUnfinished, buildTestResults } from '../../../../lib/grader/report/results.ts';
import { ThrownError } from '../../../../lib/grader/sandbox/errors.ts';
import { assignment, departure, difference, idea, missedGoals, second, third } from '../made-up.ts';
import { throwFailure, unsafe, verdictWith } from '../made-up.ts';

const names = ['idea', 'second', 'third', 'paper', 'safety'];

const resultsFor = (found, context?) => buildTestResults(assignment, verdictWith(found), context);

const namesWith = (results, has) => names.filter((_, place) => has(results[place]));

const fails = ({ status }) => status === 'failed';

const source = { file: 'ada.ts', text: '\nconst grantVote = rule({});' };
const blamed = { rule: 'grant-vote', paper: '§5.2', condition: 'is free', step: 1 };
const cause = { ...blamed, foundBy: 'swapping', isInSubmission: true, node: 'A' };
Object.assign(cause, { fields: [], missing: [], extra: [] });

test('there is a result for each goal, then for paper, and then for safety', (t) => {
  for (const found of [{}, { unsafe }, { gap: 'grant-vote' }, { contract: 'it has no role' }]) {
    const results = resultsFor(found);
    t.deepEqual(
      results.map(({ id, chapter }) => [id, chapter]),
      names.map((name) => [`03-voting/${name}`, '03-voting']),
    );
    t.ok(results[1].name.includes(second.title));
  }
  t.end();
});

test('a result fails if the policy has something against it, and names what was found', (t) => {
  for (const [found, context, failed, named] of [
    [{}, {}, []],
    [missedGoals(second), {}, ['second'], 'No second.'],
    [missedGoals(idea), {}, ['idea', 'safety'], idea.title],
    [missedGoals(idea), { waived: ['idea'] }, ['idea'], 'No idea.'],
    [{ departures: [departure] }, {}, ['paper'], departure.harm],
    [{ unsafe }, {}, ['paper', 'safety'], unsafe.harm],
    [{ gap: 'grant-vote' }, {}, names, 'grant-vote'],
    [{ contract: 'it has no role' }, {}, names, 'it has no role'],
  ]) {
    const results = resultsFor(found, context);
    t.deepEqual(
      results.map(({ status }) => status),
      names.map((name) => (failed.includes(name) ? 'failed' : 'passed')),
    );
    const last = results.findLast(fails);
    if (last) t.match(`${last.verdict} ${last.details}`, RegExp(named, 'i'));
  }
  t.end();
});

test('only a gap makes the results wait for a todo', (t) => {
  for (const [found, waiting] of [
    [{ gap: 'grant-vote' }, names],
    [{ contract: 'it has no role' }, []],
    [{ unsafe }, []],
  ])
    t.deepEqual(
      namesWith(resultsFor(found), ({ waitsForTodo }) => waitsForTodo),
      waiting,
    );
  t.end();
});

test('what costs no points is a note, of paper or of the goal that it may have cost', (t) => {
  const departs = { departures: [departure] };
  const both = { ...departs, ...missedGoals(second, third) };
  for (const [about, found, context, noted, text = departure.harm] of [
    ['a difference', { differences: [difference] }, {}, ['paper'], difference.harm],
    ['a type error', {}, { notes: ['A type error.'] }, ['paper'], 'A type error.'],
    ['a departure that has cost paper', departs, {}, []],
    ['a second departure', { departures: [throwFailure, departure] }, {}, ['paper']],
    ['a departure of an unsafe node', { ...both, unsafe }, {}, ['paper']],
    ['a missed goal alone', missedGoals(second), {}, []],
    ['a departure and missed goals', both, {}, ['second']],
    ['the first of them is worth nothing', both, { waived: ['second'] }, ['third']],
    ['all of them are worth nothing', both, { waived: ['second', 'third'] }, ['second']],
  ]) {
    const results = resultsFor(found, context);
    const notes = results.flatMap((each) => each.notes ?? []);
    t.deepEqual(
      namesWith(results, (each) => each.notes),
      noted,
      about,
    );
    t.equal(notes.filter((note) => note.includes(text)).length, noted.length, about);
  }
  t.end();
});

test('if paper passes in spite of a departure, it says so, and where that is listed', (t) => {
  const paper = resultsFor({ departures: [departure], ...missedGoals(second) })[3];
  t.equal(paper.status, 'passed');
  t.ok(
    paper.details.includes(
      `departs from the Raft paper, as described under the test "${second.title}"`,
    ),
  );
  t.equal(resultsFor(missedGoals(second))[3].details, '');
  t.end();
});

test('only the explained failure is the main one, and has the run, the rule, and its line', (t) => {
  const found = { unsafe, ...missedGoals(second) };
  const diagnosis = { original: unsafe, shortest: unsafe, cause };
  const results = resultsFor(found, { diagnosis, source, shown: { trace: 'the run' } });
  for (const field of ['isMain', 'trace', 'problem', 'finding', 'line'])
    t.deepEqual(
      namesWith(results, (each) => each[field]),
      ['safety'],
      field,
    );
  const { trace, finding, problem, file, line } = results.at(-1);
  t.deepEqual(
    { trace, finding, rules: problem.rules, file, line },
    { trace: 'the run', finding: blamed, rules: ['grant-vote'], file: 'ada.ts', line: 2 },
  );
  t.end();
});

test('a node without a mistake gets no notes and no details', (t) => {
  t.deepEqual(
    namesWith(resultsFor({}), ({ notes, details }) => notes ?? details),
    [],
  );
  t.end();
});

test('the notes on the explained run stay beside the others', (t) => {
  const diagnosis = { original: departure, shortest: departure };
  for (const [shown, notes] of [
    [{}, ['types']],
    [{ notes: ['run'] }, ['run', 'types']],
  ]) {
    const context = { diagnosis, shown, notes: ['types'] };
    t.deepEqual(resultsFor({ departures: [departure] }, context)[3].notes, notes);
  }
  t.end();
});

test('a broken contract points at the rule that breaks it', (t) => {
  const [first] = resultsFor({ contract: 'it has no role' }, { causeOfContract: cause, source });
  t.deepEqual([first.problem.rules, first.file, first.line], [['grant-vote'], 'ada.ts', 2]);
  t.end();
});

test('a throw points at the line that throws, in the shortest run if it is explained', (t) => {
  const step = (_, { command }) => {
    throw new ThrownError('oops', [{ file: 'ada.ts', line: Number(command) }]);
  };
  const [long, short] = ['7', '9'].map((command) => ({
    ...throwFailure,
    acts: [{ type: 'request', node: 'A', command }],
  }));
  const traced = { ...assignment.node, step };
  for (const [context, line] of [
    [{}, undefined],
    [{ traced }, 7],
    [{ traced, source, diagnosis: { original: long, shortest: short, cause } }, 9],
  ])
    t.equal(resultsFor({ threw: long, departures: [long] }, context)[3].line, line);
  t.end();
});

test('a pass of safety says how many small runs got to their case, unless all did', (t) => {
  const voting = { covers: 'voting', runs: 56 };
  const chapter = { ...assignment, rubric: { ...assignment.rubric, smallCases: [voting] } };
  const details = (count, found = {}) =>
    buildTestResults(chapter, verdictWith({ covered: new Map([[voting, count]]), ...found }))[4]
      .details;
  for (const [count, numbers] of [
    [56, null],
    [55, ['55', '56']],
    [undefined, ['0', '56']],
  ]) {
    t.ok(details(count).includes(voting.covers));
    t.deepEqual(details(count).match(/\d+/g), numbers);
  }
  t.notOk(details(56, { unsafe }).includes(voting.covers), 'a failure covers nothing');
  t.end();
});

test('the code of a test names its goal, or the checks that can fail it', (t) => {
  t.deepEqual(
    resultsFor({}).map(({ code }) => code.match(/(?<=')\w+(?=')/g)),
    [['idea'], ['second'], ['third'], ['departure'], ['guarantee', 'unsafe']],
  );
  t.end();
});

test('with a todo, safety earns nothing, and other passes earn the share of the gaps that are filled', (t) => {
  const results = resultsFor(missedGoals(second));
  for (const [unwritten, gaps, share] of [
    [['grant-vote'], 2, 0.5],
    [['grant-vote'], 4, 0.75],
    [['grant-vote', 'count-vote', 'become-leader'], 4, 0.25],
  ]) {
    const unfinished = markResultsUnfinished(results, unwritten, gaps);
    t.deepEqual(
      unfinished.map((each) => (each.status === 'passed' ? each.share : each.status)),
      [share, 'failed', share, share, 'failed'],
    );
    t.deepEqual(
      namesWith(unfinished, ({ waitsForTodo }) => waitsForTodo),
      ['safety'],
    );
    t.ok(unfinished[0].details.includes(`${share * gaps} of ${gaps} rules`), 'a pass says why');
    t.ok(unwritten.every((rule) => unfinished[4].verdict.includes(rule)));
  }
  const [failure] = resultsFor({ unsafe }).slice(-1);
  t.deepEqual(
    markResultsUnfinished([failure], ['grant-vote'], 2),
    [failure],
    'a real failure stays',
  );
  t.end();
});

test('a pass with the feature membership says that transfers were not tested', (t) => {
  const coverageOf = (name) =>
    buildTestResults(assignmentNamed(name), verdictWith({})).at(-1).details;
  t.match(coverageOf('figure-2+membership'), /transfers were not tested; only `--chapter 11`/);
  for (const name of ['figure-2', '11-membership']) t.doesNotMatch(coverageOf(name), /transfers/);
  t.end();
});

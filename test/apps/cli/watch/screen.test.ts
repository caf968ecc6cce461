// What `watch` shows while it checks, and how an answer fits a screen.

import test from 'tape';
import { buildPlainProblem } from '../../../../apps/cli/watch/answer.ts';
import { buildExerciseAnswer } from '../../../../apps/cli/watch/exercise.ts';
import { formatWatchAnswer, layOutWatchScreen } from '../../../../apps/cli/watch/screen.ts';
import { createEarlyAnswerListener } from '../../../../apps/cli/watch/session.ts';
import { withProblemAsFinding } from '../../../../apps/cli/watch/stepper.ts';
import { stripStyles } from '../../../../lib/terminal/text.ts';
import { resultOf } from '../../../lib/grader/made-up.ts';

const mistake = (kind: string) => ({
  kind,
  file: 'raft.ts',
  line: 1,
  expression: 'x',
  message: 'Odd.',
  problem: buildPlainProblem('No such field.'),
});

test('a type error is a note until it is known to block', (t) => {
  const saidAbout = (kind: string) => {
    const said = [];
    const early = createEarlyAnswerListener('raft.ts', ({ problem, typeNotes }) =>
      said.push(typeNotes ? `note, ${problem?.says}` : problem?.says),
    );
    early.onTypeErrors([mistake(kind)]);
    early.onSmokeTest({ failure: buildPlainProblem('Two leaders.') });
    return said.slice(1);
  };
  t.deepEqual(saidAbout('misspelling'), ['No such field.']);
  t.deepEqual(saidAbout('slip'), ['note, undefined', 'No such field.']);
  t.deepEqual(saidAbout('doubt'), ['note, undefined', 'Two leaders.']);
  t.end();
});

test('a note stays on a full screen, but does not give a planted bug away', (t) => {
  const problem = buildPlainProblem('Two leaders.', ...Array(40).fill('A fact.'));
  const answer = { progress: '', kind: 'wrong', problem, typeNotes: ['Odd.'] };
  const shown = (isBugHunt: boolean) =>
    layOutWatchScreen({ ...answer, isBugHunt }, { hint: 0 }, { columns: 80, rows: 24 }).lines.join(
      '\n',
    );
  t.match(shown(false), /Note: Odd/);
  t.doesNotMatch(shown(true), /Note: Odd/);
  t.end();
});

test('a slip replaces an early failure, and no failure replaces it', (t) => {
  const said = [];
  const early = createEarlyAnswerListener('raft.ts', (answer) =>
    said.push(formatWatchAnswer(answer, false)),
  );
  const failure = buildPlainProblem('Two leaders.', 'Why.');
  early.onSmokeTest({ failure });
  early.onTypeErrors([mistake('slip')]);
  early.onSmokeTest({ failure });
  early.onSmokeTest({ failure: undefined });
  t.deepEqual(said, [
    'Checking raft.ts…\n',
    'Checking raft.ts…\n\n✗ Two leaders.\n  Why.\n',
    'raft.ts\n\n✗ No such field.\n',
  ]);
  t.end();
});

test('a crash stays until a failure explains more', (t) => {
  const said = [];
  const early = createEarlyAnswerListener('raft.py', ({ problem }) => said.push(problem?.says));
  early.onCrash(buildPlainProblem('KeyError'));
  early.onSmokeTest({ failure: undefined });
  early.onSmokeTest({ failure: buildPlainProblem('Two leaders.') });
  early.onCrash(buildPlainProblem('KeyError'));
  t.deepEqual(said, [undefined, 'KeyError', 'Two leaders.']);
  t.end();
});

test('a lost attack stays while the tests run, and the screen says that they do', (t) => {
  const said = [];
  const early = createEarlyAnswerListener('raft.ts', (answer) =>
    said.push(formatWatchAnswer(answer, false)),
  );
  early.onEarlyAnswer({
    progress: 'Chapter 3',
    kind: 'wrong',
    problem: buildPlainProblem('Attack 1'),
  });
  early.onSmokeTest({ failure: buildPlainProblem('Two leaders.') });
  early.onSmokeTest({ failure: undefined });
  t.deepEqual(said.slice(1), ['Chapter 3   still running the tests…\n\n✗ Attack 1\n']);
  t.end();
});

const lines = Array.from({ length: 60 }, (_, index) => `line${index} ${'word '.repeat(20)}`);
const answer = {
  progress: 'Chapter 3',
  kind: 'wrong',
  problem: {
    ...buildPlainProblem('Two \x1b[2Jleaders.'),
    code: [{ file: 'raft.ts', line: 1, lines }],
  },
  hints: [{ heading: 'Hint.', text: 'Count the votes.', answer: [] }],
  tests: lines.join('\n'),
} as const;

test('a long problem leaves room for the progress, the hint, and the keys', (t) => {
  for (const size of [
    { columns: 80, rows: 24 },
    { columns: 36, rows: 14 },
  ]) {
    const drawn = layOutWatchScreen(answer, { hint: 1 }, size).lines;
    const shown = drawn.map(stripStyles);
    t.equal(shown.length, size.rows);
    t.ok(shown.every(({ length }) => length <= size.columns));
    t.match(shown.join('\n'), /^Chapter 3\n\n✗ Two[^]*raft.ts:1[^]*Count the votes[^]*q quit$/);
    t.notOk(drawn.join('').includes('\x1b[2J'), 'what a node says stays text');
  }
  t.end();
});

test('the list of tests scrolls to its end, and no further', (t) => {
  t.match(
    layOutWatchScreen(answer, { hint: 0, scroll: 999 }, { columns: 120, rows: 24 }).lines[22],
    /line59/,
  );
  t.end();
});

const failing = {
  ...resultOf('a/b', { status: 'failed', isMain: true, details: 'In full: ours asks more.' }),
  problem: {
    says: 'Two leaders.',
    facts: ['The cause is in vote.'],
    rules: ['vote'],
    code: [{ file: 'raft.ts', line: 7, lines: ['return true;'] }],
    answer: ['Ours asks more.'],
  },
};

function answerWith(isBugHunt: boolean, result = failing) {
  const chapter = { name: '03-voting', hints: { vote: ['Who?', 'Once.', 'Write it.'] } };
  const report = { submission: 'ada', tests: [result] };
  return {
    ...buildExerciseAnswer({ chapter, text: '', attacks: [], report, isBugHunt }),
    isBugHunt,
  };
}

const shownOf = (given, view) =>
  layOutWatchScreen(given, view, { columns: 80, rows: 24 }).lines.map(stripStyles).join('\n');

/** With none to three hints open, whether the screen has this. */
const hasByHint = (given, wanted: RegExp, scroll?: number) =>
  [0, 1, 2, 3].map((hint) => wanted.test(shownOf(given, { hint, scroll })));

test('the answer waits for the second hint, also in the list of tests, but not in a pipe', (t) => {
  const given = answerWith(false);
  t.deepEqual(hasByHint(given, /return true/), [true, true, true, true]);
  t.deepEqual(hasByHint(given, /Ours asks more/), [false, false, true, false]);
  t.deepEqual(hasByHint(given, /In full/, 0), [false, false, true, true]);
  t.match(formatWatchAnswer(given, false), /return true[^]*Ours asks more/);
  t.end();
});

test('in a bug hunt, the rule, the line, and the answer are hints, but an error is told at once', (t) => {
  const given = answerWith(true);
  t.deepEqual(hasByHint(given, /Two leaders/), [true, true, true, true]);
  t.deepEqual(hasByHint(given, /in vote/), [false, true, true, true]);
  t.deepEqual(hasByHint(given, /raft\.ts:7/), [false, false, true, true]);
  t.deepEqual(hasByHint(given, /Ours asks more/), [false, false, false, true]);
  t.match(formatWatchAnswer(given, false), /in vote[^]*raft\.ts:7[^]*Ours asks more/);
  const code = [{ ...failing.problem.code[0], markedLine: 7 }];
  const thrown = answerWith(true, { ...failing, problem: { ...failing.problem, code } });
  t.match(shownOf(thrown, { hint: 0 }), /in vote[^]*raft\.ts:7/);
  t.end();
});

test('the stepper tells of a failing run what the screen does', (t) => {
  const story = { stake: 'Two leaders.', teaches: 'Vote once.' };
  const trace = { header: { steps: 5, story, findings: [{ step: 3, says: 'Ours asks more.' }] } };
  const { header } = withProblemAsFinding(failing.problem, trace, 3);
  t.deepEqual(
    header.findings.map(({ step, says }) => [step, says]),
    [[3, 'Two leaders. The cause is in vote.']],
  );
  t.deepEqual(header.story, { stake: 'Two leaders.', teaches: '' });
  t.end();
});

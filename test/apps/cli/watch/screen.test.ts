// Tests what `watch` shows (its "answer") while a check runs, how an answer fits on a screen, and
// what the hints hold back. The "smoke test" is a few quick runs before the full tests. In a "bug
// hunt", the student looks for a planted bug.

import test from 'tape';
import { buildPlainProblem } from '../../../../apps/cli/watch/answer.ts';
import { buildExerciseAnswer } from '../../../../apps/cli/watch/exercise.ts';
import { formatWatchAnswer, layOutWatchScreen } from '../../../../apps/cli/watch/screen.ts';
import { createEarlyAnswerListener } from '../../../../apps/cli/watch/session.ts';
import { withProblemAsFinding } from '../../../../apps/cli/watch/stepper.ts';
import { stripStyles } from '../../../../lib/terminal/text.ts';
import { resultOf } from '../../../lib/grader/made-up.ts';

/**
 * The kind is 'misspelling' (a wrong name), 'slip' (any other certain mistake), or 'doubt' (perhaps
 * no mistake). A type error is shown either as the problem, or as a note beside the problem.
 */
const typeErrorOf = (kind: string) => ({
  kind,
  file: 'raft.ts',
  line: 1,
  expression: 'x',
  message: 'Odd.',
  problem: buildPlainProblem('No such field.'),
});

/**
 * Creates a listener for the results that arrive during a check. `answers` collects all that it
 * shows. The first answer only says "Checking raft.ts…", and has no problem.
 */
function startCheck(file = 'raft.ts') {
  const answers = [];
  const listener = createEarlyAnswerListener(file, (answer) => answers.push(answer));
  return { listener, answers };
}

const formatAsText = (answer) => formatWatchAnswer(answer, false);

/** `view.hint` is the number of the open hint. With `view.scroll`, the list of tests is shown. */
function drawScreen(answer, view) {
  const { lines } = layOutWatchScreen(answer, view, { columns: 80, rows: 24 });
  return lines.map(stripStyles).join('\n');
}

/** Reports a type error, and then a failed smoke test. Summarizes each answer that follows. */
function showTypeErrorThenFailure(kind: string) {
  const { listener, answers } = startCheck();
  listener.onTypeErrors([typeErrorOf(kind)]);
  listener.onSmokeTest({ failure: buildPlainProblem('Two leaders.') });

  return answers.slice(1).map(({ problem, typeNotes }) => ({
    problem: problem?.says,
    hasNote: Boolean(typeNotes),
  }));
}

test('a misspelling is the problem at once, and a later failure does not replace it', (t) => {
  const shown = showTypeErrorThenFailure('misspelling');

  t.deepEqual(shown, [{ problem: 'No such field.', hasNote: false }]);
  t.end();
});

test('a slip is a note at first, and becomes the problem once a run fails', (t) => {
  const shown = showTypeErrorThenFailure('slip');

  t.deepEqual(shown, [
    { problem: undefined, hasNote: true },
    { problem: 'No such field.', hasNote: false },
  ]);
  t.end();
});

test('a doubt is a note at first, and gives way to a failing run', (t) => {
  const shown = showTypeErrorThenFailure('doubt');

  t.deepEqual(shown, [
    { problem: undefined, hasNote: true },
    { problem: 'Two leaders.', hasNote: false },
  ]);
  t.end();
});

test('a note on a type error stays on a full screen, but is hidden in a bug hunt', (t) => {
  const problem = buildPlainProblem('Two leaders.', ...Array(40).fill('A fact.'));
  const answer = { progress: '', kind: 'wrong', problem, typeNotes: ['Odd.'] };

  const inExercise = drawScreen({ ...answer, isBugHunt: false }, { hint: 0 });
  const inBugHunt = drawScreen({ ...answer, isBugHunt: true }, { hint: 0 });

  t.match(inExercise, /Note: Odd/);
  t.doesNotMatch(inBugHunt, /Note: Odd/, 'the note could give the planted bug away');
  t.end();
});

test('a slip replaces a failed smoke test, and no later smoke test replaces the slip', (t) => {
  const { listener, answers } = startCheck();
  const failure = buildPlainProblem('Two leaders.', 'Why.');

  listener.onSmokeTest({ failure });
  listener.onTypeErrors([typeErrorOf('slip')]);
  listener.onSmokeTest({ failure });
  listener.onSmokeTest({ failure: undefined });

  t.deepEqual(answers.map(formatAsText), [
    'Checking raft.ts…\n',
    'Checking raft.ts…\n\n✗ Two leaders.\n  Why.\n',
    'raft.ts\n\n✗ No such field.\n',
  ]);
  t.end();
});

test('a crash stays until a smoke test fails, and a later crash does not replace that', (t) => {
  const { listener, answers } = startCheck('raft.py');

  listener.onCrash(buildPlainProblem('KeyError'));
  listener.onSmokeTest({ failure: undefined });
  listener.onSmokeTest({ failure: buildPlainProblem('Two leaders.') });
  listener.onCrash(buildPlainProblem('KeyError'));

  const problems = answers.map(({ problem }) => problem?.says);
  t.deepEqual(problems, [undefined, 'KeyError', 'Two leaders.']);
  t.end();
});

test('a lost attack stays whatever the smoke test finds, and says that tests still run', (t) => {
  const { listener, answers } = startCheck();
  const problem = buildPlainProblem('Attack 1');

  listener.onEarlyAnswer({ progress: 'Chapter 3', kind: 'wrong', problem });
  listener.onSmokeTest({ failure: buildPlainProblem('Two leaders.') });
  listener.onSmokeTest({ failure: undefined });

  const shown = answers.slice(1).map(formatAsText);
  t.deepEqual(shown, ['Chapter 3   still running the tests…\n\n✗ Attack 1\n']);
  t.end();
});

const clearScreen = '\x1b[2J';
const longLines = Array.from({ length: 60 }, (_, index) => `line${index} ${'word '.repeat(20)}`);

/** Neither its code nor its list of tests fits on a screen, and its text has an escape sequence. */
const oversizedAnswer = {
  progress: 'Chapter 3',
  kind: 'wrong',
  problem: {
    ...buildPlainProblem(`Two ${clearScreen}leaders.`),
    code: [{ file: 'raft.ts', line: 1, lines: longLines }],
  },
  hints: [{ heading: 'Hint.', text: 'Count the votes.', answer: [] }],
  tests: longLines.join('\n'),
} as const;

test('a long problem leaves room for the progress, the hint, and the keys', (t) => {
  for (const size of [
    { columns: 80, rows: 24 },
    { columns: 36, rows: 14 },
  ]) {
    const { lines } = layOutWatchScreen(oversizedAnswer, { hint: 1 }, size);

    const plainLines = lines.map(stripStyles);
    t.equal(plainLines.length, size.rows);
    t.ok(plainLines.every((line) => line.length <= size.columns));
    // From top to bottom: the progress, the problem, its code, the hint, and the keys.
    t.match(
      plainLines.join('\n'),
      /^Chapter 3\n\n✗ Two[^]*raft.ts:1[^]*Count the votes[^]*q quit$/,
    );
    t.notOk(lines.join('').includes(clearScreen), "a node's text can't control the terminal");
  }
  t.end();
});

test('the list of tests scrolls to its end, and no further', (t) => {
  const view = { hint: 0, scroll: 999 };

  const { lines } = layOutWatchScreen(oversizedAnswer, view, { columns: 120, rows: 24 });

  // The last row has the keys, and the one above it has the last of the 60 lines.
  t.match(lines.at(-2), /line59/);
  t.end();
});

/** Both `details`, which ends the list of tests, and `problem.answer` give the fix away. */
const failingTest = {
  ...resultOf('a/b', { status: 'failed', isMain: true, details: 'In full: ours asks more.' }),
  problem: {
    says: 'Two leaders.',
    facts: ['The cause is in vote.'],
    rules: ['vote'],
    code: [{ file: 'raft.ts', line: 7, lines: ['return true;'] }],
    answer: ['Ours asks more.'],
  },
};

function buildAnswer(testResult, { isBugHunt }) {
  const chapter = { name: '03-voting', hints: { vote: ['Who?', 'Once.', 'Write it.'] } };
  const report = { submission: 'ada', tests: [testResult] };
  const answer = buildExerciseAnswer({ chapter, text: '', attacks: [], report, isBugHunt });
  return { ...answer, isBugHunt };
}

/** Whether the screen matches with no hint open, and with hint 1, hint 2, and hint 3. */
const isShownAtEachHint = (answer, pattern: RegExp, view = {}) =>
  [0, 1, 2, 3].map((hint) => pattern.test(drawScreen(answer, { ...view, hint })));

test('the screen holds back the fix until the second hint, but plain text has it at once', (t) => {
  const answer = buildAnswer(failingTest, { isBugHunt: false });
  const testList = { scroll: 0 };

  t.deepEqual(isShownAtEachHint(answer, /return true/), [true, true, true, true]);
  // The fix is a part of hint 2, so hint 3 replaces it.
  t.deepEqual(isShownAtEachHint(answer, /Ours asks more/), [false, false, true, false]);
  t.deepEqual(isShownAtEachHint(answer, /In full/, testList), [false, false, true, true]);
  // Plain text is for a pipe, which has no key for hints. It has the code, and then the fix.
  t.match(formatAsText(answer), /return true[^]*Ours asks more/);
  t.end();
});

test('in a bug hunt, the hints reveal the rule, then the line, and then the fix', (t) => {
  const answer = buildAnswer(failingTest, { isBugHunt: true });

  t.deepEqual(isShownAtEachHint(answer, /Two leaders/), [true, true, true, true]);
  t.deepEqual(isShownAtEachHint(answer, /in vote/), [false, true, true, true]);
  t.deepEqual(isShownAtEachHint(answer, /raft\.ts:7/), [false, false, true, true]);
  t.deepEqual(isShownAtEachHint(answer, /Ours asks more/), [false, false, false, true]);
  // Plain text has all three at once.
  t.match(formatAsText(answer), /in vote[^]*raft\.ts:7[^]*Ours asks more/);
  t.end();
});

test('in a bug hunt, the rule and the line of an exception are shown without a hint', (t) => {
  // A marked line is where the node has thrown.
  const code = [{ ...failingTest.problem.code[0], markedLine: 7 }];
  const throwingTest = { ...failingTest, problem: { ...failingTest.problem, code } };

  const screen = drawScreen(buildAnswer(throwingTest, { isBugHunt: true }), { hint: 0 });

  // "The cause is in vote.\n\nraft.ts:7"
  t.match(screen, /in vote[^]*raft\.ts:7/);
  t.end();
});

test("a recorded run is given the screen's text in place of its own, which has the fix", (t) => {
  const story = { stake: 'Two leaders.', teaches: 'Vote once.' };
  const trace = { header: { steps: 5, story, findings: [{ step: 3, says: 'Ours asks more.' }] } };

  const { header } = withProblemAsFinding(failingTest.problem, trace, 3);

  t.deepEqual(
    header.findings.map(({ step, says }) => [step, says]),
    [[3, 'Two leaders. The cause is in vote.']],
  );
  t.deepEqual(header.story, { stake: 'Two leaders.', teaches: '' });
  t.end();
});

// What `watch` shows while it checks, and how an answer fits a screen.

import test from 'tape';
import { saying } from '../../../apps/cli/watch-answer.ts';
import { answerText, screenOf } from '../../../apps/cli/watch-screen.ts';
import { earlyAnswers } from '../../../apps/cli/watch-session.ts';
import { plainText } from '../../../lib/terminal/text.ts';

test('a type error replaces an early failure, and no failure replaces it', (t) => {
  const said = [];
  const early = earlyAnswers('raft.ts', (answer) => said.push(answerText(answer, false)));
  const failure = saying('Two leaders.', 'Why.');
  early.onFirstLook({ failure });
  early.onTypeError(saying('No such field.'));
  early.onFirstLook({ failure });
  early.onFirstLook({ failure: undefined });
  t.deepEqual(said, [
    'Checking raft.ts…\n',
    'Checking raft.ts…\n\n✗ Two leaders.\n  Why.\n',
    'Checking raft.ts…\n\n✗ No such field.\n',
  ]);
  t.end();
});

const lines = Array.from({ length: 60 }, (_, index) => `line${index} ${'word '.repeat(20)}`);
const answer = {
  progress: 'Chapter 3',
  kind: 'wrong',
  problem: { ...saying('Two \x1b[2Jleaders.'), code: [{ file: 'raft.ts', line: 1, lines }] },
  hints: ['Count the votes.'],
  tests: lines.join('\n'),
} as const;

test('a long problem leaves room for the progress, the hint, and the keys', (t) => {
  for (const size of [
    { columns: 80, rows: 24 },
    { columns: 36, rows: 14 },
  ]) {
    const drawn = screenOf(answer, { hint: 1 }, size).lines;
    const shown = drawn.map(plainText);
    t.equal(shown.length, size.rows);
    t.ok(shown.every(({ length }) => length <= size.columns));
    t.match(shown.join('\n'), /^Chapter 3\n\n✗ Two[^]*raft.ts:1[^]*Count the votes[^]*q quit$/);
    t.notOk(drawn.join('').includes('\x1b[2J'), 'what a node says stays text');
  }
  t.end();
});

test('the list of tests scrolls to its end, and no further', (t) => {
  t.match(
    screenOf(answer, { hint: 0, scroll: 999 }, { columns: 120, rows: 24 }).lines[22],
    /line59/,
  );
  t.end();
});

// Each answer about logs gives the reason that applies to them.

import test from 'tape';
import { analyzeLogPuzzle } from '../../../lib/log-puzzles/analyze.ts';
import { parseLogs } from '../../../lib/log-puzzles/parse.ts';
import { buildPuzzleAnswers, listProofs } from '../../../lib/log-puzzles/answers.ts';

function answersTo(text: string, budgetSteps?: number) {
  const grid = parseLogs(text);
  return buildPuzzleAnswers(grid, analyzeLogPuzzle(grid.logs, budgetSteps));
}

test('impossible logs get their own reason, and no run', (t) => {
  for (const [text, reason] of [
    ['1, 1 3 2, 1', /^B has term 2 at index 3, after term 3/],
    ['1 3, 2 3, -', /^A and B both have entry 2 \(term 3\), but they differ at index 1/],
    ['1 2, 2, -', /start at index 2 on A, but at index 1 on B/],
    [
      '1 2, 1 3, 1 4',
      /elected with the log \[1\]\. But the logs \[1 2\] and \[1 3\].* 1 of 3 votes/,
    ],
    ['1, 1, 2 2, 2 3', /A search through every choice/],
  ] as const) {
    const answers = answersTo(text);
    t.match(answers.possible.reason, reason);
    t.deepEqual(listProofs(answers), []);
  }
  t.end();
});

test('a refusal tells a later term from a longer log', (t) => {
  t.equal(
    answersTo('1, 1 1, 1 2').elections[0].reason,
    'A needs 2 votes and gets 1 (from itself alone). C refuses, because its log ends in a later term. B refuses, because its log is longer, with the same last term.',
  );
  t.end();
});

test('a loss that takes two leaders names both', (t) => {
  t.match(
    answersTo('1 1 4, 1 3, 1 3, 2, -').entries[0].reason,
    /But A can win.* just \[1 1\]\. Then D/,
  );
  t.end();
});

test('a list argues only for the last safe entry', (t) => {
  t.deepEqual(
    answersTo('1 2 4, 1 2 4, 1 2 4, 1, 1 3').groups.map(({ verdict }) => verdict),
    ['Entry 3 (term 4) is safe.', 'Entry 2 (term 3) can be lost.'],
  );
  t.end();
});

test('a search that gives up claims nothing', (t) => {
  const { possible, entries, safety } = answersTo('1 1 4, 1 3, 1 3, 2, -', 0);
  for (const says of [possible.verdict, entries[0].verdict, safety]) t.match(says, /not decided/);
  t.notOk(possible.proof ?? entries[0].proof);
  t.end();
});

test("answers use the reader's names and indexes", (t) => {
  t.equal(answersTo('L: 1 2\nA: 1\nB: 1 2').winners, 'L and B can win.');
  const { safety, entries } = answersTo('index 10 11 12\nS1: 3\nS2: 3 3 4\nS3: 3 3');
  t.equal(safety, "S2's log is safe up to index 11.");
  t.equal(entries.at(-1).verdict, 'Entry 12 (term 4) can be lost.');
  t.match(entries.at(-2).reason, /^S2 and S3 have this entry.* as \[… 3 3\]/);
  t.end();
});

test('a run that leads to the logs names the voters of each leader', (t) => {
  t.equal(
    answersTo('1, 1 1, 1, 1 4, 1 1 3 3 3').possible.reason.match(
      /leads term \d, elected by . and .\./g,
    ).length,
    3,
  );
  t.end();
});

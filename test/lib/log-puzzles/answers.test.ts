// The sentences that answer a log puzzle: can these logs occur, who can win an election, and which
// entries are safe (every future leader has them)? "1 3, 2, -" is the logs of A, B, and C, with a
// term for each entry, and "-" for an empty log. A proof is a run that shows an answer to be true.

import test from 'tape';
import { analyzeLogPuzzle } from '../../../lib/log-puzzles/analyze.ts';
import { parseLogs } from '../../../lib/log-puzzles/parse.ts';
import { buildPuzzleAnswers, listProofs } from '../../../lib/log-puzzles/answers.ts';

function answersTo(text: string, budgetSteps?: number) {
  const grid = parseLogs(text);
  return buildPuzzleAnswers(grid, analyzeLogPuzzle(grid.logs, budgetSteps));
}

test('impossible logs get the reason that applies to them, and no proof to play', (t) => {
  const cases = [
    { text: '1, 1 3 2, 1', reason: /^B has term 2 at index 3, after term 3/ },
    {
      text: '1 3, 2 3, -',
      reason: /^A and B both have entry 2 \(term 3\), but they differ at index 1/,
    },
    { text: '1 2, 2, -', reason: /start at index 2 on A, but at index 1 on B/ },
    {
      text: '1 2, 1 3, 1 4',
      // "… so its leader was elected with the log [1]. But the logs [1 2] and [1 3] are from before
      // that term and have survived, … That leaves at most 1 of 3 votes, which is not a majority."
      reason: /elected with the log \[1\]\. But the logs \[1 2\] and \[1 3\].* 1 of 3 votes/,
    },
    { text: '1, 1, 2 2, 2 3', reason: /A search through every choice/ },
  ];

  for (const { text, reason } of cases) {
    const answers = answersTo(text);

    t.match(answers.possible.reason, reason, text);
    t.deepEqual(listProofs(answers), [], text);
  }
  t.end();
});

test('a lost election says whether each voter refuses for a later term or a longer log', (t) => {
  const [electionOfA] = answersTo('1, 1 1, 1 2').elections;

  t.equal(
    electionOfA.reason,
    'A needs 2 votes and gets 1 (from itself alone). C refuses, because its log ends in a later term. B refuses, because its log is longer, with the same last term.',
  );
  t.end();
});

test('if it takes two leaders to lose an entry, the reason names both', (t) => {
  const [firstEntry] = answersTo('1 1 4, 1 3, 1 3, 2, -').entries;

  // "But A can win, and overwrite B's log with part of its own log, so that B has just [1 1]. Then
  // D, which lacks the entry, can win …"
  t.match(firstEntry.reason, /But A can win.* just \[1 1\]\. Then D/);
  t.end();
});

test('of several safe entries, only the last gets an answer of its own in the list', (t) => {
  const { groups } = answersTo('1 2 4, 1 2 4, 1 2 4, 1, 1 3');

  // Entries 1 (term 1) and 2 (term 2) are safe, too, because they come before entry 3.
  const verdicts = groups.map(({ verdict }) => verdict);
  t.deepEqual(verdicts, ['Entry 3 (term 4) is safe.', 'Entry 2 (term 3) can be lost.']);
  t.end();
});

test('if the search gives up, the answers say "not decided", and offer no proof', (t) => {
  const budgetSteps = 0;

  const { possible, entries, safety } = answersTo('1 1 4, 1 3, 1 3, 2, -', budgetSteps);

  t.match(possible.verdict, /Whether these logs can occur is not decided/);
  t.match(entries[0].verdict, /can be lost is not decided/);
  t.match(safety, /Whether some entries are safe is not decided/);
  t.notOk(possible.proof ?? entries[0].proof);
  t.end();
});

test("answers use the reader's names for the nodes", (t) => {
  const { winners } = answersTo('L: 1 2\nA: 1\nB: 1 2');

  t.equal(winners, 'L and B can win.');
  t.end();
});

test("answers use the reader's indexes, even if those start at 10", (t) => {
  const { safety, entries } = answersTo('index 10 11 12\nS1: 3\nS2: 3 3 4\nS3: 3 3');
  const [entry11, entry12] = entries.slice(-2);

  t.equal(safety, "S2's log is safe up to index 11.");
  t.equal(entry12.verdict, 'Entry 12 (term 4) can be lost.');
  // "S2 and S3 have this entry, and every majority includes one of them. Only their logs are at
  // least as up to date as [… 3 3], so nobody else can win."
  t.match(entry11.reason, /^S2 and S3 have this entry.* as \[… 3 3\]/);
  t.end();
});

test('the reason why logs are possible names the voters of each leader', (t) => {
  const { reason } = answersTo('1, 1 1, 1, 1 4, 1 1 3 3 3').possible;

  // Such as "E leads term 1, elected by A and B."
  const elections = reason.match(/leads term \d, elected by . and .\./g);
  t.equal(elections.length, 3, 'one for each of the terms 1, 3, and 4');
  t.end();
});

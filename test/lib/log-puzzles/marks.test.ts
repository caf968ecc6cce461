// The table of a log puzzle highlights some entries. "1 3, 2, -" is the logs of three nodes, with a
// term for each entry. Here, a letter after a term shows its mark: s for safe (every future leader
// has the entry), u for undecided, and c for part of a contradiction (the logs can't occur).

import test from 'tape';
import { analyzeLogPuzzle } from '../../../lib/log-puzzles/analyze.ts';
import { findEntryMark } from '../../../lib/log-puzzles/marks.ts';
import { parseLogs } from '../../../lib/log-puzzles/parse.ts';

/** Returns the logs with the first letter of each entry's mark, as in '1s 2s, 1s 3'. */
function markLogs(text: string, budgetSteps?: number) {
  const analysis = analyzeLogPuzzle(parseLogs(text).logs, budgetSteps);
  const markedLogs = analysis.logs.map((log, node) =>
    log.map((term, position) => {
      const mark = findEntryMark(analysis, node, position + 1);
      return `${term}${mark?.[0] ?? ''}`;
    }),
  );
  return markedLogs.map((log) => log.join(' ')).join(', ');
}

test('a safe entry is marked in every log that has it, but another entry at its index is not', (t) => {
  const marked = markLogs('1 2 4, 1 2 4, 1 2 4, 1, 1 3');

  t.equal(marked, '1s 2s 4s, 1s 2s 4s, 1s 2s 4s, 1s, 1s 3');
  t.end();
});

test('an entry is marked as undecided if the search gives up on it', (t) => {
  const budgetSteps = 0;

  const marked = markLogs('1 1 4, 1 3, 1 3, 2, -', budgetSteps);

  t.match(marked, /^1u /, 'the first entry of the first log is undecided');
  t.end();
});

test('each kind of contradiction marks the entries that its reason names', (t) => {
  const markedByReason = {
    'the terms of a log decrease': '1, 1 3c 2c, 1',
    'two logs share an entry, but differ before it': '1 1c 3c, 1 2c 3c, 1',
    'term 2 starts at two indexes': '1 2c, 2c, 1',
    'both other nodes would have refused the leader of term 4': '1 2c, 1 3c, 1 4c',
    'a search finds no way to elect the leader of term 2': '1, 1, 2c 2, 2c 3',
  };

  for (const [reason, expected] of Object.entries(markedByReason)) {
    const unmarked = expected.replaceAll('c', '');

    t.equal(markLogs(unmarked), expected, reason);
  }
  t.end();
});

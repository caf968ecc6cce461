// The checker of etcd traces stores the terms of a Raft log as a linked list of ranges, each of
// which has the consecutive entries of one term. That must give the same answers as a plain array.
// `withTermFrom(log, index, term)` returns a log in which all entries from `index` on have `term`.

import test from 'tape';
import {
  listDifferingRangeStarts,
  joinTermRanges,
  findTermRangeAt,
  unknownTermRange,
  withTermFrom,
} from '../../../apps/etcd-logs/term-ranges.ts';

/** The terms of a log's first entries. Indexes start at 1. */
const listTerms = (log, count) =>
  Array.from({ length: count }, (_, offset) => findTermRangeAt(log, offset + 1)?.term);

/** 1 1 2 2 3 3 … 100 100 */
const longTerms = Array.from({ length: 200 }, (_, offset) => Math.floor(offset / 2) + 1);

/** A log with `longTerms`. It has enough ranges that a search takes the list's shortcuts. */
function buildLongLog() {
  let log = unknownTermRange;
  for (let term = 1; term <= 100; term++) log = withTermFrom(log, 2 * term - 1, term);
  return log;
}

const longLog = buildLongLog();

/** 1 1 2 7 7 8 8 … */
const forkedLog = withTermFrom(withTermFrom(longLog, 4, 7), 6, 8);

test('every entry of a long log has its term, also after the end is replaced', (t) => {
  const replaced = withTermFrom(longLog, 78, 500);

  t.deepEqual(listTerms(longLog, 200), longTerms);
  t.deepEqual(listTerms(replaced, 79), [...longTerms.slice(0, 77), 500, 500]);
  t.end();
});

test("a joined log has one log's terms up to an index, and the other's after it", (t) => {
  const lastIndex = 7;

  const joinedAfterFork = joinTermRanges(longLog, 4, forkedLog, lastIndex);
  const joinedBeforeFork = joinTermRanges(longLog, 2, forkedLog, lastIndex);

  t.deepEqual(listTerms(joinedAfterFork, lastIndex), [1, 1, 2, 2, 7, 8, 8]);
  t.deepEqual(listTerms(joinedBeforeFork, lastIndex), listTerms(forkedLog, lastIndex));
  t.end();
});

test('comparing two logs gives the first index of each range that only one of them has', (t) => {
  // 1 1 2 2 3 3 3 …
  const endsInTerm3 = withTermFrom(longLog, 5, 3);

  // Term 7 begins at index 4, term 3 at index 5, and term 8 at index 6.
  t.deepEqual(listDifferingRangeStarts(endsInTerm3, forkedLog), [4, 5, 6]);
  t.deepEqual(listDifferingRangeStarts(longLog, longLog), []);
  t.deepEqual(
    listDifferingRangeStarts(longLog, unknownTermRange),
    [1],
    'a log of unknown terms differs once, at the start',
  );
  t.end();
});

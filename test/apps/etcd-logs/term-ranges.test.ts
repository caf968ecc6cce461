// The chain of a log's terms tells the same as a list of its entries.

import test from 'tape';
import {
  listDifferingRangeStarts,
  joinTermRanges,
  findTermRangeAt,
  unknownTermRange,
  withTermFrom,
} from '../../../apps/etcd-logs/term-ranges.ts';
import type { TermRange } from '../../../apps/etcd-logs/term-ranges.ts';

const termsIn = (log: TermRange, length: number) =>
  Array.from({ length }, (_, at) => findTermRangeAt(log, at + 1)?.term);

/** Each term has two entries. */
const terms = Array.from({ length: 200 }, (_, at) => Math.floor(at / 2) + 1);
const long = terms.reduce(
  (log, term, at) => (at % 2 ? log : withTermFrom(log, at + 1, term)),
  unknownTermRange,
);

test('every entry of a long log has its term, also after its end is replaced', (t) => {
  t.deepEqual(termsIn(long, 200), terms);
  t.deepEqual(termsIn(withTermFrom(long, 78, 500), 79), [...terms.slice(0, 77), 500, 500]);
  t.end();
});

test('two logs are joined and compared from where they part', (t) => {
  const other = withTermFrom(withTermFrom(long, 4, 7), 6, 8);
  t.deepEqual(termsIn(joinTermRanges(long, 4, other, 7), 7), [1, 1, 2, 2, 7, 8, 8]);
  t.deepEqual(termsIn(joinTermRanges(long, 2, other, 7), 7), termsIn(other, 7));
  t.deepEqual(listDifferingRangeStarts(withTermFrom(long, 5, 3), other), [4, 5, 6]);
  t.deepEqual(listDifferingRangeStarts(long, long), []);
  t.deepEqual(listDifferingRangeStarts(long, unknownTermRange), [1]);
  t.end();
});

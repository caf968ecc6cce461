// `Log` is Raft's log as an immutable value, with indexes from 1. It must answer like a plain list
// of entries, also after it is compacted: its beginning is discarded, except for the last term.
// It stores its entries in chunks of 128, so the tests cross those boundaries.

import test from 'tape';
import type { Random } from '../../../lib/cluster/random.ts';
import { randomFrom } from '../../../lib/cluster/random.ts';
import type { Entry } from '../../../lib/node/log.ts';
import { Log } from '../../../lib/node/log.ts';
import { longTest } from '../../tiers.ts';

const chunkSize = 128;

/** Seven entries for each term: indexes 1 to 7 have term 1, 8 to 14 have term 2, and so on. */
const createEntries = (count: number, from = 1): Entry[] =>
  Array.from({ length: count }, (_, offset) => from + offset).map((index) => ({
    term: Math.ceil(index / 7),
    command: `x=${index}`,
  }));

/** A log and the list that it should equal. */
interface Pair {
  readonly log: Log;
  readonly list: readonly Entry[];
}

/** Truncates both, or appends the same random entries to both. */
function changeRandomly({ log, list }: Pair, random: Random): Pair {
  if (random.chance(0.3)) {
    const index = random.between(0, list.length + 2);
    return { log: log.upTo(index), list: list.slice(0, index) };
  }

  const term = (list.at(-1)?.term ?? 1) + random.between(0, 2);
  const more = Array.from({ length: random.between(0, 90) }, () => ({
    term,
    command: `${random.pick(['x', 'y'])}=${random.between(1, 9)}`,
  }));
  return { log: log.append(more), list: [...list, ...more] };
}

/** Asks a log and its list the same random questions, some of which compare them with `other`. */
function askBoth({ log, list }: Pair, other: Pair, random: Random) {
  // The index and the term may lie outside the log.
  const index = random.between(0, list.length + 3);
  const limit = random.between(0, 200);
  const term = random.between(0, (list.at(-1)?.term ?? 0) + 1);
  const from = random.between(1, list.length + 1);
  const incoming = other.list.slice(from - 1, from + random.between(0, 150));

  // An incoming entry conflicts if the list has an entry of another term at its index.
  const conflictOffset = incoming.findIndex((entry, offset) => {
    const existing = list[from - 1 + offset];
    return existing !== undefined && existing.term !== entry.term;
  });
  // The end of the list counts as a difference, too.
  const differencePosition = [...list, undefined].findIndex((entry, position) => {
    const theirs = other.list[position];
    return !entry || entry.term !== theirs?.term || entry.command !== theirs.command;
  });

  const ofLog = {
    entries: log.toJSON(),
    last: [log.lastIndex, log.lastTerm],
    at: [log.entryAt(index), log.termAt(index)],
    entriesFrom: log.entriesFrom(from, limit),
    indexesOf: [log.firstIndexOf(term), log.lastIndexOf(term)],
    firstConflict: log.firstConflict(from, incoming),
    firstDifference: log.firstDifference(other.log),
  };
  const ofList = {
    entries: list,
    last: [list.length, list.at(-1)?.term ?? 0],
    at: [list[index - 1], index === 0 ? 0 : list[index - 1]?.term],
    entriesFrom: list.slice(from - 1, from - 1 + limit),
    indexesOf: [
      list.findIndex((entry) => entry.term === term) + 1,
      list.findLastIndex((entry) => entry.term === term) + 1,
    ],
    firstConflict: conflictOffset < 0 ? undefined : from + conflictOffset,
    firstDifference: differencePosition + 1,
  };
  return { ofLog, ofList };
}

const isSameJson = (one, other) => JSON.stringify(one) === JSON.stringify(other);

longTest('after random changes, a log answers like a list, and earlier logs are unchanged', (t) => {
  let longest = 0;

  for (let seed = 0; seed < 30; seed++) {
    const random = randomFrom(seed);
    const pairs: Pair[] = [{ log: Log.empty, list: [] }];

    // Each change starts from any earlier log, so that the logs branch, and share chunks.
    for (let count = 0; count < 40; count++) {
      const next = changeRandomly(random.pick(pairs), random);
      pairs.push(next);

      const { ofLog, ofList } = askBoth(next, random.pick(pairs), random);

      // `deepEqual` is slow, so it is called only to show a difference.
      if (!isSameJson(ofLog, ofList)) t.deepEqual(ofLog, ofList, `seed ${seed}`);
    }

    const hasChanged = pairs.some(({ log, list }) => !isSameJson(log, list));
    if (hasChanged) t.fail(`seed ${seed}: a log changed after it was made`);
    longest = Math.max(longest, ...pairs.map(({ list }) => list.length));
  }

  t.ok(longest > 3 * chunkSize, `the longest log has ${longest} entries, more than three chunks`);
  t.end();
});

test('a compacted log keeps the rest of its entries at their indexes', (t) => {
  const whole = Log.of(createEntries(300));
  const more = createEntries(200, 301);
  const wrongTerm = 99;

  // The edge is the last discarded index: near the ends of the log, or of a chunk.
  for (const edge of [1, chunkSize - 1, chunkSize, chunkSize + 1, 2 * chunkSize, 299, 300]) {
    const term = whole.termAt(edge) ?? 0;

    const log = whole.compactedTo(edge, term);

    t.deepEqual(
      [log.termAt(edge - 1), log.termAt(edge), log.entryAt(edge), log.entryAt(edge + 1)],
      [undefined, term, undefined, whole.entryAt(edge + 1)],
      `up to index ${edge}, only the last term is left, and the next entry stays`,
    );
    t.deepEqual(log.entriesFrom(1), whole.entriesFrom(edge + 1));
    t.deepEqual(Log.of(log.toJSON()), log, 'it can be written and read');
    t.deepEqual(log.append(more), whole.append(more).compactedTo(edge, term), 'and appended to');
    t.deepEqual(
      [log.firstDifference(whole), whole.firstDifference(log)],
      [301, 301],
      'it agrees with the whole log until both end',
    );
    t.equal(
      log.firstDifference(whole.compactedTo(edge, wrongTerm)),
      edge,
      'another term at the edge is a difference',
    );
  }
  t.end();
});

test('a log that is compacted beyond its end is empty, and continues from there', (t) => {
  const log = Log.of(createEntries(3)).compactedTo(200, 9);
  const longer = log.append([{ term: 10, command: 'y=1' }]);

  t.deepEqual(
    [log.lastIndex, log.lastTerm, log.entriesFrom(1)],
    [200, 9, []],
    'it ends at index 200, in term 9, and has no entries',
  );
  t.deepEqual(
    [longer.lastIndex, longer.entryAt(201)?.command],
    [201, 'y=1'],
    'the new entry has index 201',
  );
  t.deepEqual(longer.upTo(0), log, 'truncating stops at the last discarded index');
  t.end();
});

test('a compacted log knows where its last discarded term ends, but not where it starts', (t) => {
  // Term 2 has the indexes 8 to 14, and term 3 has 15 to 21. An answer of 0 means "not found".
  const log = Log.of(createEntries(30)).compactedTo(14, 2);

  t.deepEqual([log.firstIndexOf(2), log.lastIndexOf(2)], [0, 14]);
  t.deepEqual([log.firstIndexOf(3), log.lastIndexOf(3)], [15, 21]);
  t.end();
});

test('a compacted log may hold any term before its last discarded index, but only one there', (t) => {
  const log = Log.of(createEntries(30)).compactedTo(14, 2);

  const anyTermEarlier = log.mayHold(13, 99);
  const rightTerm = log.mayHold(14, 2);
  const wrongTerm = log.mayHold(14, 1);
  const beyondEnd = log.mayHold(31, 5);

  t.deepEqual([anyTermEarlier, rightTerm, wrongTerm, beyondEnd], [true, true, false, false]);
  t.end();
});

// The Log answers like a plain list of entries, also after its beginning was discarded.

import test from 'tape';
import type { Random } from '../../../lib/cluster/random.ts';
import { randomFrom } from '../../../lib/cluster/random.ts';
import type { Entry } from '../../../lib/node/log.ts';
import { Log } from '../../../lib/node/log.ts';
import { longTest } from '../../tiers.ts';

/** Entries with terms that grow slowly: 1 1 1 1 1 1 1 2 2 … */
const entries = (count: number, from = 1): Entry[] =>
  Array.from({ length: count }, (_, offset) => from + offset).map((index) => ({
    term: Math.ceil(index / 7),
    command: `x=${index}`,
  }));

/** A log and the list that it should equal. */
interface Pair {
  readonly log: Log;
  readonly list: readonly Entry[];
}

/** Makes the same random change to both. */
function change({ log, list }: Pair, random: Random): Pair {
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

/** What a log and a list answer to the same random questions. */
function answersOf({ log, list }: Pair, other: Pair, random: Random) {
  const index = random.between(0, list.length + 3);
  const limit = random.between(0, 200);
  const term = random.between(0, (list.at(-1)?.term ?? 0) + 1);
  const from = random.between(1, list.length + 1);
  const some = other.list.slice(from - 1, from + random.between(0, 150));
  const conflict = some.findIndex(
    (entry, offset) => (list[from - 1 + offset]?.term ?? entry.term) !== entry.term,
  );
  const different = [...list, undefined].findIndex((entry, place) => {
    const theirs = other.list[place];
    return !entry || entry.term !== theirs?.term || entry.command !== theirs.command;
  });
  return {
    log: {
      entries: log.toJSON(),
      last: [log.lastIndex, log.lastTerm],
      at: [log.entryAt(index), log.termAt(index)],
      entriesFrom: log.entriesFrom(from, limit),
      indexesOf: [log.firstIndexOf(term), log.lastIndexOf(term)],
      firstConflict: log.firstConflict(from, some),
      firstDifference: log.firstDifference(other.log),
    },
    list: {
      entries: list,
      last: [list.length, list.at(-1)?.term ?? 0],
      at: [list[index - 1], index === 0 ? 0 : list[index - 1]?.term],
      entriesFrom: list.slice(from - 1, from - 1 + limit),
      indexesOf: [
        list.findIndex((entry) => entry.term === term) + 1,
        list.findLastIndex((entry) => entry.term === term) + 1,
      ],
      firstConflict: conflict < 0 ? undefined : from + conflict,
      firstDifference: different + 1,
    },
  };
}

longTest('a log answers like a list, and never changes', (t) => {
  let longest = 0;
  for (let seed = 0; seed < 30; seed++) {
    const random = randomFrom(seed);
    const pairs: Pair[] = [{ log: Log.empty, list: [] }];
    for (let count = 0; count < 40; count++) {
      const next = change(random.pick(pairs), random);
      pairs.push(next);
      const { log, list } = answersOf(next, random.pick(pairs), random);
      if (JSON.stringify(log) !== JSON.stringify(list)) t.deepEqual(log, list, `seed ${seed}`);
    }
    const changed = pairs.find(({ log, list }) => JSON.stringify(log) !== JSON.stringify(list));
    if (changed) t.fail(`seed ${seed}: a log changed after it was made`);
    longest = Math.max(longest, ...pairs.map(({ list }) => list.length));
  }
  t.ok(longest > 3 * 128, `the longest log has ${longest} entries, more than three chunks`);
  t.end();
});

test('a compacted log keeps the rest of its entries at their indexes', (t) => {
  const whole = Log.of(entries(300));
  for (const edge of [1, 127, 128, 129, 256, 299, 300]) {
    const term = whole.termAt(edge) ?? 0;
    const log = whole.compactedTo(edge, term);
    t.deepEqual(
      [log.termAt(edge - 1), log.termAt(edge), log.entryAt(edge), log.entryAt(edge + 1)],
      [undefined, term, undefined, whole.entryAt(edge + 1)],
      `compacted up to ${edge}`,
    );
    t.deepEqual(log.entriesFrom(1), whole.entriesFrom(edge + 1));
    t.deepEqual(Log.of(log.toJSON()), log, 'it can be written and read');
    const more = entries(200, 301);
    t.deepEqual(log.append(more), whole.append(more).compactedTo(edge, term), 'and appended to');
    t.deepEqual([log.firstDifference(whole), whole.firstDifference(log)], [301, 301]);
    t.equal(log.firstDifference(whole.compactedTo(edge, 99)), edge, 'another term at the edge');
  }
  t.end();
});

test('a log that is compacted beyond its end is empty, and continues from there', (t) => {
  const log = Log.of(entries(3)).compactedTo(200, 9);
  t.deepEqual([log.lastIndex, log.lastTerm, log.entriesFrom(1)], [200, 9, []]);
  const longer = log.append([{ term: 10, command: 'y=1' }]);
  t.deepEqual([longer.lastIndex, longer.entryAt(201)?.command], [201, 'y=1']);
  t.deepEqual(longer.upTo(0), log);
  t.end();
});

test('a compacted log knows the last discarded term', (t) => {
  const log = Log.of(entries(30)).compactedTo(14, 2);
  t.deepEqual([log.firstIndexOf(2), log.lastIndexOf(2)], [0, 14]);
  t.deepEqual([log.firstIndexOf(3), log.lastIndexOf(3)], [15, 21]);
  t.deepEqual(
    [log.mayHold(13, 99), log.mayHold(14, 2), log.mayHold(14, 1), log.mayHold(31, 5)],
    [true, true, false, false],
  );
  t.end();
});

// Mistakes of a node that caches the index and the term of its last entry for elections, and gets
// them wrong when it truncates its log. Each is an edit of the text of test/plain/figure-2.ts.

import type { Bug } from './bug.ts';
import { figure2With } from './plain.ts';

/**
 * Figure 2 with such a cache, which it saves along with its log. `inMemory` and `onDisk` are code
 * for the fields that a truncation gets wrong, such as `lastLogTerm: old.lastLogTerm`. That code
 * can use the `old` cache, the `index` up to which the log is kept, and the new `entries`. The next
 * append corrects the cache, so the mistake shows only in an election right after a repair.
 */
export const cachingLastEntry = (inMemory = '', onDisk = inMemory) =>
  figure2With(
    [
      'node.log = [...node.log.slice(0, index), ...entries];',
      `const truncates = index < node.log.length;
      const old = node.last;
      node.log = [...node.log.slice(0, index), ...entries];
      const right = { lastLogIndex: node.log.length, lastLogTerm: lastTerm(node) };
      node.last = truncates ? { ...right, ${inMemory} } : right;
      const last = truncates ? { ...right, ${onDisk} } : right;`,
    ],
    ['from: index + 1, entries } }', 'from: index + 1, entries }, last }'],
    ['commitIndex: 0,', 'last: saved?.last ?? { lastLogIndex: 0, lastLogTerm: 0 }, $&'],
    ['{ lastLogIndex: node.log.length, lastLogTerm: lastTerm(node) };\n  for', 'node.last;\n  for'],
    ['lastLogTerm === lastTerm(node)', 'lastLogTerm === node.last.lastLogTerm'],
    ['lastLogIndex >= node.log.length', 'lastLogIndex >= node.last.lastLogIndex'],
    ['lastLogTerm > lastTerm(node)', 'lastLogTerm > node.last.lastLogTerm'],
  );

const inCachingNode = {
  chapter: 'figure-2',
  origin: '§5.4.1',
  damages: ['truncate-conflict'],
  correct: cachingLastEntry(),
};

export const lastEntry: readonly Bug[] = [
  {
    ...inCachingNode,
    name: 'last-index-counted-from-old-end',
    wrong:
      'After a conflict, a follower numbers the new entries from the old end of its log, so it overstates lastLogIndex.',
    node: cachingLastEntry('lastLogIndex: old.lastLogIndex + entries.length'),
  },
  {
    ...inCachingNode,
    name: 'last-term-survives-truncation',
    wrong:
      'After a conflict, a follower still takes the term of a deleted entry for its last term.',
    node: cachingLastEntry('lastLogTerm: old.lastLogTerm'),
  },
  {
    ...inCachingNode,
    name: 'last-index-on-disk-never-shrinks',
    wrong: 'A follower does not lower the last index on its disk when its log gets shorter.',
    node: cachingLastEntry('', 'lastLogIndex: Math.max(old.lastLogIndex, node.log.length)'),
  },
];

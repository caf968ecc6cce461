// The attacks of chapter 5.

import { chapter } from '../../../chapters/05-conflict-backoff/teaching/chapter.ts';
import { checkAttacks } from './check-attacks.ts';
import { student } from './students/05-conflict-backoff.ts';

const late = 'an AppendEntries that arrives late';
const missed = 'a follower that has missed many writes';
const long = 'a long log that takes many round trips';
const conflict = 'me.log.firstConflict(append.prevLogIndex + 1, append.entries)';
const truncate = 'me.log = me.log.upTo(append.prevLogIndex)';
const jumpTo = (index: string) => ({
  'jump-back': [
    'true',
    `const last = me.log.lastIndexOf(reply.conflictTerm); me.nextIndex[reply.from] = ${index}`,
  ],
});

checkAttacks(chapter, student, [
  [
    {
      'truncate-conflict': [
        `${conflict} !== undefined`,
        `${truncate}; me.commitIndex = me.log.lastIndex`,
      ],
    },
    late,
    /raises its commitIndex to 1, but A's is 0/,
    /that they are committed/,
  ],
  [
    {
      'truncate-conflict': [
        'me.log.firstConflict(append.prevLogIndex, append.entries) !== undefined',
        truncate,
      ],
    },
    late,
    /ends up with \[x=1, y=2, y=3\]/,
  ],
  [
    { 'truncate-conflict': [`${conflict} !== undefined`, `me.log = me.log.upTo(${conflict})`] },
    late,
    /ends up with \[x=1, y=2\]/,
  ],
  [
    {
      'truncate-conflict': [
        'me.log.termAt(append.prevLogIndex + 1) !== append.entries[0]?.term',
        truncate,
      ],
    },
    late,
    /first heartbeat.*elected without z=3/,
  ],
  [
    { 'check-consistency': ['return { conflictTerm: 0, conflictIndex: 0 }'] },
    missed,
    /sends entries 1 to 4/,
  ],
  [
    { 'check-consistency': ['return { conflictTerm: 0, conflictIndex: me.log.lastIndex }'] },
    missed,
    /sends entry 4/,
  ],
  [
    { 'check-consistency': ['return { conflictTerm: 0, conflictIndex: me.log.lastIndex + 1 }'] },
    'an old leader with many uncommitted entries',
    /5 round trips/,
  ],
  [
    {
      'check-consistency': [
        'return { conflictTerm: me.log.lastTerm, conflictIndex: me.log.lastIndex + 1 }',
      ],
    },
    missed,
    /Your C rejects a heartbeat with conflictTerm 1.*3 round trips/,
  ],
  [jumpTo('me.nextIndex[reply.from] - 1'), long, /5 round trips/],
  [jumpTo('reply.conflictIndex + 1'), long, /does not go back/],
  [jumpTo('last'), long, /No entry has that index/],
  [
    jumpTo('last || reply.conflictIndex'),
    'logs that part in the middle of a term',
    /sends entry 4, which B already has/,
  ],
  [
    jumpTo('last ? last + 1 : reply.conflictIndex'),
    'a rejection that arrives after the repair',
    /does not reach B/,
  ],
]);

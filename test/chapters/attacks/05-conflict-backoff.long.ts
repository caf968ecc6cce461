// The attacks of chapter 5. `checkAttacks` adds the tests that all chapters share, and tries each
// mistake in the table below. Its type `Mistake` explains the columns.

import { chapter } from '../../../chapters/05-conflict-backoff/teaching/chapter.ts';
import { checkAttacks } from './check-attacks.ts';
import { student } from './students/05-conflict-backoff.ts';

// Parts of the correct truncate-conflict: the index of the first conflict, and the action.
const conflictIndex = 'me.log.firstConflict(append.prevLogIndex + 1, append.entries)';
const truncate = 'me.log = me.log.upTo(append.prevLogIndex)';

/**
 * A jump-back that sets nextIndex to this expression after every rejection. In it, `last` is the
 * index of the leader's last entry of conflictTerm, or 0 if it has none.
 */
const jumpTo = (index: string) => ({
  'jump-back': [
    'true',
    `const last = me.log.lastIndexOf(reply.conflictTerm); me.nextIndex[reply.from] = ${index}`,
  ],
});

checkAttacks(chapter, student, [
  // A follower commits the entries that it keeps.
  [
    {
      'truncate-conflict': [
        `${conflictIndex} !== undefined`,
        `${truncate}; me.commitIndex = me.log.lastIndex`,
      ],
    },
    'an AppendEntries that arrives late',
    /raises its commitIndex to 1, but A's is 0/,
    /that they are committed/,
  ],

  // A follower looks for a conflict one index too early.
  [
    {
      'truncate-conflict': [
        'me.log.firstConflict(append.prevLogIndex, append.entries) !== undefined',
        truncate,
      ],
    },
    'an AppendEntries that arrives late',
    /ends up with \[x=1, y=2, y=3\]/,
  ],

  // A follower deletes only the entries after the one that conflicts.
  [
    {
      'truncate-conflict': [
        `${conflictIndex} !== undefined`,
        `me.log = me.log.upTo(${conflictIndex})`,
      ],
    },
    'an AppendEntries that arrives late',
    /ends up with \[x=1, y=2\]/,
  ],

  // A follower compares only the first entry, so an empty heartbeat counts as a conflict.
  [
    {
      'truncate-conflict': [
        'me.log.termAt(append.prevLogIndex + 1) !== append.entries[0]?.term',
        truncate,
      ],
    },
    'an AppendEntries that arrives late',
    // "B has acknowledged [x=1, x=2, z=3] when a late copy of A's first heartbeat arrives. Your B
    // ends up with [x=1, x=2]. Then B is elected without z=3, which A has confirmed to a client."
    /first heartbeat.*elected without z=3/,
  ],

  // A follower's rejection always sends the leader back to the start.
  [
    { 'check-consistency': ['return { conflictTerm: 0, conflictIndex: 0 }'] },
    'a follower that has missed many writes',
    /sends entries 1 to 4/,
  ],

  // A follower whose log is too short names its last index, not the one after it.
  [
    { 'check-consistency': ['return { conflictTerm: 0, conflictIndex: me.log.lastIndex }'] },
    'a follower that has missed many writes',
    /A sends entry 4/,
  ],

  // A follower names the end of its log, even if a whole term of it conflicts.
  [
    { 'check-consistency': ['return { conflictTerm: 0, conflictIndex: me.log.lastIndex + 1 }'] },
    'an old leader with many uncommitted entries',
    /5 round trips/,
  ],

  // A follower whose log is only too short reports a conflict in its last term.
  [
    {
      'check-consistency': [
        'return { conflictTerm: me.log.lastTerm, conflictIndex: me.log.lastIndex + 1 }',
      ],
    },
    'a follower that has missed many writes',
    // "Your C rejects a heartbeat with conflictTerm 1 and conflictIndex 3, so A tries index 5 next.
    // It takes 3 round trips to find where the logs match, and one would do."
    /Your C rejects a heartbeat with conflictTerm 1.*3 round trips/,
  ],

  // A leader ignores the follower's hint, and goes back by one index.
  [
    jumpTo('me.nextIndex[reply.from] - 1'),
    'a long log that takes many round trips',
    /5 round trips/,
  ],

  // A leader continues one index after conflictIndex.
  [jumpTo('reply.conflictIndex + 1'), 'a long log that takes many round trips', /does not go back/],

  // A leader goes back to `last`, even if that is 0.
  [jumpTo('last'), 'a long log that takes many round trips', /No entry has that index/],

  // A leader that has entries of conflictTerm continues at the last of them, not after it.
  [
    jumpTo('last || reply.conflictIndex'),
    'logs that part in the middle of a term',
    /sends entry 4, which B already has/,
  ],

  // The index is right, but the leader also obeys a rejection that is out of date.
  [
    jumpTo('last ? last + 1 : reply.conflictIndex'),
    'a rejection that arrives after the repair',
    /does not reach B/,
  ],
]);

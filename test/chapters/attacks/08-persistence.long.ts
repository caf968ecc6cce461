// The attacks of chapter 8. `checkAttacks` adds the tests that all chapters share, and tries each
// mistake in the table below. Its type `Mistake` explains the columns.

import { chapter } from '../../../chapters/08-persistence/teaching/chapter.ts';
import { checkAttacks } from './check-attacks.ts';
import { student } from './students/08-persistence.ts';

checkAttacks(chapter, student, [
  // A vote is not written to disk.
  [
    { 'grant-vote': [''] },
    'a crash right after a vote',
    // "B votes for A, and crashes the moment that its reply has left. Your B restarts, and votes
    // for C in the same term. Now term 1 has two leaders."
    /crashes.*two leaders/,
  ],

  // A voter writes its vote, but does not reply.
  [
    { 'grant-vote': [{ body: 'act.persist({ votedFor: request.from })' }] },
    'a crash right after a vote',
    /does not send it a yes/,
  ],

  // A newer term clears the vote on disk, but is not written itself.
  [
    { 'adopt-newer-term': ['act.persist({ votedFor: null })'] },
    'a restart in an older term',
    // "Then C crashes. Your C restarts in term 0. So it obeys the deposed A, and gives up the
    // committed x=2 for x=1."
    /crashes.*gives up the committed x=2/,
  ],

  // A follower does not write new entries.
  [
    { 'append-entries': [''] },
    'a follower that crashes after it acknowledges',
    // "Then B crashes. Your B restarts with the log [v=1]. Then B elects C, which never got x=1,
    // and a committed write is lost."
    /crashes.*a committed write is lost/,
  ],

  // A follower writes only the first entry of a message.
  [
    {
      'append-entries': [
        'act.persist({ log: { from: append.prevLogIndex + 1, entries: append.entries.slice(0, 1) } })',
      ],
    },
    'a follower that crashes after it acknowledges',
    // "Then B crashes. Your B restarts with the log [v=1, no-op, w=1]. That is not the copy that A
    // has counted."
    /crashes.*w=1\]\. That is not the copy/,
  ],

  // A follower writes the entries one index too early.
  [
    {
      'append-entries': [
        'act.persist({ log: { from: append.prevLogIndex, entries: append.entries } })',
      ],
    },
    'a follower that crashes after it acknowledges',
    /restarts with the log \[no-op, w=1, x=1\]/,
    /at which index/,
  ],

  // A follower appends the entries in memory a second time, instead of writing them.
  [
    { 'append-entries': ['me.log = me.log.append(append.entries)'] },
    'a follower that crashes after it acknowledges',
    /even without a crash/,
  ],

  // A follower writes the entries that it keeps again, but deletes none from its disk.
  [
    { 'truncate-conflict': ['act.persist({ log: { from: 1, entries: me.log.entriesFrom(1) } })'] },
    'deleted entries that return after a crash',
    // "Then B crashes. Your B restarts with [no-op, no-op, y=1, z=1]."
    /crashes.*y=1, z=1\]/,
  ],

  // A leader does not write its own copy of an entry.
  [
    { 'append-command': [''] },
    'a leader that crashes with its own copy in memory',
    // "A copies x=1 only to B, commits [no-op, x=1], and crashes. Your A restarts with the log
    // [no-op]. Then A elects C, which never got x=1, and a committed write is lost."
    /crashes.*a committed write is lost/,
  ],

  // A leader writes its entry one index too early.
  [
    {
      'append-command': [
        'act.persist({ log: { from: me.log.lastIndex - 1, entries: me.log.entriesFrom(me.log.lastIndex) } })',
      ],
    },
    'a leader that crashes with its own copy in memory',
    /restarts with the log \[x=1\]/,
  ],

  // A leader does nothing at all with a command.
  [
    { 'append-command': [{ body: '' }] },
    'a leader that crashes with its own copy in memory',
    /The client keeps waiting/,
  ],
]);

// The attacks of chapter 8.

import { chapter } from '../../../chapters/08-persistence/teaching/chapter.ts';
import { checkAttacks } from './check-attacks.ts';
import { student } from './students/08-persistence.ts';

const [vote, term, follower, deleted, leader] = chapter.attacks.map(({ name }) => name);

checkAttacks(chapter, student, [
  [{ 'grant-vote': [''] }, vote, /crashes.*two leaders/],
  [
    { 'grant-vote': [{ body: 'act.persist({ votedFor: request.from })' }] },
    vote,
    /does not send it a yes/,
  ],
  [
    { 'adopt-newer-term': ['act.persist({ votedFor: null })'] },
    term,
    /crashes.*gives up the committed x=2/,
  ],
  [{ 'append-entries': [''] }, follower, /crashes.*a committed write is lost/],
  [
    {
      'append-entries': [
        'act.persist({ log: { from: append.prevLogIndex + 1, entries: append.entries.slice(0, 1) } })',
      ],
    },
    follower,
    /crashes.*w=1\]\. That is not the copy/,
  ],
  [
    {
      'append-entries': [
        'act.persist({ log: { from: append.prevLogIndex, entries: append.entries } })',
      ],
    },
    follower,
    /restarts with the log \[no-op, w=1, x=1\]/,
    /at which index/,
  ],
  [
    { 'append-entries': ['me.log = me.log.append(append.entries)'] },
    follower,
    /even without a crash/,
  ],
  [
    { 'truncate-conflict': ['act.persist({ log: { from: 1, entries: me.log.entriesFrom(1) } })'] },
    deleted,
    /crashes.*y=1, z=1\]/,
  ],
  [{ 'append-command': [''] }, leader, /crashes.*a committed write is lost/],
  [
    {
      'append-command': [
        'act.persist({ log: { from: me.log.lastIndex - 1, entries: me.log.entriesFrom(me.log.lastIndex) } })',
      ],
    },
    leader,
    /restarts with the log \[x=1\]/,
  ],
  [{ 'append-command': [{ body: '' }] }, leader, /keeps waiting/],
]);

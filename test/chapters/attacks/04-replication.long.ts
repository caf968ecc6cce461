// The attacks of chapter 4.

import { chapter } from '../../../chapters/04-replication/teaching/chapter.ts';
import { checkAttacks } from './check-attacks.ts';
import { student } from './students/04-replication.ts';

const oldEntry = "an old leader's entry just before the new ones";
const twice = 'entries that arrive twice';
const behind = 'a follower that falls behind';
const commit = 'a leaderCommit beyond the end of the log';
const missed = 'a candidate that has missed a write';
const older = 'a candidate whose log ends in an older term';
const store = 'me.log = me.log.upTo(append.prevLogIndex).append(append.entries)';
const learn = 'me.commitIndex = Math.min(append.leaderCommit, lastIndexOf(append))';

checkAttacks(chapter, student, [
  [{ 'check-consistency': ['false'] }, oldEntry, /A applies x=1 where C has applied x=2/],
  [
    { 'check-consistency': ['me.log.termAt(append.prevLogIndex) !== append.term'] },
    oldEntry,
    /too strict/,
  ],
  [
    {
      'check-consistency': [
        '(me.log.termAt(append.prevLogIndex) ?? append.prevLogTerm) !== append.prevLogTerm',
      ],
    },
    oldEntry,
    /only one entry.*A applies x=1 where B has applied x=2/,
  ],
  [
    { 'append-entries': ['append.prevLogIndex === me.log.lastIndex', store] },
    twice,
    /does not store x=2.*elected without x=2/,
  ],
  [
    {
      'append-entries': [
        'lastIndexOf(append) > me.log.lastIndex && append.prevLogIndex >= me.commitIndex',
        store,
      ],
    },
    twice,
    /x=3 is committed.*elected without x=4/,
  ],
  [
    { 'append-entries': ['true', 'me.log = me.log.upTo(0).append(append.entries)'] },
    twice,
    /only the third/,
  ],
  [
    { 'append-entries': ['true', store] },
    'an AppendEntries that a later one has overtaken',
    /elected without x=2/,
  ],
  [
    { 'count-acknowledgment': ['reply.success && reply.term > me.currentTerm'] },
    'a follower that rejects the entries',
    /too strict/,
  ],
  [
    { 'advance-commit-index': ['return me.log.lastIndex'] },
    behind,
    /none of its four.*elected without x=1/,
  ],
  [
    { 'advance-commit-index': ['return Math.max(0, ...Object.values(me.matchIndex))'] },
    behind,
    /only B.*elected without x=1/,
  ],
  [
    { 'advance-commit-index': ['return Math.max(0, ...Object.values(me.nextIndex))'] },
    behind,
    /logs are empty/,
  ],
  [{ 'learn-commit-index': ['true', learn] }, commit, /lowers its commitIndex from 4 to 0/],
  [{ 'learn-commit-index': ['append.entries.length > 0', learn] }, commit, /too strict/],
  [
    {
      'learn-commit-index': [
        'append.leaderCommit > me.commitIndex && append.leaderCommit <= lastIndexOf(append)',
        learn,
      ],
    },
    commit,
    /leaves its commitIndex at 1.*applies nothing/,
    /beyond the end of this message/,
  ],
  [
    { 'learn-commit-index': ['true', 'me.commitIndex = lastIndexOf(append)'] },
    commit,
    /not committed it yet/,
  ],
  [{ 'grant-vote': ['candidate.lastLogIndex > log.lastIndex'] }, missed, /empty.*too strict/],
  [{ 'grant-vote': ['candidate.lastLogTerm >= log.lastTerm'] }, missed, /C leads without x=2/],
  [
    {
      'grant-vote': [
        'candidate.lastLogTerm >= log.lastTerm && candidate.lastLogIndex >= log.lastIndex',
      ],
    },
    older,
    /too strict/,
  ],
  [
    {
      'grant-vote': [
        'candidate.lastLogTerm > log.lastTerm || candidate.lastLogIndex >= log.lastIndex',
      ],
    },
    older,
    /A leads without x=3/,
  ],
  [
    {
      'advance-commit-index': [
        'return Object.values(me.matchIndex).filter((index) => index === me.log.lastIndex).length + 1 >= majority(me) ? me.log.lastIndex : 0',
      ],
    },
    behind,
    /until C has x=2/,
  ],
]);

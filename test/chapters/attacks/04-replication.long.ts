// The attacks of chapter 4. `checkAttacks` adds the tests that all chapters share, and tries each
// mistake in the table below. Its type `Mistake` explains the columns.

import { chapter } from '../../../chapters/04-replication/teaching/chapter.ts';
import { checkAttacks } from './check-attacks.ts';
import { student } from './students/04-replication.ts';

// The correct actions of append-entries and learn-commit-index.
const storeEntries = 'me.log = me.log.upTo(append.prevLogIndex).append(append.entries)';
const learnCommitIndex = 'me.commitIndex = Math.min(append.leaderCommit, lastIndexOf(append))';

checkAttacks(chapter, student, [
  // A follower never rejects an AppendEntries.
  [
    { 'check-consistency': ['false'] },
    "an old leader's entry just before the new ones",
    /A applies x=1 where C has applied x=2/,
  ],

  // A follower compares the previous entry's term with the leader's term, not with prevLogTerm.
  [
    { 'check-consistency': ['me.log.termAt(append.prevLogIndex) !== append.term'] },
    "an old leader's entry just before the new ones",
    /The rule is too strict/,
  ],

  // A follower that lacks the previous entry treats it as a match.
  [
    {
      'check-consistency': [
        '(me.log.termAt(append.prevLogIndex) ?? append.prevLogTerm) !== append.prevLogTerm',
      ],
    },
    "an old leader's entry just before the new ones",
    // "A has only one entry when a new leader, B, sends it x=4 for index 3. Your A accepts it, and
    // has [x=1, x=4]. Then A applies x=1 where B has applied x=2."
    /only one entry.*A applies x=1 where B has applied x=2/,
  ],

  // A follower stores entries only if they begin right at the end of its log.
  [
    { 'append-entries': ['append.prevLogIndex === me.log.lastIndex', storeEntries] },
    'entries that arrive twice',
    // "Your B acknowledges both, but does not store x=2. Then B is elected without x=2, which A has
    // confirmed to a client."
    /does not store x=2.*elected without x=2/,
  ],

  // A follower ignores a message that repeats a committed entry, along with its new entries.
  [
    {
      'append-entries': [
        'lastIndexOf(append) > me.log.lastIndex && append.prevLogIndex >= me.commitIndex',
        storeEntries,
      ],
    },
    'entries that arrive twice',
    // "B knows that x=3 is committed, but its acknowledgment is slow. So A sends x=3 again, along
    // with x=4. Your B acknowledges both, and has [x=1, x=2, x=3]. Then B is elected without x=4,
    // which A has confirmed to a client."
    /x=3 is committed.*elected without x=4/,
  ],

  // A follower replaces its whole log with the entries of the message.
  [
    { 'append-entries': ['true', 'me.log = me.log.upTo(0).append(append.entries)'] },
    'entries that arrive twice',
    /A sends only the third/,
  ],

  // A follower cuts its log for every message, even for an old one.
  [
    { 'append-entries': ['true', storeEntries] },
    'an AppendEntries that a later one has overtaken',
    /elected without x=2/,
  ],

  // A leader counts an acknowledgment only if it is from a newer term.
  [
    { 'count-acknowledgment': ['reply.success && reply.term > me.currentTerm'] },
    'a follower that rejects the entries',
    /too strict with replies/,
  ],

  // A leader commits whatever is in its own log.
  [
    { 'advance-commit-index': ['return me.log.lastIndex'] },
    'a follower that falls behind',
    // "A gets x=1, and none of its four followers has it yet. Your A commits up to index 1. Then C
    // is elected without x=1, which A has confirmed to a client."
    /none of its four.*elected without x=1/,
  ],

  // A leader commits whatever one follower has.
  [
    { 'advance-commit-index': ['return Math.max(0, ...Object.values(me.matchIndex))'] },
    'a follower that falls behind',
    // "A sends x=1 to its four followers, and only B gets it. Your A commits up to index 1. Then C
    // is elected without x=1, which A has confirmed to a client."
    /only B.*elected without x=1/,
  ],

  // A leader commits up to the highest nextIndex, which nobody has acknowledged.
  [
    { 'advance-commit-index': ['return Math.max(0, ...Object.values(me.nextIndex))'] },
    'a follower that falls behind',
    /all five logs are empty/,
  ],

  // A follower takes the commit index from every message, even if it is lower than its own.
  [
    { 'learn-commit-index': ['true', learnCommitIndex] },
    'a leaderCommit beyond the end of the log',
    /lowers its commitIndex from 4 to 0/,
  ],

  // A follower learns no commit index from a heartbeat.
  [
    { 'learn-commit-index': ['append.entries.length > 0', learnCommitIndex] },
    'a leaderCommit beyond the end of the log',
    /The rule is too strict/,
  ],

  // A follower ignores a leaderCommit beyond the end of the message, instead of capping it.
  [
    {
      'learn-commit-index': [
        'append.leaderCommit > me.commitIndex && append.leaderCommit <= lastIndexOf(append)',
        learnCommitIndex,
      ],
    },
    'a leaderCommit beyond the end of the log',
    // "Your C leaves its commitIndex at 1. As long as new writes keep C behind, it applies
    // nothing."
    /leaves its commitIndex at 1.*applies nothing/,
    /beyond the end of this message/,
  ],

  // A follower commits whatever it receives.
  [
    { 'learn-commit-index': ['true', 'me.commitIndex = lastIndexOf(append)'] },
    'a leaderCommit beyond the end of the log',
    /not committed it yet/,
  ],

  // A voter demands a longer log than its own, so an equal one is not enough.
  [
    { 'grant-vote': ['candidate.lastLogIndex > log.lastIndex'] },
    'a candidate that has missed a write',
    // "Both logs are empty. Your B does not vote for it. The rule is too strict: A lacks no
    // committed entry, and needs this vote if the third node is down."
    /empty.*too strict/,
  ],

  // A voter compares only the last terms.
  [
    { 'grant-vote': ['candidate.lastLogTerm >= log.lastTerm'] },
    'a candidate that has missed a write',
    /C leads without x=2/,
  ],

  // A voter demands a log that is as long as its own, even if it ends in a newer term.
  [
    {
      'grant-vote': [
        'candidate.lastLogTerm >= log.lastTerm && candidate.lastLogIndex >= log.lastIndex',
      ],
    },
    'a candidate whose log ends in an older term',
    /The rule is too strict/,
  ],

  // A voter accepts a log that is as long as its own, even if it ends in an older term.
  [
    {
      'grant-vote': [
        'candidate.lastLogTerm > log.lastTerm || candidate.lastLogIndex >= log.lastIndex',
      ],
    },
    'a candidate whose log ends in an older term',
    /A leads without x=3/,
  ],

  // A leader commits only when a majority has its whole log.
  [
    {
      'advance-commit-index': [
        'return Object.values(me.matchIndex).filter((index) => index === me.log.lastIndex).length + 1 >= majority(me) ? me.log.lastIndex : 0',
      ],
    },
    'a follower that falls behind',
    /does not commit x=1 until C has x=2/,
  ],
]);

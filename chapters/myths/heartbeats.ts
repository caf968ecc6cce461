// Myths about what a follower does with an AppendEntries.

import { replacing } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import type { ConflictBackoff } from '../05-conflict-backoff/conflict-backoff.ts';
import * as chapter5 from '../05-conflict-backoff/conflict-backoff.ts';
import type { RefutedBySearch } from './myth.ts';
import { nowhere } from './myth.ts';

const { rule, refine } = rulesFor<ConflictBackoff>();

export const checkOnlyEntries = refine(chapter5.checkConsistency, {
  paper: nowhere,
  says: 'Reject entries that do not fit the log. A heartbeat has none, so it always fits.',
  when: {
    'it is not a heartbeat': (me, append) => append.entries.length > 0,
  },
});

export const deleteAfterPrev = rule({
  name: 'truncate-conflict',
  paper: nowhere,
  says: 'Delete all entries after prevLogIndex, because the leader has sent what belongs there.',
  on: 'AppendEntries',
  when: {
    'there are entries after prevLogIndex': (me, append) => me.log.lastIndex > append.prevLogIndex,
  },
  then(me, append) {
    me.log = me.log.upTo(append.prevLogIndex);
  },
});

export const heartbeats: readonly RefutedBySearch[] = [
  {
    name: 'heartbeats-need-no-check',
    claim: 'A heartbeat has no entries, so a follower can accept it without checking its log.',
    appeal: 'It only seems to say “I am still here”.',
    truth:
      'A heartbeat is an AppendEntries like any other. If the follower accepts it, the leader believes that the logs match up to prevLogIndex, and the follower applies what leaderCommit says. Both can be wrong if nobody has compared the logs.',
    paper: '§5.3, Fig. 2 AppendEntries 2',
    chapter: '05-conflict-backoff',
    node: replacing<ConflictBackoff>(chapter5.conflictBackoff, checkOnlyEntries),
    happens:
      'B has an empty log. It accepts a heartbeat without checking, and applies an entry that it does not have.',
    bounds: { terms: 3, log: 1 },
    filter: 'dead',
    breaks: 'State Machine Safety',
    turningPoints: [
      {
        step: 7,
        title: 'x=1 is committed, but B has missed it',
        says: 'A leads term 1, and has copied x=1 to C. B has had no heartbeat, so it asks for votes in term 2. Its log is empty.',
      },
      {
        step: 11,
        title: 'A is elected again, and sends heartbeats',
        says: "A stepped down for B's newer term, and then won term 3. Its heartbeats have no entries, but their prevLogIndex and leaderCommit are both 1.",
      },
      {
        step: 12,
        title: "B commits an entry that it doesn't have",
        says: "B's log is empty, but it accepts the heartbeat without checking. In real Raft, B would reject it, and A would go back and send x=1.",
        main: true,
      },
    ],
  },
  {
    name: 'always-cut-after-prev',
    claim: 'A follower deletes everything after prevLogIndex, and then appends the new entries.',
    appeal:
      "The follower should end up with the leader's log, so it seems right to start over there.",
    truth:
      'A follower deletes only an entry that conflicts with a new one, and all entries after it. Suppose that an old message arrives late. By now, the follower may have more entries than the message, and the leader counts on them. They must stay.',
    paper: '§5.3, Fig. 2 AppendEntries 3',
    chapter: '05-conflict-backoff',
    node: replacing<ConflictBackoff>(chapter5.conflictBackoff, deleteAfterPrev),
    happens:
      'C has acknowledged x=1. Then an older heartbeat arrives, so C deletes x=1. But A counts on it.',
    bounds: { terms: 2, log: 1 },
    breaks: 'Leader Completeness',
    turningPoints: [
      {
        step: 5,
        title: 'Two messages from A are on their way to C',
        says: 'A leads term 1. It sent an empty heartbeat first, and then x=1. B has received neither, and asks for votes in term 2.',
      },
      {
        step: 6,
        title: 'The message with x=1 arrives first',
        says: 'C stores the entry and acknowledges it. From now on, A may count on that copy.',
      },
      {
        step: 7,
        title: 'The old heartbeat makes C delete x=1',
        says: 'Its prevLogIndex is 0, so C deletes everything after that, and has nothing to append. In real Raft, C would keep x=1, because nothing in the message conflicts with it.',
        main: true,
      },
      {
        step: 9,
        title: 'B is elected with an empty log',
        says: "C's log is empty again, so it has no reason to refuse its vote.",
      },
      {
        step: 10,
        title: 'A commits an entry that only it has',
        says: "C's acknowledgment arrives, so A counts two copies, and tells its client that x=1 is done. But B leads term 2 without it.",
      },
    ],
  },
];

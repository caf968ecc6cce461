// What a student decides in the exercise of chapter 5.

import type { Decision, Task } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, Task>> = {
  'truncate-conflict': {
    purpose: "A follower makes room for the leader's entries.",
    when: { 'some of its entries have to go': ['an entry conflicts with the log'] },
    writes: ['then'],
    note: 'The message has passed checkConsistency. Only delete here: the next rule appends. A Log never changes, so assign the new one to me.log.',
  },
  'check-consistency': {
    purpose: 'A follower that rejects entries helps the leader to find where their logs match.',
    writes: ['hintFor'],
  },
  'jump-back': {
    purpose: 'After a rejection, the leader picks the next entry to send.',
    when: { 'the leader has to go back': ['the logs are not known to match there'] },
    writes: ['then'],
  },
};

export const decisions: readonly Decision[] = [
  {
    attack: 'an AppendEntries that arrives late',
    rule: 'truncate-conflict',
    condition: 'an entry conflicts with the log',
    harm(run) {
      run.timeout('A');
      run.roundTrip('RequestVote', 'A', 'B');
      run.request('A', 'x=1');
      // The entry overtakes the first heartbeat.
      run.deliver('AppendEntries', 'A', 'B', 2);
      run.deliver('AppendEntriesReply', 'B', 'A');
      run.deliver('AppendEntries', 'A', 'B');
      run.timeout('B');
      run.roundTrip('RequestVote', 'B', 'C');
    },
    hints: [
      'Where did the deleted entries come from? Does anything in this message contradict them?',
      'A follower deletes entries only from a conflict on: the same index, but different terms (Fig. 2 AppendEntries 3). A late message may end before entries that the follower has acknowledged since, and the leader counts on those.',
      'The condition is `me.log.firstConflict(append.prevLogIndex + 1, append.entries) !== undefined`. In `then`: `const conflict = me.log.firstConflict(append.prevLogIndex + 1, append.entries); if (conflict !== undefined) me.log = me.log.upTo(conflict - 1)`.',
    ],
  },
  {
    attack: 'a rejection that arrives after the repair',
    rule: 'jump-back',
    condition: 'the logs are not known to match there',
    hints: [
      'What has this follower acknowledged since it sent the rejection? Where does the leader keep that?',
      'matchIndex is the highest entry that the follower is known to store (Fig. 2, State on leaders). So a rejection at or before it is out of date. If the leader goes back anyway, it can get stuck: it sends entries that are already acknowledged, and the replies tell it nothing new.',
      'The condition is `reply.prevLogIndex > (me.matchIndex[reply.from] ?? 0)`.',
    ],
  },
];
